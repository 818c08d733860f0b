import"./chunk-D3KQKFCD.js";import"./chunk-PKBNOGIE.js";
