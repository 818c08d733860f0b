import"./chunk-VJUWCPVP.js";import"./chunk-IMGFJ5RE.js";
