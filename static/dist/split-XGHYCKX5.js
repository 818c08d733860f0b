import"./chunk-NOQZWMZL.js";import"./chunk-ZKLZH6VW.js";import"./chunk-UMV42QEB.js";
