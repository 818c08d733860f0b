import{a}from"./chunk-46LTO2MU.js";export{a as voiceCards};
