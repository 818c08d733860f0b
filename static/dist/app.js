import{Nd as r,Td as a,Ud as t}from"./chunk-DXXFA6UL.js";await a();t(r());
