import{a as t}from"./chunk-TRNE6L43.js";var s={ArrowRight:1,PageDown:1,ArrowLeft:-1,PageUp:-1};function d({key:e,shiftKey:r}){return e===" "?r?-1:1:s[e]}function l(e,r,{t:o},a){let i=(m,n)=>t`<i ?data-reached=${n<=e} @click=${()=>a(n)}></i>`;return t`<div class="chapter-bar" role="img" aria-label=${o("ui.chapters.position",{chapter:Math.max(e,0)+1,all:r})}>
    ${Array.from({length:r},i)}
  </div>`}export{s as a,d as b,l as c};
