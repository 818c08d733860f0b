import{fd as r,ld as a,md as t}from"./chunk-76XRUK4U.js";await a();t(r());
