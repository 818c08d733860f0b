import"./chunk-PI5VHI7D.js";import"./chunk-4KYPGZOB.js";
