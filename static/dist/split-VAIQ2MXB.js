import"./chunk-PINBURNG.js";import"./chunk-FDVFGQMZ.js";import"./chunk-2ZLG4TT4.js";import"./chunk-7GLM7VCO.js";
