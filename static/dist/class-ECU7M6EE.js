import{a as ke,b as be}from"./chunk-QPYBHGWS.js";import{a as ve,d as se,f as xe}from"./chunk-4XS5XNDL.js";import{d as we,j as S,m as te}from"./chunk-D5WKDNI5.js";import"./chunk-2A7MESI7.js";import"./chunk-ZKLZH6VW.js";import{I as $e}from"./chunk-4HM732TZ.js";import"./chunk-64AGBAMX.js";import{$b as E,Ab as fe,Bb as he,Cb as ye,Hb as L,Ib as q,Rb as ge,Tb as c,Ub as f,Vb as g,Wb as v,Xb as y,Zb as ee,_b as h,a,d,da as p,ea as $,ga as k,ja as T,l as me}from"./chunk-UMV42QEB.js";function _e(n,e){if(/^\/lessons(\/|$)/.test(n))return`${e.split("/").slice(0,3).join("/")}${n}`}function Re(n){let e=({target:t})=>{let s=t instanceof Element?t.closest("a"):null;if(s===null||s.origin!==location.origin||!n())return;let o=p("");if(!s.pathname.startsWith(`${o}/`))return;let i=_e(s.pathname.slice(o.length),$());i!==void 0&&(s.pathname=p(i))};for(let t of["click","auxclick","contextmenu"])document.addEventListener(t,e,{capture:!0})}function Me(n,e){he.me=e;for(let t of["sessionStorage","localStorage"])try{for(let s of n)self[t].setItem(ye(s),e)}catch{}}var Je=720*3600;function Te(n,e){let[t,s]=n.role==="teacher"?["teaches",e.path.split("/")[2]]:["follows",`${n.code}.${n.me}`],o=e.protocol==="https:"?"; Secure":"";document.cookie=`playground_${t}=${s}; Path=${p("")||"/"}; Max-Age=${n.ended?0:Je}; SameSite=Lax${o}`}function x(n){return n.length===6?`${n.slice(0,3)}-${n.slice(3)}`:n}var ne=40;function R(n,e=ne){return[...n.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,"").trim()].slice(0,e).join("").trim()}function Se(n,e){if(n===void 0)return[];let t=[],[s,o]=[n.question,e.question];return o?.open===!0&&!(s?.id===o.id&&s.open)&&t.push("asked"),s?.open===!0&&o?.id===s.id&&!o.open&&t.push("closed"),o?.right!==void 0&&o.lesson===void 0&&(s?.id!==o.id||s.right===void 0)&&t.push("right"),e.role==="student"&&n.role==="student"&&e.wanted&&!n.wanted&&!e.agreed&&t.push("wanted"),e.role==="student"&&n.role==="student"&&(e.missedMoves??0)>(n.missedMoves??0)&&t.push("moved"),e.shown!==n.shown&&t.push(e.shown==="you"||e.shown==="teacher"?e.shown:"student"),e.ended&&!n.ended&&t.push("ended"),t}function M({options:n,counts:e,answer:t,right:s}){let o=Qe(e);return n.map((i,r)=>{let l=e?.[r],u=o===0||l===void 0?0:l/o*100;return{option:i,count:l,share:Math.round(u),length:Math.round(u*10)/10,right:r===s,own:r===t}})}function Ce(n,e){let t=e.map(s=>n.translations?.[s?.split("-")[0]??""]).find(Boolean);return{...n,...t}}function N(n){let e=n.room?.question;return e?.lesson!==void 0&&e.lesson===n.lesson?.name&&e.step===n.course?.step?e:void 0}function j({lesson:n,course:e}){let t=n?.player?.decks[e?.step??""]?.cards.findIndex(({kind:s})=>s==="predict");return e?.card===`card/${t}/0`}function F(n){let e=n.room?.question;if(e?.lesson===void 0)return e;let t=N(n)!==void 0&&j(n);return e.open&&!t?e:void 0}function b(n){return n.answered??Qe(n.counts)}function Qe(n){return(n??[]).reduce((e,t)=>e+Math.max(0,t),0)}function C(n,{lesson:e}){return n&&Ce(n,[e?.lang,document.documentElement.lang])}function H({option:n,count:e=0,share:t,length:s,right:o},i){return a`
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
  `}var We={do:"ask",question:{kind:"prediction"}},K=class{#e;#t;constructor(e){this.#e=e}follow(e){let{room:t,control:s,course:o}=e;if(t?.role!=="teacher"||t.ended||!s)return;let i=j(e)?o?.step:void 0,r=t.question?.open===!0&&t.question.lesson===void 0;i!==void 0&&i!==this.#t&&N(e)===void 0&&!r&&this.#e(We),this.#t=i}face(e,t){let{model:s,step:o}=e,{room:i,control:r}=s;if(i===void 0||i.ended)return t(e);let l=C(N(s),s),u=l&&j(s)?Ze(l):l;if(i.role==="teacher")return this.#s(t({...e,picked:void 0}),u,i,e);let m=W=>{let Q=o.ask.findIndex(({id:P})=>P===W);u?.open===!0&&this.#e({do:"answer",question:u.id,option:Q}),e.pick(W)};if(r)return t({...e,pick:m});let w=u===void 0?e.picked:o.ask[u.answer??-1]?.id;return Ge(t({...e,pick:m,picked:w}),u,s)}#s(e,t,{followers:s},{model:o,next:i}){let{t:r}=o.words,l=t&&a`<ol class="poll-bars">${M(t).map(m=>H(m,r))}</ol>`;if(e.kind==="verdict")return t!==void 0&&b(t)>0?{...e,more:l}:e;if(e.kind!=="predict")return e;if(t?.open===!0){let m=b(t),w=r("ui.class.answered.of",{n:m,of:Math.max(s,m)});return{...e,more:a`${oe(e,!1)}<p class="so-far" role="status">${w}</p>`,main:{label:r("ui.class.showResults"),press:()=>this.#e({do:"close"})}}}let u=a`<button class="press ask-again" type="button" @click=${()=>this.#e(We)}>
      ${r(t===void 0?"ui.class.ask.title":"ui.class.askAgain")}</button>`;return{...e,more:a`${l??oe(e,!1)}${o.control?u:d}`,main:{label:r("ui.player.continue"),press:i}}}};function Ze({right:n,...e}){return e}function Ge(n,e,{words:{t}}){if(n.kind!=="predict"&&n.kind!=="verdict")return n;if(e?.open===!1&&(n.kind==="predict"||b(e)>0))return{...n,more:a`<p class="results">${M(e).map(o=>A(o,e,t))}</p>`};if(n.kind==="verdict")return n;let s=e&&t(e.answer===void 0?"ui.class.choose":"ui.class.chosen");return{...n,more:a`${oe(n,e!==void 0)}<p class="aside">${s}</p>`}}function oe({more:n},e){return a`<fieldset class="poll-choices" role="none" ?disabled=${!e}>${n}</fieldset>`}var Xe=200,I=class{#e;#t;#s;#n=new WeakMap;#i="";#o;constructor(e,t){this.#e=e,this.#t=t,addEventListener("message",s=>this.#a(s))}get#r(){return this.#e.querySelector(".class-story iframe")}view({room:e,control:t,words:{t:s}}){if(e?.story===void 0||e.ended||e.role==="student"&&t)return d;let o=()=>{this.#s=void 0,e.role==="teacher"&&this.#t({do:"present"})},i=a`<iframe title=${s("ui.share.story")}></iframe>`;return a`
      <dialog class="class-story" aria-label=${s("ui.share.story")} @cancel=${o}>
        <p class="row">
          <b>${s("ui.class.code",{code:x(e.code)})}</b>
          ${e.role==="teacher"?k({label:s("ui.class.story.stop"),press:o}):s("ui.class.story.following")}
        </p>
        ${ve(e.story.story,i)}
      </dialog>
    `}drawn({room:e,status:t}){let s=e?.role==="teacher";if(s&&t==="open"&&location.hash.startsWith(se)){let w=location.hash.slice(se.length);history.replaceState(history.state,"",location.pathname+location.search),queueMicrotask(()=>this.#t({do:"present",story:w}))}let o=this.#r;if(o===null||e?.story===void 0)return;let{story:i,place:r}=e.story;if(s?this.#n.has(o):this.#n.get(o)===r)return;this.#n.set(o,r),this.#s=s?i:void 0;let{theme:l="auto"}=document.documentElement.dataset,u=new URLSearchParams({story:i,lang:xe(),theme:l});o.contentWindow?.location.replace(p(`/embed?${u}#class=${e.role}&${r}`));let m=o.closest("dialog");m?.open===!1&&m.showModal(),s&&o.focus()}#a({source:e,data:t}){let s=this.#r;this.#s===void 0||s===null||e!==s.contentWindow||(document.activeElement?.localName!=="button"&&s.focus(),!(!E(t)||typeof t.place!="string")&&(this.#i=t.place,this.#o??=setTimeout(()=>{this.#o=void 0,this.#s&&this.#t({do:"present",story:this.#s,place:this.#i})},Xe)))}};var Pe="class name",Ye={asked:"ui.class.said.asked",closed:"ui.class.said.closed",right:"ui.class.said.right",wanted:"ui.class.wanted",you:"ui.class.shown.you",student:"ui.class.shown.student",teacher:"ui.class.said.teacher",ended:"ui.class.over",moved:"ui.class.moved"},B=class extends T{isRead=!0;cardPoll=new K(e=>this.#p(e));#e=new I(this,e=>this.#d(e));#t;#s;#n;#i=[];#o=!1;#r;#a=0;#u=!1;inputs({room:e,words:t,control:s,status:o,course:i}){return[e,t,s,o,i?.step,i?.card]}view(e){let{room:t}=e;if(t===void 0)return d;let s=t===this.#t?[]:Se(this.#t,t);s.length>0&&(this.#i=s),this.#t=t;let{t:o}=e.words;return a`
      <section class="room" aria-label=${o("ui.class")} data-role=${t.role}>
        ${t.role==="teacher"?this.#m(t,e):this.#$(t,e)}
        <p class="unseen" role="status">${this.#i.map(i=>`${o(Ye[i])} `)}</p>
      </section>
      ${this.#e.view(e)}
      ${t.role==="teacher"?a`<pg-class-code></pg-class-code><pg-class-roster></pg-class-roster><pg-class-ask></pg-class-ask><pg-curtain></pg-curtain>`:d}
    `}drawn(e){let{room:t}=e;this.cardPoll.follow(e),this.#e.drawn(e);let s=t?.question&&et(t.question);s!==this.#s&&this.querySelector(".question")?.scrollIntoView({block:"nearest"}),this.#s=s}#m(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${ie(s)}</p>`;let o=we();return a`
      <div class="strip">
        <button class="chip small join" type="button" title=${s("ui.class.code.show")} @click=${()=>this.raise({kind:"dialog",dialog:"class-code"})}>
          <span class="unseen">${s("ui.class.code.show")} </span><b>${x(e.code)}</b><span class="word" aria-hidden="true">${s("ui.class.code.big")}</span>
        </button>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"class-roster"})}>${s("ui.class.followers",{n:e.followers})}</button>
        <span class="gap"></span>
        ${this.#f(e,t)}
        <span class="gap"></span>
        <button class="chip small" type="button" aria-pressed=${String(o)} @click=${()=>this.#g()}>${s("ui.class.large")}</button>
        <button class="chip small" type="button" @click=${()=>this.#w()}>${s(this.#u?"ui.class.end.sure":"ui.class.end")}</button>
      </div>
      ${this.#y(e,t)}
    `}#f({question:e,shown:t},s){let{t:o}=s.words;if(e?.open===!0)return a`<span class="hint">${o("ui.class.question.open")}</span>`;let i=t==="teacher"?void 0:o("ui.class.mineFirst"),r=(l,u)=>k({label:l,why:i,press:()=>i===void 0&&u()});return a`${r(o("ui.class.wins"),()=>this.#h())}${r(o("ui.class.ask"),()=>this.raise({kind:"dialog",dialog:"class-ask"}))}`}#h(){this.raise({kind:"go"}),this.#d({do:"ask",question:{kind:"wins"}})}#y({shown:e,students:t},{words:{t:s}}){return e!=="teacher"?O(s("ui.class.showing"),this.#c(s("ui.class.mine"),{do:"show"},"small primary")):t.some(({wanted:o,agreed:i})=>o&&!i)?a`<p class="strip"><span>${s("ui.class.waiting")}</span>${this.#c(s("ui.class.unask"),{do:"show"})}</p>`:d}#g(){this.raise({kind:"large"}),this.again()}#w(){this.#u&&this.#d({do:"dismiss"}),this.#u=!this.#u,this.again()}#$(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${t.control?a`<span>${s("ui.class.over.yours")}</span>`:tt(e,s)}</p>`;let o=C(F(t),t);this.#a=Math.min(this.#a,e.missedMoves??0);let i=(e.missedMoves??0)>this.#a,r=a`<a class="chip small primary" href=${p(`/class/${e.code}`)} @click=${()=>this.#l()}>${s("ui.class.back")}</a>`;return a`
      <div class="strip">
        ${i?d:a`<span class="where">${s("ui.class.code",{code:x(e.code)})} · ${s(st(e,t.control))}</span>`}
        ${this.#b(e,t)}
        <span class="gap"></span>
        ${t.control?i?d:r:this.#v(e,t)}
      </div>
      ${i?this.#k(e,r,s):d}
      ${this.#x(e,t)} ${o===void 0?d:this.#R(o,t)}
    `}#k({missedMoves:e=0},t,s){let o=()=>{this.#a=e,this.again()};return O(s("ui.class.moved"),t,k({label:s("ui.class.moved.stay"),look:"small",press:o}))}#b({name:e},{words:{t}}){return e!==""&&!this.#o?a`<span class="name"><bdi>${e}</bdi><button class="chip small" type="button" @click=${()=>this.#T()}>${t("ui.class.name.change")}</button></span>`:a`
      <form class="name" @submit=${s=>this.#M(s)}>
        <label><span>${t("ui.class.name")}</span>
          <input name="name" type="text" maxlength=${ne*2} autocomplete="nickname" autocapitalize="words" spellcheck="false" @change=${()=>this.#l()} .defaultValue=${e===""?R(L(Pe)??""):e} /></label>
        <button class="chip small" type="submit">${t("ui.class.name.tell")}</button>
      </form>
    `}#v({code:e,mine:t},{words:{t:s}}){return a`
      ${t===void 0?d:a`<a class="chip small" href=${p(`/class/${e}/s/${t}`)} @click=${()=>this.#l()}>${s("ui.class.mine.on")}</a>`}
      <form method="post" action=${p(`/class/${e}/try`)} @submit=${()=>this.#l()}>
        <button class=${t===void 0?"chip small primary":"chip small"} type="submit">${s(t===void 0?"ui.class.try":"ui.class.try.again")}</button>
      </form>
    `}#x({wanted:e,agreed:t,shown:s},{words:{t:o}}){let i={do:"agree",on:!1};return s==="you"||t?O(o(s==="you"?"ui.class.shown.you":"ui.class.agreed"),this.#c(o("ui.class.consent.back"),i)):e?O(o("ui.class.wanted"),this.#c(o("ui.class.consent.yes"),{do:"agree",on:!0},"small primary"),this.#c(o("ui.class.consent.no"),i)):d}#R(e,{words:{t},control:s,lesson:o}){let i=e.answer,r=`${e.id} ${e.open}`,u=(o!==void 0&&(e.open?s&&e.lesson!==void 0:matchMedia("(max-width: 699px)").matches))!==(this.#n===r),m=()=>{this.#n=this.#n===r?void 0:r,this.again(),this.querySelector(".fold")?.focus()},w=k({label:t(u?"ui.class.unfold":"ui.class.hide"),look:"small fold",press:m}),W=e.right!==void 0&&i!==void 0;return u?O(t(e.open?"ui.class.said.asked":W?Le(e):"ui.class.closed"),w):a`
      <fieldset class="strip question">
        <legend>${e.kind==="wins"&&s?t("ui.class.wins.theirs"):re(e,t)}</legend>
        ${e.open?e.options.map((Q,P)=>a`<button class="chip" type="button" aria-pressed=${String(i===P)} @click=${()=>this.#p({do:"answer",question:e.id,option:P})}>${Q}</button>`):M(e).map(Q=>A(Q,e,t))}
        <span class="hint">${t(e.open?i===void 0?"ui.class.choose":"ui.class.chosen":Le(e))}</span>
        ${e.open&&!(s&&o!==void 0)?d:w}
      </fieldset>
    `}#p(e){this.#l(),this.#o=!1,this.#d(e)}#M(e){e.preventDefault(),this.#l(),this.#o=!1,this.again()}#l(){let e=this.querySelector(".name input"),t=this.model?.room;if(e===null||t?.role!=="student")return;let s=R(e.value);e.value=s,q(Pe,s),s!==(this.#r?.room===t?this.#r.name:t.name)&&(this.#r={name:s,room:t},this.#o=!0,this.#d({do:"name",name:s}))}#T(){this.#o=!0,this.again(),this.querySelector(".name input")?.select()}#c(e,t,s="small"){return k({label:e,look:s,press:()=>this.#d(t)})}#d(e){this.raise({kind:"class",command:e})}};function et({id:n,open:e,right:t}){return`${n} ${e} ${t}`}function Le(n){return n.right===void 0||n.answer===void 0?ae(n):n.right===n.answer?"ui.class.verdict.right":"ui.class.verdict.wrong"}function O(n,...e){return a`<p class="strip shown"><span>${n}</span>${e}</p>`}function ie(n){let e=p($().split("/").slice(0,3).join("/"));return a`<a class="chip small" download href=${`${e}/students.csv?zone=${-new Date().getTimezoneOffset()}`}>${n("ui.record.students")}</a>`}function tt({mine:n},e){return a`
    ${n===void 0?d:a`<a class="chip small primary" href=${p(`/s/${n}`)}>${e("ui.class.mine.on")}</a>`}
    <a class="chip small" href=${p("/")}>${e("ui.class.over.own")}</a>
  `}function re({kind:n,text:e},t){return n==="wins"?t("ui.class.wins.question"):e??""}function ae({kind:n,right:e,translations:t}){return e===void 0?t===void 0?"ui.class.closed":"ui.class.watch":n==="wins"?"ui.class.known":"ui.class.marked"}function st({shown:n},e){return e?"ui.class.where.own":n==="student"?"ui.class.shown.student":n==="you"?"ui.class.where.yours":"ui.class.where.teacher"}var nt=h({url:c,kind:c},{interface:c}),ot=h({ways:y(nt),public:f},{obstacle:c});function qe(n){try{let e=JSON.parse(n??"");return ot(e)&&e.ways.length>0&&e.ways.every(({url:t})=>new URL(t).host!=="")?e:void 0}catch{return}}var D=class extends S{called="ui.class.join";#e="asking";#t;inputs(e){return[...super.inputs(e),e.room]}prepare(e,t){this.#e="asking",t("ways").then(s=>{this.#e=qe(s)??"failed",this.again()})}content({room:e,words:t}){let{t:s}=t;if(e?.role!=="teacher")return a``;let o=typeof this.#e=="string"?void 0:this.#e,i=o?.ways.find(({url:l})=>l===this.#t)??o?.ways[0]??{url:e.url,kind:""},r=o?.obstacle&&t.first([`ui.class.address.${o.obstacle}`],{example:rt()});return a`
      <div class="joining">
        ${r===void 0?this.#s(e.code,i,s):d}
        <div>
          ${r===void 0?a`<p>${s("ui.class.join.how")}</p>`:a`<p class="obstacle" role="status">${r}</p>`}
          <p class="address">${V(i)}/class</p>
          <p class="code">${x(e.code)}</p>
          <p>${s("ui.class.followers",{n:e.followers})}</p>
          ${o===void 0||r!==void 0?d:this.#n(o,i,t)}
        </div>
      </div>
    `}#s(e,{url:t},s){if(this.#e==="asking")return a`<span class="sign"></span>`;let o=this.#e==="failed"?"":`?url=${encodeURIComponent(t)}`;return a`<img class="sign" src=${p(`/class/${e}/qr.svg${o}`)} alt=${s("ui.class.qr")} width="360" height="360" />`}#n({ways:e,public:t},s,{t:o,first:i}){let r=i([`ui.class.address.${s.kind}`],{name:s.interface??""}),l=s.kind!=="given"&&!e.some(u=>V(u)===location.host);return a`
      <div class="reason">
        ${r===void 0?d:a`<p>${r}</p>`}
        ${l?a`<p>${o("ui.class.address.local",{host:location.host})}</p>`:d}
        ${e.length===1?d:this.pick("way",o("ui.class.address"),e.map(({url:u})=>u),s.url,u=>it(e,u),u=>this.#t=u)}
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
    `}};function it(n,e){let{interface:t}=n.find(s=>s.url===e)??{};return t===void 0?V({url:e}):`${V({url:e})} (${t})`}function V({url:n}){return new URL(n,location.href).host}function rt(){return`http://192.168.1.20${location.port===""?"":`:${location.port}`}`}var z=class extends T{#e=e=>this.#t(e);connectedCallback(){document.addEventListener("keydown",this.#e,{capture:!0})}disconnectedCallback(){document.removeEventListener("keydown",this.#e,{capture:!0})}view({words:{t:e}}){return a`<dialog class="curtain" aria-label=${e("ui.class.curtain")} @click=${()=>this.#s?.close()}><p>${e("ui.class.curtain.back")}</p></dialog>`}#t(e){let t=this.#s;if(!(t===null||e.repeat||e.ctrlKey||e.metaKey||e.altKey))if(t.open){if(e.key==="Tab")return;e.preventDefault(),e.stopPropagation(),t.close()}else e.key==="."&&!fe(e,!1)&&(e.preventDefault(),e.stopPropagation(),t.showModal())}get#s(){return this.querySelector("dialog")}};function U(n){let e=n?.role==="teacher"&&!n.ended&&n.shown==="teacher"?n.question:void 0;return e?.kind==="wins"&&e.right===void 0}function Ee({code:n,claims:e},t){let s=me(t);if(n==="leads")return s===void 0?void 0:{leader:s.server};let o=e.filter(({kind:r,obstacle:l})=>r==="cause"&&l===!0).map(r=>r.text);return n==="coming"?o.length===0?void 0:{text:o.join(" ")}:{text:[...e.filter(({kind:r,obstacle:l})=>l!==!0&&r!=="tested"&&r!=="cause").map(r=>r.text),...o].join(" ")}}function le({servers:n,cuts:e,broken:t,manual:s}){return JSON.stringify([n.map(({server:o,status:i,role:r,currentTerm:l})=>[o,i,r,l]),e,t,s])}function de({playing:n,present:e,travel:t}){return!n&&t.end!==void 0&&e<t.end}var _=class extends T{isRead=!0;#e;#t="";#s;inputs(e){let{room:t,words:s,control:o,course:i}=e;return[t,s,o,i?.step,i?.card,...U(t)?[le(e.state),de(e)]:[]]}view(e){let{room:t,words:{t:s}}=e,o=C(F(e),e);return t?.role!=="teacher"||o?.counts===void 0||t.ended?d:a`
      <section class="poll" aria-labelledby="poll-asked">
        <h2 id="poll-asked">${re(o,s)}</h2>
        ${o.open?this.#i(o,t,s):this.#r(o,s)}
        ${U(t)&&this.#e!==void 0?this.#a(this.#e,o,e):d}
      </section>
    `}drawn(e){let{room:t}=e,s=t?.role==="teacher"&&t.question?.open===!0?t.question.id:void 0;s!==void 0&&s!==this.#s&&this.querySelector(".poll")?.scrollIntoView({block:"nearest"}),this.#s=s;let o=U(e.room)?`${e.room?.question?.id} ${le(e.state)}`:"";o!==this.#t&&(this.#t=o,o!==""&&this.#n(o,e))}async#n(e,t){let s=$e(`${$()}/stream`),o=ke(await s(be({ask:"leader"},document.documentElement.lang.slice(0,2),{...t,looking:!1})));e!==this.#t||this.model===void 0||(this.#e=o&&Ee(o,this.model.state),this.again())}#i(e,{followers:t},s){let o=e.translations===void 0;return a`
      <ul class="options">${e.options.map(i=>a`<li>${i}</li>`)}</ul>
      <p class="so-far" role="status">${s("ui.class.answered.of",{n:b(e),of:Math.max(t,b(e))})}</p>
      <p class="hint">${s("ui.class.hidden")}</p>
      <p class="row">
        ${o?a`<button class="chip primary" type="button" @click=${()=>this.#o()}>${s("ui.class.closePlay")}</button>`:d}
        <button class=${o?"chip":"chip primary"} type="button" @click=${()=>this.raise({kind:"class",command:{do:"close"}})}>${s("ui.class.close")}</button>
      </p>
    `}#o(){this.raise({kind:"class",command:{do:"close"}}),this.raise({kind:"sequence",commands:[{do:"play"}]})}#r(e,t){return a`
      <ol class="poll-bars">${M(e).map(s=>H(s,t))}</ol>
      <p class="hint">${t("ui.class.answered",{n:b(e)})} ${t(ae(e))}</p>
      <p class="row"><button class="chip small" type="button" @click=${()=>this.raise({kind:"class",command:{do:"clear"}})}>${t("ui.class.clear")}</button></p>
    `}#a(e,{open:t},s){let{t:o}=s.words,i=de(s)?a` ${o("ui.class.wins.past")}`:d;if("text"in e)return a`
        <div class="hindered" role="status">
          <p>${e.text}${i}</p>
          <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"why",question:{ask:"leader"}})}>${o("ui.class.wins.help")}</button>
        </div>
      `;let r=e.leader,l={do:"crash",server:r};return a`
      <div class="hindered" role="status">
        <p>${o("ui.class.wins.leads",{server:r})}${i}</p>
        <button class="chip small primary" type="button" @click=${()=>this.raise(t?{kind:"command",command:l}:{kind:"sequence",commands:[l,{do:"play"}]})}>${o("ui.menu.crash",{server:r})}</button>
      </div>
    `}};var ce=200,J=60,Ne=6,at=2;function je(n,e,t){let s=n.trim(),o=e.map(l=>R(l,J)).filter(l=>l!=="");if(s==="")return"text";if(o.length<at)return"options";if(new Set(o).size<o.length)return"twice";let i={kind:"text",text:R(s,ce),options:o};if(t===void 0)return i;let r=o.indexOf(R(e[t]??"",J));return r<0?"right":{...i,right:r}}var lt=40,Fe="class questions",dt=h({kind:v("text"),text:c,options:y(c)},{right:g});function ct(n){let e=ge(n);return Array.isArray(e)?e.filter(t=>dt(t)):[]}function He(n,e){return[...ue(n,e),e].slice(-lt)}function ue(n,{text:e,options:t}){return n.filter(s=>s.text!==e||s.options.join(`
`)!==t.join(`
`))}function Z(){return ct(L(Fe))}function pe(n){q(Fe,JSON.stringify(n))}var ut={text:"ui.class.ask.noText",options:"ui.class.ask.fewOptions",twice:"ui.class.ask.twice",right:"ui.class.ask.noRight"},Ae=Array.from({length:Ne},(n,e)=>e),G=class extends S{called="ui.class.ask.title";#e;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=void 0;let e=this.model?.room;if(!(e?.role!=="teacher"||(e.prepared??[]).length>0))for(let t of Z())this.raise({kind:"class",command:{do:"prepare",question:t}})}content(e){let{room:t}=e,{t:s}=e.words,o=this.#e,i=t?.role==="teacher"?t.prepared??[]:[];return a`
      ${i.length===0?d:a`<h3>${s("ui.class.prepared")}</h3>
            <ul class="prepared">${i.map(r=>this.#t(r,s))}</ul>
            <h3>${s("ui.class.ask.new")}</h3>`}
      <div class="fields asking">
        <label><span>${s("ui.class.ask.text")}</span><input name="text" type="text" data-first maxlength=${ce} aria-invalid=${o==="text"?"true":d} /></label>
        ${Ae.map(r=>a`<label><span>${s("ui.class.ask.option",{i:r+1})}</span><input name="option" type="text" maxlength=${J} /></label>`)}
        <label><span>${s("ui.class.ask.right")}</span>
          <select name="right"><option value="">${s("ui.class.ask.right.none")}</option>${Ae.map(r=>a`<option value=${r}>${s("ui.class.ask.option",{i:r+1})}</option>`)}</select></label>
      </div>
      <p class="hint">${s("ui.class.ask.what")}</p>
      <p role="alert">${o===void 0?d:s(ut[o])}</p>
      <footer>
        <button class="chip" type="button" @click=${()=>this.#i()}>${s("ui.class.ask.keep")}</button>
        <button class="chip primary" type="submit">${s("ui.class.ask.send")}</button>
      </footer>
    `}#t(e,t){let{id:s,text:o,options:i,asked:r}=e;return a`
      <li data-prepared=${s}>
        <span class="text">${o}<span class="hint">${r?a`<b>✓ ${t("ui.class.prepared.asked")}</b> · `:d}${i.join(" · ")}</span></span>
        <button class="chip small primary" type="button" @click=${()=>this.#s({do:"ask",prepared:s})}>${t("ui.class.ask.send")}</button>
        <button class="chip small" type="button" @click=${()=>this.#n(e)}>${t("ui.class.prepared.remove")}</button>
      </li>
    `}submit(e){let t=this.#o(e);return t===void 0?!1:(this.#s({do:"ask",question:t}),!0)}#s(e){this.raise({kind:"go"}),this.raise({kind:"class",command:e}),this.close()}#n(e){pe(ue(Z(),e)),this.raise({kind:"class",command:{do:"discard",prepared:e.id}})}#i(){let e=this.querySelector("form"),t=e===null?void 0:this.#o(new FormData(e));t!==void 0&&(this.raise({kind:"class",command:{do:"prepare",question:t}}),pe(He(Z(),t)),e?.reset(),e?.querySelector("[data-first]")?.focus())}#o(e){let t=te(e,"right"),s=je(te(e,"text"),e.getAll("option").map(String),t===""?void 0:Number(t));return this.#e=typeof s=="string"?s:void 0,this.again(),typeof s=="string"?void 0:s}};function Ke(n,e){let t=e.trim().toLowerCase(),s=t===""?n:n.filter(({name:i})=>i.toLowerCase().includes(t));return{listed:s.map((i,r)=>({pupil:i,i:r,rank:pt(i)})).sort((i,r)=>i.rank-r.rank||i.i-r.i).slice(0,100).map(({pupil:i})=>i),found:s.length}}function pt({here:n,trying:e,wanted:t,agreed:s}){return t||s?0:n?e?1:2:3}function Ie({reached:n={}},e){return(e?.steps??[]).filter(({goals:t})=>t.length>0).map(({id:t,title:s,goals:o})=>({title:s,goals:o.length,reached:o.filter(i=>n[t]?.includes(i.id)===!0).length}))}var X=class extends S{called="ui.class.students";#e="";#t="teacher";inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=""}drawn({room:e}){let t=e?.role==="teacher"?e.shown:"teacher";t!==this.#t&&t!=="teacher"&&this.close(),this.#t=t}content(e){let{room:t,words:s}=e,{t:o}=s;if(t?.role!=="teacher")return a``;let{listed:i,found:r}=Ke(t.students,this.#e);return a`
      <p class="hint">${o("ui.class.students.seen")}</p>
      <label class="seeking"><span>${o("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${l=>this.#o(l)} /></label>
      <ul class="roster">${i.map(l=>this.#s(l,t,e))}</ul>
      <p class="hint" role="status">
        ${o("ui.class.found",{n:r})} ${r>100?o("ui.class.more",{most:100}):d}
      </p>
      <p>${ie(o)}</p>
    `}#s(e,t,{lesson:s,words:{t:o}}){let{id:i,name:r,here:l,trying:u}=e,m=Ie(e,s);return a`
      <li data-student=${i}>
        <bdi class="name">${r===""?o("ui.class.nameless"):r}</bdi>
        <span class="state">${o(l?u?"ui.class.trying":"ui.class.following":"ui.class.gone")}</span>
        ${m.length===0?d:a`<span class="per-step">${m.map(w=>mt(w,o))}</span>`}
        ${this.#n(e,t,o)}
      </li>
    `}#n({id:e,trying:t,wanted:s,agreed:o},{shown:i},r){if(i===e)return a`<button class="chip small" type="button" @click=${()=>this.#i(void 0)}>${r("ui.class.mine")}</button>`;if(s&&!o)return a`<button class="chip small" type="button" @click=${()=>this.#i(void 0)}>${r("ui.class.asked.unask")}</button>`;let l=t?void 0:r("ui.class.noRun");return k({label:r(o?"ui.class.show.agreed":"ui.class.show"),why:l,press:()=>l===void 0&&this.#i(e)})}#i(e){this.raise({kind:"class",command:e===void 0?{do:"show"}:{do:"show",student:e}})}#o(e){e.target instanceof HTMLInputElement&&(this.#e=e.target.value,this.again())}};function mt({title:n,goals:e,reached:t},s){let o=s("ui.class.reached",{title:n,reached:t,goals:e});return a`<span class="step" role="img" aria-label=${o} title=${o}>${"●".repeat(t)}${"○".repeat(e-t)}</span>`}var ft=ee(h({text:c,options:y(c)})),Ve=h({id:g,kind:v("wins","text"),options:y(c),open:f},{text:c,answer:g,counts:y(g),right:g,answered:g,lesson:c,step:c,translations:ft}),ze=h({story:c,place:c}),ht=h({role:v("student"),code:c,me:c,name:c,trying:f,shown:v("teacher","student","you"),wanted:f,agreed:f,ended:f},{mine:c,story:ze,question:Ve,missedMoves:g}),yt=h({id:c,name:c,here:f,trying:f,wanted:f,agreed:f},{reached:ee(y(c))}),gt=h({id:g,text:c,options:y(c),asked:f}),wt=h({role:v("teacher"),code:c,url:c,followers:g,students:y(yt),shown:c,ended:f},{story:ze,question:Ve,prepared:y(gt)});function Ue(n,e){return E(e)&&(ht(e)&&De(e.question)||wt(e)&&De(e.question))?e:n}function De(n){if(n===void 0)return!0;let e=n.options.length,t=s=>s===void 0||Number.isInteger(s)&&s>=0&&s<e;return Object.values(n.translations??{}).some(({options:s})=>s.length!==e)?!1:e>0&&t(n.answer)&&t(n.right)&&(n.counts===void 0||n.counts.length===e)}customElements.define("pg-class",B);customElements.define("pg-poll",_);customElements.define("pg-class-code",D);customElements.define("pg-class-roster",X);customElements.define("pg-class-ask",G);customElements.define("pg-curtain",z);var Y;document.addEventListener("formdata",({formData:n})=>{Y?.role==="student"&&n.set("me",Y.me)});Re(()=>Y?.ended===!1);function tn(n,e){let t=Ue(n,e);Y=t;let s=t?.role==="student"&&t.me!==(n?.role==="student"?n.me:void 0);return t!==void 0&&(s||n===void 0||t.ended!==n.ended)&&Te(t,{path:$(),protocol:location.protocol}),s&&Me([t.code,$().split("/")[2]??t.code],t.me),t}export{tn as told};
