var F=globalThis,J=i=>i,E=F.trustedTypes,Q=E?E.createPolicy("lit-html",{createHTML:i=>i}):void 0,re="$lit$",f=`lit$${Math.random().toFixed(9).slice(2)}$`,ie="?"+f,fe=`<${ie}>`,x=document,N=()=>x.createComment(""),M=i=>i===null||typeof i!="object"&&typeof i!="function",W=Array.isArray,ye=i=>W(i)||typeof i?.[Symbol.iterator]=="function",I=`[ 	
\f\r]`,w=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,X=/-->/g,ee=/>/g,b=RegExp(`>|${I}(?:([^\\s"'>=/]+)(${I}*=${I}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),te=/'/g,ne=/"/g,oe=/^(?:script|style|textarea|title)$/i,V=i=>(e,...t)=>({_$litType$:i,strings:e,values:t}),p=V(1),R=V(2),Ne=V(3),S=Symbol.for("lit-noChange"),h=Symbol.for("lit-nothing"),se=new WeakMap,_=x.createTreeWalker(x,129);function ae(i,e){if(!W(i)||!i.hasOwnProperty("raw"))throw Error("invalid template strings array");return Q!==void 0?Q.createHTML(e):e}var Ae=(i,e)=>{let t=i.length-1,n=[],s,o=e===2?"<svg>":e===3?"<math>":"",a=w;for(let d=0;d<t;d++){let l=i[d],r,c,u=-1,$=0;for(;$<l.length&&(a.lastIndex=$,c=a.exec(l),c!==null);)$=a.lastIndex,a===w?c[1]==="!--"?a=X:c[1]!==void 0?a=ee:c[2]!==void 0?(oe.test(c[2])&&(s=RegExp("</"+c[2],"g")),a=b):c[3]!==void 0&&(a=b):a===b?c[0]===">"?(a=s??w,u=-1):c[1]===void 0?u=-2:(u=a.lastIndex-c[2].length,r=c[1],a=c[3]===void 0?b:c[3]==='"'?ne:te):a===ne||a===te?a=b:a===X||a===ee?a=w:(a=b,s=void 0);let g=a===b&&i[d+1].startsWith("/>")?" ":"";o+=a===w?l+fe:u>=0?(n.push(r),l.slice(0,u)+re+l.slice(u)+f+g):l+f+(u===-2?d:g)}return[ae(i,o+(i[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),n]},C=class i{constructor({strings:e,_$litType$:t},n){let s;this.parts=[];let o=0,a=0,d=e.length-1,l=this.parts,[r,c]=Ae(e,t);if(this.el=i.createElement(r,n),_.currentNode=this.el.content,t===2||t===3){let u=this.el.content.firstChild;u.replaceWith(...u.childNodes)}for(;(s=_.nextNode())!==null&&l.length<d;){if(s.nodeType===1){if(s.hasAttributes())for(let u of s.getAttributeNames())if(u.endsWith(re)){let $=c[a++],g=s.getAttribute(u).split(f),m=/([.?@])?(.*)/.exec($);l.push({type:1,index:o,name:m[2],strings:g,ctor:m[1]==="."?D:m[1]==="?"?j:m[1]==="@"?B:T}),s.removeAttribute(u)}else u.startsWith(f)&&(l.push({type:6,index:o}),s.removeAttribute(u));if(oe.test(s.tagName)){let u=s.textContent.split(f),$=u.length-1;if($>0){s.textContent=E?E.emptyScript:"";for(let g=0;g<$;g++)s.append(u[g],N()),_.nextNode(),l.push({type:2,index:++o});s.append(u[$],N())}}}else if(s.nodeType===8)if(s.data===ie)l.push({type:2,index:o});else{let u=-1;for(;(u=s.data.indexOf(f,u+1))!==-1;)l.push({type:7,index:o}),u+=f.length-1}o++}}static createElement(e,t){let n=x.createElement("template");return n.innerHTML=e,n}};function v(i,e,t=i,n){if(e===S)return e;let s=n!==void 0?t._$Co?.[n]:t._$Cl,o=M(e)?void 0:e._$litDirective$;return s?.constructor!==o&&(s?._$AO?.(!1),o===void 0?s=void 0:(s=new o(i),s._$AT(i,t,n)),n!==void 0?(t._$Co??=[])[n]=s:t._$Cl=s),s!==void 0&&(e=v(i,s._$AS(i,e.values),s,n)),e}var O=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:n}=this._$AD,s=(e?.creationScope??x).importNode(t,!0);_.currentNode=s;let o=_.nextNode(),a=0,d=0,l=n[0];for(;l!==void 0;){if(a===l.index){let r;l.type===2?r=new H(o,o.nextSibling,this,e):l.type===1?r=new l.ctor(o,l.name,l.strings,this,e):l.type===6&&(r=new U(o,this,e)),this._$AV.push(r),l=n[++d]}a!==l?.index&&(o=_.nextNode(),a++)}return _.currentNode=x,s}p(e){let t=0;for(let n of this._$AV)n!==void 0&&(n.strings!==void 0?(n._$AI(e,n,t),t+=n.strings.length-2):n._$AI(e[t])),t++}},H=class i{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,n,s){this.type=2,this._$AH=h,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=n,this.options=s,this._$Cv=s?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=v(this,e,t),M(e)?e===h||e==null||e===""?(this._$AH!==h&&this._$AR(),this._$AH=h):e!==this._$AH&&e!==S&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):ye(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==h&&M(this._$AH)?this._$AA.nextSibling.data=e:this.T(x.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:n}=e,s=typeof n=="number"?this._$AC(e):(n.el===void 0&&(n.el=C.createElement(ae(n.h,n.h[0]),this.options)),n);if(this._$AH?._$AD===s)this._$AH.p(t);else{let o=new O(s,this),a=o.u(this.options);o.p(t),this.T(a),this._$AH=o}}_$AC(e){let t=se.get(e.strings);return t===void 0&&se.set(e.strings,t=new C(e)),t}k(e){W(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,n,s=0;for(let o of e)s===t.length?t.push(n=new i(this.O(N()),this.O(N()),this,this.options)):n=t[s],n._$AI(o),s++;s<t.length&&(this._$AR(n&&n._$AB.nextSibling,s),t.length=s)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let n=J(e).nextSibling;J(e).remove(),e=n}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},T=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,n,s,o){this.type=1,this._$AH=h,this._$AN=void 0,this.element=e,this.name=t,this._$AM=s,this.options=o,n.length>2||n[0]!==""||n[1]!==""?(this._$AH=Array(n.length-1).fill(new String),this.strings=n):this._$AH=h}_$AI(e,t=this,n,s){let o=this.strings,a=!1;if(o===void 0)e=v(this,e,t,0),a=!M(e)||e!==this._$AH&&e!==S,a&&(this._$AH=e);else{let d=e,l,r;for(e=o[0],l=0;l<o.length-1;l++)r=v(this,d[n+l],t,l),r===S&&(r=this._$AH[l]),a||=!M(r)||r!==this._$AH[l],r===h?e=h:e!==h&&(e+=(r??"")+o[l+1]),this._$AH[l]=r}a&&!s&&this.j(e)}j(e){e===h?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},D=class extends T{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===h?void 0:e}},j=class extends T{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==h)}},B=class extends T{constructor(e,t,n,s,o){super(e,t,n,s,o),this.type=5}_$AI(e,t=this){if((e=v(this,e,t,0)??h)===S)return;let n=this._$AH,s=e===h&&n!==h||e.capture!==n.capture||e.once!==n.once||e.passive!==n.passive,o=e!==h&&(n===h||s);s&&this.element.removeEventListener(this.name,this,n),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},U=class{constructor(e,t,n){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=n}get _$AU(){return this._$AM._$AU}_$AI(e){v(this,e)}};var be=F.litHtmlPolyfillSupport;be?.(C,H),(F.litHtmlVersions??=[]).push("3.3.3");var le=(i,e,t)=>{let n=t?.renderBefore??e,s=n._$litPart$;if(s===void 0){let o=t?.renderBefore??null;n._$litPart$=s=new H(e.insertBefore(N(),o),o,void 0,t??{})}return s._$AI(i),s};function ue(i,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),n=new Intl.NumberFormat(e,{maximumFractionDigits:3}),s=r=>`${t.format(r/1e3)} ms`,o=r=>ve(r,e),a={"":r=>typeof r=="string"||typeof r=="number"?String(r):void 0,ms:r=>typeof r=="number"?s(r):void 0,ballot:r=>typeof r=="number"?_e(r):void 0,list:r=>z(r)?o(r):void 0,count:r=>Array.isArray(r)?String(r.length):void 0,timer:r=>typeof r=="string"?l(`timer.${r}`,{}):void 0,role:r=>typeof r=="string"?l(`role.${r}`,{}):void 0,rule:r=>typeof r=="string"?l(`rule.${r}.name`,{}):void 0,property:r=>typeof r=="string"?l(`property.${r}.name`,{}):void 0,smallest:r=>Array.isArray(r)&&r.every(z)?o([...r].sort((c,u)=>c.length-u.length)[0]??[]):void 0,groups:r=>Array.isArray(r)&&r.every(z)?r.map(c=>o(c)).join(" | "):void 0},d=(r,c)=>r.replace(/\{([\w.]+)(?::(\w+))?\}/g,(u,$,g)=>a[g??""]?.(xe(c,$))??u),l=(r,c)=>{let u=i[r];if(u===void 0)return;if(typeof u=="string")return d(u,c);let $=c.n;return d($===1?u.one:u.other,c)};return{t:(r,c={})=>l(r,c)??r,first:(r,c)=>{let u=r.find($=>i[$]!==void 0);return u===void 0?void 0:l(u,c)},ms:s,number:r=>n.format(r),list:o}}function _e(i){return i===0?"0":`${Math.floor(i/10)}.${i%10}`}function xe(i,e){return e.split(".").reduce((t,n)=>typeof t=="object"&&t!==null?t[n]:void 0,i)}function ve(i,e){if(e.startsWith("zh"))return i.join("、");let t=i.at(-1);return t===void 0?"":i.length===1?t:`${i.slice(0,-1).join(", ")} and ${t}`}function z(i){return Array.isArray(i)&&i.every(e=>typeof e=="string")}function ce(i){return i<999.5?`${Math.round(i)} ms`:i<12e4?`${Number((i/1e3).toFixed(1))} s`:i<72e5?`${Math.round(i/6e4)} min`:`${Number((i/36e5).toFixed(1))} h`}var de={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},L=24,[Y,Te]=[.25,5];function he(i,e){return e.first([`role.${i}`,`ui.trace.logs.state.${i}`],{})??i}function G({state:i,term:e},t){let n=he(i,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:n,term:e}):n}function me(i,e,t,n){let s=de[i.state],o=L/2;if(s===0)return R`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let a=i.state==="leader"&&i.term!==void 0&&t>=Te;return R`
    <rect class=${i.state} x="${e}%" width="${Math.max(Y,t)}%" y=${o-s/2} height=${s}>
      <title>${G(i,n)}</title>
    </rect>
    ${a?R`<text x="${e+t/2}%" y=${o+4}>${i.term}</text>`:h}
  `}function we({spans:i},e,t,n){let s=d=>100*(Math.min(t,Math.max(e,d))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...i],a=new Map;return o.flatMap((d,l)=>{let r=o[l+1]?.at??1/0,[c,u]=[s(d.at),s(r)];return r<=e||d.at>t||u<=(a.get(d.state)??-1)?[]:(a.set(d.state,Math.max(u,c+Y)),[me(d,Math.min(c,100-Y),u-c,n)])})}function Z(i,[e,t],n,s){let o=s===void 0?void 0:100*(s-e)/(t-e),a=o===void 0?h:R`<line class="mark" x1="${o}%" x2="${o}%" y1="0" y2=${L} />`,d=n.t("ui.trace.logs.timeline",{duration:ce(t-e)}),l=r=>p`
    <span>${r.name}</span><svg height=${L}>${we(r,e,t,n)}${a}</svg>
  `;return p`<div class="lanes" role="img" aria-label=${d}>${i.map(l)}<small>${d}</small></div>`}function pe(i){let e=t=>p`
    <li><svg width="24" height=${L} aria-hidden="true">${me({state:t,term:void 0},2,96,i)}</svg>
      ${he(t,i)}</li>
  `;return p`<ul class="key">${Object.keys(de).map(e)}</ul>`}var[P,K]=[100,60],q=class{#u;#e;#i;#o;#a="";#n=P;#t=new Set;#l=new Map;constructor(e,t,n){this.#u=e,this.#e=ue(t,document.documentElement.lang),this.#i=n}show(e,t){[this.#o,this.#a,this.#n]=[e,t,P],this.#t.clear(),this.#l.clear();let n=e.clusters[0]?.changes??[],s=n.find(({from:o})=>o!==null)??n[0];s!==void 0&&this.#t.add(s),this.#s()}#s(){if(this.#o===void 0)return;let{headline:e,outcome:t,clusters:n,replay:s}=this.#o,{t:o,first:a}=this.#e,d=({target:c})=>{let u=c,$=[...u.files??[]];u.value="",$.length>0&&this.#i.open($)},l=c=>p`
      <button class="chip primary" type="button" @click=${()=>this.#i.replay(c)}>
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
      ${n.map(c=>this.#h(c))}
    `;le(r,this.#u)}#h(e){let{system:t,id:n,servers:s,changes:o,rivals:a,limits:d,lines:l}=e,{t:r,first:c}=this.#e,[u=0,$=0]=[l[0]?.at,l.at(-1)?.at],g=o.length-this.#n,m=()=>{this.#n+=P,this.#s()},y=({term:A,evidence:k})=>p`
      <h3 class="rivals">${r("ui.trace.logs.headline.twoLeaders",{term:A,servers:k.map(ge=>ge.server)})}</h3>
      ${this.#d(k)}
    `;return p`
      <section>
        <h2>${r("ui.trace.logs.cluster",{system:t})} ${n===null?h:p`<code>${n}</code>`}</h2>
        <ul class="servers" aria-label=${r("ui.trace.logs.servers")}>${s.map(A=>this.#m(A))}</ul>
        ${$>u?[Z(s,[u,$+($-u)/50],this.#e),pe(this.#e)]:h}
        ${a.slice(0,P).map(y)}
        ${o.length===0?h:p`<h3>${r("ui.trace.logs.why")}</h3>`}
        <ol class="changes">${o.slice(0,this.#n).map(A=>this.#p(A,e))}</ol>
        ${g>0?this.#r(r("ui.trace.logs.more",{n:g}),m):h}
        <h3>${r("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${d.map(({code:A,fields:k})=>p`<li>${c([`ui.trace.logs.limit.${A}`],k)}</li>`)}
        </ul>
      </section>
    `}#r(e,t){return p`<button class="chip small" type="button" @click=${t}>${e}</button>`}#m(e){let{id:t,name:n,state:s,term:o,hasLog:a}=e,{t:d}=this.#e;return p`
      <li data-server=${n} data-role=${s} data-term=${o??h} class=${a?"":"missing"}>
        <b>${n}</b> ${t===n?h:p`<code>${t}</code>`}
        <span>${d("ui.trace.logs.last",{state:G(e,this.#e)})}</span>
        ${a?h:p`<span>${d("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#p(e,t){let{title:n,time:s,cause:o}=e,{first:a,t:d}=this.#e,l=({target:c})=>{c.open?this.#t.add(e):this.#t.delete(e),this.#s()},r=this.#t.has(e);return p`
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
    `}#$(e,t){let{cause:n,notes:s,evidence:o,at:a}=e,{first:d,t:l}=this.#e,r=d([`ui.trace.logs.advice.${n.code}`],n.fields),[c=a,u=a]=[o[0]?.at,o.at(-1)?.at],$=Math.max(1500,(u-c)/5);return p`
      <div class="body">
        ${r===void 0?h:p`<p>${r}</p>`}
        ${s.length===0?h:p`<ul>${s.map(({code:g,fields:m})=>p`<li>${d([`ui.trace.logs.note.${g}`],m)}</li>`)}</ul>`}
        <h4>${l("ui.trace.logs.evidence")}</h4>
        ${this.#d(o)}
        ${e.time===""?h:Z(t.servers,[c-$,u+$],this.#e,a)}
        ${this.#g(e,t)}
      </div>
    `}#c({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#d(e){let t=n=>p`
      <li><span><b>${n.server}</b> ${$e(n)} · ${this.#c(n)}</span> <samp>${n.text}</samp></li>
    `;return p`<ol class="evidence">${e.map(t)}</ol>`}#g(e,{lines:t,servers:n}){let{t:s}=this.#e,o=this.#l.get(e),a=(m,y)=>()=>{this.#l.set(e,[Math.max(0,m),Math.min(t.length,y)]),this.#s()},d=new Set(e.evidence.map(m=>`${m.file}:${m.line}`)),l=({file:m,line:y})=>d.has(`${m}:${y}`);if(o===void 0)return this.#r(s("ui.trace.logs.context"),()=>{let m=Math.max(0,t.findIndex(l)-5);a(m,m+K)()});let[r,c]=o,u=n.filter(({hasLog:m})=>m).map(({name:m})=>m),$=m=>p`
      <tr class=${l(m)?"cited":""}>
        <th scope="row" title=${this.#c(m)}>${$e(m)||m.line}</th>
        ${u.map(y=>p`<td>${y===m.server?m.text:h}</td>`)}
      </tr>
    `,g=t.length-c;return p`
      ${r===0?h:this.#r(s("ui.trace.output.earlier",{n:r}),a(r-K,c))}
      <div class="columns" role="group" aria-label=${s("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${s("ui.trace.logs.time")}</th>${u.map(m=>p`<th scope="col">${m}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(r,c).map($)}</tbody>
        </table>
      </div>
      ${g===0?h:this.#r(s("ui.trace.output.later",{n:g}),a(r,c+K))}
    `}},$e=({time:i})=>i.slice(i.indexOf(" ")+1);async function De(i,e){let t=new Worker(i);try{return await new Promise((n,s)=>{t.onmessage=({data:o})=>n(o),t.onerror=s,t.postMessage(e)})}finally{t.terminate()}}export{q as LogReport,De as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
