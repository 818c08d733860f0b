import"./chunk-RE6GTSBH.js";import"./chunk-XGFY6REQ.js";import"./chunk-ZTPA3KN6.js";
