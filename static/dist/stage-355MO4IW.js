import"./chunk-YSHTW5BN.js";import"./chunk-6SO2YWYA.js";import"./chunk-NWF2WCWA.js";import"./chunk-R2W7WTFZ.js";import"./chunk-VPZQR23U.js";import"./chunk-YB4IZW7F.js";
