import"./chunk-RQ55XLXX.js";import"./chunk-WXR4QUH3.js";import"./chunk-F7CK6PMF.js";
