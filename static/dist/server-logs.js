var V=globalThis,X=r=>r,E=V.trustedTypes,ee=E?E.createPolicy("lit-html",{createHTML:r=>r}):void 0,oe="$lit$",A=`lit$${Math.random().toFixed(9).slice(2)}$`,ae="?"+A,_e=`<${ae}>`,v=document,S=()=>v.createComment(""),M=r=>r===null||typeof r!="object"&&typeof r!="function",z=Array.isArray,ve=r=>z(r)||typeof r?.[Symbol.iterator]=="function",D=`[ 	
\f\r]`,N=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,te=/-->/g,ne=/>/g,x=RegExp(`>|${D}(?:([^\\s"'>=/]+)(${D}*=${D}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),se=/'/g,re=/"/g,le=/^(?:script|style|textarea|title)$/i,Y=r=>(e,...t)=>({_$litType$:r,strings:e,values:t}),m=Y(1),k=Y(2),ke=Y(3),C=Symbol.for("lit-noChange"),h=Symbol.for("lit-nothing"),ie=new WeakMap,_=v.createTreeWalker(v,129);function ue(r,e){if(!z(r)||!r.hasOwnProperty("raw"))throw Error("invalid template strings array");return ee!==void 0?ee.createHTML(e):e}var Te=(r,e)=>{let t=r.length-1,n=[],s,o=e===2?"<svg>":e===3?"<math>":"",a=N;for(let d=0;d<t;d++){let l=r[d],i,u,c=-1,$=0;for(;$<l.length&&(a.lastIndex=$,u=a.exec(l),u!==null);)$=a.lastIndex,a===N?u[1]==="!--"?a=te:u[1]!==void 0?a=ne:u[2]!==void 0?(le.test(u[2])&&(s=RegExp("</"+u[2],"g")),a=x):u[3]!==void 0&&(a=x):a===x?u[0]===">"?(a=s??N,c=-1):u[1]===void 0?c=-2:(c=a.lastIndex-u[2].length,i=u[1],a=u[3]===void 0?x:u[3]==='"'?re:se):a===re||a===se?a=x:a===te||a===ne?a=N:(a=x,s=void 0);let g=a===x&&r[d+1].startsWith("/>")?" ":"";o+=a===N?l+_e:c>=0?(n.push(i),l.slice(0,c)+oe+l.slice(c)+A+g):l+A+(c===-2?d:g)}return[ue(r,o+(r[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),n]},R=class r{constructor({strings:e,_$litType$:t},n){let s;this.parts=[];let o=0,a=0,d=e.length-1,l=this.parts,[i,u]=Te(e,t);if(this.el=r.createElement(i,n),_.currentNode=this.el.content,t===2||t===3){let c=this.el.content.firstChild;c.replaceWith(...c.childNodes)}for(;(s=_.nextNode())!==null&&l.length<d;){if(s.nodeType===1){if(s.hasAttributes())for(let c of s.getAttributeNames())if(c.endsWith(oe)){let $=u[a++],g=s.getAttribute(c).split(A),p=/([.?@])?(.*)/.exec($);l.push({type:1,index:o,name:p[2],strings:g,ctor:p[1]==="."?B:p[1]==="?"?U:p[1]==="@"?F:w}),s.removeAttribute(c)}else c.startsWith(A)&&(l.push({type:6,index:o}),s.removeAttribute(c));if(le.test(s.tagName)){let c=s.textContent.split(A),$=c.length-1;if($>0){s.textContent=E?E.emptyScript:"";for(let g=0;g<$;g++)s.append(c[g],S()),_.nextNode(),l.push({type:2,index:++o});s.append(c[$],S())}}}else if(s.nodeType===8)if(s.data===ae)l.push({type:2,index:o});else{let c=-1;for(;(c=s.data.indexOf(A,c+1))!==-1;)l.push({type:7,index:o}),c+=A.length-1}o++}}static createElement(e,t){let n=v.createElement("template");return n.innerHTML=e,n}};function T(r,e,t=r,n){if(e===C)return e;let s=n!==void 0?t._$Co?.[n]:t._$Cl,o=M(e)?void 0:e._$litDirective$;return s?.constructor!==o&&(s?._$AO?.(!1),o===void 0?s=void 0:(s=new o(r),s._$AT(r,t,n)),n!==void 0?(t._$Co??=[])[n]=s:t._$Cl=s),s!==void 0&&(e=T(r,s._$AS(r,e.values),s,n)),e}var j=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:n}=this._$AD,s=(e?.creationScope??v).importNode(t,!0);_.currentNode=s;let o=_.nextNode(),a=0,d=0,l=n[0];for(;l!==void 0;){if(a===l.index){let i;l.type===2?i=new H(o,o.nextSibling,this,e):l.type===1?i=new l.ctor(o,l.name,l.strings,this,e):l.type===6&&(i=new W(o,this,e)),this._$AV.push(i),l=n[++d]}a!==l?.index&&(o=_.nextNode(),a++)}return _.currentNode=v,s}p(e){let t=0;for(let n of this._$AV)n!==void 0&&(n.strings!==void 0?(n._$AI(e,n,t),t+=n.strings.length-2):n._$AI(e[t])),t++}},H=class r{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,n,s){this.type=2,this._$AH=h,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=n,this.options=s,this._$Cv=s?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=T(this,e,t),M(e)?e===h||e==null||e===""?(this._$AH!==h&&this._$AR(),this._$AH=h):e!==this._$AH&&e!==C&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):ve(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==h&&M(this._$AH)?this._$AA.nextSibling.data=e:this.T(v.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:n}=e,s=typeof n=="number"?this._$AC(e):(n.el===void 0&&(n.el=R.createElement(ue(n.h,n.h[0]),this.options)),n);if(this._$AH?._$AD===s)this._$AH.p(t);else{let o=new j(s,this),a=o.u(this.options);o.p(t),this.T(a),this._$AH=o}}_$AC(e){let t=ie.get(e.strings);return t===void 0&&ie.set(e.strings,t=new R(e)),t}k(e){z(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,n,s=0;for(let o of e)s===t.length?t.push(n=new r(this.O(S()),this.O(S()),this,this.options)):n=t[s],n._$AI(o),s++;s<t.length&&(this._$AR(n&&n._$AB.nextSibling,s),t.length=s)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let n=X(e).nextSibling;X(e).remove(),e=n}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},w=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,n,s,o){this.type=1,this._$AH=h,this._$AN=void 0,this.element=e,this.name=t,this._$AM=s,this.options=o,n.length>2||n[0]!==""||n[1]!==""?(this._$AH=Array(n.length-1).fill(new String),this.strings=n):this._$AH=h}_$AI(e,t=this,n,s){let o=this.strings,a=!1;if(o===void 0)e=T(this,e,t,0),a=!M(e)||e!==this._$AH&&e!==C,a&&(this._$AH=e);else{let d=e,l,i;for(e=o[0],l=0;l<o.length-1;l++)i=T(this,d[n+l],t,l),i===C&&(i=this._$AH[l]),a||=!M(i)||i!==this._$AH[l],i===h?e=h:e!==h&&(e+=(i??"")+o[l+1]),this._$AH[l]=i}a&&!s&&this.j(e)}j(e){e===h?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},B=class extends w{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===h?void 0:e}},U=class extends w{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==h)}},F=class extends w{constructor(e,t,n,s,o){super(e,t,n,s,o),this.type=5}_$AI(e,t=this){if((e=T(this,e,t,0)??h)===C)return;let n=this._$AH,s=e===h&&n!==h||e.capture!==n.capture||e.once!==n.once||e.passive!==n.passive,o=e!==h&&(n===h||s);s&&this.element.removeEventListener(this.name,this,n),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},W=class{constructor(e,t,n){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=n}get _$AU(){return this._$AM._$AU}_$AI(e){T(this,e)}};var we=V.litHtmlPolyfillSupport;we?.(R,H),(V.litHtmlVersions??=[]).push("3.3.3");var ce=(r,e,t)=>{let n=t?.renderBefore??e,s=n._$litPart$;if(s===void 0){let o=t?.renderBefore??null;n._$litPart$=s=new H(e.insertBefore(S(),o),o,void 0,t??{})}return s._$AI(r),s};function de(r){return(document.documentElement.dataset.base??"")+r}function he(r,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),n=new Intl.NumberFormat(e,{maximumFractionDigits:3}),s=i=>`${t.format(i/1e3)} ms`,o=i=>Me(i,e),a={"":i=>typeof i=="string"||typeof i=="number"?String(i):void 0,ms:i=>typeof i=="number"?s(i):void 0,ballot:i=>typeof i=="number"?Ne(i):void 0,list:i=>G(i)?o(i):void 0,count:i=>Array.isArray(i)?String(i.length):void 0,timer:i=>typeof i=="string"?l(`timer.${i}`,{}):void 0,role:i=>typeof i=="string"?l(`role.${i}`,{}):void 0,rule:i=>typeof i=="string"?l(`rule.${i}.name`,{}):void 0,property:i=>typeof i=="string"?l(`property.${i}.name`,{}):void 0,smallest:i=>Array.isArray(i)&&i.every(G)?o([...i].sort((u,c)=>u.length-c.length)[0]??[]):void 0,groups:i=>Array.isArray(i)&&i.every(G)?i.map(u=>o(u)).join(" | "):void 0},d=(i,u)=>i.replace(/\{([\w.]+)(?::(\w+))?\}/g,(c,$,g)=>a[g??""]?.(Se(u,$))??c),l=(i,u)=>{let c=r[i];if(c===void 0)return;if(typeof c=="string")return d(c,u);let $=u.n;return d($===1?c.one:c.other,u)};return{t:(i,u={})=>l(i,u)??i,first:(i,u)=>{let c=i.find($=>r[$]!==void 0);return c===void 0?void 0:l(c,u)},ms:s,number:i=>n.format(i),list:o}}function Ne(r){return r===0?"0":`${Math.floor(r/10)}.${r%10}`}function Se(r,e){return e.split(".").reduce((t,n)=>typeof t=="object"&&t!==null?t[n]:void 0,r)}function Me(r,e){if(e.startsWith("zh"))return r.join("、");let t=r.at(-1);return t===void 0?"":r.length===1?t:`${r.slice(0,-1).join(", ")} and ${t}`}function G(r){return Array.isArray(r)&&r.every(e=>typeof e=="string")}function me(r){return r<999.5?`${Math.round(r)} ms`:r<12e4?`${Number((r/1e3).toFixed(1))} s`:r<72e5?`${Math.round(r/6e4)} min`:`${Number((r/36e5).toFixed(1))} h`}var pe={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},L=24,[Z,Ce]=[.25,5];function $e(r,e){return e.first([`role.${r}`,`ui.trace.logs.state.${r}`],{})??r}function K({state:r,term:e},t){let n=$e(r,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:n,term:e}):n}function ge(r,e,t,n){let s=pe[r.state],o=L/2;if(s===0)return k`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let a=r.state==="leader"&&r.term!==void 0&&t>=Ce;return k`
    <rect class=${r.state} x="${e}%" width="${Math.max(Z,t)}%" y=${o-s/2} height=${s}>
      <title>${K(r,n)}</title>
    </rect>
    ${a?k`<text x="${e+t/2}%" y=${o+4}>${r.term}</text>`:h}
  `}function Re({spans:r},e,t,n){let s=d=>100*(Math.min(t,Math.max(e,d))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...r],a=new Map;return o.flatMap((d,l)=>{let i=o[l+1]?.at??1/0,[u,c]=[s(d.at),s(i)];return i<=e||d.at>t||c<=(a.get(d.state)??-1)?[]:(a.set(d.state,Math.max(c,u+Z)),[ge(d,Math.min(u,100-Z),c-u,n)])})}function q(r,[e,t],n,s){let o=s===void 0?void 0:100*(s-e)/(t-e),a=o===void 0?h:k`<line class="mark" x1="${o}%" x2="${o}%" y1="0" y2=${L} />`,d=n.t("ui.trace.logs.timeline",{duration:me(t-e)}),l=i=>m`
    <span>${i.name}</span><svg height=${L}>${Re(i,e,t,n)}${a}</svg>
  `;return m`<div class="lanes" role="img" aria-label=${d}>${r.map(l)}<small>${d}</small></div>`}function fe(r){let e=t=>m`
    <li><svg width="24" height=${L} aria-hidden="true">${ge({state:t,term:void 0},2,96,r)}</svg>
      ${$e(t,r)}</li>
  `;return m`<ul class="key">${Object.keys(pe).map(e)}</ul>`}var[P,J]=[100,60],Q=class{#c;#e;#o;#n;#a="";#s=P;#t=new Set;#l=new Map;constructor(e,t,n){this.#c=e,this.#e=he(t,document.documentElement.lang),this.#o=n}show(e,t){[this.#n,this.#a,this.#s]=[e,t,P],this.#t.clear(),this.#l.clear();let n=e.clusters[0]?.changes??[],o=n.find(({cause:a})=>a.fields===e.finding?.fields)??n.find(({from:a})=>a!==null)??n[0];o!==void 0&&this.#t.add(o),this.#r()}#r(){if(this.#n===void 0)return;let{outcome:e,clusters:t,replay:n}=this.#n,{t:s}=this.#e,o=({target:l})=>{let i=l,u=[...i.files??[]];i.value="",u.length>0&&this.#o.open(u)},a=l=>m`
      <button class="chip primary" type="button" @click=${()=>this.#o.replay(l)}>
        ${s("ui.trace.logs.replay")}
      </button>
    `,d=m`
      <div class="top">
        <h1 tabindex="-1" data-outcome=${e}>${this.#m(this.#n)}</h1>
        ${n===void 0?h:a(n)}
        <label class="chip">
          <input class="unseen" type="file" multiple @change=${o} />${s("ui.trace.logs.others")}
        </label>
      </div>
      ${this.#a===""?h:m`<p class="files">${this.#a}</p>`}
      ${t.map(l=>this.#p(l))}
    `;ce(d,this.#c)}#m({headline:e,finding:t}){let{t:n,first:s}=this.#e;if(t===null)return s([`ui.trace.logs.headline.${e.code}`],e.fields);let o=s([`ui.trace.logs.${t.group}.${t.code}`],t.fields),a=Number(e.fields.n);return a>1?n("ui.trace.logs.headline.including",{n:a,text:o}):o}#p(e){let{system:t,id:n,servers:s,changes:o,rivals:a,warnings:d,limits:l,lines:i}=e,{t:u,first:c}=this.#e,[$=0,g=0]=[i[0]?.at,i.at(-1)?.at],p=o.length-this.#s,y=()=>{this.#s+=P,this.#r()},I=({term:f,evidence:b})=>m`
      <h3 class="rivals">${u("ui.trace.logs.headline.twoLeaders",{term:f,servers:b.map(O=>O.server)})}</h3>
      ${this.#u(b)}
    `,be=({code:f,fields:b,example:O,evidence:xe})=>m`
      <li data-warning=${f}>
        <details>
          <summary>${c([`ui.trace.logs.warning.${f}`],b)}</summary>
          <div class="body">${Ae(c([`ui.trace.logs.hint.${f}`],b))}${this.#d(O)}${this.#u(xe)}</div>
        </details>
      </li>
    `;return m`
      <section>
        <h2>${u("ui.trace.logs.cluster",{system:t})} ${n===null?h:m`<code>${n}</code>`}</h2>
        <ul class="servers" aria-label=${u("ui.trace.logs.servers")}>${s.map(f=>this.#$(f))}</ul>
        ${s.every(({hasLog:f})=>f)?h:m`<p class="add">${u("ui.trace.logs.add")}</p>`}
        ${g>$?[q(s,[$,g+(g-$)/50],this.#e),fe(this.#e)]:h}
        ${a.slice(0,P).map(I)}
        ${o.length===0?h:m`<h3>${u(o.some(f=>f.from!==null)?"ui.trace.logs.why":"ui.trace.logs.elections")}</h3>`}
        <ol class="changes">${o.slice(0,this.#s).map(f=>this.#g(f,e))}</ol>
        ${p>0?this.#i(u("ui.trace.logs.more",{n:p}),y):h}
        ${d.length===0?h:m`<h3>${u("ui.trace.logs.warnings")}</h3><ul class="changes">${d.map(be)}</ul>`}
        <h3>${u("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${l.map(({code:f,fields:b})=>m`<li>${c([`ui.trace.logs.limit.${f}`],b)}</li>`)}
        </ul>
      </section>
    `}#i(e,t){return m`<button class="chip small" type="button" @click=${t}>${e}</button>`}#$(e){let{id:t,name:n,state:s,term:o,hasLog:a}=e,{t:d}=this.#e;return m`
      <li data-server=${n} data-role=${s} data-term=${o??h} class=${a?"":"missing"}>
        <b>${n}</b> ${t===n?h:m`<code>${t}</code>`}
        <span>${d("ui.trace.logs.last",{state:K(e,this.#e)})}</span>
        ${a?h:m`<span>${d("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#g(e,t){let{title:n,time:s,cause:o}=e,{first:a,t:d}=this.#e,l=({target:u})=>{u.open?this.#t.add(e):this.#t.delete(e),this.#r()},i=this.#t.has(e);return m`
      <li data-cause=${o.code}>
        <details .open=${i} @toggle=${l}>
          <summary>
            <span class="when">${e.reported&&s!==""?d("ui.trace.logs.by",{time:s}):s}</span>
            <b>${a([`ui.trace.logs.title.${n.code}`],n.fields)}</b>
            ${e.term===null?h:m`<span class="when">${d("ui.ring.term",{term:e.term})}</span>`}
            <span class="cause">${a([`ui.trace.logs.cause.${o.code}`],o.fields)}</span>
          </summary>
          ${i?this.#f(e,t):h}
        </details>
      </li>
    `}#f(e,t){let{cause:n,certainty:s,example:o,notes:a,evidence:d,at:l}=e,{first:i,t:u}=this.#e,c=i([`ui.trace.logs.advice.${n.code}`],n.fields),[$=l,g=l]=[d[0]?.at,d.at(-1)?.at],p=Math.max(1500,(g-$)/5);return m`
      <div class="body">
        <p data-certainty=${s.code}>${i([`ui.trace.logs.certainty.${s.code}`],{})}</p>
        ${Ae(c)}
        ${a.length===0?h:m`<ul>${a.map(({code:y,fields:I})=>m`<li>${i([`ui.trace.logs.note.${y}`],I)}</li>`)}</ul>`}
        ${this.#d(o)}
        <h4>${u("ui.trace.logs.evidence")}</h4>
        ${this.#u(d)}
        ${e.time===""?h:q(t.servers,[$-p,g+p],this.#e,l)}
        ${this.#y(e,t)}
      </div>
    `}#d(e){if(e===null)return h;let t=this.#e.first([`ui.trace.logs.example.${e.code}`],{});return m`<p><a href=${de(e.path)} target="_blank">${t}</a></p>`}#h({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#u(e){let t=n=>m`
      <li><span><b>${n.server}</b> ${ye(n)} · ${this.#h(n)}</span> <samp>${n.text}</samp></li>
    `;return m`<ol class="evidence">${e.map(t)}</ol>`}#y(e,{lines:t,servers:n}){let{t:s}=this.#e,o=this.#l.get(e),a=(p,y)=>()=>{this.#l.set(e,[Math.max(0,p),Math.min(t.length,y)]),this.#r()},d=new Set(e.evidence.map(p=>`${p.file}:${p.line}`)),l=({file:p,line:y})=>d.has(`${p}:${y}`);if(o===void 0)return this.#i(s("ui.trace.logs.context"),()=>{let p=Math.max(0,t.findIndex(l)-5);a(p,p+J)()});let[i,u]=o,c=n.filter(({hasLog:p})=>p).map(({name:p})=>p),$=p=>m`
      <tr class=${l(p)?"cited":""}>
        <th scope="row" title=${this.#h(p)}>${ye(p)||p.line}</th>
        ${c.map(y=>m`<td>${y===p.server?p.text:h}</td>`)}
      </tr>
    `,g=t.length-u;return m`
      ${i===0?h:this.#i(s("ui.trace.output.earlier",{n:i}),a(i-J,u))}
      <div class="columns" role="group" aria-label=${s("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${s("ui.trace.logs.time")}</th>${c.map(p=>m`<th scope="col">${p}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(i,u).map($)}</tbody>
        </table>
      </div>
      ${g===0?h:this.#i(s("ui.trace.output.later",{n:g}),a(i,u+J))}
    `}},ye=({time:r})=>r.slice(r.indexOf(" ")+1);function Ae(r){return r===void 0?h:m`<p>${r}</p>`}function He(r,e){return r.replay!==void 0?!1:r.clusters.some(t=>e.clusters.some(n=>{if(t.id!==null&&n.id!==null)return t.id===n.id;let s=new Set(t.servers.map(({id:o})=>o));return t.system===n.system&&n.servers.some(({id:o})=>s.has(o))}))}async function Ge(r,e){let t=new Worker(r);try{return await new Promise((n,s)=>{t.onmessage=({data:o})=>n(o),t.onerror=s,t.postMessage(e)})}finally{t.terminate()}}export{Q as LogReport,He as isSameCluster,Ge as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
