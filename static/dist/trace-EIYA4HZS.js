import{a as N,b as C,c as H}from"./chunk-3FBLDFOI.js";import"./chunk-YMSSFH7K.js";import"./chunk-5RZQUDAW.js";import{Y as S,a as c,ca as T,d as p,ga as R,wb as L}from"./chunk-IMGFJ5RE.js";var b=class{#n;#e;#i;#t=[];#o;constructor(e,t){this.#e=t,this.#n=new Worker(e),this.#n.onmessage=({data:n})=>this.#r(n)}ask(e){this.#n.postMessage(e)}follow(e){this.#o=e,this.ask({kind:"live"}),e.open({text:t=>this.ask({kind:"text",text:t}),end:()=>{},answer:(t,n)=>this.#s([JSON.stringify(n===void 0?{kind:"ack",id:t,seq:0}:{kind:"refused",id:t,...n})])})}open=()=>{let e={onopen:null,onmessage:null,onclose:null,send:t=>this.ask({kind:"command",command:t}),close:()=>this.#i=void 0};return setTimeout(()=>{e.onopen?.(),this.#i=e;let t=this.#t;this.#t=void 0,t===void 0?this.ask({kind:"again"}):this.#s(t)}),e};#r(e){switch(e.kind){case"frames":this.#s(e.frames);break;case"summary":this.#e.summary(e.summary);break;case"output":this.#e.output?.(e.page);break;case"nothing":this.#e.nothing(e.read);break;case"pass":this.#o?.send(e.id,e.command)}}#s(e){if(this.#t===void 0){for(let o of e)this.#i?.onmessage?.({data:o});return}let t=this.#t.length===0;this.#t.push(...e);let[n]=e;t&&n!==void 0&&this.#e.begin(n)}};function A(u,e){let t="";for(let n of u.split(`
`))n.startsWith('{"kind":')?V(n,e):n!==""&&(t+=`${n}
`);t!==""&&e.text(t)}function V(u,e){let{kind:t,id:n,code:o,reason:i}=JSON.parse(u);t==="ack"?e.answer(n):t==="refused"&&e.answer(n,{code:o??"impossible",reason:i??""})}function x({result:u,check:e}){return u==="failed"||e==="findings"}function $(u){let e=new Set;return u.filter(({fall:n,diagnosis:o})=>{let i=o?.code??n?.property??"";return!e.has(i)&&e.add(i)}).sort((n,o)=>+(o.diagnosis!==void 0)-+(n.diagnosis!==void 0)||n.at-o.at)}function q(u){let e=$(u);return[...e,...u.filter(t=>t.diagnosis!==void 0&&!e.includes(t))]}function M(u,e,t){let[n,...o]=u;return c`
    ${n===void 0?p:c`<p>${P(n,e,t)}</p>`}
    ${o.length===0?p:c`<details><summary>${e.t("ui.trace.more",{n:o.length})}</summary><ol>${o.map(i=>c`<li>${P(i,e,t)}</li>`)}</ol></details>`}
  `}function P({fall:u,diagnosis:e,line:t,at:n},o,i){let{t:s}=o,a=e===void 0?s("ui.trace.where",{at:n,line:t}):s("ui.trace.diagnosis",{...e}),d=e===void 0?s("ui.trace.fell",{property:u?.property}):o.first([`mistake.${e.code}.what`],e.fields),l=e===void 0?o.first([`contradiction.${u?.code}`],u?.fields??{}):o.first([`mistake.${e.code}.do`],e.fields);return c`
    <button class="words" type="button" @click=${()=>i(n)}><b>${d}</b> <span class="where">${a}</span></button>
    ${l===void 0?p:c`<span class="do">${l}</span>`}
  `}var U={failing:"✕",findings:"✕",warnings:"!",clean:"✓",unchecked:"–",checking:"…"},E=class extends T{ask=()=>{};open=()=>{};named="";#n;#e;tell(e){this.#n=e,this.again()}inputs({words:e,shown:t}){return[e,this.#n,this.named,this.#n?.whole===!1&&t]}view({words:e,shown:t}){let n=this.#n;if(n===void 0)return p;let{t:o}=e,{outcome:i,headline:s,entries:a}=n.verdict;return c`
      <section aria-label=${o("ui.trace.region")}>
        <div class="strip">
          ${this.named===""?p:c`<b class="file">${this.named}</b>`}
          <p class="verdict" role="status" data-outcome=${i}>${e.first([s.key],s.fields)}</p>
          ${n.whole?c`<span class="gap"></span>`:this.#o(n,t,e)}
          ${n.live?p:c`<label class="chip small"><input class="unseen" type="file" @change=${this.#s} />${o("ui.trace.another")}</label>`}
        </div>
        ${a.length>1||a[0]?.name?this.#i(n,e):p}
        ${this.#t(n,e)}
      </section>
    `}drawn(){L(this)}#i({verdict:{entries:e},shown:t},{t:n}){let o=s=>{let{part:a,result:d,check:l}=s,m=s.name===""?n("ui.trace.unnamed",{n:(a??0)+1}):s.name,f=x(s)?"failing":l,g=[d&&n(`ui.trace.result.${d}`),l==="clean"&&d!==void 0?void 0:n(`ui.trace.check.${l}`)],h=c`<i aria-hidden="true">${U[f]}</i> ${m} <span>${g.filter(Boolean).join(" · ")}</span>`;return a===void 0?c`<li data-state=${f}><span class="test" title=${s.messages.join(`
`)}>${h} ${s.messages.at(-1)}</span></li>`:c`<li data-state=${f}><button class="test" type="button" aria-current=${a===t?"true":"false"} @click=${()=>this.ask({kind:"choose",cluster:a})}>${h}</button></li>`},i=[...e.filter(x),...e.filter(s=>!x(s))];return c`<ul class="strip tests" aria-label=${n("ui.trace.tests")} tabindex="0">${i.map(o)}</ul>`}#t({verdict:e,shown:t,found:n,untold:o,inferred:i,events:s,done:a,live:d},l){let{t:m}=l,f=e.entries.find(({part:y})=>y===t),g=y=>this.do({do:"seek",at:y}),h=f?.result==="failed"&&n.length===0&&f.check!=="checking",v=o.map(y=>l.first([`mistake.unjudged.${y}`],{}));i>0&&v.push(m("ui.trace.inferred",{n:i,events:l.number(s)}));let w=c`<details class="limits" ?open=${n.length===0&&o.includes("noSnapshotApplies")}>
      <summary>${m("ui.trace.gaps",{n:v.length})}</summary>
      <ul>${v.map(y=>c`<li>${y}</li>`)}</ul>
    </details>`;return c`
      <div class="strip found" data-check=${f?.check??p} ?data-checking=${!a&&!d}>
        ${M(q(n),l,g)}
        ${f?.messages.map(y=>c`<p><samp>${y}</samp></p>`)}
        ${h?c`<p>${m("ui.trace.unexplained")}</p>`:p}
        ${v.length===0?p:w}
      </div>
    `}#o({end:e,leaders:t,found:n},o,{t:i,ms:s}){let a=[...t.map(l=>({at:l,tone:"leader"})),...$(n).map(({at:l})=>({at:l,tone:"fault"}))],d=this.#e??o;return c`
      <div class="whole">
        <span class="marks" aria-hidden="true">${a.map(l=>c`<i class=${l.tone} data-at=${(100*l.at/Math.max(1,e)).toFixed(1)}></i>`)}</span>
        <input type="range" min="0" max=${e} step="1" .value=${String(d)} aria-label=${i("ui.trace.whole")} aria-valuetext=${s(d)}
          @input=${l=>this.#r(l,!1)} @change=${l=>this.#r(l,!0)} />
      </div>
    `}#r({target:e},t){e instanceof HTMLInputElement&&(this.#e=t?void 0:e.valueAsNumber,this.ask({kind:"drag",at:e.valueAsNumber,rests:t}))}#s=({target:e})=>{let[t]=e.files??[];t!==void 0&&this.open(t)}};var F=30,j=6,O=class extends T{isRead=!0;ask=()=>{};#n;#e;#i="";#t=[];#o=!1;#r;#s="";#l=!1;#a=!0;#d;tell(e){let t=this.#n;this.#n=e,!(t?.shown===e.shown&&t.lines===e.lines&&t.done===e.done)&&this.#c()}show(e){this.#e=e,this.#l=!1;let t=e===void 0||e.own===0?"none":this.#o?"wide":"shown";document.body.dataset.output!==t&&(document.body.dataset.output=t),this.again()}inputs({words:e,shown:t}){return[e,t]}view({words:e,shown:t}){let n=this.#e,o=this.#n?.servers??[];if(n===void 0||n.own===0)return p;let{t:i}=e,s=this.#m(t),a=(d,l)=>c`
      <button class="words more" type="button" @click=${()=>this.#f(l)}>${d}</button>
    `;return c`
      <section aria-label=${i("ui.trace.output")}>
        ${this.#h(n,e)}
        <div class="lines" role="group" aria-label=${i("ui.trace.output")} tabindex="0">
          ${n.before===0?p:a(i("ui.trace.output.earlier",{n:n.before}),n.rows[0])}
          <table>
            <thead>
              <tr>
                <th scope="col">${i("ui.trace.output.time")}</th>
                ${o.map(d=>c`<th scope="col">${d}</th>`)}
              </tr>
            </thead>
            <tbody>${n.rows.map((d,l)=>this.#y(d,l-s,o,e))}</tbody>
          </table>
          ${n.rows.length===0?c`<p class="hint">${i("ui.trace.output.none")}</p>`:p}
          ${n.after===0?p:a(i("ui.trace.output.later",{n:n.after}),n.rows.at(-1))}
        </div>
      </section>
    `}drawn({shown:e}){let t=this.#m(e),{rows:n=[],before:o=0,after:i=0}=this.#e??{},s=o>0&&t<F||i>0&&t>=n.length-F;(this.#a||s)&&this.#g(e),this.#v(n[t]?.line)}#h({topics:e},{t}){let n=({target:d})=>{this.#i=d.value,this.#c()},o=d=>{let l=this.#t.filter(m=>m!==d);this.#t=l.length<this.#t.length?l:[...l,d],this.#c()},i=()=>{this.#o=!this.#o,this.#d=void 0,this.show(this.#e)},s=d=>c`
      <button class="chip small topic" type="button" data-color=${this.#u(d)}
        aria-pressed=${this.#t.includes(d)?"false":"true"} @click=${()=>o(d)}
      >${d}</button>
    `,a=t("ui.trace.output.search");return c`
      <div class="tools">
        <h2>${t("ui.trace.output")}</h2>
        <input type="search" aria-label=${a} placeholder=${a} @input=${n} />
        <button class="chip small widen" type="button" aria-pressed=${this.#o?"true":"false"} @click=${i}
        >${t("ui.trace.output.expand")}</button>
        <div class="topics" role="group" aria-label=${t("ui.trace.output.topics")}>${e.map(s)}</div>
      </div>
    `}#y(e,t,n,{t:o}){let i=e.server===void 0?-1:n.indexOf(e.server),s=e.topic===""?p:c`<b data-color=${this.#u(e.topic)}>${e.topic}</b> `,a=c`<td colspan=${i<0?n.length:1}>${s}${e.text}</td>`,d=R(e.at,!0);return c`
      <tr class=${t>0?"ahead":""} aria-current=${t===0?"true":"false"}
        @click=${()=>getSelection()?.isCollapsed!==!1&&this.#f(e)}>
        <th scope="row">
          <button type="button" tabindex=${Math.abs(t)<=1?0:-1} title=${o("ui.trace.output.go",e)}
          >${d}</button>
        </th>
        ${i<0?a:n.map((l,m)=>m===i?a:c`<td></td>`)}
      </tr>
    `}#u(e){return Math.max(0,this.#e?.topics.indexOf(e)??0)%j+1}#p(e){return this.#r?.at===e?this.#r.line:void 0}#m(e){let t=this.#e?.rows??[],n=this.#p(e)??1/0,o=t.findIndex(({at:i,line:s})=>i>e||i===e&&s>n);return(o<0?t.length:o)-1}#f(e){e!==void 0&&(this.#r=e,this.model?.playing===!0&&this.do({do:"pause"}),this.do({do:"seek",at:e.at}),this.again())}#c(){this.#a=!0,this.#d=void 0,this.again()}#g(e){let t={at:e,line:this.#p(e),search:this.#i,hiddenTopics:this.#t},n=JSON.stringify(t);this.#l||n===this.#s&&!this.#a||(this.#s=n,this.#l=!0,this.#a=!1,this.ask({kind:"output",query:t}))}#v(e){let t=`${e} ${this.#e?.before}`,n=this.querySelector(".lines"),o=this.querySelector('tr[aria-current="true"]');if(n===null||t===this.#d)return;this.#d=t;let i=(o?.getBoundingClientRect().top??-1/0)-n.getBoundingClientRect().top;o===null?n.scrollTop=0:(i<F||i+o.offsetHeight>n.clientHeight)&&(n.scrollTop+=i-n.clientHeight/2);let s=o?.querySelector("td:not(:empty)")?.getBoundingClientRect(),{left:a,right:d}=n.getBoundingClientRect();s===void 0||s.left>=a&&s.right<=d||(n.scrollLeft+=s.left<a||s.width>d-a?s.left-a:s.right-d)}};var J=["crash","restart","freeze","thaw","cut","heal","partition","healAll","network","write","cas","read","workload"],W=["diskSurvives","configurationSafety"];function be(u){let e=document.querySelector("#trace-open"),t=e?.querySelector('[role="status"]'),n=JSON.parse(document.getElementById("boot")?.textContent??"{}");if(e===null||t==null)return;let{worker:o="",source:i,live:s}=e.dataset;customElements.define("pg-trace",E);let a=document.querySelector("pg-trace");customElements.define("pg-output",O);let d=document.querySelector("pg-output");new URLSearchParams(location.search).has("show")||(document.documentElement.dataset.depth="everything");let l,m=!1,f=(r,k={})=>{t.textContent=(r??"").replace(/\{(\w+)\}/g,(D,I)=>k[I]?.toLocaleString(document.documentElement.lang)??"")},g=new b(o,{begin:r=>{m=!0,document.documentElement.dataset.trace="open",u({line:g.open},{...n,messages:B(n.messages),properties:n.properties.filter(k=>!W.includes(k)),only:s===void 0?[]:J,keyframe:JSON.parse(r)})},summary:r=>{a.tell(r),d.tell(r),document.body.dataset.unknown=r.unknown.join(" "),m&&r.servers.length>0&&(document.documentElement.dataset.trace="open"),f(e.dataset.reading,{lines:r.read})},output:r=>d.show(r),nothing:r=>{delete document.documentElement.dataset.trace,delete document.documentElement.dataset.connection,f(e.dataset.nothing,{read:r})}});a.ask=d.ask=r=>g.ask(r),a.open=r=>h(r);let h=r=>{l=r,f(e.dataset.reading,{lines:0}),a.named=r instanceof File?r.name:"",g.ask({kind:"open",file:r})},v=r=>{r.trim()!==""&&h(new Blob([r]))};H(h);let w=e.querySelector('input[type="file"]'),y=()=>{let[r]=w?.files??[];r!==void 0&&h(r)};w?.addEventListener("change",y),e.addEventListener("submit",r=>{r.preventDefault(),v(e.querySelector("textarea")?.value??"")}),document.addEventListener("paste",r=>{let[k]=r.clipboardData?.files??[];r.target instanceof HTMLInputElement||r.target instanceof HTMLTextAreaElement&&!e.contains(r.target)||(r.preventDefault(),k!==void 0?h(k):v(r.clipboardData?.getData("text/plain")??""))});for(let r of document.querySelectorAll("a[hreflang]"))r.addEventListener("click",k=>{l===void 0||i!==void 0||(k.preventDefault(),N(l,new URL(r.href).search))});s!==void 0?g.follow(z(s)):i!==void 0?fetch(S(i)).then(async r=>h(new File([await r.blob()],e.dataset.name??""))):(C().then(r=>r&&h(r)),y())}function B(u){let e=Object.entries(u).flatMap(([t,n])=>t.startsWith("trace.")?[[t.slice(6),n]]:[]);return{...u,...Object.fromEntries(e)}}function $e(u,e){let t=JSON.parse(document.getElementById("boot")?.textContent??"{}"),{worker:n="",source:o=""}=u.dataset,i=()=>{let a=document.createElement("p");a.className="changed",a.setAttribute("role","status"),a.textContent=String(t.messages["ui.dialog.notLoaded"]),u.querySelector(".body")?.prepend(a)},s=new b(n,{begin:a=>{document.documentElement.dataset.trace="open",e({line:s.open},{...t,messages:B(t.messages),properties:[],only:[],keyframe:JSON.parse(a)})},summary:({done:a,found:d})=>{a&&customElements.whenDefined("pg-player").then(()=>u.tell((l,m)=>M($(d),l,m)))},nothing:i});fetch(S(o)).then(async a=>s.ask({kind:"open",file:await a.blob(),untold:!0})).catch(i)}function z(u){let e=new URL(S(u),location.href);e.protocol=e.protocol==="https:"?"wss:":"ws:";let t;return{open(n){t=new WebSocket(e),t.onmessage=({data:o})=>A(String(o),n),t.onclose=()=>n.end()},send:(n,o)=>t?.send(JSON.stringify({id:n,...o})),close:()=>t?.close()}}export{be as open,$e as openLesson};
