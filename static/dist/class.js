import{A as Ce,B as qe,C as ue,Ea as g,G as Ke,Ha as P,I as ce,J as p,K as $,L as j,Lb as N,N as pe,Q as me,S as he,U as He,a,c as d,cd as De,dd as Be,e as Qe,hb as fe,i as Le,j as Oe,jc as je,kc as Ne,kd as Ie,ld as Ve,m as C,n as A,o as We,p as le,q as c,qb as E,r as m,s as k,t as T,ta as Ae,u as h,w as de,x as f,y as F,zb as Fe}from"./chunk-4FKDYQUW.js";function gt(n,e){if(/^\/lessons(\/|$)/.test(n))return`${e.split("/").slice(0,3).join("/")}${n}`}function ze(n){let e=({target:t})=>{let s=t instanceof Element?t.closest("a"):null;if(s===null||s.origin!==location.origin||!n())return;let i=p("");if(!s.pathname.startsWith(`${i}/`))return;let o=gt(s.pathname.slice(i.length),$());o!==void 0&&(s.pathname=p(o))};for(let t of["click","auxclick","contextmenu"])document.addEventListener(t,e,{capture:!0})}function Ue(n,e){je.me=e;for(let t of["sessionStorage","localStorage"])try{for(let s of n)self[t].setItem(Ne(s),e)}catch{}}var wt=720*3600;function Je(n,e){if(n.role==="teacher"&&n.ended)return;let[t,s]=n.role==="teacher"?["teaches",e.path.split("/")[2]]:["follows",`${n.code}.${n.me}`],i=e.protocol==="https:"?"; Secure":"";document.cookie=`playground_${t}=${s}; Path=${p("")||"/"}; Max-Age=${n.ended?0:wt}; SameSite=Lax${i}`}function _e(n){let e=j(n);return/^\/teach\/\w{26}$/.test(e)?e:void 0}function q(n){return n.length===6?`${n.slice(0,3)}-${n.slice(3)}`:n}var ye=40;function M(n,e=ye){return[...n.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,"").trim()].slice(0,e).join("").trim()}function Ze(n,e){if(n===void 0)return[];let t=[],[s,i]=[n.question,e.question];return i?.open===!0&&!(s?.id===i.id&&s.open)&&t.push("asked"),s?.open===!0&&i?.id===s.id&&!i.open&&t.push("closed"),i?.right!==void 0&&i.lesson===void 0&&(s?.id!==i.id||s.right===void 0)&&t.push("right"),e.role==="student"&&n.role==="student"&&e.wanted&&!n.wanted&&!e.agreed&&t.push("wanted"),e.role==="student"&&n.role==="student"&&(e.missedMoves??0)>(n.missedMoves??0)&&t.push("moved"),e.shown!==n.shown&&t.push(e.shown==="you"||e.shown==="teacher"?e.shown:"student"),e.ended&&!n.ended&&t.push("ended"),t}function b({options:n,counts:e,answer:t,right:s}){let i=Ge(e);return n.map((o,r)=>{let l=e?.[r],u=i===0||l===void 0?0:l/i*100;return{option:o,count:l,share:Math.round(u),length:Math.round(u*10)/10,right:r===s,own:r===t}})}function Ye(n,e){let t=e.map(s=>n.translations?.[s?.split("-")[0]??""]).find(Boolean);return{...n,...t}}function ge(n){let e=n.room?.question;return e?.lesson!==void 0&&e.lesson===n.lesson?.name&&e.step===n.course?.step&&!e.interrupted?e:void 0}function we(n,e){return n?.choices??e.map(({id:t})=>t)}function $e({lesson:n,course:e}){let t=n?.player?.decks[e?.step??""]?.cards.findIndex(({kind:s})=>s==="predict");return e?.card?.split(" ")[0]===`card/${t}/0`}function D(n){let e=n.room?.question;if(e?.lesson===void 0)return e;let t=ge(n)!==void 0&&$e(n);return e.open&&!t?e:void 0}function v(n){return n.answered??Ge(n.counts)}function Ge(n){return(n??[]).reduce((e,t)=>e+Math.max(0,t),0)}var $t=de(f({text:c,options:h(c)})),ke=f({id:k,kind:T("wins","text"),options:h(c),open:m},{text:c,answer:k,counts:h(k),right:k,answered:k,lesson:c,step:c,choices:h(c),translations:$t,interrupted:m}),et=f({story:c,place:c}),kt=f({role:T("student"),code:c,me:c,name:c,trying:m,shown:T("teacher","student","you"),wanted:m,agreed:m,ended:m},{mine:c,story:et,question:ke,missedMoves:k,unsaved:m}),vt=f({id:c,name:c,here:m,trying:m,wanted:m,agreed:m},{reached:de(h(c))}),bt=f({id:k,text:c,options:h(c),asked:m}),xt=f({role:T("teacher"),code:c,url:c,followers:k,students:h(vt),shown:c,ended:m},{story:et,question:ke,prepared:h(bt),results:h(ke),unsaved:m}),Q={role:"student",code:"",me:"",name:"",trying:!0,shown:"teacher",wanted:!1,agreed:!1,ended:!0};function tt(n,e){return F(e)?e.kind==="noClass"?n?.ended?n:Q:kt(e)&&Xe(e.question)||xt(e)&&Xe(e.question)?e:n:n}function Xe(n){if(n===void 0)return!0;let e=n.options.length,t=s=>s===void 0||Number.isInteger(s)&&s>=0&&s<e;return Object.values(n.translations??{}).some(({options:s})=>s.length!==e)?!1:e>0&&t(n.answer)&&t(n.right)&&(n.counts===void 0||n.counts.length===e)}function x(n,{lesson:e}){return n&&Ye(n,[e?.lang,document.documentElement.lang])}function B({answer:n},e){return n===void 0?"ui.class.choose":e?.unsaved?"ui.class.chosen.unsaved":"ui.class.chosen"}function L({option:n,count:e=0,share:t,length:s,right:i},o){return a`
    <li class=${i?"right":""}>
      <span class="option">${n}${i?a` <span class="mark">✓ ${o("ui.class.right")}</span>`:d}</span>
      <svg viewBox="0 0 ${100} 10" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" width=${100} height="10" /><rect class="part" width=${s} height="10" /></svg>
      <span class="count">${o("ui.class.votes",{n:e})} · ${t}%</span>
    </li>
  `}function I({option:n,count:e,right:t,own:s},i,o){let r=s&&!t&&i.right!==void 0;return a`
    <span class="result ${t?"right":""} ${r?"wrong":""}">
      <span class="option">
        <b>${n}</b>
        ${t?a`<span class="mark">✓ <span>${o("ui.class.right")}</span></span>`:d}
        ${s?a`<span class="yours">${r?"✕":"·"} <span>${o("ui.class.yours")}</span></span>`:d}
      </span>
      ${e===void 0?d:a`<span class="votes">${o("ui.class.votes",{n:e})}</span>`}
    </span>
  `}var ve={do:"ask",question:{kind:"prediction"}},z=class{#e;#s;#t=new Map;constructor(e){this.#e=e}follow(e){let{room:t,control:s,course:i}=e,[o,r]=[this.#n(e),this.#s];if(t?.role!=="teacher"||t.ended||!s||(this.#s=i,r?.step===i?.step&&r?.card?.split(" ")[0]===i?.card?.split(" ")[0])||Ke(i?.card).by==="another tab")return;let l=nt(t),u=l!==void 0&&r?.step===i?.step&&Rt(l,r?.card,i?.card);u&&l.open&&this.#e({do:"close"}),u&&this.#e({do:"clear"}),$e(e)&&o===void 0&&(u||!l?.open)&&this.#e(ve)}#n(e){let t=e.room?.question,s=`${t?.lesson} ${t?.step}`;return t?.interrupted?this.#t.delete(s):t?.lesson!==void 0&&!t.open&&v(t)>0&&this.#t.set(s,t),ge(e)??this.#t.get(`${e.lesson?.name} ${e.course?.step}`)}face(e,t){let{model:s,step:i}=e,{room:o,control:r}=s;if(o===void 0||o.ended)return t(e);let l=x(this.#n(s),s),u=l&&Tt(l,e,t(e).kind==="verdict");if(o.role==="teacher")return this.#i(t({...e,picked:void 0}),u,o,e);let y=we(u,i.ask),w=W=>{let re=y.indexOf(W);u?.open===!0&&this.#e({do:"answer",question:u.id,option:re}),e.pick(W)};if(r)return t({...e,pick:w});let O=u===void 0?e.picked:y[u.answer??-1];return Mt(t({...e,pick:w,picked:O}),u,s)}#i(e,t,s,{model:i,deck:o,next:r}){let{t:l}=i.words,u=t&&a`<ol class="poll-bars">${b(t).map(w=>L(w,l))}</ol>`;if(e.kind==="verdict"){let w=a`<div class="asked brief" lang=${i.lesson?.lang??d}>${o.question?Le(o.question):t?.text}</div>`;return t!==void 0&&v(t)>0?{...e,lead:w,more:u}:e}if(e.kind!=="predict")return e;if(t?.open===!0)return{...e,more:V(e,!1),main:{label:l("ui.class.showResults"),press:()=>this.#e({do:"close"})}};if(t===void 0&&nt(s)!==void 0)return{...e,more:V(e,!1),main:{label:l("ui.class.ask.title"),press:()=>this.#e(ve)}};let y=a`<button class="press ask-again" type="button" @click=${()=>this.#e(ve)}>
      ${l(t===void 0?"ui.class.ask.title":"ui.class.askAgain")}</button>`;return{...e,more:a`${u??V(e,!1)}${i.control?y:d}`,main:{label:l("ui.player.continue"),press:r}}}};function nt({question:n}){return n?.lesson===void 0?n:void 0}function Rt({kind:n,open:e,right:t},s,i){return s===void 0||s.startsWith("running")||i?.startsWith("exploring")?!1:n==="wins"?t!==void 0||s.startsWith("exploring"):!e}function Tt({right:n,...e},{step:t,deck:s},i){return n??=we(e,t.ask).indexOf(s.cards.find(({kind:o})=>o==="verdict")?.goal??""),n<0||!i?e:{...e,right:n}}function Mt(n,e,{room:t,words:{t:s}}){if(n.kind!=="predict"&&n.kind!=="verdict")return n;if(e?.open===!1&&(n.kind==="predict"||v(e)>0))return{...n,more:a`<p class="results">${b(e).map(o=>I(o,e,s))}</p>`};if(n.kind==="verdict")return n;let i=e&&s(B(e,t));return{...n,more:a`${V(n,e!==void 0)}<p class="aside">${i}</p>`}}function V({more:n},e){return a`<fieldset class="poll-choices" role="none" ?disabled=${!e}>${n}</fieldset>`}var it=_e($()),R=class{status;#e;#s;constructor(e,t){this.#e=e,this.#s=t}view(e,t){return a`${g({label:t("ui.class.link"),look:"small",press:()=>{this.#t(e)}})}
      <span class="hint" role="status">${this.status&&t(this.status)}</span>
      <input class="unseen private-link" readonly tabindex="-1" aria-label=${t("ui.class.link")} />`}async#t({url:e}){let t=this.#e.querySelector(".private-link");t===null||it===void 0?this.status="ui.class.link.lost":(t.value=new URL(p(it),e).href,this.status=await Oe(t.value,t)?"ui.class.link.copied":"ui.class.link.selected"),this.#s()}};var St=200;function S({room:n,control:e}){return n?.story!==void 0&&!n.ended&&!(n.role==="student"&&e)}async function Pt(n){if(!n.includes("."))return n;let e=await pe(p(`/api/story?story=${n}`)).then(s=>s.text()).catch(()=>""),t=(await He(e,!0)).story??n;return Ce(n,t),t}function Et(n){!n.key.startsWith("Arrow")||n.altKey||(n.preventDefault(),n.currentTarget.showPicker?.())}var U=class{#e;#s;#t;#n;#i=new WeakMap;#o=!1;#r="";#d;#u;#a;constructor(e,t,s){this.#u=s,this.#e=e,this.#s=t,addEventListener("message",i=>this.#g(i)),addEventListener("keydown",i=>this.#y(i),{capture:!0})}get#l(){return this.#e.querySelector(".class-story iframe")}stop(){this.#t=this.#n=void 0,this.#s({do:"present"})}async#c(e){this.#n=await Pt(e),this.#r="",this.#n!==this.#t&&this.#s({do:"present",story:this.#n})}async#f(){this.#a=[];let e=await pe(p(`/api/story/list?lang=${he()}`)).then(t=>t.text()).catch(()=>{});this.#a=le(e,h(f({story:c,title:c}))),this.#a&&this.#u()}menu({words:{t:e}}){let t=({target:i})=>{let o=i;this.#c(o.value),o.value="",o.blur()},s=({story:i,title:o,original:r})=>a`<option value=${i}>${r?e("ui.class.figures.yours",{title:o}):o}</option>`;return a`<select class="figures" aria-label=${e("ui.class.figures")} @change=${t} @keydown=${Et}>
      <option value="" hidden>${e("ui.class.figures")}</option>${qe(this.#a??[]).flat().map(s)}
    </select>`}onward({room:e,words:{t}}){if(e?.story===void 0)return d;let s=ue(this.#a??[],e.story.story,1);return a`<div class="strip">
      ${g({label:t("ui.class.story.stop"),look:"small",press:()=>this.stop()})}
      <span class="gap"></span>
      ${s&&g({label:t("ui.class.figures.next",{title:s.title}),look:"small next-figure",press:()=>{this.#c(s.story)}})}
    </div>`}view(e){if(!S(e))return d;let t=e.words.t("ui.share.story");return a`
      <section class="class-story" role="main" aria-label=${t}>
        <h1 class="unseen">${t}</h1>
        ${Qe(e.room?.story?.story,a`<iframe title=${t}></iframe>`)}
        <pg-poll></pg-poll>
      </section>
    `}drawn(e){let{room:t,status:s}=e;document.body.toggleAttribute("data-class-story",S(e)),this.#e.querySelector("pg-poll")?.draw(e),this.#o=t?.question?.open===!0;let i=t?.role==="teacher";i&&s==="open"&&this.#a===void 0&&this.#f();let o=i&&location.hash.startsWith(me);if(o&&this.#e.toggleAttribute("data-awaits-story",!0),o&&s==="open"){let O=location.hash.slice(me.length);history.replaceState(history.state,"",location.pathname+location.search),this.#c(O)}let r=this.#l;if(r===null||t?.story===void 0)return;let{story:l,place:u}=t.story;if(this.#e.removeAttribute("data-awaits-story"),l===this.#n&&(this.#n=void 0),i?this.#i.has(r):this.#i.get(r)===u)return;this.#i.set(r,u),this.#t=i?l:void 0;let{theme:y="auto"}=document.documentElement.dataset,w=new URLSearchParams({story:l,lang:he(),theme:y});r.contentWindow?.location.replace(p(`/embed?${w}#class=${t.role}&${u}`)),i&&r.focus()}#y(e){let[t,{key:s,shiftKey:i,target:o}]=[this.#l,e];t===null||e.altKey||e.ctrlKey||e.metaKey||!(o instanceof Element)||s==="."||o.closest("dialog, input, .site-menu")||o.closest("select")&&!s.startsWith("Page")||(e.stopPropagation(),!(this.#t===void 0||De(e)===void 0)&&(s===" "&&o.closest("button")||(e.preventDefault(),t.focus(),t.contentWindow?.dispatchEvent(new KeyboardEvent("keydown",{key:s,shiftKey:i})))))}#g({source:e,data:t}){let s=this.#l;if(this.#t===void 0||s===null||e!==s.contentWindow)return;document.activeElement?.localName!=="button"&&s.focus();let i=typeof t=="string"?le(t,f({method:c}))?.method:void 0,r=(i==="next"||i==="prev")&&ue(this.#a??[],this.#t,i==="next"?1:-1);i==="next"&&this.#o?this.#s({do:"close"}):r&&this.#c(r.story),!(!F(t)||typeof t.place!="string")&&(this.#r=t.place,this.#d??=setTimeout(()=>{this.#d=void 0,this.#t&&(this.#n??this.#t)===this.#t&&this.#s({do:"present",story:this.#t,place:this.#r})},St))}};var be="class name",Qt={asked:"ui.class.said.asked",closed:"ui.class.said.closed",right:"ui.class.said.right",wanted:"ui.class.wanted",you:"ui.class.shown.you",student:"ui.class.shown.student",teacher:"ui.class.said.teacher",ended:"ui.class.over",moved:"ui.class.moved"},J=class extends P{isRead=!0;cardPoll=new z(e=>this.#w(e));#e=new U(this,e=>this.#m(e),()=>this.again());#s=new R(this,()=>this.again());#t;#n;#i;#o=[];#r=!1;#d;#u;#a=0;#l=!1;constructor(){super();for(let e of["click","keyup","blur"])addEventListener(e,t=>this.#b(t))}inputs({room:e,words:t,control:s,status:i,course:o}){return[e,t,s,i,o?.step,o?.card]}view(e){let{room:t}=e;if(t===void 0)return d;let s=t===this.#t||t===Q?[]:Ze(this.#t,t);s.length>0&&(this.#o=s),this.#t=t;let{t:i}=e.words;return a`
      <section class="room" aria-label=${i("ui.class")} data-role=${t.role}>
        ${t.role==="teacher"?this.#c(t,e):this.#x(t,e)}
        ${t.role==="teacher"&&t.unsaved?a`<p class="strip shown unsaved" role="alert">${i("ui.class.unsaved")} ${_(i)}</p>`:d}
        <p class="unseen" role="status">${this.#o.map(o=>`${i(Qt[o])} `)}</p>
      </section>
      ${this.#e.view(e)}
      ${t.role==="teacher"?a`<pg-class-code></pg-class-code><pg-class-roster></pg-class-roster><pg-class-ask></pg-class-ask><pg-curtain></pg-curtain>`:d}
    `}drawn(e){let{room:t}=e;this.cardPoll.follow(e),this.#e.drawn(e),t?.role==="teacher"&&location.hash==="#join"&&(history.replaceState(history.state,"",location.pathname+location.search),setTimeout(()=>this.raise({kind:"dialog",dialog:"class-code"})));let s=t?.question&&`${Lt(t.question)} ${S(e)}`;s!==this.#n&&this.querySelector(".question")?.scrollIntoView({block:"nearest"}),this.#n=s}#c(e,t){let{t:s}=t.words;if(e.ended)return this.#f(e,t);let i=N();return a`
      <div class="strip">
        <button class="chip small join" type="button" title=${s("ui.class.code.show")} @click=${()=>this.raise({kind:"dialog",dialog:"class-code"})}>
          <span class="unseen">${s("ui.class.code.show")} </span><b>${q(e.code)}</b><span class="word">${s("ui.class.code.big")}</span>
        </button>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"class-roster"})}>${s("ui.class.followers",{n:e.followers})}</button>
        <span class="gap"></span>
        ${this.#y(e,t)}
        <span class="gap"></span>
        ${this.#e.menu(t)}
        <button class="chip small" type="button" aria-pressed=${String(i)} @click=${()=>this.#k()}>${s("ui.class.large")}</button>
        <button class="chip small end-class" type="button" @click=${()=>this.#v()}>${s(this.#l?"ui.class.end.sure":"ui.class.end")}</button>
      </div>
      ${this.#e.onward(t)}
      ${this.#$(e,t)}
    `}#f(e,{lesson:t,words:{t:s}}){let i=()=>t?fe(p("/teach#join"),{lesson:t.name}):fe(p(`${$()}/new?class=next#join`));return a`
      <div class="strip">
        <strong>${s("ui.class.over")}</strong>
        ${g({label:s("ui.class.over.students"),look:"small",press:()=>this.raise({kind:"dialog",dialog:"class-roster"})})}
        ${_(s)}
        ${g({label:s("ui.class.over.again"),look:"small",press:i})}
      </div>
      <p class="strip"><span>${s("ui.class.link.keep")}</span>${this.#s.view(e,s)}</p>
    `}#y({question:e,followers:t,shown:s,story:i},o){let{t:r}=o.words;if(e?.open===!0){let y=v(e);return a`<b class="so-far" role="status">${r("ui.class.answered.of",{n:y,of:Math.max(t,y)})}</b>`}let l=s==="teacher"?void 0:r("ui.class.mineFirst"),u=(y,w)=>g({label:y,why:l,press:()=>l===void 0&&w()});return a`${i?d:u(r("ui.class.wins"),()=>this.#g())}${u(r("ui.class.ask"),()=>this.raise({kind:"dialog",dialog:"class-ask"}))}`}#g(){this.raise({kind:"go"}),this.#m({do:"ask",question:{kind:"wins"}})}#$({shown:e,students:t},{words:{t:s}}){return e!=="teacher"?K(s("ui.class.showing"),this.#h(s("ui.class.mine"),{do:"show"},"small primary")):t.some(({wanted:i,agreed:o})=>i&&!o)?a`<p class="strip"><span>${s("ui.class.waiting")}</span>${this.#h(s("ui.class.unask"),{do:"show"})}</p>`:d}#k(){this.raise({kind:"large"}),this.again()}#v(){this.#l&&this.#m({do:"dismiss"}),this.#l=!this.#l,this.again()}#b(e){let t=e.target instanceof Element&&e.target.matches(".end-class"),s=e instanceof KeyboardEvent&&e.key==="Escape";!this.#l||t&&!s||(this.#l=!1,this.again())}#x(e,t){let{t:s}=t.words;if(e===Q)return a`<p class="strip" role="status">${s("ui.class.absent")}</p>`;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${t.control?a`<span>${s("ui.class.over.yours")}</span>`:Ot(e,s)}</p>`;let i=x(D(t),t);this.#a=Math.min(this.#a,e.missedMoves??0);let o=(e.missedMoves??0)>this.#a,r=a`<a class="chip small primary" href=${p(`/class/${e.code}`)} @click=${()=>this.#p()}>${s("ui.class.back")}</a>`;return a`
      <div class="strip">
        ${o?d:a`<span class="where">${s("ui.class.code",{code:q(e.code)})} · ${s(S(t)?"ui.class.story.following":Wt(e,t.control))}</span>`}
        ${this.#T(e,t)}
        <span class="gap"></span>
        ${t.control?o?d:r:e.story?d:this.#M(e,t)}
      </div>
      ${o?this.#R(e,r,s):d}
      ${this.#S(e,t)} ${i===void 0?d:this.#P(i,t)}
    `}#R({missedMoves:e=0},t,s){let i=()=>{this.#a=e,this.again()};return K(s("ui.class.moved"),t,g({label:s("ui.class.moved.stay"),look:"small",press:i}))}#T({name:e},{words:{t},course:s,control:i}){this.#d??=s?.step;let o=!i&&s!==void 0&&s.step!==this.#d&&!C(be);return(e!==""||o)&&!this.#r?a`<span class="name"><bdi>${e}</bdi><button class="chip small" type="button" @click=${()=>this.#Q()}>${t(e===""?"ui.class.name":"ui.class.name.change")}</button></span>`:a`
      <form class="name" @submit=${r=>this.#E(r)}>
        <label><span>${t("ui.class.name")}</span>
          <input name="name" type="text" maxlength=${ye*2} autocomplete="nickname" autocapitalize="words" spellcheck="false" @input=${()=>this.#r=!0} @change=${()=>this.#p()} .defaultValue=${e===""?M(C(be)??""):e} /></label>
        <button class="chip small" type="submit">${t("ui.class.name.tell")}</button>
      </form>
    `}#M({code:e,mine:t},{words:{t:s}}){return a`
      ${t===void 0?d:a`<a class="chip small" href=${p(`/class/${e}/s/${t}`)} @click=${()=>this.#p()}>${s("ui.class.mine.on")}</a>`}
      <form method="post" action=${p(`/class/${e}/try`)} @submit=${()=>this.#p()}>
        <button class=${t===void 0?"chip small primary":"chip small"} type="submit">${s(t===void 0?"ui.class.try":"ui.class.try.again")}</button>
      </form>
    `}#S({wanted:e,agreed:t,shown:s},{words:{t:i}}){let o={do:"agree",on:!1};return s==="you"||t?K(i(s==="you"?"ui.class.shown.you":"ui.class.agreed"),this.#h(i("ui.class.consent.back"),o)):e?K(i("ui.class.wanted"),this.#h(i("ui.class.consent.yes"),{do:"agree",on:!0},"small primary"),this.#h(i("ui.class.consent.no"),o)):d}#P(e,t){let{words:{t:s},control:i,lesson:o}=t,r=e.answer,l=`${e.id} ${e.open}`,u=matchMedia("(max-width: 699px)").matches||S(t)&&matchMedia("(max-height: 520px)").matches,w=((o!==void 0||S(t))&&(e.open?i&&e.lesson!==void 0:u))!==(this.#i===l),O=()=>{this.#i=this.#i===l?void 0:l,this.again(),this.querySelector(".fold")?.focus()},W=g({label:s(w?"ui.class.unfold":"ui.class.hide"),look:"small fold",press:O}),re=e.right!==void 0&&r!==void 0;return w?K(s(e.open?"ui.class.said.asked":re?ot(e):"ui.class.closed"),W):a`
      <fieldset class="strip question">
        <legend>${e.kind==="wins"&&i?s("ui.class.wins.theirs"):H(e,s)}</legend>
        ${e.open?e.options.map((ae,Ee)=>a`<button class="chip" type="button" aria-pressed=${String(r===Ee)} @click=${()=>this.#w({do:"answer",question:e.id,option:Ee})}>${ae}</button>`):b(e).map(ae=>I(ae,e,s))}
        <span class="hint">${s(e.open?B(e,t.room):ot(e))}</span>
        ${e.open&&!(i&&o!==void 0)?d:W}
      </fieldset>
    `}#w(e){this.#p(),this.#r=!1,this.#d="",this.#m(e)}#E(e){e.preventDefault(),this.#p(),this.#r=!1,this.again()}#p(){let e=this.querySelector(".name input"),t=this.model?.room;if(e===null||t?.role!=="student")return;let s=M(e.value);e.value=s,A(be,s),s!==(this.#u?.room===t?this.#u.name:t.name)&&(this.#u={name:s,room:t},this.#r=!0,this.#m({do:"name",name:s}))}#Q(){this.#r=!0,this.again(),this.querySelector(".name input")?.select()}#h(e,t,s="small"){return g({label:e,look:s,press:()=>this.#m(t)})}#m(e){this.raise({kind:"class",command:e})}};function Lt({id:n,open:e,right:t}){return`${n} ${e} ${t}`}function ot(n){return n.right===void 0||n.answer===void 0?xe(n):n.right===n.answer?"ui.class.verdict.right":"ui.class.verdict.wrong"}function K(n,...e){return a`<p class="strip shown"><span>${n}</span>${e}</p>`}function _(n){let e=p($().split("/").slice(0,3).join("/"));return a`<a class="chip small" download href=${`${e}/students.csv?zone=${-new Date().getTimezoneOffset()}`}>${n("ui.record.students")}</a>`}function Ot({mine:n},e){return a`
    ${n===void 0?d:a`<a class="chip small primary" href=${p(`/s/${n}`)}>${e("ui.class.mine.on")}</a>`}
    <a class="chip small" href=${p("/")}>${e("ui.class.over.own")}</a>
  `}function H({kind:n,text:e},t){return n==="wins"?t("ui.class.wins.question"):e??""}function xe({kind:n,right:e,lesson:t}){return e===void 0?t===void 0?"ui.class.closed":"ui.class.watch":n==="wins"?"ui.class.known":"ui.class.marked"}function Wt({shown:n},e){return e?"ui.class.where.own":n==="student"?"ui.class.shown.student":n==="you"?"ui.class.where.yours":"ui.class.where.teacher"}var Ct=f({url:c,kind:c},{interface:c}),qt=f({ways:h(Ct),public:m},{obstacle:c});function rt(n){try{let e=JSON.parse(n??"");return qt(e)&&e.ways.length>0&&e.ways.every(({url:t})=>new URL(t).host!=="")?e:void 0}catch{return}}var Z=class extends E{called="ui.class.join";#e="asking";#s;#t=new R(this,()=>this.again());constructor(){super(),this.addEventListener("keydown",e=>{e.key==="PageDown"&&(e.preventDefault(),e.stopPropagation(),this.close())})}inputs(e){return[...super.inputs(e),e.room]}prepare(e,t){this.#e="asking",t("ways").then(s=>{this.#e=rt(s)??"failed",this.again()})}content({room:e,words:t}){let{t:s}=t;if(e?.role!=="teacher")return a``;let i=typeof this.#e=="string"?void 0:this.#e,o=i?.ways.find(({url:l})=>l===this.#s)??i?.ways[0]??{url:e.url,kind:""},r=i?.obstacle&&t.first([`ui.class.address.${i.obstacle}`],{example:Ht(),port:location.port||"80"});return a`
      <div class="joining">
        ${r===void 0?this.#n(e.code,o,s):d}
        <div>
          ${r===void 0?a`<p>${s("ui.class.join.how")}</p>`:a`<p class="obstacle" role="status">${r}</p>`}
          <p class="address">${Y(o)}/class</p>
          <p class="code">${q(e.code)}</p>
          <p>${s("ui.class.followers",{n:e.followers})}</p>
          ${i===void 0||r!==void 0?d:this.#i(i,o,t)}
          ${e.students.length>0?d:a`<p class="reason keep-link">${s("ui.class.link.keep")} ${this.#t.view(e,s)}</p>`}
        </div>
      </div>
    `}#n(e,{url:t},s){if(this.#e==="asking")return a`<span class="sign"></span>`;let i=this.#e==="failed"?"":`?url=${encodeURIComponent(t)}`;return a`<img class="sign" src=${p(`/class/${e}/qr.svg${i}`)} alt=${s("ui.class.qr")} width="360" height="360" />`}#i({ways:e,public:t},s,{t:i,first:o}){let r=o([`ui.class.address.${s.kind}`],{name:s.interface??""}),l=s.kind!=="given"&&!e.some(u=>Y(u)===location.host);return a`
      <div class="reason">
        ${r===void 0?d:a`<p>${r}</p>`}
        ${l?a`<p>${i("ui.class.address.local",{host:location.host})}</p>`:d}
        ${e.length===1?d:this.pick("way",i("ui.class.address"),e.map(({url:u})=>u),s.url,u=>Kt(e,u),u=>this.#s=u)}
        ${t?d:a`
              <details>
                <summary>${i("ui.class.apart")}</summary>
                <ul>
                  <li>${i("ui.class.apart.network")}</li>
                  <li>${i("ui.class.apart.firewall")}</li>
                  <li>${i("ui.class.apart.isolated")}</li>
                </ul>
              </details>
            `}
      </div>
    `}};function Kt(n,e){let{interface:t}=n.find(s=>s.url===e)??{};return t===void 0?Y({url:e}):`${Y({url:e})} (${t})`}function Y({url:n}){return new URL(n,location.href).host}function Ht(){return`http://192.168.1.20${location.port===""?"":`:${location.port}`}`}var G=class extends P{#e=e=>this.#s(e);connectedCallback(){document.addEventListener("keydown",this.#e,{capture:!0})}disconnectedCallback(){document.removeEventListener("keydown",this.#e,{capture:!0})}view({words:{t:e}}){return a`<dialog class="curtain" aria-label=${e("ui.class.curtain")} @click=${()=>this.#t?.close()}><p>${e("ui.class.curtain.back")}</p></dialog>`}#s(e){let t=this.#t;if(!(t===null||e.repeat||e.ctrlKey||e.metaKey||e.altKey))if(t.open){if(e.key==="Tab")return;e.preventDefault(),e.stopPropagation(),t.close()}else e.key==="."&&!Be(e,!1)&&(e.preventDefault(),e.stopPropagation(),t.showModal())}get#t(){return this.querySelector("dialog")}};function X(n){let e=n?.role==="teacher"&&!n.ended&&n.shown==="teacher"?n.question:void 0;return e?.kind==="wins"&&e.right===void 0}function at({code:n,claims:e,summary:t},s){let i=Ae(s);if(n==="leads")return i===void 0?void 0:{leader:i.server};let o=e.filter(({kind:r,obstacle:l})=>r==="cause"&&l===!0).map(r=>r.text);return n==="coming"?o.length===0?void 0:{text:o.join(" ")}:{text:e.find(r=>r.code==="stalls")?.text??t.lead}}function Re({servers:n,cuts:e,broken:t,manual:s}){return JSON.stringify([n.map(({server:i,status:o,role:r,currentTerm:l})=>[i,o,r,l]),e,t,s])}function Te({playing:n,present:e,travel:t}){return!n&&t.end!==void 0&&e<t.end}var At=[1,.9,.8,.7,.6];function lt(n){let e=t=>t.scrollHeight>t.clientHeight+1&&getComputedStyle(t).overflowY!=="visible";for(let t of At)if(n.style.setProperty("--fit",String(t)),!N()||![n,...n.children].some(e))return}var ee=class extends P{isRead=!0;#e;#s="";#t;#n=new ResizeObserver(()=>this.#i());inputs(e){let{room:t,words:s,control:i,course:o}=e;return[t,s,i,o?.step,o?.card,...X(t)?[Re(e.state),Te(e)]:[]]}view(e){let{room:t,words:{t:s}}=e,i=x(D(e),e);if(t?.role!=="teacher"||i?.counts===void 0||t.ended)return d;if(t.story!==void 0&&this.closest(".class-story")===null)return d;let o=X(t)&&this.#e!==void 0?this.#a(this.#e,i,e):d;return a`
      <section class="poll" aria-labelledby="poll-asked">
        <h2 id="poll-asked">${H(i,s)}</h2>
        ${i.open?[this.#r(i,t,e),o]:[o,this.#u(i,s)]}
      </section>
    `}drawn(e){let{room:t}=e,s=t?.role==="teacher"&&t.question?.open===!0?t.question.id:void 0;s!==void 0&&s!==this.#t&&this.querySelector(".poll")?.scrollIntoView({block:"nearest"}),this.#t=s,this.#n.disconnect();for(let o of this.querySelectorAll(".poll"))this.#n.observe(o);let i=X(e.room)?`${e.room?.question?.id} ${Re(e.state)}`:"";i!==this.#s&&(this.#s=i,i!==""&&this.#o(i,e))}#i(){requestAnimationFrame(()=>this.querySelectorAll(".poll").forEach(lt))}async#o(e,t){let s=Fe(`${$()}/stream`),i=Ie(await s(Ve({ask:"leader"},document.documentElement.lang.slice(0,2),{...t,looking:!1})));e!==this.#s||this.model===void 0||(this.#e=i&&at(i,this.model.state),this.again())}#r(e,{story:t},{course:s,words:{t:i}}){let o=e.lesson===void 0&&t===void 0,r=s?.card?.startsWith("exploring")===!0;return a`
      <ul class="options">${e.options.map(l=>a`<li>${l}</li>`)}</ul>
      <p class="hint">${i("ui.class.hidden")}</p>
      <p class="row">
        ${o?a`<button class="chip primary" type="button" ?data-remote=${r} @click=${()=>this.#d()}>${i("ui.class.closePlay")}</button>`:d}
        <button class=${o?"chip":"chip primary"} type="button" ?data-remote=${o} @click=${()=>this.raise({kind:"class",command:{do:"close"}})}>${i("ui.class.close")}</button>
      </p>
    `}#d(){this.raise({kind:"class",command:{do:"close"}}),this.raise({kind:"sequence",commands:[{do:"play"}]})}#u(e,t){return a`
      <ol class="poll-bars" data-question=${e.kind}>${b(e).map(s=>L(s,t))}</ol>
      <p class="hint">${t("ui.class.answered",{n:v(e)})} ${t(xe(e))}</p>
      <p class="row"><button class="chip small" type="button" @click=${()=>this.raise({kind:"class",command:{do:"clear"}})}>${t("ui.class.clear")}</button></p>
    `}#a(e,{open:t},s){let{t:i}=s.words,o=Te(s)?a` ${i("ui.class.wins.past")}`:d;if("text"in e)return t?d:a`
        <div class="hindered" role="status">
          <p>${e.text}${o}</p>
          <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"why",question:{ask:"leader"}})}>${i("ui.class.wins.help")}</button>
        </div>
      `;let r=e.leader,l={do:"crash",server:r};return a`
      <div class="hindered" role="status">
        <p>${i("ui.class.wins.leads",{server:r})}${o}</p>
        <button class="chip small primary" type="button" @click=${()=>this.raise(t?{kind:"command",command:l}:{kind:"sequence",commands:[l,{do:"play"}]})}>${i("ui.menu.crash",{server:r})}</button>
      </div>
    `}};var Me=200,te=60,dt=6,Ft=2;function ut(n,e,t){let s=n.trim(),i=e.map(l=>M(l,te)).filter(l=>l!=="");if(s==="")return"text";if(i.length<Ft)return"options";if(new Set(i).size<i.length)return"twice";let o={kind:"text",text:M(s,Me),options:i};if(t===void 0)return o;let r=i.indexOf(M(e[t]??"",te));return r<0?"right":{...o,right:r}}var jt=40,ct="class questions",Nt=f({kind:T("text"),text:c,options:h(c)},{right:k});function Dt(n){let e=We(n);return Array.isArray(e)?e.filter(t=>Nt(t)):[]}function pt(n,e){return[...Se(n,e),e].slice(-jt)}function Se(n,{text:e,options:t}){return n.filter(s=>s.text!==e||s.options.join(`
`)!==t.join(`
`))}function se(){return Dt(C(ct))}function Pe(n){A(ct,JSON.stringify(n))}var Bt={text:"ui.class.ask.noText",options:"ui.class.ask.fewOptions",twice:"ui.class.ask.twice",right:"ui.class.ask.noRight"},mt=Array.from({length:dt},(n,e)=>e),ne=class extends E{called="ui.class.ask.title";#e;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=void 0;let e=this.model?.room;if(!(e?.role!=="teacher"||(e.prepared??[]).length>0))for(let t of se())this.raise({kind:"class",command:{do:"prepare",question:t}})}content(e){let{room:t}=e,{t:s}=e.words,i=this.#e,o=t?.role==="teacher"?t.prepared??[]:[];return a`
      ${o.length===0?d:a`<h3>${s("ui.class.prepared")}</h3>
            <ul class="prepared">${o.map(r=>this.#s(r,s))}</ul>
            <h3>${s("ui.class.ask.new")}</h3>`}
      <div class="fields asking">
        <label><span>${s("ui.class.ask.text")}</span><input name="text" type="text" data-first maxlength=${Me} aria-invalid=${i==="text"?"true":d} /></label>
        ${mt.map(r=>a`<label><span>${s("ui.class.ask.option",{i:r+1})}</span><input name="option" type="text" maxlength=${te} /></label>`)}
        <label><span>${s("ui.class.ask.right")}</span>
          <select name="right"><option value="">${s("ui.class.ask.right.none")}</option>${mt.map(r=>a`<option value=${r}>${s("ui.class.ask.option",{i:r+1})}</option>`)}</select></label>
      </div>
      <p class="hint">${s("ui.class.ask.what")}</p>
      <p role="alert">${i===void 0?d:s(Bt[i])}</p>
      <footer>
        <button class="chip" type="button" @click=${()=>this.#i()}>${s("ui.class.ask.keep")}</button>
        <button class="chip primary" type="submit">${s("ui.class.ask.send")}</button>
      </footer>
    `}#s(e,t){let{id:s,text:i,options:o,asked:r}=e;return a`
      <li data-prepared=${s}>
        <span class="text">${i}<span class="hint">${r?a`<b>✓ ${t("ui.class.prepared.asked")}</b> · `:d}${o.join(" · ")}</span></span>
        <button class="chip small primary" type="button" @click=${()=>this.#t({do:"ask",prepared:s})}>${t("ui.class.ask.send")}</button>
        <button class="chip small" type="button" @click=${()=>this.#n(e)}>${t("ui.class.prepared.remove")}</button>
      </li>
    `}submit(e){let t=this.#o(e);return t===void 0?!1:(this.#t({do:"ask",question:t}),!0)}#t(e){this.raise({kind:"go"}),this.raise({kind:"class",command:e}),this.close()}#n(e){Pe(Se(se(),e)),this.raise({kind:"class",command:{do:"discard",prepared:e.id}})}#i(){let e=this.querySelector("form"),t=e===null?void 0:this.#o(new FormData(e));t!==void 0&&(this.raise({kind:"class",command:{do:"prepare",question:t}}),Pe(pt(se(),t)),e?.reset(),e?.querySelector("[data-first]")?.focus())}#o(e){let t=ce(e,"right"),s=ut(ce(e,"text"),e.getAll("option").map(String),t===""?void 0:Number(t));return this.#e=typeof s=="string"?s:void 0,this.again(),typeof s=="string"?void 0:s}};function ht(n,e){let t=e.trim().toLowerCase(),s=t===""?n:n.filter(({name:o})=>o.toLowerCase().includes(t));return{listed:s.map((o,r)=>({pupil:o,i:r,rank:It(o)})).sort((o,r)=>o.rank-r.rank||o.i-r.i).slice(0,100).map(({pupil:o})=>o),found:s.length}}function It({here:n,trying:e,wanted:t,agreed:s}){return t||s?0:n?e?1:2:3}function ft({reached:n={}},e){return(e?.steps??[]).filter(({goals:t})=>t.length>0).map(({id:t,title:s,goals:i})=>({title:s,goals:i.length,reached:i.filter(o=>n[t]?.includes(o.id)===!0).length}))}var ie=class extends E{called="ui.class.students";#e="";#s="teacher";#t=new R(this,()=>this.again());inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e="",this.#t.status=void 0}drawn({room:e}){let t=e?.role==="teacher"?e.shown:"teacher";t!==this.#s&&t!=="teacher"&&this.close(),this.#s=t}content(e){let{room:t,words:s}=e,{t:i}=s;if(t?.role!=="teacher")return a``;let{listed:o,found:r}=ht(t.students,this.#e);return a`
      <p class="hint">${i("ui.class.students.seen")} ${e.lesson===void 0?d:i("ui.class.students.goals")}</p>
      <label class="seeking"><span>${i("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${l=>this.#r(l)} /></label>
      <ul class="roster">${o.map(l=>this.#n(l,t,e))}</ul>
      <p class="hint" role="status">
        ${i("ui.class.found",{n:r})} ${r>100?i("ui.class.more",{most:100}):d}
      </p>
      <p>${_(i)} ${this.#t.view(t,i)}</p>
      ${Vt(t,e)}
    `}#n(e,t,{lesson:s,words:{t:i}}){let{id:o,name:r,trying:l}=e,u=ft(e,s);return a`
      <li data-student=${o}>
        <bdi class="name">${r===""?i("ui.class.nameless"):r}</bdi>
        ${t.ended?d:a`<span class="state">${i(e.here?l?"ui.class.trying":"ui.class.following":"ui.class.gone")}</span>`}
        ${u.length===0?d:a`<span class="per-step">${u.map(y=>zt(y,i))}</span>`}
        ${t.ended?d:this.#i(e,t,i)}
      </li>
    `}#i({id:e,trying:t,wanted:s,agreed:i},{shown:o},r){if(o===e)return a`<button class="chip small" type="button" @click=${()=>this.#o(void 0)}>${r("ui.class.mine")}</button>`;if(s&&!i)return a`<button class="chip small" type="button" @click=${()=>this.#o(void 0)}>${r("ui.class.asked.unask")}</button>`;let l=t?void 0:r("ui.class.noRun");return g({label:r(i?"ui.class.show.agreed":"ui.class.show"),why:l,press:()=>l===void 0&&this.#o(e)})}#o(e){this.raise({kind:"class",command:e===void 0?{do:"show"}:{do:"show",student:e}})}#r(e){e.target instanceof HTMLInputElement&&(this.#e=e.target.value,this.again())}};function Vt({results:n=[]},e){let{t}=e.words,s=n.filter(i=>v(i)>0).map(i=>x(i,e)??i);return s.length===0?d:a`<h3>${t("ui.class.answers")}</h3>
    ${s.map(i=>a`<p>${H(i,t)}</p><ol class="poll-bars">${b(i).map(o=>L(o,t))}</ol>`)}`}function zt({title:n,goals:e,reached:t},s){let i=s("ui.class.reached",{title:n,reached:t,goals:e});return a`<span class="step" role="img" aria-label=${i} title=${i}>${"●".repeat(t)}${"○".repeat(e-t)}</span>`}customElements.define("pg-class",J);customElements.define("pg-poll",ee);customElements.define("pg-class-code",Z);customElements.define("pg-class-roster",ie);customElements.define("pg-class-ask",ne);customElements.define("pg-curtain",G);var oe;document.addEventListener("formdata",({formData:n})=>{oe?.role==="student"&&n.set("me",oe.me)});ze(()=>oe?.ended===!1);function Yn(n,e){let t=tt(n,e);if(t===Q)return t;oe=t;let s=t?.role==="student"&&t.me!==(n?.role==="student"?n.me:void 0);return t!==void 0&&(s||n===void 0||t.ended!==n.ended)&&Je(t,{path:j($()),protocol:location.protocol}),s&&Ue([t.code,$().split("/")[2]??t.code],t.me),t}export{Yn as told};
