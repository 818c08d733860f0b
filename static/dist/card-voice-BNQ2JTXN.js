import{a}from"./chunk-WBKCQIM7.js";export{a as voiceCards};
