import"./chunk-I3KSIFYI.js";import"./chunk-AVIXEQ4P.js";import"./chunk-CZ4U5TGV.js";
