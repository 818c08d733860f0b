import"./chunk-RA6TJYLX.js";import"./chunk-RPI2YSXO.js";import"./chunk-2SUULYDH.js";import"./chunk-EFV4K4DC.js";import"./chunk-JZKH4AUQ.js";
