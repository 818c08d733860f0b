import{a as X,b as Z}from"./chunk-EYFY3I4Q.js";import{f as h,m as J,n as Q}from"./chunk-ABWDDUMF.js";import"./chunk-H5W6CTVB.js";import{g as _,j as G}from"./chunk-JXXINEVY.js";import{$ as O,C as w,Da as H,Ea as u,Fa as z,Ga as K,Kb as V,Lb as $,M as D,Mb as W,Nb as A,Pb as k,Sb as S,T as P,Xb as Y,a as s,b as I,c as y,d as p,ea as F,n as L,na as N,qa as U}from"./chunk-PKBNOGIE.js";function ee(i){let{state:e,words:t}=i,r=L(e),o=e.servers.filter(({status:d})=>d==="up"),n=o.filter(d=>d!==r),a=(d,E)=>E.map(({server:f})=>({do:d,server:f})),l=(d,E)=>{let[f,...j]=r===void 0||n.length<2?[]:E(r),B={label:t.t(`ui.try.${d}`),what:t.t(`ui.try.what.${d}`),verb:d};if(f===void 0){let m=t.t("ui.try.tooFew");return{...B,why:m,intent:{kind:"why",text:m}}}let de=[f,...j.filter(m=>m.do!=="restart")].map(m=>w(m,i)).find(Boolean);return{...B,why:de,intent:{kind:"sequence",commands:[f,...j,{do:"play"}]}}},c=Math.floor(e.servers.length/2)-1,b=n.at(-1)?.server,v=e.servers.map(({server:d})=>d),M=[v.filter(d=>d===b),v.filter(d=>d!==b)];return D([l("race",d=>[...a("crash",[d]),...a("timeout",n.slice(0,2))]),l("majority",()=>[...a("crash",n.slice(c)),P(e)]),l("isolate",()=>[{do:"partition",groups:M},P(e)]),l("freeze",d=>a("freeze",[d])),l("power",()=>[...a("crash",o),...a("restart",o)]),{label:t.t("ui.try.rule"),what:t.t("ui.try.what.rule"),verb:"rule",why:void 0,intent:{kind:"dialog",dialog:"rules"}}],i)}var x=class extends h{called="ui.try";content(e){let t=()=>this.#t({kind:"dialog",dialog:"palette"}),r=()=>this.#t({kind:"dialog",dialog:"repeat"});return s`
      <div class="experiments">${ee(e).map(o=>this.#e(o))}</div>
      <footer>
        ${O({label:e.words.t("ui.repeat"),look:"",press:r})}
        ${O({label:e.words.t("ui.try.all"),look:"",press:t})}
      </footer>
    `}#e({label:e,what:t,verb:r,why:o,intent:n}){return s`
      <button type="button" data-experiment=${r} aria-disabled=${o===void 0?p:"true"}
        @click=${()=>o===void 0&&this.#t(n)}>
        <b>${e}</b><span class="hint">${o??t}</span>
      </button>
    `}#t(e){this.close(),this.raise(e)}};var pe=S({file:$,function:$,first:A,lines:k($),lit:k(A)},{ran:W}),ce=S({rule:$,places:k(pe)});function te(i,e){if(e===void 0||e.kind==="unknown")return`../../code/${i}`;let t=e.kind==="sent"?e.message.type:e.kind==="vote"&&e.preVote===!0?"PreVote":void 0,r=Object.entries({kind:e.kind,reason:e.reason,type:t}).flatMap(([o,n])=>n===void 0?[]:[`${o}=${encodeURIComponent(n)}`]);return`../../code/${i}?${r.join("&")}`}function re(i){return V(i,ce)?.places}function oe({first:i,lines:e,lit:t}){return e.map((r,o)=>({n:i+o,text:r.replace(/\t/g,"  "),lit:t.includes(i+o)}))}var ie=["ui.overlap.first","ui.overlap.second"],g=["ui.overlap.stored","ui.overlap.next"],ue={majorityWins:ie,voteOncePerTerm:ie,logUpToDate:g,commitMajority:g,commitOwnTerm:g,majorityPromises:g,majorityAccepts:g};function ne(i,{t:e}){let t=ue[i];return t===void 0?p:s`
    <svg class="overlap" viewBox="0 0 280 116" role="img" aria-label=${e("ui.overlap")}>
      <rect class="one" x="5" y="24" width="164" height="60" rx="30" />
      <rect class="other" x="111" y="32" width="164" height="60" rx="30" />
      ${[34,87,140,193,246].map(r=>I`<circle class=${r===140?"both":""} cx=${r} cy="58" r="17" />`)}
      <text class="one" x="8" y="15">${e(t[0])}</text>
      <text class="other" x="272" y="110" text-anchor="end">${e(t[1])}</text>
    </svg>
  `}var q=z(class extends K{constructor(i){if(super(i),i.type!==u.PROPERTY&&i.type!==u.ATTRIBUTE&&i.type!==u.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!J(i))throw Error("`live` bindings can only contain a single expression")}render(i){return i}update(i,[e]){if(e===y||e===p)return e;let t=i.element,r=i.name;if(i.type===u.PROPERTY){if(e===t[r])return y}else if(i.type===u.BOOLEAN_ATTRIBUTE){if(!!e===t.hasAttribute(r))return y}else if(i.type===u.ATTRIBUTE&&t.getAttribute(r)===e+"")return y;return Q(i),e}});var T=class extends h{called="ui.rules.title";#e="";#t=[];#r=F((e,...t)=>e(t));prepare(){this.#i("")}content(e){let{sections:t,words:r}=e,{t:o}=r,n=G(t,this.#e,this.#t,r),a=this.#r(e.marked,...n.flatMap(({text:l,without:c})=>[l,c]));return s`
      <p class="hint">${o("ui.rules.switchOff")} ${o("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${o("ui.rules.search")} placeholder=${o("ui.rules.search")}
        .value=${q(this.#e)} @input=${l=>this.#n(l)} />
      ${n.length===0?s`<p>${o("ui.rules.none")}</p>`:s`<ul class="rules" @keydown=${U}>${n.map((l,c)=>this.#o(l,a.slice(2*c,2*c+2),e))}</ul>`}
    `}#o({rule:e,name:t,section:r},[o,n],a){return s`
      <li data-rule=${e} data-broken=${String(a.state.broken.includes(e))}>
        <span><button class="words" type="button" data-rule=${e} @click=${H}><b>${t}</b></button> <span class="hint">${r}</span></span>
        ${C(e,t,a,l=>this.do(l))}
        <span class="what">${o}</span>
        <span class="what hint"><b>${a.words.t("ui.rules.ifBroken")}</b>${n}</span>
      </li>
    `}#n({target:e}){e instanceof HTMLInputElement&&this.#i(e.value),this.again()}#i(e){this.#e=e,this.#t=this.model?.state.broken??[]}};function C(i,e,t,r){let{t:o}=t.words;if(!_(i,t.state.broken))return s`<span class="hint">${o("ui.rules.always")}</span>`;let n=t.state.broken.includes(i),a={do:n?"mend":"break",rule:i},l=w(a,t);return s`
    <label class="switch" data-broken=${String(n)} title=${l??p}>
      <span>${o(n?"ui.rules.broken":"ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${o("ui.rules.follow",{rule:e})} aria-disabled=${l===void 0?p:"true"}
        .checked=${q(!n)} @change=${()=>r(a)} />
    </label>
  `}var se=12,me=40,R=class extends h{#e="";#t=async()=>{};#r;#o;#n;#i=[];#a=!1;#l=se;#s=!1;prepare({rule:e="",event:t},r){this.#e=e,this.#t=r,this.#r=t===void 0?void 0:this.model?.past.event(t),this.#o=void 0,this.#i=[],this.#a=this.#s=!1,this.#l=se,this.#$(e,this.#r)}inputs(e){return[...super.inputs(e),e.past.lineage,e.past.lastSeq]}heading(e){return ae(e)?e.words.t("ui.narration.why"):this.#d(e)}#d({words:e}){return e.first([`rule.${this.#e}.name`],{})??this.#e}content(e){let{t,first:r}=e.words,o=r([`rule.${this.#e}.without`],{}),n=e.sections[this.#e],a=ae(e),l=r([`ui.reason.${this.#e}`],{}),[c,b,v]=e.marked([l??"",r([`rule.${this.#e}.text`],{})??"",o??""]);return s`
      ${l===void 0?p:s`<div class="because" data-part="reason"><p>${c}</p>${ne(this.#e,e.words)}</div>`}
      <section data-part="rule">
        <h3>${a?this.#d(e):t("ui.rule.itself")}</h3>
        <p class="text">${b}</p>
        ${a&&e.state.broken.length===0?p:C(this.#e,this.#d(e),e,M=>this.do(M))}
      </section>
      ${o===void 0?p:s`<section data-part="without"><h3>${t("ui.rule.without")}</h3><p>${v}</p></section>`}
      ${n===void 0?p:s`<p class="hint" data-part="section">${t("ui.rule.section",{section:n})}</p>`}
      ${this.#p("code",t("ui.rule.code"),this.#u(e),a)}
      ${this.#p("fired",t("ui.rule.fired"),this.#m(e),a)}
    `}#p(e,t,r,o){return o?s`<details data-part=${e} @toggle=${()=>this.#c()}><summary>${t}</summary>${r}</details>`:s`<section data-part=${e}><h3>${t}</h3>${r}</section>`}#c(){this.#s=!1,this.drawn()}drawn(){let e=[...this.querySelectorAll("pre")];if(!(this.#s||e.length===0)){this.#s=!0;for(let t of e){let r=t.querySelector("mark");r!==null&&(t.scrollTop=r.offsetTop-t.clientHeight/3)}}}#u({words:{t:e,ms:t}}){if(this.#o===void 0)return s`<p class="hint" role="status">${e("ui.rule.loading")}</p>`;let[r,...o]=this.#o;if(r===void 0)return s`<p class="hint" role="status">${e("ui.dialog.notLoaded")}</p>`;let{at:n}=this.#r??{};return s`
      ${r.ran===!0&&n!==void 0?s`<p class="hint" data-part="ran">${e("ui.rule.ran",{at:t(Math.floor(n/1e3)*1e3)})}</p>`:p}
      ${le(r)}
      ${o.length===0?p:s`<details><summary>${e("ui.rule.elsewhere",{n:o.length})}</summary>${o.map(le)}</details>`}
    `}#m(e){let{words:t,past:r}=e,{t:o}=t;this.#n?.of(r,this.#e)!==!0&&(this.#n=new X(r,this.#e)),r.dropped&&this.#g(r.firstSeq);let n=this.#n.seqs.flatMap(c=>r.event(c)??[]),a=[...this.#i.filter(({seq:c})=>c<r.firstSeq),...n];if(a.length===0)return s`<p class="hint">${o("ui.rule.neverFired")}</p>`;let l=a.slice(-this.#l).reverse();return s`
      <p class="hint">${o("ui.rule.times",{n:a.length})}</p>
      <ol class="events">${l.map(c=>this.#h(c,e))}</ol>
      ${l.length===a.length?p:s`<button class="chip small" type="button" @click=${()=>this.#y()}>${o("ui.events.earlier")}</button>`}
    `}#h(e,{words:t,past:r,shown:o}){let n=N(e,t,this.#e);if(n===void 0)return p;let{at:a,seq:l}=e;return s`
      <li class=${n.tone} data-seq=${l} ?data-ahead=${a>o}>
        <button type="button" @click=${c=>this.#f(l,a,l>=r.firstSeq,c)}>
          <span class="at">${t.ms(Math.floor(a/1e3)*1e3)}</span><span>${n.text}</span>
        </button>
      </li>
    `}#f(e,t,r,{currentTarget:o}){if(r?(this.raise({kind:"look",at:t,seq:e}),this.raise({kind:"go"})):this.raise({kind:"command",command:{do:"seek",at:t}}),o instanceof Element)for(let n of o.ownerDocument.querySelectorAll("dialog[open]"))n.close()}#y(){this.#l+=me,this.again()}async#$(e,t){let r=re(await this.#t(te(e,t))??"")??[];e!==this.#e||t!==this.#r||(this.#o=r,this.again())}async#g(e){if(this.#a)return;this.#a=!0;let t=Y(await this.#t("events")??"")??[];this.#i=Z(t,e,this.#e),this.again()}};function ae({quiet:i,lesson:e}){return i&&e===void 0}function le(i){let e=`${i.file} · ${i.function}`;return s`
    <figure class="code">
      <figcaption>${e}</figcaption>
      <pre tabindex="0" role="region" aria-label=${e} data-scrolls><code>${oe(i).map(({n:t,text:r,lit:o})=>{let n=s`<span class="n" aria-hidden="true">${t}</span>${r}\n`;return o?s`<mark data-line=${t}>${n}</mark>`:s`<span data-line=${t}>${n}</span>`})}</code></pre>
    </figure>
  `}for(let[i,e]of Object.entries({experiments:x,rules:T,rule:R}))customElements.define(`pg-${i}`,e),document.body.append(document.createElement(`pg-${i}`));
/*! Bundled license information:

lit-html/directives/live.js:
  (**
   * @license
   * Copyright 2020 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
