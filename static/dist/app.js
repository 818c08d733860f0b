import{Ld as r,Rd as a,Sd as t}from"./chunk-NDD62R5B.js";await a();t(r());
