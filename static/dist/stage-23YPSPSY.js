import"./chunk-KLV233R7.js";import"./chunk-TPK3YQJU.js";import"./chunk-I3KSIFYI.js";import"./chunk-Q5MAAYS5.js";import"./chunk-AVIXEQ4P.js";import"./chunk-64MRYNTT.js";import"./chunk-CZ4U5TGV.js";
