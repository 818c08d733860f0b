import{q as m,r as y}from"./chunk-QZP7MIUR.js";import{Wa as o,Xa as u,Ya as p,c as a,d}from"./chunk-TRNE6L43.js";var v=u(class extends p{constructor(e){if(super(e),e.type!==o.PROPERTY&&e.type!==o.ATTRIBUTE&&e.type!==o.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!m(e))throw Error("`live` bindings can only contain a single expression")}render(e){return e}update(e,[n]){if(n===a||n===d)return n;let s=e.element,r=e.name;if(e.type===o.PROPERTY){if(n===s[r])return a}else if(e.type===o.BOOLEAN_ATTRIBUTE){if(!!n===s.hasAttribute(r))return a}else if(e.type===o.ATTRIBUTE&&s.getAttribute(r)===n+"")return a;return y(e),n}});var l=["voteOncePerTerm","logUpToDate","commitMajority","durableVote","readConfirmed","majorityPromises","adoptHighest","acceptPromised","majorityAccepts","durableAccept"];function w(e,n,s,{first:r}){let g=Object.entries(e).map(([t,i])=>({rule:t,section:i,name:r([`rule.${t}.name`],{})??t,text:r([`rule.${t}.text`],{})??"",without:r([`rule.${t}.without`],{})??""})),T=n.toLowerCase().split(/\s+/),f=g.filter(t=>{let i=Object.values(t).join(" ").toLowerCase();return T.every(R=>i.includes(R))}),c=({rule:t})=>s.includes(t)?-1:l.includes(t)?l.indexOf(t):l.length;return f.sort((t,i)=>c(t)-c(i)||t.section.localeCompare(i.section,"en",{numeric:!0}))}export{v as a,w as b};
/*! Bundled license information:

lit-html/directives/live.js:
  (**
   * @license
   * Copyright 2020 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
