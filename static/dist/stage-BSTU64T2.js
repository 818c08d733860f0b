import"./chunk-D627VYXM.js";import"./chunk-PWBMTQXO.js";import"./chunk-VJUWCPVP.js";import"./chunk-5RZQUDAW.js";import"./chunk-IMGFJ5RE.js";
