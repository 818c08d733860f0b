var te=globalThis,de=s=>s,z=te.trustedTypes,he=z?z.createPolicy("lit-html",{createHTML:s=>s}):void 0,ye="$lit$",w=`lit$${Math.random().toFixed(9).slice(2)}$`,Ae="?"+w,Pe=`<${Ae}>`,C=document,I=()=>C.createComment(""),j=s=>s===null||typeof s!="object"&&typeof s!="function",ne=Array.isArray,Le=s=>ne(s)||typeof s?.[Symbol.iterator]=="function",Z=`[ 	
\f\r]`,L=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,me=/-->/g,pe=/>/g,M=RegExp(`>|${Z}(?:([^\\s"'>=/]+)(${Z}*=${Z}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),ge=/'/g,$e=/"/g,be=/^(?:script|style|textarea|title)$/i,se=s=>(e,...t)=>({_$litType$:s,strings:e,values:t}),p=se(1),k=se(2),Ye=se(3),D=Symbol.for("lit-noChange"),d=Symbol.for("lit-nothing"),fe=new WeakMap,N=C.createTreeWalker(C,129);function xe(s,e){if(!ne(s)||!s.hasOwnProperty("raw"))throw Error("invalid template strings array");return he!==void 0?he.createHTML(e):e}var Ie=(s,e)=>{let t=s.length-1,n=[],r,o=e===2?"<svg>":e===3?"<math>":"",a=L;for(let h=0;h<t;h++){let l=s[h],i,u,c=-1,m=0;for(;m<l.length&&(a.lastIndex=m,u=a.exec(l),u!==null);)m=a.lastIndex,a===L?u[1]==="!--"?a=me:u[1]!==void 0?a=pe:u[2]!==void 0?(be.test(u[2])&&(r=RegExp("</"+u[2],"g")),a=M):u[3]!==void 0&&(a=M):a===M?u[0]===">"?(a=r??L,c=-1):u[1]===void 0?c=-2:(c=a.lastIndex-u[2].length,i=u[1],a=u[3]===void 0?M:u[3]==='"'?$e:ge):a===$e||a===ge?a=M:a===me||a===pe?a=L:(a=M,r=void 0);let f=a===M&&s[h+1].startsWith("/>")?" ":"";o+=a===L?l+Pe:c>=0?(n.push(i),l.slice(0,c)+ye+l.slice(c)+w+f):l+w+(c===-2?h:f)}return[xe(s,o+(s[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),n]},B=class s{constructor({strings:e,_$litType$:t},n){let r;this.parts=[];let o=0,a=0,h=e.length-1,l=this.parts,[i,u]=Ie(e,t);if(this.el=s.createElement(i,n),N.currentNode=this.el.content,t===2||t===3){let c=this.el.content.firstChild;c.replaceWith(...c.childNodes)}for(;(r=N.nextNode())!==null&&l.length<h;){if(r.nodeType===1){if(r.hasAttributes())for(let c of r.getAttributeNames())if(c.endsWith(ye)){let m=u[a++],f=r.getAttribute(c).split(w),g=/([.?@])?(.*)/.exec(m);l.push({type:1,index:o,name:g[2],strings:f,ctor:g[1]==="."?J:g[1]==="?"?Q:g[1]==="@"?X:H}),r.removeAttribute(c)}else c.startsWith(w)&&(l.push({type:6,index:o}),r.removeAttribute(c));if(be.test(r.tagName)){let c=r.textContent.split(w),m=c.length-1;if(m>0){r.textContent=z?z.emptyScript:"";for(let f=0;f<m;f++)r.append(c[f],I()),N.nextNode(),l.push({type:2,index:++o});r.append(c[m],I())}}}else if(r.nodeType===8)if(r.data===Ae)l.push({type:2,index:o});else{let c=-1;for(;(c=r.data.indexOf(w,c+1))!==-1;)l.push({type:7,index:o}),c+=w.length-1}o++}}static createElement(e,t){let n=C.createElement("template");return n.innerHTML=e,n}};function R(s,e,t=s,n){if(e===D)return e;let r=n!==void 0?t._$Co?.[n]:t._$Cl,o=j(e)?void 0:e._$litDirective$;return r?.constructor!==o&&(r?._$AO?.(!1),o===void 0?r=void 0:(r=new o(s),r._$AT(s,t,n)),n!==void 0?(t._$Co??=[])[n]=r:t._$Cl=r),r!==void 0&&(e=R(s,r._$AS(s,e.values),r,n)),e}var q=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:n}=this._$AD,r=(e?.creationScope??C).importNode(t,!0);N.currentNode=r;let o=N.nextNode(),a=0,h=0,l=n[0];for(;l!==void 0;){if(a===l.index){let i;l.type===2?i=new U(o,o.nextSibling,this,e):l.type===1?i=new l.ctor(o,l.name,l.strings,this,e):l.type===6&&(i=new ee(o,this,e)),this._$AV.push(i),l=n[++h]}a!==l?.index&&(o=N.nextNode(),a++)}return N.currentNode=C,r}p(e){let t=0;for(let n of this._$AV)n!==void 0&&(n.strings!==void 0?(n._$AI(e,n,t),t+=n.strings.length-2):n._$AI(e[t])),t++}},U=class s{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,n,r){this.type=2,this._$AH=d,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=n,this.options=r,this._$Cv=r?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=R(this,e,t),j(e)?e===d||e==null||e===""?(this._$AH!==d&&this._$AR(),this._$AH=d):e!==this._$AH&&e!==D&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):Le(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==d&&j(this._$AH)?this._$AA.nextSibling.data=e:this.T(C.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:n}=e,r=typeof n=="number"?this._$AC(e):(n.el===void 0&&(n.el=B.createElement(xe(n.h,n.h[0]),this.options)),n);if(this._$AH?._$AD===r)this._$AH.p(t);else{let o=new q(r,this),a=o.u(this.options);o.p(t),this.T(a),this._$AH=o}}_$AC(e){let t=fe.get(e.strings);return t===void 0&&fe.set(e.strings,t=new B(e)),t}k(e){ne(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,n,r=0;for(let o of e)r===t.length?t.push(n=new s(this.O(I()),this.O(I()),this,this.options)):n=t[r],n._$AI(o),r++;r<t.length&&(this._$AR(n&&n._$AB.nextSibling,r),t.length=r)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let n=de(e).nextSibling;de(e).remove(),e=n}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},H=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,n,r,o){this.type=1,this._$AH=d,this._$AN=void 0,this.element=e,this.name=t,this._$AM=r,this.options=o,n.length>2||n[0]!==""||n[1]!==""?(this._$AH=Array(n.length-1).fill(new String),this.strings=n):this._$AH=d}_$AI(e,t=this,n,r){let o=this.strings,a=!1;if(o===void 0)e=R(this,e,t,0),a=!j(e)||e!==this._$AH&&e!==D,a&&(this._$AH=e);else{let h=e,l,i;for(e=o[0],l=0;l<o.length-1;l++)i=R(this,h[n+l],t,l),i===D&&(i=this._$AH[l]),a||=!j(i)||i!==this._$AH[l],i===d?e=d:e!==d&&(e+=(i??"")+o[l+1]),this._$AH[l]=i}a&&!r&&this.j(e)}j(e){e===d?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},J=class extends H{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===d?void 0:e}},Q=class extends H{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==d)}},X=class extends H{constructor(e,t,n,r,o){super(e,t,n,r,o),this.type=5}_$AI(e,t=this){if((e=R(this,e,t,0)??d)===D)return;let n=this._$AH,r=e===d&&n!==d||e.capture!==n.capture||e.once!==n.once||e.passive!==n.passive,o=e!==d&&(n===d||r);r&&this.element.removeEventListener(this.name,this,n),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},ee=class{constructor(e,t,n){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=n}get _$AU(){return this._$AM._$AU}_$AI(e){R(this,e)}};var je=te.litHtmlPolyfillSupport;je?.(B,U),(te.litHtmlVersions??=[]).push("3.3.3");var _e=(s,e,t)=>{let n=t?.renderBefore??e,r=n._$litPart$;if(r===void 0){let o=t?.renderBefore??null;n._$litPart$=r=new U(e.insertBefore(I(),o),o,void 0,t??{})}return r._$AI(s),r};function ve(s){return(document.documentElement.dataset.base??"")+s}function Te(s,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),n=new Intl.NumberFormat(e,{maximumFractionDigits:3}),r=i=>`${t.format(i/1e3)} ms`,o=i=>Ue(i,e),a={"":i=>typeof i=="string"||typeof i=="number"?String(i):void 0,ms:i=>typeof i=="number"?r(i):void 0,ballot:i=>typeof i=="number"?De(i):void 0,list:i=>re(i)?o(i):void 0,count:i=>Array.isArray(i)?String(i.length):void 0,timer:i=>typeof i=="string"?l(`timer.${i}`,{}):void 0,role:i=>typeof i=="string"?l(`role.${i}`,{}):void 0,rule:i=>typeof i=="string"?l(`rule.${i}.name`,{}):void 0,property:i=>typeof i=="string"?l(`property.${i}.name`,{}):void 0,smallest:i=>Array.isArray(i)&&i.every(re)?o([...i].sort((u,c)=>u.length-c.length)[0]??[]):void 0,groups:i=>Array.isArray(i)&&i.every(re)?i.map(u=>o(u)).join(" | "):void 0},h=(i,u)=>i.replace(/\{([\w.]+)(?::(\w+))?\}/g,(c,m,f)=>a[f??""]?.(Be(u,m))??c),l=(i,u)=>{let c=s[i];if(c===void 0)return;if(typeof c=="string")return h(c,u);let m=u.n;return h(m===1?c.one:c.other,u)};return{t:(i,u={})=>l(i,u)??i,first:(i,u)=>{let c=i.find(m=>s[m]!==void 0);return c===void 0?void 0:l(c,u)},ms:r,number:i=>n.format(i),list:o}}function De(s){return s===0?"0":`${Math.floor(s/10)}.${s%10}`}function Be(s,e){return e.split(".").reduce((t,n)=>typeof t=="object"&&t!==null?t[n]:void 0,s)}function Ue(s,e){if(e.startsWith("zh"))return s.join("、");let t=s.at(-1);return t===void 0?"":s.length===1?t:`${s.slice(0,-1).join(", ")} and ${t}`}function re(s){return Array.isArray(s)&&s.every(e=>typeof e=="string")}function we(s){return s<999.5?`${Math.round(s)} ms`:s<12e4?`${Number((s/1e3).toFixed(1))} s`:s<72e5?`${Math.round(s/6e4)} min`:`${Number((s/36e5).toFixed(1))} h`}var Se={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},E=24,[Y,We]=[.25,5];function Me(s,e){return e.first([`role.${s}`,`ui.trace.logs.state.${s}`],{})??s}function ie({state:s,term:e},t){let n=Me(s,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:n,term:e}):n}function Ne(s,e,t,n){let r=Se[s.state],o=E/2;if(r===0)return k`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let a=s.state==="leader"&&s.term!==void 0&&t>=We;return k`
    <rect class=${s.state} x="${e}%" width="${Math.max(Y,t)}%" y=${o-r/2} height=${r}>
      <title>${ie(s,n)}</title>
    </rect>
    ${a?k`<text x="${e+t/2}%" y=${o+4}>${s.term}</text>`:d}
  `}function Fe({spans:s},e,t,n){let r=h=>100*(Math.min(t,Math.max(e,h))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...s],a=new Map;return o.flatMap((h,l)=>{let i=o[l+1]?.at??1/0,[u,c]=[r(h.at),r(i)];return i<=e||h.at>t||c<=(a.get(h.state)??-1)?[]:(a.set(h.state,Math.max(c,u+Y)),[Ne(h,Math.min(u,100-Y),c-u,n)])})}function Ce({outage:s,at:e}){if(s===null)return[];let t=Math.min(s.from,e);return[{from:t,length:Math.min(s.length,e-t)}]}function Re(s,e){return k`<rect class="outage" x="${s}%" width="${Math.max(Y,e)}%" y="0" height=${E} />`}function oe(s,[e,t],n,r,o){let a=m=>100*(m-e)/(t-e),h=r.map(m=>Re(a(m.from),a(m.from+m.length)-a(m.from))),l=o===void 0?void 0:a(o),i=l===void 0?d:k`<line class="mark" x1="${l}%" x2="${l}%" y1="0" y2=${E} />`,u=n.t("ui.trace.logs.timeline",{duration:we(t-e)}),c=m=>p`
    <span>${m.name}</span><svg height=${E}>${h}${Fe(m,e,t,n)}${i}</svg>
  `;return p`<div class="lanes" role="img" aria-label=${u}>${s.map(c)}<small>${u}</small></div>`}function He(s,e){let t=o=>p`
    <li><svg width="24" height=${E} aria-hidden="true">${Ne({state:o,term:void 0},2,96,s)}</svg>
      ${Me(o,s)}</li>
  `,n=p`
    <li><svg width="24" height=${E} aria-hidden="true">${Re(2,96)}</svg>
      ${s.t("ui.trace.logs.leaderless")}</li>
  `,r=Object.keys(Se);return p`<ul class="key">${r.map(t)}${e.length>0?n:d}</ul>`}var ke=s=>s.charAt(0).toUpperCase()+s.slice(1),ae=s=>s.filter(Boolean).join(" ").replace(/。 /g,"。")||void 0;function Ee(s,{first:e,t}){let{aliases:n,headline:r,downtime:o,leadsWithCount:a,finding:h,opening:l}=s,i=new Map(n.map(({label:y,code:T,fields:S})=>[y,e([`ui.trace.logs.alias.${T}`],S)??y])),u=y=>Array.isArray(y)?y.map(u):i.get(y)??y,c=(y,T)=>{let S=Object.entries(T).map(([_,V])=>[_,_==="text"?V:u(V)]),b=e([y],Object.fromEntries(S)),$=b?.includes("“")?b.indexOf("“"):1/0,x=b?.slice($)??"";b=b?.slice(0,$).replace(new RegExp("(\\p{Script=Han}) (?=\\p{Script=Han})","gu"),"$1");for(let _ of i.values())b=b&&`. ${b}`.split(`. ${_}`).join(`. ${ke(_)}`).slice(2);return b&&b+x},m=o===null?void 0:c(`ui.trace.logs.downtime.${o.code}`,o.fields),g=h===null||a||r.code==="changes"?ae([c(`ui.trace.logs.headline.${r.code}`,r.fields),m]):void 0,A=h===null?void 0:c(`ui.trace.logs.${h.group}.${h.code}`,h.fields),v=h?.tally,W=v?t(`ui.trace.logs.headline.${v.code}`,{...v.fields,text:A}):A,F=ae(l.map(({code:y,fields:T})=>c(`ui.trace.logs.ending.${y}`,T))),[O,...K]=(a?[g,F]:[F,g]).filter(Boolean),P=[ae(K),O&&W].filter(Boolean);return{say:c,name:y=>ke(i.get(y)??"")||y,headline:O??W,history:P.join(P[0]?.endsWith("。")?"":" ")||void 0}}var[G,le]=[100,60],Ve=120,ue=class{#d;#e;#a;#l;#t;#c="";#s=G;#n=new Set;#u=new Map;constructor(e,t,n){this.#d=e,this.#e=Te(t,document.documentElement.lang),this.#a=n}show(e,t){[this.#l,this.#c,this.#s]=[e,t,G],this.#t=Ee(e,this.#e),this.#n.clear(),this.#u.clear();let n=e.clusters[0]?.changes??[],o=n.find(({cause:a})=>a.fields===e.finding?.fields)??n.find(({from:a})=>a!==null)??n[0];o!==void 0&&this.#n.add(o),this.#r()}#r(){if(this.#l===void 0)return;let{outcome:e,clusters:t,replay:n,next:r}=this.#l,{headline:o="",history:a,say:h}=this.#t,{t:l}=this.#e,i=({target:m})=>{let f=m,g=[...f.files??[]];f.value="",g.length>0&&this.#a.open(g)},u=m=>p`
      <button class="chip primary" type="button" @click=${()=>this.#a.replay(m)}>
        ${l("ui.trace.logs.replay")}
      </button>
    `,c=p`
      <div class="top">
        <h1 tabindex="-1" data-outcome=${e} ?data-long=${o.length>Ve}>${o}</h1>
        ${n===void 0?d:u(n)}
        <label class="chip">
          <input class="unseen" type="file" multiple @change=${i} />${l("ui.trace.logs.others")}
        </label>
      </div>
      ${a===void 0?d:p`<p class="history">${a}</p>`}
      ${r===null?d:p`<p class="next-log">${h(`ui.trace.logs.next.${r.code}`,r.fields)}</p>`}
      ${t.map(m=>this.#g(m))}
      ${this.#c===""?d:p`<p class="files">${this.#c}</p>`}
    `;_e(c,this.#d)}#h(e){return e.map(t=>({...t,name:this.#t.name(t.name)}))}#g(e){let{system:t,id:n,servers:r,ending:o,changes:a,rivals:h,warnings:l,limits:i,lines:u}=e,{t:c}=this.#e,{say:m}=this.#t,[f=0,g=0]=[u[0]?.at,u.at(-1)?.at],A=i.find(({code:$})=>$==="unconnected"),v=a.length-this.#s,W=()=>{this.#s+=G,this.#r()},F=({term:$,evidence:x})=>p`
      <h3 class="rivals">${c("ui.trace.logs.headline.twoLeaders",{term:$,servers:x.map(_=>_.server)})}</h3>
      ${this.#o(x)}
    `,O=({code:$,fields:x,example:_,evidence:V})=>p`
      <li data-warning=${$}>
        <details>
          <summary>${m(`ui.trace.logs.warning.${$}`,x)}</summary>
          <div class="body">${ce(m(`ui.trace.logs.hint.${$}`,x))}${this.#m(_)}${this.#o(V)}</div>
        </details>
      </li>
    `,K=({code:$,fields:x,evidence:_})=>p`
      <li data-ending=${$}>
        <p><b>${m(`ui.trace.logs.ending.${$}`,x)}</b> ${m(`ui.trace.logs.check.${$}`,x)}</p>
        ${this.#o(_)}
      </li>
    `,P=a.flatMap(Ce),y=()=>[oe(this.#h(r),[f,g+(g-f)/50],this.#e,P),He(this.#e,P)],T=l.filter(({isUninterpreted:$})=>!$),S=l.filter(({isUninterpreted:$})=>$),b=p`
      <details class="fold" .open=${a.length===0}>
        <summary>${c("ui.trace.logs.uninterpreted",{n:S.length})}</summary>
        <ul class="changes">${S.map(O)}</ul>
      </details>
    `;return p`
      <section>
        <h2>${c("ui.trace.logs.cluster",{system:t})} ${n===null?d:p`<code>${n}</code>`}</h2>
        ${ce(A&&m(`ui.trace.logs.limit.${A.code}`,A.fields))}
        ${g>f?y():d}
        ${r.every(({hasLog:$})=>$)?d:p`<p class="add">${c("ui.trace.logs.add")}</p>`}
        ${h.slice(0,G).map(F)}
        <details class="fold" .open=${a.length===0}>
          <summary>${c("ui.trace.logs.end")}</summary>
          <ul class="servers" aria-label=${c("ui.trace.logs.servers")}>${r.map($=>this.#$($))}</ul>
          ${o.length===0?d:p`<ul class="facts">${o.map(K)}</ul>`}
        </details>
        ${a.length===0?d:p`<h3>${c(a.some($=>$.from!==null)?"ui.trace.logs.why":"ui.trace.logs.elections")}</h3>`}
        <ol class="changes">${a.slice(0,this.#s).map($=>this.#f($,e))}</ol>
        ${v>0?this.#i(c("ui.trace.logs.more",{n:v}),W):d}
        ${T.length===0?d:p`<h3>${c("ui.trace.logs.warnings")}</h3><ul class="changes">${T.map(O)}</ul>`}
        ${S.length===0?d:b}
        <h3>${c("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${i.filter($=>$!==A).map(({code:$,fields:x})=>p`<li>${m(`ui.trace.logs.limit.${$}`,x)}</li>`)}
        </ul>
      </section>
    `}#i(e,t){return p`<button class="chip small" type="button" @click=${t}>${e}</button>`}#$(e){let{id:t,name:n,state:r,term:o,hasLog:a,lastTime:h}=e,{t:l}=this.#e;return p`
      <li data-server=${n} data-role=${r} data-term=${o??d} class=${a?"":"missing"}>
        <b>${this.#t.name(n)}</b> ${t===n?d:p`<code>${t}</code>`}
        <span>${l("ui.trace.logs.last",{state:ie(e,this.#e)})}</span>
        ${h===""?d:p`<span>${l("ui.trace.logs.lastTime",{time:h})}</span>`}
        ${a?d:p`<span>${l("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#f(e,t){let{title:n,time:r,cause:o,outage:a}=e,{t:h}=this.#e,{say:l}=this.#t,i=({target:c})=>{c.open?this.#n.add(e):this.#n.delete(e),this.#r()},u=this.#n.has(e);return p`
      <li data-cause=${o.code}>
        <details .open=${u} @toggle=${i}>
          <summary>
            <span class="when">${e.reported&&r!==""?h("ui.trace.logs.by",{time:r}):r}</span>
            <b>${l(`ui.trace.logs.title.${n.code}`,n.fields)}</b>
            ${e.term===null?d:p`<span class="when">${h("ui.ring.term",{term:e.term})}</span>`}
            ${a===null?d:p`<span class="outage">${l(`ui.trace.logs.outage.${a.code}`,a.fields)}</span>`}
            <span class="cause">${l(`ui.trace.logs.cause.${o.code}`,o.fields)}</span>
          </summary>
          ${u?this.#y(e,t):d}
        </details>
      </li>
    `}#y(e,t){let{cause:n,example:r,notes:o,evidence:a,at:h,outage:l}=e,{t:i}=this.#e,{say:u}=this.#t,c=u(`ui.trace.logs.advice.${n.code}`,n.fields),[m=h,f=h]=[a[0]?.at,a.at(-1)?.at],g=Math.max(1500,(f-m)/5);return p`
      <div class="body">
        ${ce(c)}
        ${o.length===0?d:p`<ul>${o.map(({code:A,fields:v})=>p`<li>${u(`ui.trace.logs.note.${A}`,v)}</li>`)}</ul>`}
        ${this.#m(r)}
        <h4>${i("ui.trace.logs.evidence")}</h4>
        ${this.#o(a)}
        ${e.time===""?d:oe(this.#h(t.servers),[m-g,f+g],this.#e,l?[l]:[],h)}
        ${this.#A(e,t)}
      </div>
    `}#m(e){if(e===null)return d;let t=this.#e.first([`ui.trace.logs.example.${e.code}`],{});return p`<p><a href=${ve(e.path)} target="_blank">${t}</a></p>`}#p({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#o(e){let t=n=>p`
      <li><span><b>${this.#t.name(n.server)}</b> ${Oe(n)} · ${this.#p(n)}</span> <samp>${n.text}</samp></li>
    `;return p`<ol class="evidence">${e.map(t)}</ol>`}#A(e,{lines:t,servers:n}){let{t:r}=this.#e,o=this.#u.get(e),a=(g,A)=>()=>{this.#u.set(e,[Math.max(0,g),Math.min(t.length,A)]),this.#r()},h=new Set(e.evidence.map(g=>`${g.file}:${g.line}`)),l=({file:g,line:A})=>h.has(`${g}:${A}`);if(o===void 0)return this.#i(r("ui.trace.logs.context"),()=>{let g=Math.max(0,t.findIndex(l)-5);a(g,g+le)()});let[i,u]=o,c=n.filter(({hasLog:g})=>g).map(({name:g})=>g),m=g=>p`
      <tr class=${l(g)?"cited":""}>
        <th scope="row" title=${this.#p(g)}>${Oe(g)||g.line}</th>
        ${c.map(A=>p`<td>${A===g.server?g.text:d}</td>`)}
      </tr>
    `,f=t.length-u;return p`
      ${i===0?d:this.#i(r("ui.trace.output.earlier",{n:i}),a(i-le,u))}
      <div class="columns" role="group" aria-label=${r("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${r("ui.trace.logs.time")}</th>${c.map(g=>p`<th scope="col">${this.#t.name(g)}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(i,u).map(m)}</tbody>
        </table>
      </div>
      ${f===0?d:this.#i(r("ui.trace.output.later",{n:f}),a(i,u+le))}
    `}},Oe=({time:s})=>s.slice(s.indexOf(" ")+1);function ce(s){return s===void 0?d:p`<p>${s}</p>`}function ze(s,e){return s.replay!==void 0?!1:s.clusters.some(t=>e.clusters.some(n=>{if(t.id!==null&&n.id!==null)return t.id===n.id;let r=new Set(t.servers.map(({id:o})=>o));return t.system===n.system&&n.servers.some(({id:o})=>r.has(o))}))}async function ct(s,e){let t=new Worker(s);try{return await new Promise((n,r)=>{t.onmessage=({data:o})=>n(o),t.onerror=r,t.postMessage(e)})}finally{t.terminate()}}export{ue as LogReport,ze as isSameCluster,ct as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
