import"./chunk-2R63TA6Z.js";import"./chunk-M24VMNCS.js";
