import{Ld as r,Rd as a,Sd as t}from"./chunk-QN755BP3.js";await a();t(r());
