import"./chunk-37ZFXBS5.js";import"./chunk-TRNE6L43.js";
