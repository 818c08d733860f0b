import"./chunk-ONBQZERQ.js";import"./chunk-NFOKPUEI.js";
