import{Nd as r,Td as a,Ud as t}from"./chunk-LPKGAJA5.js";await a();t(r());
