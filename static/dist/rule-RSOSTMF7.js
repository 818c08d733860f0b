import{a as I,b as H}from"./chunk-EYFY3I4Q.js";import{a as w}from"./chunk-2YE4LL3H.js";import{s as c}from"./chunk-FS35DFOR.js";import"./chunk-YZLWAPDC.js";import"./chunk-4MG6JU7Y.js";import{A as L,w as A,z as D}from"./chunk-FBZWAGLO.js";import{$b as m,K as x,Q as R,Wb as O,Xb as u,Yb as S,Z as T,Zb as g,a as s,b as k,ca as M,cc as b,d,hc as q,kc as j,oa as E,qa as P}from"./chunk-25CMFTIJ.js";var f=class extends c{called="ui.try";content(e){let{t}=e.words,r=(n,o)=>({label:o,verb:n,why:void 0,intent:{kind:"dialog",dialog:n}}),i=R([r("client",t("ui.client")),r("partition",t("ui.partition")),{...r("repeat",t("ui.repeat")),what:t("ui.repeat.what")},r("palette",t("ui.try.all"))],e);return s`
      <div class="experiments">${L(e).map(n=>this.#e(n))}</div>
      <footer>
        ${i.map(({label:n,what:o="",intent:l})=>T({label:n,title:o,look:"",press:()=>this.#t(l)}))}
      </footer>
    `}#e({label:e,what:t,verb:r,why:i,intent:n}){return s`
      <button type="button" data-experiment=${r} aria-disabled=${i===void 0?d:"true"}
        @click=${()=>i===void 0&&this.#t(n)}>
        <b>${e}</b><span class="hint">${i??t}</span>
      </button>
    `}#t(e){this.close(),this.raise(e)}};var Q=b({file:u,function:u,first:g,lines:m(u),lit:m(g)},{ran:S}),X=b({rule:u,places:m(Q)});function C(a,e){if(e===void 0||e.kind==="unknown")return`../../code/${a}`;let t=e.kind==="sent"?e.message.type:e.kind==="vote"&&e.preVote===!0?"PreVote":void 0,r=Object.entries({kind:e.kind,reason:e.reason,type:t}).flatMap(([i,n])=>n===void 0?[]:[`${i}=${encodeURIComponent(n)}`]);return`../../code/${a}?${r.join("&")}`}function F(a){return O(a,X)?.places}function B({first:a,lines:e,lit:t}){return e.map((r,i)=>({n:a+i,text:r.replace(/\t/g,"  "),lit:t.includes(a+i)}))}var K=["ui.overlap.first","ui.overlap.second"],h=["ui.overlap.stored","ui.overlap.next"],Y={majorityWins:K,voteOncePerTerm:K,logUpToDate:h,commitMajority:h,commitOwnTerm:h,majorityPromises:h,majorityAccepts:h};function N(a,{t:e}){let t=Y[a];return t===void 0?d:s`
    <svg class="overlap" viewBox="0 0 280 116" role="img" aria-label=${e("ui.overlap")}>
      <rect class="one" x="5" y="24" width="164" height="60" rx="30" />
      <rect class="other" x="111" y="32" width="164" height="60" rx="30" />
      ${[34,87,140,193,246].map(r=>k`<circle class=${r===140?"both":""} cx=${r} cy="58" r="17" />`)}
      <text class="one" x="8" y="15">${e(t[0])}</text>
      <text class="other" x="272" y="110" text-anchor="end">${e(t[1])}</text>
    </svg>
  `}var $=class extends c{called="ui.rules.title";#e="";#t=[];#r=M((e,...t)=>e(t));prepare(){this.#n("")}content(e){let{sections:t,words:r}=e,{t:i}=r,n=D(t,this.#e,this.#t,r),o=this.#r(e.marked,...n.flatMap(({text:l,without:p})=>[l,p]));return s`
      <p class="hint">${i("ui.rules.switchOff")} ${i("ui.rules.hint")}</p>
      <input class="search" type="search" autofocus spellcheck="false" aria-label=${i("ui.rules.search")} placeholder=${i("ui.rules.search")}
        .value=${w(this.#e)} @input=${l=>this.#s(l)} />
      ${n.length===0?s`<p>${i("ui.rules.none")}</p>`:s`<ul class="rules" @keydown=${E}>${n.map((l,p)=>this.#i(l,o.slice(2*p,2*p+2),e))}</ul>`}
    `}#i({rule:e,name:t,section:r},[i,n],o){return s`
      <li data-rule=${e} data-broken=${String(o.state.broken.includes(e))}>
        <span><button class="words" type="button" data-rule=${e} @click=${P}><b>${t}</b></button> <span class="hint">${r}</span></span>
        ${v(e,t,o,l=>this.do(l))}
        <span class="what">${i}</span>
        <span class="what hint"><b>${o.words.t("ui.rules.ifBroken")}</b>${n}</span>
      </li>
    `}#s({target:e}){e instanceof HTMLInputElement&&this.#n(e.value),this.again()}#n(e){this.#e=e,this.#t=this.model?.state.broken??[]}};function v(a,e,t,r){let{t:i}=t.words;if(!A(a,t.state.broken))return s`<span class="hint">${i("ui.rules.always")}</span>`;let n=t.state.broken.includes(a),o={do:n?"mend":"break",rule:a},l=x(o,t);return s`
    <label class="switch" data-broken=${String(n)} title=${l??d}>
      <span>${i(n?"ui.rules.broken":"ui.rules.kept")}</span>
      <input type="checkbox" role="switch" aria-label=${i("ui.rules.follow",{rule:e})} aria-disabled=${l===void 0?d:"true"}
        .checked=${w(!n)} @change=${()=>r(o)} />
    </label>
  `}var W=12,Z=40,y=class extends c{#e="";#t=async()=>{};#r;#i;#s;#n=[];#a=!1;#l=W;#o=!1;prepare({rule:e="",event:t},r){this.#e=e,this.#t=r,this.#r=t===void 0?void 0:this.model?.past.event(t),this.#i=void 0,this.#n=[],this.#a=this.#o=!1,this.#l=W,this.#y(e,this.#r)}inputs(e){return[...super.inputs(e),e.past.lineage,e.past.lastSeq]}heading(e){return U(e)?e.words.t("ui.narration.why"):this.#d(e)}#d({words:e}){return e.first([`rule.${this.#e}.name`],{})??this.#e}content(e){let{t,first:r}=e.words,i=r([`rule.${this.#e}.without`],{}),n=e.sections[this.#e],o=U(e),l=r([`ui.reason.${this.#e}`],{}),[p,z,G]=e.marked([l??"",r([`rule.${this.#e}.text`],{})??"",i??""]);return s`
      ${l===void 0?d:s`<div class="because" data-part="reason"><p>${p}</p>${N(this.#e,e.words)}</div>`}
      <section data-part="rule">
        <h3>${o?this.#d(e):t("ui.rule.itself")}</h3>
        <p class="text">${z}</p>
        ${o&&e.state.broken.length===0?d:v(this.#e,this.#d(e),e,J=>this.do(J))}
      </section>
      ${i===void 0?d:s`<section data-part="without"><h3>${t("ui.rule.without")}</h3><p>${G}</p></section>`}
      ${n===void 0?d:s`<p class="hint" data-part="section">${t("ui.rule.section",{section:n})}</p>`}
      ${this.#p("code",t("ui.rule.code"),this.#u(e),o)}
      ${this.#p("fired",t("ui.rule.fired"),this.#h(e),o)}
    `}#p(e,t,r,i){return i?s`<details data-part=${e} @toggle=${()=>this.#c()}><summary>${t}</summary>${r}</details>`:s`<section data-part=${e}><h3>${t}</h3>${r}</section>`}#c(){this.#o=!1,this.drawn()}drawn(){let e=[...this.querySelectorAll("pre")];if(!(this.#o||e.length===0)){this.#o=!0;for(let t of e){let r=t.querySelector("mark");r!==null&&(t.scrollTop=r.offsetTop-t.clientHeight/3)}}}#u({words:{t:e,ms:t}}){if(this.#i===void 0)return s`<p class="hint" role="status">${e("ui.rule.loading")}</p>`;let[r,...i]=this.#i;if(r===void 0)return s`<p class="hint" role="status">${e("ui.dialog.notLoaded")}</p>`;let{at:n}=this.#r??{};return s`
      ${r.ran===!0&&n!==void 0?s`<p class="hint" data-part="ran">${e("ui.rule.ran",{at:t(Math.floor(n/1e3)*1e3)})}</p>`:d}
      ${V(r)}
      ${i.length===0?d:s`<details><summary>${e("ui.rule.elsewhere",{n:i.length})}</summary>${i.map(V)}</details>`}
    `}#h(e){let{words:t,past:r}=e,{t:i}=t;this.#s?.of(r,this.#e)!==!0&&(this.#s=new I(r,this.#e)),r.dropped&&this.#g(r.firstSeq);let n=this.#s.seqs.flatMap(p=>r.event(p)??[]),o=[...this.#n.filter(({seq:p})=>p<r.firstSeq),...n];if(o.length===0)return s`<p class="hint">${i("ui.rule.neverFired")}</p>`;let l=o.slice(-this.#l).reverse();return s`
      <p class="hint">${i("ui.rule.times",{n:o.length})}</p>
      <ol class="events">${l.map(p=>this.#m(p,e))}</ol>
      ${l.length===o.length?d:s`<button class="chip small" type="button" @click=${()=>this.#$()}>${i("ui.events.earlier")}</button>`}
    `}#m(e,{words:t,past:r,shown:i}){let n=j(e,t,this.#e);if(n===void 0)return d;let{at:o,seq:l}=e;return s`
      <li class=${n.tone} data-seq=${l} ?data-ahead=${o>i}>
        <button type="button" @click=${p=>this.#f(l,o,l>=r.firstSeq,p)}>
          <span class="at">${t.ms(Math.floor(o/1e3)*1e3)}</span><span>${n.text}</span>
        </button>
      </li>
    `}#f(e,t,r,{currentTarget:i}){if(r?(this.raise({kind:"look",at:t,seq:e}),this.raise({kind:"go"})):this.raise({kind:"command",command:{do:"seek",at:t}}),i instanceof Element)for(let n of i.ownerDocument.querySelectorAll("dialog[open]"))n.close()}#$(){this.#l+=Z,this.again()}async#y(e,t){let r=F(await this.#t(C(e,t))??"")??[];e!==this.#e||t!==this.#r||(this.#i=r,this.again())}async#g(e){if(this.#a)return;this.#a=!0;let t=q(await this.#t("events")??"")??[];this.#n=H(t,e,this.#e),this.again()}};function U({detailed:a,lesson:e}){return!a&&e===void 0}function V(a){let e=`${a.file} · ${a.function}`;return s`
    <figure class="code">
      <figcaption>${e}</figcaption>
      <pre tabindex="0" role="region" aria-label=${e} data-scrolls><code>${B(a).map(({n:t,text:r,lit:i})=>{let n=s`<span class="n" aria-hidden="true">${t}</span>${r}\n`;return i?s`<mark data-line=${t}>${n}</mark>`:s`<span data-line=${t}>${n}</span>`})}</code></pre>
    </figure>
  `}for(let[a,e]of Object.entries({experiments:f,rules:$,rule:y}))customElements.define(`pg-${a}`,e),document.body.append(document.createElement(`pg-${a}`));
