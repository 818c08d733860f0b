import{Bd as a,Cd as t,vd as r}from"./chunk-NYCLR6LF.js";await a();t(r());
