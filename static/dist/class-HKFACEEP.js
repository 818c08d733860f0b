import{a as le,b as de}from"./chunk-UE6SB5KM.js";import{d as re,f as v,i as D}from"./chunk-6VSDBLHR.js";import{n as ae}from"./chunk-ZV5I27LI.js";import"./chunk-AAP57Q3R.js";import{$ as k,Ab as ne,Jb as oe,Lb as c,Mb as m,Nb as y,Ob as $,Pb as h,Rb as B,Sb as f,Tb as ie,Y as p,Z as g,a as r,ca as b,d,g as R,h as M,n as ee,yb as te,zb as se}from"./chunk-M24VMNCS.js";function Pe(n,e){if(/^\/lessons(\/|$)/.test(n))return`${e.split("/").slice(0,3).join("/")}${n}`}function ce(n){let e=({target:t})=>{let s=t instanceof Element?t.closest("a"):null;if(s===null||s.origin!==location.origin||!n())return;let o=p("");if(!s.pathname.startsWith(`${o}/`))return;let i=Pe(s.pathname.slice(o.length),g());i!==void 0&&(s.pathname=p(i))};for(let t of["click","auxclick","contextmenu"])document.addEventListener(t,e,{capture:!0})}function ue(n,e){se.me=e;for(let t of["sessionStorage","localStorage"])try{for(let s of n)self[t].setItem(ne(s),e)}catch{}}var Ee=720*3600;function pe(n,e){let[t,s]=n.role==="teacher"?["teaches",e.path.split("/")[2]]:["follows",`${n.code}.${n.me}`],o=e.protocol==="https:"?"; Secure":"";document.cookie=`playground_${t}=${s}; Path=${p("")||"/"}; Max-Age=${n.ended?0:Ee}; SameSite=Lax${o}`}function x(n){return n.length===6?`${n.slice(0,3)}-${n.slice(3)}`:n}var H=40;function w(n,e=H){return[...n.replace(/[\p{Cc}\p{Zl}\p{Zp}\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu,"").trim()].slice(0,e).join("").trim()}function me(n,e){if(n===void 0)return[];let t=[],[s,o]=[n.question,e.question];return o?.open===!0&&!(s?.id===o.id&&s.open)&&t.push("asked"),s?.open===!0&&o?.id===s.id&&!o.open&&t.push("closed"),o?.right!==void 0&&(s?.id!==o.id||s.right===void 0)&&t.push("right"),e.role==="student"&&n.role==="student"&&e.wanted&&!n.wanted&&!e.agreed&&t.push("wanted"),e.role==="student"&&n.role==="student"&&(e.missedMoves??0)>(n.missedMoves??0)&&t.push("moved"),e.shown!==n.shown&&t.push(e.shown==="you"||e.shown==="teacher"?e.shown:"student"),e.ended&&!n.ended&&t.push("ended"),t}function T({options:n,counts:e,answer:t,right:s}){let o=fe(e);return n.map((i,a)=>{let l=e?.[a],u=o===0||l===void 0?0:l/o*100;return{option:i,count:l,share:Math.round(u),length:Math.round(u*10)/10,right:a===s,own:a===t}})}function he(n,e){let t=e.map(s=>n.translations?.[s?.split("-")[0]??""]).find(Boolean);return{...n,...t}}function O(n){return n.answered??fe(n.counts)}function fe(n){return(n??[]).reduce((e,t)=>e+Math.max(0,t),0)}var ye="class name",Le={asked:"ui.class.said.asked",closed:"ui.class.said.closed",right:"ui.class.said.right",wanted:"ui.class.wanted",you:"ui.class.shown.you",student:"ui.class.shown.student",teacher:"ui.class.said.teacher",ended:"ui.class.over",moved:"ui.class.moved"},W=class extends b{isRead=!0;#e;#t;#s;#o=[];#n=!1;#i;#r=0;#c=!1;inputs({room:e,words:t,control:s,status:o}){return[e,t,s,o]}view(e){let{room:t}=e;if(t===void 0)return d;let s=t===this.#e?[]:me(this.#e,t);s.length>0&&(this.#o=s),this.#e=t;let{t:o}=e.words;return r`
      <section class="room" aria-label=${o("ui.class")} data-role=${t.role}>
        ${t.role==="teacher"?this.#u(t,e):this.#g(t,e)}
        <p class="unseen" role="status">${this.#o.map(i=>`${o(Le[i])} `)}</p>
      </section>
      ${t.role==="teacher"?r`<pg-class-code></pg-class-code><pg-class-roster></pg-class-roster><pg-class-ask></pg-class-ask><pg-curtain></pg-curtain>`:d}
    `}drawn({room:e,control:t}){document.body.toggleAttribute("data-class-predicts",!t&&e?.question?.open===!0&&e.question.translations!==void 0);let s=e?.question&&I(e.question);s!==this.#t&&this.querySelector(".question")?.scrollIntoView({block:"nearest"}),this.#t=s}#u(e,t){let{t:s}=t.words;if(e.ended)return r`<p class="strip"><strong>${s("ui.class.over")}</strong> ${V(s)}</p>`;let o=re();return r`
      <div class="strip">
        <button class="chip small join" type="button" title=${s("ui.class.code.show")} @click=${()=>this.raise({kind:"dialog",dialog:"class-code"})}>
          <span class="unseen">${s("ui.class.code.show")} </span><b>${x(e.code)}</b><span class="word" aria-hidden="true">${s("ui.class.code.big")}</span>
        </button>
        <button class="chip small" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"class-roster"})}>${s("ui.class.followers",{n:e.followers})}</button>
        <span class="gap"></span>
        ${this.#p(e,t)}
        <span class="gap"></span>
        <button class="chip small" type="button" aria-pressed=${String(o)} @click=${()=>this.#f()}>${s("ui.class.large")}</button>
        <button class="chip small" type="button" @click=${()=>this.#y()}>${s(this.#c?"ui.class.end.sure":"ui.class.end")}</button>
      </div>
      ${this.#h(e,t)}
    `}#p({question:e,shown:t},s){let{t:o}=s.words;if(e?.open===!0)return r`<span class="hint">${o("ui.class.question.open")}</span>`;let i=t==="teacher"?void 0:o("ui.class.mineFirst"),a=(l,u)=>k({label:l,why:i,press:()=>i===void 0&&u()});return r`${a(o("ui.class.wins"),()=>this.#m())}${a(o("ui.class.ask"),()=>this.raise({kind:"dialog",dialog:"class-ask"}))}`}#m(){this.raise({kind:"go"}),this.#d({do:"ask",question:{kind:"wins"}})}#h({shown:e,students:t},{words:{t:s}}){return e!=="teacher"?S(s("ui.class.showing"),this.#l(s("ui.class.mine"),{do:"show"},"small primary")):t.some(({wanted:o,agreed:i})=>o&&!i)?r`<p class="strip"><span>${s("ui.class.waiting")}</span>${this.#l(s("ui.class.unask"),{do:"show"})}</p>`:d}#f(){this.raise({kind:"large"}),this.again()}#y(){this.#c&&this.#d({do:"dismiss"}),this.#c=!this.#c,this.again()}#g(e,t){let{t:s}=t.words;if(e.ended)return r`<p class="strip"><strong>${s("ui.class.over")}</strong> ${t.control?r`<span>${s("ui.class.over.yours")}</span>`:Ne(e,s)}</p>`;let o=F(t);this.#r=Math.min(this.#r,e.missedMoves??0);let i=(e.missedMoves??0)>this.#r,a=r`<a class="chip small primary" href=${p(`/class/${e.code}`)} @click=${()=>this.#a()}>${s("ui.class.back")}</a>`;return r`
      <div class="strip">
        ${i?d:r`<span class="where">${s("ui.class.code",{code:x(e.code)})} · ${s(Ke(e,t.control))}</span>`}
        ${this.#w(e,t)}
        <span class="gap"></span>
        ${t.control?i?d:a:this.#k(e,t)}
      </div>
      ${i?this.#$(e,a,s):d}
      ${this.#b(e,t)} ${o===void 0||I(o)===this.#s?d:this.#v(o,t)}
    `}#$({missedMoves:e=0},t,s){let o=()=>{this.#r=e,this.again()};return S(s("ui.class.moved"),t,k({label:s("ui.class.moved.stay"),look:"small",press:o}))}#w({name:e},{words:{t}}){return e!==""&&!this.#n?r`<span class="name"><bdi>${e}</bdi><button class="chip small" type="button" @click=${()=>this.#T()}>${t("ui.class.name.change")}</button></span>`:r`
      <form class="name" @submit=${s=>this.#M(s)}>
        <label><span>${t("ui.class.name")}</span>
          <input name="name" type="text" maxlength=${H*2} autocomplete="nickname" autocapitalize="words" spellcheck="false" @change=${()=>this.#a()} .defaultValue=${e===""?w(R(ye)??""):e} /></label>
        <button class="chip small" type="submit">${t("ui.class.name.tell")}</button>
      </form>
    `}#k({code:e,mine:t},{words:{t:s}}){return r`
      ${t===void 0?d:r`<a class="chip small" href=${p(`/class/${e}/s/${t}`)} @click=${()=>this.#a()}>${s("ui.class.mine.on")}</a>`}
      <form method="post" action=${p(`/class/${e}/try`)} @submit=${()=>this.#a()}>
        <button class=${t===void 0?"chip small primary":"chip small"} type="submit">${s(t===void 0?"ui.class.try":"ui.class.try.again")}</button>
      </form>
    `}#b({wanted:e,agreed:t,shown:s},{words:{t:o}}){let i={do:"agree",on:!1};return s==="you"||t?S(o(s==="you"?"ui.class.shown.you":"ui.class.agreed"),this.#l(o("ui.class.consent.back"),i)):e?S(o("ui.class.wanted"),this.#l(o("ui.class.consent.yes"),{do:"agree",on:!0},"small primary"),this.#l(o("ui.class.consent.no"),i)):d}#v(e,{words:{t},control:s}){let o=e.answer;return r`
      <fieldset class="strip question">
        <legend>${e.kind==="wins"&&s?t("ui.class.wins.theirs"):z(e,t)}</legend>
        ${e.open?e.options.map((i,a)=>r`<button class="chip" type="button" aria-pressed=${String(o===a)} @click=${()=>this.#R(e,a)}>${i}</button>`):T(e).map(i=>Ce(i,e,t))}
        <span class="hint">${t(e.open?o===void 0?"ui.class.choose":"ui.class.chosen":je(e))}</span>
        ${e.open?d:r`<button class="chip small hide" type="button" @click=${()=>this.#x(e)}>${t("ui.class.hide")}</button>`}
      </fieldset>
    `}#x(e){this.#s=I(e),this.again()}#R({id:e},t){this.#a(),this.#n=!1,this.#d({do:"answer",question:e,option:t})}#M(e){e.preventDefault(),this.#a(),this.#n=!1,this.again()}#a(){let e=this.querySelector(".name input"),t=this.model?.room;if(e===null||t?.role!=="student")return;let s=w(e.value);e.value=s,M(ye,s),s!==(this.#i?.room===t?this.#i.name:t.name)&&(this.#i={name:s,room:t},this.#n=!0,this.#d({do:"name",name:s}))}#T(){this.#n=!0,this.again(),this.querySelector(".name input")?.select()}#l(e,t,s="small"){return k({label:e,look:s,press:()=>this.#d(t)})}#d(e){this.raise({kind:"class",command:e})}};function I({id:n,open:e,right:t}){return`${n} ${e} ${t}`}function Ce({option:n,count:e,right:t,own:s},o,i){let a=s&&!t&&o.right!==void 0;return r`
    <span class="result ${t?"right":""} ${a?"wrong":""}">
      <span class="option">
        <b>${n}</b>
        ${t?r`<span class="mark">✓ ${i("ui.class.right")}</span>`:d}
        ${s?r`<span class="yours">${a?"✕":"·"} ${i("ui.class.yours")}</span>`:d}
      </span>
      ${e===void 0?d:r`<span class="votes">${i("ui.class.votes",{n:e})}</span>`}
    </span>
  `}function je(n){return n.right===void 0||n.answer===void 0?J(n):n.right===n.answer?"ui.class.verdict.right":"ui.class.verdict.wrong"}function F({room:n,lesson:e}){return n?.question&&he(n.question,[e?.lang,document.documentElement.lang])}function S(n,...e){return r`<p class="strip shown"><span>${n}</span>${e}</p>`}function V(n){let e=p(g().split("/").slice(0,3).join("/"));return r`<a class="chip small" download href=${`${e}/students.csv?zone=${-new Date().getTimezoneOffset()}`}>${n("ui.record.students")}</a>`}function Ne({mine:n},e){return r`
    ${n===void 0?d:r`<a class="chip small primary" href=${p(`/s/${n}`)}>${e("ui.class.mine.on")}</a>`}
    <a class="chip small" href=${p("/")}>${e("ui.class.over.own")}</a>
  `}function z({kind:n,text:e},t){return n==="wins"?t("ui.class.wins.question"):e??""}function J({kind:n,right:e,translations:t}){return e===void 0?t===void 0?"ui.class.closed":"ui.class.watch":n==="wins"?"ui.class.known":"ui.class.marked"}function Ke({shown:n},e){return e?"ui.class.where.own":n==="student"?"ui.class.shown.student":n==="you"?"ui.class.where.yours":"ui.class.where.teacher"}var Ae=f({url:c,kind:c},{interface:c}),Be=f({ways:h(Ae),public:m},{obstacle:c});function ge(n){try{let e=JSON.parse(n??"");return Be(e)&&e.ways.length>0&&e.ways.every(({url:t})=>new URL(t).host!=="")?e:void 0}catch{return}}var Q=class extends v{called="ui.class.join";#e="asking";#t;inputs(e){return[...super.inputs(e),e.room]}prepare(e,t){this.#e="asking",t("ways").then(s=>{this.#e=ge(s)??"failed",this.again()})}content({room:e,words:t}){let{t:s}=t;if(e?.role!=="teacher")return r``;let o=typeof this.#e=="string"?void 0:this.#e,i=o?.ways.find(({url:l})=>l===this.#t)??o?.ways[0]??{url:e.url,kind:""},a=o?.obstacle&&t.first([`ui.class.address.${o.obstacle}`],{example:He()});return r`
      <div class="joining">
        ${a===void 0?this.#s(e.code,i,s):d}
        <div>
          ${a===void 0?r`<p>${s("ui.class.join.how")}</p>`:r`<p class="obstacle" role="status">${a}</p>`}
          <p class="address">${q(i)}/class</p>
          <p class="code">${x(e.code)}</p>
          <p>${s("ui.class.followers",{n:e.followers})}</p>
          ${o===void 0||a!==void 0?d:this.#o(o,i,t)}
        </div>
      </div>
    `}#s(e,{url:t},s){if(this.#e==="asking")return r`<span class="sign"></span>`;let o=this.#e==="failed"?"":`?url=${encodeURIComponent(t)}`;return r`<img class="sign" src=${p(`/class/${e}/qr.svg${o}`)} alt=${s("ui.class.qr")} width="360" height="360" />`}#o({ways:e,public:t},s,{t:o,first:i}){let a=i([`ui.class.address.${s.kind}`],{name:s.interface??""}),l=s.kind!=="given"&&!e.some(u=>q(u)===location.host);return r`
      <div class="reason">
        ${a===void 0?d:r`<p>${a}</p>`}
        ${l?r`<p>${o("ui.class.address.local",{host:location.host})}</p>`:d}
        ${e.length===1?d:this.pick("way",o("ui.class.address"),e.map(({url:u})=>u),s.url,u=>De(e,u),u=>this.#t=u)}
        ${t?d:r`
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
    `}};function De(n,e){let{interface:t}=n.find(s=>s.url===e)??{};return t===void 0?q({url:e}):`${q({url:e})} (${t})`}function q({url:n}){return new URL(n,location.href).host}function He(){return`http://192.168.1.20${location.port===""?"":`:${location.port}`}`}var P=class extends b{#e=e=>this.#t(e);connectedCallback(){document.addEventListener("keydown",this.#e,{capture:!0})}disconnectedCallback(){document.removeEventListener("keydown",this.#e,{capture:!0})}view({words:{t:e}}){return r`<dialog class="curtain" aria-label=${e("ui.class.curtain")} @click=${()=>this.#s?.close()}><p>${e("ui.class.curtain.back")}</p></dialog>`}#t(e){let t=this.#s;if(!(t===null||e.repeat||e.ctrlKey||e.metaKey||e.altKey))if(t.open){if(e.key==="Tab")return;e.preventDefault(),e.stopPropagation(),t.close()}else e.key==="."&&!te(e,!1)&&(e.preventDefault(),e.stopPropagation(),t.showModal())}get#s(){return this.querySelector("dialog")}};function E(n){let e=n?.role==="teacher"&&!n.ended&&n.shown==="teacher"?n.question:void 0;return e?.kind==="wins"&&e.right===void 0}function $e({code:n,claims:e},t){let s=ee(t);if(n==="leads")return s===void 0?void 0:{leader:s.server};let o=e.filter(({kind:a,obstacle:l})=>a==="cause"&&l===!0).map(a=>a.text);return n==="coming"?o.length===0?void 0:{text:o.join(" ")}:{text:[...e.filter(({kind:a,obstacle:l})=>l!==!0&&a!=="tested"&&a!=="cause").map(a=>a.text),...o].join(" ")}}function U({servers:n,cuts:e,broken:t,manual:s}){return JSON.stringify([n.map(({server:o,status:i,role:a,currentTerm:l})=>[o,i,a,l]),e,t,s])}function _({playing:n,present:e,travel:t}){return!n&&t.end!==void 0&&e<t.end}var L=class extends b{isRead=!0;#e;#t="";#s;inputs(e){let{room:t,words:s,control:o}=e;return[t,s,o,...E(t)?[U(e.state),_(e)]:[]]}view(e){let{room:t,words:{t:s}}=e,o=F(e);return t?.role!=="teacher"||o?.counts===void 0||t.ended?d:r`
      <section class="poll" aria-labelledby="poll-asked">
        <h2 id="poll-asked">${z(o,s)}</h2>
        ${o.open?this.#n(o,t,s):this.#i(o,s)}
        ${E(t)&&this.#e!==void 0?this.#r(this.#e,o,e):d}
      </section>
    `}drawn(e){let{room:t}=e,s=t?.role==="teacher"&&t.question?.open===!0?t.question.id:void 0;s!==void 0&&s!==this.#s&&this.querySelector(".poll")?.scrollIntoView({block:"nearest"}),this.#s=s;let o=E(e.room)?`${e.room?.question?.id} ${U(e.state)}`:"";o!==this.#t&&(this.#t=o,o!==""&&this.#o(o,e))}async#o(e,t){let s=ae(`${g()}/stream`),o=le(await s(de({ask:"leader"},document.documentElement.lang.slice(0,2),{...t,looking:!1})));e!==this.#t||this.model===void 0||(this.#e=o&&$e(o,this.model.state),this.again())}#n(e,{followers:t},s){let o=e.translations===void 0;return r`
      <ul class="options">${e.options.map(i=>r`<li>${i}</li>`)}</ul>
      <p class="so-far" role="status">${s("ui.class.answered.of",{n:O(e),of:Math.max(t,O(e))})}</p>
      <p class="hint">${s("ui.class.hidden")}</p>
      <p class="row">
        ${o?r`<button class="chip primary" type="button" @click=${()=>this.raise({kind:"command",command:{do:"play"}})}>${s("ui.class.closePlay")}</button>`:d}
        <button class=${o?"chip":"chip primary"} type="button" @click=${()=>this.raise({kind:"class",command:{do:"close"}})}>${s("ui.class.close")}</button>
      </p>
    `}#i(e,t){return r`
      <ol>${T(e).map(s=>Ie(s,t))}</ol>
      <p class="hint">${t("ui.class.answered",{n:O(e)})} ${t(J(e))}</p>
      <p class="row"><button class="chip small" type="button" @click=${()=>this.raise({kind:"class",command:{do:"clear"}})}>${t("ui.class.clear")}</button></p>
    `}#r(e,{open:t},s){let{t:o}=s.words,i=_(s)?r` ${o("ui.class.wins.past")}`:d;if("text"in e)return r`
        <div class="hindered" role="status">
          <p>${e.text}${i}</p>
          <button class="chip small primary" type="button" @click=${()=>this.raise({kind:"dialog",dialog:"why",question:{ask:"leader"}})}>${o("ui.class.wins.help")}</button>
        </div>
      `;let a=e.leader,l={do:"crash",server:a};return r`
      <div class="hindered" role="status">
        <p>${o("ui.class.wins.leads",{server:a})}${i}</p>
        <button class="chip small primary" type="button" @click=${()=>this.raise(t?{kind:"command",command:l}:{kind:"sequence",commands:[l,{do:"play"}]})}>${o("ui.menu.crash",{server:a})}</button>
      </div>
    `}};function Ie({option:n,count:e=0,share:t,length:s,right:o},i){return r`
    <li class=${o?"right":""}>
      <span class="option">${n}${o?r` <span class="mark">✓ ${i("ui.class.right")}</span>`:d}</span>
      <svg viewBox="0 0 ${100} 10" preserveAspectRatio="none" aria-hidden="true"><rect class="whole" width=${100} height="10" /><rect class="part" width=${s} height="10" /></svg>
      <span class="count">${i("ui.class.votes",{n:e})} · ${t}%</span>
    </li>
  `}var Z=200,C=60,ke=6,Fe=2;function be(n,e,t){let s=n.trim(),o=e.map(l=>w(l,C)).filter(l=>l!=="");if(s==="")return"text";if(o.length<Fe)return"options";if(new Set(o).size<o.length)return"twice";let i={kind:"text",text:w(s,Z),options:o};if(t===void 0)return i;let a=o.indexOf(w(e[t]??"",C));return a<0?"right":{...i,right:a}}var Ve=40,ve="class questions",ze=f({kind:$("text"),text:c,options:h(c)},{right:y});function Je(n){let e=oe(n);return Array.isArray(e)?e.filter(t=>ze(t)):[]}function xe(n,e){return[...G(n,e),e].slice(-Ve)}function G(n,{text:e,options:t}){return n.filter(s=>s.text!==e||s.options.join(`
`)!==t.join(`
`))}function j(){return Je(R(ve))}function X(n){M(ve,JSON.stringify(n))}var Ue={text:"ui.class.ask.noText",options:"ui.class.ask.fewOptions",twice:"ui.class.ask.twice",right:"ui.class.ask.noRight"},Re=Array.from({length:ke},(n,e)=>e);function _e({lesson:n,course:e}){let t=n?.steps.find(({id:i})=>i===e?.step),s=n?.player?.decks[t?.id??""]?.cards.find(({kind:i})=>i==="predict");if(t===void 0||s===void 0)return;let o=document.createElement("template");return o.innerHTML=s.html,{text:o.content.textContent||t.title,options:t.ask.map(({label:i})=>i).join(" · ")}}var N=class extends v{called="ui.class.ask.title";#e;inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=void 0;let e=this.model?.room;if(!(e?.role!=="teacher"||(e.prepared??[]).length>0))for(let t of j())this.raise({kind:"class",command:{do:"prepare",question:t}})}content(e){let{room:t}=e,{t:s}=e.words,o=this.#e,i=_e(e),a=t?.role==="teacher"?t.prepared??[]:[];return r`
      ${i===void 0?d:r`<h3>${s("ui.class.ask.lesson")}</h3>
            <ul class="prepared"><li data-predicts>
              <span class="text">${i.text}<span class="hint">${i.options}</span></span>
              <button class="chip small primary" type="button" @click=${()=>this.#s({do:"ask",question:{kind:"prediction"}})}>${s("ui.class.ask.send")}</button>
            </li></ul>
            ${a.length===0?r`<h3>${s("ui.class.ask.new")}</h3>`:d}`}
      ${a.length===0?d:r`<h3>${s("ui.class.prepared")}</h3>
            <ul class="prepared">${a.map(l=>this.#t(l,s))}</ul>
            <h3>${s("ui.class.ask.new")}</h3>`}
      <div class="fields asking">
        <label><span>${s("ui.class.ask.text")}</span><input name="text" type="text" data-first maxlength=${Z} aria-invalid=${o==="text"?"true":d} /></label>
        ${Re.map(l=>r`<label><span>${s("ui.class.ask.option",{i:l+1})}</span><input name="option" type="text" maxlength=${C} /></label>`)}
        <label><span>${s("ui.class.ask.right")}</span>
          <select name="right"><option value="">${s("ui.class.ask.right.none")}</option>${Re.map(l=>r`<option value=${l}>${s("ui.class.ask.option",{i:l+1})}</option>`)}</select></label>
      </div>
      <p class="hint">${s("ui.class.ask.what")}</p>
      <p role="alert">${o===void 0?d:s(Ue[o])}</p>
      <footer>
        <button class="chip" type="button" @click=${()=>this.#n()}>${s("ui.class.ask.keep")}</button>
        <button class="chip primary" type="submit">${s("ui.class.ask.send")}</button>
      </footer>
    `}#t(e,t){let{id:s,text:o,options:i,asked:a}=e;return r`
      <li data-prepared=${s}>
        <span class="text">${o}<span class="hint">${a?r`<b>✓ ${t("ui.class.prepared.asked")}</b> · `:d}${i.join(" · ")}</span></span>
        <button class="chip small primary" type="button" @click=${()=>this.#s({do:"ask",prepared:s})}>${t("ui.class.ask.send")}</button>
        <button class="chip small" type="button" @click=${()=>this.#o(e)}>${t("ui.class.prepared.remove")}</button>
      </li>
    `}submit(e){let t=this.#i(e);return t===void 0?!1:(this.#s({do:"ask",question:t}),!0)}#s(e){this.raise({kind:"go"}),this.raise({kind:"class",command:e}),this.close()}#o(e){X(G(j(),e)),this.raise({kind:"class",command:{do:"discard",prepared:e.id}})}#n(){let e=this.querySelector("form"),t=e===null?void 0:this.#i(new FormData(e));t!==void 0&&(this.raise({kind:"class",command:{do:"prepare",question:t}}),X(xe(j(),t)),e?.reset(),e?.querySelector("[data-first]")?.focus())}#i(e){let t=D(e,"right"),s=be(D(e,"text"),e.getAll("option").map(String),t===""?void 0:Number(t));return this.#e=typeof s=="string"?s:void 0,this.again(),typeof s=="string"?void 0:s}};function Me(n,e){let t=e.trim().toLowerCase(),s=t===""?n:n.filter(({name:i})=>i.toLowerCase().includes(t));return{listed:s.map((i,a)=>({pupil:i,i:a,rank:Ze(i)})).sort((i,a)=>i.rank-a.rank||i.i-a.i).slice(0,100).map(({pupil:i})=>i),found:s.length}}function Ze({here:n,trying:e,wanted:t,agreed:s}){return t||s?0:n?e?1:2:3}function Te({reached:n={}},e){return(e?.steps??[]).filter(({goals:t})=>t.length>0).map(({id:t,title:s,goals:o})=>({title:s,goals:o.length,reached:o.filter(i=>n[t]?.includes(i.id)===!0).length}))}var K=class extends v{called="ui.class.students";#e="";#t="teacher";inputs(e){return[...super.inputs(e),e.room]}prepare(){this.#e=""}drawn({room:e}){let t=e?.role==="teacher"?e.shown:"teacher";t!==this.#t&&t!=="teacher"&&this.close(),this.#t=t}content(e){let{room:t,words:s}=e,{t:o}=s;if(t?.role!=="teacher")return r``;let{listed:i,found:a}=Me(t.students,this.#e);return r`
      <p class="hint">${o("ui.class.students.seen")}</p>
      <label class="seeking"><span>${o("ui.class.seek")}</span><input type="search" autocomplete="off" spellcheck="false" @input=${l=>this.#i(l)} /></label>
      <ul class="roster">${i.map(l=>this.#s(l,t,e))}</ul>
      <p class="hint" role="status">
        ${o("ui.class.found",{n:a})} ${a>100?o("ui.class.more",{most:100}):d}
      </p>
      <p>${V(o)}</p>
    `}#s(e,t,{lesson:s,words:{t:o}}){let{id:i,name:a,here:l,trying:u}=e,Y=Te(e,s);return r`
      <li data-student=${i}>
        <bdi class="name">${a===""?o("ui.class.nameless"):a}</bdi>
        <span class="state">${o(l?u?"ui.class.trying":"ui.class.following":"ui.class.gone")}</span>
        ${Y.length===0?d:r`<span class="steps">${Y.map(qe=>Ge(qe,o))}</span>`}
        ${this.#o(e,t,o)}
      </li>
    `}#o({id:e,trying:t,wanted:s,agreed:o},{shown:i},a){if(i===e)return r`<button class="chip small" type="button" @click=${()=>this.#n(void 0)}>${a("ui.class.mine")}</button>`;if(s&&!o)return r`<button class="chip small" type="button" @click=${()=>this.#n(void 0)}>${a("ui.class.asked.unask")}</button>`;let l=t?void 0:a("ui.class.noRun");return k({label:a(o?"ui.class.show.agreed":"ui.class.show"),why:l,press:()=>l===void 0&&this.#n(e)})}#n(e){this.raise({kind:"class",command:e===void 0?{do:"show"}:{do:"show",student:e}})}#i(e){e.target instanceof HTMLInputElement&&(this.#e=e.target.value,this.again())}};function Ge({title:n,goals:e,reached:t},s){let o=s("ui.class.reached",{title:n,reached:t,goals:e});return r`<span class="step" role="img" aria-label=${o} title=${o}>${"●".repeat(t)}${"○".repeat(e-t)}</span>`}var Xe=B(f({text:c,options:h(c)})),We=f({id:y,kind:$("wins","text"),options:h(c),open:m},{text:c,answer:y,counts:h(y),right:y,answered:y,translations:Xe}),Ye=f({role:$("student"),code:c,me:c,name:c,trying:m,shown:$("teacher","student","you"),wanted:m,agreed:m,ended:m},{mine:c,question:We,missedMoves:y}),et=f({id:c,name:c,here:m,trying:m,wanted:m,agreed:m},{reached:B(h(c))}),tt=f({id:y,text:c,options:h(c),asked:m}),st=f({role:$("teacher"),code:c,url:c,followers:y,students:h(et),shown:c,ended:m},{question:We,prepared:h(tt)});function Qe(n,e){return ie(e)&&(Ye(e)&&Se(e.question)||st(e)&&Se(e.question))?e:n}function Se(n){if(n===void 0)return!0;let e=n.options.length,t=s=>s===void 0||Number.isInteger(s)&&s>=0&&s<e;return Object.values(n.translations??{}).some(({options:s})=>s.length!==e)?!1:e>0&&t(n.answer)&&t(n.right)&&(n.counts===void 0||n.counts.length===e)}customElements.define("pg-class",W);customElements.define("pg-poll",L);customElements.define("pg-class-code",Q);customElements.define("pg-class-roster",K);customElements.define("pg-class-ask",N);customElements.define("pg-curtain",P);var A;document.addEventListener("formdata",({formData:n})=>{A?.role==="student"&&n.set("me",A.me)});ce(()=>A?.ended===!1);function ks(n,e){let t=Qe(n,e);A=t;let s=t?.role==="student"&&t.me!==(n?.role==="student"?n.me:void 0);return t!==void 0&&(s||n===void 0||t.ended!==n.ended)&&pe(t,{path:g(),protocol:location.protocol}),s&&ue([t.code,g().split("/")[2]??t.code],t.me),t}export{ks as told};
