import{a as Fe,b as je}from"./chunk-7HYKRHEF.js";import{A as Se,B as Me,C as Re,D as Te,E as Ne,F as Ce,G as Oe,I as Ee,f as h,g as pe,h as y,i as N,j as he,k as fe,l as ye,q as ve,s as be,u as $e,v as ge,w as we,x as ke,y as g,z as xe}from"./chunk-ABWDDUMF.js";import"./chunk-H5W6CTVB.js";import"./chunk-JXXINEVY.js";import{$ as W,A as L,Aa as ne,C as R,H as _,Hb as ae,Kb as le,Lb as b,Nb as $,Ob as de,Pb as T,Rb as ce,Sb as x,Ub as ue,Wb as z,Xb as me,a as d,aa as k,d as m,ia as oe,ja as ie,l as G,n as X,na as re,o as w,p as Y,q as Z,s as M,u as ee,y as te,ya as se}from"./chunk-PKBNOGIE.js";var Pe=["write","cas","delete","read","workload"];var C=["linearizable","lease","stale"];function Ae(l,e){let t=e("to")===""?{}:{to:e("to")},o=e("key");switch(l){case"write":return{do:"write",key:o,value:e("value"),...t};case"cas":return{do:"cas",key:o,expect:e("expect"),value:e("value"),...t};case"delete":return{do:"delete",key:o,...t};case"read":return{do:"read",key:o,level:qe(e("level")),...t};case"workload":return{do:"workload",clients:Math.round(Number(e("clients"))),rate:Number(e("rate")),reads:Number(e("reads"))/100,level:qe(e("level")),keys:Math.round(Number(e("keys")))}}}function qe(l){return C.find(e=>e===l)??"linearizable"}var O=class extends h{called="ui.client.title";#e="write";#t="";#o="x";#i=1;prepare({server:e=""}){this.#e="write",this.#t=e;let t=this.model?.state.operations.at(-1);this.#o=t?.key??"x";let o=Number(t?.value??0);this.#i=Number.isSafeInteger(o)?o+1:1}content(e){let{t}=e.words;return d`
      <div class="choice" role="radiogroup" aria-label=${t("ui.client.what")}>
        ${Pe.map(o=>d`<label><input type="radio" name="doing" .checked=${o===this.#e} @change=${()=>this.#a(o)} /><span>${t(`ui.client.${o}`)}</span></label>`)}
      </div>
      ${this.#e==="workload"?this.#r(e):this.#s(e)}
    `}#s(e){let{t}=e.words,o=this.#e,i=e.state.servers.map(({server:s})=>s),r=R({do:"write",key:"x",value:""},e);return d`
      <p class="hint">${e.marked([t(o==="read"?"ui.client.read.hint":"ui.write.hint")])}</p>
      <div class="fields">
        <label>${t("ui.write.key")}<input name="key" required maxlength=${32} value=${this.#o} spellcheck="false" /></label>
        ${o==="cas"?d`<label>${t("ui.client.expect")}<input name="expect" maxlength=${64} spellcheck="false" /></label>`:m}
        ${o==="write"||o==="cas"?d`<label>${t("ui.write.value")}<input name="value" data-first autofocus maxlength=${64} value=${this.#i} spellcheck="false" /></label>`:m}
        ${this.pick("to",t("ui.write.to"),["",...i],this.#t,s=>s||t("ui.write.anyServer"),s=>this.#t=s)}
      </div>
      ${o==="read"?d`<div class="fields">${this.#n("linearizable",e)}</div>`:m}
      ${r===void 0?m:d`<p class="reason">${r}</p>`}
      <footer><button class="chip primary" type="submit" aria-disabled=${r===void 0?m:"true"}>${t(o==="write"?"ui.write.do":`ui.client.${o}`)}</button></footer>
    `}#r(e){let{state:t,words:o}=e,{t:i}=o,r=t.servers.map(({server:n})=>n),s=t.workload??{clients:3,rate:5,reads:.5,level:"linearizable",keys:3};return d`
      <p class="hint">${e.marked([i("ui.client.workload.hint")])}</p>
      ${t.workload===void 0?m:d`<p class="verdict">${ve(t.workload,o)}</p>`}
      <div class="fields">
        ${y("clients",i("ui.client.clients"),s.clients,1,9,"1")}${y("rate",i("ui.client.rate"),s.rate,.001,1e3)}
        ${y("keys",i("ui.client.keys"),s.keys,1,26,"1")}${y("reads",i("ui.client.reads"),Number((s.reads*100).toPrecision(6)),0,100)}
      </div>
      <div class="fields">${this.#n(s.level,e)}</div>
      <footer>
        ${this.act(i("ui.client.stop"),{do:"workload",clients:0},e)}
        <button class="chip primary" type="submit">${t.workload===void 0?i("ui.client.start"):i("ui.client.change")}</button>
      </footer>
      <div class="fields aside">
        ${this.pick("contact",i("ui.client.contact"),t.contact===void 0?["",...r]:r,t.contact??"",n=>n||i("ui.write.anyServer"))}
        <button class="chip" type="button" @click=${()=>this.#d()}>${i("ui.client.turn")}</button>
      </div>
    `}#n(e,{state:t,words:{t:o}}){let i=C.find(r=>r===e)??"linearizable";return this.pick("level",o("ui.client.level"),C,i,r=>o(r==="lease"&&!t.options.leaderLease?"ui.client.leaseOff":`ui.client.${r}`))}#a(e){this.#e=e,this.again()}#d(){let e=this.querySelector("[name=contact]")?.value??"";e!==""&&this.do({do:"to",server:e})}submit(e){return this.do(Ae(this.#e,t=>N(e,t)))}};var E=class extends h{connectedCallback(){this.addEventListener("keydown",e=>this.#t(e))}heading({selected:e,words:t}){return t.t("ui.links.title",{server:e})}content(e){let{state:t,selected:o,words:i}=e,r=t.servers.map(s=>s.server).filter(s=>s!==o);return d`
      <p class="hint keyboard">${i.t("ui.links.hint")}</p>
      <ul class="links-of">
        ${r.map((s,n)=>this.#e(o,s,n===0,e))}
      </ul>
    `}#e(e,t,o,i){let{words:r}=i,{t:s}=r,n=L(i.state.cuts,e,t),a={from:e,to:t},c={from:t,to:e};return d`
      <li data-link-to=${t}>
        <kbd aria-hidden="true">${t.slice(1)}</kbd>
        <span class="ends">${e} – ${t}</span><span class="hint">${se(i.state,e,t,r)}</span>
        <span class="row">
          ${this.act(s("ui.links.cut"),{do:"cut",...a,both:!0},i,{first:o&&n!=="both"})}
          ${this.act(s("ui.links.cutOneWay",a),{do:"cut",...a},i)}
          ${this.act(s("ui.links.cutOneWay",c),{do:"cut",...c},i)}
          ${this.act(s("ui.links.heal"),{do:"heal",...a},i,{first:o&&n==="both"})}
        </span>
      </li>
    `}do(e){let t=super.do(e);return t&&this.close(),t}#t(e){let{model:t}=this;if(t===void 0||!/^[1-9]$/.test(e.key))return;let o=t.selected,i=`S${e.key}`;if(i===o||!t.state.servers.some(s=>s.server===i))return;e.preventDefault();let r=L(t.state.cuts,o,i)==="open";this.do(r?{do:"cut",from:o,to:i,both:!0}:{do:"heal",from:o,to:i})}};function Ie(l,{servers:e}){let t=e.find(r=>r.server===l),[o,i]=[1/0,0];for(let r of e){let s=ee(r,t,0,1/0)??(t===void 0?0:M(t))+1;s>M(r)||(o=Math.min(o,s),i=Math.max(i,M(r)))}return i===0?void 0:{from:o,to:i}}var at=9,F=class extends h{called="ui.members.title";#e=new Set;#t;#o;prepare(){this.#t=this.#o=void 0}content(e){let{state:t,words:o}=e,{t:i}=o,r=G(t);r.index!==this.#t&&(this.#t=r.index,this.#e=new Set(r.voters));let s=t.servers.map(({server:a})=>a),n=s.length<at?[`S${s.length+1}`]:[];return d`
      <div class="verdict">${this.#r(r,e)}</div>
      <ul class="members" aria-label=${i("ui.members.list")}>
        ${[...s,...n].map(a=>this.#n(a,s.includes(a),r,e))}
      </ul>
      <h3>${i("ui.members.replace")}</h3>
      <p class="hint">${e.marked([i("ui.members.replace.hint")])}</p>
      ${this.ticks(i("ui.members.replace"),e,this.#e,a=>this.#e=a)}
      <div class="row">
        ${this.act(i("ui.members.replace.do"),{do:"joint",servers:s.filter(a=>this.#e.has(a))},e)}
        ${this.act(i("ui.members.leaveJoint"),{do:"leaveJoint"},e)}
      </div>
      <h3>${i("ui.members.force")}</h3>
      <p class="hint">${e.marked([i("ui.members.force.hint")])}</p>
      <div class="row" role="group" aria-label=${i("ui.members.force")}>
        ${s.map(a=>d`<button class="chip small" type="button" aria-pressed=${a===this.#o} @click=${()=>this.#s(a)}>${a}</button>`)}
      </div>
      ${this.#i(e)}
    `}#i(e){let{t}=e.words,o=this.#o;if(o===void 0)return m;let i=Ie(o,e.state);return d`
      <p class="price" role="status">${i===void 0?t("ui.members.force.all",{server:o}):t("ui.members.force.loses",{server:o,...i})}</p>
      <div class="row">${this.act(t("ui.members.force.do",{server:o}),{do:"force",server:o,lose:!0},e)}</div>
    `}#s(e){this.#o=e,this.again()}#r(e,{words:t,marked:o}){let{t:i,list:r}=t,{voters:s,votersOutgoing:n=[],index:a,committed:c}=e,p=[...e.learners??[],...e.learnersNext??[]],u=Y(e)?i("ui.members.joint",{old:r(n),neededOld:w(n.length),new:r(s),neededNew:w(s.length)}):i("ui.members.voters",{voters:r(s),needed:w(s.length),n:s.length}),f=a===0?i("ui.members.first"):c?i("ui.members.committed",{index:a}):i("ui.members.uncommitted",{index:a}),v=[u,...p.length===0?[]:[i("ui.members.learners",{learners:r(p)})],f];return o(v).map(I=>d`<p>${I}</p>`)}#n(e,t,o,i){let{state:r,words:s}=i,{t:n}=s,a=Z(o,e),c=(p,u)=>this.act(p,u,i,{name:n("ui.members.act",{server:e,what:p})});return d`
      <li data-member=${e} data-membership=${t?a:"new"}>
        <b>${e}</b>
        <span class="hint">${n(t?`ui.members.${a}`:"ui.members.new")}${X(r)?.server===e?d` · ${n("ui.members.leads")}`:m}</span>
        <span class="row">
          ${a==="outside"?d`${c(n("ui.members.add"),{do:"addServer",server:e})}${c(n("ui.members.addLearner"),{do:"addServer",server:e,learner:!0})}`:d`
                ${a==="learner"?c(n("ui.members.promote"),{do:"promote",server:e}):c(n("ui.members.transfer"),{do:"transfer",to:e})}
                ${a==="voter"?c(n("ui.members.demote"),{do:"demote",server:e}):m}
                ${c(n("ui.members.remove"),{do:"removeServer",server:e})}
              `}
        </span>
      </li>
    `}};var lt=.1,Le=36e5,j=class extends h{#e;prepare({link:e}){this.#e=e}heading({words:{t:e}}){return this.#e===void 0?e("ui.network.title"):e("ui.network.ofLink",this.#e)}content(e){let{state:t,words:{t:o}}=e,i=this.#e,{latency:r,jitter:s,loss:n,duplicate:a,reorder:c}=dt(i,t);return d`
      <p class="hint">${o(i===void 0?"ui.network.hint":"ui.network.hintLink")}</p>
      <div class="fields">
        ${y("latency",o("ui.network.latency"),r/1e3,lt,Le,"any",!0)}
        ${y("jitter",o("ui.network.jitter"),s/1e3,0,Le)}
        ${Object.entries({loss:n,duplicate:a,reorder:c}).map(([p,u])=>y(p,o(`ui.network.${p}`),Number((u*100).toPrecision(6)),0,100))}
      </div>
      <footer>
        ${i===void 0?m:this.act(o("ui.network.follow"),{do:"network",...i},e,{look:"",press:()=>this.do({do:"network",...i})&&this.close()})}
        <button class="chip primary" type="submit">${o("ui.network.do")}</button>
      </footer>
    `}submit(e){let t=o=>Number(N(e,o));this.raise({kind:"command",command:{do:"network",...this.#e,latency:Math.round(t("latency")*1e3),jitter:Math.round(t("jitter")*1e3),loss:t("loss")/100,duplicate:t("duplicate")/100,reorder:t("reorder")/100}})}};function dt(l,{network:e,links:t}){return{...e,...t.find(({from:o,to:i})=>o===l?.from&&i===l.to)}}var ct=["preVote","checkQuorum","leaderLease","emptyHeartbeats","manualLeave"],B={clockDrift:999999,snapshotEvery:1e6,snapshotChunk:1048576,maxBatch:1024,maxInFlight:1024};function K(l,{options:e,electionTimeout:t,heartbeat:o,servers:i}){let{electionTimeout:r=t,heartbeat:s=o,...n}=i.find(a=>a.server===l)?.options??{};return{options:{...e,...n},electionTimeout:r,heartbeat:s}}function _e(l,e,t){let{options:o,electionTimeout:i,heartbeat:r}=K(t,e),s={waitForDisk:!1,...o},n={...s,waitForDisk:l.get("waitForDisk")!==null,...e.algorithm===void 0?Object.fromEntries(ct.map(v=>[v,l.get(v)!==null])):{},...Object.fromEntries(Object.keys(B).flatMap(v=>l.get(v)===null?[]:[[v,Math.round(Number(l.get(v)))]]))},a=Object.entries(n).filter(([v,I])=>I!==s[v]),[c,p,u]=[Q(l,"low"),Q(l,"high"),Q(l,"heartbeat")],f={do:"configure",...Object.fromEntries(a),...c===i[0]&&p===i[1]?{}:{electionTimeout:[c,p]},...u===r?{}:{heartbeat:u}};if(Object.keys(f).length!==1)return t===void 0?f:{...f,server:t}}function Q(l,e){return Math.round(Number(l.get(e))*1e3)}var q=class extends h{#e=new Set;#t;prepare({server:e}){this.#e=new Set,this.#t=e}heading({words:e}){return this.#t===void 0?e.t("ui.options.title"):e.t("ui.menu.options",{server:this.#t})}content(e){let{t}=e.words,{options:o,electionTimeout:[i,r],heartbeat:s}=K(this.#t,e.state),n=e.state.algorithm!==void 0,a=(u,f=!1)=>d`
      <label class="switch"><input type="checkbox" name=${u} ?checked=${o[u]} ?disabled=${f} />${t(`ui.options.${u}`)}</label>
    `,c=u=>y(u,t(`ui.options.${u}`),o[u],0,B[u],"1"),p=(u,f)=>y(u,t(`ui.options.${u}`),f/1e3,1,36e5,"any",u==="low");return d`
      <div class="fields" @input=${()=>this.#i()}>
        ${p("low",i)}${p("high",r)}${p("heartbeat",s)}
      </div>
      ${this.#t===void 0?this.#o(e):d`<p class="hint">${t("ui.options.hintOne")}</p>`}
      ${n?d`<div class="fields long">${c("maxInFlight")}</div>`:d`
      <h3>${t("ui.options.elections")}</h3>
      <div class="flags" @change=${()=>this.again()}>
        ${a("preVote")}${a("checkQuorum")}${a("leaderLease",!this.#s("checkQuorum",o.checkQuorum))}
        ${this.#s("checkQuorum",o.checkQuorum)?m:d`<p class="hint">${t("refusal.leaseAlone")}</p>`}
      </div>
      <div class="fields long">${c("clockDrift")}</div>
      <h3>${t("ui.options.replication")}</h3>
      <div class="flags">${a("emptyHeartbeats")}${a("manualLeave")}</div>
      <div class="fields long">
        ${c("maxBatch")}${c("maxInFlight")}${c("snapshotEvery")}${c("snapshotChunk")}
      </div>`}
      <div class="flags">${a("waitForDisk")}</div>
      <footer>
        ${this.#t===void 0?m:this.act(t("ui.options.follow"),{do:"configure",server:this.#t},e)}
        <button class="chip primary" type="submit">${t("ui.options.do")}</button>
      </footer>
    `}#o(e){let{t}=e.words,o=e.state.servers.map(({server:i})=>i).filter(i=>this.#e.has(i));return d`
      <h3>${t("ui.options.timers")}</h3>
      <p class="hint">${e.marked([t("ui.options.align.hint")])}</p>
      ${this.ticks(t("ui.options.timers"),e,this.#e,i=>this.#e=i)}
      <div class="row">
        ${this.act(t("ui.options.align"),o.length===0?{do:"align"}:{do:"align",servers:o},e)}
        ${this.act(t("ui.options.spread"),{do:"spread"},e)}
      </div>
    `}submit(e){let t=this.model===void 0?void 0:_e(e,this.model.state,this.#t);t!==void 0&&this.raise({kind:"command",command:t})}#i(){let e=this.querySelector("[name=low]"),t=this.querySelector("[name=high]"),o=Number(t?.value)<Number(e?.value);t?.setCustomValidity(o?this.model?.words.t("ui.options.order")??"":"")}#s(e,t){return this.querySelector(`[name=${e}]`)?.checked??t}};var P=class extends h{called="ui.partition.title";#e=new Set;prepare(){let e=this.model?.state.servers??[],t=e.map(a=>a.server),o=e.find(a=>a.role==="leader")?.server??t[0],i=Math.max(1,t.length-w(t.length)),r=o===void 0?0:t.indexOf(o),s=a=>a===o||e.some(({server:c,status:p})=>c===a&&p!=="up"),n=[...t.slice(r),...t.slice(0,r)];this.#e=new Set([...n.filter(s),...n.filter(a=>!s(a))].slice(0,i))}content({state:e,words:t,marked:o}){let{t:i}=t,r=e.servers.map(a=>a.server),[s,n]=this.#i(r);return d`
      <p class="hint">${o([i("ui.partition.hint")])}</p>
      <div class="split">
        ${r.map(a=>d`
            <fieldset>
              <legend>${a}</legend>
              ${this.#t(a,"A",!0)}${this.#t(a,"B",!1)}
            </fieldset>
          `)}
      </div>
      <p class="verdict">${We("A",s,e,t)}<br />${We("B",n,e,t)}</p>
      <footer>
        <button class="chip primary" type="submit" autofocus ?disabled=${s.length===0||n.length===0}>${i("ui.partition.do")}</button>
      </footer>
    `}submit(){let e=this.#i(this.model?.state.servers.map(t=>t.server)??[]);this.raise({kind:"command",command:{do:"partition",groups:e}})}#t(e,t,o){return d`
      <label>
        <input type="radio" name="side-${e}" value=${t} .checked=${this.#e.has(e)===o} @change=${()=>this.#o(e,o)} />
        <span>${t}</span>
      </label>
    `}#o(e,t){t!==this.#e.has(e)&&(this.#e=pe(this.#e,e)),this.again()}#i(e){return[e.filter(t=>this.#e.has(t)),e.filter(t=>!this.#e.has(t))]}};function We(l,e,t,{t:o,list:i}){if(e.length===0)return o("ui.partition.empty",{group:l});let{now:r,old:s,can:n}=te(e,t),a={group:l,servers:i(e),n:r.have,all:r.all,nOld:s?.have??0,allOld:s?.all??0};return o(s===void 0?n?"ui.partition.majority":"ui.partition.minority":n?"ui.partition.majority.joint":"ui.partition.minority.joint",a)}var H={ask:"slow",term:0};function ze(l,e){if(l.ask!=="slow"||Object.keys(l).length>1)return l;let t=e.at(-1);return t?{ask:"slow",operation:t.id}:H}function Qe(l,e,{t}){let{ask:o,index:i,...r}=l;return o==="slow"?pt(e,t).filter(({question:s})=>JSON.stringify(s)!==JSON.stringify(l)):o==="read"||o==="write"||o==="behind"?[{label:t("ui.whyNot.slow"),question:{ask:"slow",...r}}]:_.some(({question:s})=>s.ask===o)?_.filter(({question:s})=>s.ask!==o).map(({label:s,question:n})=>({label:t(s),question:n.ask==="slow"&&o!=="progress"?{...r,...H}:n})):[]}function pt({operations:l,servers:e},t){let o=r=>l.filter(({op:s})=>s==="read"==(r==="read")).slice(-1).map(({id:s})=>({label:t(`ui.whyNot.slow.${r}`),question:{ask:"slow",operation:s}})),i=e.filter(({role:r})=>r!=="leader").map(({server:r})=>({label:t("ui.whyNot.slow.catchUp",{server:r}),question:{ask:"slow",server:r}}));return[...o("write"),...o("read"),{label:t("ui.whyNot.slow.election"),question:H},...i]}var ht=6e7,ft=500;function V({from:l,actions:e=[],until:t,config:o}){if(o!==void 0)return;let i=Math.max(l-1,0),r=[{do:"pause"},l===0?{do:"rewind",at:0,actions:0}:{do:"branch",at:i}],s=n=>{for(;i<n;)i=Math.min(n,i+ht),r.push({do:"seek",at:i})};for(let{at:n,...a}of e)s(n),r.push(a);return s(t),r.length>ft?void 0:r}function J({timeBar:l,causes:e=[]}){if(l===void 0)return m;let{title:t,rows:o,without:i}=l;return d`
    <figure class="time-bar" ?data-blames=${e.length>0}>
      <figcaption>${t}</figcaption>
      <ol class="stages">
        ${o.map(r=>Be(r,r.longest?"longest":""))}
        ${i?Be(i,"without"):m}
      </ol>
    </figure>
  `}function Be({label:l,time:e,start:t,share:o},i){return d`
    <li class=${i}>
      <span>${l}</span> <span>${e}</span>
      <span class="track"><i .style=${`margin-left: ${100*t}%; width: ${100*o}%`}></i></span>
    </li>
  `}var yt=["slow","loss","lossy","disorder"];function Ke(l){let e=l.flatMap(({server:o="",servers:i=[],links:r=[]})=>[o,...i,...r.flatMap(([s,n])=>[`${s}-${n}`,`${n}-${s}`])]),t=l.some(({code:o,links:i})=>yt.includes(o)&&i===void 0);for(let o of document.querySelectorAll("pg-ring .server, pg-ring .link")){let{server:i,link:r}=o.dataset;o.toggleAttribute("data-cause",e.includes(i??r??"?")||t&&r!==void 0)}}var He=3,vt=30,bt=60;function U({question:l,claims:e,timeBar:t}){return l==="slow"||t?.without!==void 0&&e.every(({remedies:o})=>o===void 0)}function Ve({kind:l,code:e,text:t},{summary:o,causes:i=[]}){return t===o.lead||t===o.advice||l==="cause"&&i.some(r=>r.code===e)}var A=class extends h{#e=async()=>{};#t={ask:"leader"};#o="asking";#i=0;#s;#r;prepare({question:e={ask:"leader"}},t){this.#e=t,this.#s=void 0,this.#h(e)}get isBesideCluster(){return!document.body.matches("#player, .embed")}heading({words:e}){return e.first([`ui.whyNot.${this.#t.ask}`,"ui.whyNot.title"],this.#t)??""}content(e){let{t}=e.words,o=this.#o;return d`
      <div class="answer" role="status" data-code=${typeof o=="string"?o:o.code}>${this.#n(o,e)}</div>
      ${typeof o=="string"?m:[this.#u(o,e),this.#f(o,e)]}
      ${this.#r?m:this.#v(e)}
      <footer>
        ${typeof o=="string"?m:d`<span class="moment">${t("ui.whyNot.moment",{at:Math.round(o.moment/1e3)*1e3})}</span>`}
        <button class="chip small" type="button" data-first @click=${()=>{this.#b()}}>${t("ui.whyNot.again")}</button>
      </footer>
    `}drawn(){let e=this.#o,t=this.querySelector(".answer")!==null&&this.#r===void 0;Ke(t&&typeof e!="string"?e.causes??[]:[]),!(this.#s===void 0||this.#s===this.model?.state)&&(this.#s=void 0,this.#b())}#n(e,t){let{t:o}=t.words;if(e==="asking")return o("ui.whyNot.asking");if(e==="failed")return o(t.status!=="open"?"ui.whyNot.lost":this.#t.ask==="slow"?"ui.whyNot.slow.none":"ui.whyNot.failed");let{summary:{lead:i,rule:r="",advice:s=""},causes:n=[]}=e,[a,c]=t.marked([r,s]),p=n.flatMap(u=>this.#d(u));return d`
      <p class="cause">${i}</p>
      ${p.length===0?m:d`<p class="culprits">${p.slice(0,He)}</p>`}
      ${r===""?m:d`<p>${a}</p>`}
      ${U(e)?J(e):m}
      ${s===""?m:d`<p>${c}</p>`}
    `}#a(e,t){return d`<span class="claim" data-kind=${e.kind} data-claim=${e.code}>${t.marked([e.text])} ${this.#d(e)}</span>`}#d({events:e=[],labels:t=[]}){return e.map(({seq:i,at:r},s)=>{let n=()=>{this.close(),this.raise({kind:"look",at:r,seq:i})};return d`<button class="cite" type="button" data-seq=${i} title=${this.model?.words.t("ui.whyNot.jump",{at:r})??""} @click=${n}>${t[s]}</button>`}).slice(-He)}#u(e,t){let{claims:o=[],causes:i=[],paused:r=!1}=this.#r?{}:e,s=o.filter(({obstacle:u,remedies:f})=>u===!0&&f!==void 0),n=o.filter(({obstacle:u,remedies:f})=>u!==!0&&f!==void 0),a=s.length>0?[]:i.flatMap(u=>this.#c(u,t)),c=r&&o.some(({obstacle:u,kind:f})=>u===!0&&f==="future"),p=u=>d`
      <li data-code=${u.code}>
        ${Ve(u,e)?m:this.#a(u,t)}
        <span class="row"><span class="lead">${u.lead}</span>${this.#c(u,t)}</span>
      </li>
    `;return d`
      ${s.length===0?m:d`<ol class="obstacles">${s.map(p)}</ol>`}
      ${n.length===0?m:d`<ul class="obstacles alternatives">${n.map(p)}</ul>`}
      ${c?d`<p class="hint">${t.words.t("ui.whyNot.paused")}</p>`:m}
      ${this.#y(e,t)}
      ${a.length===0?m:d`<p class="row">${a}</p>`}
    `}#f(e,t){let{t:o}=t.words,{question:i,claims:r,summary:s,reach:n}=e,a=r.filter(p=>p.remedies===void 0||Ve(p,e)),c=i==="leader"||i==="commit"||i==="progress";return d`
      <details class="evidence">
        <summary>${o("ui.whyNot.details")}</summary>
        <ul>
          ${s.tested===void 0?m:d`<li>${s.tested}</li>`}
          ${a.map(p=>d`<li data-code=${p.code}>${this.#a(p,t)}</li>`)}
        </ul>
        ${U(e)?m:J(e)}
        ${c?d`<h3>${o("ui.whyNot.reach")}</h3><ul class="reach">${n.map(({text:p})=>d`<li>${p}</li>`)}</ul>`:m}
      </details>
    `}#y({replay:e,moment:t},o){let{words:{t:i},travel:{branch:r}}=o;if(e===void 0||V(e)===void 0||r===void 0||o.lesson!==void 0)return m;let s=this.#r?.status,n=[{do:"switch",branch:r},{do:"seek",at:t}],a=s==="busy"?i("ui.whyNot.replay.busy"):R({do:"branch"},o),c=()=>{a===void 0&&(this.#r?this.#l():this.#m(e,n))},p=i(s===void 0||s==="busy"?"ui.whyNot.replay":"ui.whyNot.replay.back");return d`
      <p class="row replay" data-status=${s??m}>
        ${W({label:p,why:a,press:c,look:"primary"})}
        <span class="hint" role="status">${a??i(`ui.whyNot.replay.${s??"what"}`)}</span>
      </p>
    `}async#m(e,t){this.#r={status:"busy",back:t},this.again();let o=this.#i,i=await this.#p(V(e)??[])?"shown":"failed";o===this.#i&&(this.#r={status:i,back:t}),this.again()}async#l(){await this.#p(this.#r?.back??[])&&(this.#r=void 0),this.again()}async#p(e){this.raise({kind:"now"});for(let[t,o]of e.entries())if(t>=vt&&await new Promise(i=>setTimeout(i,bt)),!await new Promise(i=>this.raise({kind:"request",command:o,done:i})))return!1;return!0}#v({state:e,words:t}){let o=Qe(this.#t,e,t),i=typeof this.#o!="string"&&this.#t.ask!=="slow"&&U(this.#o);return o.length===0||i?m:d`<p class="row others">${o.map(({label:r,question:s})=>W({label:r,press:()=>this.#h(s)}))}</p>`}#h(e){this.#t=ze(e,this.model?.state.operations??[]),this.#o="asking",this.#r=void 0,this.again(),this.#b()}#c({remedies:e=[],deeds:t=[]},o){return e.map((i,r)=>this.act(t[r]??i.do,i,o))}do(e){this.#s=this.model?.state;let t=super.do(e);return t||(this.#s=void 0),t}async#b(){if(this.model===void 0)return;let e=++this.#i,t=document.documentElement.lang.slice(0,2),o=Fe(await this.#e(je(this.#t,t,this.model)));e===this.#i&&(this.#o=o??"failed",this.#r=void 0,this.again())}};var Je=x({status:b,role:b,currentTerm:$,commitIndex:$,log:T(ue),machine:ce(b)},{votedFor:b}),$t=x({server:b,differs:T(b)},{logFrom:$,a:Je,b:Je}),Ue=l=>!0,Ge=x({branch:$,end:$},{leader:b}),gt=x({a:Ge,b:Ge,servers:T($t)},{parts:x({seq:$,at:$},{a:Ue,b:Ue})});function Xe(l){let e=le(l,gt);if(e===void 0)return;let{parts:t,...o}=e;return t===void 0?o:{...o,parts:{seq:t.seq,at:t.at,a:z(t.a),b:z(t.b)}}}var S=["a","b"],wt=80,kt=2e4;async function Ye(l,e,t){let o=Math.max(0,(l.parts?.seq??1)-1-wt),{past:i,branch:r}=e,s=(r===l.a.branch||r===l.b.branch)&&i.firstSeq-1<=o&&o<=i.lastSeq,[n,a]=await Promise.all(S.map(async c=>{let p=`events?branch=${l[c].branch}`,u=s?{seq:o,state:i.stateAfter(o)}:await Ee(t);return u&&xt(u.state,u.seq,await t(`${p}&after=${u.seq}`),Math.max(o,u.seq))}));return n===void 0||a===void 0?void 0:{a:n,b:a}}function xt(l,e,t,o=e){let i=me(t??"");if(l===void 0||i===void 0||t===void 0)return;let r=i.slice(0,o-e).reduce(ae,l),s=new Oe(r,o);for(let n of i.slice(o-e,o-e+kt))s.add(n);return s}function Ze({parts:l,a:e,b:t}){let o=Math.max(e.end,t.end),i=l?.at??0,r=Math.max(2e4,Math.min(9e5,(o-i)*1.15));return{start:Math.max(0,i-r*.12),span:r}}var St=de("status","role","currentTerm","votedFor","commitIndex","log","machine");function et({servers:l}){return l.flatMap(({server:e,differs:t,logFrom:o,a:i,b:r})=>t.flatMap(s=>St(s)||s==="server"?[{server:e,field:s,logFrom:o,a:i,b:r}]:[]))}var D=class extends h{called="ui.compare.title";#e=async()=>{};#t={a:0,b:0};#o="loading";#i={start:0,span:1,follows:!1};#s=0;#r;#n=new ResizeObserver(()=>this.#c());prepare(e,t){this.#e=t;let{branch:o=1}=this.model?.travel??{},i=this.#a(this.model),r=i.find(({id:n})=>n===o)?.parent,s=i.find(({id:n})=>n===r)??i.filter(({id:n})=>n!==o).at(-1);this.#t={a:Math.min(o,s?.id??o),b:Math.max(o,s?.id??o)},this.#u()}content(e){let{words:t}=e,{t:o}=t,i=this.#o,r=this.#a(e).map(({id:n})=>n),s=(n,a)=>this.pick(n,a,r,this.#t[n],c=>this.#m(c),c=>this.#d(n,c));return d`
      <div class="fields">${s("a",o("ui.compare.a"))}${s("b",o("ui.compare.b"))}</div>
      <div role="status">${i==="loading"?o("ui.compare.loading"):i==="failed"?o("ui.compare.failed"):m}</div>
      ${typeof i=="string"?m:this.#f(i,t)}
    `}drawn(){this.#n.disconnect();for(let e of this.querySelectorAll(".diagram"))this.#n.observe(e);this.#c()}#a(e){return be(e?.travel.branches??[],e?.travel.branch)}#d(e,t){let o=e==="a"?"b":"a",i=t===this.#t[o]?{[o]:this.#t[e]}:{};this.#t={...this.#t,...i,[e]:t},this.#u()}async#u(){let e=++this.#s,{past:t,travel:o}=this.model??{};this.#o="loading",this.again();let i=Xe(await this.#e(`compare?a=${this.#t.a}&b=${this.#t.b}`)??""),r=i?.parts===void 0||t===void 0?void 0:await Ye(i,{past:t,branch:o?.branch},this.#e);e===this.#s&&(this.#o=i===void 0?"failed":{compared:i,charts:r},i!==void 0&&(this.#i={...Ze(i),follows:!1}),this.again())}#f({compared:e,charts:t},o){let{t:i}=o,{parts:r}=e;if(r===void 0)return d`<p>${i("ui.compare.same")}</p>`;let s=n=>{let a=r[n],c=a===void 0?i("ui.compare.ended"):re(a,o)?.text??a.kind;return d`<li>${i("ui.compare.side",{id:e[n].branch,what:c})}</li>`};return d`
      ${t===void 0?m:this.#y(e,o)}
      <p><b>${i("ui.compare.parts",{at:r.at})}</b></p>
      <ul>${S.map(s)}</ul>
      ${Mt(e,o,this.model?.lesson===void 0)}
    `}#y(e,{t}){let o=i=>this.#l({kind:"zoom",factor:i,about:this.#i.start+this.#i.span/2});return d`
      <div class="zoom">
        ${k(ie,t("ui.compare.earlier"),()=>this.#l({kind:"pan",share:-.4}))}
        ${k(oe,t("ui.compare.later"),()=>this.#l({kind:"pan",share:.4}))}
        ${k(fe,t("ui.spacetime.zoomOut"),()=>o(1.6))}
        ${k(he,t("ui.spacetime.zoomIn"),()=>o(1/1.6))}
        ${k(ye,t("ui.spacetime.fit"),()=>this.#l({kind:"fit"}))}
      </div>
      <div class="beside">
        ${S.map(i=>d`
            <figure>
              <figcaption>${this.#m(e[i].branch)}</figcaption>
              <div class="diagram" data-side=${i}
                @pointerdown=${r=>this.#p(r)} @pointermove=${r=>this.#v(r)}
                @pointerup=${()=>this.#r=void 0} @pointercancel=${()=>this.#r=void 0}
                @wheel=${{handleEvent:r=>this.#h(r),passive:!1}}
              ><canvas aria-hidden="true"></canvas></div>
            </figure>
          `)}
      </div>
    `}#m(e){let t=this.#a(this.model).find(o=>o.id===e);return t===void 0||this.model===void 0?String(e):`${e} · ${$e(t,this.model.words)}`}#l(e){if(typeof this.#o=="string")return;let{parts:t,a:o,b:i}=this.#o.compared;this.#i=ge(this.#i,e,{first:t?.at??0,last:Math.max(o.end,i.end)}),this.#c()}#p(e){e.currentTarget instanceof Element&&e.currentTarget.setPointerCapture(e.pointerId),this.#r=e.clientX}#v({clientX:e,currentTarget:t}){this.#r===void 0||!(t instanceof Element)||(this.#l({kind:"pan",share:(this.#r-e)/Math.max(1,t.clientWidth-g)}),this.#r=e)}#h(e){if(!e.ctrlKey||!(e.currentTarget instanceof Element))return;e.preventDefault();let{left:t,width:o}=e.currentTarget.getBoundingClientRect(),i=ke(this.#i,g,Math.max(1,o-g),e.clientX-t);this.#l({kind:"zoom",factor:2**(Math.max(-240,Math.min(240,e.deltaY))/120),about:i})}#c(){let e=this.#o;if(typeof e=="string"||e.charts===void 0||this.model===void 0)return;let t=Te(this);for(let o of this.querySelectorAll(".diagram")){let i=o.dataset.side==="b"?"b":"a",r=e.charts[i],s={width:o.clientWidth,height:Math.max(140,Se(r))},n=o.querySelector("canvas"),a=n===null||s.width===0?null:Ne(n,s);if(a===null)continue;Re(a,Me(r,this.#i,s,"context",e.compared[i].end),t.palette,t.fonts,Ce(this.model.words));let c=we(this.#i,g,s.width-g,e.compared.parts?.at??0);c<g||(a.fillStyle=t.palette.accent,a.fillRect(c-1,4,2,s.height-xe-4),a.fill(new Path2D(`M${c-6} 2h12l-6 9z`)))}}};function Mt(l,e,t){let{t:o}=e,i=et(l);return d`<details ?open=${t}>
    <summary><h3>${o("ui.compare.differs")}</h3></summary>
    ${i.length===0?d`<p>${o("ui.compare.nothing")}</p>`:d`
          <table class="differs">
            <thead><tr><th scope="col">${o("ui.server")}</th><th scope="col">${o("ui.compare.what")}</th>
              ${S.map(r=>d`<th scope="col">${o("ui.compare.on",{id:l[r].branch})}</th>`)}</tr></thead>
            <tbody>${i.map(r=>d`
              <tr><th scope="row">${r.server}</th><td>${r.field==="log"?o("ui.compare.logFrom",{index:r.logFrom??1}):r.field}</td>
                ${S.map(s=>d`<td>${Rt(r,r[s],e)}</td>`)}</tr>
            `)}</tbody>
          </table>
        `}
  </details>`}var tt=12;function Rt({field:l},e,t){let o=t.t("ui.none");if(e===void 0||l==="server")return e===void 0?o:e.status;switch(l){case"status":return t.first([e.status==="up"?"ui.status.up":`ui.status.${e.status}`],{})??e.status;case"role":return t.first([`role.${e.role}`],{})??e.role;case"log":{let i=e.log.slice(0,tt).map(r=>ne(r,t)).join(", ");return e.log.length===0?o:e.log.length>tt?`${i}, …`:i}case"machine":return Object.entries(e.machine).map(([i,r])=>`${i}=${r}`).join(", ")||o;default:return String(e[l]??o)}}var Tt={client:O,compare:D,links:E,members:F,network:j,options:q,partition:P,why:A};for(let[l,e]of Object.entries(Tt))customElements.define(`pg-${l}`,e),document.body.append(document.createElement(`pg-${l}`));
