import"./chunk-DNP2BRG4.js";import"./chunk-UXNB2LCQ.js";import"./chunk-RBFN3QAF.js";import"./chunk-24KFXUHE.js";import"./chunk-ZI2XZFXI.js";import"./chunk-YHEWT7WW.js";
