import"./chunk-AO4WXYLX.js";import"./chunk-NOQZWMZL.js";import"./chunk-2A7MESI7.js";import"./chunk-ZKLZH6VW.js";import"./chunk-64AGBAMX.js";import"./chunk-UMV42QEB.js";
