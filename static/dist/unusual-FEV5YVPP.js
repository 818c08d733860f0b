import{a as x,b as R}from"./chunk-7SC3TVV7.js";import{a as E}from"./chunk-VN4Y4ZFN.js";import{a as y,b as S,c as q}from"./chunk-WXUY27WL.js";import"./chunk-EXB7J7EC.js";import{A as k}from"./chunk-6O4TUQ5O.js";import"./chunk-ZLSEN6NL.js";import"./chunk-CISLQJ65.js";import"./chunk-XGFY6REQ.js";import{K as b,Ma as w,Pa as g,a,d as l,fa as m,kc as M,lc as T}from"./chunk-ZTPA3KN6.js";import"./chunk-7GLM7VCO.js";var h=class extends m{inputs(t){let{state:e,words:o,control:n,status:i,looking:s}=t;return[p(t),e.workload,e.broken,o,n,i,s]}view(t){return a`${this.#t(t)}${this.#e(t)}${this.#o(t)}`}drawn({state:t,words:e}){let o=this.childElementCount;o>0?this.dataset.marks=String(o):delete this.dataset.marks;let n=e.t("ui.title");document.title=t.broken.length===0?n:e.t("ui.title.broken",{title:n,what:k(t.broken,e)})}#t(t){let{t:e}=t.words;return p(t)?a`
      <p class="standing" data-testid="manual">
        <span>${e("ui.manual.standing")}</span>
        <button class="chip small" type="button" @click=${C}>${e("ui.manual.pick")}</button>
        ${this.act(e("ui.manual.off"),{do:"manual",on:!1},t)}
      </p>
    `:l}#e(t){let{state:e,words:o}=t;return e.workload===void 0?l:a`
      <p class="standing" data-testid="workload">
        <span>${E(e.workload,o)}</span>
        ${this.act(o.t("ui.act.endWorkload"),{do:"workload",clients:0},t)}
      </p>
    `}#o({state:t,words:e}){let{t:o}=e;return t.broken.length===0?l:a`
      <p class="standing bad" data-testid="broken">
        <span>${k(t.broken,e)}</span>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"rules"})}>${o("ui.rules.open")}</button>
      </p>
    `}};function p({state:d,hasStory:t,playing:e,speed:o,present:n,travel:{end:i=0}}){return d.manual===!0&&!(t&&e&&i-n>o*1e6)}function C(){let d=document.querySelector("pg-manual"),t=d?.querySelector("[data-row][tabindex='0']")??d?.querySelector("h2");t?.focus({preventScroll:!0}),t?.scrollIntoView({block:"center"})}var f=class extends m{#t=0;#e=!1;connectedCallback(){this.addEventListener("focusin",t=>this.#i(t)),this.addEventListener("focusout",({relatedTarget:t})=>this.#e=t===null&&this.#e),this.addEventListener("keydown",t=>this.#a(t))}inputs(t){let{state:e,words:o,control:n,status:i,looking:s}=t;return p(t)?[e.messages,e.servers,e.operations,e.workload,o,n,i,s,this.#t]:[!1]}view(t){let{state:e,words:o}=t;if(!p(t))return a``;let{t:n}=o,i=x(e).filter(({do:s})=>s!=="drop");return this.#t=Math.max(0,Math.min(this.#t,i.length-1)),a`
      <section class="manual" aria-labelledby="manual-title">
        <h2 id="manual-title" tabindex="-1">${n("ui.manual.title")}</h2>
        <p class="hint">${i.length===0?n("ui.manual.none"):a`${n("ui.manual.hint")} <span class="keyboard">${n("ui.manual.keys")}</span>`}</p>
        ${L.map(([s,r])=>{let c=i.flatMap((u,$)=>r.includes(u.do)?[this.#o(u,$,t)]:[]);return c.length===0?l:a`<h3>${n(s)}</h3><ul>${c}</ul>`})}
      </section>
    `}drawn(){this.#e&&!this.contains(document.activeElement)&&this.#n(this.#t)}#o(t,e,o){let{state:n,words:i}=o,s=R(t,n,i),r=b(t,o),c=r===void 0?l:"true",u=t.do==="deliver"?{do:"drop",message:t.message}:void 0,$=i.t("ui.manual.dropIt",{what:s});return a`
      <li data-pick=${t.do}>
        <button class="choose-it" type="button" data-row=${e} tabindex=${e===this.#t?0:-1} aria-disabled=${c} title=${r??l}
          aria-keyshortcuts=${u===void 0?l:"Delete"} @click=${()=>this.raise({kind:"command",command:t})}>${s}</button>
        ${u===void 0?l:a`<button class="bare" type="button" tabindex=${e===this.#t?0:-1} aria-label=${$} aria-disabled=${c} title=${r??i.t("ui.manual.drop")}
              @click=${()=>this.raise({kind:"command",command:u})}>${w}</button>`}
      </li>
    `}#i({target:t}){this.#e=!0;let e=t instanceof Element?t.closest("li")?.querySelector("[data-row]"):void 0,o=Number(e?.dataset.row??this.#t);o!==this.#t&&(this.#t=o,this.again())}#a(t){let e=this.querySelectorAll("[data-row]").length-1,o={ArrowDown:this.#t+1,ArrowUp:this.#t-1,Home:0,End:e}[t.key],n=t.key==="Delete"||t.key==="Backspace";e<0||o===void 0&&!n||(t.preventDefault(),o!==void 0?this.#n(Math.max(0,Math.min(o,e))):this.querySelector(`[data-row="${this.#t}"]`)?.parentElement?.querySelector(".bare")?.click())}#n(t){this.querySelector(`[data-row="${t}"]`)?.focus()}},L=[["ui.manual.messages",["deliver"]],["ui.manual.servers",["beat","timeout"]],["ui.manual.clients",["wake"]]];var v=class extends m{inputs({state:t,words:e,past:o}){return[t.violations,e,t.violations.length>0?o.firstSeq:0]}view({state:t,words:e,past:o,sections:n,hidden:i}){let s=y(t.violations);if(s===void 0||i?.includes("terms"))return a`<div role="alert"></div>`;let r=q(o,s.seq);return a`<div role="alert">${this.#t(s,r,{state:t,words:e,past:o,sections:n})}</div>`}drawn({state:t}){this.closest("#stage")?.setAttribute("data-violators",y(t.violations)?.servers?.join(" ")??"")}#t(t,e,{state:o,words:n,past:i,sections:s}){let{t:r}=n,c=o.violations.length-1;return a`
      <section class="violated" aria-label=${r("ui.violation")} data-testid="violation">
        <div class="what">
          <h2><span aria-hidden="true">✕</span> ${r("ui.violation")}${r("ui.colon")}${n.first([`property.${t.property}.name`],{})??t.property}</h2>
          <p class="detail">${T(t,n)}</p>
        </div>
        <details>
          <summary class="chip small">${r("ui.violation.details")}</summary>
          <div class="sheet" @click=${V}>
            <p class="who">${A(t,n)}${c>0?a` <span class="hint">· ${r("ui.violation.more",{n:c})}</span>`:l}</p>
            ${e===void 0?l:a`<ol class="both">${[e.earlier,e.later].map(u=>u===void 0?l:this.#e(u,i,n))}</ol>`}
            ${e===void 0||t.earlier!==void 0?l:a`<p class="hint">${r("ui.violation.alone")}</p>`}
            <div class="causes">${H(t,n,s)}</div>
            <div class="row">
              <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"contradiction",violation:t.seq})}
              >${r(e?.earlier===void 0?"ui.violation.it":"ui.violation.both")}</button>
              <button class="chip small" type="button" @click=${()=>this.raise({kind:"panel",panel:"rules"})}>${r("ui.violation.all")}</button>
            </div>
          </div>
        </details>
      </section>
    `}#e({seq:t,at:e},o,n){let i=o.event(t),s=i===void 0?void 0:M(i,n);return a`<li>
      <button class="words" type="button" data-seq=${t} @click=${()=>this.raise({kind:"look",at:e,seq:t})}><span class="at">${n.ms(e)}</span> ${s?.text??""}</button>
    </li>`}};function V({target:d}){let t=d instanceof Element?d.closest("button:not([data-rule])")?.closest("details"):void 0;t&&(t.open=!1,t.querySelector("summary")?.focus())}function H(d,t,e){let o=S(d);return o.length===0?a`<p>${t.t("ui.violation.nothing")}</p>`:o.map(({ground:n,prevents:i})=>{if(n.what!=="rule")return a`<p>${t.first([`ui.violation.${n.what}`],n)}</p>`;let s=n.to===void 0?"":t.t("ui.violation.mended",n);return g(n.rule??"",t.t(i?"ui.violation.prevents":"ui.violation.rule"),t,e,void 0,s)})}function A({servers:d=[],term:t,index:e},o){let n=[o.list(d)];return e!==void 0&&n.push(o.t("ui.violation.entry",{index:e})),t!==void 0&&n.push(o.t("ui.violation.term",{term:t})),n.filter(i=>i!=="").join(" · ")}customElements.define("pg-manual",f);customElements.define("pg-standing",h);customElements.define("pg-violation",v);
