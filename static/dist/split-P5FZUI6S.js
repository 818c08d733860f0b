import"./chunk-HZGD45VB.js";import"./chunk-3FAP2PES.js";import"./chunk-GJT6KIP3.js";import"./chunk-7LNWNNPZ.js";
