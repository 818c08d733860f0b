import"./chunk-6SO2YWYA.js";import"./chunk-VPZQR23U.js";import"./chunk-YB4IZW7F.js";
