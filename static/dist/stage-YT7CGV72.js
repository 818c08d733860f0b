import"./chunk-T3QWC5FM.js";import"./chunk-37ZFXBS5.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import"./chunk-TRNE6L43.js";
