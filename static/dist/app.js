import{Rc as r,Yc as a,Zc as t}from"./chunk-QM3OQUDX.js";await a();t(r());
