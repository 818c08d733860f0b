import{Fd as a,Gd as t,zd as r}from"./chunk-XYHZHOBA.js";await a();t(r());
