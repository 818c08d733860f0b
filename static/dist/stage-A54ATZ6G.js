import"./chunk-JYLRG2ID.js";import"./chunk-H5W6CTVB.js";import"./chunk-K5ZD3YLR.js";import"./chunk-D3KQKFCD.js";import"./chunk-PKBNOGIE.js";
