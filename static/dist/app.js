import{Ad as r,Gd as a,Hd as t}from"./chunk-XSU4EFQJ.js";await a();t(r());
