import{a as F,b as A,c as N}from"./chunk-GDWOHKXM.js";import"./chunk-YMSSFH7K.js";import"./chunk-5RZQUDAW.js";import{Y as T,a as l,ca as S,d as p,ga as L,wb as H}from"./chunk-IMGFJ5RE.js";var b=class{#n;#e;#o;#t=[];#i;constructor(e,t){this.#e=t,this.#n=new Worker(e),this.#n.onmessage=({data:n})=>this.#r(n)}ask(e){this.#n.postMessage(e)}follow(e){this.#i=e,this.ask({kind:"live"}),e.open({text:t=>this.ask({kind:"text",text:t}),end:()=>{},answer:(t,n)=>this.#s([JSON.stringify(n===void 0?{kind:"ack",id:t,seq:0}:{kind:"refused",id:t,...n})])})}open=()=>{let e={onopen:null,onmessage:null,onclose:null,send:t=>this.ask({kind:"command",command:t}),close:()=>this.#o=void 0};return setTimeout(()=>{e.onopen?.(),this.#o=e;let t=this.#t;this.#t=void 0,t===void 0?this.ask({kind:"again"}):this.#s(t)}),e};#r(e){switch(e.kind){case"frames":this.#s(e.frames);break;case"summary":this.#e.summary(e.summary);break;case"output":this.#e.output?.(e.page);break;case"nothing":this.#e.nothing(e.read);break;case"pass":this.#i?.send(e.id,e.command)}}#s(e){if(this.#t===void 0){for(let i of e)this.#o?.onmessage?.({data:i});return}let t=this.#t.length===0;this.#t.push(...e);let[n]=e;t&&n!==void 0&&this.#e.begin(n)}};function P(u,e){let t="";for(let n of u.split(`
`))n.startsWith('{"kind":')?D(n,e):n!==""&&(t+=`${n}
`);t!==""&&e.text(t)}function D(u,e){let{kind:t,id:n,code:i,reason:o}=JSON.parse(u);t==="ack"?e.answer(n):t==="refused"&&e.answer(n,{code:i??"impossible",reason:o??""})}function x({result:u,check:e}){return u==="failed"||e==="findings"}function $(u){let e=new Set;return u.filter(({fall:n,diagnosis:i})=>{let o=i?.code??n?.property??"";return!e.has(o)&&e.add(o)}).sort((n,i)=>+(i.diagnosis!==void 0)-+(n.diagnosis!==void 0)||n.at-i.at)}function C(u){let e=$(u);return[...e,...u.filter(t=>t.diagnosis!==void 0&&!e.includes(t))]}function E(u,e,t){let[n,...i]=u;return l`
    ${n===void 0?p:l`<p>${q(n,e,t)}</p>`}
    ${i.length===0?p:l`<details><summary>${e.t("ui.trace.more",{n:i.length})}</summary><ol>${i.map(o=>l`<li>${q(o,e,t)}</li>`)}</ol></details>`}
  `}function q({fall:u,diagnosis:e,line:t,at:n},i,o){let{t:d}=i,s=e===void 0?d("ui.trace.where",{at:n,line:t}):d("ui.trace.diagnosis",{...e}),c=e===void 0?d("ui.trace.fell",{property:u?.property}):i.first([`mistake.${e.code}.what`],e.fields),a=e===void 0?i.first([`contradiction.${u?.code}`],u?.fields??{}):i.first([`mistake.${e.code}.do`],e.fields);return l`
    <button class="words" type="button" @click=${()=>o(n)}><b>${c}</b> <span class="where">${s}</span></button>
    ${a===void 0?p:l`<span class="do">${a}</span>`}
  `}var J={failing:"✕",findings:"✕",clean:"✓",unchecked:"–",checking:"…"},M=class extends S{ask=()=>{};open=()=>{};named="";#n;#e;tell(e){this.#n=e,this.again()}inputs({words:e,shown:t}){return[e,this.#n,this.named,this.#n?.whole===!1&&t]}view({words:e,shown:t}){let n=this.#n;if(n===void 0)return p;let{t:i}=e,{outcome:o,headline:d,entries:s}=n.verdict;return l`
      <section aria-label=${i("ui.trace.region")}>
        <div class="strip">
          ${this.named===""?p:l`<b class="file">${this.named}</b>`}
          <p class="verdict" role="status" data-outcome=${o}>${e.first([d.key],d.fields)}</p>
          ${n.whole?l`<span class="gap"></span>`:this.#i(n,t,e)}
          ${n.live?p:l`<label class="chip small"><input class="unseen" type="file" @change=${this.#s} />${i("ui.trace.another")}</label>`}
        </div>
        ${s.length>1||s[0]?.name?this.#o(n,e):p}
        ${this.#t(n,e)}
      </section>
    `}drawn(){H(this)}#o({verdict:{entries:e},shown:t},{t:n}){let i=d=>{let{part:s,result:c,check:a}=d,m=d.name===""?n("ui.trace.unnamed",{n:(s??0)+1}):d.name,g=x(d)?"failing":a,y=[c&&n(`ui.trace.result.${c}`),a==="clean"&&c!==void 0?void 0:n(`ui.trace.check.${a}`)],f=l`<i aria-hidden="true">${J[g]}</i> ${m} <span>${y.filter(Boolean).join(" · ")}</span>`;return s===void 0?l`<li data-state=${g}><span class="test" title=${d.messages.join(`
`)}>${f} ${d.messages.at(-1)}</span></li>`:l`<li data-state=${g}><button class="test" type="button" aria-current=${s===t?"true":"false"} @click=${()=>this.ask({kind:"choose",cluster:s})}>${f}</button></li>`},o=[...e.filter(x),...e.filter(d=>!x(d))];return l`<ul class="strip tests" aria-label=${n("ui.trace.tests")} tabindex="0">${o.map(i)}</ul>`}#t({verdict:e,shown:t,found:n,untold:i,inferred:o,events:d,done:s,live:c},a){let{t:m}=a,g=e.entries.find(({part:h})=>h===t),y=h=>this.do({do:"seek",at:h}),f=g?.result==="failed"&&n.length===0&&g.check!=="checking",k=i.map(h=>a.first([`mistake.unjudged.${h}`],{}));o>0&&k.push(m("ui.trace.inferred",{n:o,events:a.number(d)}));let w=l`<details class="limits" ?open=${n.length===0&&i.includes("noSnapshotApplies")}>
      <summary>${m("ui.trace.gaps",{n:k.length})}</summary>
      <ul>${k.map(h=>l`<li>${h}</li>`)}</ul>
    </details>`;return l`
      <div class="strip found" ?data-checking=${!s&&!c}>
        ${E(C(n),a,y)}
        ${g?.messages.map(h=>l`<p><samp>${h}</samp></p>`)}
        ${f?l`<p>${m("ui.trace.unexplained")}</p>`:p}
        ${k.length===0?p:w}
      </div>
    `}#i({end:e,leaders:t,found:n},i,{t:o,ms:d}){let s=[...t.map(a=>({at:a,tone:"leader"})),...$(n).map(({at:a})=>({at:a,tone:"fault"}))],c=this.#e??i;return l`
      <div class="whole">
        <span class="marks" aria-hidden="true">${s.map(a=>l`<i class=${a.tone} data-at=${(100*a.at/Math.max(1,e)).toFixed(1)}></i>`)}</span>
        <input type="range" min="0" max=${e} step="1" .value=${String(c)} aria-label=${o("ui.trace.whole")} aria-valuetext=${d(c)}
          @input=${a=>this.#r(a,!1)} @change=${a=>this.#r(a,!0)} />
      </div>
    `}#r({target:e},t){e instanceof HTMLInputElement&&(this.#e=t?void 0:e.valueAsNumber,this.ask({kind:"drag",at:e.valueAsNumber,rests:t}))}#s=({target:e})=>{let[t]=e.files??[];t!==void 0&&this.open(t)}};var R=30,V=6,O=class extends S{isRead=!0;ask=()=>{};#n;#e;#o="";#t=[];#i=!1;#r;#s="";#c=!1;#a=!0;#d;tell(e){let t=this.#n;this.#n=e,!(t?.shown===e.shown&&t.lines===e.lines&&t.done===e.done)&&this.#l()}show(e){this.#e=e,this.#c=!1;let t=e===void 0||e.own===0?"none":this.#i?"wide":"shown";document.body.dataset.output!==t&&(document.body.dataset.output=t),this.again()}inputs({words:e,shown:t}){return[e,t]}view({words:e,shown:t}){let n=this.#e,i=this.#n?.servers??[];if(n===void 0||n.own===0)return p;let{t:o}=e,d=this.#m(t),s=(c,a)=>l`
      <button class="words more" type="button" @click=${()=>this.#f(a)}>${c}</button>
    `;return l`
      <section aria-label=${o("ui.trace.output")}>
        ${this.#h(n,e)}
        <div class="lines" role="group" aria-label=${o("ui.trace.output")} tabindex="0">
          ${n.before===0?p:s(o("ui.trace.output.earlier",{n:n.before}),n.rows[0])}
          <table>
            <thead>
              <tr>
                <th scope="col">${o("ui.trace.output.time")}</th>
                ${i.map(c=>l`<th scope="col">${c}</th>`)}
              </tr>
            </thead>
            <tbody>${n.rows.map((c,a)=>this.#g(c,a-d,i,e))}</tbody>
          </table>
          ${n.rows.length===0?l`<p class="hint">${o("ui.trace.output.none")}</p>`:p}
          ${n.after===0?p:s(o("ui.trace.output.later",{n:n.after}),n.rows.at(-1))}
        </div>
      </section>
    `}drawn({shown:e}){let t=this.#m(e),{rows:n=[],before:i=0,after:o=0}=this.#e??{},d=i>0&&t<R||o>0&&t>=n.length-R;(this.#a||d)&&this.#y(e),this.#k(n[t]?.line)}#h({topics:e},{t}){let n=({target:c})=>{this.#o=c.value,this.#l()},i=c=>{let a=this.#t.filter(m=>m!==c);this.#t=a.length<this.#t.length?a:[...a,c],this.#l()},o=()=>{this.#i=!this.#i,this.#d=void 0,this.show(this.#e)},d=c=>l`
      <button class="chip small topic" type="button" data-color=${this.#u(c)}
        aria-pressed=${this.#t.includes(c)?"false":"true"} @click=${()=>i(c)}
      >${c}</button>
    `,s=t("ui.trace.output.search");return l`
      <div class="tools">
        <h2>${t("ui.trace.output")}</h2>
        <input type="search" aria-label=${s} placeholder=${s} @input=${n} />
        <button class="chip small widen" type="button" aria-pressed=${this.#i?"true":"false"} @click=${o}
        >${t("ui.trace.output.expand")}</button>
        <div class="topics" role="group" aria-label=${t("ui.trace.output.topics")}>${e.map(d)}</div>
      </div>
    `}#g(e,t,n,{t:i}){let o=e.server===void 0?-1:n.indexOf(e.server),d=e.topic===""?p:l`<b data-color=${this.#u(e.topic)}>${e.topic}</b> `,s=l`<td colspan=${o<0?n.length:1}>${d}${e.text}</td>`,c=L(e.at,!0);return l`
      <tr class=${t>0?"ahead":""} aria-current=${t===0?"true":"false"}
        @click=${()=>getSelection()?.isCollapsed!==!1&&this.#f(e)}>
        <th scope="row">
          <button type="button" tabindex=${Math.abs(t)<=1?0:-1} title=${i("ui.trace.output.go",e)}
          >${c}</button>
        </th>
        ${o<0?s:n.map((a,m)=>m===o?s:l`<td></td>`)}
      </tr>
    `}#u(e){return Math.max(0,this.#e?.topics.indexOf(e)??0)%V+1}#p(e){return this.#r?.at===e?this.#r.line:void 0}#m(e){let t=this.#e?.rows??[],n=this.#p(e)??1/0,i=t.findIndex(({at:o,line:d})=>o>e||o===e&&d>n);return(i<0?t.length:i)-1}#f(e){e!==void 0&&(this.#r=e,this.model?.playing===!0&&this.do({do:"pause"}),this.do({do:"seek",at:e.at}),this.again())}#l(){this.#a=!0,this.#d=void 0,this.again()}#y(e){let t={at:e,line:this.#p(e),search:this.#o,hiddenTopics:this.#t},n=JSON.stringify(t);this.#c||n===this.#s&&!this.#a||(this.#s=n,this.#c=!0,this.#a=!1,this.ask({kind:"output",query:t}))}#k(e){let t=`${e} ${this.#e?.before}`,n=this.querySelector(".lines"),i=this.querySelector('tr[aria-current="true"]');if(n===null||t===this.#d)return;this.#d=t;let o=(i?.getBoundingClientRect().top??-1/0)-n.getBoundingClientRect().top;i===null?n.scrollTop=0:(o<R||o+i.offsetHeight>n.clientHeight)&&(n.scrollTop+=o-n.clientHeight/2)}};var W=["crash","restart","freeze","thaw","cut","heal","partition","healAll","network","write","cas","read","workload"],U=["diskSurvives","configurationSafety"];function ye(u){let e=document.querySelector("#trace-open"),t=e?.querySelector('[role="status"]'),n=JSON.parse(document.getElementById("boot")?.textContent??"{}");if(e===null||t==null)return;let{worker:i="",source:o,live:d}=e.dataset;customElements.define("pg-trace",M);let s=document.querySelector("pg-trace");customElements.define("pg-output",O);let c=document.querySelector("pg-output");new URLSearchParams(location.search).has("show")||(document.documentElement.dataset.depth="everything");let a,m=!1,g=(r,v={})=>{t.textContent=(r??"").replace(/\{(\w+)\}/g,(B,j)=>v[j]?.toLocaleString(document.documentElement.lang)??"")},y=new b(i,{begin:r=>{m=!0,document.documentElement.dataset.trace="open",u({line:y.open},{...n,messages:I(n.messages),properties:n.properties.filter(v=>!U.includes(v)),only:d===void 0?[]:W,keyframe:JSON.parse(r)})},summary:r=>{s.tell(r),c.tell(r),document.body.dataset.unknown=r.unknown.join(" "),m&&r.servers.length>0&&(document.documentElement.dataset.trace="open"),g(e.dataset.reading,{lines:r.read})},output:r=>c.show(r),nothing:r=>{delete document.documentElement.dataset.trace,delete document.documentElement.dataset.connection,g(e.dataset.nothing,{read:r})}});s.ask=c.ask=r=>y.ask(r),s.open=r=>f(r);let f=r=>{a=r,g(e.dataset.reading,{lines:0}),s.named=r instanceof File?r.name:"",y.ask({kind:"open",file:r})},k=r=>{r.trim()!==""&&f(new Blob([r]))};N(f);let w=e.querySelector('input[type="file"]'),h=()=>{let[r]=w?.files??[];r!==void 0&&f(r)};w?.addEventListener("change",h),e.addEventListener("submit",r=>{r.preventDefault(),k(e.querySelector("textarea")?.value??"")}),document.addEventListener("paste",r=>{let[v]=r.clipboardData?.files??[];r.target instanceof HTMLInputElement||r.target instanceof HTMLTextAreaElement&&!e.contains(r.target)||(r.preventDefault(),v!==void 0?f(v):k(r.clipboardData?.getData("text/plain")??""))});for(let r of document.querySelectorAll("a[hreflang]"))r.addEventListener("click",v=>{a===void 0||o!==void 0||(v.preventDefault(),F(a,new URL(r.href).search))});d!==void 0?y.follow(z(d)):o!==void 0?fetch(T(o)).then(async r=>f(new File([await r.blob()],e.dataset.name??""))):(A().then(r=>r&&f(r)),h())}function I(u){let e=Object.entries(u).flatMap(([t,n])=>t.startsWith("trace.")?[[t.slice(6),n]]:[]);return{...u,...Object.fromEntries(e)}}function ke(u,e){let t=JSON.parse(document.getElementById("boot")?.textContent??"{}"),{worker:n="",source:i=""}=u.dataset,o=()=>{let s=document.createElement("p");s.className="changed",s.setAttribute("role","status"),s.textContent=String(t.messages["ui.dialog.notLoaded"]),u.querySelector(".body")?.prepend(s)},d=new b(n,{begin:s=>{document.documentElement.dataset.trace="open",e({line:d.open},{...t,messages:I(t.messages),properties:[],only:[],keyframe:JSON.parse(s)})},summary:({done:s,found:c})=>{s&&customElements.whenDefined("pg-player").then(()=>u.tell((a,m)=>E($(c),a,m)))},nothing:o});fetch(T(i)).then(async s=>d.ask({kind:"open",file:await s.blob(),untold:!0})).catch(o)}function z(u){let e=new URL(T(u),location.href);e.protocol=e.protocol==="https:"?"wss:":"ws:";let t;return{open(n){t=new WebSocket(e),t.onmessage=({data:i})=>P(String(i),n),t.onclose=()=>n.end()},send:(n,i)=>t?.send(JSON.stringify({id:n,...i})),close:()=>t?.close()}}export{ye as open,ke as openLesson};
