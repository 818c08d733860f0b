import{od as r,ud as a,vd as t}from"./chunk-4FKDYQUW.js";await a();t(r());
