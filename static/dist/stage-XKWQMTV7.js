import"./chunk-O3R56UQI.js";import"./chunk-TPK3YQJU.js";import"./chunk-CULVVHQU.js";import"./chunk-DS2CMJEV.js";import"./chunk-HYZUSBYM.js";import"./chunk-BABOQHBO.js";import"./chunk-ZCFLNRB6.js";
