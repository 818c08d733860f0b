import"./chunk-UXNB2LCQ.js";import"./chunk-ZI2XZFXI.js";import"./chunk-YHEWT7WW.js";
