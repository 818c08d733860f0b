import"./chunk-XC2RUC2H.js";import"./chunk-Q47EGRAX.js";import"./chunk-O3KLHMRR.js";import"./chunk-5IDAQFWA.js";
