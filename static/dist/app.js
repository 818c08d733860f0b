import{dd as r,jd as a,kd as t}from"./chunk-RI2TE2VH.js";await a();t(r());
