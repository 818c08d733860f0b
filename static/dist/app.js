import{Wc as r,ad as a,bd as t}from"./chunk-NPXSZKPZ.js";await a();t(r());
