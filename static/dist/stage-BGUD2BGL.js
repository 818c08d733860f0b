import"./chunk-AYW7WJGU.js";import"./chunk-5RZQUDAW.js";import"./chunk-PWBMTQXO.js";import"./chunk-VJUWCPVP.js";import"./chunk-IMGFJ5RE.js";
