import"./chunk-G53JVKTZ.js";import"./chunk-EVEWB7UH.js";import"./chunk-4MG6JU7Y.js";import"./chunk-25CMFTIJ.js";
