import{Bd as a,Cd as t,vd as r}from"./chunk-6PGOFKDN.js";await a();t(r());
