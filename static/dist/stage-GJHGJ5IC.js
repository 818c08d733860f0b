import"./chunk-ATD32KNS.js";import"./chunk-JOMPQLCM.js";import"./chunk-OEQR3MIJ.js";import"./chunk-VYHDCMOS.js";import"./chunk-RTII5IWP.js";import"./chunk-V3NIECEH.js";
