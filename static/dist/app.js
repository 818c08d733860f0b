import{Rc as r,Yc as a,Zc as t}from"./chunk-NLALJPW7.js";await a();t(r());
