import{a as B,b as K}from"./chunk-EYFY3I4Q.js";import{a as w,b as F}from"./chunk-O2IZZ4ZE.js";import{l as c}from"./chunk-KSRRGFDW.js";import{A as W,C}from"./chunk-X3D66WGE.js";import"./chunk-ZOUUYMVW.js";import"./chunk-UJVRMHVE.js";import"./chunk-WXR4QUH3.js";import{Ba as h,Ea as k,K as M,Oa as L,Q as T,Qa as A,W as E,X as P,a as s,b as R,ba as S,ca as q,d as p,gc as I,ha as O,kc as H,wa as j,xa as u,ya as D,za as v}from"./chunk-F7CK6PMF.js";import"./chunk-7GLM7VCO.js";var f=class extends c{called="ui.next.more";content(e){let{t}=e.words,r=(n,l)=>({label:l,verb:n,why:void 0,intent:{kind:"dialog",dialog:n}}),i=T([r("client",t("ui.client")),r("partition",t("ui.partition")),{...r("repeat",t("ui.repeat")),what:t("ui.repeat.what")},r("palette",t("ui.try.all"))],e),o=E(e,e.story,e.viewpoint).steps.flatMap(n=>n.kind==="fail"?[]:n);return s`
      <div class="spare">
        ${o.map(({kind:n,label:l,why:d,intent:b})=>s`<button class="press" type="button" data-step=${n} title=${d??p} aria-disabled=${d===void 0?p:"true"} @click=${()=>d===void 0&&this.#t(b)}>${l}</button>`)}
      </div>
      <div class="experiments">${C(e).map(n=>this.#e(n))}</div>
      <footer>
        ${i.map(({label:n,what:l="",intent:d})=>q({label:n,title:l,look:"",press:()=>this.#t(d)}))}
      </footer>
    `}#e({label:e,what:t,verb:r,why:i,intent:o}){return s`
      <button type="button" data-experiment=${r} aria-disabled=${i===void 0?p:"true"}
        @click=${()=>i===void 0&&this.#t(o)}>
        <b>${e}</b><span class="hint">${i??t}</span>
      </button>
    `}#t(e){this.close(),this.raise(e)}};var $=class extends c{called="ui.next.fail";#e="";prepare({rule:e=""}){this.#e=e}content({words:{t:e}}){let{lang:t,dataset:r}=document.documentElement,i=new URLSearchParams({story:`fail-${this.#e}`,lang:t.slice(0,2)});return r.theme&&i.set("theme",r.theme),s`
      <iframe src=${P(`/embed?${i}`)} title=${e("ui.next.fail")}></iframe>
      ${S({label:e("ui.next.fail.back"),press:()=>this.close()})}
    `}};var _=k({file:u,function:u,first:v,lines:h(u),lit:h(v)},{ran:D}),ee=k({rule:u,places:h(_)});function N(a,e){if(e===void 0||e.kind==="unknown")return`../../code/${a}`;let t=e.kind==="sent"?e.message.type:e.kind==="vote"&&e.preVote===!0?"PreVote":void 0,r=Object.entries({kind:e.kind,reason:e.reason,type:t}).flatMap(([i,o])=>o===void 0?[]:[`${i}=${encodeURIComponent(o)}`]);return`../../code/${a}?${r.join("&")}`}function U(a){return j(a,ee)?.places}function V({first:a,lines:e,lit:t}){return e.map((r,i)=>({n:a+i,text:r.replace(/\t/g,"  "),lit:t.includes(a+i)}))}var z=["ui.overlap.first","ui.overlap.second"],m=["ui.overlap.stored","ui.overlap.next"],te={majorityWins:z,voteOncePerTerm:z,logUpToDate:m,commitMajority:m,commitOwnTerm:m,majorityPromises:m,majorityAccepts:m};function G(a,{t:e}){let t=te[a];return t===void 0?p:s`
    <svg class="overlap" viewBox="0 0 280 116" role="img" aria-label=${e("ui.overlap")}>
      <rect class="one" x="5" y="24" width="164" height="60" rx="30" />
      <rect class="other" x="111" y="32" width="164" height="60" rx="30" />
      ${[34,87,140,193,246].map(r=>R`<circle class=${r===140?"both":""} cx=${r} cy="58" r="17" />`)}
      <text class="one" x="8" y="15">${e(t[0])}</text>
      <text class="other" x="272" y="110" text-anchor="end">${e(t[1])}</text>
    </svg>
  `}var y=class extends c{called="ui.rules.title";#e="";#t=[];#r=O((e,...t)=>e(t));prepare(){this.#s("")}content(e){let{sections:t,words:r}=e,{t:i}=r,o=F(t,this.#e,this.#t,r),n=this.#r(e.marked,...o.flatMap(({text:l,without:d})=>[l,d]));return s`
      <p class="hint">${i("ui.rules.switchOff")} ${i("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${i("ui.rules.search")} placeholder=${i("ui.rules.search")}
        .value=${w(this.#e)} @input=${l=>this.#o(l)} />
      ${o.length===0?s`<p>${i("ui.rules.none")}</p>`:s`<ul class="rules" @keydown=${L}>${o.map((l,d)=>this.#i(l,n.slice(2*d,2*d+2),e))}</ul>`}
    `}#i({rule:e,name:t,section:r},[i,o],n){return s`
      <li data-rule=${e} data-broken=${String(n.state.broken.includes(e))}>
        <span><button class="words" type="button" data-rule=${e} @click=${A}><b>${t}</b></button> <span class="hint">${r}</span></span>
        ${x(e,t,n,l=>this.do(l))}
        <span class="what">${i}</span>
        <span class="what hint"><b>${n.words.t("ui.rules.ifBroken")}</b>${o}</span>
      </li>
    `}#o({target:e}){e instanceof HTMLInputElement&&this.#s(e.value),this.again()}#s(e){this.#e=e,this.#t=this.model?.state.broken??[]}};function x(a,e,t,r){let{t:i}=t.words;if(!W(a,t.state.broken))return s`<span class="hint">${i("ui.rules.always")}</span>`;let o=t.state.broken.includes(a),n={do:o?"mend":"break",rule:a},l=M(n,t);return s`
    <label class="switch" data-broken=${String(o)} title=${l??p}>
      <span>${i(o?"ui.rules.broken":"ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${i("ui.rules.follow",{rule:e})} aria-disabled=${l===void 0?p:"true"}
        .checked=${w(!o)} @change=${()=>r(n)} />
    </label>
  `}var J=12,re=40,g=class extends c{#e="";#t=async()=>{};#r;#i;#o;#s=[];#a=!1;#l=J;#n=!1;prepare({rule:e="",event:t},r){this.#e=e,this.#t=r,this.#r=t===void 0?void 0:this.model?.past.event(t),this.#i=void 0,this.#s=[],this.#a=this.#n=!1,this.#l=J,this.#y(e,this.#r)}inputs(e){return[...super.inputs(e),e.past.lineage,e.past.lastSeq]}heading(e){return Q(e)?e.words.t("ui.narration.why"):this.#d(e)}#d({words:e}){return e.first([`rule.${this.#e}.name`],{})??this.#e}content(e){let{t,first:r}=e.words,i=r([`rule.${this.#e}.without`],{}),o=e.sections[this.#e],n=Q(e),l=r([`ui.reason.${this.#e}`],{}),[d,b,Y]=e.marked([l??"",r([`rule.${this.#e}.text`],{})??"",i??""]);return s`
      ${l===void 0?p:s`<div class="because" data-part="reason"><p>${d}</p>${G(this.#e,e.words)}</div>`}
      <section data-part="rule">
        <h3>${n?this.#d(e):t("ui.rule.itself")}</h3>
        <p class="text">${b}</p>
        ${n&&e.state.broken.length===0?p:x(this.#e,this.#d(e),e,Z=>this.do(Z))}
      </section>
      ${i===void 0?p:s`<section data-part="without"><h3>${t("ui.rule.without")}</h3><p>${Y}</p></section>`}
      ${o===void 0?p:s`<p class="hint" data-part="section">${t("ui.rule.section",{section:o})}</p>`}
      ${this.#p("code",t("ui.rule.code"),this.#u(e),n)}
      ${this.#p("fired",t("ui.rule.fired"),this.#m(e),n)}
    `}#p(e,t,r,i){return i?s`<details data-part=${e} @toggle=${()=>this.#c()}><summary>${t}</summary>${r}</details>`:s`<section data-part=${e}><h3>${t}</h3>${r}</section>`}#c(){this.#n=!1,this.drawn()}drawn(){let e=[...this.querySelectorAll("pre")];if(!(this.#n||e.length===0)){this.#n=!0;for(let t of e){let r=t.querySelector("mark");r!==null&&(t.scrollTop=r.offsetTop-t.clientHeight/3)}}}#u({words:{t:e,ms:t}}){if(this.#i===void 0)return s`<p class="hint" role="status">${e("ui.rule.loading")}</p>`;let[r,...i]=this.#i;if(r===void 0)return s`<p class="hint" role="status">${e("ui.dialog.notLoaded")}</p>`;let{at:o}=this.#r??{};return s`
      ${r.ran===!0&&o!==void 0?s`<p class="hint" data-part="ran">${e("ui.rule.ran",{at:t(Math.floor(o/1e3)*1e3)})}</p>`:p}
      ${X(r)}
      ${i.length===0?p:s`<details><summary>${e("ui.rule.elsewhere",{n:i.length})}</summary>${i.map(X)}</details>`}
    `}#m(e){let{words:t,past:r}=e,{t:i}=t;this.#o?.of(r,this.#e)!==!0&&(this.#o=new B(r,this.#e)),r.dropped&&this.#g(r.firstSeq);let o=this.#o.seqs.flatMap(d=>r.event(d)??[]),n=[...this.#s.filter(({seq:d})=>d<r.firstSeq),...o];if(n.length===0)return s`<p class="hint">${i("ui.rule.neverFired")}</p>`;let l=n.slice(-this.#l).reverse();return s`
      <p class="hint">${i("ui.rule.times",{n:n.length})}</p>
      <ol class="events">${l.map(d=>this.#h(d,e))}</ol>
      ${l.length===n.length?p:s`<button class="chip small" type="button" @click=${()=>this.#$()}>${i("ui.events.earlier")}</button>`}
    `}#h(e,{words:t,past:r,shown:i}){let o=H(e,t,this.#e);if(o===void 0)return p;let{at:n,seq:l}=e;return s`
      <li class=${o.tone} data-seq=${l} ?data-ahead=${n>i}>
        <button type="button" @click=${d=>this.#f(l,n,l>=r.firstSeq,d)}>
          <span class="at">${t.ms(Math.floor(n/1e3)*1e3)}</span><span>${o.text}</span>
        </button>
      </li>
    `}#f(e,t,r,{currentTarget:i}){if(r?(this.raise({kind:"look",at:t,seq:e}),this.raise({kind:"go"})):this.raise({kind:"command",command:{do:"seek",at:t}}),i instanceof Element)for(let o of i.ownerDocument.querySelectorAll("dialog[open]"))o.close()}#$(){this.#l+=re,this.again()}async#y(e,t){let r=U(await this.#t(N(e,t))??"")??[];e!==this.#e||t!==this.#r||(this.#i=r,this.again())}async#g(e){if(this.#a)return;this.#a=!0;let t=I(await this.#t("events")??"")??[];this.#s=K(t,e,this.#e),this.again()}};function Q({detailed:a,lesson:e}){return!a&&e===void 0}function X(a){let e=`${a.file} · ${a.function}`;return s`
    <figure class="code">
      <figcaption>${e}</figcaption>
      <pre tabindex="0" role="region" aria-label=${e} data-scrolls><code>${V(a).map(({n:t,text:r,lit:i})=>{let o=s`<span class="n" aria-hidden="true">${t}</span>${r}\n`;return i?s`<mark data-line=${t}>${o}</mark>`:s`<span data-line=${t}>${o}</span>`})}</code></pre>
    </figure>
  `}for(let[a,e]of Object.entries({experiments:f,failure:$,rules:y,rule:g}))customElements.define(`pg-${a}`,e),document.body.append(document.createElement(`pg-${a}`));
