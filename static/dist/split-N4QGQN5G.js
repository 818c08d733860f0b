import"./chunk-CULVVHQU.js";import"./chunk-HYZUSBYM.js";import"./chunk-ZCFLNRB6.js";
