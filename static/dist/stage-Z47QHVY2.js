import"./chunk-47GW7XRP.js";import"./chunk-RQ55XLXX.js";import"./chunk-ZOUUYMVW.js";import"./chunk-UJVRMHVE.js";import"./chunk-WXR4QUH3.js";import"./chunk-F7CK6PMF.js";
