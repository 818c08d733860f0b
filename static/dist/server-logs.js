var V=globalThis,X=i=>i,E=V.trustedTypes,ee=E?E.createPolicy("lit-html",{createHTML:i=>i}):void 0,oe="$lit$",A=`lit$${Math.random().toFixed(9).slice(2)}$`,ae="?"+A,be=`<${ae}>`,x=document,M=()=>x.createComment(""),S=i=>i===null||typeof i!="object"&&typeof i!="function",z=Array.isArray,_e=i=>z(i)||typeof i?.[Symbol.iterator]=="function",D=`[ 	
\f\r]`,N=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,te=/-->/g,ne=/>/g,b=RegExp(`>|${D}(?:([^\\s"'>=/]+)(${D}*=${D}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),se=/'/g,re=/"/g,le=/^(?:script|style|textarea|title)$/i,Y=i=>(e,...t)=>({_$litType$:i,strings:e,values:t}),p=Y(1),k=Y(2),Ce=Y(3),C=Symbol.for("lit-noChange"),h=Symbol.for("lit-nothing"),ie=new WeakMap,_=x.createTreeWalker(x,129);function ue(i,e){if(!z(i)||!i.hasOwnProperty("raw"))throw Error("invalid template strings array");return ee!==void 0?ee.createHTML(e):e}var xe=(i,e)=>{let t=i.length-1,n=[],s,o=e===2?"<svg>":e===3?"<math>":"",a=N;for(let d=0;d<t;d++){let l=i[d],r,u,c=-1,$=0;for(;$<l.length&&(a.lastIndex=$,u=a.exec(l),u!==null);)$=a.lastIndex,a===N?u[1]==="!--"?a=te:u[1]!==void 0?a=ne:u[2]!==void 0?(le.test(u[2])&&(s=RegExp("</"+u[2],"g")),a=b):u[3]!==void 0&&(a=b):a===b?u[0]===">"?(a=s??N,c=-1):u[1]===void 0?c=-2:(c=a.lastIndex-u[2].length,r=u[1],a=u[3]===void 0?b:u[3]==='"'?re:se):a===re||a===se?a=b:a===te||a===ne?a=N:(a=b,s=void 0);let g=a===b&&i[d+1].startsWith("/>")?" ":"";o+=a===N?l+be:c>=0?(n.push(r),l.slice(0,c)+oe+l.slice(c)+A+g):l+A+(c===-2?d:g)}return[ue(i,o+(i[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),n]},H=class i{constructor({strings:e,_$litType$:t},n){let s;this.parts=[];let o=0,a=0,d=e.length-1,l=this.parts,[r,u]=xe(e,t);if(this.el=i.createElement(r,n),_.currentNode=this.el.content,t===2||t===3){let c=this.el.content.firstChild;c.replaceWith(...c.childNodes)}for(;(s=_.nextNode())!==null&&l.length<d;){if(s.nodeType===1){if(s.hasAttributes())for(let c of s.getAttributeNames())if(c.endsWith(oe)){let $=u[a++],g=s.getAttribute(c).split(A),m=/([.?@])?(.*)/.exec($);l.push({type:1,index:o,name:m[2],strings:g,ctor:m[1]==="."?B:m[1]==="?"?U:m[1]==="@"?F:w}),s.removeAttribute(c)}else c.startsWith(A)&&(l.push({type:6,index:o}),s.removeAttribute(c));if(le.test(s.tagName)){let c=s.textContent.split(A),$=c.length-1;if($>0){s.textContent=E?E.emptyScript:"";for(let g=0;g<$;g++)s.append(c[g],M()),_.nextNode(),l.push({type:2,index:++o});s.append(c[$],M())}}}else if(s.nodeType===8)if(s.data===ae)l.push({type:2,index:o});else{let c=-1;for(;(c=s.data.indexOf(A,c+1))!==-1;)l.push({type:7,index:o}),c+=A.length-1}o++}}static createElement(e,t){let n=x.createElement("template");return n.innerHTML=e,n}};function T(i,e,t=i,n){if(e===C)return e;let s=n!==void 0?t._$Co?.[n]:t._$Cl,o=S(e)?void 0:e._$litDirective$;return s?.constructor!==o&&(s?._$AO?.(!1),o===void 0?s=void 0:(s=new o(i),s._$AT(i,t,n)),n!==void 0?(t._$Co??=[])[n]=s:t._$Cl=s),s!==void 0&&(e=T(i,s._$AS(i,e.values),s,n)),e}var j=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:n}=this._$AD,s=(e?.creationScope??x).importNode(t,!0);_.currentNode=s;let o=_.nextNode(),a=0,d=0,l=n[0];for(;l!==void 0;){if(a===l.index){let r;l.type===2?r=new R(o,o.nextSibling,this,e):l.type===1?r=new l.ctor(o,l.name,l.strings,this,e):l.type===6&&(r=new W(o,this,e)),this._$AV.push(r),l=n[++d]}a!==l?.index&&(o=_.nextNode(),a++)}return _.currentNode=x,s}p(e){let t=0;for(let n of this._$AV)n!==void 0&&(n.strings!==void 0?(n._$AI(e,n,t),t+=n.strings.length-2):n._$AI(e[t])),t++}},R=class i{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,n,s){this.type=2,this._$AH=h,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=n,this.options=s,this._$Cv=s?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=T(this,e,t),S(e)?e===h||e==null||e===""?(this._$AH!==h&&this._$AR(),this._$AH=h):e!==this._$AH&&e!==C&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):_e(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==h&&S(this._$AH)?this._$AA.nextSibling.data=e:this.T(x.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:n}=e,s=typeof n=="number"?this._$AC(e):(n.el===void 0&&(n.el=H.createElement(ue(n.h,n.h[0]),this.options)),n);if(this._$AH?._$AD===s)this._$AH.p(t);else{let o=new j(s,this),a=o.u(this.options);o.p(t),this.T(a),this._$AH=o}}_$AC(e){let t=ie.get(e.strings);return t===void 0&&ie.set(e.strings,t=new H(e)),t}k(e){z(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,n,s=0;for(let o of e)s===t.length?t.push(n=new i(this.O(M()),this.O(M()),this,this.options)):n=t[s],n._$AI(o),s++;s<t.length&&(this._$AR(n&&n._$AB.nextSibling,s),t.length=s)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let n=X(e).nextSibling;X(e).remove(),e=n}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},w=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,n,s,o){this.type=1,this._$AH=h,this._$AN=void 0,this.element=e,this.name=t,this._$AM=s,this.options=o,n.length>2||n[0]!==""||n[1]!==""?(this._$AH=Array(n.length-1).fill(new String),this.strings=n):this._$AH=h}_$AI(e,t=this,n,s){let o=this.strings,a=!1;if(o===void 0)e=T(this,e,t,0),a=!S(e)||e!==this._$AH&&e!==C,a&&(this._$AH=e);else{let d=e,l,r;for(e=o[0],l=0;l<o.length-1;l++)r=T(this,d[n+l],t,l),r===C&&(r=this._$AH[l]),a||=!S(r)||r!==this._$AH[l],r===h?e=h:e!==h&&(e+=(r??"")+o[l+1]),this._$AH[l]=r}a&&!s&&this.j(e)}j(e){e===h?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},B=class extends w{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===h?void 0:e}},U=class extends w{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==h)}},F=class extends w{constructor(e,t,n,s,o){super(e,t,n,s,o),this.type=5}_$AI(e,t=this){if((e=T(this,e,t,0)??h)===C)return;let n=this._$AH,s=e===h&&n!==h||e.capture!==n.capture||e.once!==n.once||e.passive!==n.passive,o=e!==h&&(n===h||s);s&&this.element.removeEventListener(this.name,this,n),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},W=class{constructor(e,t,n){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=n}get _$AU(){return this._$AM._$AU}_$AI(e){T(this,e)}};var ve=V.litHtmlPolyfillSupport;ve?.(H,R),(V.litHtmlVersions??=[]).push("3.3.3");var ce=(i,e,t)=>{let n=t?.renderBefore??e,s=n._$litPart$;if(s===void 0){let o=t?.renderBefore??null;n._$litPart$=s=new R(e.insertBefore(M(),o),o,void 0,t??{})}return s._$AI(i),s};function de(i){return(document.documentElement.dataset.base??"")+i}function he(i,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),n=new Intl.NumberFormat(e,{maximumFractionDigits:3}),s=r=>`${t.format(r/1e3)} ms`,o=r=>Ne(r,e),a={"":r=>typeof r=="string"||typeof r=="number"?String(r):void 0,ms:r=>typeof r=="number"?s(r):void 0,ballot:r=>typeof r=="number"?Te(r):void 0,list:r=>G(r)?o(r):void 0,count:r=>Array.isArray(r)?String(r.length):void 0,timer:r=>typeof r=="string"?l(`timer.${r}`,{}):void 0,role:r=>typeof r=="string"?l(`role.${r}`,{}):void 0,rule:r=>typeof r=="string"?l(`rule.${r}.name`,{}):void 0,property:r=>typeof r=="string"?l(`property.${r}.name`,{}):void 0,smallest:r=>Array.isArray(r)&&r.every(G)?o([...r].sort((u,c)=>u.length-c.length)[0]??[]):void 0,groups:r=>Array.isArray(r)&&r.every(G)?r.map(u=>o(u)).join(" | "):void 0},d=(r,u)=>r.replace(/\{([\w.]+)(?::(\w+))?\}/g,(c,$,g)=>a[g??""]?.(we(u,$))??c),l=(r,u)=>{let c=i[r];if(c===void 0)return;if(typeof c=="string")return d(c,u);let $=u.n;return d($===1?c.one:c.other,u)};return{t:(r,u={})=>l(r,u)??r,first:(r,u)=>{let c=r.find($=>i[$]!==void 0);return c===void 0?void 0:l(c,u)},ms:s,number:r=>n.format(r),list:o}}function Te(i){return i===0?"0":`${Math.floor(i/10)}.${i%10}`}function we(i,e){return e.split(".").reduce((t,n)=>typeof t=="object"&&t!==null?t[n]:void 0,i)}function Ne(i,e){if(e.startsWith("zh"))return i.join("、");let t=i.at(-1);return t===void 0?"":i.length===1?t:`${i.slice(0,-1).join(", ")} and ${t}`}function G(i){return Array.isArray(i)&&i.every(e=>typeof e=="string")}function me(i){return i<999.5?`${Math.round(i)} ms`:i<12e4?`${Number((i/1e3).toFixed(1))} s`:i<72e5?`${Math.round(i/6e4)} min`:`${Number((i/36e5).toFixed(1))} h`}var pe={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},L=24,[Z,Me]=[.25,5];function $e(i,e){return e.first([`role.${i}`,`ui.trace.logs.state.${i}`],{})??i}function K({state:i,term:e},t){let n=$e(i,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:n,term:e}):n}function ge(i,e,t,n){let s=pe[i.state],o=L/2;if(s===0)return k`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let a=i.state==="leader"&&i.term!==void 0&&t>=Me;return k`
    <rect class=${i.state} x="${e}%" width="${Math.max(Z,t)}%" y=${o-s/2} height=${s}>
      <title>${K(i,n)}</title>
    </rect>
    ${a?k`<text x="${e+t/2}%" y=${o+4}>${i.term}</text>`:h}
  `}function Se({spans:i},e,t,n){let s=d=>100*(Math.min(t,Math.max(e,d))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...i],a=new Map;return o.flatMap((d,l)=>{let r=o[l+1]?.at??1/0,[u,c]=[s(d.at),s(r)];return r<=e||d.at>t||c<=(a.get(d.state)??-1)?[]:(a.set(d.state,Math.max(c,u+Z)),[ge(d,Math.min(u,100-Z),c-u,n)])})}function q(i,[e,t],n,s){let o=s===void 0?void 0:100*(s-e)/(t-e),a=o===void 0?h:k`<line class="mark" x1="${o}%" x2="${o}%" y1="0" y2=${L} />`,d=n.t("ui.trace.logs.timeline",{duration:me(t-e)}),l=r=>p`
    <span>${r.name}</span><svg height=${L}>${Se(r,e,t,n)}${a}</svg>
  `;return p`<div class="lanes" role="img" aria-label=${d}>${i.map(l)}<small>${d}</small></div>`}function fe(i){let e=t=>p`
    <li><svg width="24" height=${L} aria-hidden="true">${ge({state:t,term:void 0},2,96,i)}</svg>
      ${$e(t,i)}</li>
  `;return p`<ul class="key">${Object.keys(pe).map(e)}</ul>`}var[P,J]=[100,60],Q=class{#c;#e;#i;#o;#a="";#n=P;#t=new Set;#l=new Map;constructor(e,t,n){this.#c=e,this.#e=he(t,document.documentElement.lang),this.#i=n}show(e,t){[this.#o,this.#a,this.#n]=[e,t,P],this.#t.clear(),this.#l.clear();let n=e.clusters[0]?.changes??[],s=n.find(({from:o})=>o!==null)??n[0];s!==void 0&&this.#t.add(s),this.#s()}#s(){if(this.#o===void 0)return;let{headline:e,outcome:t,clusters:n,replay:s}=this.#o,{t:o,first:a}=this.#e,d=({target:u})=>{let c=u,$=[...c.files??[]];c.value="",$.length>0&&this.#i.open($)},l=u=>p`
      <button class="chip primary" type="button" @click=${()=>this.#i.replay(u)}>
        ${o("ui.trace.logs.replay")}
      </button>
    `,r=p`
      <div class="top">
        <h1 tabindex="-1" data-outcome=${t}>${a([`ui.trace.logs.headline.${e.code}`],e.fields)}</h1>
        ${s===void 0?h:l(s)}
        <label class="chip">
          <input class="unseen" type="file" multiple @change=${d} />${o("ui.trace.logs.others")}
        </label>
      </div>
      ${this.#a===""?h:p`<p class="files">${this.#a}</p>`}
      ${n.map(u=>this.#h(u))}
    `;ce(r,this.#c)}#h(e){let{system:t,id:n,servers:s,changes:o,rivals:a,warnings:d,limits:l,lines:r}=e,{t:u,first:c}=this.#e,[$=0,g=0]=[r[0]?.at,r.at(-1)?.at],m=o.length-this.#n,y=()=>{this.#n+=P,this.#s()},I=({term:f,evidence:v})=>p`
      <h3 class="rivals">${u("ui.trace.logs.headline.twoLeaders",{term:f,servers:v.map(O=>O.server)})}</h3>
      ${this.#u(v)}
    `,Ae=({code:f,fields:v,evidence:O})=>p`
      <li data-warning=${f}>
        <details>
          <summary>${c([`ui.trace.logs.warning.${f}`],v)}</summary>
          <div class="body">${this.#u(O)}</div>
        </details>
      </li>
    `;return p`
      <section>
        <h2>${u("ui.trace.logs.cluster",{system:t})} ${n===null?h:p`<code>${n}</code>`}</h2>
        <ul class="servers" aria-label=${u("ui.trace.logs.servers")}>${s.map(f=>this.#m(f))}</ul>
        ${g>$?[q(s,[$,g+(g-$)/50],this.#e),fe(this.#e)]:h}
        ${a.slice(0,P).map(I)}
        ${o.length===0?h:p`<h3>${u("ui.trace.logs.why")}</h3>`}
        <ol class="changes">${o.slice(0,this.#n).map(f=>this.#p(f,e))}</ol>
        ${m>0?this.#r(u("ui.trace.logs.more",{n:m}),y):h}
        ${d.length===0?h:p`<h3>${u("ui.trace.logs.warnings")}</h3><ul class="changes">${d.map(Ae)}</ul>`}
        <h3>${u("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${l.map(({code:f,fields:v})=>p`<li>${c([`ui.trace.logs.limit.${f}`],v)}</li>`)}
        </ul>
      </section>
    `}#r(e,t){return p`<button class="chip small" type="button" @click=${t}>${e}</button>`}#m(e){let{id:t,name:n,state:s,term:o,hasLog:a}=e,{t:d}=this.#e;return p`
      <li data-server=${n} data-role=${s} data-term=${o??h} class=${a?"":"missing"}>
        <b>${n}</b> ${t===n?h:p`<code>${t}</code>`}
        <span>${d("ui.trace.logs.last",{state:K(e,this.#e)})}</span>
        ${a?h:p`<span>${d("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#p(e,t){let{title:n,time:s,cause:o}=e,{first:a,t:d}=this.#e,l=({target:u})=>{u.open?this.#t.add(e):this.#t.delete(e),this.#s()},r=this.#t.has(e);return p`
      <li data-cause=${o.code}>
        <details .open=${r} @toggle=${l}>
          <summary>
            <span class="when">${e.reported&&s!==""?d("ui.trace.logs.by",{time:s}):s}</span>
            <b>${a([`ui.trace.logs.title.${n.code}`],n.fields)}</b>
            ${e.term===null?h:p`<span class="when">${d("ui.ring.term",{term:e.term})}</span>`}
            <span class="cause">${a([`ui.trace.logs.cause.${o.code}`],o.fields)}</span>
          </summary>
          ${r?this.#$(e,t):h}
        </details>
      </li>
    `}#$(e,t){let{cause:n,certainty:s,example:o,notes:a,evidence:d,at:l}=e,{first:r,t:u}=this.#e,c=r([`ui.trace.logs.advice.${n.code}`],n.fields),[$=l,g=l]=[d[0]?.at,d.at(-1)?.at],m=Math.max(1500,(g-$)/5);return p`
      <div class="body">
        <p data-certainty=${s.code}>${r([`ui.trace.logs.certainty.${s.code}`],{})}</p>
        ${c===void 0?h:p`<p>${c}</p>`}
        ${a.length===0?h:p`<ul>${a.map(({code:y,fields:I})=>p`<li>${r([`ui.trace.logs.note.${y}`],I)}</li>`)}</ul>`}
        ${o===null?h:p`<p><a href=${de(o.path)} target="_blank">${r([`ui.trace.logs.example.${o.code}`],{})}</a></p>`}
        <h4>${u("ui.trace.logs.evidence")}</h4>
        ${this.#u(d)}
        ${e.time===""?h:q(t.servers,[$-m,g+m],this.#e,l)}
        ${this.#g(e,t)}
      </div>
    `}#d({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#u(e){let t=n=>p`
      <li><span><b>${n.server}</b> ${ye(n)} · ${this.#d(n)}</span> <samp>${n.text}</samp></li>
    `;return p`<ol class="evidence">${e.map(t)}</ol>`}#g(e,{lines:t,servers:n}){let{t:s}=this.#e,o=this.#l.get(e),a=(m,y)=>()=>{this.#l.set(e,[Math.max(0,m),Math.min(t.length,y)]),this.#s()},d=new Set(e.evidence.map(m=>`${m.file}:${m.line}`)),l=({file:m,line:y})=>d.has(`${m}:${y}`);if(o===void 0)return this.#r(s("ui.trace.logs.context"),()=>{let m=Math.max(0,t.findIndex(l)-5);a(m,m+J)()});let[r,u]=o,c=n.filter(({hasLog:m})=>m).map(({name:m})=>m),$=m=>p`
      <tr class=${l(m)?"cited":""}>
        <th scope="row" title=${this.#d(m)}>${ye(m)||m.line}</th>
        ${c.map(y=>p`<td>${y===m.server?m.text:h}</td>`)}
      </tr>
    `,g=t.length-u;return p`
      ${r===0?h:this.#r(s("ui.trace.output.earlier",{n:r}),a(r-J,u))}
      <div class="columns" role="group" aria-label=${s("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${s("ui.trace.logs.time")}</th>${c.map(m=>p`<th scope="col">${m}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(r,u).map($)}</tbody>
        </table>
      </div>
      ${g===0?h:this.#r(s("ui.trace.output.later",{n:g}),a(r,u+J))}
    `}},ye=({time:i})=>i.slice(i.indexOf(" ")+1);async function We(i,e){let t=new Worker(i);try{return await new Promise((n,s)=>{t.onmessage=({data:o})=>n(o),t.onerror=s,t.postMessage(e)})}finally{t.terminate()}}export{Q as LogReport,We as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
