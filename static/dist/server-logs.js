var V=globalThis,ee=r=>r,L=V.trustedTypes,te=L?L.createPolicy("lit-html",{createHTML:r=>r}):void 0,ae="$lit$",b=`lit$${Math.random().toFixed(9).slice(2)}$`,le="?"+b,we=`<${le}>`,w=document,M=()=>w.createComment(""),C=r=>r===null||typeof r!="object"&&typeof r!="function",Y=Array.isArray,Te=r=>Y(r)||typeof r?.[Symbol.iterator]=="function",D=`[ 	
\f\r]`,N=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,ne=/-->/g,se=/>/g,_=RegExp(`>|${D}(?:([^\\s"'>=/]+)(${D}*=${D}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),re=/'/g,ie=/"/g,ce=/^(?:script|style|textarea|title)$/i,G=r=>(e,...t)=>({_$litType$:r,strings:e,values:t}),m=G(1),E=G(2),Le=G(3),H=Symbol.for("lit-noChange"),h=Symbol.for("lit-nothing"),oe=new WeakMap,v=w.createTreeWalker(w,129);function ue(r,e){if(!Y(r)||!r.hasOwnProperty("raw"))throw Error("invalid template strings array");return te!==void 0?te.createHTML(e):e}var Se=(r,e)=>{let t=r.length-1,n=[],s,o=e===2?"<svg>":e===3?"<math>":"",l=N;for(let d=0;d<t;d++){let c=r[d],i,a,u=-1,g=0;for(;g<c.length&&(l.lastIndex=g,a=l.exec(c),a!==null);)g=l.lastIndex,l===N?a[1]==="!--"?l=ne:a[1]!==void 0?l=se:a[2]!==void 0?(ce.test(a[2])&&(s=RegExp("</"+a[2],"g")),l=_):a[3]!==void 0&&(l=_):l===_?a[0]===">"?(l=s??N,u=-1):a[1]===void 0?u=-2:(u=l.lastIndex-a[2].length,i=a[1],l=a[3]===void 0?_:a[3]==='"'?ie:re):l===ie||l===re?l=_:l===ne||l===se?l=N:(l=_,s=void 0);let $=l===_&&r[d+1].startsWith("/>")?" ":"";o+=l===N?c+we:u>=0?(n.push(i),c.slice(0,u)+ae+c.slice(u)+b+$):c+b+(u===-2?d:$)}return[ue(r,o+(r[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),n]},R=class r{constructor({strings:e,_$litType$:t},n){let s;this.parts=[];let o=0,l=0,d=e.length-1,c=this.parts,[i,a]=Se(e,t);if(this.el=r.createElement(i,n),v.currentNode=this.el.content,t===2||t===3){let u=this.el.content.firstChild;u.replaceWith(...u.childNodes)}for(;(s=v.nextNode())!==null&&c.length<d;){if(s.nodeType===1){if(s.hasAttributes())for(let u of s.getAttributeNames())if(u.endsWith(ae)){let g=a[l++],$=s.getAttribute(u).split(b),p=/([.?@])?(.*)/.exec(g);c.push({type:1,index:o,name:p[2],strings:$,ctor:p[1]==="."?B:p[1]==="?"?F:p[1]==="@"?W:S}),s.removeAttribute(u)}else u.startsWith(b)&&(c.push({type:6,index:o}),s.removeAttribute(u));if(ce.test(s.tagName)){let u=s.textContent.split(b),g=u.length-1;if(g>0){s.textContent=L?L.emptyScript:"";for(let $=0;$<g;$++)s.append(u[$],M()),v.nextNode(),c.push({type:2,index:++o});s.append(u[g],M())}}}else if(s.nodeType===8)if(s.data===le)c.push({type:2,index:o});else{let u=-1;for(;(u=s.data.indexOf(b,u+1))!==-1;)c.push({type:7,index:o}),u+=b.length-1}o++}}static createElement(e,t){let n=w.createElement("template");return n.innerHTML=e,n}};function T(r,e,t=r,n){if(e===H)return e;let s=n!==void 0?t._$Co?.[n]:t._$Cl,o=C(e)?void 0:e._$litDirective$;return s?.constructor!==o&&(s?._$AO?.(!1),o===void 0?s=void 0:(s=new o(r),s._$AT(r,t,n)),n!==void 0?(t._$Co??=[])[n]=s:t._$Cl=s),s!==void 0&&(e=T(r,s._$AS(r,e.values),s,n)),e}var U=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:n}=this._$AD,s=(e?.creationScope??w).importNode(t,!0);v.currentNode=s;let o=v.nextNode(),l=0,d=0,c=n[0];for(;c!==void 0;){if(l===c.index){let i;c.type===2?i=new k(o,o.nextSibling,this,e):c.type===1?i=new c.ctor(o,c.name,c.strings,this,e):c.type===6&&(i=new z(o,this,e)),this._$AV.push(i),c=n[++d]}l!==c?.index&&(o=v.nextNode(),l++)}return v.currentNode=w,s}p(e){let t=0;for(let n of this._$AV)n!==void 0&&(n.strings!==void 0?(n._$AI(e,n,t),t+=n.strings.length-2):n._$AI(e[t])),t++}},k=class r{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,n,s){this.type=2,this._$AH=h,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=n,this.options=s,this._$Cv=s?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=T(this,e,t),C(e)?e===h||e==null||e===""?(this._$AH!==h&&this._$AR(),this._$AH=h):e!==this._$AH&&e!==H&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):Te(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==h&&C(this._$AH)?this._$AA.nextSibling.data=e:this.T(w.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:n}=e,s=typeof n=="number"?this._$AC(e):(n.el===void 0&&(n.el=R.createElement(ue(n.h,n.h[0]),this.options)),n);if(this._$AH?._$AD===s)this._$AH.p(t);else{let o=new U(s,this),l=o.u(this.options);o.p(t),this.T(l),this._$AH=o}}_$AC(e){let t=oe.get(e.strings);return t===void 0&&oe.set(e.strings,t=new R(e)),t}k(e){Y(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,n,s=0;for(let o of e)s===t.length?t.push(n=new r(this.O(M()),this.O(M()),this,this.options)):n=t[s],n._$AI(o),s++;s<t.length&&(this._$AR(n&&n._$AB.nextSibling,s),t.length=s)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let n=ee(e).nextSibling;ee(e).remove(),e=n}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},S=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,n,s,o){this.type=1,this._$AH=h,this._$AN=void 0,this.element=e,this.name=t,this._$AM=s,this.options=o,n.length>2||n[0]!==""||n[1]!==""?(this._$AH=Array(n.length-1).fill(new String),this.strings=n):this._$AH=h}_$AI(e,t=this,n,s){let o=this.strings,l=!1;if(o===void 0)e=T(this,e,t,0),l=!C(e)||e!==this._$AH&&e!==H,l&&(this._$AH=e);else{let d=e,c,i;for(e=o[0],c=0;c<o.length-1;c++)i=T(this,d[n+c],t,c),i===H&&(i=this._$AH[c]),l||=!C(i)||i!==this._$AH[c],i===h?e=h:e!==h&&(e+=(i??"")+o[c+1]),this._$AH[c]=i}l&&!s&&this.j(e)}j(e){e===h?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},B=class extends S{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===h?void 0:e}},F=class extends S{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==h)}},W=class extends S{constructor(e,t,n,s,o){super(e,t,n,s,o),this.type=5}_$AI(e,t=this){if((e=T(this,e,t,0)??h)===H)return;let n=this._$AH,s=e===h&&n!==h||e.capture!==n.capture||e.once!==n.once||e.passive!==n.passive,o=e!==h&&(n===h||s);s&&this.element.removeEventListener(this.name,this,n),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},z=class{constructor(e,t,n){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=n}get _$AU(){return this._$AM._$AU}_$AI(e){T(this,e)}};var Ne=V.litHtmlPolyfillSupport;Ne?.(R,k),(V.litHtmlVersions??=[]).push("3.3.3");var de=(r,e,t)=>{let n=t?.renderBefore??e,s=n._$litPart$;if(s===void 0){let o=t?.renderBefore??null;n._$litPart$=s=new k(e.insertBefore(M(),o),o,void 0,t??{})}return s._$AI(r),s};function he(r){return(document.documentElement.dataset.base??"")+r}function pe(r,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),n=new Intl.NumberFormat(e,{maximumFractionDigits:3}),s=i=>`${t.format(i/1e3)} ms`,o=i=>He(i,e),l={"":i=>typeof i=="string"||typeof i=="number"?String(i):void 0,ms:i=>typeof i=="number"?s(i):void 0,ballot:i=>typeof i=="number"?Me(i):void 0,list:i=>K(i)?o(i):void 0,count:i=>Array.isArray(i)?String(i.length):void 0,timer:i=>typeof i=="string"?c(`timer.${i}`,{}):void 0,role:i=>typeof i=="string"?c(`role.${i}`,{}):void 0,rule:i=>typeof i=="string"?c(`rule.${i}.name`,{}):void 0,property:i=>typeof i=="string"?c(`property.${i}.name`,{}):void 0,smallest:i=>Array.isArray(i)&&i.every(K)?o([...i].sort((a,u)=>a.length-u.length)[0]??[]):void 0,groups:i=>Array.isArray(i)&&i.every(K)?i.map(a=>o(a)).join(" | "):void 0},d=(i,a)=>i.replace(/\{([\w.]+)(?::(\w+))?\}/g,(u,g,$)=>l[$??""]?.(Ce(a,g))??u),c=(i,a)=>{let u=r[i];if(u===void 0)return;if(typeof u=="string")return d(u,a);let g=a.n;return d(g===1?u.one:u.other,a)};return{t:(i,a={})=>c(i,a)??i,first:(i,a)=>{let u=i.find(g=>r[g]!==void 0);return u===void 0?void 0:c(u,a)},ms:s,number:i=>n.format(i),list:o}}function Me(r){return r===0?"0":`${Math.floor(r/10)}.${r%10}`}function Ce(r,e){return e.split(".").reduce((t,n)=>typeof t=="object"&&t!==null?t[n]:void 0,r)}function He(r,e){if(e.startsWith("zh"))return r.join("、");let t=r.at(-1);return t===void 0?"":r.length===1?t:`${r.slice(0,-1).join(", ")} and ${t}`}function K(r){return Array.isArray(r)&&r.every(e=>typeof e=="string")}function me(r){return r<999.5?`${Math.round(r)} ms`:r<12e4?`${Number((r/1e3).toFixed(1))} s`:r<72e5?`${Math.round(r/6e4)} min`:`${Number((r/36e5).toFixed(1))} h`}var $e={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},P=24,[Z,Re]=[.25,5];function ge(r,e){return e.first([`role.${r}`,`ui.trace.logs.state.${r}`],{})??r}function q({state:r,term:e},t){let n=ge(r,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:n,term:e}):n}function fe(r,e,t,n){let s=$e[r.state],o=P/2;if(s===0)return E`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let l=r.state==="leader"&&r.term!==void 0&&t>=Re;return E`
    <rect class=${r.state} x="${e}%" width="${Math.max(Z,t)}%" y=${o-s/2} height=${s}>
      <title>${q(r,n)}</title>
    </rect>
    ${l?E`<text x="${e+t/2}%" y=${o+4}>${r.term}</text>`:h}
  `}function ke({spans:r},e,t,n){let s=d=>100*(Math.min(t,Math.max(e,d))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...r],l=new Map;return o.flatMap((d,c)=>{let i=o[c+1]?.at??1/0,[a,u]=[s(d.at),s(i)];return i<=e||d.at>t||u<=(l.get(d.state)??-1)?[]:(l.set(d.state,Math.max(u,a+Z)),[fe(d,Math.min(a,100-Z),u-a,n)])})}function J(r,[e,t],n,s){let o=s===void 0?void 0:100*(s-e)/(t-e),l=o===void 0?h:E`<line class="mark" x1="${o}%" x2="${o}%" y1="0" y2=${P} />`,d=n.t("ui.trace.logs.timeline",{duration:me(t-e)}),c=i=>m`
    <span>${i.name}</span><svg height=${P}>${ke(i,e,t,n)}${l}</svg>
  `;return m`<div class="lanes" role="img" aria-label=${d}>${r.map(c)}<small>${d}</small></div>`}function ye(r){let e=t=>m`
    <li><svg width="24" height=${P} aria-hidden="true">${fe({state:t,term:void 0},2,96,r)}</svg>
      ${ge(t,r)}</li>
  `;return m`<ul class="key">${Object.keys($e).map(e)}</ul>`}var Ae=r=>r.charAt(0).toUpperCase()+r.slice(1);function be({aliases:r,headline:e,finding:t},{first:n,t:s}){let o=new Map(r.map(({label:a,code:u,fields:g})=>[a,n([`ui.trace.logs.alias.${u}`],g)??a])),l=a=>Array.isArray(a)?a.map(l):o.get(a)??a,d=(a,u)=>{let g=Object.entries(u).map(([A,O])=>[A,A==="text"?O:l(O)]),$=n([a],Object.fromEntries(g)),p=$?.includes("“")?$.indexOf("“"):1/0,y=$?.slice(p)??"";$=$?.slice(0,p).replace(new RegExp("(\\p{Script=Han}) (?=\\p{Script=Han})","gu"),"$1");for(let A of o.values())$=$&&`. ${$}`.split(`. ${A}`).join(`. ${Ae(A)}`).slice(2);return $&&$+y},c=t===null?d(`ui.trace.logs.headline.${e.code}`,e.fields):d(`ui.trace.logs.${t.group}.${t.code}`,t.fields),i=Number(e.fields.n);return{say:d,name:a=>Ae(o.get(a)??"")||a,headline:t!==null&&i>1?s("ui.trace.logs.headline.including",{n:i,text:c}):c}}var[I,Q]=[100,60],Ee=120,X=class{#d;#e;#o;#a;#t;#l="";#s=I;#n=new Set;#c=new Map;constructor(e,t,n){this.#d=e,this.#e=pe(t,document.documentElement.lang),this.#o=n}show(e,t){[this.#a,this.#l,this.#s]=[e,t,I],this.#t=be(e,this.#e),this.#n.clear(),this.#c.clear();let n=e.clusters[0]?.changes??[],o=n.find(({cause:l})=>l.fields===e.finding?.fields)??n.find(({from:l})=>l!==null)??n[0];o!==void 0&&this.#n.add(o),this.#r()}#r(){if(this.#a===void 0)return;let{outcome:e,clusters:t,replay:n,next:s}=this.#a,{headline:o="",say:l}=this.#t,{t:d}=this.#e,c=({target:u})=>{let g=u,$=[...g.files??[]];g.value="",$.length>0&&this.#o.open($)},i=u=>m`
      <button class="chip primary" type="button" @click=${()=>this.#o.replay(u)}>
        ${d("ui.trace.logs.replay")}
      </button>
    `,a=m`
      <div class="top">
        <h1 tabindex="-1" data-outcome=${e} ?data-long=${o.length>Ee}>${o}</h1>
        ${n===void 0?h:i(n)}
        <label class="chip">
          <input class="unseen" type="file" multiple @change=${c} />${d("ui.trace.logs.others")}
        </label>
      </div>
      ${s===null?h:m`<p class="next-log">${l(`ui.trace.logs.next.${s.code}`,s.fields)}</p>`}
      ${this.#l===""?h:m`<p class="files">${this.#l}</p>`}
      ${t.map(u=>this.#$(u))}
    `;de(a,this.#d)}#h(e){return e.map(t=>({...t,name:this.#t.name(t.name)}))}#$(e){let{system:t,id:n,servers:s,changes:o,rivals:l,warnings:d,limits:c,lines:i}=e,{t:a}=this.#e,{say:u}=this.#t,[g=0,$=0]=[i[0]?.at,i.at(-1)?.at],p=o.length-this.#s,y=()=>{this.#s+=I,this.#r()},A=({term:f,evidence:x})=>m`
      <h3 class="rivals">${a("ui.trace.logs.headline.twoLeaders",{term:f,servers:x.map(j=>j.server)})}</h3>
      ${this.#u(x)}
    `,O=({code:f,fields:x,example:j,evidence:ve})=>m`
      <li data-warning=${f}>
        <details>
          <summary>${u(`ui.trace.logs.warning.${f}`,x)}</summary>
          <div class="body">${_e(u(`ui.trace.logs.hint.${f}`,x))}${this.#p(j)}${this.#u(ve)}</div>
        </details>
      </li>
    `;return m`
      <section>
        <h2>${a("ui.trace.logs.cluster",{system:t})} ${n===null?h:m`<code>${n}</code>`}</h2>
        <ul class="servers" aria-label=${a("ui.trace.logs.servers")}>${s.map(f=>this.#g(f))}</ul>
        ${s.every(({hasLog:f})=>f)?h:m`<p class="add">${a("ui.trace.logs.add")}</p>`}
        ${$>g?[J(this.#h(s),[g,$+($-g)/50],this.#e),ye(this.#e)]:h}
        ${l.slice(0,I).map(A)}
        ${o.length===0?h:m`<h3>${a(o.some(f=>f.from!==null)?"ui.trace.logs.why":"ui.trace.logs.elections")}</h3>`}
        <ol class="changes">${o.slice(0,this.#s).map(f=>this.#f(f,e))}</ol>
        ${p>0?this.#i(a("ui.trace.logs.more",{n:p}),y):h}
        ${d.length===0?h:m`<h3>${a("ui.trace.logs.warnings")}</h3><ul class="changes">${d.map(O)}</ul>`}
        <h3>${a("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${c.map(({code:f,fields:x})=>m`<li>${u(`ui.trace.logs.limit.${f}`,x)}</li>`)}
        </ul>
      </section>
    `}#i(e,t){return m`<button class="chip small" type="button" @click=${t}>${e}</button>`}#g(e){let{id:t,name:n,state:s,term:o,hasLog:l}=e,{t:d}=this.#e;return m`
      <li data-server=${n} data-role=${s} data-term=${o??h} class=${l?"":"missing"}>
        <b>${this.#t.name(n)}</b> ${t===n?h:m`<code>${t}</code>`}
        <span>${d("ui.trace.logs.last",{state:q(e,this.#e)})}</span>
        ${l?h:m`<span>${d("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#f(e,t){let{title:n,time:s,cause:o}=e,{t:l}=this.#e,{say:d}=this.#t,c=({target:a})=>{a.open?this.#n.add(e):this.#n.delete(e),this.#r()},i=this.#n.has(e);return m`
      <li data-cause=${o.code}>
        <details .open=${i} @toggle=${c}>
          <summary>
            <span class="when">${e.reported&&s!==""?l("ui.trace.logs.by",{time:s}):s}</span>
            <b>${d(`ui.trace.logs.title.${n.code}`,n.fields)}</b>
            ${e.term===null?h:m`<span class="when">${l("ui.ring.term",{term:e.term})}</span>`}
            <span class="cause">${d(`ui.trace.logs.cause.${o.code}`,o.fields)}</span>
          </summary>
          ${i?this.#y(e,t):h}
        </details>
      </li>
    `}#y(e,t){let{cause:n,certainty:s,example:o,notes:l,evidence:d,at:c}=e,{t:i}=this.#e,{say:a}=this.#t,u=a(`ui.trace.logs.advice.${n.code}`,n.fields),[g=c,$=c]=[d[0]?.at,d.at(-1)?.at],p=Math.max(1500,($-g)/5);return m`
      <div class="body">
        <p data-certainty=${s.code}>${a(`ui.trace.logs.certainty.${s.code}`,s.fields)}</p>
        ${_e(u)}
        ${l.length===0?h:m`<ul>${l.map(({code:y,fields:A})=>m`<li>${a(`ui.trace.logs.note.${y}`,A)}</li>`)}</ul>`}
        ${this.#p(o)}
        <h4>${i("ui.trace.logs.evidence")}</h4>
        ${this.#u(d)}
        ${e.time===""?h:J(this.#h(t.servers),[g-p,$+p],this.#e,c)}
        ${this.#A(e,t)}
      </div>
    `}#p(e){if(e===null)return h;let t=this.#e.first([`ui.trace.logs.example.${e.code}`],{});return m`<p><a href=${he(e.path)} target="_blank">${t}</a></p>`}#m({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#u(e){let t=n=>m`
      <li><span><b>${this.#t.name(n.server)}</b> ${xe(n)} · ${this.#m(n)}</span> <samp>${n.text}</samp></li>
    `;return m`<ol class="evidence">${e.map(t)}</ol>`}#A(e,{lines:t,servers:n}){let{t:s}=this.#e,o=this.#c.get(e),l=(p,y)=>()=>{this.#c.set(e,[Math.max(0,p),Math.min(t.length,y)]),this.#r()},d=new Set(e.evidence.map(p=>`${p.file}:${p.line}`)),c=({file:p,line:y})=>d.has(`${p}:${y}`);if(o===void 0)return this.#i(s("ui.trace.logs.context"),()=>{let p=Math.max(0,t.findIndex(c)-5);l(p,p+Q)()});let[i,a]=o,u=n.filter(({hasLog:p})=>p).map(({name:p})=>p),g=p=>m`
      <tr class=${c(p)?"cited":""}>
        <th scope="row" title=${this.#m(p)}>${xe(p)||p.line}</th>
        ${u.map(y=>m`<td>${y===p.server?p.text:h}</td>`)}
      </tr>
    `,$=t.length-a;return m`
      ${i===0?h:this.#i(s("ui.trace.output.earlier",{n:i}),l(i-Q,a))}
      <div class="columns" role="group" aria-label=${s("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${s("ui.trace.logs.time")}</th>${u.map(p=>m`<th scope="col">${this.#t.name(p)}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(i,a).map(g)}</tbody>
        </table>
      </div>
      ${$===0?h:this.#i(s("ui.trace.output.later",{n:$}),l(i,a+Q))}
    `}},xe=({time:r})=>r.slice(r.indexOf(" ")+1);function _e(r){return r===void 0?h:m`<p>${r}</p>`}function Oe(r,e){return r.replay!==void 0?!1:r.clusters.some(t=>e.clusters.some(n=>{if(t.id!==null&&n.id!==null)return t.id===n.id;let s=new Set(t.servers.map(({id:o})=>o));return t.system===n.system&&n.servers.some(({id:o})=>s.has(o))}))}async function Qe(r,e){let t=new Worker(r);try{return await new Promise((n,s)=>{t.onmessage=({data:o})=>n(o),t.onerror=s,t.postMessage(e)})}finally{t.terminate()}}export{X as LogReport,Oe as isSameCluster,Qe as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
