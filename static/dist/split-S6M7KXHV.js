import"./chunk-CQOZECWT.js";import"./chunk-6PKMJMNV.js";import"./chunk-TU7X4PMS.js";
