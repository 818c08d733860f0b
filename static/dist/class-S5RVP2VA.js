import{a as $e,b as we}from"./chunk-V5Z3AZKX.js";import{d as ye,j as T,m as Y}from"./chunk-5KOKUIAM.js";import"./chunk-FDKI6HWZ.js";import"./chunk-VYHDCMOS.js";import{I as ge}from"./chunk-PAU4BRRR.js";import"./chunk-RTII5IWP.js";import{$b as he,Ab as ce,Bb as pe,Cb as me,Hb as q,Ib as L,Rb as fe,Tb as u,Ub as m,Vb as g,Wb as v,Xb as h,Zb as X,_b as y,a,d,da as p,ea as $,ga as b,ja as M,l as ue}from"./chunk-V3NIECEH.js";function He(n,e){if(/^\/lessons(\/|$)/.test(n))return`${e.split("/").slice(0,3).join("/")}${n}`}function ke(n){let e=({target:t})=>{let s=t instanceof Element?t.closest("a"):null;if(s===null||s.origin!==location.origin||!n())return;let o=p("");if(!s.pathname.startsWith(`${o}/`))return;let i=He(s.pathname.slice(o.length),$());i!==void 0&&(s.pathname=p(i))};for(let t of["click","auxclick","contextmenu"])document.addEventListener(t,e,{capture:!0})}function be(n,e){pe.me=e;for(let t of["sessionStorage","localStorage"])try{for(let s of n)self[t].setItem(me(s),e)}catch{}}var Ie=720*3600;function ve(n,e){let[t,s]=n.role==="teacher"?["teaches",e.path.split("/")[2]]:["follows",`${n.code}.${n.me}`],o=e.protocol==="https:"?"; Secure":"";document.cookie=`playground_${t}=${s}; Path=${p("")||"/"}; Max-Age=${n.ended?0:Ie}; SameSite=Lax${o}`}function O(n){return n.length===6?`${n.slice(0,3)}-${n.slice(3)}`:n}var ee=40;function x(n,e=ee){return[...n.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,"").trim()].slice(0,e).join("").trim()}function xe(n,e){if(n===void 0)return[];let t=[],[s,o]=[n.question,e.question];return o?.open===!0&&!(s?.id===o.id&&s.open)&&t.push("asked"),s?.open===!0&&o?.id===s.id&&!o.open&&t.push("closed"),o?.right!==void 0&&o.lesson===void 0&&(s?.id!==o.id||s.right===void 0)&&t.push("right"),e.role==="student"&&n.role==="student"&&e.wanted&&!n.wanted&&!e.agreed&&t.push("wanted"),e.role==="student"&&n.role==="student"&&(e.missedMoves??0)>(n.missedMoves??0)&&t.push("moved"),e.shown!==n.shown&&t.push(e.shown==="you"||e.shown==="teacher"?e.shown:"student"),e.ended&&!n.ended&&t.push("ended"),t}function R({options:n,counts:e,answer:t,right:s}){let o=Me(e);return n.map((i,r)=>{let l=e?.[r],c=o===0||l===void 0?0:l/o*100;return{option:i,count:l,share:Math.round(c),length:Math.round(c*10)/10,right:r===s,own:r===t}})}function Re(n,e){let t=e.map(s=>n.translations?.[s?.split("-")[0]??""]).find(Boolean);return{...n,...t}}function E(n){let e=n.room?.question;return e?.lesson!==void 0&&e.lesson===n.lesson?.name&&e.step===n.course?.step?e:void 0}function N({lesson:n,course:e}){let t=n?.player?.decks[e?.step??""]?.cards.findIndex(({kind:s})=>s==="predict");return e?.card===`card/${t}/0`}function j(n){let e=n.room?.question;if(e?.lesson===void 0)return e;let t=E(n)!==void 0&&N(n);return e.open&&!t?e:void 0}function k(n){return n.answered??Me(n.counts)}function Me(n){return(n??[]).reduce((e,t)=>e+Math.max(0,t),0)}function S(n,{lesson:e}){return n&&Re(n,[e?.lang,document.documentElement.lang])}function F({option:n,count:e=0,share:t,length:s,right:o},i){return a`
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
  `}var Se={do:"ask",question:{kind:"prediction"}},K=class{#e;#t;constructor(e){this.#e=e}follow(e){let{room:t,control:s,course:o}=e;if(t?.role!=="teacher"||t.ended||!s)return;let i=N(e)?o?.step:void 0,r=t.question?.open===!0&&t.question.lesson===void 0;i!==void 0&&i!==this.#t&&E(e)===void 0&&!r&&this.#e(Se),this.#t=i}face(e,t){let{model:s,step:o}=e,{room:i,control:r}=s;if(i===void 0||i.ended)return t(e);let l=S(E(s),s),c=l&&N(s)?Ve(l):l;if(i.role==="teacher")return this.#s(t({...e,picked:void 0}),c,i,e);let f=P=>{let Q=o.ask.findIndex(({id:W})=>W===P);c?.open===!0&&this.#e({do:"answer",question:c.id,option:Q}),e.pick(P)};if(r)return t({...e,pick:f});let w=c===void 0?e.picked:o.ask[c.answer??-1]?.id;return ze(t({...e,pick:f,picked:w}),c,s)}#s(e,t,{followers:s},{model:o,next:i}){let{t:r}=o.words,l=t&&a`<ol class="poll-bars">${R(t).map(f=>F(f,r))}</ol>`;if(e.kind==="verdict")return t!==void 0&&k(t)>0?{...e,more:l}:e;if(e.kind!=="predict")return e;if(t?.open===!0){let f=k(t),w=r("ui.class.answered.of",{n:f,of:Math.max(s,f)});return{...e,more:a`${te(e,!1)}<p class="so-far" role="status">${w}</p>`,main:{label:r("ui.class.showResults"),press:()=>this.#e({do:"close"})}}}let c=a`<button class="press ask-again" type="button" @click=${()=>this.#e(Se)}>
      ${r(t===void 0?"ui.class.ask.title":"ui.class.askAgain")}</button>`;return{...e,more:a`${l??te(e,!1)}${o.control?c:d}`,main:{label:r("ui.player.continue"),press:i}}}};function Ve({right:n,...e}){return e}function ze(n,e,{words:{t}}){if(n.kind!=="predict"&&n.kind!=="verdict")return n;if(e?.open===!1&&(n.kind==="predict"||k(e)>0))return{...n,more:a`<p class="results">${R(e).map(o=>A(o,e,t))}</p>`};if(n.kind==="verdict")return n;let s=e&&t(e.answer===void 0?"ui.class.choose":"ui.class.chosen");return{...n,more:a`${te(n,e!==void 0)}<p class="aside">${s}</p>`}}function te({more:n},e){return a`<fieldset class="poll-choices" role="none" ?disabled=${!e}>${n}</fieldset>`}var Qe="class name",_e={asked:"ui.class.said.asked",closed:"ui.class.said.closed",right:"ui.class.said.right",wanted:"ui.class.wanted",you:"ui.class.shown.you",student:"ui.class.shown.student",teacher:"ui.class.said.teacher",ended:"ui.class.over",moved:"ui.class.moved"},B=class extends M{isRead=!0;cardPoll=new K(e=>this.#c(e));#e;#t;#s;#o=[];#n=!1;#i;#r=0;#a=!1;inputs({room:e,words:t,control:s,status:o,course:i}){return[e,t,s,o,i?.step,i?.card]}view(e){let{room:t}=e;if(t===void 0)return d;let s=t===this.#e?[]:xe(this.#e,t);s.length>0&&(this.#o=s),this.#e=t;let{t:o}=e.words;return a`
      <section class="room" aria-label=${o("ui.class")} data-role=${t.role}>
        ${t.role==="teacher"?this.#p(t,e):this.#$(t,e)}
        <p class="unseen" role="status">${this.#o.map(i=>`${o(_e[i])} `)}</p>
      </section>
      ${t.role==="teacher"?a`<pg-class-code></pg-class-code><pg-class-roster></pg-class-roster><pg-class-ask></pg-class-ask><pg-curtain></pg-curtain>`:d}
    `}drawn(e){let{room:t}=e;this.cardPoll.follow(e);let s=t?.question&&Je(t.question);s!==this.#t&&this.querySelector(".question")?.scrollIntoView({block:"nearest"}),this.#t=s}#p(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${se(s)}</p>`;let o=ye();return a`
      <div class="strip">
        <button class="chip small join" type="button" title=${s("ui.class.code.show")} @click=${()=>this.raise({kind:"dialog",dialog:"class-code"})}>
          <span class="unseen">${s("ui.class.code.show")} </span><b>${O(e.code)}</b><span class="word" aria-hidden="true">${s("ui.class.code.big")}</span>
        </button>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"class-roster"})}>${s("ui.class.followers",{n:e.followers})}</button>
        <span class="gap"></span>
        ${this.#m(e,t)}
        <span class="gap"></span>
        <button class="chip small" type="button" aria-pressed=${String(o)} @click=${()=>this.#y()}>${s("ui.class.large")}</button>
        <button class="chip small" type="button" @click=${()=>this.#g()}>${s(this.#a?"ui.class.end.sure":"ui.class.end")}</button>
      </div>
      ${this.#h(e,t)}
    `}#m({question:e,shown:t},s){let{t:o}=s.words;if(e?.open===!0)return a`<span class="hint">${o("ui.class.question.open")}</span>`;let i=t==="teacher"?void 0:o("ui.class.mineFirst"),r=(l,c)=>b({label:l,why:i,press:()=>i===void 0&&c()});return a`${r(o("ui.class.wins"),()=>this.#f())}${r(o("ui.class.ask"),()=>this.raise({kind:"dialog",dialog:"class-ask"}))}`}#f(){this.raise({kind:"go"}),this.#u({do:"ask",question:{kind:"wins"}})}#h({shown:e,students:t},{words:{t:s}}){return e!=="teacher"?C(s("ui.class.showing"),this.#d(s("ui.class.mine"),{do:"show"},"small primary")):t.some(({wanted:o,agreed:i})=>o&&!i)?a`<p class="strip"><span>${s("ui.class.waiting")}</span>${this.#d(s("ui.class.unask"),{do:"show"})}</p>`:d}#y(){this.raise({kind:"large"}),this.again()}#g(){this.#a&&this.#u({do:"dismiss"}),this.#a=!this.#a,this.again()}#$(e,t){let{t:s}=t.words;if(e.ended)return a`<p class="strip"><strong>${s("ui.class.over")}</strong> ${t.control?a`<span>${s("ui.class.over.yours")}</span>`:Ue(e,s)}</p>`;let o=S(j(t),t);this.#r=Math.min(this.#r,e.missedMoves??0);let i=(e.missedMoves??0)>this.#r,r=a`<a class="chip small primary" href=${p(`/class/${e.code}`)} @click=${()=>this.#l()}>${s("ui.class.back")}</a>`;return a`
      <div class="strip">
        ${i?d:a`<span class="where">${s("ui.class.code",{code:O(e.code)})} · ${s(Ze(e,t.control))}</span>`}
        ${this.#k(e,t)}
        <span class="gap"></span>
        ${t.control?i?d:r:this.#b(e,t)}
      </div>
      ${i?this.#w(e,r,s):d}
      ${this.#v(e,t)} ${o===void 0?d:this.#x(o,t)}
    `}#w({missedMoves:e=0},t,s){let o=()=>{this.#r=e,this.again()};return C(s("ui.class.moved"),t,b({label:s("ui.class.moved.stay"),look:"small",press:o}))}#k({name:e},{words:{t}}){return e!==""&&!this.#n?a`<span class="name"><bdi>${e}</bdi><button class="chip small" type="button" @click=${()=>this.#M()}>${t("ui.class.name.change")}</button></span>`:a`
      <form class="name" @submit=${s=>this.#R(s)}>
        <label><span>${t("ui.class.name")}</span>
          <input name="name" type="text" maxlength=${ee*2} autocomplete="nickname" autocapitalize="words" spellcheck="false" @change=${()=>this.#l()} .defaultValue=${e===""?x(q(Qe)??""):e} /></label>
        <button class="chip small" type="submit">${t("ui.class.name.tell")}</button>
      </form>
    `}#b({code:e,mine:t},{words:{t:s}}){return a`
      ${t===void 0?d:a`<a class="chip small" href=${p(`/class/${e}/s/${t}`)} @click=${()=>this.#l()}>${s("ui.class.mine.on")}</a>`}
      <form method="post" action=${p(`/class/${e}/try`)} @submit=${()=>this.#l()}>
        <button class=${t===void 0?"chip small primary":"chip small"} type="submit">${s(t===void 0?"ui.class.try":"ui.class.try.again")}</button>
      </form>
    `}#v({wanted:e,agreed:t,shown:s},{words:{t:o}}){let i={do:"agree",on:!1};return s==="you"||t?C(o(s==="you"?"ui.class.shown.you":"ui.class.agreed"),this.#d(o("ui.class.consent.back"),i)):e?C(o("ui.class.wanted"),this.#d(o("ui.class.consent.yes"),{do:"agree",on:!0},"small primary"),this.#d(o("ui.class.consent.no"),i)):d}#x(e,{words:{t},control:s,lesson:o}){let i=e.answer,r=`${e.id} ${e.open}`,c=(o!==void 0&&(e.open?s&&e.lesson!==void 0:matchMedia("(max-width: 699px)").matches))!==(this.#s===r),f=()=>{this.#s=this.#s===r?void 0:r,this.again(),this.querySelector(".fold")?.focus()},w=b({label:t(c?"ui.class.unfold":"ui.class.hide"),look:"small fold",press:f}),P=e.right!==void 0&&i!==void 0;return c?C(t(e.open?"ui.class.said.asked":P?Oe(e):"ui.class.closed"),w):a`
      <fieldset class="strip question">
        <legend>${e.kind==="wins"&&s?t("ui.class.wins.theirs"):ne(e,t)}</legend>
        ${e.open?e.options.map((Q,W)=>a`<button class="chip" type="button" aria-pressed=${String(i===W)} @click=${()=>this.#c({do:"answer",question:e.id,option:W})}>${Q}</button>`):R(e).map(Q=>A(Q,e,t))}
        <span class="hint">${t(e.open?i===void 0?"ui.class.choose":"ui.class.chosen":Oe(e))}</span>
        ${e.open&&!(s&&o!==void 0)?d:w}
      </fieldset>
    `}#c(e){this.#l(),this.#n=!1,this.#u(e)}#R(e){e.preventDefault(),this.#l(),this.#n=!1,this.again()}#l(){let e=this.querySelector(".name input"),t=this.model?.room;if(e===null||t?.role!=="student")return;let s=x(e.value);e.value=s,L(Qe,s),s!==(this.#i?.room===t?this.#i.name:t.name)&&(this.#i={name:s,room:t},this.#n=!0,this.#u({do:"name",name:s}))}#M(){this.#n=!0,this.again(),this.querySelector(".name input")?.select()}#d(e,t,s="small"){return b({label:e,look:s,press:()=>this.#u(t)})}#u(e){this.raise({kind:"class",command:e})}};function Je({id:n,open:e,right:t}){return`${n} ${e} ${t}`}function Oe(n){return n.right===void 0||n.answer===void 0?oe(n):n.right===n.answer?"ui.class.verdict.right":"ui.class.verdict.wrong"}function C(n,...e){return a`<p class="strip shown"><span>${n}</span>${e}</p>`}function se(n){let e=p($().split("/").slice(0,3).join("/"));return a`<a class="chip small" download href=${`${e}/students.csv?zone=${-new Date().getTimezoneOffset()}`}>${n("ui.record.students")}</a>`}function Ue({mine:n},e){return a`
    ${n===void 0?d:a`<a class="chip small primary" href=${p(`/s/${n}`)}>${e("ui.class.mine.on")}</a>`}
    <a class="chip small" href=${p("/")}>${e("ui.class.over.own")}</a>
  `}function ne({kind:n,text:e},t){return n==="wins"?t("ui.class.wins.question"):e??""}function oe({kind:n,right:e,translations:t}){return e===void 0?t===void 0?"ui.class.closed":"ui.class.watch":n==="wins"?"ui.class.known":"ui.class.marked"}function Ze({shown:n},e){return e?"ui.class.where.own":n==="student"?"ui.class.shown.student":n==="you"?"ui.class.where.yours":"ui.class.where.teacher"}var Ge=y({url:u,kind:u},{interface:u}),Xe=y({ways:h(Ge),public:m},{obstacle:u});function Ce(n){try{let e=JSON.parse(n??"");return Xe(e)&&e.ways.length>0&&e.ways.every(({url:t})=>new URL(t).host!=="")?e:void 0}catch{return}}var D=class extends T{called="ui.class.join";#e="asking";#t;inputs(e){return[...super.inputs(e),e.room]}prepare(e,t){this.#e="asking",t("ways").then(s=>{this.#e=Ce(s)??"failed",this.again()})}content({room:e,words:t}){let{t:s}=t;if(e?.role!=="teacher")return a``;let o=typeof this.#e=="string"?void 0:this.#e,i=o?.ways.find(({url:l})=>l===this.#t)??o?.ways[0]??{url:e.url,kind:""},r=o?.obstacle&&t.first([`ui.class.address.${o.obstacle}`],{example:et()});return a`
      <div class="joining">
        ${r===void 0?this.#s(e.code,i,s):d}
        <div>
          ${r===void 0?a`<p>${s("ui.class.join.how")}</p>`:a`<p class="obstacle" role="status">${r}</p>`}
          <p class="address">${H(i)}/class</p>
          <p class="code">${O(e.code)}</p>
          <p>${s("ui.class.followers",{n:e.followers})}</p>
          ${o===void 0||r!==void 0?d:this.#o(o,i,t)}
        </div>
      </div>
    `}#s(e,{url:t},s){if(this.#e==="asking")return a`<span class="sign"></span>`;let o=this.#e==="failed"?"":`?url=${encodeURIComponent(t)}`;return a`<img class="sign" src=${p(`/class/${e}/qr.svg${o}`)} alt=${s("ui.class.qr")} width="360" height="360" />`}#o({ways:e,public:t},s,{t:o,first:i}){let r=i([`ui.class.address.${s.kind}`],{name:s.interface??""}),l=s.kind!=="given"&&!e.some(c=>H(c)===location.host);return a`
      <div class="reason">
        ${r===void 0?d:a`<p>${r}</p>`}
        ${l?a`<p>${o("ui.class.address.local",{host:location.host})}</p>`:d}
        ${e.length===1?d:this.pick("way",o("ui.class.address"),e.map(({url:c})=>c),s.url,c=>Ye(e,c),c=>this.#t=c)}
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
    `}};function Ye(n,e){let{interface:t}=n.find(s=>s.url===e)??{};return t===void 0?H({url:e}):`${H({url:e})} (${t})`}function H({url:n}){return new URL(n,location.href).host}function et(){return`http://192.168.1.20${location.port===""?"":`:${location.port}`}`}var I=class extends M{#e=e=>this.#t(e);connectedCallback(){document.addEventListener("keydown",this.#e,{capture:!0})}disconnectedCallback(){document.removeEventListener("keydown",this.#e,{capture:!0})}view({words:{t:e}}){return a`<dialog class="curtain" aria-label=${e("ui.class.curtain")} @click=${()=>this.#s?.close()}><p>${e("ui.class.curtain.back")}</p></dialog>`}#t(e){let t=this.#s;if(!(t===null||e.repeat||e.ctrlKey||e.metaKey||e.altKey))if(t.open){if(e.key==="Tab")return;e.preventDefault(),e.stopPropagation(),t.close()}else e.key==="."&&!ce(e,!1)&&(e.preventDefault(),e.stopPropagation(),t.showModal())}get#s(){return this.querySelector("dialog")}};function V(n){let e=n?.role==="teacher"&&!n.ended&&n.shown==="teacher"?n.question:void 0;return e?.kind==="wins"&&e.right===void 0}function Pe({code:n,claims:e},t){let s=ue(t);if(n==="leads")return s===void 0?void 0:{leader:s.server};let o=e.filter(({kind:r,obstacle:l})=>r==="cause"&&l===!0).map(r=>r.text);return n==="coming"?o.length===0?void 0:{text:o.join(" ")}:{text:[...e.filter(({kind:r,obstacle:l})=>l!==!0&&r!=="tested"&&r!=="cause").map(r=>r.text),...o].join(" ")}}function ie({servers:n,cuts:e,broken:t,manual:s}){return JSON.stringify([n.map(({server:o,status:i,role:r,currentTerm:l})=>[o,i,r,l]),e,t,s])}function re({playing:n,present:e,travel:t}){return!n&&t.end!==void 0&&e<t.end}var z=class extends M{isRead=!0;#e;#t="";#s;inputs(e){let{room:t,words:s,control:o,course:i}=e;return[t,s,o,i?.step,i?.card,...V(t)?[ie(e.state),re(e)]:[]]}view(e){let{room:t,words:{t:s}}=e,o=S(j(e),e);return t?.role!=="teacher"||o?.counts===void 0||t.ended?d:a`
      <section class="poll" aria-labelledby="poll-asked">
        <h2 id="poll-asked">${ne(o,s)}</h2>
        ${o.open?this.#n(o,t,s):this.#r(o,s)}
        ${V(t)&&this.#e!==void 0?this.#a(this.#e,o,e):d}
      </section>
    `}drawn(e){let{room:t}=e,s=t?.role==="teacher"&&t.question?.open===!0?t.question.id:void 0;s!==void 0&&s!==this.#s&&this.querySelector(".poll")?.scrollIntoView({block:"nearest"}),this.#s=s;let o=V(e.room)?`${e.room?.question?.id} ${ie(e.state)}`:"";o!==this.#t&&(this.#t=o,o!==""&&this.#o(o,e))}async#o(e,t){let s=ge(`${$()}/stream`),o=$e(await s(we({ask:"leader"},document.documentElement.lang.slice(0,2),{...t,looking:!1})));e!==this.#t||this.model===void 0||(this.#e=o&&Pe(o,this.model.state),this.again())}#n(e,{followers:t},s){let o=e.translations===void 0;return a`
      <ul class="options">${e.options.map(i=>a`<li>${i}</li>`)}</ul>
      <p class="so-far" role="status">${s("ui.class.answered.of",{n:k(e),of:Math.max(t,k(e))})}</p>
      <p class="hint">${s("ui.class.hidden")}</p>
      <p class="row">
        ${o?a`<button class="chip primary" type="button" @click=${()=>this.#i()}>${s("ui.class.closePlay")}</button>`:d}
        <button class=${o?"chip":"chip primary"} type="button" @click=${()=>this.raise({kind:"class",command:{do:"close"}})}>${s("ui.class.close")}</button>
      </p>
    `}#i(){this.raise({kind:"class",command:{do:"close"}}),this.raise({kind:"sequence",commands:[{do:"play"}]})}#r(e,t){return a`
      <ol class="poll-bars">${R(e).map(s=>F(s,t))}</ol>
      <p class="hint">${t("ui.class.answered",{n:k(e)})} ${t(oe(e))}</p>
      <p class="row"><button class="chip small" type="button" @click=${()=>this.raise({kind:"class",command:{do:"clear"}})}>${t("ui.class.clear")}</button></p>
    `}#a(e,{open:t},s){let{t:o}=s.words,i=re(s)?a` ${o("ui.class.wins.past")}`:d;if("text"in e)return a`
        <div class="hindered" role="status">
          <p>${e.text}${i}</p>
          <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"why",question:{ask:"leader"}})}>${o("ui.class.wins.help")}</button>
        </div>
      `;let r=e.leader,l={do:"crash",server:r};return a`
      <div class="hindered" role="status">
        <p>${o("ui.class.wins.leads",{server:r})}${i}</p>
        <button class="chip small primary" type="button" @click=${()=>this.raise(t?{kind:"command",command:l}:{kind:"sequence",commands:[l,{do:"play"}]})}>${o("ui.menu.crash",{server:r})}</button>
      </div>
    `}};var ae=200,_=60,We=6,tt=2;function qe(n,e,t){let s=n.trim(),o=e.map(l=>x(l,_)).filter(l=>l!=="");if(s==="")return"text";if(o.length<tt)return"options";if(new Set(o).size<o.length)return"twice";let i={kind:"text",text:x(s,ae),options:o};if(t===void 0)return i;let r=o.indexOf(x(e[t]??"",_));return r<0?"right":{...i,right:r}}var st=40,Le="class questions",nt=y({kind:v("text"),text:u,options:h(u)},{right:g});function ot(n){let e=fe(n);return Array.isArray(e)?e.filter(t=>nt(t)):[]}function Ee(n,e){return[...le(n,e),e].slice(-st)}function le(n,{text:e,options:t}){return n.filter(s=>s.text!==e||s.options.join(`
`)!==t.join(`
`))}function J(){return ot(q(Le))}function de(n){L(Le,JSON.stringify(n))}var it={text:"ui.class.ask.noText",options:"ui.class.ask.fewOptions",twice:"ui.class.ask.twice",right:"ui.class.ask.noRight"},Ne=Array.from({length:We},(n,e)=>e),U=class extends T{called="ui.class.ask.title";#e;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=void 0;let e=this.model?.room;if(!(e?.role!=="teacher"||(e.prepared??[]).length>0))for(let t of J())this.raise({kind:"class",command:{do:"prepare",question:t}})}content(e){let{room:t}=e,{t:s}=e.words,o=this.#e,i=t?.role==="teacher"?t.prepared??[]:[];return a`
      ${i.length===0?d:a`<h3>${s("ui.class.prepared")}</h3>
            <ul class="prepared">${i.map(r=>this.#t(r,s))}</ul>
            <h3>${s("ui.class.ask.new")}</h3>`}
      <div class="fields asking">
        <label><span>${s("ui.class.ask.text")}</span><input name="text" type="text" data-first maxlength=${ae} aria-invalid=${o==="text"?"true":d} /></label>
        ${Ne.map(r=>a`<label><span>${s("ui.class.ask.option",{i:r+1})}</span><input name="option" type="text" maxlength=${_} /></label>`)}
        <label><span>${s("ui.class.ask.right")}</span>
          <select name="right"><option value="">${s("ui.class.ask.right.none")}</option>${Ne.map(r=>a`<option value=${r}>${s("ui.class.ask.option",{i:r+1})}</option>`)}</select></label>
      </div>
      <p class="hint">${s("ui.class.ask.what")}</p>
      <p role="alert">${o===void 0?d:s(it[o])}</p>
      <footer>
        <button class="chip" type="button" @click=${()=>this.#n()}>${s("ui.class.ask.keep")}</button>
        <button class="chip primary" type="submit">${s("ui.class.ask.send")}</button>
      </footer>
    `}#t(e,t){let{id:s,text:o,options:i,asked:r}=e;return a`
      <li data-prepared=${s}>
        <span class="text">${o}<span class="hint">${r?a`<b>✓ ${t("ui.class.prepared.asked")}</b> · `:d}${i.join(" · ")}</span></span>
        <button class="chip small primary" type="button" @click=${()=>this.#s({do:"ask",prepared:s})}>${t("ui.class.ask.send")}</button>
        <button class="chip small" type="button" @click=${()=>this.#o(e)}>${t("ui.class.prepared.remove")}</button>
      </li>
    `}submit(e){let t=this.#i(e);return t===void 0?!1:(this.#s({do:"ask",question:t}),!0)}#s(e){this.raise({kind:"go"}),this.raise({kind:"class",command:e}),this.close()}#o(e){de(le(J(),e)),this.raise({kind:"class",command:{do:"discard",prepared:e.id}})}#n(){let e=this.querySelector("form"),t=e===null?void 0:this.#i(new FormData(e));t!==void 0&&(this.raise({kind:"class",command:{do:"prepare",question:t}}),de(Ee(J(),t)),e?.reset(),e?.querySelector("[data-first]")?.focus())}#i(e){let t=Y(e,"right"),s=qe(Y(e,"text"),e.getAll("option").map(String),t===""?void 0:Number(t));return this.#e=typeof s=="string"?s:void 0,this.again(),typeof s=="string"?void 0:s}};function je(n,e){let t=e.trim().toLowerCase(),s=t===""?n:n.filter(({name:i})=>i.toLowerCase().includes(t));return{listed:s.map((i,r)=>({pupil:i,i:r,rank:rt(i)})).sort((i,r)=>i.rank-r.rank||i.i-r.i).slice(0,100).map(({pupil:i})=>i),found:s.length}}function rt({here:n,trying:e,wanted:t,agreed:s}){return t||s?0:n?e?1:2:3}function Fe({reached:n={}},e){return(e?.steps??[]).filter(({goals:t})=>t.length>0).map(({id:t,title:s,goals:o})=>({title:s,goals:o.length,reached:o.filter(i=>n[t]?.includes(i.id)===!0).length}))}var Z=class extends T{called="ui.class.students";#e="";#t="teacher";inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=""}drawn({room:e}){let t=e?.role==="teacher"?e.shown:"teacher";t!==this.#t&&t!=="teacher"&&this.close(),this.#t=t}content(e){let{room:t,words:s}=e,{t:o}=s;if(t?.role!=="teacher")return a``;let{listed:i,found:r}=je(t.students,this.#e);return a`
      <p class="hint">${o("ui.class.students.seen")}</p>
      <label class="seeking"><span>${o("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${l=>this.#i(l)} /></label>
      <ul class="roster">${i.map(l=>this.#s(l,t,e))}</ul>
      <p class="hint" role="status">
        ${o("ui.class.found",{n:r})} ${r>100?o("ui.class.more",{most:100}):d}
      </p>
      <p>${se(o)}</p>
    `}#s(e,t,{lesson:s,words:{t:o}}){let{id:i,name:r,here:l,trying:c}=e,f=Fe(e,s);return a`
      <li data-student=${i}>
        <bdi class="name">${r===""?o("ui.class.nameless"):r}</bdi>
        <span class="state">${o(l?c?"ui.class.trying":"ui.class.following":"ui.class.gone")}</span>
        ${f.length===0?d:a`<span class="per-step">${f.map(w=>at(w,o))}</span>`}
        ${this.#o(e,t,o)}
      </li>
    `}#o({id:e,trying:t,wanted:s,agreed:o},{shown:i},r){if(i===e)return a`<button class="chip small" type="button" @click=${()=>this.#n(void 0)}>${r("ui.class.mine")}</button>`;if(s&&!o)return a`<button class="chip small" type="button" @click=${()=>this.#n(void 0)}>${r("ui.class.asked.unask")}</button>`;let l=t?void 0:r("ui.class.noRun");return b({label:r(o?"ui.class.show.agreed":"ui.class.show"),why:l,press:()=>l===void 0&&this.#n(e)})}#n(e){this.raise({kind:"class",command:e===void 0?{do:"show"}:{do:"show",student:e}})}#i(e){e.target instanceof HTMLInputElement&&(this.#e=e.target.value,this.again())}};function at({title:n,goals:e,reached:t},s){let o=s("ui.class.reached",{title:n,reached:t,goals:e});return a`<span class="step" role="img" aria-label=${o} title=${o}>${"●".repeat(t)}${"○".repeat(e-t)}</span>`}var lt=X(y({text:u,options:h(u)})),Be=y({id:g,kind:v("wins","text"),options:h(u),open:m},{text:u,answer:g,counts:h(g),right:g,answered:g,lesson:u,step:u,translations:lt}),dt=y({role:v("student"),code:u,me:u,name:u,trying:m,shown:v("teacher","student","you"),wanted:m,agreed:m,ended:m},{mine:u,question:Be,missedMoves:g}),ut=y({id:u,name:u,here:m,trying:m,wanted:m,agreed:m},{reached:X(h(u))}),ct=y({id:g,text:u,options:h(u),asked:m}),pt=y({role:v("teacher"),code:u,url:u,followers:g,students:h(ut),shown:u,ended:m},{question:Be,prepared:h(ct)});function De(n,e){return he(e)&&(dt(e)&&Ke(e.question)||pt(e)&&Ke(e.question))?e:n}function Ke(n){if(n===void 0)return!0;let e=n.options.length,t=s=>s===void 0||Number.isInteger(s)&&s>=0&&s<e;return Object.values(n.translations??{}).some(({options:s})=>s.length!==e)?!1:e>0&&t(n.answer)&&t(n.right)&&(n.counts===void 0||n.counts.length===e)}customElements.define("pg-class",B);customElements.define("pg-poll",z);customElements.define("pg-class-code",D);customElements.define("pg-class-roster",Z);customElements.define("pg-class-ask",U);customElements.define("pg-curtain",I);var G;document.addEventListener("formdata",({formData:n})=>{G?.role==="student"&&n.set("me",G.me)});ke(()=>G?.ended===!1);function Ks(n,e){let t=De(n,e);G=t;let s=t?.role==="student"&&t.me!==(n?.role==="student"?n.me:void 0);return t!==void 0&&(s||n===void 0||t.ended!==n.ended)&&ve(t,{path:$(),protocol:location.protocol}),s&&be([t.code,$().split("/")[2]??t.code],t.me),t}export{Ks as told};
