import"./chunk-4QJFH2B5.js";import"./chunk-S3W65S2B.js";
