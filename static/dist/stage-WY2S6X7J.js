import"./chunk-LYYXASJ4.js";import"./chunk-AAP57Q3R.js";import"./chunk-I5MRJM55.js";import"./chunk-2R63TA6Z.js";import"./chunk-M24VMNCS.js";
