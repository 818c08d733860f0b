import"./chunk-Y2I5BFCY.js";import"./chunk-RE6GTSBH.js";import"./chunk-ZLSEN6NL.js";import"./chunk-CISLQJ65.js";import"./chunk-XGFY6REQ.js";import"./chunk-ZTPA3KN6.js";
