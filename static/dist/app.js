import{fd as r,ld as a,md as t}from"./chunk-BNKIKKRQ.js";await a();t(r());
