import{a as F,b as K}from"./chunk-EYFY3I4Q.js";import{j as u,t as H,w as N}from"./chunk-V7HXBLU3.js";import"./chunk-Q5MAAYS5.js";import"./chunk-AVIXEQ4P.js";import{l as D,o as C,p as U}from"./chunk-5AAON4UA.js";import{I as R,Ib as I,Jb as h,Kb as B,Lb as v,Nb as $,O as M,Qb as w,Vb as L,X as E,Yb as j,a as o,aa as P,b as T,c as m,d as p,la as O,na as A,pa as c,qa as S,ra as q}from"./chunk-CZ4U5TGV.js";var y=class extends u{called="ui.try";content(e){let{t}=e.words,r=(s,a)=>({label:a,verb:s,why:void 0,intent:{kind:"dialog",dialog:s}}),i=M([r("client",t("ui.client")),r("partition",t("ui.partition")),{...r("repeat",t("ui.repeat")),what:t("ui.repeat.what")},r("palette",t("ui.try.all"))],e);return o`
      <div class="experiments">${U(e).map(s=>this.#e(s))}</div>
      <footer>
        ${i.map(({label:s,what:a="",intent:l})=>E({label:s,title:a,look:"",press:()=>this.#t(l)}))}
      </footer>
    `}#e({label:e,what:t,verb:r,why:i,intent:s}){return o`
      <button type="button" data-experiment=${r} aria-disabled=${i===void 0?p:"true"}
        @click=${()=>i===void 0&&this.#t(s)}>
        <b>${e}</b><span class="hint">${i??t}</span>
      </button>
    `}#t(e){this.close(),this.raise(e)}};var te=w({file:h,function:h,first:v,lines:$(h),lit:$(v)},{ran:B}),re=w({rule:h,places:$(te)});function V(n,e){if(e===void 0||e.kind==="unknown")return`../../code/${n}`;let t=e.kind==="sent"?e.message.type:e.kind==="vote"&&e.preVote===!0?"PreVote":void 0,r=Object.entries({kind:e.kind,reason:e.reason,type:t}).flatMap(([i,s])=>s===void 0?[]:[`${i}=${encodeURIComponent(s)}`]);return`../../code/${n}?${r.join("&")}`}function W(n){return I(n,re)?.places}function Y({first:n,lines:e,lit:t}){return e.map((r,i)=>({n:n+i,text:r.replace(/\t/g,"  "),lit:t.includes(n+i)}))}var _=["ui.overlap.first","ui.overlap.second"],f=["ui.overlap.stored","ui.overlap.next"],ie={majorityWins:_,voteOncePerTerm:_,logUpToDate:f,commitMajority:f,commitOwnTerm:f,majorityPromises:f,majorityAccepts:f};function z(n,{t:e}){let t=ie[n];return t===void 0?p:o`
    <svg class="overlap" viewBox="0 0 280 116" role="img" aria-label=${e("ui.overlap")}>
      <rect class="one" x="5" y="24" width="164" height="60" rx="30" />
      <rect class="other" x="111" y="32" width="164" height="60" rx="30" />
      ${[34,87,140,193,246].map(r=>T`<circle class=${r===140?"both":""} cx=${r} cy="58" r="17" />`)}
      <text class="one" x="8" y="15">${e(t[0])}</text>
      <text class="other" x="272" y="110" text-anchor="end">${e(t[1])}</text>
    </svg>
  `}var k=S(class extends q{constructor(n){if(super(n),n.type!==c.PROPERTY&&n.type!==c.ATTRIBUTE&&n.type!==c.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!H(n))throw Error("`live` bindings can only contain a single expression")}render(n){return n}update(n,[e]){if(e===m||e===p)return e;let t=n.element,r=n.name;if(n.type===c.PROPERTY){if(e===t[r])return m}else if(n.type===c.BOOLEAN_ATTRIBUTE){if(!!e===t.hasAttribute(r))return m}else if(n.type===c.ATTRIBUTE&&t.getAttribute(r)===e+"")return m;return N(n),e}});var g=class extends u{called="ui.rules.title";#e="";#t=[];#r=P((e,...t)=>e(t));prepare(){this.#n("")}content(e){let{sections:t,words:r}=e,{t:i}=r,s=C(t,this.#e,this.#t,r),a=this.#r(e.marked,...s.flatMap(({text:l,without:d})=>[l,d]));return o`
      <p class="hint">${i("ui.rules.switchOff")} ${i("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${i("ui.rules.search")} placeholder=${i("ui.rules.search")}
        .value=${k(this.#e)} @input=${l=>this.#s(l)} />
      ${s.length===0?o`<p>${i("ui.rules.none")}</p>`:o`<ul class="rules" @keydown=${O}>${s.map((l,d)=>this.#i(l,a.slice(2*d,2*d+2),e))}</ul>`}
    `}#i({rule:e,name:t,section:r},[i,s],a){return o`
      <li data-rule=${e} data-broken=${String(a.state.broken.includes(e))}>
        <span><button class="words" type="button" data-rule=${e} @click=${A}><b>${t}</b></button> <span class="hint">${r}</span></span>
        ${x(e,t,a,l=>this.do(l))}
        <span class="what">${i}</span>
        <span class="what hint"><b>${a.words.t("ui.rules.ifBroken")}</b>${s}</span>
      </li>
    `}#s({target:e}){e instanceof HTMLInputElement&&this.#n(e.value),this.again()}#n(e){this.#e=e,this.#t=this.model?.state.broken??[]}};function x(n,e,t,r){let{t:i}=t.words;if(!D(n,t.state.broken))return o`<span class="hint">${i("ui.rules.always")}</span>`;let s=t.state.broken.includes(n),a={do:s?"mend":"break",rule:n},l=R(a,t);return o`
    <label class="switch" data-broken=${String(s)} title=${l??p}>
      <span>${i(s?"ui.rules.broken":"ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${i("ui.rules.follow",{rule:e})} aria-disabled=${l===void 0?p:"true"}
        .checked=${k(!s)} @change=${()=>r(a)} />
    </label>
  `}var G=12,ne=40,b=class extends u{#e="";#t=async()=>{};#r;#i;#s;#n=[];#a=!1;#l=G;#o=!1;prepare({rule:e="",event:t},r){this.#e=e,this.#t=r,this.#r=t===void 0?void 0:this.model?.past.event(t),this.#i=void 0,this.#n=[],this.#a=this.#o=!1,this.#l=G,this.#y(e,this.#r)}inputs(e){return[...super.inputs(e),e.past.lineage,e.past.lastSeq]}heading(e){return J(e)?e.words.t("ui.narration.why"):this.#p(e)}#p({words:e}){return e.first([`rule.${this.#e}.name`],{})??this.#e}content(e){let{t,first:r}=e.words,i=r([`rule.${this.#e}.without`],{}),s=e.sections[this.#e],a=J(e),l=r([`ui.reason.${this.#e}`],{}),[d,X,Z]=e.marked([l??"",r([`rule.${this.#e}.text`],{})??"",i??""]);return o`
      ${l===void 0?p:o`<div class="because" data-part="reason"><p>${d}</p>${z(this.#e,e.words)}</div>`}
      <section data-part="rule">
        <h3>${a?this.#p(e):t("ui.rule.itself")}</h3>
        <p class="text">${X}</p>
        ${a&&e.state.broken.length===0?p:x(this.#e,this.#p(e),e,ee=>this.do(ee))}
      </section>
      ${i===void 0?p:o`<section data-part="without"><h3>${t("ui.rule.without")}</h3><p>${Z}</p></section>`}
      ${s===void 0?p:o`<p class="hint" data-part="section">${t("ui.rule.section",{section:s})}</p>`}
      ${this.#d("code",t("ui.rule.code"),this.#u(e),a)}
      ${this.#d("fired",t("ui.rule.fired"),this.#m(e),a)}
    `}#d(e,t,r,i){return i?o`<details data-part=${e} @toggle=${()=>this.#c()}><summary>${t}</summary>${r}</details>`:o`<section data-part=${e}><h3>${t}</h3>${r}</section>`}#c(){this.#o=!1,this.drawn()}drawn(){let e=[...this.querySelectorAll("pre")];if(!(this.#o||e.length===0)){this.#o=!0;for(let t of e){let r=t.querySelector("mark");r!==null&&(t.scrollTop=r.offsetTop-t.clientHeight/3)}}}#u({words:{t:e,ms:t}}){if(this.#i===void 0)return o`<p class="hint" role="status">${e("ui.rule.loading")}</p>`;let[r,...i]=this.#i;if(r===void 0)return o`<p class="hint" role="status">${e("ui.dialog.notLoaded")}</p>`;let{at:s}=this.#r??{};return o`
      ${r.ran===!0&&s!==void 0?o`<p class="hint" data-part="ran">${e("ui.rule.ran",{at:t(Math.floor(s/1e3)*1e3)})}</p>`:p}
      ${Q(r)}
      ${i.length===0?p:o`<details><summary>${e("ui.rule.elsewhere",{n:i.length})}</summary>${i.map(Q)}</details>`}
    `}#m(e){let{words:t,past:r}=e,{t:i}=t;this.#s?.of(r,this.#e)!==!0&&(this.#s=new F(r,this.#e)),r.dropped&&this.#g(r.firstSeq);let s=this.#s.seqs.flatMap(d=>r.event(d)??[]),a=[...this.#n.filter(({seq:d})=>d<r.firstSeq),...s];if(a.length===0)return o`<p class="hint">${i("ui.rule.neverFired")}</p>`;let l=a.slice(-this.#l).reverse();return o`
      <p class="hint">${i("ui.rule.times",{n:a.length})}</p>
      <ol class="events">${l.map(d=>this.#h(d,e))}</ol>
      ${l.length===a.length?p:o`<button class="chip small" type="button" @click=${()=>this.#$()}>${i("ui.events.earlier")}</button>`}
    `}#h(e,{words:t,past:r,shown:i}){let s=j(e,t,this.#e);if(s===void 0)return p;let{at:a,seq:l}=e;return o`
      <li class=${s.tone} data-seq=${l} ?data-ahead=${a>i}>
        <button type="button" @click=${d=>this.#f(l,a,l>=r.firstSeq,d)}>
          <span class="at">${t.ms(Math.floor(a/1e3)*1e3)}</span><span>${s.text}</span>
        </button>
      </li>
    `}#f(e,t,r,{currentTarget:i}){if(r?(this.raise({kind:"look",at:t,seq:e}),this.raise({kind:"go"})):this.raise({kind:"command",command:{do:"seek",at:t}}),i instanceof Element)for(let s of i.ownerDocument.querySelectorAll("dialog[open]"))s.close()}#$(){this.#l+=ne,this.again()}async#y(e,t){let r=W(await this.#t(V(e,t))??"")??[];e!==this.#e||t!==this.#r||(this.#i=r,this.again())}async#g(e){if(this.#a)return;this.#a=!0;let t=L(await this.#t("events")??"")??[];this.#n=K(t,e,this.#e),this.again()}};function J({detailed:n,lesson:e}){return!n&&e===void 0}function Q(n){let e=`${n.file} · ${n.function}`;return o`
    <figure class="code">
      <figcaption>${e}</figcaption>
      <pre tabindex="0" role="region" aria-label=${e} data-scrolls><code>${Y(n).map(({n:t,text:r,lit:i})=>{let s=o`<span class="n" aria-hidden="true">${t}</span>${r}\n`;return i?o`<mark data-line=${t}>${s}</mark>`:o`<span data-line=${t}>${s}</span>`})}</code></pre>
    </figure>
  `}for(let[n,e]of Object.entries({experiments:y,rules:g,rule:b}))customElements.define(`pg-${n}`,e),document.body.append(document.createElement(`pg-${n}`));
/*! Bundled license information:

lit-html/directives/live.js:
  (**
   * @license
   * Copyright 2020 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
