import{fd as r,ld as a,md as t}from"./chunk-5K4EBZYZ.js";await a();t(r());
