import{a as N,b as U}from"./chunk-EYFY3I4Q.js";import{a as R,b as K}from"./chunk-JX3XSCM5.js";import{l as c}from"./chunk-QZP7MIUR.js";import{B,z as F}from"./chunk-YN4SN6RR.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import{Aa as k,Ca as $,Fa as x,K as E,Q as P,Ra as I,Ta as H,X as S,Y as q,a as n,b as M,ca as O,d as p,da as j,ia as D,oc as W,sc as C,xa as L,ya as h,za as A}from"./chunk-TRNE6L43.js";import"./chunk-7GLM7VCO.js";var y=class extends c{called="ui.next.more";content(e){let{t}=e.words,r=(l,u)=>({label:u,verb:l,why:void 0,intent:{kind:"dialog",dialog:l}}),i=P([r("client",t("ui.client")),r("partition",t("ui.partition")),{...r("repeat",t("ui.repeat")),what:t("ui.repeat.what")},r("palette",t("ui.try.all"))],e),{steps:s,suggestion:a}=S(e,e.story,e.viewpoint),d=a&&"intent"in a?[...s,a]:s;return n`
      <div class="spare">
        ${d.map(({kind:l,label:u,why:m,intent:w})=>n`<button class="press" type="button" data-step=${l} title=${m??p} aria-disabled=${m===void 0?p:"true"} @click=${()=>m===void 0&&this.#t(w)}>${u}</button>`)}
      </div>
      <div class="experiments">${B(e).map(l=>this.#e(l))}</div>
      <footer>
        ${i.map(({label:l,what:u="",intent:m})=>j({label:l,title:u,look:"",press:()=>this.#t(m)}))}
      </footer>
    `}#e({label:e,what:t,verb:r,why:i,intent:s}){return n`
      <button type="button" data-experiment=${r} aria-disabled=${i===void 0?p:"true"}
        @click=${()=>i===void 0&&this.#t(s)}>
        <b>${e}</b><span class="hint">${i??t}</span>
      </button>
    `}#t(e){this.close(),this.raise(e)}};var g=class extends c{called="ui.next.fail";#e="";prepare({rule:e=""}){this.#e=e}content({words:{t:e}}){let{lang:t,dataset:r}=document.documentElement,i=new URLSearchParams({story:`fail-${this.#e}`,lang:t.slice(0,2)});return r.theme&&i.set("theme",r.theme),n`
      <iframe src=${q(`/embed?${i}`)} title=${e("ui.next.fail")}></iframe>
      ${O({label:e("ui.next.fail.back"),press:()=>this.close()})}
    `}};var _=x({file:h,function:h,first:k,lines:$(h),lit:$(k)},{ran:A}),ee=x({rule:h,places:$(_)});function V(o,e){if(e===void 0||e.kind==="unknown")return`../../code/${o}`;let t=e.kind==="sent"?e.message.type:e.kind==="vote"&&e.preVote===!0?"PreVote":void 0,r=Object.entries({kind:e.kind,reason:e.reason,type:t}).flatMap(([i,s])=>s===void 0?[]:[`${i}=${encodeURIComponent(s)}`]);return`../../code/${o}?${r.join("&")}`}function z(o){return L(o,ee)?.places}function G({first:o,lines:e,lit:t}){return e.map((r,i)=>({n:o+i,text:r.replace(/\t/g,"  "),lit:t.includes(o+i)}))}var J=["ui.overlap.first","ui.overlap.second"],f=["ui.overlap.stored","ui.overlap.next"],te={majorityWins:J,voteOncePerTerm:J,logUpToDate:f,commitMajority:f,commitOwnTerm:f,majorityPromises:f,majorityAccepts:f};function Q(o,{t:e}){let t=te[o];return t===void 0?p:n`
    <svg class="overlap" viewBox="0 0 280 116" role="img" aria-label=${e("ui.overlap")}>
      <rect class="one" x="5" y="24" width="164" height="60" rx="30" />
      <rect class="other" x="111" y="32" width="164" height="60" rx="30" />
      ${[34,87,140,193,246].map(r=>M`<circle class=${r===140?"both":""} cx=${r} cy="58" r="17" />`)}
      <text class="one" x="8" y="15">${e(t[0])}</text>
      <text class="other" x="272" y="110" text-anchor="end">${e(t[1])}</text>
    </svg>
  `}var b=class extends c{called="ui.rules.title";#e="";#t=[];#r=D((e,...t)=>e(t));prepare(){this.#s("")}content(e){let{sections:t,words:r}=e,{t:i}=r,s=K(t,this.#e,this.#t,r),a=this.#r(e.marked,...s.flatMap(({text:d,without:l})=>[d,l]));return n`
      <p class="hint">${i("ui.rules.switchOff")} ${i("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${i("ui.rules.search")} placeholder=${i("ui.rules.search")}
        .value=${R(this.#e)} @input=${d=>this.#n(d)} />
      ${s.length===0?n`<p>${i("ui.rules.none")}</p>`:n`<ul class="rules" @keydown=${I}>${s.map((d,l)=>this.#i(d,a.slice(2*l,2*l+2),e))}</ul>`}
    `}#i({rule:e,name:t,section:r},[i,s],a){return n`
      <li data-rule=${e} data-broken=${String(a.state.broken.includes(e))}>
        <span><button class="words" type="button" data-rule=${e} @click=${H}><b>${t}</b></button> <span class="hint">${r}</span></span>
        ${T(e,t,a,d=>this.do(d))}
        <span class="what">${i}</span>
        <span class="what hint"><b>${a.words.t("ui.rules.ifBroken")}</b>${s}</span>
      </li>
    `}#n({target:e}){e instanceof HTMLInputElement&&this.#s(e.value),this.again()}#s(e){this.#e=e,this.#t=this.model?.state.broken??[]}};function T(o,e,t,r){let{t:i}=t.words;if(!F(o,t.state.broken))return n`<span class="hint">${i("ui.rules.always")}</span>`;let s=t.state.broken.includes(o),a={do:s?"mend":"break",rule:o},d=E(a,t);return n`
    <label class="switch" data-broken=${String(s)} title=${d??p}>
      <span>${i(s?"ui.rules.broken":"ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${i("ui.rules.follow",{rule:e})} aria-disabled=${d===void 0?p:"true"}
        .checked=${R(!s)} @change=${()=>r(a)} />
    </label>
  `}var X=12,re=40,v=class extends c{#e="";#t=async()=>{};#r;#i;#n;#s=[];#a=!1;#l=X;#o=!1;prepare({rule:e="",event:t},r){this.#e=e,this.#t=r,this.#r=t===void 0?void 0:this.model?.past.event(t),this.#i=void 0,this.#s=[],this.#a=this.#o=!1,this.#l=X,this.#y(e,this.#r)}inputs(e){return[...super.inputs(e),e.past.lineage,e.past.lastSeq]}heading(e){return Y(e)?e.words.t("ui.narration.why"):this.#d(e)}#d({words:e}){return e.first([`rule.${this.#e}.name`],{})??this.#e}content(e){let{t,first:r}=e.words,i=r([`rule.${this.#e}.without`],{}),s=e.sections[this.#e],a=Y(e),d=r([`ui.reason.${this.#e}`],{}),[l,u,m]=e.marked([d??"",r([`rule.${this.#e}.text`],{})??"",i??""]);return n`
      ${d===void 0?p:n`<div class="because" data-part="reason"><p>${l}</p>${Q(this.#e,e.words)}</div>`}
      <section data-part="rule">
        <h3>${a?this.#d(e):t("ui.rule.itself")}</h3>
        <p class="text">${u}</p>
        ${a&&e.state.broken.length===0?p:T(this.#e,this.#d(e),e,w=>this.do(w))}
      </section>
      ${i===void 0?p:n`<section data-part="without"><h3>${t("ui.rule.without")}</h3><p>${m}</p></section>`}
      ${s===void 0?p:n`<p class="hint" data-part="section">${t("ui.rule.section",{section:s})}</p>`}
      ${this.#p("code",t("ui.rule.code"),this.#u(e),a)}
      ${this.#p("fired",t("ui.rule.fired"),this.#m(e),a)}
    `}#p(e,t,r,i){return i?n`<details data-part=${e} @toggle=${()=>this.#c()}><summary>${t}</summary>${r}</details>`:n`<section data-part=${e}><h3>${t}</h3>${r}</section>`}#c(){this.#o=!1,this.drawn()}drawn(){let e=[...this.querySelectorAll("pre")];if(!(this.#o||e.length===0)){this.#o=!0;for(let t of e){let r=t.querySelector("mark");r!==null&&(t.scrollTop=r.offsetTop-t.clientHeight/3)}}}#u({words:{t:e,ms:t}}){if(this.#i===void 0)return n`<p class="hint" role="status">${e("ui.rule.loading")}</p>`;let[r,...i]=this.#i;if(r===void 0)return n`<p class="hint" role="status">${e("ui.dialog.notLoaded")}</p>`;let{at:s}=this.#r??{};return n`
      ${r.ran===!0&&s!==void 0?n`<p class="hint" data-part="ran">${e("ui.rule.ran",{at:t(Math.floor(s/1e3)*1e3)})}</p>`:p}
      ${Z(r)}
      ${i.length===0?p:n`<details><summary>${e("ui.rule.elsewhere",{n:i.length})}</summary>${i.map(Z)}</details>`}
    `}#m(e){let{words:t,past:r}=e,{t:i}=t;this.#n?.of(r,this.#e)!==!0&&(this.#n=new N(r,this.#e)),r.dropped&&this.#g(r.firstSeq);let s=this.#n.seqs.flatMap(l=>r.event(l)??[]),a=[...this.#s.filter(({seq:l})=>l<r.firstSeq),...s];if(a.length===0)return n`<p class="hint">${i("ui.rule.neverFired")}</p>`;let d=a.slice(-this.#l).reverse();return n`
      <p class="hint">${i("ui.rule.times",{n:a.length})}</p>
      <ol class="events">${d.map(l=>this.#h(l,e))}</ol>
      ${d.length===a.length?p:n`<button class="chip small" type="button" @click=${()=>this.#$()}>${i("ui.events.earlier")}</button>`}
    `}#h(e,{words:t,past:r,shown:i}){let s=C(e,t,this.#e);if(s===void 0)return p;let{at:a,seq:d}=e;return n`
      <li class=${s.tone} data-seq=${d} ?data-ahead=${a>i}>
        <button type="button" @click=${l=>this.#f(d,a,d>=r.firstSeq,l)}>
          <span class="at">${t.ms(Math.floor(a/1e3)*1e3)}</span><span>${s.text}</span>
        </button>
      </li>
    `}#f(e,t,r,{currentTarget:i}){if(r?(this.raise({kind:"look",at:t,seq:e}),this.raise({kind:"go"})):this.raise({kind:"command",command:{do:"seek",at:t}}),i instanceof Element)for(let s of i.ownerDocument.querySelectorAll("dialog[open]"))s.close()}#$(){this.#l+=re,this.again()}async#y(e,t){let r=z(await this.#t(V(e,t))??"")??[];e!==this.#e||t!==this.#r||(this.#i=r,this.again())}async#g(e){if(this.#a)return;this.#a=!0;let t=W(await this.#t("events")??"")??[];this.#s=U(t,e,this.#e),this.again()}};function Y({detailed:o,lesson:e}){return!o&&e===void 0}function Z(o){let e=`${o.file} · ${o.function}`;return n`
    <figure class="code">
      <figcaption>${e}</figcaption>
      <pre tabindex="0" role="region" aria-label=${e} data-scrolls><code>${G(o).map(({n:t,text:r,lit:i})=>{let s=n`<span class="n" aria-hidden="true">${t}</span>${r}\n`;return i?n`<mark data-line=${t}>${s}</mark>`:n`<span data-line=${t}>${s}</span>`})}</code></pre>
    </figure>
  `}for(let[o,e]of Object.entries({experiments:y,failure:g,rules:b,rule:v}))customElements.define(`pg-${o}`,e),document.body.append(document.createElement(`pg-${o}`));
