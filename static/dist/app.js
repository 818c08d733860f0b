import{Ad as r,Gd as a,Hd as t}from"./chunk-6UTBUZJJ.js";await a();t(r());
