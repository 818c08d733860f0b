var ne=globalThis,ge=n=>n,G=ne.trustedTypes,he=G?G.createPolicy("lit-html",{createHTML:n=>n}):void 0,Ae="$lit$",S=`lit$${Math.random().toFixed(9).slice(2)}$`,ve="?"+S,Ue=`<${ve}>`,R=document,H=()=>R.createComment(""),I=n=>n===null||typeof n!="object"&&typeof n!="function",re=Array.isArray,Ve=n=>re(n)||typeof n?.[Symbol.iterator]=="function",Y=`[ 	
\f\r]`,P=/<(?:(!--|\/[^a-zA-Z])|(\/?[a-zA-Z][^>\s]*)|(\/?$))/g,ye=/-->/g,$e=/>/g,C=RegExp(`>|${Y}(?:([^\\s"'>=/]+)(${Y}*=${Y}*(?:[^ 	
\f\r"'\`<>=]|("|')|))|$)`,"g"),xe=/'/g,be=/"/g,_e=/^(?:script|style|textarea|title)$/i,se=n=>(e,...t)=>({_$litType$:n,strings:e,values:t}),m=se(1),k=se(2),ot=se(3),W=Symbol.for("lit-noChange"),f=Symbol.for("lit-nothing"),we=new WeakMap,O=R.createTreeWalker(R,129);function Se(n,e){if(!re(n)||!n.hasOwnProperty("raw"))throw Error("invalid template strings array");return he!==void 0?he.createHTML(e):e}var ze=(n,e)=>{let t=n.length-1,r=[],s,o=e===2?"<svg>":e===3?"<math>":"",a=P;for(let c=0;c<t;c++){let d=n[c],i,u,l=-1,g=0;for(;g<d.length&&(a.lastIndex=g,u=a.exec(d),u!==null);)g=a.lastIndex,a===P?u[1]==="!--"?a=ye:u[1]!==void 0?a=$e:u[2]!==void 0?(_e.test(u[2])&&(s=RegExp("</"+u[2],"g")),a=C):u[3]!==void 0&&(a=C):a===C?u[0]===">"?(a=s??P,l=-1):u[1]===void 0?l=-2:(l=a.lastIndex-u[2].length,i=u[1],a=u[3]===void 0?C:u[3]==='"'?be:xe):a===be||a===xe?a=C:a===ye||a===$e?a=P:(a=C,s=void 0);let y=a===C&&n[c+1].startsWith("/>")?" ":"";o+=a===P?d+Ue:l>=0?(r.push(i),d.slice(0,l)+Ae+d.slice(l)+S+y):d+S+(l===-2?c:y)}return[Se(n,o+(n[t]||"<?>")+(e===2?"</svg>":e===3?"</math>":"")),r]},D=class n{constructor({strings:e,_$litType$:t},r){let s;this.parts=[];let o=0,a=0,c=e.length-1,d=this.parts,[i,u]=ze(e,t);if(this.el=n.createElement(i,r),O.currentNode=this.el.content,t===2||t===3){let l=this.el.content.firstChild;l.replaceWith(...l.childNodes)}for(;(s=O.nextNode())!==null&&d.length<c;){if(s.nodeType===1){if(s.hasAttributes())for(let l of s.getAttributeNames())if(l.endsWith(Ae)){let g=u[a++],y=s.getAttribute(l).split(S),p=/([.?@])?(.*)/.exec(g);d.push({type:1,index:o,name:p[2],strings:y,ctor:p[1]==="."?Q:p[1]==="?"?X:p[1]==="@"?ee:N}),s.removeAttribute(l)}else l.startsWith(S)&&(d.push({type:6,index:o}),s.removeAttribute(l));if(_e.test(s.tagName)){let l=s.textContent.split(S),g=l.length-1;if(g>0){s.textContent=G?G.emptyScript:"";for(let y=0;y<g;y++)s.append(l[y],H()),O.nextNode(),d.push({type:2,index:++o});s.append(l[g],H())}}}else if(s.nodeType===8)if(s.data===ve)d.push({type:2,index:o});else{let l=-1;for(;(l=s.data.indexOf(S,l+1))!==-1;)d.push({type:7,index:o}),l+=S.length-1}o++}}static createElement(e,t){let r=R.createElement("template");return r.innerHTML=e,r}};function M(n,e,t=n,r){if(e===W)return e;let s=r!==void 0?t._$Co?.[r]:t._$Cl,o=I(e)?void 0:e._$litDirective$;return s?.constructor!==o&&(s?._$AO?.(!1),o===void 0?s=void 0:(s=new o(n),s._$AT(n,t,r)),r!==void 0?(t._$Co??=[])[r]=s:t._$Cl=s),s!==void 0&&(e=M(n,s._$AS(n,e.values),s,r)),e}var J=class{constructor(e,t){this._$AV=[],this._$AN=void 0,this._$AD=e,this._$AM=t}get parentNode(){return this._$AM.parentNode}get _$AU(){return this._$AM._$AU}u(e){let{el:{content:t},parts:r}=this._$AD,s=(e?.creationScope??R).importNode(t,!0);O.currentNode=s;let o=O.nextNode(),a=0,c=0,d=r[0];for(;d!==void 0;){if(a===d.index){let i;d.type===2?i=new j(o,o.nextSibling,this,e):d.type===1?i=new d.ctor(o,d.name,d.strings,this,e):d.type===6&&(i=new te(o,this,e)),this._$AV.push(i),d=r[++c]}a!==d?.index&&(o=O.nextNode(),a++)}return O.currentNode=R,s}p(e){let t=0;for(let r of this._$AV)r!==void 0&&(r.strings!==void 0?(r._$AI(e,r,t),t+=r.strings.length-2):r._$AI(e[t])),t++}},j=class n{get _$AU(){return this._$AM?._$AU??this._$Cv}constructor(e,t,r,s){this.type=2,this._$AH=f,this._$AN=void 0,this._$AA=e,this._$AB=t,this._$AM=r,this.options=s,this._$Cv=s?.isConnected??!0}get parentNode(){let e=this._$AA.parentNode,t=this._$AM;return t!==void 0&&e?.nodeType===11&&(e=t.parentNode),e}get startNode(){return this._$AA}get endNode(){return this._$AB}_$AI(e,t=this){e=M(this,e,t),I(e)?e===f||e==null||e===""?(this._$AH!==f&&this._$AR(),this._$AH=f):e!==this._$AH&&e!==W&&this._(e):e._$litType$!==void 0?this.$(e):e.nodeType!==void 0?this.T(e):Ve(e)?this.k(e):this._(e)}O(e){return this._$AA.parentNode.insertBefore(e,this._$AB)}T(e){this._$AH!==e&&(this._$AR(),this._$AH=this.O(e))}_(e){this._$AH!==f&&I(this._$AH)?this._$AA.nextSibling.data=e:this.T(R.createTextNode(e)),this._$AH=e}$(e){let{values:t,_$litType$:r}=e,s=typeof r=="number"?this._$AC(e):(r.el===void 0&&(r.el=D.createElement(Se(r.h,r.h[0]),this.options)),r);if(this._$AH?._$AD===s)this._$AH.p(t);else{let o=new J(s,this),a=o.u(this.options);o.p(t),this.T(a),this._$AH=o}}_$AC(e){let t=we.get(e.strings);return t===void 0&&we.set(e.strings,t=new D(e)),t}k(e){re(this._$AH)||(this._$AH=[],this._$AR());let t=this._$AH,r,s=0;for(let o of e)s===t.length?t.push(r=new n(this.O(H()),this.O(H()),this,this.options)):r=t[s],r._$AI(o),s++;s<t.length&&(this._$AR(r&&r._$AB.nextSibling,s),t.length=s)}_$AR(e=this._$AA.nextSibling,t){for(this._$AP?.(!1,!0,t);e!==this._$AB;){let r=ge(e).nextSibling;ge(e).remove(),e=r}}setConnected(e){this._$AM===void 0&&(this._$Cv=e,this._$AP?.(e))}},N=class{get tagName(){return this.element.tagName}get _$AU(){return this._$AM._$AU}constructor(e,t,r,s,o){this.type=1,this._$AH=f,this._$AN=void 0,this.element=e,this.name=t,this._$AM=s,this.options=o,r.length>2||r[0]!==""||r[1]!==""?(this._$AH=Array(r.length-1).fill(new String),this.strings=r):this._$AH=f}_$AI(e,t=this,r,s){let o=this.strings,a=!1;if(o===void 0)e=M(this,e,t,0),a=!I(e)||e!==this._$AH&&e!==W,a&&(this._$AH=e);else{let c=e,d,i;for(e=o[0],d=0;d<o.length-1;d++)i=M(this,c[r+d],t,d),i===W&&(i=this._$AH[d]),a||=!I(i)||i!==this._$AH[d],i===f?e=f:e!==f&&(e+=(i??"")+o[d+1]),this._$AH[d]=i}a&&!s&&this.j(e)}j(e){e===f?this.element.removeAttribute(this.name):this.element.setAttribute(this.name,e??"")}},Q=class extends N{constructor(){super(...arguments),this.type=3}j(e){this.element[this.name]=e===f?void 0:e}},X=class extends N{constructor(){super(...arguments),this.type=4}j(e){this.element.toggleAttribute(this.name,!!e&&e!==f)}},ee=class extends N{constructor(e,t,r,s,o){super(e,t,r,s,o),this.type=5}_$AI(e,t=this){if((e=M(this,e,t,0)??f)===W)return;let r=this._$AH,s=e===f&&r!==f||e.capture!==r.capture||e.once!==r.once||e.passive!==r.passive,o=e!==f&&(r===f||s);s&&this.element.removeEventListener(this.name,this,r),o&&this.element.addEventListener(this.name,this,e),this._$AH=e}handleEvent(e){typeof this._$AH=="function"?this._$AH.call(this.options?.host??this.element,e):this._$AH.handleEvent(e)}},te=class{constructor(e,t,r){this.element=e,this.type=6,this._$AN=void 0,this._$AM=t,this.options=r}get _$AU(){return this._$AM._$AU}_$AI(e){M(this,e)}};var qe=ne.litHtmlPolyfillSupport;qe?.(D,j),(ne.litHtmlVersions??=[]).push("3.3.3");var ke=(n,e,t)=>{let r=t?.renderBefore??e,s=r._$litPart$;if(s===void 0){let o=t?.renderBefore??null;r._$litPart$=s=new j(e.insertBefore(H(),o),o,void 0,t??{})}return s._$AI(n),s};function Ee(n){return(document.documentElement.dataset.base??"")+n}function Te(n,e){let t=new Intl.NumberFormat(e,{maximumFractionDigits:1,useGrouping:!1}),r=new Intl.NumberFormat(e,{maximumFractionDigits:3}),s=i=>`${t.format(i/1e3)} ms`,o=i=>Ke(i,e),a={"":i=>typeof i=="string"||typeof i=="number"?String(i):void 0,ms:i=>typeof i=="number"?s(i):void 0,ballot:i=>typeof i=="number"?Ge(i):void 0,list:i=>ie(i)?o(i):void 0,count:i=>Array.isArray(i)?String(i.length):void 0,timer:i=>typeof i=="string"?d(`timer.${i}`,{}):void 0,role:i=>typeof i=="string"?d(`role.${i}`,{}):void 0,rule:i=>typeof i=="string"?d(`rule.${i}.name`,{}):void 0,property:i=>typeof i=="string"?d(`property.${i}.name`,{}):void 0,smallest:i=>Array.isArray(i)&&i.every(ie)?o([...i].sort((u,l)=>u.length-l.length)[0]??[]):void 0,groups:i=>Array.isArray(i)&&i.every(ie)?i.map(u=>o(u)).join(" | "):void 0},c=(i,u)=>i.replace(/\{([\w.]+)(?::(\w+))?\}/g,(l,g,y)=>a[y??""]?.(Ze(u,g))??l),d=(i,u)=>{let l=n[i];if(l===void 0)return;if(typeof l=="string")return c(l,u);let g=u.n;return c(g===1?l.one:l.other,u)};return{t:(i,u={})=>d(i,u)??i,first:(i,u)=>{let l=i.find(g=>n[g]!==void 0);return l===void 0?void 0:d(l,u)},ms:s,number:i=>r.format(i),list:o}}function Ge(n){return n===0?"0":`${Math.floor(n/10)}.${n%10}`}function Ze(n,e){return e.split(".").reduce((t,r)=>typeof t=="object"&&t!==null?t[r]:void 0,n)}function Ke(n,e){if(e.startsWith("zh"))return n.join("、");let t=n.at(-1);return t===void 0?"":n.length===1?t:`${n.slice(0,-1).join(", ")} and ${t}`}function ie(n){return Array.isArray(n)&&n.every(e=>typeof e=="string")}var Z=(...n)=>e=>e.fact!==void 0&&n.includes(e.fact.kind);var mt=Z("start","shutdown","crash","quorumLost","higherTerm","diskError"),pt=Z("slowDisk","lateHeartbeat"),gt=Z("unreachable","lateMessage"),ht=Z("timeout");function oe(n){return n<999.5?`${Math.round(n)} ms`:n<12e4?`${Number((n/1e3).toFixed(1))} s`:n<72e5?`${Math.round(n/6e4)} min`:`${Number((n/36e5).toFixed(1))} h`}function Ce({from:n,to:e,cause:{code:t},certainty:r}){if(e!==null)return t!=="alreadyLeader"&&t!=="startup";let s=r.code==="logged"||t==="restart"||t==="clusterRestart"||t==="steppedDown";return n!==null&&s&&t!=="clusterShutdown"}var Qe=["transfer","shutdownTransfer"];var Xe=n=>Ce(n)&&!Qe.includes(n.cause.code),Oe=n=>Xe(n)&&n.outage===null;var Me={leader:20,candidate:14,preCandidate:10,follower:6,stopped:2,unknown:0},E=24,Ne=16,et=3,[F,tt]=[.25,5];function Le(n,e){return e.first([`role.${n}`,`ui.trace.logs.state.${n}`],{})??n}function ae({state:n,term:e},t){let r=Le(n,t);return typeof e=="number"?t.t("ui.trace.logs.inTerm",{role:r,term:e}):r}function Pe(n,e,t,r){let s=Me[n.state],o=E/2;if(s===0)return k`<line class="unknown" x1="${e}%" x2="${e+t}%" y1=${o} y2=${o} />`;let a=n.state==="leader"&&n.term!==void 0&&t>=tt;return k`
    <rect class=${n.state} x="${e}%" width="${Math.max(F,t)}%" y=${o-s/2} height=${s}>
      <title>${ae(n,r)}</title>
    </rect>
    ${a?k`<text x="${e+t/2}%" y=${o+4}>${n.term}</text>`:f}
  `}function nt({spans:n},e,t,r){let s=c=>100*(Math.min(t,Math.max(e,c))-e)/(t-e),o=[{at:-1/0,state:"unknown",term:void 0},...n],a=new Map;return o.flatMap((c,d)=>{let i=o[d+1]?.at??1/0,[u,l]=[s(c.at),s(i)];return i<=e||c.at>t||l<=(a.get(c.state)??-1)?[]:(a.set(c.state,Math.max(l,u+F)),[Pe(c,Math.min(u,100-F),l-u,r)])})}function rt({outage:n,at:e}){if(n===null)return[];let t=Math.min(n.from,e);return[{from:t,length:Math.min(n.length,e-t)}]}function He(n,e){return k`<rect class="outage" x="${n}%" width="${Math.max(F,e)}%" y="0" height=${E} />`}function le(n){return{measured:n.flatMap(rt),unmeasured:n.filter(Oe).map(({at:e})=>e)}}function Re(n,e){let t=[];for(let r of n)r>=(t.at(-1)??-1/0)+e&&t.push(r);return t}function Ie(n){return k`<line class="unmeasured" x1="${n}%" x2="${n}%" y1="0" y2=${E} />`}function We(n){return k`<text class="unmeasured" x="${n}%" y=${Ne-3}>?</text>`}function de(n,[e,t],r,{measured:s,unmeasured:o},a){let c=w=>100*(w-e)/(t-e),d=s.map(w=>He(c(w.from),c(w.from+w.length)-c(w.from))),i=Re(o.map(c),F),u=i.map(Ie),l=m`<svg class="questions" height=${Ne}>${Re(i,et).map(We)}</svg>`,g=a===void 0?void 0:c(a),y=g===void 0?f:k`<line class="mark" x1="${g}%" x2="${g}%" y1="0" y2=${E} />`,p=r.t("ui.trace.logs.timeline",{duration:oe(t-e)}),$=w=>m`
    <span>${w.name}</span><svg height=${E}>${d}${nt(w,e,t,r)}${y}${u}</svg>
  `;return m`
    <div class="lanes" role="img" aria-label=${p}>
      ${i.length>0?l:f}${n.map($)}<small>${p}</small>
    </div>
  `}function De(n,{measured:e,unmeasured:t}){let r=c=>m`
    <li><svg width="24" height=${E} aria-hidden="true">${Pe({state:c,term:void 0},2,96,n)}</svg>
      ${Le(c,n)}</li>
  `,s=m`
    <li><svg width="24" height=${E} aria-hidden="true">${He(2,96)}</svg>
      ${n.t("ui.trace.logs.leaderless")}</li>
  `,o=m`
    <li><svg width="24" height=${E} aria-hidden="true">${Ie(25)}${We(65)}</svg>
      ${n.t("ui.trace.logs.unmeasured")}</li>
  `,a=Object.keys(Me);return m`
    <ul class="key">
      ${a.map(r)}${e.length>0?s:f}${t.length>0?o:f}
    </ul>
  `}var je=n=>n.charAt(0).toUpperCase()+n.slice(1),ce=n=>n.filter(Boolean).join(" ").replace(/。 /g,"。")||void 0;function Fe(n,{first:e,t}){let{aliases:r,headline:s,downtime:o,leadsWithCount:a,finding:c,opening:d}=n,i=new Map(r.map(({label:x,code:_,fields:T})=>[x,e([`ui.trace.logs.alias.${_}`],T)??x])),u=x=>Array.isArray(x)?x.map(u):i.get(x)??x,l=(x,_)=>{let T=Object.entries(_).map(([v,q])=>[v,v==="text"?q:u(q)]),A=e([x],Object.fromEntries(T)),h=A?.includes("“")?A.indexOf("“"):1/0,b=A?.slice(h)??"";A=A?.slice(0,h).replace(new RegExp("(\\p{Script=Han}) (?=\\p{Script=Han})","gu"),"$1");for(let v of i.values())A=A&&`. ${A}`.split(`. ${v}`).join(`. ${je(v)}`).slice(2);return A&&A+b},g=o===null?void 0:l(`ui.trace.logs.downtime.${o.code}`,o.fields),y=c===null?void 0:l(`ui.trace.logs.${c.group}.${c.code}`,c.fields),p=c?.tally,$=p?t(`ui.trace.logs.headline.${p.code}`,{...p.fields,text:y}):y,w=o===null&&c?.explainsChange===!0,B=c===null||a||s.code==="changes"?ce([l(`ui.trace.logs.headline.${s.code}`,s.fields),w?$:g]):void 0,L=ce(d.map(({code:x,fields:_})=>l(`ui.trace.logs.ending.${x}`,_))),[U,...V]=(a?[B,L]:[L,B]).filter(Boolean),z=[ce(V),U&&!w?$:void 0].filter(Boolean);return{say:l,name:x=>je(i.get(x)??"")||x,headline:U??$,history:z.join(z[0]?.endsWith("。")?"":" ")||void 0}}var[K,ue]=[100,60],st=120,me=class{#u;#e;#a;#l;#t;#d="";#r=K;#n=new Set;#c=new Map;constructor(e,t,r){this.#u=e,this.#e=Te(t,document.documentElement.lang),this.#a=r}show(e,t){[this.#l,this.#d,this.#r]=[e,t,K],this.#t=Fe(e,this.#e),this.#n.clear(),this.#c.clear();let r=e.clusters[0]?.changes??[],o=r.find(({cause:a})=>a.fields===e.finding?.fields)??r.find(({from:a})=>a!==null)??r[0];o!==void 0&&this.#n.add(o),this.#s()}#s(){if(this.#l===void 0)return;let{outcome:e,clusters:t,replay:r,next:s}=this.#l,{headline:o="",history:a,say:c}=this.#t,{t:d}=this.#e,i=({target:g})=>{let y=g,p=[...y.files??[]];y.value="",p.length>0&&this.#a.open(p)},u=g=>m`
      <button class="chip primary" type="button" @click=${()=>this.#a.replay(g)}>
        ${d("ui.trace.logs.replay")}
      </button>
    `,l=m`
      <div class="top">
        <h1 tabindex="-1" data-outcome=${e} ?data-long=${o.length>st}>${o}</h1>
        ${r===void 0?f:u(r)}
        <label class="chip">
          <input class="unseen" type="file" multiple @change=${i} />${d("ui.trace.logs.others")}
        </label>
      </div>
      ${a===void 0?f:m`<p class="history">${a}</p>`}
      ${s===null?f:m`<p class="next-log">${c(`ui.trace.logs.next.${s.code}`,s.fields)}</p>`}
      ${t.map(g=>this.#g(g))}
      ${this.#d===""?f:m`<p class="files">${this.#d}</p>`}
    `;ke(l,this.#u)}#f(e){return e.map(t=>({...t,name:this.#t.name(t.name)}))}#g(e){let{system:t,id:r,servers:s,ending:o,changes:a,rivals:c,warnings:d,limits:i,lines:u}=e,{t:l}=this.#e,{say:g}=this.#t,[y=0,p=0]=[u[0]?.at,u.at(-1)?.at],$=i.find(({code:h})=>h==="unconnected"),w=a.length-this.#r,pe=()=>{this.#r+=K,this.#s()},B=({term:h,evidence:b})=>m`
      <h3 class="rivals">${l("ui.trace.logs.headline.twoLeaders",{term:h,servers:b.map(v=>v.server)})}</h3>
      ${this.#o(b)}
    `,L=({code:h,fields:b,example:v,evidence:q})=>m`
      <li data-warning=${h}>
        <details>
          <summary>${g(`ui.trace.logs.warning.${h}`,b)}</summary>
          <div class="body">${fe(g(`ui.trace.logs.hint.${h}`,b))}${this.#m(v)}${this.#o(q)}</div>
        </details>
      </li>
    `,U=({code:h,fields:b,evidence:v})=>m`
      <li data-ending=${h}>
        <p><b>${g(`ui.trace.logs.ending.${h}`,b)}</b> ${g(`ui.trace.logs.check.${h}`,b)}</p>
        ${this.#o(v)}
      </li>
    `,V=le(a),z=()=>[de(this.#f(s),[y,p+(p-y)/50],this.#e,V),De(this.#e,V)],x=d.filter(({code:h})=>h==="start"),_=d.filter(({code:h,isUninterpreted:b})=>!b&&h!=="start"),T=d.filter(({isUninterpreted:h})=>h),A=(h,b)=>m`
      <details class="fold" .open=${a.length===0}>
        <summary>${h}</summary>
        <ul class="changes">${b.map(L)}</ul>
      </details>
    `;return m`
      <section>
        <h2>${l("ui.trace.logs.cluster",{system:t})} ${r===null?f:m`<code>${r}</code>`}</h2>
        ${fe($&&g(`ui.trace.logs.limit.${$.code}`,$.fields))}
        ${p>y?z():f}
        ${s.every(({hasLog:h})=>h)?f:m`<p class="add">${l("ui.trace.logs.add")}</p>`}
        ${c.slice(0,K).map(B)}
        <details class="fold" .open=${a.length===0}>
          <summary>${l("ui.trace.logs.end")}</summary>
          <ul class="servers" aria-label=${l("ui.trace.logs.servers")}>${s.map(h=>this.#h(h))}</ul>
          ${o.length===0?f:m`<ul class="facts">${o.map(U)}</ul>`}
        </details>
        ${a.length===0?f:m`<h3>${l(a.some(h=>h.from!==null)?"ui.trace.logs.why":"ui.trace.logs.elections")}</h3>`}
        <ol class="changes">${a.slice(0,this.#r).map(h=>this.#y(h,e))}</ol>
        ${w>0?this.#i(l("ui.trace.logs.more",{n:w}),pe):f}
        ${_.length===0?f:m`<h3>${l("ui.trace.logs.warnings")}</h3><ul class="changes">${_.map(L)}</ul>`}
        ${x.length===0?f:A(l("ui.trace.logs.starts"),x)}
        ${T.length===0?f:A(l("ui.trace.logs.uninterpreted",{n:T.length}),T)}
        <h3>${l("ui.trace.logs.limits")}</h3>
        <ul class="limits">
          ${i.filter(h=>h!==$).map(({code:h,fields:b})=>m`<li>${g(`ui.trace.logs.limit.${h}`,b)}</li>`)}
        </ul>
      </section>
    `}#i(e,t){return m`<button class="chip small" type="button" @click=${t}>${e}</button>`}#h(e){let{id:t,name:r,state:s,term:o,hasLog:a,lastTime:c}=e,{t:d}=this.#e;return m`
      <li data-server=${r} data-role=${s} data-term=${o??f} class=${a?"":"missing"}>
        <b>${this.#t.name(r)}</b> ${t===r?f:m`<code>${t}</code>`}
        <span>${d("ui.trace.logs.last",{state:ae(e,this.#e)})}</span>
        ${c===""?f:m`<span>${d("ui.trace.logs.lastTime",{time:c})}</span>`}
        ${a?f:m`<span>${d("ui.trace.logs.noLog")}</span>`}
      </li>
    `}#y(e,t){let{title:r,time:s,cause:o,outage:a}=e,{t:c}=this.#e,{say:d}=this.#t,i=({target:l})=>{l.open?this.#n.add(e):this.#n.delete(e),this.#s()},u=this.#n.has(e);return m`
      <li data-cause=${o.code}>
        <details .open=${u} @toggle=${i}>
          <summary>
            <span class="when">${e.reported&&s!==""?c("ui.trace.logs.by",{time:s}):s}</span>
            <b>${d(`ui.trace.logs.title.${r.code}`,r.fields)}</b>
            ${e.term===null?f:m`<span class="when">${c("ui.ring.term",{term:e.term})}</span>`}
            ${a===null?f:m`<span class="outage">${d(`ui.trace.logs.outage.${a.code}`,a.fields)}</span>`}
            <span class="cause">${d(`ui.trace.logs.cause.${o.code}`,o.fields)}</span>
          </summary>
          ${u?this.#$(e,t):f}
        </details>
      </li>
    `}#$(e,t){let{cause:r,example:s,notes:o,evidence:a,at:c}=e,{t:d}=this.#e,{say:i}=this.#t,u=i(`ui.trace.logs.advice.${r.code}`,r.fields),[l=c,g=c]=[a[0]?.at,a.at(-1)?.at],y=Math.max(1500,(g-l)/5);return m`
      <div class="body">
        ${fe(u)}
        ${o.length===0?f:m`<ul>${o.map(({code:p,fields:$})=>m`<li>${i(`ui.trace.logs.note.${p}`,$)}</li>`)}</ul>`}
        ${this.#m(s)}
        <h4>${d("ui.trace.logs.evidence")}</h4>
        ${this.#o(a)}
        ${e.time===""?f:de(this.#f(t.servers),[l-y,g+y],this.#e,le([e]),c)}
        ${this.#x(e,t)}
      </div>
    `}#m(e){if(e===null)return f;let t=this.#e.first([`ui.trace.logs.example.${e.code}`],{});return m`<p><a href=${Ee(e.path)} target="_blank">${t}</a></p>`}#p({file:e,line:t}){return e===""?this.#e.t("ui.trace.logs.line",{line:t}):`${e}:${t}`}#o(e){let t=r=>m`
      <li><span><b>${this.#t.name(r.server)}</b> ${Be(r)} · ${this.#p(r)}</span> <samp>${r.text}</samp></li>
    `;return m`<ol class="evidence">${e.map(t)}</ol>`}#x(e,{lines:t,servers:r}){let{t:s}=this.#e,o=this.#c.get(e),a=(p,$)=>()=>{this.#c.set(e,[Math.max(0,p),Math.min(t.length,$)]),this.#s()},c=new Set(e.evidence.map(p=>`${p.file}:${p.line}`)),d=({file:p,line:$})=>c.has(`${p}:${$}`);if(o===void 0)return this.#i(s("ui.trace.logs.context"),()=>{let p=Math.max(0,t.findIndex(d)-5);a(p,p+ue)()});let[i,u]=o,l=r.filter(({hasLog:p})=>p).map(({name:p})=>p),g=p=>m`
      <tr class=${d(p)?"cited":""}>
        <th scope="row" title=${this.#p(p)}>${Be(p)||p.line}</th>
        ${l.map($=>m`<td>${$===p.server?p.text:f}</td>`)}
      </tr>
    `,y=t.length-u;return m`
      ${i===0?f:this.#i(s("ui.trace.output.earlier",{n:i}),a(i-ue,u))}
      <div class="columns" role="group" aria-label=${s("ui.trace.output")} tabindex="0">
        <table>
          <thead>
            <tr><th scope="col">${s("ui.trace.logs.time")}</th>${l.map(p=>m`<th scope="col">${this.#t.name(p)}</th>`)}</tr>
          </thead>
          <tbody>${t.slice(i,u).map(g)}</tbody>
        </table>
      </div>
      ${y===0?f:this.#i(s("ui.trace.output.later",{n:y}),a(i,u+ue))}
    `}},Be=({time:n})=>n.slice(n.indexOf(" ")+1);function fe(n){return n===void 0?f:m`<p>${n}</p>`}function it(n,e){return n.replay!==void 0?!1:n.clusters.some(t=>e.clusters.some(r=>{if(t.id!==null&&r.id!==null)return t.id===r.id;let s=new Set(t.servers.map(({id:o})=>o));return t.system===r.system&&r.servers.some(({id:o})=>s.has(o))}))}async function sn(n,e){let t=new Worker(n);try{return await new Promise((r,s)=>{t.onmessage=({data:o})=>r(o),t.onerror=s,t.postMessage(e)})}finally{t.terminate()}}export{me as LogReport,it as isSameCluster,sn as readLogs};
/*! Bundled license information:

lit-html/lit-html.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
