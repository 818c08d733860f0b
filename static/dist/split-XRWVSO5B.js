import"./chunk-EFV4K4DC.js";import"./chunk-JZKH4AUQ.js";
