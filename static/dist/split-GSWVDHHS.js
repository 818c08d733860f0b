import"./chunk-DGPGLCEJ.js";import"./chunk-VFM34N25.js";import"./chunk-V42OFAMB.js";import"./chunk-OZ4H3LJN.js";
