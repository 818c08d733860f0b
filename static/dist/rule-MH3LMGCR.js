import{a as X,b as Z}from"./chunk-EYFY3I4Q.js";import{f as h,l as J,m as Q}from"./chunk-YMUXKS4A.js";import{g as _,i as G}from"./chunk-2RQ53AH3.js";import"./chunk-627PAYVM.js";import{$ as D,C as w,Ca as H,Da as u,Ea as z,Fa as K,Jb as V,Kb as $,Lb as W,M as L,Mb as O,Ob as k,Qb as A,T as P,Vb as Y,a as s,b as B,c as y,d as p,ea as F,n as I,na as N,qa as U}from"./chunk-4KYPGZOB.js";function ee(o){let{state:e,words:t}=o,r=I(e),n=e.servers.filter(({status:d})=>d==="up"),i=n.filter(d=>d!==r),a=(d,E)=>E.map(({server:f})=>({do:d,server:f})),l=(d,E)=>{let[f,...C]=r===void 0||i.length<2?[]:E(r),j={label:t.t(`ui.try.${d}`),what:t.t(`ui.try.what.${d}`),verb:d};if(f===void 0){let m=t.t("ui.try.tooFew");return{...j,why:m,intent:{kind:"why",text:m}}}let de=[f,...C.filter(m=>m.do!=="restart")].map(m=>w(m,o)).find(Boolean);return{...j,why:de,intent:{kind:"sequence",commands:[f,...C,{do:"play"}]}}},c=Math.floor(e.servers.length/2)-1,b=i.at(-1)?.server,v=e.servers.map(({server:d})=>d),M=[v.filter(d=>d===b),v.filter(d=>d!==b)];return L([l("race",d=>[...a("crash",[d]),...a("timeout",i.slice(0,2))]),l("majority",()=>[...a("crash",i.slice(c)),P(e)]),l("isolate",()=>[{do:"partition",groups:M},P(e)]),l("freeze",d=>a("freeze",[d])),l("power",()=>[...a("crash",n),...a("restart",n)]),{label:t.t("ui.try.rule"),what:t.t("ui.try.what.rule"),verb:"rule",why:void 0,intent:{kind:"dialog",dialog:"rules"}}],o)}var x=class extends h{called="ui.try";content(e){let t=()=>this.#t({kind:"dialog",dialog:"palette"});return s`
      <div class="experiments">${ee(e).map(r=>this.#e(r))}</div>
      <footer>${D({label:e.words.t("ui.try.all"),look:"",press:t})}</footer>
    `}#e({label:e,what:t,verb:r,why:n,intent:i}){return s`
      <button type="button" data-experiment=${r} aria-disabled=${n===void 0?p:"true"}
        @click=${()=>n===void 0&&this.#t(i)}>
        <b>${e}</b><span class="hint">${n??t}</span>
      </button>
    `}#t(e){this.close(),this.raise(e)}};var pe=A({file:$,function:$,first:O,lines:k($),lit:k(O)},{ran:W}),ce=A({rule:$,places:k(pe)});function te(o,e){if(e===void 0||e.kind==="unknown")return`../../code/${o}`;let t=e.kind==="sent"?e.message.type:e.kind==="vote"&&e.preVote===!0?"PreVote":void 0,r=Object.entries({kind:e.kind,reason:e.reason,type:t}).flatMap(([n,i])=>i===void 0?[]:[`${n}=${encodeURIComponent(i)}`]);return`../../code/${o}?${r.join("&")}`}function re(o){return V(o,ce)?.places}function oe({first:o,lines:e,lit:t}){return e.map((r,n)=>({n:o+n,text:r.replace(/\t/g,"  "),lit:t.includes(o+n)}))}var ne=["ui.overlap.first","ui.overlap.second"],g=["ui.overlap.stored","ui.overlap.next"],ue={majorityWins:ne,voteOncePerTerm:ne,logUpToDate:g,commitMajority:g,commitOwnTerm:g,majorityPromises:g,majorityAccepts:g};function ie(o,{t:e}){let t=ue[o];return t===void 0?p:s`
    <svg class="overlap" viewBox="0 0 280 116" role="img" aria-label=${e("ui.overlap")}>
      <rect class="one" x="5" y="24" width="164" height="60" rx="30" />
      <rect class="other" x="111" y="32" width="164" height="60" rx="30" />
      ${[34,87,140,193,246].map(r=>B`<circle class=${r===140?"both":""} cx=${r} cy="58" r="17" />`)}
      <text class="one" x="8" y="15">${e(t[0])}</text>
      <text class="other" x="272" y="110" text-anchor="end">${e(t[1])}</text>
    </svg>
  `}var S=z(class extends K{constructor(o){if(super(o),o.type!==u.PROPERTY&&o.type!==u.ATTRIBUTE&&o.type!==u.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!J(o))throw Error("`live` bindings can only contain a single expression")}render(o){return o}update(o,[e]){if(e===y||e===p)return e;let t=o.element,r=o.name;if(o.type===u.PROPERTY){if(e===t[r])return y}else if(o.type===u.BOOLEAN_ATTRIBUTE){if(!!e===t.hasAttribute(r))return y}else if(o.type===u.ATTRIBUTE&&t.getAttribute(r)===e+"")return y;return Q(o),e}});var T=class extends h{called="ui.rules.title";#e="";#t=[];#r=F((e,...t)=>e(t));prepare(){this.#n("")}content(e){let{sections:t,words:r}=e,{t:n}=r,i=G(t,this.#e,this.#t,r),a=this.#r(e.marked,...i.flatMap(({text:l,without:c})=>[l,c]));return s`
      <p class="hint">${n("ui.rules.switchOff")} ${n("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${n("ui.rules.search")} placeholder=${n("ui.rules.search")}
        .value=${S(this.#e)} @input=${l=>this.#i(l)} />
      ${i.length===0?s`<p>${n("ui.rules.none")}</p>`:s`<ul class="rules" @keydown=${U}>${i.map((l,c)=>this.#o(l,a.slice(2*c,2*c+2),e))}</ul>`}
    `}#o({rule:e,name:t,section:r},[n,i],a){return s`
      <li data-rule=${e} data-broken=${String(a.state.broken.includes(e))}>
        <span><button class="words" type="button" data-rule=${e} @click=${H}><b>${t}</b></button> <span class="hint">${r}</span></span>
        ${q(e,t,a,l=>this.do(l))}
        <span class="what">${n}</span>
        <span class="what hint"><b>${a.words.t("ui.rules.ifBroken")}</b>${i}</span>
      </li>
    `}#i({target:e}){e instanceof HTMLInputElement&&this.#n(e.value),this.again()}#n(e){this.#e=e,this.#t=this.model?.state.broken??[]}};function q(o,e,t,r){let{t:n}=t.words;if(!_(o,t.state.broken))return s`<span class="hint">${n("ui.rules.always")}</span>`;let i=t.state.broken.includes(o),a={do:i?"mend":"break",rule:o},l=w(a,t);return s`
    <label class="switch" data-broken=${String(i)} title=${l??p}>
      <span>${n(i?"ui.rules.broken":"ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${n("ui.rules.follow",{rule:e})} aria-disabled=${l===void 0?p:"true"}
        .checked=${S(!i)} @change=${()=>r(a)} />
    </label>
  `}var se=12,me=40,R=class extends h{#e="";#t=async()=>{};#r;#o;#i;#n=[];#a=!1;#l=se;#s=!1;prepare({rule:e="",event:t},r){this.#e=e,this.#t=r,this.#r=t===void 0?void 0:this.model?.past.event(t),this.#o=void 0,this.#n=[],this.#a=this.#s=!1,this.#l=se,this.#$(e,this.#r)}inputs(e){return[...super.inputs(e),e.past.lineage,e.past.lastSeq]}heading(e){return ae(e)?e.words.t("ui.narration.why"):this.#d(e)}#d({words:e}){return e.first([`rule.${this.#e}.name`],{})??this.#e}content(e){let{t,first:r}=e.words,n=r([`rule.${this.#e}.without`],{}),i=e.sections[this.#e],a=ae(e),l=r([`ui.reason.${this.#e}`],{}),[c,b,v]=e.marked([l??"",r([`rule.${this.#e}.text`],{})??"",n??""]);return s`
      ${l===void 0?p:s`<div class="because" data-part="reason"><p>${c}</p>${ie(this.#e,e.words)}</div>`}
      <section data-part="rule">
        <h3>${a?this.#d(e):t("ui.rule.itself")}</h3>
        <p class="text">${b}</p>
        ${a&&e.state.broken.length===0?p:q(this.#e,this.#d(e),e,M=>this.do(M))}
      </section>
      ${n===void 0?p:s`<section data-part="without"><h3>${t("ui.rule.without")}</h3><p>${v}</p></section>`}
      ${i===void 0?p:s`<p class="hint" data-part="section">${t("ui.rule.section",{section:i})}</p>`}
      ${this.#p("code",t("ui.rule.code"),this.#u(e),a)}
      ${this.#p("fired",t("ui.rule.fired"),this.#m(e),a)}
    `}#p(e,t,r,n){return n?s`<details data-part=${e} @toggle=${()=>this.#c()}><summary>${t}</summary>${r}</details>`:s`<section data-part=${e}><h3>${t}</h3>${r}</section>`}#c(){this.#s=!1,this.drawn()}drawn(){let e=[...this.querySelectorAll("pre")];if(!(this.#s||e.length===0)){this.#s=!0;for(let t of e){let r=t.querySelector("mark");r!==null&&(t.scrollTop=r.offsetTop-t.clientHeight/3)}}}#u({words:{t:e,ms:t}}){if(this.#o===void 0)return s`<p class="hint" role="status">${e("ui.rule.loading")}</p>`;let[r,...n]=this.#o;if(r===void 0)return s`<p class="hint" role="status">${e("ui.dialog.notLoaded")}</p>`;let{at:i}=this.#r??{};return s`
      ${r.ran===!0&&i!==void 0?s`<p class="hint" data-part="ran">${e("ui.rule.ran",{at:t(Math.floor(i/1e3)*1e3)})}</p>`:p}
      ${le(r)}
      ${n.length===0?p:s`<details><summary>${e("ui.rule.elsewhere",{n:n.length})}</summary>${n.map(le)}</details>`}
    `}#m(e){let{words:t,past:r}=e,{t:n}=t;this.#i?.of(r,this.#e)!==!0&&(this.#i=new X(r,this.#e)),r.dropped&&this.#g(r.firstSeq);let i=this.#i.seqs.flatMap(c=>r.event(c)??[]),a=[...this.#n.filter(({seq:c})=>c<r.firstSeq),...i];if(a.length===0)return s`<p class="hint">${n("ui.rule.neverFired")}</p>`;let l=a.slice(-this.#l).reverse();return s`
      <p class="hint">${n("ui.rule.times",{n:a.length})}</p>
      <ol class="events">${l.map(c=>this.#h(c,e))}</ol>
      ${l.length===a.length?p:s`<button class="chip small" type="button" @click=${()=>this.#y()}>${n("ui.events.earlier")}</button>`}
    `}#h(e,{words:t,past:r,shown:n}){let i=N(e,t,this.#e);if(i===void 0)return p;let{at:a,seq:l}=e;return s`
      <li class=${i.tone} data-seq=${l} ?data-ahead=${a>n}>
        <button type="button" @click=${c=>this.#f(l,a,l>=r.firstSeq,c)}>
          <span class="at">${t.ms(Math.floor(a/1e3)*1e3)}</span><span>${i.text}</span>
        </button>
      </li>
    `}#f(e,t,r,{currentTarget:n}){if(r?(this.raise({kind:"look",at:t,seq:e}),this.raise({kind:"go"})):this.raise({kind:"command",command:{do:"seek",at:t}}),n instanceof Element)for(let i of n.ownerDocument.querySelectorAll("dialog[open]"))i.close()}#y(){this.#l+=me,this.again()}async#$(e,t){let r=re(await this.#t(te(e,t))??"")??[];e!==this.#e||t!==this.#r||(this.#o=r,this.again())}async#g(e){if(this.#a)return;this.#a=!0;let t=Y(await this.#t("events")??"")??[];this.#n=Z(t,e,this.#e),this.again()}};function ae({quiet:o,lesson:e}){return o&&e===void 0}function le(o){let e=`${o.file} · ${o.function}`;return s`
    <figure class="code">
      <figcaption>${e}</figcaption>
      <pre tabindex="0" role="region" aria-label=${e} data-scrolls><code>${oe(o).map(({n:t,text:r,lit:n})=>{let i=s`<span class="n" aria-hidden="true">${t}</span>${r}\n`;return n?s`<mark data-line=${t}>${i}</mark>`:s`<span data-line=${t}>${i}</span>`})}</code></pre>
    </figure>
  `}for(let[o,e]of Object.entries({experiments:x,rules:T,rule:R}))customElements.define(`pg-${o}`,e),document.body.append(document.createElement(`pg-${o}`));
/*! Bundled license information:

lit-html/directives/live.js:
  (**
   * @license
   * Copyright 2020 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
