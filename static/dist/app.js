import{a as t}from"./chunk-TSQMPAO3.js";import{If as a,hf as r,wf as o}from"./chunk-WSB4WTSD.js";await a();var m=o();r(m,t(m));
