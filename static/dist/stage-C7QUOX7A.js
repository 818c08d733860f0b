import"./chunk-632JZK5A.js";import"./chunk-U6N67PY3.js";import"./chunk-PI5VHI7D.js";import"./chunk-627PAYVM.js";import"./chunk-4KYPGZOB.js";
