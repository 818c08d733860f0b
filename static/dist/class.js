import{$ as Ce,A as Oe,Aa as k,B as We,C as le,Da as M,E as de,Gb as A,Q as p,R as $,S as H,U as ue,Vc as Ae,Wc as Fe,X as ce,Z as pe,a,bd as Ne,c as d,cd as je,dc as Ke,e as Se,ec as He,i as Ee,j as Pe,m as W,mb as S,n as q,o as Qe,p as re,pa as Le,q as c,r as m,s as w,t as v,u as f,vb as qe,w as ae,x as h,y as K}from"./chunk-LA5ROJHA.js";function pt(n,e){if(/^\/lessons(\/|$)/.test(n))return`${e.split("/").slice(0,3).join("/")}${n}`}function De(n){let e=({target:t})=>{let s=t instanceof Element?t.closest("a"):null;if(s===null||s.origin!==location.origin||!n())return;let o=p("");if(!s.pathname.startsWith(`${o}/`))return;let i=pt(s.pathname.slice(o.length),$());i!==void 0&&(s.pathname=p(i))};for(let t of["click","auxclick","contextmenu"])document.addEventListener(t,e,{capture:!0})}function Be(n,e){Ke.me=e;for(let t of["sessionStorage","localStorage"])try{for(let s of n)self[t].setItem(He(s),e)}catch{}}var mt=720*3600;function Ie(n,e){let[t,s]=n.role==="teacher"?["teaches",e.path.split("/")[2]]:["follows",`${n.code}.${n.me}`],o=e.protocol==="https:"?"; Secure":"";document.cookie=`playground_${t}=${s}; Path=${p("")||"/"}; Max-Age=${n.ended?0:mt}; SameSite=Lax${o}`}function C(n){return n.length===6?`${n.slice(0,3)}-${n.slice(3)}`:n}var me=40;function x(n,e=me){return[...n.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,"").trim()].slice(0,e).join("").trim()}function Ve(n,e){if(n===void 0)return[];let t=[],[s,o]=[n.question,e.question];return o?.open===!0&&!(s?.id===o.id&&s.open)&&t.push("asked"),s?.open===!0&&o?.id===s.id&&!o.open&&t.push("closed"),o?.right!==void 0&&o.lesson===void 0&&(s?.id!==o.id||s.right===void 0)&&t.push("right"),e.role==="student"&&n.role==="student"&&e.wanted&&!n.wanted&&!e.agreed&&t.push("wanted"),e.role==="student"&&n.role==="student"&&(e.missedMoves??0)>(n.missedMoves??0)&&t.push("moved"),e.shown!==n.shown&&t.push(e.shown==="you"||e.shown==="teacher"?e.shown:"student"),e.ended&&!n.ended&&t.push("ended"),t}function R({options:n,counts:e,answer:t,right:s}){let o=Ue(e);return n.map((i,r)=>{let l=e?.[r],u=o===0||l===void 0?0:l/o*100;return{option:i,count:l,share:Math.round(u),length:Math.round(u*10)/10,right:r===s,own:r===t}})}function ze(n,e){let t=e.map(s=>n.translations?.[s?.split("-")[0]??""]).find(Boolean);return{...n,...t}}function he(n){let e=n.room?.question;return e?.lesson!==void 0&&e.lesson===n.lesson?.name&&e.step===n.course?.step&&!e.interrupted?e:void 0}function fe(n,e){return n?.choices??e.map(({id:t})=>t)}function ye({lesson:n,course:e}){let t=n?.player?.decks[e?.step??""]?.cards.findIndex(({kind:s})=>s==="predict");return e?.card===`card/${t}/0`}function F(n){let e=n.room?.question;if(e?.lesson===void 0)return e;let t=he(n)!==void 0&&ye(n);return e.open&&!t?e:void 0}function b(n){return n.answered??Ue(n.counts)}function Ue(n){return(n??[]).reduce((e,t)=>e+Math.max(0,t),0)}var ht=ae(h({text:c,options:f(c)})),_e=h({id:w,kind:v("wins","text"),options:f(c),open:m},{text:c,answer:w,counts:f(w),right:w,answered:w,lesson:c,step:c,choices:f(c),translations:ht,interrupted:m}),Ze=h({story:c,place:c}),ft=h({role:v("student"),code:c,me:c,name:c,trying:m,shown:v("teacher","student","you"),wanted:m,agreed:m,ended:m},{mine:c,story:Ze,question:_e,missedMoves:w,unsaved:m}),yt=h({id:c,name:c,here:m,trying:m,wanted:m,agreed:m},{reached:ae(f(c))}),gt=h({id:w,text:c,options:f(c),asked:m}),wt=h({role:v("teacher"),code:c,url:c,followers:w,students:f(yt),shown:c,ended:m},{story:Ze,question:_e,prepared:f(gt),unsaved:m}),E={role:"student",code:"",me:"",name:"",trying:!0,shown:"teacher",wanted:!1,agreed:!1,ended:!0};function Ye(n,e){return K(e)?e.kind==="noClass"?n?.ended?n:E:ft(e)&&Je(e.question)||wt(e)&&Je(e.question)?e:n:n}function Je(n){if(n===void 0)return!0;let e=n.options.length,t=s=>s===void 0||Number.isInteger(s)&&s>=0&&s<e;return Object.values(n.translations??{}).some(({options:s})=>s.length!==e)?!1:e>0&&t(n.answer)&&t(n.right)&&(n.counts===void 0||n.counts.length===e)}function P(n,{lesson:e}){return n&&ze(n,[e?.lang,document.documentElement.lang])}function N({answer:n},e){return n===void 0?"ui.class.choose":e?.unsaved?"ui.class.chosen.unsaved":"ui.class.chosen"}function j({option:n,count:e=0,share:t,length:s,right:o},i){return a`
    <li class=${o?"right":""}>
      <span class="option">${n}${o?a` <span class="mark">✓ ${i("ui.class.right")}</span>`:d}</span>
      <svg viewBox="0 0 ${100} 10" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" width=${100} height="10" /><rect class="part" width=${s} height="10" /></svg>
      <span class="count">${i("ui.class.votes",{n:e})} · ${t}%</span>
    </li>
  `}function D({option:n,count:e,right:t,own:s},o,i){let r=s&&!t&&o.right!==void 0;return a`
    <span class="result ${t?"right":""} ${r?"wrong":""}">
      <span class="option">
        <b>${n}</b>
        ${t?a`<span class="mark">✓ <span>${i("ui.class.right")}</span></span>`:d}
        ${s?a`<span class="yours">${r?"✕":"·"} <span>${i("ui.class.yours")}</span></span>`:d}
      </span>
      ${e===void 0?d:a`<span class="votes">${i("ui.class.votes",{n:e})}</span>`}
    </span>
  `}var ge={do:"ask",question:{kind:"prediction"}},I=class{#e;#s;#t=new Map;constructor(e){this.#e=e}follow(e){let{room:t,control:s,course:o}=e,[i,r]=[this.#n(e),this.#s];if(t?.role!=="teacher"||t.ended||!s||(this.#s=o,r?.step===o?.step&&r?.card===o?.card))return;let l=Xe(t),u=l!==void 0&&r?.step===o?.step&&$t(l,r?.card,o?.card);u&&l.open&&this.#e({do:"close"}),u&&this.#e({do:"clear"}),ye(e)&&i===void 0&&(u||!l?.open)&&this.#e(ge)}#n(e){let t=e.room?.question,s=`${t?.lesson} ${t?.step}`;return t?.interrupted?this.#t.delete(s):t?.lesson!==void 0&&!t.open&&b(t)>0&&this.#t.set(s,t),he(e)??this.#t.get(`${e.lesson?.name} ${e.course?.step}`)}face(e,t){let{model:s,step:o}=e,{room:i,control:r}=s;if(i===void 0||i.ended)return t(e);let l=P(this.#n(s),s),u=l&&kt(l,e,t(e).kind==="verdict");if(i.role==="teacher")return this.#r(t({...e,picked:void 0}),u,i,e);let y=fe(u,o.ask),g=O=>{let oe=y.indexOf(O);u?.open===!0&&this.#e({do:"answer",question:u.id,option:oe}),e.pick(O)};if(r)return t({...e,pick:g});let Q=u===void 0?e.picked:y[u.answer??-1];return bt(t({...e,pick:g,picked:Q}),u,s)}#r(e,t,s,{model:o,deck:i,next:r}){let{t:l}=o.words,u=t&&a`<ol class="poll-bars">${R(t).map(g=>j(g,l))}</ol>`;if(e.kind==="verdict"){let g=a`<div class="asked brief" lang=${o.lesson?.lang??d}>${i.question?Ee(i.question):t?.text}</div>`;return t!==void 0&&b(t)>0?{...e,lead:g,more:u}:e}if(e.kind!=="predict")return e;if(t?.open===!0)return{...e,more:B(e,!1),main:{label:l("ui.class.showResults"),press:()=>this.#e({do:"close"})}};if(t===void 0&&Xe(s)!==void 0)return{...e,more:B(e,!1),main:{label:l("ui.class.ask.title"),press:()=>this.#e(ge)}};let y=a`<button class="press ask-again" type="button" @click=${()=>this.#e(ge)}>
      ${l(t===void 0?"ui.class.ask.title":"ui.class.askAgain")}</button>`;return{...e,more:a`${u??B(e,!1)}${o.control?y:d}`,main:{label:l("ui.player.continue"),press:r}}}};function Xe({question:n}){return n?.lesson===void 0?n:void 0}function $t({kind:n,open:e,right:t},s,o){return s===void 0||s.startsWith("running")||o?.startsWith("exploring")?!1:n==="wins"?t!==void 0||s.startsWith("exploring"):!e}function kt({right:n,...e},{step:t,deck:s},o){return n??=fe(e,t.ask).indexOf(s.cards.find(({kind:i})=>i==="verdict")?.goal??""),n<0||!o?e:{...e,right:n}}function bt(n,e,{room:t,words:{t:s}}){if(n.kind!=="predict"&&n.kind!=="verdict")return n;if(e?.open===!1&&(n.kind==="predict"||b(e)>0))return{...n,more:a`<p class="results">${R(e).map(i=>D(i,e,s))}</p>`};if(n.kind==="verdict")return n;let o=e&&s(N(e,t));return{...n,more:a`${B(n,e!==void 0)}<p class="aside">${o}</p>`}}function B({more:n},e){return a`<fieldset class="poll-choices" role="none" ?disabled=${!e}>${n}</fieldset>`}var vt=200;function T({room:n,control:e}){return n?.story!==void 0&&!n.ended&&!(n.role==="student"&&e)}async function xt(n){if(!n.includes("."))return n;let e=await ue(p(`/api/story?story=${n}`)).then(s=>s.text()).catch(()=>""),t=(await Ce(e,!0)).story??n;return Oe(n,t),t}function Rt(n){!n.key.startsWith("Arrow")||n.altKey||(n.preventDefault(),n.currentTarget.showPicker?.())}var V=class{#e;#s;#t;#n;#r=new WeakMap;#o=!1;#a="";#l;#d;#i;constructor(e,t,s){this.#d=s,this.#e=e,this.#s=t,addEventListener("message",o=>this.#g(o)),addEventListener("keydown",o=>this.#y(o),{capture:!0})}get#m(){return this.#e.querySelector(".class-story iframe")}stop(){this.#t=this.#n=void 0,this.#s({do:"present"})}async#u(e){this.#n=await xt(e),this.#a="",this.#n!==this.#t&&this.#s({do:"present",story:this.#n})}async#f(){this.#i=[];let e=await ue(p(`/api/story/list?lang=${pe()}`)).then(t=>t.text()).catch(()=>{});this.#i=re(e,f(h({story:c,title:c}))),this.#i&&this.#d()}menu({words:{t:e}}){let t=({target:o})=>{let i=o;this.#u(i.value),i.value="",i.blur()},s=({story:o,title:i,original:r})=>a`<option value=${o}>${r?e("ui.class.figures.yours",{title:i}):i}</option>`;return a`<select class="figures" aria-label=${e("ui.class.figures")} @change=${t} @keydown=${Rt}>
      <option value="" hidden>${e("ui.class.figures")}</option>${We(this.#i??[]).flat().map(s)}
    </select>`}onward({room:e,words:{t}}){if(e?.story===void 0)return d;let s=le(this.#i??[],e.story.story,1);return a`<div class="strip">
      ${k({label:t("ui.class.story.stop"),look:"small",press:()=>this.stop()})}
      <span class="gap"></span>
      ${s&&k({label:t("ui.class.figures.next",{title:s.title}),look:"small next-figure",press:()=>{this.#u(s.story)}})}
    </div>`}view(e){if(!T(e))return d;let t=e.words.t("ui.share.story");return a`
      <section class="class-story" role="main" aria-label=${t}>
        <h1 class="unseen">${t}</h1>
        ${Se(e.room?.story?.story,a`<iframe title=${t}></iframe>`)}
        <pg-poll></pg-poll>
      </section>
    `}drawn(e){let{room:t,status:s}=e;document.body.toggleAttribute("data-class-story",T(e)),this.#e.querySelector("pg-poll")?.draw(e),this.#o=t?.question?.open===!0;let o=t?.role==="teacher";o&&s==="open"&&this.#i===void 0&&this.#f();let i=o&&location.hash.startsWith(ce);if(i&&this.#e.toggleAttribute("data-awaits-story",!0),i&&s==="open"){let Q=location.hash.slice(ce.length);history.replaceState(history.state,"",location.pathname+location.search),this.#u(Q)}let r=this.#m;if(r===null||t?.story===void 0)return;let{story:l,place:u}=t.story;if(this.#e.removeAttribute("data-awaits-story"),l===this.#n&&(this.#n=void 0),o?this.#r.has(r):this.#r.get(r)===u)return;this.#r.set(r,u),this.#t=o?l:void 0;let{theme:y="auto"}=document.documentElement.dataset,g=new URLSearchParams({story:l,lang:pe(),theme:y});r.contentWindow?.location.replace(p(`/embed?${g}#class=${t.role}&${u}`)),o&&r.focus()}#y(e){let[t,{key:s,shiftKey:o,target:i}]=[this.#m,e];t===null||e.altKey||e.ctrlKey||e.metaKey||!(i instanceof Element)||s==="."||i.closest("dialog, input, .site-menu")||i.closest("select")&&!s.startsWith("Page")||(e.stopPropagation(),!(this.#t===void 0||Ae(e)===void 0)&&(s===" "&&i.closest("button")||(e.preventDefault(),t.focus(),t.contentWindow?.dispatchEvent(new KeyboardEvent("keydown",{key:s,shiftKey:o})))))}#g({source:e,data:t}){let s=this.#m;if(this.#t===void 0||s===null||e!==s.contentWindow)return;document.activeElement?.localName!=="button"&&s.focus();let o=typeof t=="string"?re(t,h({method:c}))?.method:void 0,r=(o==="next"||o==="prev")&&le(this.#i??[],this.#t,o==="next"?1:-1);o==="next"&&this.#o?this.#s({do:"close"}):r&&this.#u(r.story),!(!K(t)||typeof t.place!="string")&&(this.#a=t.place,this.#l??=setTimeout(()=>{this.#l=void 0,this.#t&&(this.#n??this.#t)===this.#t&&this.#s({do:"present",story:this.#t,place:this.#a})},vt))}};var we="class name",Tt={asked:"ui.class.said.asked",closed:"ui.class.said.closed",right:"ui.class.said.right",wanted:"ui.class.wanted",you:"ui.class.shown.you",student:"ui.class.shown.student",teacher:"ui.class.said.teacher",ended:"ui.class.over",moved:"ui.class.moved"},z=class extends M{isRead=!0;cardPoll=new I(e=>this.#w(e));#e=new V(this,e=>this.#p(e),()=>this.again());#s;#t;#n;#r=[];#o=!1;#a;#l;#d=0;#i=!1;constructor(){super();for(let e of["click","keyup","blur"])addEventListener(e,t=>this.#k(t))}inputs({room:e,words:t,control:s,status:o,course:i}){return[e,t,s,o,i?.step,i?.card]}view(e){let{room:t}=e;if(t===void 0)return d;let s=t===this.#s||t===E?[]:Ve(this.#s,t);s.length>0&&(this.#r=s),this.#s=t;let{t:o}=e.words;return a`
      <section class="room" aria-label=${o("ui.class")} data-role=${t.role}>
        ${t.role==="teacher"?this.#m(t,e):this.#b(t,e)}
        ${t.role==="teacher"&&t.unsaved?a`<p class="strip shown unsaved" role="alert">${o("ui.class.unsaved")} ${U(o)}</p>`:d}
        <p class="unseen" role="status">${this.#r.map(i=>`${o(Tt[i])} `)}</p>
      </section>
      ${this.#e.view(e)}
      ${t.role==="teacher"?a`<pg-class-code></pg-class-code><pg-class-roster></pg-class-roster><pg-class-ask></pg-class-ask><pg-curtain></pg-curtain>`:d}
    `}drawn(e){let{room:t}=e;this.cardPoll.follow(e),this.#e.drawn(e),t?.role==="teacher"&&location.hash==="#join"&&(history.replaceState(history.state,"",location.pathname+location.search),setTimeout(()=>this.raise({kind:"dialog",dialog:"class-code"})));let s=t?.question&&`${Mt(t.question)} ${T(e)}`;s!==this.#t&&this.querySelector(".question")?.scrollIntoView({block:"nearest"}),this.#t=s}#m(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${U(s)}</p>`;let o=A();return a`
      <div class="strip">
        <button class="chip small join" type="button" title=${s("ui.class.code.show")} @click=${()=>this.raise({kind:"dialog",dialog:"class-code"})}>
          <span class="unseen">${s("ui.class.code.show")} </span><b>${C(e.code)}</b><span class="word">${s("ui.class.code.big")}</span>
        </button>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"class-roster"})}>${s("ui.class.followers",{n:e.followers})}</button>
        <span class="gap"></span>
        ${this.#u(e,t)}
        <span class="gap"></span>
        ${this.#e.menu(t)}
        <button class="chip small" type="button" aria-pressed=${String(o)} @click=${()=>this.#g()}>${s("ui.class.large")}</button>
        <button class="chip small end-class" type="button" @click=${()=>this.#$()}>${s(this.#i?"ui.class.end.sure":"ui.class.end")}</button>
      </div>
      ${this.#e.onward(t)}
      ${this.#y(e,t)}
    `}#u({question:e,followers:t,shown:s,story:o},i){let{t:r}=i.words;if(e?.open===!0){let y=b(e);return a`<b class="so-far" role="status">${r("ui.class.answered.of",{n:y,of:Math.max(t,y)})}</b>`}let l=s==="teacher"?void 0:r("ui.class.mineFirst"),u=(y,g)=>k({label:y,why:l,press:()=>l===void 0&&g()});return a`${o?d:u(r("ui.class.wins"),()=>this.#f())}${u(r("ui.class.ask"),()=>this.raise({kind:"dialog",dialog:"class-ask"}))}`}#f(){this.raise({kind:"go"}),this.#p({do:"ask",question:{kind:"wins"}})}#y({shown:e,students:t},{words:{t:s}}){return e!=="teacher"?L(s("ui.class.showing"),this.#h(s("ui.class.mine"),{do:"show"},"small primary")):t.some(({wanted:o,agreed:i})=>o&&!i)?a`<p class="strip"><span>${s("ui.class.waiting")}</span>${this.#h(s("ui.class.unask"),{do:"show"})}</p>`:d}#g(){this.raise({kind:"large"}),this.again()}#$(){this.#i&&this.#p({do:"dismiss"}),this.#i=!this.#i,this.again()}#k(e){let t=e.target instanceof Element&&e.target.matches(".end-class"),s=e instanceof KeyboardEvent&&e.key==="Escape";!this.#i||t&&!s||(this.#i=!1,this.again())}#b(e,t){let{t:s}=t.words;if(e===E)return a`<p class="strip" role="status">${s("ui.class.absent")}</p>`;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${t.control?a`<span>${s("ui.class.over.yours")}</span>`:St(e,s)}</p>`;let o=P(F(t),t);this.#d=Math.min(this.#d,e.missedMoves??0);let i=(e.missedMoves??0)>this.#d,r=a`<a class="chip small primary" href=${p(`/class/${e.code}`)} @click=${()=>this.#c()}>${s("ui.class.back")}</a>`;return a`
      <div class="strip">
        ${i?d:a`<span class="where">${s("ui.class.code",{code:C(e.code)})} · ${s(T(t)?"ui.class.story.following":Et(e,t.control))}</span>`}
        ${this.#x(e,t)}
        <span class="gap"></span>
        ${t.control?i?d:r:e.story?d:this.#R(e,t)}
      </div>
      ${i?this.#v(e,r,s):d}
      ${this.#T(e,t)} ${o===void 0?d:this.#M(o,t)}
    `}#v({missedMoves:e=0},t,s){let o=()=>{this.#d=e,this.again()};return L(s("ui.class.moved"),t,k({label:s("ui.class.moved.stay"),look:"small",press:o}))}#x({name:e},{words:{t},course:s,control:o}){this.#a??=s?.step;let i=!o&&s!==void 0&&s.step!==this.#a&&!W(we);return(e!==""||i)&&!this.#o?a`<span class="name"><bdi>${e}</bdi><button class="chip small" type="button" @click=${()=>this.#E()}>${t(e===""?"ui.class.name":"ui.class.name.change")}</button></span>`:a`
      <form class="name" @submit=${r=>this.#S(r)}>
        <label><span>${t("ui.class.name")}</span>
          <input name="name" type="text" maxlength=${me*2} autocomplete="nickname" autocapitalize="words" spellcheck="false" @input=${()=>this.#o=!0} @change=${()=>this.#c()} .defaultValue=${e===""?x(W(we)??""):e} /></label>
        <button class="chip small" type="submit">${t("ui.class.name.tell")}</button>
      </form>
    `}#R({code:e,mine:t},{words:{t:s}}){return a`
      ${t===void 0?d:a`<a class="chip small" href=${p(`/class/${e}/s/${t}`)} @click=${()=>this.#c()}>${s("ui.class.mine.on")}</a>`}
      <form method="post" action=${p(`/class/${e}/try`)} @submit=${()=>this.#c()}>
        <button class=${t===void 0?"chip small primary":"chip small"} type="submit">${s(t===void 0?"ui.class.try":"ui.class.try.again")}</button>
      </form>
    `}#T({wanted:e,agreed:t,shown:s},{words:{t:o}}){let i={do:"agree",on:!1};return s==="you"||t?L(o(s==="you"?"ui.class.shown.you":"ui.class.agreed"),this.#h(o("ui.class.consent.back"),i)):e?L(o("ui.class.wanted"),this.#h(o("ui.class.consent.yes"),{do:"agree",on:!0},"small primary"),this.#h(o("ui.class.consent.no"),i)):d}#M(e,t){let{words:{t:s},control:o,lesson:i}=t,r=e.answer,l=`${e.id} ${e.open}`,u=matchMedia("(max-width: 699px)").matches||T(t)&&matchMedia("(max-height: 520px)").matches,g=((i!==void 0||T(t))&&(e.open?o&&e.lesson!==void 0:u))!==(this.#n===l),Q=()=>{this.#n=this.#n===l?void 0:l,this.again(),this.querySelector(".fold")?.focus()},O=k({label:s(g?"ui.class.unfold":"ui.class.hide"),look:"small fold",press:Q}),oe=e.right!==void 0&&r!==void 0;return g?L(s(e.open?"ui.class.said.asked":oe?et(e):"ui.class.closed"),O):a`
      <fieldset class="strip question">
        <legend>${e.kind==="wins"&&o?s("ui.class.wins.theirs"):$e(e,s)}</legend>
        ${e.open?e.options.map((ie,Me)=>a`<button class="chip" type="button" aria-pressed=${String(r===Me)} @click=${()=>this.#w({do:"answer",question:e.id,option:Me})}>${ie}</button>`):R(e).map(ie=>D(ie,e,s))}
        <span class="hint">${s(e.open?N(e,t.room):et(e))}</span>
        ${e.open&&!(o&&i!==void 0)?d:O}
      </fieldset>
    `}#w(e){this.#c(),this.#o=!1,this.#a="",this.#p(e)}#S(e){e.preventDefault(),this.#c(),this.#o=!1,this.again()}#c(){let e=this.querySelector(".name input"),t=this.model?.room;if(e===null||t?.role!=="student")return;let s=x(e.value);e.value=s,q(we,s),s!==(this.#l?.room===t?this.#l.name:t.name)&&(this.#l={name:s,room:t},this.#o=!0,this.#p({do:"name",name:s}))}#E(){this.#o=!0,this.again(),this.querySelector(".name input")?.select()}#h(e,t,s="small"){return k({label:e,look:s,press:()=>this.#p(t)})}#p(e){this.raise({kind:"class",command:e})}};function Mt({id:n,open:e,right:t}){return`${n} ${e} ${t}`}function et(n){return n.right===void 0||n.answer===void 0?ke(n):n.right===n.answer?"ui.class.verdict.right":"ui.class.verdict.wrong"}function L(n,...e){return a`<p class="strip shown"><span>${n}</span>${e}</p>`}function U(n){let e=p($().split("/").slice(0,3).join("/"));return a`<a class="chip small" download href=${`${e}/students.csv?zone=${-new Date().getTimezoneOffset()}`}>${n("ui.record.students")}</a>`}function St({mine:n},e){return a`
    ${n===void 0?d:a`<a class="chip small primary" href=${p(`/s/${n}`)}>${e("ui.class.mine.on")}</a>`}
    <a class="chip small" href=${p("/")}>${e("ui.class.over.own")}</a>
  `}function $e({kind:n,text:e},t){return n==="wins"?t("ui.class.wins.question"):e??""}function ke({kind:n,right:e,lesson:t}){return e===void 0?t===void 0?"ui.class.closed":"ui.class.watch":n==="wins"?"ui.class.known":"ui.class.marked"}function Et({shown:n},e){return e?"ui.class.where.own":n==="student"?"ui.class.shown.student":n==="you"?"ui.class.where.yours":"ui.class.where.teacher"}var Pt=h({url:c,kind:c},{interface:c}),Qt=h({ways:f(Pt),public:m},{obstacle:c});function tt(n){try{let e=JSON.parse(n??"");return Qt(e)&&e.ways.length>0&&e.ways.every(({url:t})=>new URL(t).host!=="")?e:void 0}catch{return}}var J=class extends S{called="ui.class.join";#e="asking";#s;constructor(){super(),this.addEventListener("keydown",e=>{e.key==="PageDown"&&(e.preventDefault(),e.stopPropagation(),this.close())})}inputs(e){return[...super.inputs(e),e.room]}prepare(e,t){this.#e="asking",t("ways").then(s=>{this.#e=tt(s)??"failed",this.again()})}content({room:e,words:t}){let{t:s}=t;if(e?.role!=="teacher")return a``;let o=typeof this.#e=="string"?void 0:this.#e,i=o?.ways.find(({url:l})=>l===this.#s)??o?.ways[0]??{url:e.url,kind:""},r=o?.obstacle&&t.first([`ui.class.address.${o.obstacle}`],{example:Wt(),port:location.port||"80"});return a`
      <div class="joining">
        ${r===void 0?this.#t(e.code,i,s):d}
        <div>
          ${r===void 0?a`<p>${s("ui.class.join.how")}</p>`:a`<p class="obstacle" role="status">${r}</p>`}
          <p class="address">${_(i)}/class</p>
          <p class="code">${C(e.code)}</p>
          <p>${s("ui.class.followers",{n:e.followers})}</p>
          ${o===void 0||r!==void 0?d:this.#n(o,i,t)}
        </div>
      </div>
    `}#t(e,{url:t},s){if(this.#e==="asking")return a`<span class="sign"></span>`;let o=this.#e==="failed"?"":`?url=${encodeURIComponent(t)}`;return a`<img class="sign" src=${p(`/class/${e}/qr.svg${o}`)} alt=${s("ui.class.qr")} width="360" height="360" />`}#n({ways:e,public:t},s,{t:o,first:i}){let r=i([`ui.class.address.${s.kind}`],{name:s.interface??""}),l=s.kind!=="given"&&!e.some(u=>_(u)===location.host);return a`
      <div class="reason">
        ${r===void 0?d:a`<p>${r}</p>`}
        ${l?a`<p>${o("ui.class.address.local",{host:location.host})}</p>`:d}
        ${e.length===1?d:this.pick("way",o("ui.class.address"),e.map(({url:u})=>u),s.url,u=>Ot(e,u),u=>this.#s=u)}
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
    `}};function Ot(n,e){let{interface:t}=n.find(s=>s.url===e)??{};return t===void 0?_({url:e}):`${_({url:e})} (${t})`}function _({url:n}){return new URL(n,location.href).host}function Wt(){return`http://192.168.1.20${location.port===""?"":`:${location.port}`}`}var Z=class extends M{#e=e=>this.#s(e);connectedCallback(){document.addEventListener("keydown",this.#e,{capture:!0})}disconnectedCallback(){document.removeEventListener("keydown",this.#e,{capture:!0})}view({words:{t:e}}){return a`<dialog class="curtain" aria-label=${e("ui.class.curtain")} @click=${()=>this.#t?.close()}><p>${e("ui.class.curtain.back")}</p></dialog>`}#s(e){let t=this.#t;if(!(t===null||e.repeat||e.ctrlKey||e.metaKey||e.altKey))if(t.open){if(e.key==="Tab")return;e.preventDefault(),e.stopPropagation(),t.close()}else e.key==="."&&!Fe(e,!1)&&(e.preventDefault(),e.stopPropagation(),t.showModal())}get#t(){return this.querySelector("dialog")}};function Y(n){let e=n?.role==="teacher"&&!n.ended&&n.shown==="teacher"?n.question:void 0;return e?.kind==="wins"&&e.right===void 0}function st({code:n,claims:e,summary:t},s){let o=Le(s);if(n==="leads")return o===void 0?void 0:{leader:o.server};let i=e.filter(({kind:r,obstacle:l})=>r==="cause"&&l===!0).map(r=>r.text);return n==="coming"?i.length===0?void 0:{text:i.join(" ")}:{text:e.find(r=>r.code==="stalls")?.text??t.lead}}function be({servers:n,cuts:e,broken:t,manual:s}){return JSON.stringify([n.map(({server:o,status:i,role:r,currentTerm:l})=>[o,i,r,l]),e,t,s])}function ve({playing:n,present:e,travel:t}){return!n&&t.end!==void 0&&e<t.end}var Ct=[1,.9,.8,.7,.6];function nt(n){let e=t=>t.scrollHeight>t.clientHeight+1&&getComputedStyle(t).overflowY!=="visible";for(let t of Ct)if(n.style.setProperty("--fit",String(t)),!A()||![n,...n.children].some(e))return}var G=class extends M{isRead=!0;#e;#s="";#t;#n=new ResizeObserver(()=>this.#r());inputs(e){let{room:t,words:s,control:o,course:i}=e;return[t,s,o,i?.step,i?.card,...Y(t)?[be(e.state),ve(e)]:[]]}view(e){let{room:t,words:{t:s}}=e,o=P(F(e),e);if(t?.role!=="teacher"||o?.counts===void 0||t.ended)return d;if(t.story!==void 0&&this.closest(".class-story")===null)return d;let i=Y(t)&&this.#e!==void 0?this.#i(this.#e,o,e):d;return a`
      <section class="poll" aria-labelledby="poll-asked">
        <h2 id="poll-asked">${$e(o,s)}</h2>
        ${o.open?[this.#a(o,t,e),i]:[i,this.#d(o,s)]}
      </section>
    `}drawn(e){let{room:t}=e,s=t?.role==="teacher"&&t.question?.open===!0?t.question.id:void 0;s!==void 0&&s!==this.#t&&this.querySelector(".poll")?.scrollIntoView({block:"nearest"}),this.#t=s,this.#n.disconnect();for(let i of this.querySelectorAll(".poll"))this.#n.observe(i);let o=Y(e.room)?`${e.room?.question?.id} ${be(e.state)}`:"";o!==this.#s&&(this.#s=o,o!==""&&this.#o(o,e))}#r(){requestAnimationFrame(()=>this.querySelectorAll(".poll").forEach(nt))}async#o(e,t){let s=qe(`${$()}/stream`),o=Ne(await s(je({ask:"leader"},document.documentElement.lang.slice(0,2),{...t,looking:!1})));e!==this.#s||this.model===void 0||(this.#e=o&&st(o,this.model.state),this.again())}#a(e,{story:t},{course:s,words:{t:o}}){let i=e.lesson===void 0&&t===void 0,r=s?.card?.startsWith("exploring")===!0;return a`
      <ul class="options">${e.options.map(l=>a`<li>${l}</li>`)}</ul>
      <p class="hint">${o("ui.class.hidden")}</p>
      <p class="row">
        ${i?a`<button class="chip primary" type="button" ?data-remote=${r} @click=${()=>this.#l()}>${o("ui.class.closePlay")}</button>`:d}
        <button class=${i?"chip":"chip primary"} type="button" ?data-remote=${i} @click=${()=>this.raise({kind:"class",command:{do:"close"}})}>${o("ui.class.close")}</button>
      </p>
    `}#l(){this.raise({kind:"class",command:{do:"close"}}),this.raise({kind:"sequence",commands:[{do:"play"}]})}#d(e,t){return a`
      <ol class="poll-bars" data-question=${e.kind}>${R(e).map(s=>j(s,t))}</ol>
      <p class="hint">${t("ui.class.answered",{n:b(e)})} ${t(ke(e))}</p>
      <p class="row"><button class="chip small" type="button" @click=${()=>this.raise({kind:"class",command:{do:"clear"}})}>${t("ui.class.clear")}</button></p>
    `}#i(e,{open:t},s){let{t:o}=s.words,i=ve(s)?a` ${o("ui.class.wins.past")}`:d;if("text"in e)return t?d:a`
        <div class="hindered" role="status">
          <p>${e.text}${i}</p>
          <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"why",question:{ask:"leader"}})}>${o("ui.class.wins.help")}</button>
        </div>
      `;let r=e.leader,l={do:"crash",server:r};return a`
      <div class="hindered" role="status">
        <p>${o("ui.class.wins.leads",{server:r})}${i}</p>
        <button class="chip small primary" type="button" @click=${()=>this.raise(t?{kind:"command",command:l}:{kind:"sequence",commands:[l,{do:"play"}]})}>${o("ui.menu.crash",{server:r})}</button>
      </div>
    `}};var xe=200,X=60,ot=6,Lt=2;function it(n,e,t){let s=n.trim(),o=e.map(l=>x(l,X)).filter(l=>l!=="");if(s==="")return"text";if(o.length<Lt)return"options";if(new Set(o).size<o.length)return"twice";let i={kind:"text",text:x(s,xe),options:o};if(t===void 0)return i;let r=o.indexOf(x(e[t]??"",X));return r<0?"right":{...i,right:r}}var qt=40,rt="class questions",Kt=h({kind:v("text"),text:c,options:f(c)},{right:w});function Ht(n){let e=Qe(n);return Array.isArray(e)?e.filter(t=>Kt(t)):[]}function at(n,e){return[...Re(n,e),e].slice(-qt)}function Re(n,{text:e,options:t}){return n.filter(s=>s.text!==e||s.options.join(`
`)!==t.join(`
`))}function ee(){return Ht(W(rt))}function Te(n){q(rt,JSON.stringify(n))}var At={text:"ui.class.ask.noText",options:"ui.class.ask.fewOptions",twice:"ui.class.ask.twice",right:"ui.class.ask.noRight"},lt=Array.from({length:ot},(n,e)=>e),te=class extends S{called="ui.class.ask.title";#e;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=void 0;let e=this.model?.room;if(!(e?.role!=="teacher"||(e.prepared??[]).length>0))for(let t of ee())this.raise({kind:"class",command:{do:"prepare",question:t}})}content(e){let{room:t}=e,{t:s}=e.words,o=this.#e,i=t?.role==="teacher"?t.prepared??[]:[];return a`
      ${i.length===0?d:a`<h3>${s("ui.class.prepared")}</h3>
            <ul class="prepared">${i.map(r=>this.#s(r,s))}</ul>
            <h3>${s("ui.class.ask.new")}</h3>`}
      <div class="fields asking">
        <label><span>${s("ui.class.ask.text")}</span><input name="text" type="text" data-first maxlength=${xe} aria-invalid=${o==="text"?"true":d} /></label>
        ${lt.map(r=>a`<label><span>${s("ui.class.ask.option",{i:r+1})}</span><input name="option" type="text" maxlength=${X} /></label>`)}
        <label><span>${s("ui.class.ask.right")}</span>
          <select name="right"><option value="">${s("ui.class.ask.right.none")}</option>${lt.map(r=>a`<option value=${r}>${s("ui.class.ask.option",{i:r+1})}</option>`)}</select></label>
      </div>
      <p class="hint">${s("ui.class.ask.what")}</p>
      <p role="alert">${o===void 0?d:s(At[o])}</p>
      <footer>
        <button class="chip" type="button" @click=${()=>this.#r()}>${s("ui.class.ask.keep")}</button>
        <button class="chip primary" type="submit">${s("ui.class.ask.send")}</button>
      </footer>
    `}#s(e,t){let{id:s,text:o,options:i,asked:r}=e;return a`
      <li data-prepared=${s}>
        <span class="text">${o}<span class="hint">${r?a`<b>✓ ${t("ui.class.prepared.asked")}</b> · `:d}${i.join(" · ")}</span></span>
        <button class="chip small primary" type="button" @click=${()=>this.#t({do:"ask",prepared:s})}>${t("ui.class.ask.send")}</button>
        <button class="chip small" type="button" @click=${()=>this.#n(e)}>${t("ui.class.prepared.remove")}</button>
      </li>
    `}submit(e){let t=this.#o(e);return t===void 0?!1:(this.#t({do:"ask",question:t}),!0)}#t(e){this.raise({kind:"go"}),this.raise({kind:"class",command:e}),this.close()}#n(e){Te(Re(ee(),e)),this.raise({kind:"class",command:{do:"discard",prepared:e.id}})}#r(){let e=this.querySelector("form"),t=e===null?void 0:this.#o(new FormData(e));t!==void 0&&(this.raise({kind:"class",command:{do:"prepare",question:t}}),Te(at(ee(),t)),e?.reset(),e?.querySelector("[data-first]")?.focus())}#o(e){let t=de(e,"right"),s=it(de(e,"text"),e.getAll("option").map(String),t===""?void 0:Number(t));return this.#e=typeof s=="string"?s:void 0,this.again(),typeof s=="string"?void 0:s}};function dt(n,e){let t=e.trim().toLowerCase(),s=t===""?n:n.filter(({name:i})=>i.toLowerCase().includes(t));return{listed:s.map((i,r)=>({pupil:i,i:r,rank:Ft(i)})).sort((i,r)=>i.rank-r.rank||i.i-r.i).slice(0,100).map(({pupil:i})=>i),found:s.length}}function Ft({here:n,trying:e,wanted:t,agreed:s}){return t||s?0:n?e?1:2:3}function ut({reached:n={}},e){return(e?.steps??[]).filter(({goals:t})=>t.length>0).map(({id:t,title:s,goals:o})=>({title:s,goals:o.length,reached:o.filter(i=>n[t]?.includes(i.id)===!0).length}))}var se=class extends S{called="ui.class.students";#e="";#s="teacher";#t;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e="",this.#t=void 0}drawn({room:e}){let t=e?.role==="teacher"?e.shown:"teacher";t!==this.#s&&t!=="teacher"&&this.close(),this.#s=t}content(e){let{room:t,words:s}=e,{t:o}=s;if(t?.role!=="teacher")return a``;let{listed:i,found:r}=dt(t.students,this.#e);return a`
      <p class="hint">${o("ui.class.students.seen")} ${e.lesson===void 0?d:o("ui.class.students.goals")}</p>
      <label class="seeking"><span>${o("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${l=>this.#l(l)} /></label>
      <ul class="roster">${i.map(l=>this.#r(l,t,e))}</ul>
      <p class="hint" role="status">
        ${o("ui.class.found",{n:r})} ${r>100?o("ui.class.more",{most:100}):d}
      </p>
      <p>${U(o)} ${k({label:o("ui.class.link"),look:"small",press:()=>{this.#n()}})}</p>
      <p class="hint" role="status">${this.#t&&o(this.#t)}</p>
      <input class="unseen private-link" readonly tabindex="-1" aria-label=${o("ui.class.link")} />
    `}async#n(){let e=this.querySelector(".private-link");if(e===null)return;let t=this.model?.room?.role==="teacher"?this.model.room.url:location.href;e.value=new URL(p(H($())),t).href,this.#t=await Pe(e.value,e)?"ui.class.link.copied":"ui.class.link.selected",this.again()}#r(e,t,{lesson:s,words:{t:o}}){let{id:i,name:r,trying:l}=e,u=ut(e,s);return a`
      <li data-student=${i}>
        <bdi class="name">${r===""?o("ui.class.nameless"):r}</bdi>
        <span class="state">${o(e.here?l?"ui.class.trying":"ui.class.following":"ui.class.gone")}</span>
        ${u.length===0?d:a`<span class="per-step">${u.map(y=>Nt(y,o))}</span>`}
        ${this.#o(e,t,o)}
      </li>
    `}#o({id:e,trying:t,wanted:s,agreed:o},{shown:i},r){if(i===e)return a`<button class="chip small" type="button" @click=${()=>this.#a(void 0)}>${r("ui.class.mine")}</button>`;if(s&&!o)return a`<button class="chip small" type="button" @click=${()=>this.#a(void 0)}>${r("ui.class.asked.unask")}</button>`;let l=t?void 0:r("ui.class.noRun");return k({label:r(o?"ui.class.show.agreed":"ui.class.show"),why:l,press:()=>l===void 0&&this.#a(e)})}#a(e){this.raise({kind:"class",command:e===void 0?{do:"show"}:{do:"show",student:e}})}#l(e){e.target instanceof HTMLInputElement&&(this.#e=e.target.value,this.again())}};function Nt({title:n,goals:e,reached:t},s){let o=s("ui.class.reached",{title:n,reached:t,goals:e});return a`<span class="step" role="img" aria-label=${o} title=${o}>${"●".repeat(t)}${"○".repeat(e-t)}</span>`}customElements.define("pg-class",z);customElements.define("pg-poll",G);customElements.define("pg-class-code",J);customElements.define("pg-class-roster",se);customElements.define("pg-class-ask",te);customElements.define("pg-curtain",Z);var ne;document.addEventListener("formdata",({formData:n})=>{ne?.role==="student"&&n.set("me",ne.me)});De(()=>ne?.ended===!1);function Ln(n,e){let t=Ye(n,e);if(t===E)return t;ne=t;let s=t?.role==="student"&&t.me!==(n?.role==="student"?n.me:void 0);return t!==void 0&&(s||n===void 0||t.ended!==n.ended)&&Ie(t,{path:H($()),protocol:location.protocol}),s&&Be([t.code,$().split("/")[2]??t.code],t.me),t}export{Ln as told};
