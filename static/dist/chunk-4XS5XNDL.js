import{t as l}from"./chunk-D5WKDNI5.js";import{Ca as a,Da as s,Sb as d,Tb as r,_b as p,d as o,da as i}from"./chunk-UMV42QEB.js";var f=a(class extends s{constructor(){super(...arguments),this.key=o}render(e,t){return this.key=e,t}update(e,[t,n]){return t!==this.key&&(l(e),this.key=t),n}});var k={chapters:40,title:80,caption:240},L=["timers","votes","terms","logs","noops"],C="#present=";function P({index:e,isFlipped:t}){return`chapter=${e+1}${t?"&flipped=1":""}`}function w(){return document.documentElement.lang.startsWith("zh")?"zh":"en"}function T(e,t){return typeof e=="object"?e[t]||e.en||e.zh||"":e??""}async function F(e,t=!1){let n=await fetch(i(`/api/story${t?"?short":""}`),{method:"POST",body:e}).then(u=>u.text()).catch(()=>{});return d(n,p({},{story:r,url:r,detail:r}))??{}}export{f as a,k as b,L as c,C as d,P as e,w as f,T as g,F as h};
/*! Bundled license information:

lit-html/directives/keyed.js:
  (**
   * @license
   * Copyright 2021 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
