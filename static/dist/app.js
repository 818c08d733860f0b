import{Yc as r,cd as a,dd as t}from"./chunk-OBZ2JHXF.js";await a();t(r());
