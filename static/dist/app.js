import{Bd as a,Cd as t,vd as r}from"./chunk-3FA3LH4P.js";await a();t(r());
