import{a as Re,b as Te}from"./chunk-UE6SB5KM.js";import{A as $e,B as ye,C as ge,D as we,E as ke,F as xe,G as Se,I as Me,f as h,g as ae,h as v,i as R,j as le,k as de,l as ce,q as me,s as ue,u as pe,v as he,w as fe,x as ve,y,z as be}from"./chunk-6VSDBLHR.js";import"./chunk-ZV5I27LI.js";import"./chunk-AAP57Q3R.js";import{A as L,Aa as ee,C as X,H as q,Hb as te,Kb as oe,Lb as b,Nb as $,Ob as ie,Pb as M,Rb as re,Sb as k,Ub as se,Wb as W,Xb as ne,a as l,aa as w,d as p,ia as Y,ja as G,l as Q,n as B,na as U,o as g,p as K,q as H,s as S,u as V,y as J,ya as Z}from"./chunk-M24VMNCS.js";var Ce=["write","cas","delete","read","workload"];var T=["linearizable","lease","stale"];function Oe(d,e){let t=e("to")===""?{}:{to:e("to")},o=e("key");switch(d){case"write":return{do:"write",key:o,value:e("value"),...t};case"cas":return{do:"cas",key:o,expect:e("expect"),value:e("value"),...t};case"delete":return{do:"delete",key:o,...t};case"read":return{do:"read",key:o,level:Ne(e("level")),...t};case"workload":return{do:"workload",clients:Math.round(Number(e("clients"))),rate:Number(e("rate")),reads:Number(e("reads"))/100,level:Ne(e("level")),keys:Math.round(Number(e("keys")))}}}function Ne(d){return T.find(e=>e===d)??"linearizable"}var N=class extends h{called="ui.client.title";#e="write";#t="";#o="x";#i=1;prepare({server:e=""}){this.#e="write",this.#t=e;let t=this.model?.state.operations.at(-1);this.#o=t?.key??"x";let o=Number(t?.value??0);this.#i=Number.isSafeInteger(o)?o+1:1}content(e){let{t}=e.words;return l`
      <div class="choice" role="radiogroup" aria-label=${t("ui.client.what")}>
        ${Ce.map(o=>l`<label><input type="radio" name="doing" .checked=${o===this.#e} @change=${()=>this.#a(o)} /><span>${t(`ui.client.${o}`)}</span></label>`)}
      </div>
      ${this.#e==="workload"?this.#s(e):this.#r(e)}
    `}#r(e){let{t}=e.words,o=this.#e,i=e.state.servers.map(({server:s})=>s),r=X({do:"write",key:"x",value:""},e);return l`
      <p class="hint">${e.marked([t(o==="read"?"ui.client.read.hint":"ui.write.hint")])}</p>
      <div class="fields">
        <label>${t("ui.write.key")}<input name="key" required maxlength=${32} value=${this.#o} spellcheck="false" /></label>
        ${o==="cas"?l`<label>${t("ui.client.expect")}<input name="expect" maxlength=${64} spellcheck="false" /></label>`:p}
        ${o==="write"||o==="cas"?l`<label>${t("ui.write.value")}<input name="value" data-first autofocus maxlength=${64} value=${this.#i} spellcheck="false" /></label>`:p}
        ${this.pick("to",t("ui.write.to"),["",...i],this.#t,s=>s||t("ui.write.anyServer"),s=>this.#t=s)}
      </div>
      ${o==="read"?l`<div class="fields">${this.#n("linearizable",e)}</div>`:p}
      ${r===void 0?p:l`<p class="reason">${r}</p>`}
      <footer><button class="chip primary" type="submit" aria-disabled=${r===void 0?p:"true"}>${t(o==="write"?"ui.write.do":`ui.client.${o}`)}</button></footer>
    `}#s(e){let{state:t,words:o}=e,{t:i}=o,r=t.servers.map(({server:a})=>a),s=t.workload??{clients:3,rate:5,reads:.5,level:"linearizable",keys:3};return l`
      <p class="hint">${e.marked([i("ui.client.workload.hint")])}</p>
      ${t.workload===void 0?p:l`<p class="verdict">${me(t.workload,o)}</p>`}
      <div class="fields">
        ${v("clients",i("ui.client.clients"),s.clients,1,9,"1")}${v("rate",i("ui.client.rate"),s.rate,.001,1e3)}
        ${v("keys",i("ui.client.keys"),s.keys,1,26,"1")}${v("reads",i("ui.client.reads"),Number((s.reads*100).toPrecision(6)),0,100)}
      </div>
      <div class="fields">${this.#n(s.level,e)}</div>
      <footer>
        ${this.act(i("ui.client.stop"),{do:"workload",clients:0},e)}
        <button class="chip primary" type="submit">${t.workload===void 0?i("ui.client.start"):i("ui.client.change")}</button>
      </footer>
      <div class="fields aside">
        ${this.pick("contact",i("ui.client.contact"),t.contact===void 0?["",...r]:r,t.contact??"",a=>a||i("ui.write.anyServer"))}
        <button class="chip" type="button" @click=${()=>this.#c()}>${i("ui.client.turn")}</button>
      </div>
    `}#n(e,{state:t,words:{t:o}}){let i=T.find(r=>r===e)??"linearizable";return this.pick("level",o("ui.client.level"),T,i,r=>o(r==="lease"&&!t.options.leaderLease?"ui.client.leaseOff":`ui.client.${r}`))}#a(e){this.#e=e,this.again()}#c(){let e=this.querySelector("[name=contact]")?.value??"";e!==""&&this.do({do:"to",server:e})}submit(e){return this.do(Oe(this.#e,t=>R(e,t)))}};var C=class extends h{connectedCallback(){this.addEventListener("keydown",e=>this.#t(e))}heading({selected:e,words:t}){return t.t("ui.links.title",{server:e})}content(e){let{state:t,selected:o,words:i}=e,r=t.servers.map(s=>s.server).filter(s=>s!==o);return l`
      <p class="hint keyboard">${i.t("ui.links.hint")}</p>
      <ul class="links-of">
        ${r.map((s,a)=>this.#e(o,s,a===0,e))}
      </ul>
    `}#e(e,t,o,i){let{words:r}=i,{t:s}=r,a=L(i.state.cuts,e,t),n={from:e,to:t},c={from:t,to:e};return l`
      <li data-link-to=${t}>
        <kbd aria-hidden="true">${t.slice(1)}</kbd>
        <span class="ends">${e} – ${t}</span><span class="hint">${Z(i.state,e,t,r)}</span>
        <span class="row">
          ${this.act(s("ui.links.cut"),{do:"cut",...n,both:!0},i,{first:o&&a!=="both"})}
          ${this.act(s("ui.links.cutOneWay",n),{do:"cut",...n},i)}
          ${this.act(s("ui.links.cutOneWay",c),{do:"cut",...c},i)}
          ${this.act(s("ui.links.heal"),{do:"heal",...n},i,{first:o&&a==="both"})}
        </span>
      </li>
    `}do(e){let t=super.do(e);return t&&this.close(),t}#t(e){let{model:t}=this;if(t===void 0||!/^[1-9]$/.test(e.key))return;let o=t.selected,i=`S${e.key}`;if(i===o||!t.state.servers.some(s=>s.server===i))return;e.preventDefault();let r=L(t.state.cuts,o,i)==="open";this.do(r?{do:"cut",from:o,to:i,both:!0}:{do:"heal",from:o,to:i})}};function Fe(d,{servers:e}){let t=e.find(r=>r.server===d),[o,i]=[1/0,0];for(let r of e){let s=V(r,t,0,1/0)??(t===void 0?0:S(t))+1;s>S(r)||(o=Math.min(o,s),i=Math.max(i,S(r)))}return i===0?void 0:{from:o,to:i}}var Ye=9,O=class extends h{called="ui.members.title";#e=new Set;#t;#o;prepare(){this.#t=this.#o=void 0}content(e){let{state:t,words:o}=e,{t:i}=o,r=Q(t);r.index!==this.#t&&(this.#t=r.index,this.#e=new Set(r.voters));let s=t.servers.map(({server:n})=>n),a=s.length<Ye?[`S${s.length+1}`]:[];return l`
      <div class="verdict">${this.#s(r,e)}</div>
      <ul class="members" aria-label=${i("ui.members.list")}>
        ${[...s,...a].map(n=>this.#n(n,s.includes(n),r,e))}
      </ul>
      <h3>${i("ui.members.replace")}</h3>
      <p class="hint">${e.marked([i("ui.members.replace.hint")])}</p>
      ${this.ticks(i("ui.members.replace"),e,this.#e,n=>this.#e=n)}
      <div class="row">
        ${this.act(i("ui.members.replace.do"),{do:"joint",servers:s.filter(n=>this.#e.has(n))},e)}
        ${this.act(i("ui.members.leaveJoint"),{do:"leaveJoint"},e)}
      </div>
      <h3>${i("ui.members.force")}</h3>
      <p class="hint">${e.marked([i("ui.members.force.hint")])}</p>
      <div class="row" role="group" aria-label=${i("ui.members.force")}>
        ${s.map(n=>l`<button class="chip small" type="button" aria-pressed=${n===this.#o} @click=${()=>this.#r(n)}>${n}</button>`)}
      </div>
      ${this.#i(e)}
    `}#i(e){let{t}=e.words,o=this.#o;if(o===void 0)return p;let i=Fe(o,e.state);return l`
      <p class="price" role="status">${i===void 0?t("ui.members.force.all",{server:o}):t("ui.members.force.loses",{server:o,...i})}</p>
      <div class="row">${this.act(t("ui.members.force.do",{server:o}),{do:"force",server:o,lose:!0},e)}</div>
    `}#r(e){this.#o=e,this.again()}#s(e,{words:t,marked:o}){let{t:i,list:r}=t,{voters:s,votersOutgoing:a=[],index:n,committed:c}=e,m=[...e.learners??[],...e.learnersNext??[]],u=K(e)?i("ui.members.joint",{old:r(a),neededOld:g(a.length),new:r(s),neededNew:g(s.length)}):i("ui.members.voters",{voters:r(s),needed:g(s.length),n:s.length}),f=n===0?i("ui.members.first"):c?i("ui.members.committed",{index:n}):i("ui.members.uncommitted",{index:n}),P=[u,...m.length===0?[]:[i("ui.members.learners",{learners:r(m)})],f];return o(P).map(Be=>l`<p>${Be}</p>`)}#n(e,t,o,i){let{state:r,words:s}=i,{t:a}=s,n=H(o,e),c=(m,u)=>this.act(m,u,i,{name:a("ui.members.act",{server:e,what:m})});return l`
      <li data-member=${e} data-membership=${t?n:"new"}>
        <b>${e}</b>
        <span class="hint">${a(t?`ui.members.${n}`:"ui.members.new")}${B(r)?.server===e?l` · ${a("ui.members.leads")}`:p}</span>
        <span class="row">
          ${n==="outside"?l`${c(a("ui.members.add"),{do:"addServer",server:e})}${c(a("ui.members.addLearner"),{do:"addServer",server:e,learner:!0})}`:l`
                ${n==="learner"?c(a("ui.members.promote"),{do:"promote",server:e}):c(a("ui.members.transfer"),{do:"transfer",to:e})}
                ${n==="voter"?c(a("ui.members.demote"),{do:"demote",server:e}):p}
                ${c(a("ui.members.remove"),{do:"removeServer",server:e})}
              `}
        </span>
      </li>
    `}};var Ge=.1,je=36e5,E=class extends h{#e;prepare({link:e}){this.#e=e}heading({words:{t:e}}){return this.#e===void 0?e("ui.network.title"):e("ui.network.ofLink",this.#e)}content(e){let{state:t,words:{t:o}}=e,i=this.#e,{latency:r,jitter:s,loss:a,duplicate:n,reorder:c}=Ue(i,t);return l`
      <p class="hint">${o(i===void 0?"ui.network.hint":"ui.network.hintLink")}</p>
      <div class="fields">
        ${v("latency",o("ui.network.latency"),r/1e3,Ge,je,"any",!0)}
        ${v("jitter",o("ui.network.jitter"),s/1e3,0,je)}
        ${Object.entries({loss:a,duplicate:n,reorder:c}).map(([m,u])=>v(m,o(`ui.network.${m}`),Number((u*100).toPrecision(6)),0,100))}
      </div>
      <footer>
        ${i===void 0?p:this.act(o("ui.network.follow"),{do:"network",...i},e,{look:"",press:()=>this.do({do:"network",...i})&&this.close()})}
        <button class="chip primary" type="submit">${o("ui.network.do")}</button>
      </footer>
    `}submit(e){let t=o=>Number(R(e,o));this.raise({kind:"command",command:{do:"network",...this.#e,latency:Math.round(t("latency")*1e3),jitter:Math.round(t("jitter")*1e3),loss:t("loss")/100,duplicate:t("duplicate")/100,reorder:t("reorder")/100}})}};function Ue(d,{network:e,links:t}){return{...e,...t.find(({from:o,to:i})=>o===d?.from&&i===d.to)}}var Ze=["preVote","checkQuorum","leaderLease","emptyHeartbeats","manualLeave"],z={clockDrift:999999,snapshotEvery:1e6,snapshotChunk:1048576,maxBatch:1024,maxInFlight:1024};function A(d,{options:e,electionTimeout:t,heartbeat:o,servers:i}){let{electionTimeout:r=t,heartbeat:s=o,...a}=i.find(n=>n.server===d)?.options??{};return{options:{...e,...a},electionTimeout:r,heartbeat:s}}function Ie(d,e,t){let{options:o,electionTimeout:i,heartbeat:r}=A(t,e),s={...o,...e.algorithm===void 0?Object.fromEntries(Ze.map(f=>[f,d.get(f)!==null])):{},...Object.fromEntries(Object.keys(z).flatMap(f=>d.get(f)===null?[]:[[f,Math.round(Number(d.get(f)))]]))},a=Object.entries(s).filter(([f,P])=>P!==o[f]),[n,c,m]=[_(d,"low"),_(d,"high"),_(d,"heartbeat")],u={do:"configure",...Object.fromEntries(a),...n===i[0]&&c===i[1]?{}:{electionTimeout:[n,c]},...m===r?{}:{heartbeat:m}};if(Object.keys(u).length!==1)return t===void 0?u:{...u,server:t}}function _(d,e){return Math.round(Number(d.get(e))*1e3)}var F=class extends h{#e=new Set;#t;prepare({server:e}){this.#e=new Set,this.#t=e}heading({words:e}){return this.#t===void 0?e.t("ui.options.title"):e.t("ui.menu.options",{server:this.#t})}content(e){let{t}=e.words,{options:o,electionTimeout:[i,r],heartbeat:s}=A(this.#t,e.state),a=e.state.algorithm!==void 0,n=(u,f=!1)=>l`
      <label class="switch"><input type="checkbox" name=${u} ?checked=${o[u]} ?disabled=${f} />${t(`ui.options.${u}`)}</label>
    `,c=u=>v(u,t(`ui.options.${u}`),o[u],0,z[u],"1"),m=(u,f)=>v(u,t(`ui.options.${u}`),f/1e3,1,36e5,"any",u==="low");return l`
      <div class="fields" @input=${()=>this.#i()}>
        ${m("low",i)}${m("high",r)}${m("heartbeat",s)}
      </div>
      ${this.#t===void 0?this.#o(e):l`<p class="hint">${t("ui.options.hintOne")}</p>`}
      ${a?l`<div class="fields long">${c("maxInFlight")}</div>`:l`
      <h3>${t("ui.options.elections")}</h3>
      <div class="flags" @change=${()=>this.again()}>
        ${n("preVote")}${n("checkQuorum")}${n("leaderLease",!this.#r("checkQuorum",o.checkQuorum))}
        ${this.#r("checkQuorum",o.checkQuorum)?p:l`<p class="hint">${t("refusal.leaseAlone")}</p>`}
      </div>
      <div class="fields long">${c("clockDrift")}</div>
      <h3>${t("ui.options.replication")}</h3>
      <div class="flags">${n("emptyHeartbeats")}${n("manualLeave")}</div>
      <div class="fields long">
        ${c("maxBatch")}${c("maxInFlight")}${c("snapshotEvery")}${c("snapshotChunk")}
      </div>`}
      <footer>
        ${this.#t===void 0?p:this.act(t("ui.options.follow"),{do:"configure",server:this.#t},e)}
        <button class="chip primary" type="submit">${t("ui.options.do")}</button>
      </footer>
    `}#o(e){let{t}=e.words,o=e.state.servers.map(({server:i})=>i).filter(i=>this.#e.has(i));return l`
      <h3>${t("ui.options.timers")}</h3>
      <p class="hint">${e.marked([t("ui.options.align.hint")])}</p>
      ${this.ticks(t("ui.options.timers"),e,this.#e,i=>this.#e=i)}
      <div class="row">
        ${this.act(t("ui.options.align"),o.length===0?{do:"align"}:{do:"align",servers:o},e)}
        ${this.act(t("ui.options.spread"),{do:"spread"},e)}
      </div>
    `}submit(e){let t=this.model===void 0?void 0:Ie(e,this.model.state,this.#t);t!==void 0&&this.raise({kind:"command",command:t})}#i(){let e=this.querySelector("[name=low]"),t=this.querySelector("[name=high]"),o=Number(t?.value)<Number(e?.value);t?.setCustomValidity(o?this.model?.words.t("ui.options.order")??"":"")}#r(e,t){return this.querySelector(`[name=${e}]`)?.checked??t}};var j=class extends h{called="ui.partition.title";#e=new Set;prepare(){let e=this.model?.state.servers??[],t=e.map(n=>n.server),o=e.find(n=>n.role==="leader")?.server??t[0],i=Math.max(1,t.length-g(t.length)),r=o===void 0?0:t.indexOf(o),s=n=>n===o||e.some(({server:c,status:m})=>c===n&&m!=="up"),a=[...t.slice(r),...t.slice(0,r)];this.#e=new Set([...a.filter(s),...a.filter(n=>!s(n))].slice(0,i))}content({state:e,words:t,marked:o}){let{t:i}=t,r=e.servers.map(n=>n.server),[s,a]=this.#i(r);return l`
      <p class="hint">${o([i("ui.partition.hint")])}</p>
      <div class="split">
        ${r.map(n=>l`
            <fieldset>
              <legend>${n}</legend>
              ${this.#t(n,"A",!0)}${this.#t(n,"B",!1)}
            </fieldset>
          `)}
      </div>
      <p class="verdict">${De("A",s,e,t)}<br />${De("B",a,e,t)}</p>
      <footer>
        <button class="chip primary" type="submit" autofocus ?disabled=${s.length===0||a.length===0}>${i("ui.partition.do")}</button>
      </footer>
    `}submit(){let e=this.#i(this.model?.state.servers.map(t=>t.server)??[]);this.raise({kind:"command",command:{do:"partition",groups:e}})}#t(e,t,o){return l`
      <label>
        <input type="radio" name="side-${e}" value=${t} .checked=${this.#e.has(e)===o} @change=${()=>this.#o(e,o)} />
        <span>${t}</span>
      </label>
    `}#o(e,t){t!==this.#e.has(e)&&(this.#e=ae(this.#e,e)),this.again()}#i(e){return[e.filter(t=>this.#e.has(t)),e.filter(t=>!this.#e.has(t))]}};function De(d,e,t,{t:o,list:i}){if(e.length===0)return o("ui.partition.empty",{group:d});let{now:r,old:s,can:a}=J(e,t),n={group:d,servers:i(e),n:r.have,all:r.all,nOld:s?.have??0,allOld:s?.all??0};return o(s===void 0?a?"ui.partition.majority":"ui.partition.minority":a?"ui.partition.majority.joint":"ui.partition.minority.joint",n)}var ot=3,I=class extends h{#e=async()=>{};#t={ask:"leader"};#o="asking";#i=0;#r;prepare({question:e},t){this.#e=t,this.#r=void 0,this.#u(e??{ask:"leader"})}heading({words:e}){return e.first([`ui.whyNot.${this.#t.ask}`,"ui.whyNot.title"],this.#t)??""}content(e){let{t}=e.words,o=this.#o;return l`
      <div class="answer" role="status" data-code=${typeof o=="string"?o:o.code}>${this.#s(o,e)}</div>
      ${typeof o=="string"?p:this.#c(o,e)}
      ${this.#m(e)}
      <footer>
        ${typeof o=="string"?p:l`<span class="moment">${t("ui.whyNot.moment",{at:o.moment})}</span>`}
        <button class="chip small" type="button" data-first @click=${()=>{this.#l()}}>${t("ui.whyNot.again")}</button>
      </footer>
    `}drawn(){this.#r===void 0||this.#r===this.model?.state||(this.#r=void 0,this.#l())}#s(e,t){let{t:o}=t.words;if(e==="asking")return o("ui.whyNot.asking");if(e==="failed")return o(t.status==="open"?"ui.whyNot.failed":"ui.whyNot.lost");let i=e.claims.filter(({obstacle:a,remedies:n})=>a!==!0&&n===void 0),r=i.findIndex(({kind:a})=>a==="future"||a==="tested"||a==="unknown");return(r<=0?[i]:[i.slice(0,r),i.slice(r)]).map(a=>l`<p>${a.map(n=>l`${this.#n(n,t)} `)}</p>`)}#n({kind:e,code:t,text:o,events:i=[]},r){let s=i.slice(-ot).map(a=>this.#a(a,r));return l`<span class="claim" data-kind=${e} data-claim=${t}>${r.marked([o])}${s}</span>`}#a({seq:e,at:t},{words:o}){let i=()=>{this.close(),this.raise({kind:"look",at:t,seq:e})},r=o.t("ui.whyNot.jump",{at:t});return l`<button class="cite" type="button" data-seq=${e} aria-label=${r} title=${r} @click=${i}>${o.ms(t)}</button>`}#c({question:e,claims:t,reach:o,paused:i},r){let{t:s}=r.words,a=t.filter(({obstacle:m})=>m===!0),n=t.filter(({obstacle:m,remedies:u})=>m!==!0&&u!==void 0),c=i&&a.some(({kind:m})=>m==="future");return l`
      ${a.length===0?p:l`<h3>${s("ui.whyNot.order")}</h3>
            <ol class="obstacles">${a.map(m=>this.#p(m,r))}</ol>`}
      ${n.length===0?p:l`<ul class="obstacles alternatives">${n.map(m=>this.#p(m,r))}</ul>`}
      ${c?l`<p class="hint">${s("ui.whyNot.paused")}</p>`:p}
      ${e==="leader"||e==="commit"||e==="progress"?l`<details class="reach"><summary>${s("ui.whyNot.reach")}</summary><ul>${o.map(({text:m})=>l`<li>${m}</li>`)}</ul></details>`:p}
    `}#m({words:{t:e}}){let{ask:t}=this.#t;if(!q.some(({question:i})=>i.ask===t))return p;let o=q.filter(({question:i})=>i.ask!==t);return l`<p class="row">${o.map(({label:i,question:r})=>l`<button class="chip small" type="button" @click=${()=>this.#u(r)}>${e(i)}</button>`)}</p>`}#u(e){this.#t=e,this.#o="asking",this.again(),this.#l()}#p(e,t){let{code:o,lead:i,remedies:r=[],deeds:s=[]}=e;return l`
      <li data-code=${o}>
        ${this.#n(e,t)}
        ${r.length===0?p:l`<span class="lead">${i}</span>
              <span class="row">${r.map((a,n)=>this.act(s[n]??a.do,a,t))}</span>`}
      </li>
    `}do(e){this.#r=this.model?.state;let t=super.do(e);return t||(this.#r=void 0),t}async#l(){if(this.model===void 0)return;let e=++this.#i,t=document.documentElement.lang.slice(0,2),o=Re(await this.#e(Te(this.#t,t,this.model)));e===this.#i&&(this.#o=o??"failed",this.again())}};var Pe=k({status:b,role:b,currentTerm:$,commitIndex:$,log:M(se),machine:re(b)},{votedFor:b}),it=k({server:b,differs:M(b)},{logFrom:$,a:Pe,b:Pe}),Le=d=>!0,qe=k({branch:$,end:$},{leader:b}),rt=k({a:qe,b:qe,servers:M(it)},{parts:k({seq:$,at:$},{a:Le,b:Le})});function We(d){let e=oe(d,rt);if(e===void 0)return;let{parts:t,...o}=e;return t===void 0?o:{...o,parts:{seq:t.seq,at:t.at,a:W(t.a),b:W(t.b)}}}var x=["a","b"],st=80,nt=2e4;async function _e(d,e,t){let o=Math.max(0,(d.parts?.seq??1)-1-st),{past:i,branch:r}=e,s=(r===d.a.branch||r===d.b.branch)&&i.firstSeq-1<=o&&o<=i.lastSeq,[a,n]=await Promise.all(x.map(async c=>{let m=`events?branch=${d[c].branch}`,u=s?{seq:o,state:i.stateAfter(o)}:await Me(t);return u&&at(u.state,u.seq,await t(`${m}&after=${u.seq}`),Math.max(o,u.seq))}));return a===void 0||n===void 0?void 0:{a,b:n}}function at(d,e,t,o=e){let i=ne(t??"");if(d===void 0||i===void 0||t===void 0)return;let r=i.slice(0,o-e).reduce(te,d),s=new Se(r,o);for(let a of i.slice(o-e,o-e+nt))s.add(a);return s}function ze({parts:d,a:e,b:t}){let o=Math.max(e.end,t.end),i=d?.at??0,r=Math.max(2e4,Math.min(9e5,(o-i)*1.15));return{start:Math.max(0,i-r*.12),span:r}}var lt=ie("status","role","currentTerm","votedFor","commitIndex","log","machine");function Ae({servers:d}){return d.flatMap(({server:e,differs:t,logFrom:o,a:i,b:r})=>t.flatMap(s=>lt(s)||s==="server"?[{server:e,field:s,logFrom:o,a:i,b:r}]:[]))}var D=class extends h{called="ui.compare.title";#e=async()=>{};#t={a:0,b:0};#o="loading";#i={start:0,span:1,follows:!1};#r=0;#s;#n=new ResizeObserver(()=>this.#h());prepare(e,t){this.#e=t;let{branch:o=1}=this.model?.travel??{},i=this.#a(this.model),r=i.find(({id:a})=>a===o)?.parent,s=i.find(({id:a})=>a===r)??i.filter(({id:a})=>a!==o).at(-1);this.#t={a:Math.min(o,s?.id??o),b:Math.max(o,s?.id??o)},this.#m()}content(e){let{words:t}=e,{t:o}=t,i=this.#o,r=this.#a(e).map(({id:a})=>a),s=(a,n)=>this.pick(a,n,r,this.#t[a],c=>this.#l(c),c=>this.#c(a,c));return l`
      <div class="fields">${s("a",o("ui.compare.a"))}${s("b",o("ui.compare.b"))}</div>
      <div role="status">${i==="loading"?o("ui.compare.loading"):i==="failed"?o("ui.compare.failed"):p}</div>
      ${typeof i=="string"?p:this.#u(i,t)}
    `}drawn(){this.#n.disconnect();for(let e of this.querySelectorAll(".diagram"))this.#n.observe(e);this.#h()}#a(e){return ue(e?.travel.branches??[],e?.travel.branch)}#c(e,t){let o=e==="a"?"b":"a",i=t===this.#t[o]?{[o]:this.#t[e]}:{};this.#t={...this.#t,...i,[e]:t},this.#m()}async#m(){let e=++this.#r,{past:t,travel:o}=this.model??{};this.#o="loading",this.again();let i=We(await this.#e(`compare?a=${this.#t.a}&b=${this.#t.b}`)??""),r=i?.parts===void 0||t===void 0?void 0:await _e(i,{past:t,branch:o?.branch},this.#e);e===this.#r&&(this.#o=i===void 0?"failed":{compared:i,charts:r},i!==void 0&&(this.#i={...ze(i),follows:!1}),this.again())}#u({compared:e,charts:t},o){let{t:i}=o,{parts:r}=e;if(r===void 0)return l`<p>${i("ui.compare.same")}</p>`;let s=a=>{let n=r[a],c=n===void 0?i("ui.compare.ended"):U(n,o)?.text??n.kind;return l`<li>${i("ui.compare.side",{id:e[a].branch,what:c})}</li>`};return l`
      ${t===void 0?p:this.#p(e,o)}
      <p><b>${i("ui.compare.parts",{at:r.at})}</b></p>
      <ul>${x.map(s)}</ul>
      ${dt(e,o,this.model?.lesson===void 0)}
    `}#p(e,{t}){let o=i=>this.#d({kind:"zoom",factor:i,about:this.#i.start+this.#i.span/2});return l`
      <div class="zoom">
        ${w(G,t("ui.compare.earlier"),()=>this.#d({kind:"pan",share:-.4}))}
        ${w(Y,t("ui.compare.later"),()=>this.#d({kind:"pan",share:.4}))}
        ${w(de,t("ui.spacetime.zoomOut"),()=>o(1.6))}
        ${w(le,t("ui.spacetime.zoomIn"),()=>o(1/1.6))}
        ${w(ce,t("ui.spacetime.fit"),()=>this.#d({kind:"fit"}))}
      </div>
      <div class="beside">
        ${x.map(i=>l`
            <figure>
              <figcaption>${this.#l(e[i].branch)}</figcaption>
              <div class="diagram" data-side=${i}
                @pointerdown=${r=>this.#f(r)} @pointermove=${r=>this.#v(r)}
                @pointerup=${()=>this.#s=void 0} @pointercancel=${()=>this.#s=void 0}
                @wheel=${{handleEvent:r=>this.#b(r),passive:!1}}
              ><canvas aria-hidden="true"></canvas></div>
            </figure>
          `)}
      </div>
    `}#l(e){let t=this.#a(this.model).find(o=>o.id===e);return t===void 0||this.model===void 0?String(e):`${e} · ${pe(t,this.model.words)}`}#d(e){if(typeof this.#o=="string")return;let{parts:t,a:o,b:i}=this.#o.compared;this.#i=he(this.#i,e,{first:t?.at??0,last:Math.max(o.end,i.end)}),this.#h()}#f(e){e.currentTarget instanceof Element&&e.currentTarget.setPointerCapture(e.pointerId),this.#s=e.clientX}#v({clientX:e,currentTarget:t}){this.#s===void 0||!(t instanceof Element)||(this.#d({kind:"pan",share:(this.#s-e)/Math.max(1,t.clientWidth-y)}),this.#s=e)}#b(e){if(!e.ctrlKey||!(e.currentTarget instanceof Element))return;e.preventDefault();let{left:t,width:o}=e.currentTarget.getBoundingClientRect(),i=ve(this.#i,y,Math.max(1,o-y),e.clientX-t);this.#d({kind:"zoom",factor:2**(Math.max(-240,Math.min(240,e.deltaY))/120),about:i})}#h(){let e=this.#o;if(typeof e=="string"||e.charts===void 0||this.model===void 0)return;let t=we(this);for(let o of this.querySelectorAll(".diagram")){let i=o.dataset.side==="b"?"b":"a",r=e.charts[i],s={width:o.clientWidth,height:Math.max(140,$e(r))},a=o.querySelector("canvas"),n=a===null||s.width===0?null:ke(a,s);if(n===null)continue;ge(n,ye(r,this.#i,s,"context",e.compared[i].end),t.palette,t.fonts,xe(this.model.words));let c=fe(this.#i,y,s.width-y,e.compared.parts?.at??0);c<y||(n.fillStyle=t.palette.accent,n.fillRect(c-1,4,2,s.height-be-4),n.fill(new Path2D(`M${c-6} 2h12l-6 9z`)))}}};function dt(d,e,t){let{t:o}=e,i=Ae(d);return l`<details ?open=${t}>
    <summary><h3>${o("ui.compare.differs")}</h3></summary>
    ${i.length===0?l`<p>${o("ui.compare.nothing")}</p>`:l`
          <table class="differs">
            <thead><tr><th scope="col">${o("ui.server")}</th><th scope="col">${o("ui.compare.what")}</th>
              ${x.map(r=>l`<th scope="col">${o("ui.compare.on",{id:d[r].branch})}</th>`)}</tr></thead>
            <tbody>${i.map(r=>l`
              <tr><th scope="row">${r.server}</th><td>${r.field==="log"?o("ui.compare.logFrom",{index:r.logFrom??1}):r.field}</td>
                ${x.map(s=>l`<td>${ct(r,r[s],e)}</td>`)}</tr>
            `)}</tbody>
          </table>
        `}
  </details>`}var Qe=12;function ct({field:d},e,t){let o=t.t("ui.none");if(e===void 0||d==="server")return e===void 0?o:e.status;switch(d){case"status":return t.first([e.status==="up"?"ui.status.up":`ui.status.${e.status}`],{})??e.status;case"role":return t.first([`role.${e.role}`],{})??e.role;case"log":{let i=e.log.slice(0,Qe).map(r=>ee(r,t)).join(", ");return e.log.length===0?o:e.log.length>Qe?`${i}, …`:i}case"machine":return Object.entries(e.machine).map(([i,r])=>`${i}=${r}`).join(", ")||o;default:return String(e[d]??o)}}var mt={client:N,compare:D,links:C,members:O,network:E,options:F,partition:j,why:I};for(let[d,e]of Object.entries(mt))customElements.define(`pg-${d}`,e),document.body.append(document.createElement(`pg-${d}`));
