import{Ad as r,Gd as a,Hd as t}from"./chunk-D6NF7R6H.js";await a();t(r());
