import{od as r,ud as a,vd as t}from"./chunk-XSYLE7KQ.js";await a();t(r());
