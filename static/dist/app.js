import{Rc as r,Yc as a,Zc as t}from"./chunk-PD7MD4ZB.js";await a();t(r());
