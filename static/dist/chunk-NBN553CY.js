import{r as u}from"./chunk-QZP7MIUR.js";import{Fa as s,Xa as d,Y as i,Ya as p,d as o,xa as a,ya as r}from"./chunk-TRNE6L43.js";import{a as l}from"./chunk-7GLM7VCO.js";var m=d(class extends p{constructor(){super(...arguments),this.key=o}render(e,t){return this.key=e,t}update(e,[t,n]){return t!==this.key&&(u(e),this.key=t),n}});var L={chapters:40,title:80,caption:240},C=["timers","votes","terms","logs","noops"],P="#present=";function w({index:e,isFlipped:t}){return`chapter=${e+1}${t?"&flipped=1":""}`}function T(){return document.documentElement.lang.startsWith("zh")?"zh":"en"}function F(e,t){return typeof e=="object"?e[t]||e.en||e.zh||"":e??""}async function S(e,t=!1){let n=await l(i(`/api/story${t?"?short":""}`),{method:"POST",body:e}).then(c=>c.text()).catch(()=>{});return a(n,s({},{story:r,url:r,detail:r}))??{}}export{m as a,L as b,C as c,P as d,w as e,T as f,F as g,S as h};
/*! Bundled license information:

lit-html/directives/keyed.js:
  (**
   * @license
   * Copyright 2021 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
