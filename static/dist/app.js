import{Yc as r,cd as a,dd as t}from"./chunk-H5MWQ6MD.js";await a();t(r());
