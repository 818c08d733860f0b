import"./chunk-IRPYQR7B.js";import"./chunk-BPXOTFHD.js";import"./chunk-3P3P6A6W.js";
