import{Yc as r,cd as a,dd as t}from"./chunk-TAQSRTLQ.js";await a();t(r());
