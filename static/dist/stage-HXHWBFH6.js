import"./chunk-V3BHDJYF.js";import"./chunk-IDKDARPY.js";import"./chunk-KKATNUB3.js";import"./chunk-INUVS4HM.js";import"./chunk-HUZQFCE6.js";import"./chunk-CTV3LNSD.js";
