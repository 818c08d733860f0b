import"./chunk-4Z4GAQT7.js";import"./chunk-NXDMRRSA.js";import"./chunk-Y2J6GD6M.js";import"./chunk-4QJFH2B5.js";import"./chunk-S3W65S2B.js";
