import"./chunk-2FSOLAPH.js";import"./chunk-KF746LOG.js";import"./chunk-PBZQA6IA.js";
