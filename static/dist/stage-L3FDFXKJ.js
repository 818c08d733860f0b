import"./chunk-VVHSQ6BU.js";import"./chunk-TPK3YQJU.js";import"./chunk-2FSOLAPH.js";import"./chunk-CW4Q2EGR.js";import"./chunk-KF746LOG.js";import"./chunk-TKFLQ4BC.js";import"./chunk-PBZQA6IA.js";
