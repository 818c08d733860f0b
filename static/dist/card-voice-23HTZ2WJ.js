import{a}from"./chunk-436MYMYY.js";export{a as voiceCards};
