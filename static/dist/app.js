import{Rc as r,Yc as a,Zc as t}from"./chunk-QMRS3G7G.js";await a();t(r());
