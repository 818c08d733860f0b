import{Ad as t,td as r,zd as a}from"./chunk-SOHIUXXE.js";await a();t(r());
