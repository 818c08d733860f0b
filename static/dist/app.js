import{ed as r,kd as a,ld as t}from"./chunk-I7FDMXDK.js";await a();t(r());
