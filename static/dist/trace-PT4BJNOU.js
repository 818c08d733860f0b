import{a as j}from"./chunk-YONUHLZ5.js";import{a as q,b as D,c as N,r as I}from"./chunk-D5WKDNI5.js";import"./chunk-2A7MESI7.js";import"./chunk-ZKLZH6VW.js";import"./chunk-4HM732TZ.js";import"./chunk-64AGBAMX.js";import{a as l,d as p,da as F,ja as R,na as C}from"./chunk-UMV42QEB.js";async function U(o){let e=[...o.items].flatMap(n=>n.webkitGetAsEntry()??[]);if(!e.some(({isDirectory:n})=>n))return[...o.files];let t=[];for(let n of e){if(e.length>1e3)throw new RangeError("too many files");if(n.name.startsWith("."))continue;if(n.isDirectory){let r=n.createReader(),i=()=>new Promise((a,d)=>r.readEntries(a,d));for(let a=await i();a.length>0;a=await i())e.push(...a);continue}let s=await new Promise((r,i)=>n.file(r,i));await X(s)&&t.push(new File([s],n.fullPath.slice(1)))}return t}async function X(o){let e=new Uint8Array(await o.slice(0,512).arrayBuffer());return!e.includes(0)||[8075,65534,65279].includes((e[0]??0)<<8|(e[1]??0))}function W(o){return/"t\\?" ?:/.test(o)&&/"server\\?" ?:/.test(o)||/^\d{4,9} [A-Z][A-Z0-9]{2,4} S\d/m.test(o)}var M=class{#t=document.querySelector("#server-logs");#e;#r;#n;#i=[];account;constructor(e,t){this.#e=e,this.#r=t}async open(e){this.#i=e;let t=await Promise.all(e.map(ee)),s=(await Promise.all(t.map(i=>V(i.slice(0,65536))))).some(W)?void 0:await this.#o(t),r=s===void 0?await te(t):void 0;if(e===this.#i){if(this.account=s,s===void 0)return r;this.#n?.show(s,H(t)),this.show()}}show(){document.documentElement.dataset.trace="logs",this.#t.querySelector("h1")?.focus()}replayed(e){if(this.account===void 0)return e;let{outcome:t,headline:n}=this.account,s=n.fields,r=e.verdict.entries.map(a=>({...a,check:"unchecked"})),i={outcome:t,headline:{key:`ui.trace.logs.headline.${n.code}`,fields:s},entries:r};return{...e,verdict:i,found:[],untold:[]}}async#o(e){let{script:t="",worker:n="",styles:s=""}=this.#t.dataset;if(document.getElementById("server-logs-styles")===null){let i={id:"server-logs-styles",rel:"stylesheet",href:s};document.head.append(Object.assign(document.createElement("link"),i))}let r=await import(t);return this.#n??=new r.LogReport(this.#t,this.#e,this.#r),r.readLogs(n,e)}};function H(o){return o.map(({name:e})=>e).join(", ")}var J=512<<20;async function ee(o){let[e,t]=new Uint8Array(await o.slice(0,2).arrayBuffer());if(e!==31||t!==139)return o;let n=()=>o.stream().pipeThrough(new DecompressionStream("gzip"));try{let s=n().getReader(),r=0;for(let i=await s.read();!i.done;i=await s.read())r+=i.value.length,r>J&&await s.cancel();if(r>J)throw new RangeError;return new File([await new Response(n()).blob()],o.name)}catch{throw new S}}var S=class extends Error{};async function V(o){return new j().text(new Uint8Array(await o.arrayBuffer()),!0)}async function te(o){if(o.length===1)return o[0];let e=await Promise.all(o.map(V));return new Blob(e.map(t=>t===""||t.endsWith(`
`)?t:`${t}
`))}async function z(o,e){return o.headers.get("Content-Type")?.startsWith("multipart/")===!0?(await o.formData()).getAll("file"):[new File([await o.blob()],e)]}var x=class{#t;#e;#r;#n=[];#i;constructor(e,t){this.#e=t,this.#t=new Worker(e),this.#t.onmessage=({data:n})=>this.#o(n)}ask(e){this.#t.postMessage(e)}follow(e){this.#i=e,this.ask({kind:"live"}),e.open({text:t=>this.ask({kind:"text",text:t}),end:()=>{},answer:(t,n)=>this.#s([JSON.stringify(n===void 0?{kind:"ack",id:t,seq:0}:{kind:"refused",id:t,...n})])})}open=()=>{let e={onopen:null,onmessage:null,onclose:null,send:t=>this.ask({kind:"command",command:t}),close:()=>this.#r=void 0};return setTimeout(()=>{e.onopen?.(),this.#r=e;let t=this.#n;this.#n=void 0,t===void 0?this.ask({kind:"again"}):this.#s(t)}),e};#o(e){switch(e.kind){case"frames":this.#s(e.frames);break;case"summary":this.#e.summary(e.summary);break;case"output":this.#e.output?.(e.page);break;case"nothing":this.#e.nothing(e.read);break;case"pass":this.#i?.send(e.id,e.command)}}#s(e){if(this.#n===void 0){for(let s of e)this.#r?.onmessage?.({data:s});return}let t=this.#n.length===0;this.#n.push(...e);let[n]=e;t&&n!==void 0&&this.#e.begin(n)}};function G(o,e){let t="";for(let n of o.split(`
`))n.startsWith('{"kind":')?ne(n,e):n!==""&&(t+=`${n}
`);t!==""&&e.text(t)}function ne(o,e){let{kind:t,id:n,code:s,reason:r}=JSON.parse(o);t==="ack"?e.answer(n):t==="refused"&&e.answer(n,{code:s??"impossible",reason:r??""})}function O({result:o,check:e}){return o==="failed"||e==="findings"}function ie({diagnosis:o}){return o?.code==="unexplained"}function E(o){let e=new Set,n=[...o.filter(({failedTest:r})=>r),...o].filter(({fall:r,diagnosis:i})=>{let a=i?.code??r?.property??"";return!e.has(a)&&e.add(a)}),s=r=>(r.failedTest||ie(r)?0:2)+(r.diagnosis?0:1);return n.sort((r,i)=>s(r)-s(i)||r.at-i.at)}function Z(o){let e=E(o);return[...e,...o.filter(t=>t.diagnosis!==void 0&&!e.includes(t))]}function L(o,e,t){let n=o[0]?.failedTest||o[0]?.diagnosis?.code==="unexplained",s=Math.max(1,o.filter(({failedTest:i})=>i).length),r=o.slice(s);return l`
    ${o.slice(0,s).map(i=>l`<div class="finding">${_(i,e,t)}</div>`)}
    ${r.length===0?p:l`<details><summary>${n?e.t("ui.trace.alsoFound")+e.t("ui.colon"):p}${e.t("ui.trace.more",{n:r.length})}</summary><ol>${r.map(i=>l`<li class="finding">${_(i,e,t)}</li>`)}</ol></details>`}
  `}function _({fall:o,diagnosis:e,line:t,at:n},s,r){let{t:i,first:a}=s,d=(m,$)=>l`
    <button class="words" type="button" @click=${()=>r(n)}><b>${m}</b> <span class="where">${$}</span></button>
  `;if(e===void 0)return l`
      ${d(a([`ui.trace.fell.${o?.code}`,"ui.trace.fell"],{property:o?.property}),i("ui.trace.where",{at:n,line:t}))}
      <p>${a([`contradiction.${o?.code}`],o?.fields??{})}</p>
    `;let{code:u,fields:f,section:y,cause:g,notes:k=[]}=e,b=(m,{at:$,line:c})=>l`
    <li>${m} ${$===void 0?p:l`<button class="words" type="button" @click=${()=>r($)}>${i("ui.trace.where",{at:$,line:c})}</button>`}</li>
  `,h=k.map(m=>b(a([`mistake.seen.${m.code}`],m.fields),m));g!==void 0&&h.push(b(i("ui.trace.cause",{text:a([`mistake.${g.code}.what`],g.fields)}),g));let w=a([`mistake.${g?.code??u}.do`],{});return l`
    ${d(a([`mistake.${u}.what`],f),i(y===""?"ui.trace.where":"ui.trace.diagnosis",{...e}))}
    ${h.length===0?p:l`<ul class="evidence">${h}</ul>`}
    ${u==="unexplained"?p:l`<p class=${w===void 0?"hint":"do"}>${w===void 0?i("ui.trace.noCause"):i("ui.trace.fix",{text:w})}</p>`}
  `}var re={failing:"✕",findings:"✕",warnings:"!",clean:"✓",unchecked:"–",checking:"…"},A=class extends R{ask=()=>{};open=()=>{};back;named="";#t;#e;tell(e){this.#t=e,this.again()}inputs({words:e,shown:t}){return[e,this.#t,this.named,this.#t?.whole===!1&&t]}view({words:e,shown:t}){let n=this.#t;if(n===void 0)return p;let{t:s}=e,{outcome:r,headline:i,entries:a}=n.verdict;return l`
      <section aria-label=${s("ui.trace.region")}>
        <div class="head"><div class="strip">
          ${this.named===""?p:l`<b class="file">${this.named}</b>`}
          <p class="verdict" role="status" data-outcome=${r}>${e.first([i.key],i.fields)}</p>
          ${n.whole?l`<span class="gap"></span>`:this.#i(n,t,e)}
          ${this.back===void 0?p:l`<button class="chip small" type="button" @click=${this.back}>${s("ui.trace.logs.back")}</button>`}
          ${n.live?p:l`<label class="chip small"><input class="unseen" type="file" multiple @change=${this.#s} />${s("ui.trace.another")}</label>`}
        </div>
        ${a.length>1||a[0]?.name?this.#r(n,e):p}</div>
        ${this.#n(n,e)}
      </section>
    `}drawn(){I(this),document.body.toggleAttribute("data-finding",(this.#t?.found.length??0)>0)}#r({verdict:{entries:e},shown:t},{t:n}){let s=i=>{let{part:a,result:d,check:u}=i,f=i.name===""?n("ui.trace.unnamed",{n:(a??0)+1}):i.name,y=O(i)?"failing":u,g=[d&&n(`ui.trace.result.${d}`),u==="clean"&&d!==void 0?void 0:n(`ui.trace.check.${u}`)],k=l`<i aria-hidden="true">${re[y]}</i> ${f} <span>${g.filter(Boolean).join(" · ")}</span>`;return a===void 0?l`<li data-state=${y}><span class="test" title=${i.messages.join(`
`)}>${k} ${i.messages.at(-1)}</span></li>`:l`<li data-state=${y}><button class="test" type="button" aria-current=${a===t?"true":"false"} @click=${()=>this.ask({kind:"choose",cluster:a})}>${k}</button></li>`},r=[...e.filter(O),...e.filter(i=>!O(i))];return l`<ul class="strip tests" aria-label=${n("ui.trace.tests")} tabindex="0">${r.map(s)}</ul>`}#n({verdict:e,shown:t,found:n,untold:s,inferred:r,events:i,done:a,live:d},u){let{t:f}=u,y=e.entries.find(({part:m})=>m===t),g=m=>this.do({do:"seek",at:m}),k=n.some(({failedTest:m})=>m),b=y?.result==="failed"&&n.length===0&&y.check!=="checking",h=s.map(m=>u.first([`mistake.unjudged.${m}`],{}));r>0&&h.push(f("ui.trace.inferred",{n:r,events:u.number(i)}));let w=l`<details class="limits" ?open=${n.length===0&&s.includes("noSnapshotApplies")}>
      <summary>${f("ui.trace.gaps",{n:h.length})}</summary>
      <ul>${h.map(m=>l`<li>${m}</li>`)}</ul>
    </details>`;return l`
      <div class="strip found" data-check=${y?.check??p} ?data-checking=${!a&&!d}>
        ${k?l`<h2>${f("ui.trace.failedTest")}</h2>`:p}
        ${y?.messages.map(m=>l`<p><samp>${m}</samp></p>`)}
        ${L(Z(n),u,g)}
        ${b?l`<p>${f("ui.trace.unexplained")}</p>`:p}
        ${h.length===0?p:w}
      </div>
    `}#i({end:e,leaders:t,found:n},s,{t:r,ms:i}){let a=[...t.map(u=>({at:u,tone:"leader"})),...E(n).map(({at:u})=>({at:u,tone:"fault"}))],d=this.#e??s;return l`
      <div class="whole">
        <span class="marks" aria-hidden="true">${a.map(u=>l`<i class=${u.tone} data-at=${(100*u.at/Math.max(1,e)).toFixed(1)}></i>`)}</span>
        <input type="range" min="0" max=${e} step="1" .value=${String(d)} aria-label=${r("ui.trace.whole")} aria-valuetext=${i(d)}
          @input=${u=>this.#o(u,!1)} @change=${u=>this.#o(u,!0)} />
      </div>
    `}#o({target:e},t){e instanceof HTMLInputElement&&(this.#e=t?void 0:e.valueAsNumber,this.ask({kind:"drag",at:e.valueAsNumber,rests:t}))}#s=({target:e})=>{this.open([...e.files??[]])}};var B=30,oe=6,P=class extends R{isRead=!0;ask=()=>{};#t;#e;#r="";#n=[];#i=!1;#o;#s="";#d=!1;#a=!0;#c;tell(e){let t=this.#t;this.#t=e,!(t?.shown===e.shown&&t.lines===e.lines&&t.done===e.done)&&this.#l()}show(e){this.#e=e,this.#d=!1;let t=e===void 0||e.own===0?"none":this.#i?"wide":"shown";document.body.dataset.output!==t&&(document.body.dataset.output=t),this.again()}inputs({words:e,shown:t}){return[e,t]}view({words:e,shown:t}){let n=this.#e,s=this.#t?.servers??[];if(n===void 0||n.own===0)return p;let{t:r}=e,i=this.#p(t),a=(d,u)=>l`
      <button class="words more" type="button" @click=${()=>this.#f(u)}>${d}</button>
    `;return l`
      <section aria-label=${r("ui.trace.output")}>
        ${this.#h(n,e)}
        <div class="lines" role="group" aria-label=${r("ui.trace.output")} tabindex="0">
          ${n.before===0?p:a(r("ui.trace.output.earlier",{n:n.before}),n.rows[0])}
          <table>
            <thead>
              <tr>
                <th scope="col">${r("ui.trace.output.time")}</th>
                ${s.map(d=>l`<th scope="col">${d}</th>`)}
              </tr>
            </thead>
            <tbody>${n.rows.map((d,u)=>this.#g(d,u-i,s,e))}</tbody>
          </table>
          ${n.rows.length===0?l`<p class="hint">${r("ui.trace.output.none")}</p>`:p}
          ${n.after===0?p:a(r("ui.trace.output.later",{n:n.after}),n.rows.at(-1))}
        </div>
      </section>
    `}drawn({shown:e}){let t=this.#p(e),{rows:n=[],before:s=0,after:r=0}=this.#e??{},i=s>0&&t<B||r>0&&t>=n.length-B;(this.#a||i)&&this.#y(e),this.#k(n[t]?.line)}#h({topics:e},{t}){let n=({target:d})=>{this.#r=d.value,this.#l()},s=d=>{let u=this.#n.filter(f=>f!==d);this.#n=u.length<this.#n.length?u:[...u,d],this.#l()},r=()=>{this.#i=!this.#i,this.#c=void 0,this.show(this.#e)},i=d=>l`
      <button class="chip small topic" type="button" data-color=${this.#u(d)}
        aria-pressed=${this.#n.includes(d)?"false":"true"} @click=${()=>s(d)}
      >${d}</button>
    `,a=t("ui.trace.output.search");return l`
      <div class="tools">
        <h2>${t("ui.trace.output")}</h2>
        <input type="search" aria-label=${a} placeholder=${a} @input=${n} />
        <button class="chip small widen" type="button" aria-pressed=${this.#i?"true":"false"} @click=${r}
        >${t("ui.trace.output.expand")}</button>
        <div class="topics" role="group" aria-label=${t("ui.trace.output.topics")}>${e.map(i)}</div>
      </div>
    `}#g(e,t,n,{t:s}){let r=e.server===void 0?-1:n.indexOf(e.server),i=e.topic===""?p:l`<b data-color=${this.#u(e.topic)}>${e.topic}</b> `,a=l`<td colspan=${r<0?n.length:1}>${i}${e.text}</td>`,d=C(e.at,!0);return l`
      <tr class=${t>0?"ahead":""} aria-current=${t===0?"true":"false"}
        @click=${()=>getSelection()?.isCollapsed!==!1&&this.#f(e)}>
        <th scope="row">
          <button type="button" tabindex=${Math.abs(t)<=1?0:-1} title=${s("ui.trace.output.go",e)}
          >${d}</button>
        </th>
        ${r<0?a:n.map((u,f)=>f===r?a:l`<td></td>`)}
      </tr>
    `}#u(e){return Math.max(0,this.#e?.topics.indexOf(e)??0)%oe+1}#m(e){return this.#o?.at===e?this.#o.line:void 0}#p(e){let t=this.#e?.rows??[],n=this.#m(e)??1/0,s=t.findIndex(({at:r,line:i})=>r>e||r===e&&i>n);return(s<0?t.length:s)-1}#f(e){e!==void 0&&(this.#o=e,this.model?.playing===!0&&this.do({do:"pause"}),this.do({do:"seek",at:e.at}),this.again())}#l(){this.#a=!0,this.#c=void 0,this.again()}#y(e){let t={at:e,line:this.#m(e),search:this.#r,hiddenTopics:this.#n},n=JSON.stringify(t);this.#d||n===this.#s&&!this.#a||(this.#s=n,this.#d=!0,this.#a=!1,this.ask({kind:"output",query:t}))}#k(e){let t=`${e} ${this.#e?.before}`,n=this.querySelector(".lines"),s=this.querySelector('tr[aria-current="true"]');if(n===null||t===this.#c)return;this.#c=t;let r=(s?.getBoundingClientRect().top??-1/0)-n.getBoundingClientRect().top;s===null?n.scrollTop=0:(r<B||r+s.offsetHeight>n.clientHeight)&&(n.scrollTop+=r-n.clientHeight/2);let i=s?.querySelector("td:not(:empty)")?.getBoundingClientRect(),{left:a,right:d}=n.getBoundingClientRect();i===void 0||i.left>=a&&i.right<=d||(n.scrollLeft+=i.left<a||i.width>d-a?i.left-a:i.right-d)}};var se=["crash","restart","freeze","thaw","cut","heal","partition","healAll","network","write","cas","read","workload"],ae=["diskSurvives","configurationSafety"];function We(o){let e=document.querySelector("#trace-open"),t=e?.querySelector('[role="status"]'),n=JSON.parse(document.getElementById("boot")?.textContent??"{}");if(e===null||t==null)return;let{worker:s="",source:r,live:i}=e.dataset;customElements.define("pg-trace",A);let a=document.querySelector("pg-trace");customElements.define("pg-output",P);let d=document.querySelector("pg-output"),u=[],f=!1,y=!1,g=(c,v={})=>{t.textContent=(c??"").replace(/\{(\w+)\}/g,(T,Q)=>v[Q]?.toLocaleString(document.documentElement.lang)??"")},k=new x(s,{begin:c=>{f=!0,document.documentElement.dataset.trace="open",o({line:k.open},{...n,messages:K(n.messages),properties:n.properties.filter(v=>!ae.includes(v)),only:i===void 0?[]:se,keyframe:JSON.parse(c)})},summary:c=>{if(a.tell(b.replayed(c)),d.tell(c),document.body.dataset.unknown=c.unknown.join(" "),b.account!==void 0){c.done&&y&&k.ask({kind:"choose",cluster:0}),y&&=!c.done;return}f&&c.servers.length>0&&(document.documentElement.dataset.trace="open"),g(e.dataset.reading,{lines:c.read})},output:c=>d.show(c),nothing:c=>{delete document.documentElement.dataset.trace,delete document.documentElement.dataset.connection,g(e.dataset.nothing,{read:c})}});a.ask=d.ask=c=>k.ask(c),a.open=c=>h(c);let b=new M(n.messages,{open:c=>h(c),replay:c=>{y=!0,f&&(document.documentElement.dataset.trace="open"),k.ask({kind:"open",file:new Blob([c]),untold:!0})}}),h=c=>{if(c.length===0)return;u=c,b.account!==void 0&&delete document.documentElement.dataset.trace,g(e.dataset.reading,{lines:0}),a.named=H(c);let v=T=>{document.body.toggleAttribute("data-imported",b.account!==void 0),a.back=b.account&&(()=>b.show()),T!==void 0&&k.ask({kind:"open",file:T})};b.open(c).then(v,T=>{delete document.documentElement.dataset.trace,g(String(n.messages[T instanceof S?"ui.trace.logs.compressed":"ui.trace.logs.failed"]))})},w=c=>{c.trim()!==""&&h([new File([c],"")])};N(c=>{U(c).then(h,()=>g(String(n.messages["ui.trace.logs.folder"])))});let m=e.querySelector('input[type="file"]'),$=()=>h([...m?.files??[]]);m?.addEventListener("change",$),e.addEventListener("submit",c=>{c.preventDefault(),w(e.querySelector("textarea")?.value??"")}),document.addEventListener("paste",c=>{let v=[...c.clipboardData?.files??[]];c.target instanceof HTMLInputElement||c.target instanceof HTMLTextAreaElement&&!e.contains(c.target)||(c.preventDefault(),v.length>0?h(v):w(c.clipboardData?.getData("text/plain")??""))});for(let c of document.querySelectorAll("a[hreflang]"))c.addEventListener("click",v=>{u.length===0||r!==void 0||(v.preventDefault(),q(u,new URL(c.href).search))});i!==void 0?k.follow(ce(i)):r!==void 0?fetch(F(r)).then(async c=>h(await z(c,e.dataset.name??""))):(D().then(c=>c&&h(c)),$())}function K(o){let e=Object.entries(o).flatMap(([t,n])=>t.startsWith("trace.")?[[t.slice(6),n]]:[]);return{...o,...Object.fromEntries(e)}}function Je(o,e){let t=JSON.parse(document.getElementById("boot")?.textContent??"{}"),{worker:n="",source:s=""}=o.dataset,r=()=>{let a=document.createElement("p");a.className="changed",a.setAttribute("role","status"),a.textContent=String(t.messages["ui.dialog.notLoaded"]),o.querySelector(".body")?.prepend(a)},i=new x(n,{begin:a=>{document.documentElement.dataset.trace="open",e({line:i.open},{...t,messages:K(t.messages),properties:[],only:[],keyframe:JSON.parse(a)})},summary:({done:a,found:d})=>{a&&customElements.whenDefined("pg-player").then(()=>o.tell((u,f)=>L(E(d),u,f)))},nothing:r});fetch(F(s)).then(async a=>i.ask({kind:"open",file:await a.blob(),untold:!0})).catch(r)}function ce(o){let e=new URL(F(o),location.href);e.protocol=e.protocol==="https:"?"wss:":"ws:";let t;return{open(n){t=new WebSocket(e),t.onmessage=({data:s})=>G(String(s),n),t.onclose=()=>n.end()},send:(n,s)=>t?.send(JSON.stringify({id:n,...s})),close:()=>t?.close()}}export{We as open,Je as openLesson};
