import{fd as r,ld as a,md as t}from"./chunk-LA5ROJHA.js";await a();t(r());
