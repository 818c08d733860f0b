import"./chunk-JOMPQLCM.js";import"./chunk-VYHDCMOS.js";import"./chunk-V3NIECEH.js";
