import"./chunk-J3GSHDO2.js";import"./chunk-JOMPQLCM.js";import"./chunk-FDKI6HWZ.js";import"./chunk-VYHDCMOS.js";import"./chunk-RTII5IWP.js";import"./chunk-V3NIECEH.js";
