import"./chunk-3DLGECHB.js";import"./chunk-PINBURNG.js";import"./chunk-VEDDXUS7.js";import"./chunk-FDVFGQMZ.js";import"./chunk-BVVJ6AW3.js";import"./chunk-2ZLG4TT4.js";import"./chunk-7GLM7VCO.js";
