import{u}from"./chunk-CHTACZRV.js";import{Ea as s,Fa as d,Ub as p,Vb as r,ac as l,d as i,fa as a}from"./chunk-2ZLG4TT4.js";import{a as o}from"./chunk-7GLM7VCO.js";var m=s(class extends d{constructor(){super(...arguments),this.key=i}render(e,t){return this.key=e,t}update(e,[t,n]){return t!==this.key&&(u(e),this.key=t),n}});var C={chapters:40,title:80,caption:240},P=["timers","votes","terms","logs","noops"],w="#present=";function T({index:e,isFlipped:t}){return`chapter=${e+1}${t?"&flipped=1":""}`}function F(){return document.documentElement.lang.startsWith("zh")?"zh":"en"}function S(e,t){return typeof e=="object"?e[t]||e.en||e.zh||"":e??""}async function z(e,t=!1){let n=await o(a(`/api/story${t?"?short":""}`),{method:"POST",body:e}).then(c=>c.text()).catch(()=>{});return p(n,l({},{story:r,url:r,detail:r}))??{}}export{m as a,C as b,P as c,w as d,T as e,F as f,S as g,z as h};
/*! Bundled license information:

lit-html/directives/keyed.js:
  (**
   * @license
   * Copyright 2021 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
