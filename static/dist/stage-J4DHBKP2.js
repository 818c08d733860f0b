import"./chunk-CZTUONTY.js";import"./chunk-KV3X7LGF.js";import"./chunk-ONBQZERQ.js";import"./chunk-EA7VMCBP.js";import"./chunk-NFOKPUEI.js";
