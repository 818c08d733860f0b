import{Ec as Me,Fc as Te,K as p,L as $,Mc as Se,N as we,Nc as Ce,Q as oe,Rb as xe,S as $e,Sb as Re,U as ke,Xc as Ee,a,d,db as E,fb as L,gb as q,ha as be,j as ye,o as se,ob as ve,p as ge,r as u,ra as k,s as f,t as g,u as x,ua as C,v as y,x as ne,y as h,z as W}from"./chunk-PD7MD4ZB.js";function et(n,e){if(/^\/lessons(\/|$)/.test(n))return`${e.split("/").slice(0,3).join("/")}${n}`}function Qe(n){let e=({target:t})=>{let s=t instanceof Element?t.closest("a"):null;if(s===null||s.origin!==location.origin||!n())return;let o=p("");if(!s.pathname.startsWith(`${o}/`))return;let i=et(s.pathname.slice(o.length),$());i!==void 0&&(s.pathname=p(i))};for(let t of["click","auxclick","contextmenu"])document.addEventListener(t,e,{capture:!0})}function Oe(n,e){xe.me=e;for(let t of["sessionStorage","localStorage"])try{for(let s of n)self[t].setItem(Re(s),e)}catch{}}var tt=720*3600;function Pe(n,e){let[t,s]=n.role==="teacher"?["teaches",e.path.split("/")[2]]:["follows",`${n.code}.${n.me}`],o=e.protocol==="https:"?"; Secure":"";document.cookie=`playground_${t}=${s}; Path=${p("")||"/"}; Max-Age=${n.ended?0:tt}; SameSite=Lax${o}`}function O(n){return n.length===6?`${n.slice(0,3)}-${n.slice(3)}`:n}var ie=40;function R(n,e=ie){return[...n.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,"").trim()].slice(0,e).join("").trim()}function We(n,e){if(n===void 0)return[];let t=[],[s,o]=[n.question,e.question];return o?.open===!0&&!(s?.id===o.id&&s.open)&&t.push("asked"),s?.open===!0&&o?.id===s.id&&!o.open&&t.push("closed"),o?.right!==void 0&&o.lesson===void 0&&(s?.id!==o.id||s.right===void 0)&&t.push("right"),e.role==="student"&&n.role==="student"&&e.wanted&&!n.wanted&&!e.agreed&&t.push("wanted"),e.role==="student"&&n.role==="student"&&(e.missedMoves??0)>(n.missedMoves??0)&&t.push("moved"),e.shown!==n.shown&&t.push(e.shown==="you"||e.shown==="teacher"?e.shown:"student"),e.ended&&!n.ended&&t.push("ended"),t}function M({options:n,counts:e,answer:t,right:s}){let o=qe(e);return n.map((i,r)=>{let l=e?.[r],c=o===0||l===void 0?0:l/o*100;return{option:i,count:l,share:Math.round(c),length:Math.round(c*10)/10,right:r===s,own:r===t}})}function Le(n,e){let t=e.map(s=>n.translations?.[s?.split("-")[0]??""]).find(Boolean);return{...n,...t}}function K(n){let e=n.room?.question;return e?.lesson!==void 0&&e.lesson===n.lesson?.name&&e.step===n.course?.step?e:void 0}function N({lesson:n,course:e}){let t=n?.player?.decks[e?.step??""]?.cards.findIndex(({kind:s})=>s==="predict");return e?.card===`card/${t}/0`}function j(n){let e=n.room?.question;if(e?.lesson===void 0)return e;let t=K(n)!==void 0&&N(n);return e.open&&!t?e:void 0}function b(n){return n.answered??qe(n.counts)}function qe(n){return(n??[]).reduce((e,t)=>e+Math.max(0,t),0)}function Q(n,{lesson:e}){return n&&Le(n,[e?.lang,document.documentElement.lang])}function F({option:n,count:e=0,share:t,length:s,right:o},i){return a`
    <li class=${o?"right":""}>
      <span class="option">${n}${o?a` <span class="mark">✓ ${i("ui.class.right")}</span>`:d}</span>
      <svg viewBox="0 0 ${100} 10" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" width=${100} height="10" /><rect class="part" width=${s} height="10" /></svg>
      <span class="count">${i("ui.class.votes",{n:e})} · ${t}%</span>
    </li>
  `}function A({option:n,count:e,right:t,own:s},o,i){let r=s&&!t&&o.right!==void 0;return a`
    <span class="result ${t?"right":""} ${r?"wrong":""}">
      <span class="option">
        <b>${n}</b>
        ${t?a`<span class="mark">✓ <span>${i("ui.class.right")}</span></span>`:d}
        ${s?a`<span class="yours">${r?"✕":"·"} <span>${i("ui.class.yours")}</span></span>`:d}
      </span>
      ${e===void 0?d:a`<span class="votes">${i("ui.class.votes",{n:e})}</span>`}
    </span>
  `}var Ne={do:"ask",question:{kind:"prediction"}},H=class{#e;#s;constructor(e){this.#e=e}follow(e){let{room:t,control:s,course:o}=e;if(t?.role!=="teacher"||t.ended||!s)return;let i=N(e)?o?.step:void 0,r=t.question?.open===!0&&t.question.lesson===void 0;i!==void 0&&i!==this.#s&&K(e)===void 0&&!r&&this.#e(Ne),this.#s=i}face(e,t){let{model:s,step:o}=e,{room:i,control:r}=s;if(i===void 0||i.ended)return t(e);let l=Q(K(s),s),c=l&&N(s)?st(l):l;if(i.role==="teacher")return this.#t(t({...e,picked:void 0}),c,i,e);let m=S=>{let v=o.ask.findIndex(({id:ee})=>ee===S);c?.open===!0&&this.#e({do:"answer",question:c.id,option:v}),e.pick(S)};if(r)return t({...e,pick:m});let w=c===void 0?e.picked:o.ask[c.answer??-1]?.id;return nt(t({...e,pick:m,picked:w}),c,s)}#t(e,t,{followers:s},{model:o,next:i}){let{t:r}=o.words,l=t&&a`<ol class="poll-bars">${M(t).map(m=>F(m,r))}</ol>`;if(e.kind==="verdict")return t!==void 0&&b(t)>0?{...e,more:l}:e;if(e.kind!=="predict")return e;if(t?.open===!0){let m=b(t),w=r("ui.class.answered.of",{n:m,of:Math.max(s,m)});return{...e,more:a`${re(e,!1)}<p class="so-far" role="status">${w}</p>`,main:{label:r("ui.class.showResults"),press:()=>this.#e({do:"close"})}}}let c=a`<button class="press ask-again" type="button" @click=${()=>this.#e(Ne)}>
      ${r(t===void 0?"ui.class.ask.title":"ui.class.askAgain")}</button>`;return{...e,more:a`${l??re(e,!1)}${o.control?c:d}`,main:{label:r("ui.player.continue"),press:i}}}};function st({right:n,...e}){return e}function nt(n,e,{words:{t}}){if(n.kind!=="predict"&&n.kind!=="verdict")return n;if(e?.open===!1&&(n.kind==="predict"||b(e)>0))return{...n,more:a`<p class="results">${M(e).map(o=>A(o,e,t))}</p>`};if(n.kind==="verdict")return n;let s=e&&t(e.answer===void 0?"ui.class.choose":"ui.class.chosen");return{...n,more:a`${re(n,e!==void 0)}<p class="aside">${s}</p>`}}function re({more:n},e){return a`<fieldset class="poll-choices" role="none" ?disabled=${!e}>${n}</fieldset>`}var ot=200;function T({room:n,control:e}){return n?.story!==void 0&&!n.ended&&!(n.role==="student"&&e)}async function it(n){if(!n.includes("."))return n;let e=await we(p(`/api/story?story=${n}`)).then(t=>t.text()).catch(()=>"");return(await ke(e,!0)).story??n}var B=class{#e;#s;#t;#n;#i=new WeakMap;#o="";#a;constructor(e,t){this.#e=e,this.#s=t,addEventListener("message",s=>this.#p(s)),addEventListener("keydown",s=>this.#l(s),{capture:!0})}get#r(){return this.#e.querySelector(".class-story iframe")}stop(){this.#t=this.#n=void 0,this.#s({do:"present"})}view(e){if(!T(e))return d;let t=e.words.t("ui.share.story");return a`
      <section class="class-story" role="main" aria-label=${t}>
        <h1 class="unseen">${t}</h1>
        ${ye(e.room?.story?.story,a`<iframe title=${t}></iframe>`)}
        <pg-poll></pg-poll>
      </section>
    `}drawn(e){let{room:t,status:s}=e;document.body.toggleAttribute("data-class-story",T(e)),this.#e.querySelector("pg-poll")?.draw(e);let o=t?.role==="teacher",i=o&&location.hash.startsWith(oe);if(i&&this.#e.toggleAttribute("data-awaits-story",!0),i&&s==="open"){let S=location.hash.slice(oe.length);history.replaceState(history.state,"",location.pathname+location.search),it(S).then(v=>{this.#n=v,this.#s({do:"present",story:v})})}let r=this.#r;if(r===null||t?.story===void 0)return;let{story:l,place:c}=t.story;if(this.#e.removeAttribute("data-awaits-story"),l===this.#n&&(this.#n=void 0),o?this.#i.has(r):this.#i.get(r)===c)return;this.#i.set(r,c),this.#t=o?l:void 0;let{theme:m="auto"}=document.documentElement.dataset,w=new URLSearchParams({story:l,lang:$e(),theme:m});r.contentWindow?.location.replace(p(`/embed?${w}#class=${t.role}&${c}`)),o&&r.focus()}#l(e){let[t,{key:s,shiftKey:o,target:i}]=[this.#r,e];t===null||e.altKey||e.ctrlKey||e.metaKey||!(i instanceof Element)||s==="."||i.closest("dialog, input, .site-menu")||(e.stopPropagation(),!(this.#t===void 0||Me(e)===void 0)&&(s===" "&&i.closest("button")||(e.preventDefault(),t.focus(),t.contentWindow?.dispatchEvent(new KeyboardEvent("keydown",{key:s,shiftKey:o})))))}#p({source:e,data:t}){let s=this.#r;this.#t===void 0||s===null||e!==s.contentWindow||(document.activeElement?.localName!=="button"&&s.focus(),!(!W(t)||typeof t.place!="string")&&(this.#o=t.place,this.#a??=setTimeout(()=>{this.#a=void 0,this.#t&&(this.#n??this.#t)===this.#t&&this.#s({do:"present",story:this.#t,place:this.#o})},ot)))}};var je="class name",rt={asked:"ui.class.said.asked",closed:"ui.class.said.closed",right:"ui.class.said.right",wanted:"ui.class.wanted",you:"ui.class.shown.you",student:"ui.class.shown.student",teacher:"ui.class.said.teacher",ended:"ui.class.over",moved:"ui.class.moved"},D=class extends C{isRead=!0;cardPoll=new H(e=>this.#m(e));#e=new B(this,e=>this.#c(e));#s;#t;#n;#i=[];#o=!1;#a;#r=0;#l=!1;constructor(){super();for(let e of["click","keyup","blur"])addEventListener(e,t=>this.#$(t))}inputs({room:e,words:t,control:s,status:o,course:i}){return[e,t,s,o,i?.step,i?.card]}view(e){let{room:t}=e;if(t===void 0)return d;let s=t===this.#s?[]:We(this.#s,t);s.length>0&&(this.#i=s),this.#s=t;let{t:o}=e.words;return a`
      <section class="room" aria-label=${o("ui.class")} data-role=${t.role}>
        ${t.role==="teacher"?this.#p(t,e):this.#k(t,e)}
        <p class="unseen" role="status">${this.#i.map(i=>`${o(rt[i])} `)}</p>
      </section>
      ${this.#e.view(e)}
      ${t.role==="teacher"?a`<pg-class-code></pg-class-code><pg-class-roster></pg-class-roster><pg-class-ask></pg-class-ask><pg-curtain></pg-curtain>`:d}
    `}drawn(e){let{room:t}=e;this.cardPoll.follow(e),this.#e.drawn(e);let s=t?.question&&`${at(t.question)} ${T(e)}`;s!==this.#t&&this.querySelector(".question")?.scrollIntoView({block:"nearest"}),this.#t=s}#p(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${ae(s)}</p>`;let o=Ee();return a`
      <div class="strip">
        <button class="chip small join" type="button" title=${s("ui.class.code.show")} @click=${()=>this.raise({kind:"dialog",dialog:"class-code"})}>
          <span class="unseen">${s("ui.class.code.show")} </span><b>${O(e.code)}</b><span class="word">${s("ui.class.code.big")}</span>
        </button>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"class-roster"})}>${s("ui.class.followers",{n:e.followers})}</button>
        <span class="gap"></span>
        ${this.#f(e,t)}
        <span class="gap"></span>
        ${e.story&&k({label:s("ui.class.story.stop"),look:"small",press:()=>this.#e.stop()})}
        <button class="chip small" type="button" aria-pressed=${String(o)} @click=${()=>this.#g()}>${s("ui.class.large")}</button>
        <button class="chip small end-class" type="button" @click=${()=>this.#w()}>${s(this.#l?"ui.class.end.sure":"ui.class.end")}</button>
      </div>
      ${this.#y(e,t)}
    `}#f({question:e,shown:t,story:s},o){let{t:i}=o.words;if(e?.open===!0)return a`<span class="hint">${i("ui.class.question.open")}</span>`;let r=t==="teacher"?void 0:i("ui.class.mineFirst"),l=(c,m)=>k({label:c,why:r,press:()=>r===void 0&&m()});return a`${s?d:l(i("ui.class.wins"),()=>this.#h())}${l(i("ui.class.ask"),()=>this.raise({kind:"dialog",dialog:"class-ask"}))}`}#h(){this.raise({kind:"go"}),this.#c({do:"ask",question:{kind:"wins"}})}#y({shown:e,students:t},{words:{t:s}}){return e!=="teacher"?P(s("ui.class.showing"),this.#u(s("ui.class.mine"),{do:"show"},"small primary")):t.some(({wanted:o,agreed:i})=>o&&!i)?a`<p class="strip"><span>${s("ui.class.waiting")}</span>${this.#u(s("ui.class.unask"),{do:"show"})}</p>`:d}#g(){this.raise({kind:"large"}),this.again()}#w(){this.#l&&this.#c({do:"dismiss"}),this.#l=!this.#l,this.again()}#$(e){let t=e.target instanceof Element&&e.target.matches(".end-class"),s=e instanceof KeyboardEvent&&e.key==="Escape";!this.#l||t&&!s||(this.#l=!1,this.again())}#k(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${t.control?a`<span>${s("ui.class.over.yours")}</span>`:lt(e,s)}</p>`;let o=Q(j(t),t);this.#r=Math.min(this.#r,e.missedMoves??0);let i=(e.missedMoves??0)>this.#r,r=a`<a class="chip small primary" href=${p(`/class/${e.code}`)} @click=${()=>this.#d()}>${s("ui.class.back")}</a>`;return a`
      <div class="strip">
        ${i?d:a`<span class="where">${s("ui.class.code",{code:O(e.code)})} · ${s(T(t)?"ui.class.story.following":dt(e,t.control))}</span>`}
        ${this.#v(e,t)}
        <span class="gap"></span>
        ${t.control?i?d:r:e.story?d:this.#x(e,t)}
      </div>
      ${i?this.#b(e,r,s):d}
      ${this.#R(e,t)} ${o===void 0?d:this.#M(o,t)}
    `}#b({missedMoves:e=0},t,s){let o=()=>{this.#r=e,this.again()};return P(s("ui.class.moved"),t,k({label:s("ui.class.moved.stay"),look:"small",press:o}))}#v({name:e},{words:{t}}){return e!==""&&!this.#o?a`<span class="name"><bdi>${e}</bdi><button class="chip small" type="button" @click=${()=>this.#S()}>${t("ui.class.name.change")}</button></span>`:a`
      <form class="name" @submit=${s=>this.#T(s)}>
        <label><span>${t("ui.class.name")}</span>
          <input name="name" type="text" maxlength=${ie*2} autocomplete="nickname" autocapitalize="words" spellcheck="false" @change=${()=>this.#d()} .defaultValue=${e===""?R(L(je)??""):e} /></label>
        <button class="chip small" type="submit">${t("ui.class.name.tell")}</button>
      </form>
    `}#x({code:e,mine:t},{words:{t:s}}){return a`
      ${t===void 0?d:a`<a class="chip small" href=${p(`/class/${e}/s/${t}`)} @click=${()=>this.#d()}>${s("ui.class.mine.on")}</a>`}
      <form method="post" action=${p(`/class/${e}/try`)} @submit=${()=>this.#d()}>
        <button class=${t===void 0?"chip small primary":"chip small"} type="submit">${s(t===void 0?"ui.class.try":"ui.class.try.again")}</button>
      </form>
    `}#R({wanted:e,agreed:t,shown:s},{words:{t:o}}){let i={do:"agree",on:!1};return s==="you"||t?P(o(s==="you"?"ui.class.shown.you":"ui.class.agreed"),this.#u(o("ui.class.consent.back"),i)):e?P(o("ui.class.wanted"),this.#u(o("ui.class.consent.yes"),{do:"agree",on:!0},"small primary"),this.#u(o("ui.class.consent.no"),i)):d}#M(e,t){let{words:{t:s},control:o,lesson:i}=t,r=e.answer,l=`${e.id} ${e.open}`,c=matchMedia("(max-width: 699px)").matches||T(t)&&matchMedia("(max-height: 520px)").matches,w=((i!==void 0||T(t))&&(e.open?o&&e.lesson!==void 0:c))!==(this.#n===l),S=()=>{this.#n=this.#n===l?void 0:l,this.again(),this.querySelector(".fold")?.focus()},v=k({label:s(w?"ui.class.unfold":"ui.class.hide"),look:"small fold",press:S}),ee=e.right!==void 0&&r!==void 0;return w?P(s(e.open?"ui.class.said.asked":ee?Fe(e):"ui.class.closed"),v):a`
      <fieldset class="strip question">
        <legend>${e.kind==="wins"&&o?s("ui.class.wins.theirs"):le(e,s)}</legend>
        ${e.open?e.options.map((te,he)=>a`<button class="chip" type="button" aria-pressed=${String(r===he)} @click=${()=>this.#m({do:"answer",question:e.id,option:he})}>${te}</button>`):M(e).map(te=>A(te,e,s))}
        <span class="hint">${s(e.open?r===void 0?"ui.class.choose":"ui.class.chosen":Fe(e))}</span>
        ${e.open&&!(o&&i!==void 0)?d:v}
      </fieldset>
    `}#m(e){this.#d(),this.#o=!1,this.#c(e)}#T(e){e.preventDefault(),this.#d(),this.#o=!1,this.again()}#d(){let e=this.querySelector(".name input"),t=this.model?.room;if(e===null||t?.role!=="student")return;let s=R(e.value);e.value=s,q(je,s),s!==(this.#a?.room===t?this.#a.name:t.name)&&(this.#a={name:s,room:t},this.#o=!0,this.#c({do:"name",name:s}))}#S(){this.#o=!0,this.again(),this.querySelector(".name input")?.select()}#u(e,t,s="small"){return k({label:e,look:s,press:()=>this.#c(t)})}#c(e){this.raise({kind:"class",command:e})}};function at({id:n,open:e,right:t}){return`${n} ${e} ${t}`}function Fe(n){return n.right===void 0||n.answer===void 0?de(n):n.right===n.answer?"ui.class.verdict.right":"ui.class.verdict.wrong"}function P(n,...e){return a`<p class="strip shown"><span>${n}</span>${e}</p>`}function ae(n){let e=p($().split("/").slice(0,3).join("/"));return a`<a class="chip small" download href=${`${e}/students.csv?zone=${-new Date().getTimezoneOffset()}`}>${n("ui.record.students")}</a>`}function lt({mine:n},e){return a`
    ${n===void 0?d:a`<a class="chip small primary" href=${p(`/s/${n}`)}>${e("ui.class.mine.on")}</a>`}
    <a class="chip small" href=${p("/")}>${e("ui.class.over.own")}</a>
  `}function le({kind:n,text:e},t){return n==="wins"?t("ui.class.wins.question"):e??""}function de({kind:n,right:e,translations:t}){return e===void 0?t===void 0?"ui.class.closed":"ui.class.watch":n==="wins"?"ui.class.known":"ui.class.marked"}function dt({shown:n},e){return e?"ui.class.where.own":n==="student"?"ui.class.shown.student":n==="you"?"ui.class.where.yours":"ui.class.where.teacher"}var ct=h({url:u,kind:u},{interface:u}),ut=h({ways:y(ct),public:f},{obstacle:u});function Ae(n){try{let e=JSON.parse(n??"");return ut(e)&&e.ways.length>0&&e.ways.every(({url:t})=>new URL(t).host!=="")?e:void 0}catch{return}}var I=class extends E{called="ui.class.join";#e="asking";#s;inputs(e){return[...super.inputs(e),e.room]}prepare(e,t){this.#e="asking",t("ways").then(s=>{this.#e=Ae(s)??"failed",this.again()})}content({room:e,words:t}){let{t:s}=t;if(e?.role!=="teacher")return a``;let o=typeof this.#e=="string"?void 0:this.#e,i=o?.ways.find(({url:l})=>l===this.#s)??o?.ways[0]??{url:e.url,kind:""},r=o?.obstacle&&t.first([`ui.class.address.${o.obstacle}`],{example:mt(),port:location.port||"80"});return a`
      <div class="joining">
        ${r===void 0?this.#t(e.code,i,s):d}
        <div>
          ${r===void 0?a`<p>${s("ui.class.join.how")}</p>`:a`<p class="obstacle" role="status">${r}</p>`}
          <p class="address">${V(i)}/class</p>
          <p class="code">${O(e.code)}</p>
          <p>${s("ui.class.followers",{n:e.followers})}</p>
          ${o===void 0||r!==void 0?d:this.#n(o,i,t)}
        </div>
      </div>
    `}#t(e,{url:t},s){if(this.#e==="asking")return a`<span class="sign"></span>`;let o=this.#e==="failed"?"":`?url=${encodeURIComponent(t)}`;return a`<img class="sign" src=${p(`/class/${e}/qr.svg${o}`)} alt=${s("ui.class.qr")} width="360" height="360" />`}#n({ways:e,public:t},s,{t:o,first:i}){let r=i([`ui.class.address.${s.kind}`],{name:s.interface??""}),l=s.kind!=="given"&&!e.some(c=>V(c)===location.host);return a`
      <div class="reason">
        ${r===void 0?d:a`<p>${r}</p>`}
        ${l?a`<p>${o("ui.class.address.local",{host:location.host})}</p>`:d}
        ${e.length===1?d:this.pick("way",o("ui.class.address"),e.map(({url:c})=>c),s.url,c=>pt(e,c),c=>this.#s=c)}
        ${t?d:a`
              <details>
                <summary>${o("ui.class.apart")}</summary>
                <ul>
                  <li>${o("ui.class.apart.network")}</li>
                  <li>${o("ui.class.apart.firewall")}</li>
                  <li>${o("ui.class.apart.isolated")}</li>
                </ul>
              </details>
            `}
      </div>
    `}};function pt(n,e){let{interface:t}=n.find(s=>s.url===e)??{};return t===void 0?V({url:e}):`${V({url:e})} (${t})`}function V({url:n}){return new URL(n,location.href).host}function mt(){return`http://192.168.1.20${location.port===""?"":`:${location.port}`}`}var z=class extends C{#e=e=>this.#s(e);connectedCallback(){document.addEventListener("keydown",this.#e,{capture:!0})}disconnectedCallback(){document.removeEventListener("keydown",this.#e,{capture:!0})}view({words:{t:e}}){return a`<dialog class="curtain" aria-label=${e("ui.class.curtain")} @click=${()=>this.#t?.close()}><p>${e("ui.class.curtain.back")}</p></dialog>`}#s(e){let t=this.#t;if(!(t===null||e.repeat||e.ctrlKey||e.metaKey||e.altKey))if(t.open){if(e.key==="Tab")return;e.preventDefault(),e.stopPropagation(),t.close()}else e.key==="."&&!Te(e,!1)&&(e.preventDefault(),e.stopPropagation(),t.showModal())}get#t(){return this.querySelector("dialog")}};function U(n){let e=n?.role==="teacher"&&!n.ended&&n.shown==="teacher"?n.question:void 0;return e?.kind==="wins"&&e.right===void 0}function He({code:n,claims:e},t){let s=be(t);if(n==="leads")return s===void 0?void 0:{leader:s.server};let o=e.filter(({kind:r,obstacle:l})=>r==="cause"&&l===!0).map(r=>r.text);return n==="coming"?o.length===0?void 0:{text:o.join(" ")}:{text:[...e.filter(({kind:r,obstacle:l})=>l!==!0&&r!=="tested"&&r!=="cause").map(r=>r.text),...o].join(" ")}}function ce({servers:n,cuts:e,broken:t,manual:s}){return JSON.stringify([n.map(({server:o,status:i,role:r,currentTerm:l})=>[o,i,r,l]),e,t,s])}function ue({playing:n,present:e,travel:t}){return!n&&t.end!==void 0&&e<t.end}var _=class extends C{isRead=!0;#e;#s="";#t;inputs(e){let{room:t,words:s,control:o,course:i}=e;return[t,s,o,i?.step,i?.card,...U(t)?[ce(e.state),ue(e)]:[]]}view(e){let{room:t,words:{t:s}}=e,o=Q(j(e),e);return t?.role!=="teacher"||o?.counts===void 0||t.ended?d:t.story!==void 0&&this.closest(".class-story")===null?d:a`
      <section class="poll" aria-labelledby="poll-asked">
        <h2 id="poll-asked">${le(o,s)}</h2>
        ${o.open?this.#i(o,t,s):this.#a(o,s)}
        ${U(t)&&this.#e!==void 0?this.#r(this.#e,o,e):d}
      </section>
    `}drawn(e){let{room:t}=e,s=t?.role==="teacher"&&t.question?.open===!0?t.question.id:void 0;s!==void 0&&s!==this.#t&&this.querySelector(".poll")?.scrollIntoView({block:"nearest"}),this.#t=s;let o=U(e.room)?`${e.room?.question?.id} ${ce(e.state)}`:"";o!==this.#s&&(this.#s=o,o!==""&&this.#n(o,e))}async#n(e,t){let s=ve(`${$()}/stream`),o=Se(await s(Ce({ask:"leader"},document.documentElement.lang.slice(0,2),{...t,looking:!1})));e!==this.#s||this.model===void 0||(this.#e=o&&He(o,this.model.state),this.again())}#i(e,{followers:t,story:s},o){let i=e.translations===void 0&&s===void 0;return a`
      <ul class="options">${e.options.map(r=>a`<li>${r}</li>`)}</ul>
      <p class="so-far" role="status">${o("ui.class.answered.of",{n:b(e),of:Math.max(t,b(e))})}</p>
      <p class="hint">${o("ui.class.hidden")}</p>
      <p class="row">
        ${i?a`<button class="chip primary" type="button" @click=${()=>this.#o()}>${o("ui.class.closePlay")}</button>`:d}
        <button class=${i?"chip":"chip primary"} type="button" @click=${()=>this.raise({kind:"class",command:{do:"close"}})}>${o("ui.class.close")}</button>
      </p>
    `}#o(){this.raise({kind:"class",command:{do:"close"}}),this.raise({kind:"sequence",commands:[{do:"play"}]})}#a(e,t){return a`
      <ol class="poll-bars">${M(e).map(s=>F(s,t))}</ol>
      <p class="hint">${t("ui.class.answered",{n:b(e)})} ${t(de(e))}</p>
      <p class="row"><button class="chip small" type="button" @click=${()=>this.raise({kind:"class",command:{do:"clear"}})}>${t("ui.class.clear")}</button></p>
    `}#r(e,{open:t},s){let{t:o}=s.words,i=ue(s)?a` ${o("ui.class.wins.past")}`:d;if("text"in e)return a`
        <div class="hindered" role="status">
          <p>${e.text}${i}</p>
          <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"why",question:{ask:"leader"}})}>${o("ui.class.wins.help")}</button>
        </div>
      `;let r=e.leader,l={do:"crash",server:r};return a`
      <div class="hindered" role="status">
        <p>${o("ui.class.wins.leads",{server:r})}${i}</p>
        <button class="chip small primary" type="button" @click=${()=>this.raise(t?{kind:"command",command:l}:{kind:"sequence",commands:[l,{do:"play"}]})}>${o("ui.menu.crash",{server:r})}</button>
      </div>
    `}};var pe=200,J=60,Be=6,ft=2;function De(n,e,t){let s=n.trim(),o=e.map(l=>R(l,J)).filter(l=>l!=="");if(s==="")return"text";if(o.length<ft)return"options";if(new Set(o).size<o.length)return"twice";let i={kind:"text",text:R(s,pe),options:o};if(t===void 0)return i;let r=o.indexOf(R(e[t]??"",J));return r<0?"right":{...i,right:r}}var ht=40,Ie="class questions",yt=h({kind:x("text"),text:u,options:y(u)},{right:g});function gt(n){let e=ge(n);return Array.isArray(e)?e.filter(t=>yt(t)):[]}function Ve(n,e){return[...me(n,e),e].slice(-ht)}function me(n,{text:e,options:t}){return n.filter(s=>s.text!==e||s.options.join(`
`)!==t.join(`
`))}function Z(){return gt(L(Ie))}function fe(n){q(Ie,JSON.stringify(n))}var wt={text:"ui.class.ask.noText",options:"ui.class.ask.fewOptions",twice:"ui.class.ask.twice",right:"ui.class.ask.noRight"},ze=Array.from({length:Be},(n,e)=>e),G=class extends E{called="ui.class.ask.title";#e;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=void 0;let e=this.model?.room;if(!(e?.role!=="teacher"||(e.prepared??[]).length>0))for(let t of Z())this.raise({kind:"class",command:{do:"prepare",question:t}})}content(e){let{room:t}=e,{t:s}=e.words,o=this.#e,i=t?.role==="teacher"?t.prepared??[]:[];return a`
      ${i.length===0?d:a`<h3>${s("ui.class.prepared")}</h3>
            <ul class="prepared">${i.map(r=>this.#s(r,s))}</ul>
            <h3>${s("ui.class.ask.new")}</h3>`}
      <div class="fields asking">
        <label><span>${s("ui.class.ask.text")}</span><input name="text" type="text" data-first maxlength=${pe} aria-invalid=${o==="text"?"true":d} /></label>
        ${ze.map(r=>a`<label><span>${s("ui.class.ask.option",{i:r+1})}</span><input name="option" type="text" maxlength=${J} /></label>`)}
        <label><span>${s("ui.class.ask.right")}</span>
          <select name="right"><option value="">${s("ui.class.ask.right.none")}</option>${ze.map(r=>a`<option value=${r}>${s("ui.class.ask.option",{i:r+1})}</option>`)}</select></label>
      </div>
      <p class="hint">${s("ui.class.ask.what")}</p>
      <p role="alert">${o===void 0?d:s(wt[o])}</p>
      <footer>
        <button class="chip" type="button" @click=${()=>this.#i()}>${s("ui.class.ask.keep")}</button>
        <button class="chip primary" type="submit">${s("ui.class.ask.send")}</button>
      </footer>
    `}#s(e,t){let{id:s,text:o,options:i,asked:r}=e;return a`
      <li data-prepared=${s}>
        <span class="text">${o}<span class="hint">${r?a`<b>✓ ${t("ui.class.prepared.asked")}</b> · `:d}${i.join(" · ")}</span></span>
        <button class="chip small primary" type="button" @click=${()=>this.#t({do:"ask",prepared:s})}>${t("ui.class.ask.send")}</button>
        <button class="chip small" type="button" @click=${()=>this.#n(e)}>${t("ui.class.prepared.remove")}</button>
      </li>
    `}submit(e){let t=this.#o(e);return t===void 0?!1:(this.#t({do:"ask",question:t}),!0)}#t(e){this.raise({kind:"go"}),this.raise({kind:"class",command:e}),this.close()}#n(e){fe(me(Z(),e)),this.raise({kind:"class",command:{do:"discard",prepared:e.id}})}#i(){let e=this.querySelector("form"),t=e===null?void 0:this.#o(new FormData(e));t!==void 0&&(this.raise({kind:"class",command:{do:"prepare",question:t}}),fe(Ve(Z(),t)),e?.reset(),e?.querySelector("[data-first]")?.focus())}#o(e){let t=se(e,"right"),s=De(se(e,"text"),e.getAll("option").map(String),t===""?void 0:Number(t));return this.#e=typeof s=="string"?s:void 0,this.again(),typeof s=="string"?void 0:s}};function Ue(n,e){let t=e.trim().toLowerCase(),s=t===""?n:n.filter(({name:i})=>i.toLowerCase().includes(t));return{listed:s.map((i,r)=>({pupil:i,i:r,rank:$t(i)})).sort((i,r)=>i.rank-r.rank||i.i-r.i).slice(0,100).map(({pupil:i})=>i),found:s.length}}function $t({here:n,trying:e,wanted:t,agreed:s}){return t||s?0:n?e?1:2:3}function _e({reached:n={}},e){return(e?.steps??[]).filter(({goals:t})=>t.length>0).map(({id:t,title:s,goals:o})=>({title:s,goals:o.length,reached:o.filter(i=>n[t]?.includes(i.id)===!0).length}))}var X=class extends E{called="ui.class.students";#e="";#s="teacher";inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=""}drawn({room:e}){let t=e?.role==="teacher"?e.shown:"teacher";t!==this.#s&&t!=="teacher"&&this.close(),this.#s=t}content(e){let{room:t,words:s}=e,{t:o}=s;if(t?.role!=="teacher")return a``;let{listed:i,found:r}=Ue(t.students,this.#e);return a`
      <p class="hint">${o("ui.class.students.seen")}</p>
      <label class="seeking"><span>${o("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${l=>this.#o(l)} /></label>
      <ul class="roster">${i.map(l=>this.#t(l,t,e))}</ul>
      <p class="hint" role="status">
        ${o("ui.class.found",{n:r})} ${r>100?o("ui.class.more",{most:100}):d}
      </p>
      <p>${ae(o)}</p>
    `}#t(e,t,{lesson:s,words:{t:o}}){let{id:i,name:r,here:l,trying:c}=e,m=_e(e,s);return a`
      <li data-student=${i}>
        <bdi class="name">${r===""?o("ui.class.nameless"):r}</bdi>
        <span class="state">${o(l?c?"ui.class.trying":"ui.class.following":"ui.class.gone")}</span>
        ${m.length===0?d:a`<span class="per-step">${m.map(w=>kt(w,o))}</span>`}
        ${this.#n(e,t,o)}
      </li>
    `}#n({id:e,trying:t,wanted:s,agreed:o},{shown:i},r){if(i===e)return a`<button class="chip small" type="button" @click=${()=>this.#i(void 0)}>${r("ui.class.mine")}</button>`;if(s&&!o)return a`<button class="chip small" type="button" @click=${()=>this.#i(void 0)}>${r("ui.class.asked.unask")}</button>`;let l=t?void 0:r("ui.class.noRun");return k({label:r(o?"ui.class.show.agreed":"ui.class.show"),why:l,press:()=>l===void 0&&this.#i(e)})}#i(e){this.raise({kind:"class",command:e===void 0?{do:"show"}:{do:"show",student:e}})}#o(e){e.target instanceof HTMLInputElement&&(this.#e=e.target.value,this.again())}};function kt({title:n,goals:e,reached:t},s){let o=s("ui.class.reached",{title:n,reached:t,goals:e});return a`<span class="step" role="img" aria-label=${o} title=${o}>${"●".repeat(t)}${"○".repeat(e-t)}</span>`}var bt=ne(h({text:u,options:y(u)})),Ge=h({id:g,kind:x("wins","text"),options:y(u),open:f},{text:u,answer:g,counts:y(g),right:g,answered:g,lesson:u,step:u,translations:bt}),Xe=h({story:u,place:u}),vt=h({role:x("student"),code:u,me:u,name:u,trying:f,shown:x("teacher","student","you"),wanted:f,agreed:f,ended:f},{mine:u,story:Xe,question:Ge,missedMoves:g}),xt=h({id:u,name:u,here:f,trying:f,wanted:f,agreed:f},{reached:ne(y(u))}),Rt=h({id:g,text:u,options:y(u),asked:f}),Mt=h({role:x("teacher"),code:u,url:u,followers:g,students:y(xt),shown:u,ended:f},{story:Xe,question:Ge,prepared:y(Rt)});function Ye(n,e){return W(e)&&(vt(e)&&Ze(e.question)||Mt(e)&&Ze(e.question))?e:n}function Ze(n){if(n===void 0)return!0;let e=n.options.length,t=s=>s===void 0||Number.isInteger(s)&&s>=0&&s<e;return Object.values(n.translations??{}).some(({options:s})=>s.length!==e)?!1:e>0&&t(n.answer)&&t(n.right)&&(n.counts===void 0||n.counts.length===e)}customElements.define("pg-class",D);customElements.define("pg-poll",_);customElements.define("pg-class-code",I);customElements.define("pg-class-roster",X);customElements.define("pg-class-ask",G);customElements.define("pg-curtain",z);var Y;document.addEventListener("formdata",({formData:n})=>{Y?.role==="student"&&n.set("me",Y.me)});Qe(()=>Y?.ended===!1);function cn(n,e){let t=Ye(n,e);Y=t;let s=t?.role==="student"&&t.me!==(n?.role==="student"?n.me:void 0);return t!==void 0&&(s||n===void 0||t.ended!==n.ended)&&Pe(t,{path:$(),protocol:location.protocol}),s&&Oe([t.code,$().split("/")[2]??t.code],t.me),t}export{cn as told};
