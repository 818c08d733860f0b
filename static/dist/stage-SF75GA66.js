import"./chunk-22K7OSN7.js";import"./chunk-TPK3YQJU.js";import"./chunk-CQOZECWT.js";import"./chunk-JVHDCSYK.js";import"./chunk-6PKMJMNV.js";import"./chunk-3CAHYXH2.js";import"./chunk-TU7X4PMS.js";
