import{a as B,b as D,c as I}from"./chunk-6VSDBLHR.js";import"./chunk-ZV5I27LI.js";import"./chunk-AAP57Q3R.js";import{Y as T,a as u,ca as x,d as p,ga as P,xb as q}from"./chunk-M24VMNCS.js";function U(i){return/"t\\?" ?:/.test(i)&&/"server\\?" ?:/.test(i)||/^\d{4,9} [A-Z][A-Z0-9]{2,4} S\d/m.test(i)}var M=class{#t;#e;text(e,n=!1){this.#t??=new TextDecoder(_(e));let t=this.#t.decode(e,{stream:!n});return t===""?t:(this.#e??=t.includes("\r")&&!t.includes(`
`),this.#e?t.replace(/\r/g,`
`):t)}};function _(i){let[e=1,n=1,t=1,o=1]=i;return e===254&&n===255||e===0&&t===0?"utf-16be":e===255&&n===254||n===0&&o===0?"utf-16le":"utf-8"}var E=class{#t=document.querySelector("#server-logs");#e;#r;#n;#o=[];account;constructor(e,n){this.#e=e,this.#r=n}async open(e){this.#o=e;let t=(await Promise.all(e.map(r=>j(r.slice(0,65536))))).some(U)?void 0:await this.#i(e),o=t===void 0?await Q(e):void 0;if(e===this.#o){if(this.account=t,t===void 0)return o;this.#n?.show(t,A(e)),this.show()}}show(){document.documentElement.dataset.trace="logs",this.#t.querySelector("h1")?.focus()}replayed(e){if(this.account===void 0)return e;let{outcome:n,headline:t}=this.account,o=t.fields,r=e.verdict.entries.map(d=>({...d,check:"unchecked"})),s={outcome:n,headline:{key:`ui.trace.logs.headline.${t.code}`,fields:o},entries:r};return{...e,verdict:s,found:[],untold:[]}}async#i(e){let{script:n="",worker:t="",styles:o=""}=this.#t.dataset;if(document.getElementById("server-logs-styles")===null){let s={id:"server-logs-styles",rel:"stylesheet",href:o};document.head.append(Object.assign(document.createElement("link"),s))}let r=await import(n);return this.#n??=new r.LogReport(this.#t,this.#e,this.#r),r.readLogs(t,e)}};function A(i){return i.map(({name:e})=>e).join(", ")}async function j(i){return new M().text(new Uint8Array(await i.arrayBuffer()),!0)}async function Q(i){if(i.length===1)return i[0];let e=await Promise.all(i.map(j));return new Blob(e.map(n=>n===""||n.endsWith(`
`)?n:`${n}
`))}async function V(i,e){return i.headers.get("Content-Type")?.startsWith("multipart/")===!0?(await i.formData()).getAll("file"):[new File([await i.blob()],e)]}var w=class{#t;#e;#r;#n=[];#o;constructor(e,n){this.#e=n,this.#t=new Worker(e),this.#t.onmessage=({data:t})=>this.#i(t)}ask(e){this.#t.postMessage(e)}follow(e){this.#o=e,this.ask({kind:"live"}),e.open({text:n=>this.ask({kind:"text",text:n}),end:()=>{},answer:(n,t)=>this.#s([JSON.stringify(t===void 0?{kind:"ack",id:n,seq:0}:{kind:"refused",id:n,...t})])})}open=()=>{let e={onopen:null,onmessage:null,onclose:null,send:n=>this.ask({kind:"command",command:n}),close:()=>this.#r=void 0};return setTimeout(()=>{e.onopen?.(),this.#r=e;let n=this.#n;this.#n=void 0,n===void 0?this.ask({kind:"again"}):this.#s(n)}),e};#i(e){switch(e.kind){case"frames":this.#s(e.frames);break;case"summary":this.#e.summary(e.summary);break;case"output":this.#e.output?.(e.page);break;case"nothing":this.#e.nothing(e.read);break;case"pass":this.#o?.send(e.id,e.command)}}#s(e){if(this.#n===void 0){for(let o of e)this.#r?.onmessage?.({data:o});return}let n=this.#n.length===0;this.#n.push(...e);let[t]=e;n&&t!==void 0&&this.#e.begin(t)}};function W(i,e){let n="";for(let t of i.split(`
`))t.startsWith('{"kind":')?X(t,e):t!==""&&(n+=`${t}
`);n!==""&&e.text(n)}function X(i,e){let{kind:n,id:t,code:o,reason:r}=JSON.parse(i);n==="ack"?e.answer(t):n==="refused"&&e.answer(t,{code:o??"impossible",reason:r??""})}function F({result:i,check:e}){return i==="failed"||e==="findings"}function $(i){let e=new Set;return i.filter(({fall:t,diagnosis:o})=>{let r=o?.code??t?.property??"";return!e.has(r)&&e.add(r)}).sort((t,o)=>+(o.diagnosis!==void 0)-+(t.diagnosis!==void 0)||t.at-o.at)}function J(i){let e=$(i);return[...e,...i.filter(n=>n.diagnosis!==void 0&&!e.includes(n))]}function O(i,e,n){let[t,...o]=i;return u`
    ${t===void 0?p:u`<p>${z(t,e,n)}</p>`}
    ${o.length===0?p:u`<details><summary>${e.t("ui.trace.more",{n:o.length})}</summary><ol>${o.map(r=>u`<li>${z(r,e,n)}</li>`)}</ol></details>`}
  `}function z({fall:i,diagnosis:e,line:n,at:t},o,r){let{t:s}=o,d=e===void 0?s("ui.trace.where",{at:t,line:n}):s("ui.trace.diagnosis",{...e}),l=e===void 0?s("ui.trace.fell",{property:i?.property}):o.first([`mistake.${e.code}.what`],e.fields),c=e===void 0?o.first([`contradiction.${i?.code}`],i?.fields??{}):o.first([`mistake.${e.code}.do`],e.fields);return u`
    <button class="words" type="button" @click=${()=>r(t)}><b>${l}</b> <span class="where">${d}</span></button>
    ${c===void 0?p:u`<span class="do">${c}</span>`}
  `}var Y={failing:"✕",findings:"✕",warnings:"!",clean:"✓",unchecked:"–",checking:"…"},R=class extends x{ask=()=>{};open=()=>{};back;named="";#t;#e;tell(e){this.#t=e,this.again()}inputs({words:e,shown:n}){return[e,this.#t,this.named,this.#t?.whole===!1&&n]}view({words:e,shown:n}){let t=this.#t;if(t===void 0)return p;let{t:o}=e,{outcome:r,headline:s,entries:d}=t.verdict;return u`
      <section aria-label=${o("ui.trace.region")}>
        <div class="strip">
          ${this.named===""?p:u`<b class="file">${this.named}</b>`}
          <p class="verdict" role="status" data-outcome=${r}>${e.first([s.key],s.fields)}</p>
          ${t.whole?u`<span class="gap"></span>`:this.#o(t,n,e)}
          ${this.back===void 0?p:u`<button class="chip small" type="button" @click=${this.back}>${o("ui.trace.logs.back")}</button>`}
          ${t.live?p:u`<label class="chip small"><input class="unseen" type="file" multiple @change=${this.#s} />${o("ui.trace.another")}</label>`}
        </div>
        ${d.length>1||d[0]?.name?this.#r(t,e):p}
        ${this.#n(t,e)}
      </section>
    `}drawn(){q(this)}#r({verdict:{entries:e},shown:n},{t}){let o=s=>{let{part:d,result:l,check:c}=s,m=s.name===""?t("ui.trace.unnamed",{n:(d??0)+1}):s.name,h=F(s)?"failing":c,b=[l&&t(`ui.trace.result.${l}`),c==="clean"&&l!==void 0?void 0:t(`ui.trace.check.${c}`)],g=u`<i aria-hidden="true">${Y[h]}</i> ${m} <span>${b.filter(Boolean).join(" · ")}</span>`;return d===void 0?u`<li data-state=${h}><span class="test" title=${s.messages.join(`
`)}>${g} ${s.messages.at(-1)}</span></li>`:u`<li data-state=${h}><button class="test" type="button" aria-current=${d===n?"true":"false"} @click=${()=>this.ask({kind:"choose",cluster:d})}>${g}</button></li>`},r=[...e.filter(F),...e.filter(s=>!F(s))];return u`<ul class="strip tests" aria-label=${t("ui.trace.tests")} tabindex="0">${r.map(o)}</ul>`}#n({verdict:e,shown:n,found:t,untold:o,inferred:r,events:s,done:d,live:l},c){let{t:m}=c,h=e.entries.find(({part:y})=>y===n),b=y=>this.do({do:"seek",at:y}),g=h?.result==="failed"&&t.length===0&&h.check!=="checking",f=o.map(y=>c.first([`mistake.unjudged.${y}`],{}));r>0&&f.push(m("ui.trace.inferred",{n:r,events:c.number(s)}));let v=u`<details class="limits" ?open=${t.length===0&&o.includes("noSnapshotApplies")}>
      <summary>${m("ui.trace.gaps",{n:f.length})}</summary>
      <ul>${f.map(y=>u`<li>${y}</li>`)}</ul>
    </details>`;return u`
      <div class="strip found" data-check=${h?.check??p} ?data-checking=${!d&&!l}>
        ${O(J(t),c,b)}
        ${h?.messages.map(y=>u`<p><samp>${y}</samp></p>`)}
        ${g?u`<p>${m("ui.trace.unexplained")}</p>`:p}
        ${f.length===0?p:v}
      </div>
    `}#o({end:e,leaders:n,found:t},o,{t:r,ms:s}){let d=[...n.map(c=>({at:c,tone:"leader"})),...$(t).map(({at:c})=>({at:c,tone:"fault"}))],l=this.#e??o;return u`
      <div class="whole">
        <span class="marks" aria-hidden="true">${d.map(c=>u`<i class=${c.tone} data-at=${(100*c.at/Math.max(1,e)).toFixed(1)}></i>`)}</span>
        <input type="range" min="0" max=${e} step="1" .value=${String(l)} aria-label=${r("ui.trace.whole")} aria-valuetext=${s(l)}
          @input=${c=>this.#i(c,!1)} @change=${c=>this.#i(c,!0)} />
      </div>
    `}#i({target:e},n){e instanceof HTMLInputElement&&(this.#e=n?void 0:e.valueAsNumber,this.ask({kind:"drag",at:e.valueAsNumber,rests:n}))}#s=({target:e})=>{this.open([...e.files??[]])}};var N=30,ee=6,L=class extends x{isRead=!0;ask=()=>{};#t;#e;#r="";#n=[];#o=!1;#i;#s="";#l=!1;#a=!0;#d;tell(e){let n=this.#t;this.#t=e,!(n?.shown===e.shown&&n.lines===e.lines&&n.done===e.done)&&this.#c()}show(e){this.#e=e,this.#l=!1;let n=e===void 0||e.own===0?"none":this.#o?"wide":"shown";document.body.dataset.output!==n&&(document.body.dataset.output=n),this.again()}inputs({words:e,shown:n}){return[e,n]}view({words:e,shown:n}){let t=this.#e,o=this.#t?.servers??[];if(t===void 0||t.own===0)return p;let{t:r}=e,s=this.#m(n),d=(l,c)=>u`
      <button class="words more" type="button" @click=${()=>this.#f(c)}>${l}</button>
    `;return u`
      <section aria-label=${r("ui.trace.output")}>
        ${this.#h(t,e)}
        <div class="lines" role="group" aria-label=${r("ui.trace.output")} tabindex="0">
          ${t.before===0?p:d(r("ui.trace.output.earlier",{n:t.before}),t.rows[0])}
          <table>
            <thead>
              <tr>
                <th scope="col">${r("ui.trace.output.time")}</th>
                ${o.map(l=>u`<th scope="col">${l}</th>`)}
              </tr>
            </thead>
            <tbody>${t.rows.map((l,c)=>this.#y(l,c-s,o,e))}</tbody>
          </table>
          ${t.rows.length===0?u`<p class="hint">${r("ui.trace.output.none")}</p>`:p}
          ${t.after===0?p:d(r("ui.trace.output.later",{n:t.after}),t.rows.at(-1))}
        </div>
      </section>
    `}drawn({shown:e}){let n=this.#m(e),{rows:t=[],before:o=0,after:r=0}=this.#e??{},s=o>0&&n<N||r>0&&n>=t.length-N;(this.#a||s)&&this.#g(e),this.#v(t[n]?.line)}#h({topics:e},{t:n}){let t=({target:l})=>{this.#r=l.value,this.#c()},o=l=>{let c=this.#n.filter(m=>m!==l);this.#n=c.length<this.#n.length?c:[...c,l],this.#c()},r=()=>{this.#o=!this.#o,this.#d=void 0,this.show(this.#e)},s=l=>u`
      <button class="chip small topic" type="button" data-color=${this.#u(l)}
        aria-pressed=${this.#n.includes(l)?"false":"true"} @click=${()=>o(l)}
      >${l}</button>
    `,d=n("ui.trace.output.search");return u`
      <div class="tools">
        <h2>${n("ui.trace.output")}</h2>
        <input type="search" aria-label=${d} placeholder=${d} @input=${t} />
        <button class="chip small widen" type="button" aria-pressed=${this.#o?"true":"false"} @click=${r}
        >${n("ui.trace.output.expand")}</button>
        <div class="topics" role="group" aria-label=${n("ui.trace.output.topics")}>${e.map(s)}</div>
      </div>
    `}#y(e,n,t,{t:o}){let r=e.server===void 0?-1:t.indexOf(e.server),s=e.topic===""?p:u`<b data-color=${this.#u(e.topic)}>${e.topic}</b> `,d=u`<td colspan=${r<0?t.length:1}>${s}${e.text}</td>`,l=P(e.at,!0);return u`
      <tr class=${n>0?"ahead":""} aria-current=${n===0?"true":"false"}
        @click=${()=>getSelection()?.isCollapsed!==!1&&this.#f(e)}>
        <th scope="row">
          <button type="button" tabindex=${Math.abs(n)<=1?0:-1} title=${o("ui.trace.output.go",e)}
          >${l}</button>
        </th>
        ${r<0?d:t.map((c,m)=>m===r?d:u`<td></td>`)}
      </tr>
    `}#u(e){return Math.max(0,this.#e?.topics.indexOf(e)??0)%ee+1}#p(e){return this.#i?.at===e?this.#i.line:void 0}#m(e){let n=this.#e?.rows??[],t=this.#p(e)??1/0,o=n.findIndex(({at:r,line:s})=>r>e||r===e&&s>t);return(o<0?n.length:o)-1}#f(e){e!==void 0&&(this.#i=e,this.model?.playing===!0&&this.do({do:"pause"}),this.do({do:"seek",at:e.at}),this.again())}#c(){this.#a=!0,this.#d=void 0,this.again()}#g(e){let n={at:e,line:this.#p(e),search:this.#r,hiddenTopics:this.#n},t=JSON.stringify(n);this.#l||t===this.#s&&!this.#a||(this.#s=t,this.#l=!0,this.#a=!1,this.ask({kind:"output",query:n}))}#v(e){let n=`${e} ${this.#e?.before}`,t=this.querySelector(".lines"),o=this.querySelector('tr[aria-current="true"]');if(t===null||n===this.#d)return;this.#d=n;let r=(o?.getBoundingClientRect().top??-1/0)-t.getBoundingClientRect().top;o===null?t.scrollTop=0:(r<N||r+o.offsetHeight>t.clientHeight)&&(t.scrollTop+=r-t.clientHeight/2);let s=o?.querySelector("td:not(:empty)")?.getBoundingClientRect(),{left:d,right:l}=t.getBoundingClientRect();s===void 0||s.left>=d&&s.right<=l||(t.scrollLeft+=s.left<d||s.width>l-d?s.left-d:s.right-l)}};var te=["crash","restart","freeze","thaw","cut","heal","partition","healAll","network","write","cas","read","workload"],ne=["diskSurvives","configurationSafety"];function qe(i){let e=document.querySelector("#trace-open"),n=e?.querySelector('[role="status"]'),t=JSON.parse(document.getElementById("boot")?.textContent??"{}");if(e===null||n==null)return;let{worker:o="",source:r,live:s}=e.dataset;customElements.define("pg-trace",R);let d=document.querySelector("pg-trace");customElements.define("pg-output",L);let l=document.querySelector("pg-output");new URLSearchParams(location.search).has("show")||(document.documentElement.dataset.depth="everything");let c=[],m=!1,h=!1,b=(a,k={})=>{n.textContent=(a??"").replace(/\{(\w+)\}/g,(S,Z)=>k[Z]?.toLocaleString(document.documentElement.lang)??"")},g=new w(o,{begin:a=>{m=!0,document.documentElement.dataset.trace="open",i({line:g.open},{...t,messages:G(t.messages),properties:t.properties.filter(k=>!ne.includes(k)),only:s===void 0?[]:te,keyframe:JSON.parse(a)})},summary:a=>{if(d.tell(f.replayed(a)),l.tell(a),document.body.dataset.unknown=a.unknown.join(" "),f.account!==void 0){a.done&&h&&g.ask({kind:"choose",cluster:0}),h&&=!a.done;return}m&&a.servers.length>0&&(document.documentElement.dataset.trace="open"),b(e.dataset.reading,{lines:a.read})},output:a=>l.show(a),nothing:a=>{delete document.documentElement.dataset.trace,delete document.documentElement.dataset.connection,b(e.dataset.nothing,{read:a})}});d.ask=l.ask=a=>g.ask(a),d.open=a=>v(a);let f=new E(t.messages,{open:a=>v(a),replay:a=>{h=!0,m&&(document.documentElement.dataset.trace="open"),g.ask({kind:"open",file:new Blob([a]),untold:!0})}}),v=a=>{if(a.length===0)return;c=a,f.account!==void 0&&delete document.documentElement.dataset.trace,b(e.dataset.reading,{lines:0}),d.named=A(a);let k=S=>{document.body.toggleAttribute("data-imported",f.account!==void 0),d.back=f.account&&(()=>f.show()),S!==void 0&&g.ask({kind:"open",file:S})};f.open(a).then(k,()=>{delete document.documentElement.dataset.trace,b(String(t.messages["ui.trace.logs.failed"]))})},y=a=>{a.trim()!==""&&v([new File([a],"")])};I(v);let C=e.querySelector('input[type="file"]'),H=()=>v([...C?.files??[]]);C?.addEventListener("change",H),e.addEventListener("submit",a=>{a.preventDefault(),y(e.querySelector("textarea")?.value??"")}),document.addEventListener("paste",a=>{let k=[...a.clipboardData?.files??[]];a.target instanceof HTMLInputElement||a.target instanceof HTMLTextAreaElement&&!e.contains(a.target)||(a.preventDefault(),k.length>0?v(k):y(a.clipboardData?.getData("text/plain")??""))});for(let a of document.querySelectorAll("a[hreflang]"))a.addEventListener("click",k=>{c.length===0||r!==void 0||(k.preventDefault(),B(c,new URL(a.href).search))});s!==void 0?g.follow(oe(s)):r!==void 0?fetch(T(r)).then(async a=>v(await V(a,e.dataset.name??""))):(D().then(a=>a&&v(a)),H())}function G(i){let e=Object.entries(i).flatMap(([n,t])=>n.startsWith("trace.")?[[n.slice(6),t]]:[]);return{...i,...Object.fromEntries(e)}}function Be(i,e){let n=JSON.parse(document.getElementById("boot")?.textContent??"{}"),{worker:t="",source:o=""}=i.dataset,r=()=>{let d=document.createElement("p");d.className="changed",d.setAttribute("role","status"),d.textContent=String(n.messages["ui.dialog.notLoaded"]),i.querySelector(".body")?.prepend(d)},s=new w(t,{begin:d=>{document.documentElement.dataset.trace="open",e({line:s.open},{...n,messages:G(n.messages),properties:[],only:[],keyframe:JSON.parse(d)})},summary:({done:d,found:l})=>{d&&customElements.whenDefined("pg-player").then(()=>i.tell((c,m)=>O($(l),c,m)))},nothing:r});fetch(T(o)).then(async d=>s.ask({kind:"open",file:await d.blob(),untold:!0})).catch(r)}function oe(i){let e=new URL(T(i),location.href);e.protocol=e.protocol==="https:"?"wss:":"ws:";let n;return{open(t){n=new WebSocket(e),n.onmessage=({data:o})=>W(String(o),t),n.onclose=()=>t.end()},send:(t,o)=>n?.send(JSON.stringify({id:t,...o})),close:()=>n?.close()}}export{qe as open,Be as openLesson};
