import{fd as r,ld as a,md as t}from"./chunk-ZALPZDHL.js";await a();t(r());
