import"./chunk-YGVKTNQD.js";import"./chunk-IRPYQR7B.js";import"./chunk-DVA3SGBM.js";import"./chunk-BPXOTFHD.js";import"./chunk-6C65UCXH.js";import"./chunk-3P3P6A6W.js";
