var Z=globalThis,re=s=>s,j=Z.trustedTypes,ie=j?j.createPolicy("lit-html",{createHTML:s=>s}):void 0,de="$lit$",x=`lit$${Math.random().toFixed(9).slice(2)}$`,he="?"+x,Ne=`<${he}>`,w=document,H=()=>w.createComment(""),R=s=>s===null||typeof s!="object"&&typeof s!="function",q=Array.isArray,Me=s=>q(s)||typeof s?.[Symbol.iterator]=="function",W=`[ 	
\f\r]`,C=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,oe=/-->/g,ae=/>/g,v=RegExp(`>|${W}(?:([^\\s"'>=/]+)(${W}*=${W}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),le=/'/g,ce=/"/g,me=/^(?:script|style|textarea|title)$/i,J=s=>(e,...t)=>({_$litType$:s,strings:e,values:t}),p=J(1),L=J(2),je=J(3),k=Symbol.for("lit-noChange"),d=Symbol.for("lit-nothing"),ue=new WeakMap,T=w.createTreeWalker(w,129);function pe(s,e){if(!q(s)||!s.hasOwnProperty("raw"))throw Error("invalid template strings array");return ie!==void 0?ie.createHTML(e):e}var Ce=(s,e)=>{let t=s.length-1,n=[],r,o=e===2?"<svg>":e===3?"<math>":"",a=C;for(let h=0;h<t;h++){let l=s[h],i,u,c=-1,g=0;for(;g<l.length&&(a.lastIndex=g,u=a.exec(l),u!==null);)g=a.lastIndex,a===C?u[1]==="!--"?a=oe:u[1]!==void 0?a=ae:u[2]!==void 0?(me.test(u[2])&&(r=RegExp("</"+u[2],"g")),a=v):u[3]!==void 0&&(a=v):a===v?u[0]===">"?(a=r??C,c=-1):u[1]===void 0?c=-2:(c=a.lastIndex-u[2].length,i=u[1],a=u[3]===void 0?v:u[3]==='"'?ce:le):a===ce||a===le?a=v:a===oe||a===ae?a=C:(a=v,r=void 0);let $=a===v&&s[h+1].startsWith("/>")?" ":"";o+=a===C?l+Ne:c>=0?(n.push(i),l.slice(0,c)+de+l.slice(c)+x+$):l+x+(c===-2?h:$)}return[pe(s,o+(s[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),n]},E=class s{constructor({strings:e,_$litType$:t},n){let r;this.parts=[];let o=0,a=0,h=e.length-1,l=this.parts,[i,u]=Ce(e,t);if(this.el=s.createElement(i,n),T.currentNode=this.el.content,t===2||t===3){let c=this.el.content.firstChild;c.replaceWith(...c.childNodes)}for(;(r=T.nextNode())!==null&&l.length<h;){if(r.nodeType===1){if(r.hasAttributes())for(let c of r.getAttributeNames())if(c.endsWith(de)){let g=u[a++],$=r.getAttribute(c).split(x),m=/([.?@])?(.*)/.exec(g);l.push({type:1,index:o,name:m[2],strings:$,ctor:m[1]==="."?V:m[1]==="?"?Y:m[1]==="@"?G:N}),r.removeAttribute(c)}else c.startsWith(x)&&(l.push({type:6,index:o}),r.removeAttribute(c));if(me.test(r.tagName)){let c=r.textContent.split(x),g=c.length-1;if(g>0){r.textContent=j?j.emptyScript:"";for(let $=0;$<g;$++)r.append(c[$],H()),T.nextNode(),l.push({type:2,index:++o});r.append(c[g],H())}}}else if(r.nodeType===8)if(r.data===he)l.push({type:2,index:o});else{let c=-1;for(;(c=r.data.indexOf(x,c+1))!==-1;)l.push({type:7,index:o}),c+=x.length-1}o++}}static createElement(e,t){let n=w.createElement("template");return n.innerHTML=e,n}};function S(s,e,t=s,n){if(e===k)return e;let r=n!==void 0?t._$Co?.[n]:t._$Cl,o=R(e)?void 0:e._$litDirective$;return r?.constructor!==o&&(r?._$AO?.(!1),o===void 0?r=void 0:(r=new o(s),r._$AT(s,t,n)),n!==void 0?(t._$Co??=[])[n]=r:t._$Cl=r),r!==void 0&&(e=S(s,r._$AS(s,e.values),r,n)),e}var z=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:n}=this._$AD,r=(e?.creationScope??w).importNode(t,!0);T.currentNode=r;let o=T.nextNode(),a=0,h=0,l=n[0];for(;l!==void 0;){if(a===l.index){let i;l.type===2?i=new O(o,o.nextSibling,this,e):l.type===1?i=new l.ctor(o,l.name,l.strings,this,e):l.type===6&&(i=new K(o,this,e)),this._$AV.push(i),l=n[++h]}a!==l?.index&&(o=T.nextNode(),a++)}return T.currentNode=w,r}p(e){let t=0;for(let n of this._$AV)n!==void 0&&(n.strings!==void 0?(n._$AI(e,n,t),t+=n.strings.length-2):n._$AI(e[t])),t++}},O=class s{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,n,r){this.type=2,this._$AH=d,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=n,this.options=r,this._$Cv=r?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=S(this,e,t),R(e)?e===d||e==null||e===""?(this._$AH!==d&&this._$AR(),this._$AH=d):e!==this._$AH&&e!==k&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):Me(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==d&&R(this._$AH)?this._$AA.nextSibling.data=e:this.T(w.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:n}=e,r=typeof n=="number"?this._$AC(e):(n.el===void 0&&(n.el=E.createElement(pe(n.h,n.h[0]),this.options)),n);if(this._$AH?._$AD===r)this._$AH.p(t);else{let o=new z(r,this),a=o.u(this.options);o.p(t),this.T(a),this._$AH=o}}_$AC(e){let t=ue.get(e.strings);return t===void 0&&ue.set(e.strings,t=new E(e)),t}k(e){q(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,n,r=0;for(let o of e)r===t.length?t.push(n=new s(this.O(H()),this.O(H()),this,this.options)):n=t[r],n._$AI(o),r++;r<t.length&&(this._$AR(n&&n._$AB.nextSibling,r),t.length=r)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let n=re(e).nextSibling;re(e).remove(),e=n}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},N=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,n,r,o){this.type=1,this._$AH=d,this._$AN=void 0,this.element=e,this.name=t,this._$AM=r,this.options=o,n.length>2||n[0]!==""||n[1]!==""?(this._$AH=Array(n.length-1).fill(new String),this.strings=n):this._$AH=d}_$AI(e,t=this,n,r){let o=this.strings,a=!1;if(o===void 0)e=S(this,e,t,0),a=!R(e)||e!==this._$AH&&e!==k,a&&(this._$AH=e);else{let h=e,l,i;for(e=o[0],l=0;l<o.length-1;l++)i=S(this,h[n+l],t,l),i===k&&(i=this._$AH[l]),a||=!R(i)||i!==this._$AH[l],i===d?e=d:e!==d&&(e+=(i??"")+o[l+1]),this._$AH[l]=i}a&&!r&&this.j(e)}j(e){e===d?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},V=class extends N{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===d?void 0:e}},Y=class extends N{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==d)}},G=class extends N{constructor(e,t,n,r,o){super(e,t,n,r,o),this.type=5}_$AI(e,t=this){if((e=S(this,e,t,0)??d)===k)return;let n=this._$AH,r=e===d&&n!==d||e.capture!==n.capture||e.once!==n.once||e.passive!==n.passive,o=e!==d&&(n===d||r);r&&this.element.removeEventListener(this.name,this,n),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},K=class{constructor(e,t,n){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=n}get _$AU(){return this._$AM._$AU}_$AI(e){S(this,e)}};var He=Z.litHtmlPolyfillSupport;He?.(E,O),(Z.litHtmlVersions??=[]).push("3.3.3");var $e=(s,e,t)=>{let n=t?.renderBefore??e,r=n._$litPart$;if(r===void 0){let o=t?.renderBefore??null;n._$litPart$=r=new O(e.insertBefore(H(),o),o,void 0,t??{})}return r._$AI(s),r};function ge(s){return(document.documentElement.dataset.base??"")+s}function fe(s,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),n=new Intl.NumberFormat(e,{maximumFractionDigits:3}),r=i=>`${t.format(i/1e3)} ms`,o=i=>Ee(i,e),a={"":i=>typeof i=="string"||typeof i=="number"?String(i):void 0,ms:i=>typeof i=="number"?r(i):void 0,ballot:i=>typeof i=="number"?Re(i):void 0,list:i=>Q(i)?o(i):void 0,count:i=>Array.isArray(i)?String(i.length):void 0,timer:i=>typeof i=="string"?l(`timer.${i}`,{}):void 0,role:i=>typeof i=="string"?l(`role.${i}`,{}):void 0,rule:i=>typeof i=="string"?l(`rule.${i}.name`,{}):void 0,property:i=>typeof i=="string"?l(`property.${i}.name`,{}):void 0,smallest:i=>Array.isArray(i)&&i.every(Q)?o([...i].sort((u,c)=>u.length-c.length)[0]??[]):void 0,groups:i=>Array.isArray(i)&&i.every(Q)?i.map(u=>o(u)).join(" | "):void 0},h=(i,u)=>i.replace(/\{([\w.]+)(?::(\w+))?\}/g,(c,g,$)=>a[$??""]?.(ke(u,g))??c),l=(i,u)=>{let c=s[i];if(c===void 0)return;if(typeof c=="string")return h(c,u);let g=u.n;return h(g===1?c.one:c.other,u)};return{t:(i,u={})=>l(i,u)??i,first:(i,u)=>{let c=i.find(g=>s[g]!==void 0);return c===void 0?void 0:l(c,u)},ms:r,number:i=>n.format(i),list:o}}function Re(s){return s===0?"0":`${Math.floor(s/10)}.${s%10}`}function ke(s,e){return e.split(".").reduce((t,n)=>typeof t=="object"&&t!==null?t[n]:void 0,s)}function Ee(s,e){if(e.startsWith("zh"))return s.join("、");let t=s.at(-1);return t===void 0?"":s.length===1?t:`${s.slice(0,-1).join(", ")} and ${t}`}function Q(s){return Array.isArray(s)&&s.every(e=>typeof e=="string")}function ye(s){return s<999.5?`${Math.round(s)} ms`:s<12e4?`${Number((s/1e3).toFixed(1))} s`:s<72e5?`${Math.round(s/6e4)} min`:`${Number((s/36e5).toFixed(1))} h`}var Ae={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},D=24,[X,Oe]=[.25,5];function be(s,e){return e.first([`role.${s}`,`ui.trace.logs.state.${s}`],{})??s}function ee({state:s,term:e},t){let n=be(s,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:n,term:e}):n}function xe(s,e,t,n){let r=Ae[s.state],o=D/2;if(r===0)return L`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let a=s.state==="leader"&&s.term!==void 0&&t>=Oe;return L`
    <rect class=${s.state} x="${e}%" width="${Math.max(X,t)}%" y=${o-r/2} height=${r}>
      <title>${ee(s,n)}</title>
    </rect>
    ${a?L`<text x="${e+t/2}%" y=${o+4}>${s.term}</text>`:d}
  `}function Le({spans:s},e,t,n){let r=h=>100*(Math.min(t,Math.max(e,h))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...s],a=new Map;return o.flatMap((h,l)=>{let i=o[l+1]?.at??1/0,[u,c]=[r(h.at),r(i)];return i<=e||h.at>t||c<=(a.get(h.state)??-1)?[]:(a.set(h.state,Math.max(c,u+X)),[xe(h,Math.min(u,100-X),c-u,n)])})}function te(s,[e,t],n,r){let o=r===void 0?void 0:100*(r-e)/(t-e),a=o===void 0?d:L`<line class="mark" x1="${o}%" x2="${o}%" y1="0" y2=${D} />`,h=n.t("ui.trace.logs.timeline",{duration:ye(t-e)}),l=i=>p`
    <span>${i.name}</span><svg height=${D}>${Le(i,e,t,n)}${a}</svg>
  `;return p`<div class="lanes" role="img" aria-label=${h}>${s.map(l)}<small>${h}</small></div>`}function _e(s){let e=t=>p`
    <li><svg width="24" height=${D} aria-hidden="true">${xe({state:t,term:void 0},2,96,s)}</svg>
      ${be(t,s)}</li>
  `;return p`<ul class="key">${Object.keys(Ae).map(e)}</ul>`}var ve=s=>s.charAt(0).toUpperCase()+s.slice(1);function Te({aliases:s,headline:e,finding:t,opening:n},{first:r,t:o}){let a=new Map(s.map(({label:$,code:m,fields:y})=>[$,r([`ui.trace.logs.alias.${m}`],y)??$])),h=$=>Array.isArray($)?$.map(h):a.get($)??$,l=($,m)=>{let y=Object.entries(m).map(([_,I])=>[_,_==="text"?I:h(I)]),A=r([$],Object.fromEntries(y)),P=A?.includes("“")?A.indexOf("“"):1/0,F=A?.slice(P)??"";A=A?.slice(0,P).replace(new RegExp("(\\p{Script=Han}) (?=\\p{Script=Han})","gu"),"$1");for(let _ of a.values())A=A&&`. ${A}`.split(`. ${_}`).join(`. ${ve(_)}`).slice(2);return A&&A+F},i=t===null?l(`ui.trace.logs.headline.${e.code}`,e.fields):l(`ui.trace.logs.${t.group}.${t.code}`,t.fields),u=t?.tally,c=u?o(`ui.trace.logs.headline.${u.code}`,{...u.fields,text:i}):i,g=n.map(({code:$,fields:m})=>l(`ui.trace.logs.ending.${$}`,m)).join(" ").replace(/。 /g,"。");return{say:l,name:$=>ve(a.get($)??"")||$,headline:g||c,history:g===""?void 0:c}}var[U,ne]=[100,60],Pe=120,se=class{#d;#e;#a;#l;#t;#c="";#s=U;#n=new Set;#u=new Map;constructor(e,t,n){this.#d=e,this.#e=fe(t,document.documentElement.lang),this.#a=n}show(e,t){[this.#l,this.#c,this.#s]=[e,t,U],this.#t=Te(e,this.#e),this.#n.clear(),this.#u.clear();let n=e.clusters[0]?.changes??[],o=n.find(({cause:a})=>a.fields===e.finding?.fields)??n.find(({from:a})=>a!==null)??n[0];o!==void 0&&this.#n.add(o),this.#r()}#r(){if(this.#l===void 0)return;let{outcome:e,clusters:t,replay:n,next:r}=this.#l,{headline:o="",history:a,say:h}=this.#t,{t:l}=this.#e,i=({target:g})=>{let $=g,m=[...$.files??[]];$.value="",m.length>0&&this.#a.open(m)},u=g=>p`
      <button class="chip primary" type="button" @click=${()=>this.#a.replay(g)}>
        ${l("ui.trace.logs.replay")}
      </button>
    `,c=p`
      <div class="top">
        <h1 tabindex="-1" data-outcome=${e} ?data-long=${o.length>Pe}>${o}</h1>
        ${n===void 0?d:u(n)}
        <label class="chip">
          <input class="unseen" type="file" multiple @change=${i} />${l("ui.trace.logs.others")}
        </label>
      </div>
      ${a===void 0?d:p`<p class="history">${a}</p>`}
      ${r===null?d:p`<p class="next-log">${h(`ui.trace.logs.next.${r.code}`,r.fields)}</p>`}
      ${this.#c===""?d:p`<p class="files">${this.#c}</p>`}
      ${t.map(g=>this.#$(g))}
    `;$e(c,this.#d)}#h(e){return e.map(t=>({...t,name:this.#t.name(t.name)}))}#$(e){let{system:t,id:n,servers:r,ending:o,changes:a,rivals:h,warnings:l,limits:i,lines:u}=e,{t:c}=this.#e,{say:g}=this.#t,[$=0,m=0]=[u[0]?.at,u.at(-1)?.at],y=i.find(({code:f})=>f==="unconnected"),A=a.length-this.#s,P=()=>{this.#s+=U,this.#r()},F=({term:f,evidence:b})=>p`
      <h3 class="rivals">${c("ui.trace.logs.headline.twoLeaders",{term:f,servers:b.map(M=>M.server)})}</h3>
      ${this.#o(b)}
    `,_=({code:f,fields:b,example:M,evidence:Se})=>p`
      <li data-warning=${f}>
        <details>
          <summary>${g(`ui.trace.logs.warning.${f}`,b)}</summary>
          <div class="body">${B(g(`ui.trace.logs.hint.${f}`,b))}${this.#m(M)}${this.#o(Se)}</div>
        </details>
      </li>
    `,I=({code:f,fields:b,evidence:M})=>p`
      <li data-ending=${f}>
        <details>
          <summary>${g(`ui.trace.logs.ending.${f}`,b)}</summary>
          <div class="body">${B(g(`ui.trace.logs.check.${f}`,b))}${this.#o(M)}</div>
        </details>
      </li>
    `;return p`
      <section>
        <h2>${c("ui.trace.logs.cluster",{system:t})} ${n===null?d:p`<code>${n}</code>`}</h2>
        ${B(y&&g(`ui.trace.logs.limit.${y.code}`,y.fields))}
        <ul class="servers" aria-label=${c("ui.trace.logs.servers")}>${r.map(f=>this.#g(f))}</ul>
        ${r.every(({hasLog:f})=>f)?d:p`<p class="add">${c("ui.trace.logs.add")}</p>`}
        ${m>$?[te(this.#h(r),[$,m+(m-$)/50],this.#e),_e(this.#e)]:d}
        ${h.slice(0,U).map(F)}
        ${o.length===0?d:p`<h3>${c("ui.trace.logs.end")}</h3><ul class="changes">${o.map(I)}</ul>`}
        ${a.length===0?d:p`<h3>${c(a.some(f=>f.from!==null)?"ui.trace.logs.why":"ui.trace.logs.elections")}</h3>`}
        <ol class="changes">${a.slice(0,this.#s).map(f=>this.#f(f,e))}</ol>
        ${A>0?this.#i(c("ui.trace.logs.more",{n:A}),P):d}
        ${l.length===0?d:p`<h3>${c("ui.trace.logs.warnings")}</h3><ul class="changes">${l.map(_)}</ul>`}
        <h3>${c("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${i.filter(f=>f!==y).map(({code:f,fields:b})=>p`<li>${g(`ui.trace.logs.limit.${f}`,b)}</li>`)}
        </ul>
      </section>
    `}#i(e,t){return p`<button class="chip small" type="button" @click=${t}>${e}</button>`}#g(e){let{id:t,name:n,state:r,term:o,hasLog:a,lastTime:h}=e,{t:l}=this.#e;return p`
      <li data-server=${n} data-role=${r} data-term=${o??d} class=${a?"":"missing"}>
        <b>${this.#t.name(n)}</b> ${t===n?d:p`<code>${t}</code>`}
        <span>${l("ui.trace.logs.last",{state:ee(e,this.#e)})}</span>
        ${h===""?d:p`<span>${l("ui.trace.logs.lastTime",{time:h})}</span>`}
        ${a?d:p`<span>${l("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#f(e,t){let{title:n,time:r,cause:o}=e,{t:a}=this.#e,{say:h}=this.#t,l=({target:u})=>{u.open?this.#n.add(e):this.#n.delete(e),this.#r()},i=this.#n.has(e);return p`
      <li data-cause=${o.code}>
        <details .open=${i} @toggle=${l}>
          <summary>
            <span class="when">${e.reported&&r!==""?a("ui.trace.logs.by",{time:r}):r}</span>
            <b>${h(`ui.trace.logs.title.${n.code}`,n.fields)}</b>
            ${e.term===null?d:p`<span class="when">${a("ui.ring.term",{term:e.term})}</span>`}
            <span class="cause">${h(`ui.trace.logs.cause.${o.code}`,o.fields)}</span>
          </summary>
          ${i?this.#y(e,t):d}
        </details>
      </li>
    `}#y(e,t){let{cause:n,example:r,notes:o,evidence:a,at:h}=e,{t:l}=this.#e,{say:i}=this.#t,u=i(`ui.trace.logs.advice.${n.code}`,n.fields),[c=h,g=h]=[a[0]?.at,a.at(-1)?.at],$=Math.max(1500,(g-c)/5);return p`
      <div class="body">
        ${B(u)}
        ${o.length===0?d:p`<ul>${o.map(({code:m,fields:y})=>p`<li>${i(`ui.trace.logs.note.${m}`,y)}</li>`)}</ul>`}
        ${this.#m(r)}
        <h4>${l("ui.trace.logs.evidence")}</h4>
        ${this.#o(a)}
        ${e.time===""?d:te(this.#h(t.servers),[c-$,g+$],this.#e,h)}
        ${this.#A(e,t)}
      </div>
    `}#m(e){if(e===null)return d;let t=this.#e.first([`ui.trace.logs.example.${e.code}`],{});return p`<p><a href=${ge(e.path)} target="_blank">${t}</a></p>`}#p({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#o(e){let t=n=>p`
      <li><span><b>${this.#t.name(n.server)}</b> ${we(n)} · ${this.#p(n)}</span> <samp>${n.text}</samp></li>
    `;return p`<ol class="evidence">${e.map(t)}</ol>`}#A(e,{lines:t,servers:n}){let{t:r}=this.#e,o=this.#u.get(e),a=(m,y)=>()=>{this.#u.set(e,[Math.max(0,m),Math.min(t.length,y)]),this.#r()},h=new Set(e.evidence.map(m=>`${m.file}:${m.line}`)),l=({file:m,line:y})=>h.has(`${m}:${y}`);if(o===void 0)return this.#i(r("ui.trace.logs.context"),()=>{let m=Math.max(0,t.findIndex(l)-5);a(m,m+ne)()});let[i,u]=o,c=n.filter(({hasLog:m})=>m).map(({name:m})=>m),g=m=>p`
      <tr class=${l(m)?"cited":""}>
        <th scope="row" title=${this.#p(m)}>${we(m)||m.line}</th>
        ${c.map(y=>p`<td>${y===m.server?m.text:d}</td>`)}
      </tr>
    `,$=t.length-u;return p`
      ${i===0?d:this.#i(r("ui.trace.output.earlier",{n:i}),a(i-ne,u))}
      <div class="columns" role="group" aria-label=${r("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${r("ui.trace.logs.time")}</th>${c.map(m=>p`<th scope="col">${this.#t.name(m)}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(i,u).map(g)}</tbody>
        </table>
      </div>
      ${$===0?d:this.#i(r("ui.trace.output.later",{n:$}),a(i,u+ne))}
    `}},we=({time:s})=>s.slice(s.indexOf(" ")+1);function B(s){return s===void 0?d:p`<p>${s}</p>`}function Ie(s,e){return s.replay!==void 0?!1:s.clusters.some(t=>e.clusters.some(n=>{if(t.id!==null&&n.id!==null)return t.id===n.id;let r=new Set(t.servers.map(({id:o})=>o));return t.system===n.system&&n.servers.some(({id:o})=>r.has(o))}))}async function tt(s,e){let t=new Worker(s);try{return await new Promise((n,r)=>{t.onmessage=({data:o})=>n(o),t.onerror=r,t.postMessage(e)})}finally{t.terminate()}}export{se as LogReport,Ie as isSameCluster,tt as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
