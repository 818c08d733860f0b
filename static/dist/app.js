import{Fd as a,Gd as t,zd as r}from"./chunk-J7GLS26V.js";await a();t(r());
