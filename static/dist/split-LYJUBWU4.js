import"./chunk-IDKDARPY.js";import"./chunk-HUZQFCE6.js";import"./chunk-CTV3LNSD.js";
