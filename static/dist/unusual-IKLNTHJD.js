import{a as R,b as S}from"./chunk-AJEERWSA.js";import{a as x}from"./chunk-VN4Y4ZFN.js";import{a as y,b as q,c as C}from"./chunk-WXUY27WL.js";import"./chunk-QZP7MIUR.js";import{A as E}from"./chunk-YN4SN6RR.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import{K as b,Oa as g,Sa as w,a,d as u,ga as m,sc as M,tc as T}from"./chunk-TRNE6L43.js";import"./chunk-7GLM7VCO.js";var L=2;function k(r,t){return r.length>L?t.t("ui.rules.standing.many",{n:r.length}):t.t("ui.rules.standing",{rules:r.map(e=>E(e,t)).join(t.t("ui.ring.comma"))})}var h=class extends m{inputs(t){let{state:e,words:n,control:i,status:o,looking:s}=t;return[p(t),e.workload,e.broken,n,i,o,s]}view(t){return a`${this.#t(t)}${this.#e(t)}${this.#n(t)}`}drawn({state:t,words:e}){let n=this.childElementCount;n>0?this.dataset.marks=String(n):delete this.dataset.marks;let i=e.t("ui.title");document.title=t.broken.length===0?i:e.t("ui.title.broken",{title:i,what:k(t.broken,e)})}#t(t){let{t:e}=t.words;return p(t)?a`
      <p class="standing" data-testid="manual">
        <span>${e("ui.manual.standing")}</span>
        <button class="chip small" type="button" @click=${V}>${e("ui.manual.pick")}</button>
        ${this.act(e("ui.manual.off"),{do:"manual",on:!1},t)}
      </p>
    `:u}#e(t){let{state:e,words:n}=t;return e.workload===void 0?u:a`
      <p class="standing" data-testid="workload">
        <span>${x(e.workload,n)}</span>
        ${this.act(n.t("ui.act.endWorkload"),{do:"workload",clients:0},t)}
      </p>
    `}#n({state:t,words:e}){let{t:n}=e;return t.broken.length===0?u:a`
      <p class="standing bad" data-testid="broken">
        <span>${k(t.broken,e)}</span>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"rules"})}>${n("ui.rules.open")}</button>
      </p>
    `}};function p({state:r,hasStory:t,playing:e,speed:n,present:i,travel:{end:o=0}}){return r.manual===!0&&!(t&&e&&o-i>n*1e6)}function V(){let r=document.querySelector("pg-manual"),t=r?.querySelector("[data-row][tabindex='0']")??r?.querySelector("h2");t?.focus({preventScroll:!0}),t?.scrollIntoView({block:"center"})}var f=class extends m{#t=0;#e=!1;connectedCallback(){this.addEventListener("focusin",t=>this.#o(t)),this.addEventListener("focusout",({relatedTarget:t})=>this.#e=t===null&&this.#e),this.addEventListener("keydown",t=>this.#a(t))}inputs(t){let{state:e,words:n,control:i,status:o,looking:s}=t;return p(t)?[e.messages,e.servers,e.operations,e.workload,n,i,o,s,this.#t]:[!1]}view(t){let{state:e,words:n}=t;if(!p(t))return a``;let{t:i}=n,o=R(e).filter(({do:s})=>s!=="drop");return this.#t=Math.max(0,Math.min(this.#t,o.length-1)),a`
      <section class="manual" aria-labelledby="manual-title">
        <h2 id="manual-title" tabindex="-1">${i("ui.manual.title")}</h2>
        <p class="hint">${o.length===0?i("ui.manual.none"):a`${i("ui.manual.hint")} <span class="keyboard">${i("ui.manual.keys")}</span>`}</p>
        ${H.map(([s,l])=>{let c=o.flatMap((d,$)=>l.includes(d.do)?[this.#n(d,$,t)]:[]);return c.length===0?u:a`<h3>${i(s)}</h3><ul>${c}</ul>`})}
      </section>
    `}drawn(){this.#e&&!this.contains(document.activeElement)&&this.#i(this.#t)}#n(t,e,n){let{state:i,words:o}=n,s=S(t,i,o),l=b(t,n),c=l===void 0?u:"true",d=t.do==="deliver"?{do:"drop",message:t.message}:void 0,$=o.t("ui.manual.dropIt",{what:s});return a`
      <li data-pick=${t.do}>
        <button class="choose-it" type="button" data-row=${e} tabindex=${e===this.#t?0:-1} aria-disabled=${c} title=${l??u}
          aria-keyshortcuts=${d===void 0?u:"Delete"} @click=${()=>this.raise({kind:"command",command:t})}>${s}</button>
        ${d===void 0?u:a`<button class="bare" type="button" tabindex=${e===this.#t?0:-1} aria-label=${$} aria-disabled=${c} title=${l??o.t("ui.manual.drop")}
              @click=${()=>this.raise({kind:"command",command:d})}>${g}</button>`}
      </li>
    `}#o({target:t}){this.#e=!0;let e=t instanceof Element?t.closest("li")?.querySelector("[data-row]"):void 0,n=Number(e?.dataset.row??this.#t);n!==this.#t&&(this.#t=n,this.again())}#a(t){let e=this.querySelectorAll("[data-row]").length-1,n={ArrowDown:this.#t+1,ArrowUp:this.#t-1,Home:0,End:e}[t.key],i=t.key==="Delete"||t.key==="Backspace";e<0||n===void 0&&!i||(t.preventDefault(),n!==void 0?this.#i(Math.max(0,Math.min(n,e))):this.querySelector(`[data-row="${this.#t}"]`)?.parentElement?.querySelector(".bare")?.click())}#i(t){this.querySelector(`[data-row="${t}"]`)?.focus()}},H=[["ui.manual.messages",["deliver"]],["ui.manual.servers",["beat","timeout"]],["ui.manual.clients",["wake"]]];var v=class extends m{inputs({state:t,words:e,past:n}){return[t.violations,e,t.violations.length>0?n.firstSeq:0]}view({state:t,words:e,past:n,sections:i,hidden:o}){let s=y(t.violations);if(s===void 0||o?.includes("terms"))return a`<div role="alert"></div>`;let l=C(n,s.seq);return a`<div role="alert">${this.#t(s,l,{state:t,words:e,past:n,sections:i})}</div>`}drawn({state:t}){this.closest("#stage")?.setAttribute("data-violators",y(t.violations)?.servers?.join(" ")??"")}#t(t,e,{state:n,words:i,past:o,sections:s}){let{t:l}=i,c=n.violations.length-1;return a`
      <section class="violated" aria-label=${l("ui.violation")} data-testid="violation">
        <div class="what">
          <h2><span aria-hidden="true">✕</span> ${l("ui.violation")}${l("ui.colon")}${i.first([`property.${t.property}.name`],{})??t.property}</h2>
          <p class="detail">${T(t,i)}</p>
        </div>
        <details>
          <summary class="chip small">${l("ui.violation.details")}</summary>
          <div class="sheet" @click=${A}>
            <p class="who">${I(t,i)}${c>0?a` <span class="hint">· ${l("ui.violation.more",{n:c})}</span>`:u}</p>
            ${e===void 0?u:a`<ol class="both">${[e.earlier,e.later].map(d=>d===void 0?u:this.#e(d,o,i))}</ol>`}
            ${e===void 0||t.earlier!==void 0?u:a`<p class="hint">${l("ui.violation.alone")}</p>`}
            <div class="causes">${D(t,i,s)}</div>
            <div class="row">
              <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"contradiction",violation:t.seq})}
              >${l(e?.earlier===void 0?"ui.violation.it":"ui.violation.both")}</button>
              <button class="chip small" type="button" @click=${()=>this.raise({kind:"panel",panel:"rules"})}>${l("ui.violation.all")}</button>
            </div>
          </div>
        </details>
      </section>
    `}#e({seq:t,at:e},n,i){let o=n.event(t),s=o===void 0?void 0:M(o,i);return a`<li>
      <button class="words" type="button" data-seq=${t} @click=${()=>this.raise({kind:"look",at:e,seq:t})}><span class="at">${i.ms(e)}</span> ${s?.text??""}</button>
    </li>`}};function A({target:r}){let t=r instanceof Element?r.closest("button:not([data-rule])")?.closest("details"):void 0;t&&(t.open=!1,t.querySelector("summary")?.focus())}function D(r,t,e){let n=q(r);return n.length===0?a`<p>${t.t("ui.violation.nothing")}</p>`:n.map(({ground:i,prevents:o})=>{if(i.what!=="rule")return a`<p>${t.first([`ui.violation.${i.what}`],i)}</p>`;let s=i.to===void 0?"":t.t("ui.violation.mended",i);return w(i.rule??"",t.t(o?"ui.violation.prevents":"ui.violation.rule"),t,e,void 0,s)})}function I({servers:r=[],term:t,index:e},n){let i=[n.list(r)];return e!==void 0&&i.push(n.t("ui.violation.entry",{index:e})),t!==void 0&&i.push(n.t("ui.violation.term",{term:t})),i.filter(o=>o!=="").join(" · ")}customElements.define("pg-manual",f);customElements.define("pg-standing",h);customElements.define("pg-violation",v);
