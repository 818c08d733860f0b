import{od as r,ud as a,vd as t}from"./chunk-MU54BYGJ.js";await a();t(r());
