import{Yc as r,cd as a,dd as t}from"./chunk-EKK65TAP.js";await a();t(r());
