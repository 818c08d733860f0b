import{a as Se}from"./chunk-I6UVLQV5.js";import{b as xe}from"./chunk-VN4Y4ZFN.js";import{a as Me,d as Ce,e as Oe,f as Ee,g as $,i as Fe,j as qe,k as je,l as Ae,t as Pe,v as Le,w as De,y as Ie}from"./chunk-JGE6LUOT.js";import{d as Te,e as Re,f as Ne}from"./chunk-FILLMZL5.js";import{a as we,b as ke}from"./chunk-XWVVCDUL.js";import{g as ge,k as h,l as be,m as y,n as C,p as $e}from"./chunk-EXB7J7EC.js";import{d as z}from"./chunk-6O4TUQ5O.js";import"./chunk-ZLSEN6NL.js";import"./chunk-CISLQJ65.js";import{b as ve}from"./chunk-XGFY6REQ.js";import{Aa as ae,Ba as N,Da as le,Ea as x,I as _,Ib as ue,K as M,Ka as de,La as ce,X as oe,Z as se,_b as me,a as d,ca as T,d as u,da as k,dc as pe,fc as W,gc as he,j as Y,kc as fe,l as Z,m as w,ma as R,n as ee,o as te,oa as ne,pc as ye,v as ie,wa as re,xa as g,za as b}from"./chunk-ZTPA3KN6.js";import"./chunk-7GLM7VCO.js";var We=["write","cas","delete","read","workload"];var O=["linearizable","lease","stale"];function ze(r,e){let t=e("to")===""?{}:{to:e("to")},i=e("key");switch(r){case"write":return{do:"write",key:i,value:e("value"),...t};case"cas":return{do:"cas",key:i,expect:e("expect"),value:e("value"),...t};case"delete":return{do:"delete",key:i,...t};case"read":return{do:"read",key:i,level:_e(e("level")),...t};case"workload":return{do:"workload",clients:Math.round(Number(e("clients"))),rate:Number(e("rate")),reads:Number(e("reads"))/100,level:_e(e("level")),keys:Math.round(Number(e("keys")))}}}function _e(r){return O.find(e=>e===r)??"linearizable"}var E=class extends h{called="ui.client.title";#e="write";#t="";#i="x";#o=1;prepare({server:e=""}){this.#e="write",this.#t=e;let t=this.model?.state.operations.at(-1);this.#i=t?.key??"x";let i=Number(t?.value??0);this.#o=Number.isSafeInteger(i)?i+1:1}content(e){let{t}=e.words;return d`
      <div class="choice" role="radiogroup" aria-label=${t("ui.client.what")}>
        ${We.map(i=>d`<label><input type="radio" name="doing" .checked=${i===this.#e} @change=${()=>this.#l(i)} /><span>${t(`ui.client.${i}`)}</span></label>`)}
      </div>
      ${this.#e==="workload"?this.#r(e):this.#n(e)}
    `}#n(e){let{t}=e.words,i=this.#e,o=e.state.servers.map(({server:n})=>n),s=M({do:"write",key:"x",value:""},e);return d`
      <p class="hint">${e.marked([t(i==="read"?"ui.client.read.hint":"ui.write.hint")])}</p>
      <div class="fields">
        <label>${t("ui.write.key")}<input name="key" required maxlength=${32} value=${this.#i} spellcheck="false" /></label>
        ${i==="cas"?d`<label>${t("ui.client.expect")}<input name="expect" maxlength=${64} spellcheck="false" /></label>`:u}
        ${i==="write"||i==="cas"?d`<label>${t("ui.write.value")}<input name="value" data-first autofocus maxlength=${64} value=${this.#o} spellcheck="false" /></label>`:u}
        ${this.pick("to",t("ui.write.to"),["",...o],this.#t,n=>n||t("ui.write.anyServer"),n=>this.#t=n)}
      </div>
      ${i==="read"?d`<div class="fields">${this.#a("linearizable",e)}</div>`:u}
      ${s===void 0?u:d`<p class="reason">${s}</p>`}
      <footer><button class="chip primary" type="submit" aria-disabled=${s===void 0?u:"true"}>${t(i==="write"?"ui.write.do":`ui.client.${i}`)}</button></footer>
    `}#r(e){let{state:t,words:i}=e,{t:o}=i,s=t.servers.map(({server:a})=>a),n=t.workload??{clients:3,rate:5,reads:.5,level:"linearizable",keys:3};return d`
      <p class="hint">${e.marked([o("ui.client.workload.hint")])}</p>
      ${t.workload===void 0?u:d`<p class="verdict">${xe(t.workload,i)}</p>`}
      <div class="fields">
        ${y("clients",o("ui.client.clients"),n.clients,1,9,"1")}${y("rate",o("ui.client.rate"),n.rate,.001,1e3)}
        ${y("keys",o("ui.client.keys"),n.keys,1,26,"1")}${y("reads",o("ui.client.reads"),Number((n.reads*100).toPrecision(6)),0,100)}
      </div>
      <div class="fields">${this.#a(n.level,e)}</div>
      <footer>
        ${this.act(o("ui.client.stop"),{do:"workload",clients:0},e)}
        <button class="chip primary" type="submit">${t.workload===void 0?o("ui.client.start"):o("ui.client.change")}</button>
      </footer>
      <div class="fields aside">
        ${this.pick("contact",o("ui.client.contact"),t.contact===void 0?["",...s]:s,t.contact??"",a=>a||o("ui.write.anyServer"))}
        <button class="chip" type="button" @click=${()=>this.#c()}>${o("ui.client.turn")}</button>
      </div>
    `}#a(e,{state:t,words:{t:i}}){let o=O.find(s=>s===e)??"linearizable";return this.pick("level",i("ui.client.level"),O,o,s=>i(s==="lease"&&!t.options.leaderLease?"ui.client.leaseOff":`ui.client.${s}`))}#l(e){this.#e=e,this.again()}#c(){let e=this.querySelector("[name=contact]")?.value??"";e!==""&&this.do({do:"to",server:e})}submit(e){return this.do(ze(this.#e,t=>C(e,t)))}};var F=class extends h{connectedCallback(){this.addEventListener("keydown",e=>this.#t(e))}heading({selected:e,words:t}){return t.t("ui.links.title",{server:e})}content(e){let{state:t,selected:i,words:o}=e,s=t.servers.map(n=>n.server).filter(n=>n!==i);return d`
      <p class="hint keyboard">${o.t("ui.links.hint")}</p>
      <ul class="links-of">
        ${s.map((n,a)=>this.#e(i,n,a===0,e))}
      </ul>
    `}#e(e,t,i,o){let{words:s}=o,{t:n}=s,a=_(o.state.cuts,e,t),l={from:e,to:t},m={from:t,to:e};return d`
      <li data-link-to=${t}>
        <kbd aria-hidden="true">${t.slice(1)}</kbd>
        <span class="ends">${e} – ${t}</span><span class="hint">${Se(o.state,e,t,s)}</span>
        <span class="row">
          ${this.act(n("ui.links.cut"),{do:"cut",...l,both:!0},o,{first:i&&a!=="both"})}
          ${this.act(n("ui.links.cutOneWay",l),{do:"cut",...l},o)}
          ${this.act(n("ui.links.cutOneWay",m),{do:"cut",...m},o)}
          ${this.act(n("ui.links.heal"),{do:"heal",...l},o,{first:i&&a==="both"})}
        </span>
      </li>
    `}do(e){let t=super.do(e);return t&&this.close(),t}#t(e){let{model:t}=this;if(t===void 0||!/^[1-9]$/.test(e.key))return;let i=t.selected,o=`S${e.key}`;if(o===i||!t.state.servers.some(n=>n.server===o))return;e.preventDefault();let s=_(t.state.cuts,i,o)==="open";this.do(s?{do:"cut",from:i,to:o,both:!0}:{do:"heal",from:i,to:o})}};function Be(r,{servers:e}){let t=e.find(s=>s.server===r),[i,o]=[1/0,0];for(let s of e){let n=ne(s,t,0,1/0)??(t===void 0?0:R(t))+1;n>R(s)||(i=Math.min(i,n),o=Math.max(o,R(s)))}return o===0?void 0:{from:i,to:o}}var pt=9,q=class extends h{called="ui.members.title";#e=new Set;#t;#i;prepare(){this.#t=this.#i=void 0}inputs(e){return[...super.inputs(e),e.playing]}content(e){let{state:t,words:i}=e,{t:o}=i,s=Y(t);s.index!==this.#t&&(this.#t=s.index,this.#e=new Set(s.voters));let n=t.servers.map(({server:l})=>l),a=n.length<pt?[`S${n.length+1}`]:[];return d`
      <div class="verdict">${this.#r(s,e)}</div>
      ${s.index>0&&!s.committed&&!e.playing?this.act(o("ui.members.play"),{do:"play"},e,{look:"primary"}):u}
      <ul class="members" aria-label=${o("ui.members.list")}>
        ${[...n,...a].map(l=>this.#a(l,n.includes(l),s,e))}
      </ul>
      <h3>${o("ui.members.replace")}</h3>
      <p class="hint">${e.marked([o("ui.members.replace.hint")])}</p>
      ${this.ticks(o("ui.members.replace"),e,this.#e,l=>this.#e=l)}
      <div class="row">
        ${this.act(o("ui.members.replace.do"),{do:"joint",servers:n.filter(l=>this.#e.has(l))},e)}
        ${this.act(o("ui.members.leaveJoint"),{do:"leaveJoint"},e)}
      </div>
      <h3>${o("ui.members.force")}</h3>
      <p class="hint">${e.marked([o("ui.members.force.hint")])}</p>
      <div class="row" role="group" aria-label=${o("ui.members.force")}>
        ${n.map(l=>d`<button class="chip small" type="button" aria-pressed=${l===this.#i} @click=${()=>this.#n(l)}>${l}</button>`)}
      </div>
      ${this.#o(e)}
    `}#o(e){let{t}=e.words,i=this.#i;if(i===void 0)return u;let o=Be(i,e.state);return d`
      <p class="price" role="status">${o===void 0?t("ui.members.force.all",{server:i}):t("ui.members.force.loses",{server:i,...o})}</p>
      <div class="row">${this.act(t("ui.members.force.do",{server:i}),{do:"force",server:i,lose:!0},e)}</div>
    `}#n(e){this.#i=e,this.again()}#r(e,{words:t,marked:i}){let{t:o,list:s}=t,{voters:n,votersOutgoing:a=[],index:l,committed:m}=e,p=[...e.learners??[],...e.learnersNext??[]],c=ee(e)?o("ui.members.joint",{old:s(a),neededOld:w(a.length),new:s(n),neededNew:w(n.length)}):o("ui.members.voters",{voters:s(n),needed:w(n.length),n:n.length}),f=l===0?o("ui.members.first"):m?o("ui.members.committed",{index:l}):o("ui.members.uncommitted",{index:l}),v=[c,...p.length===0?[]:[o("ui.members.learners",{learners:s(p)})],f];return i(v).map(I=>d`<p>${I}</p>`)}#a(e,t,i,o){let{state:s,words:n}=o,{t:a}=n,l=te(i,e),m=(p,c)=>this.act(p,c,o,{name:a("ui.members.act",{server:e,what:p})});return d`
      <li data-member=${e} data-membership=${t?l:"new"}>
        <b>${e}</b>
        <span class="hint">${a(t?`ui.members.${l}`:"ui.members.new")}${Z(s)?.server===e?d` · ${a("ui.members.leads")}`:u}</span>
        <span class="row">
          ${l==="outside"?d`${m(a("ui.members.add"),{do:"addServer",server:e})}${m(a("ui.members.addLearner"),{do:"addServer",server:e,learner:!0})}`:d`
                ${l==="learner"?m(a("ui.members.promote"),{do:"promote",server:e}):m(a("ui.members.transfer"),{do:"transfer",to:e})}
                ${l==="voter"?m(a("ui.members.demote"),{do:"demote",server:e}):u}
                ${m(a("ui.members.remove"),{do:"removeServer",server:e})}
              `}
        </span>
      </li>
    `}};var ht=.1,He=36e5,j=class extends h{#e;prepare({link:e}){this.#e=e}heading({words:{t:e}}){return this.#e===void 0?e("ui.network.title"):e("ui.network.ofLink",this.#e)}content(e){let{state:t,words:{t:i}}=e,o=this.#e,{latency:s,jitter:n,loss:a,duplicate:l,reorder:m}=ft(o,t);return d`
      <p class="hint">${i(o===void 0?"ui.network.hint":"ui.network.hintLink")}</p>
      <div class="fields">
        ${y("latency",i("ui.network.latency"),s/1e3,ht,He,"any",!0)}
        ${y("jitter",i("ui.network.jitter"),n/1e3,0,He)}
        ${Object.entries({loss:a,duplicate:l,reorder:m}).map(([p,c])=>y(p,i(`ui.network.${p}`),Number((c*100).toPrecision(6)),0,100))}
      </div>
      <footer>
        ${o===void 0?u:this.act(i("ui.network.follow"),{do:"network",...o},e,{look:"",press:()=>this.do({do:"network",...o})&&this.close()})}
        <button class="chip primary" type="submit">${i("ui.network.do")}</button>
      </footer>
    `}submit(e){let t=i=>Number(C(e,i));this.raise({kind:"command",command:{do:"network",...this.#e,latency:Math.round(t("latency")*1e3),jitter:Math.round(t("jitter")*1e3),loss:t("loss")/100,duplicate:t("duplicate")/100,reorder:t("reorder")/100}})}};function ft(r,{network:e,links:t}){return{...e,...t.find(({from:i,to:o})=>i===r?.from&&o===r.to)}}var yt=["preVote","checkQuorum","leaderLease","emptyHeartbeats","manualLeave"],B={clockDrift:999999,snapshotEvery:1e6,snapshotChunk:1048576,maxBatch:1024,maxInFlight:1024};function H(r,{options:e,electionTimeout:t,heartbeat:i,servers:o}){let{electionTimeout:s=t,heartbeat:n=i,...a}=o.find(l=>l.server===r)?.options??{};return{options:{...e,...a},electionTimeout:s,heartbeat:n}}function Ke(r,e,t){let{options:i,electionTimeout:o,heartbeat:s}=H(t,e),n={waitForDisk:!1,...i},a={...n,waitForDisk:r.get("waitForDisk")!==null,...e.algorithm===void 0?Object.fromEntries(yt.map(v=>[v,r.get(v)!==null])):{},...Object.fromEntries(Object.keys(B).flatMap(v=>r.get(v)===null?[]:[[v,Math.round(Number(r.get(v)))]]))},l=Object.entries(a).filter(([v,I])=>I!==n[v]),[m,p,c]=[Q(r,"low"),Q(r,"high"),Q(r,"heartbeat")],f={do:"configure",...Object.fromEntries(l),...m===o[0]&&p===o[1]?{}:{electionTimeout:[m,p]},...c===s?{}:{heartbeat:c}};if(Object.keys(f).length!==1)return t===void 0?f:{...f,server:t}}function Q(r,e){return Math.round(Number(r.get(e))*1e3)}var A=class extends h{#e=new Set;#t;prepare({server:e}){this.#e=new Set,this.#t=e}heading({words:e}){return this.#t===void 0?e.t("ui.options.title"):e.t("ui.menu.options",{server:this.#t})}content(e){let{t}=e.words,{options:i,electionTimeout:[o,s],heartbeat:n}=H(this.#t,e.state),a=e.state.algorithm!==void 0,l=(c,f=!1)=>d`
      <label class="switch"><input type="checkbox" name=${c} ?checked=${i[c]} ?disabled=${f} />${t(`ui.options.${c}`)}</label>
    `,m=c=>y(c,t(`ui.options.${c}`),i[c],0,B[c],"1"),p=(c,f)=>y(c,t(`ui.options.${c}`),f/1e3,1,36e5,"any",c==="low");return d`
      <div class="fields" @input=${()=>this.#o()}>
        ${p("low",o)}${p("high",s)}${p("heartbeat",n)}
      </div>
      ${this.#t===void 0?this.#i(e):d`<p class="hint">${t("ui.options.hintOne")}</p>`}
      ${a?d`<div class="fields long">${m("maxInFlight")}</div>`:d`
      <h3>${t("ui.options.elections")}</h3>
      <div class="flags" @change=${()=>this.again()}>
        ${l("preVote")}${l("checkQuorum")}${l("leaderLease",!this.#n("checkQuorum",i.checkQuorum))}
        ${this.#n("checkQuorum",i.checkQuorum)?u:d`<p class="hint">${t("refusal.leaseAlone")}</p>`}
      </div>
      <div class="fields long">${m("clockDrift")}</div>
      <h3>${t("ui.options.replication")}</h3>
      <div class="flags">${l("emptyHeartbeats")}${l("manualLeave")}</div>
      <div class="fields long">
        ${m("maxBatch")}${m("maxInFlight")}${m("snapshotEvery")}${m("snapshotChunk")}
      </div>`}
      <div class="flags">${l("waitForDisk")}</div>
      <footer>
        ${this.#t===void 0?u:this.act(t("ui.options.follow"),{do:"configure",server:this.#t},e)}
        <button class="chip primary" type="submit">${t("ui.options.do")}</button>
      </footer>
    `}#i(e){let{t}=e.words,i=e.state.servers.map(({server:o})=>o).filter(o=>this.#e.has(o));return d`
      <h3>${t("ui.options.timers")}</h3>
      <p class="hint">${e.marked([t("ui.options.align.hint")])}</p>
      ${this.ticks(t("ui.options.timers"),e,this.#e,o=>this.#e=o)}
      <div class="row">
        ${this.act(t("ui.options.align"),i.length===0?{do:"align"}:{do:"align",servers:i},e)}
        ${this.act(t("ui.options.spread"),{do:"spread"},e)}
      </div>
    `}submit(e){let t=this.model===void 0?void 0:Ke(e,this.model.state,this.#t);t!==void 0&&this.raise({kind:"command",command:t})}#o(){let e=this.querySelector("[name=low]"),t=this.querySelector("[name=high]"),i=Number(t?.value)<Number(e?.value);t?.setCustomValidity(i?this.model?.words.t("ui.options.order")??"":"")}#n(e,t){return this.querySelector(`[name=${e}]`)?.checked??t}};var P=class extends h{called="ui.partition.title";#e=new Set;prepare(){let e=this.model?.state.servers??[],t=e.map(l=>l.server),i=e.find(l=>l.role==="leader")?.server??t[0],o=Math.max(1,t.length-w(t.length)),s=i===void 0?0:t.indexOf(i),n=l=>l===i||e.some(({server:m,status:p})=>m===l&&p!=="up"),a=[...t.slice(s),...t.slice(0,s)];this.#e=new Set([...a.filter(n),...a.filter(l=>!n(l))].slice(0,o))}content({state:e,words:t,marked:i}){let{t:o}=t,s=e.servers.map(l=>l.server),[n,a]=this.#o(s);return d`
      <p class="hint">${i([o("ui.partition.hint")])}</p>
      <div class="split">
        ${s.map(l=>d`
            <fieldset>
              <legend>${l}</legend>
              ${this.#t(l,"A",!0)}${this.#t(l,"B",!1)}
            </fieldset>
          `)}
      </div>
      <p class="verdict">${Ve("A",n,e,t)}<br />${Ve("B",a,e,t)}</p>
      <footer>
        <button class="chip primary" type="submit" autofocus ?disabled=${n.length===0||a.length===0}>${o("ui.partition.do")}</button>
      </footer>
    `}submit(){let e=this.#o(this.model?.state.servers.map(t=>t.server)??[]);this.raise({kind:"command",command:{do:"partition",groups:e}})}#t(e,t,i){return d`
      <label>
        <input type="radio" name="side-${e}" value=${t} .checked=${this.#e.has(e)===i} @change=${()=>this.#i(e,i)} />
        <span>${t}</span>
      </label>
    `}#i(e,t){t!==this.#e.has(e)&&(this.#e=be(this.#e,e)),this.again()}#o(e){return[e.filter(t=>this.#e.has(t)),e.filter(t=>!this.#e.has(t))]}};function Ve(r,e,t,{t:i,list:o}){if(e.length===0)return i("ui.partition.empty",{group:r});let{now:s,old:n,can:a}=ve(e,t),l={group:r,servers:o(e),n:s.have,all:s.all,nOld:n?.have??0,allOld:n?.all??0};return i(n===void 0?a?"ui.partition.majority":"ui.partition.minority":a?"ui.partition.majority.joint":"ui.partition.minority.joint",l)}var K={ask:"slow",term:0};function Je(r,e,t=!1){if(r.ask!=="slow"||Object.keys(r).length>1)return r;let i=e.at(-1);return i&&!t?{ask:"slow",operation:i.id}:K}function V(r){return ie(r)!==void 0}function Ue(r,e,{t}){let{ask:i,index:o,...s}=r;return i==="slow"?bt(e,t).filter(({question:n})=>JSON.stringify(n)!==JSON.stringify(r)):i==="read"||i==="write"||i==="behind"?[{label:t("ui.whyNot.slow"),question:{ask:"slow",...s}}]:z.some(({question:n})=>n.ask===i)?z.filter(({question:n})=>n.ask!==i&&!(V(e)&&n.ask==="leader")).map(({label:n,question:a})=>({label:t(n),question:a.ask==="slow"&&i!=="progress"?{...s,...K}:a})):[]}function bt({operations:r,servers:e},t){let i=s=>r.filter(({op:n})=>n==="read"==(s==="read")).slice(-1).map(({id:n})=>({label:t(`ui.whyNot.slow.${s}`),question:{ask:"slow",operation:n}})),o=e.filter(({role:s})=>s!=="leader").map(({server:s})=>({label:t("ui.whyNot.slow.catchUp",{server:s}),question:{ask:"slow",server:s}}));return[...i("write"),...i("read"),{label:t("ui.whyNot.slow.election"),question:K},...o]}var $t=6e7,wt=500;function J({from:r,actions:e=[],until:t,config:i}){if(i!==void 0)return;let o=Math.max(r-1,0),s=[{do:"pause"},r===0?{do:"rewind",at:0,actions:0}:{do:"branch",at:o}],n=a=>{for(;o<a;)o=Math.min(a,o+$t),s.push({do:"seek",at:o})};for(let{at:a,...l}of e)n(a),s.push(l);return n(t),s.length>wt?void 0:s}function U({timeBar:r,causes:e=[]}){if(r===void 0)return u;let{title:t,rows:i,without:o}=r;return d`
    <figure class="time-bar" ?data-blames=${e.length>0}>
      <figcaption>${t}</figcaption>
      <ol class="stages">
        ${i.map(s=>Ge(s,s.longest?"longest":""))}
        ${o?Ge(o,"without"):u}
      </ol>
    </figure>
  `}function Ge({label:r,time:e,start:t,share:i},o){return d`
    <li class=${o}>
      <span>${r}</span> <span>${e}</span>
      <span class="track"><i .style=${`margin-left: ${100*t}%; width: ${100*i}%`}></i></span>
    </li>
  `}var kt=["slow","loss","lossy","disorder"];function Xe(r){let e=r.flatMap(({server:i="",servers:o=[],links:s=[]})=>[i,...o,...s.flatMap(([n,a])=>[`${n}-${a}`,`${a}-${n}`])]),t=r.some(({code:i,links:o})=>kt.includes(i)&&o===void 0);for(let i of document.querySelectorAll("pg-ring .server, pg-ring .link")){let{server:o,link:s}=i.dataset;i.toggleAttribute("data-cause",e.includes(o??s??"?")||t&&s!==void 0)}}var Ye=3,xt=30,St=60,Mt=150;function G({question:r,claims:e,timeBar:t}){return r==="slow"||t?.without!==void 0&&e.every(({remedies:i})=>i===void 0)}function Ze({kind:r,code:e,text:t},{summary:i,causes:o=[]}){return[i.lead,i.advice].some(s=>s?.includes(t))||r==="cause"&&o.some(s=>s.code===e)}function Tt(r,e){return r===void 0||se()?u:d`<p><a href=${oe(`/lessons/${r}`)} target="_blank">${e}</a></p>`}function X({travel:r,past:e,shown:t}){return`${r.branch} ${e.reached(t)}`}var L=class extends h{#e=async()=>{};#t={ask:"leader"};#i="asking";#o=0;#n="";#r;#a=!1;#l;#c=null;#s;connectedCallback(){document.addEventListener("keydown",({key:e,defaultPrevented:t,target:i})=>{let o=i instanceof Element&&i.closest("dialog:not(pg-why *), [popover]")!==null;e==="Escape"&&!t&&!o&&!this.isModal&&this.close()})}open(e,t){if(this.isShown)return this.prepare(e,t);this.#c=document.activeElement,this.#l=this.model?.panels,super.open(e,t),this.querySelector("header button")?.focus()}prepare({question:e={ask:"leader"}},t){this.#e=t,this.#$(e)}draw(e){let t=e.playing&&!this.#a;this.#a=e.playing;let i=e.panels!==this.#l&&this.isShown&&matchMedia(ye).matches;this.#l=e.panels,(t||i)&&!this.isModal&&this.close(),super.draw(e),!(!this.isShown||e.playing||e.looking||this.#s||this.#n===X(e))&&(this.#n=X(e),clearTimeout(this.#r),this.#r=window.setTimeout(()=>{this.isShown&&!this.#s&&this.#g()},Mt))}inputs(e){return[...super.inputs(e),e.playing,e.story]}heading({words:e}){return this.#s?.status==="shown"?e.t("ui.whyNot.replay.title"):e.first([`ui.whyNot.${this.#t.ask}`,"ui.whyNot.title"],this.#t)??""}content(e){let{t}=e.words,i=this.#i;return d`
      <div class="answer" role="status" data-code=${typeof i=="string"?i:i.code}>${this.#p(i,e)}</div>
      ${typeof i=="string"?u:[this.#f(i,e),this.#s?u:this.#y(i,e)]}
      ${this.#s?u:this.#S(e)}
      ${i==="failed"||e.playing||e.looking?d`<p>${T({label:t("ui.whyNot.again"),press:()=>{this.#g()}})}</p>`:u}
    `}drawn(){let e=this.#i,t=this.querySelector(".answer")!==null;Xe(t&&this.#s===void 0&&typeof e!="string"?e.causes??[]:[]),!this.isModal&&(document.body.toggleAttribute("data-answering",t),!t&&this.#c instanceof HTMLElement&&document.activeElement?.matches("body, pg-why *")&&this.#c.focus(),!this.isShown&&!t&&this.#i!=="asking"&&(this.#c=null))}#p(e,t){let{t:i}=t.words;if(e==="asking")return i("ui.whyNot.asking");if(e==="failed")return i(t.status!=="open"?"ui.whyNot.lost":this.#t.ask==="slow"?"ui.whyNot.slow.none":"ui.whyNot.failed");if(this.#s?.status==="shown")return this.#h(e,t);let{summary:{lead:o,rule:s="",advice:n=""}}=e,[a,l]=t.marked([s,n]);return d`
      <p class="cause">${o}</p>
      ${s===""?u:d`<p>${a}</p>`}
      ${G(e)?U(e):u}
      ${n===""?u:d`<p>${l}</p>`}
      ${Tt(e.lesson,i("ui.whyNot.lesson"))}
    `}#h({timeBar:e},{story:t,words:i}){return d`
      <p class="cause">${t?.title}</p>
      ${e?.without===void 0?u:d`<p>${i.t("ui.whyNot.replay.took",e.without)}</p>`}
    `}#u(e,t){return d`<span class="claim" data-kind=${e.kind} data-claim=${e.code}>${t.marked([e.text])} ${this.#d(e)}</span>`}#d({events:e=[],labels:t=[]}){return e.map(({seq:o,at:s},n)=>{let a=()=>{this.close(),this.raise({kind:"look",at:s,seq:o})};return d`<button class="cite" type="button" data-seq=${o} title=${this.model?.words.t("ui.whyNot.jump",{at:s})??""} @click=${a}>${t[n]}</button>`}).slice(-Ye)}#f(e,t){let{claims:i=[],causes:o=[],paused:s=!1}=this.#s?{}:e,n=i.filter(({obstacle:c,remedies:f})=>c===!0&&f!==void 0),a=i.filter(({obstacle:c,remedies:f})=>c!==!0&&f!==void 0),l=n.length>0?[]:o.flatMap(c=>this.#k(c,t)),m=s&&i.some(({obstacle:c,kind:f})=>c===!0&&f==="future"),p=c=>d`
      <li data-code=${c.code}>
        ${Ze(c,e)?u:this.#u(c,t)}
        <span class="row"><span class="lead">${c.lead}</span>${this.#k(c,t)}</span>
      </li>
    `;return d`
      ${n.length===0?u:d`<ol class="obstacles">${n.map(p)}</ol>`}
      ${a.length===0?u:d`<ul class="obstacles alternatives">${a.map(p)}</ul>`}
      ${m?d`<p class="hint">${t.words.t("ui.whyNot.paused")}</p>`:u}
      ${this.#v(e,t)}
      ${l.length===0?u:d`<p class="row">${l}</p>`}
    `}#y(e,t){let{t:i}=t.words,{question:o,claims:s,summary:n,reach:a}=e,l=s.filter(c=>c.remedies===void 0||Ze(c,e)),m=o==="leader"||o==="commit"||o==="progress",p=(e.causes??[]).flatMap(c=>this.#d(c));return d`
      ${p.length===0?u:d`<p class="culprits">${p.slice(0,Ye)}</p>`}
      <details class="evidence">
        <summary>${i("ui.whyNot.details")}</summary>
        <p class="moment hint">${i("ui.whyNot.moment",{at:Math.round(e.moment/1e3)*1e3})}</p>
        <ul>
          ${n.tested===void 0?u:d`<li>${n.tested}</li>`}
          ${l.map(c=>d`<li data-code=${c.code}>${this.#u(c,t)}</li>`)}
        </ul>
        ${G(e)?u:U(e)}
        ${m?d`<h3>${i("ui.whyNot.reach")}</h3><ul class="reach">${a.map(({text:c})=>d`<li>${c}</li>`)}</ul>`:u}
      </details>
    `}#v({replay:e,moment:t},i){let{words:{t:o},travel:{branch:s}}=i;if(e===void 0||J(e)===void 0||s===void 0||i.lesson!==void 0)return u;let n=this.#s?.status,a=[{do:"switch",branch:s},{do:"seek",at:t}],l=n==="busy"?o("ui.whyNot.replay.busy"):M({do:"branch"},i),m=()=>{l===void 0&&(this.#s?this.#x():this.#m(e,a))},p=o(n===void 0||n==="busy"?"ui.whyNot.replay":"ui.whyNot.replay.back");return d`
      <p class="row replay" data-status=${n??u}>
        <span class="hint" role="status">${l??o(`ui.whyNot.replay.${n??"what"}`)}</span>
        ${T({label:p,why:l,press:m,look:n==="shown"?"primary":""})}
      </p>
    `}async#m(e,t){this.#s={status:"busy",back:t},this.again();let i=++this.#o,o=await this.#b(J(e)??[])?"shown":"failed";i===this.#o&&(this.#s={status:o,back:t}),this.again()}async#x(){await this.#b(this.#s?.back??[])&&(this.#s=void 0),this.again()}async#b(e){this.raise({kind:"now"});for(let[t,i]of e.entries())if(t>=xt&&await new Promise(o=>setTimeout(o,St)),!await new Promise(o=>this.raise({kind:"request",command:i,done:o})))return!1;return!0}#S({state:e,words:t}){let i=Ue(this.#t,e,t),o=typeof this.#i!="string"&&this.#t.ask!=="slow"&&G(this.#i);return i.length===0||o?u:d`<p class="row others">${i.map(({label:s,question:n})=>T({label:s,look:"plain",press:()=>this.#$(n)}))}</p>`}#$(e){this.#t=Je(e,this.model?.state.operations??[],this.model!==void 0&&!V(this.model.state)),this.#i="asking",this.#s=void 0,this.#w(),this.#g()}#w(){let e=this.contains(document.activeElement);this.again(),e&&!this.contains(document.activeElement)&&this.querySelector("header button")?.focus()}#k({remedies:e=[],deeds:t=[]},i){return e.map((o,s)=>this.act(t[s]??o.do,o,i,{look:s===0?"primary":""}))}async#g(){if(this.model===void 0)return;let e=++this.#o;this.#n=X(this.model);let t=document.documentElement.lang.slice(0,2),i=we(await this.#e(ke(this.#t,t,this.model)));e===this.#o&&(this.#i=i??"failed",this.#s=void 0,this.#w())}};var et=x({status:g,role:g,currentTerm:b,commitIndex:b,log:N(pe),machine:le(g)},{votedFor:g}),Rt=x({server:g,differs:N(g)},{logFrom:b,a:et,b:et}),tt=r=>!0,it=x({branch:b,end:b},{leader:g}),Nt=x({a:it,b:it,servers:N(Rt)},{parts:x({seq:b,at:b},{a:tt,b:tt})});function ot(r){let e=re(r,Nt);if(e===void 0)return;let{parts:t,...i}=e;return t===void 0?i:{...i,parts:{seq:t.seq,at:t.at,a:W(t.a),b:W(t.b)}}}var S=["a","b"],Ct=80,Ot=2e4;async function st(r,e,t){let i=Math.max(0,(r.parts?.seq??1)-1-Ct),{past:o,branch:s}=e,n=(s===r.a.branch||s===r.b.branch)&&o.firstSeq-1<=i&&i<=o.lastSeq,[a,l]=await Promise.all(S.map(async m=>{let p=`events?branch=${r[m].branch}`,c=n?{seq:i,state:o.stateAfter(i)}:await ge(t);return c&&Et(c.state,c.seq,await t(`${p}&after=${c.seq}`),Math.max(i,c.seq))}));return a===void 0||l===void 0?void 0:{a,b:l}}function Et(r,e,t,i=e){let o=he(t??"");if(r===void 0||o===void 0||t===void 0)return;let s=o.slice(0,i-e).reduce(me,r),n=new Ie(s,i);for(let a of o.slice(i-e,i-e+Ot))n.add(a);return n}function nt({parts:r,a:e,b:t}){let i=Math.max(e.end,t.end),o=r?.at??0,s=Math.max(2e4,Math.min(9e5,(i-o)*1.15));return{start:Math.max(0,o-s*.12),span:s}}var Ft=ae("status","role","currentTerm","votedFor","commitIndex","log","machine");function rt({servers:r}){return r.flatMap(({server:e,differs:t,logFrom:i,a:o,b:s})=>t.flatMap(n=>Ft(n)||n==="server"?[{server:e,field:n,logFrom:i,a:o,b:s}]:[]))}var D=class extends h{called="ui.compare.title";#e=async()=>{};#t={a:0,b:0};#i="loading";#o={start:0,span:1,follows:!1};#n=0;#r;#a=new ResizeObserver(()=>this.#m());prepare(e,t){this.#e=t;let{branch:i=1}=this.model?.travel??{},o=this.#l(this.model),s=o.find(({id:a})=>a===i)?.parent,n=o.find(({id:a})=>a===s)??o.filter(({id:a})=>a!==i).at(-1);this.#t={a:Math.min(i,n?.id??i),b:Math.max(i,n?.id??i)},this.#s()}content(e){let{words:t}=e,{t:i}=t,o=this.#i,s=this.#l(e).map(({id:a})=>a),n=(a,l)=>this.pick(a,l,s,this.#t[a],m=>this.#u(m),m=>this.#c(a,m));return d`
      <div class="fields">${n("a",i("ui.compare.a"))}${n("b",i("ui.compare.b"))}</div>
      <div role="status">${o==="loading"?i("ui.compare.loading"):o==="failed"?i("ui.compare.failed"):u}</div>
      ${typeof o=="string"?u:this.#p(o,t)}
    `}drawn(){this.#a.disconnect();for(let e of this.querySelectorAll(".diagram"))this.#a.observe(e);this.#m()}#l(e){return Me(e?.travel.branches??[],e?.travel.branch)}#c(e,t){let i=e==="a"?"b":"a",o=t===this.#t[i]?{[i]:this.#t[e]}:{};this.#t={...this.#t,...o,[e]:t},this.#s()}async#s(){let e=++this.#n,{past:t,travel:i}=this.model??{};this.#i="loading",this.again();let o=ot(await this.#e(`compare?a=${this.#t.a}&b=${this.#t.b}`)??""),s=o?.parts===void 0||t===void 0?void 0:await st(o,{past:t,branch:i?.branch},this.#e);e===this.#n&&(this.#i=o===void 0?"failed":{compared:o,charts:s},o!==void 0&&(this.#o={...nt(o),follows:!1}),this.again())}#p({compared:e,charts:t},i){let{t:o}=i,{parts:s}=e;if(s===void 0)return d`<p>${o("ui.compare.same")}</p>`;let n=a=>{let l=s[a],m=l===void 0?o("ui.compare.ended"):fe(l,i)?.text??l.kind;return d`<li>${o("ui.compare.side",{id:e[a].branch,what:m})}</li>`};return d`
      ${t===void 0?u:this.#h(e,i)}
      <p><b>${o("ui.compare.parts",{at:s.at})}</b></p>
      <ul>${S.map(n)}</ul>
      ${qt(e,i,this.model?.lesson===void 0)}
    `}#h(e,{t}){let i=o=>this.#d({kind:"zoom",factor:o,about:this.#o.start+this.#o.span/2});return d`
      <div class="zoom">
        ${k(ce,t("ui.compare.earlier"),()=>this.#d({kind:"pan",share:-.4}))}
        ${k(de,t("ui.compare.later"),()=>this.#d({kind:"pan",share:.4}))}
        ${k(Re,t("ui.spacetime.zoomOut"),()=>i(1.6))}
        ${k(Te,t("ui.spacetime.zoomIn"),()=>i(1/1.6))}
        ${k(Ne,t("ui.spacetime.fit"),()=>this.#d({kind:"fit"}))}
      </div>
      <div class="beside">
        ${S.map(o=>d`
            <figure>
              <figcaption>${this.#u(e[o].branch)}</figcaption>
              <div class="diagram" data-side=${o}
                @pointerdown=${s=>this.#f(s)} @pointermove=${s=>this.#y(s)}
                @pointerup=${()=>this.#r=void 0} @pointercancel=${()=>this.#r=void 0}
                @wheel=${{handleEvent:s=>this.#v(s),passive:!1}}
              ><canvas aria-hidden="true"></canvas></div>
            </figure>
          `)}
      </div>
    `}#u(e){let t=this.#l(this.model).find(i=>i.id===e);return t===void 0||this.model===void 0?String(e):`${e} · ${$e(t,this.model.words)}`}#d(e){if(typeof this.#i=="string")return;let{parts:t,a:i,b:o}=this.#i.compared;this.#o=Ce(this.#o,e,{first:t?.at??0,last:Math.max(i.end,o.end)}),this.#m()}#f(e){e.currentTarget instanceof Element&&e.currentTarget.setPointerCapture(e.pointerId),this.#r=e.clientX}#y({clientX:e,currentTarget:t}){this.#r===void 0||!(t instanceof Element)||(this.#d({kind:"pan",share:(this.#r-e)/Math.max(1,t.clientWidth-$)}),this.#r=e)}#v(e){if(!e.ctrlKey||!(e.currentTarget instanceof Element))return;e.preventDefault();let{left:t,width:i}=e.currentTarget.getBoundingClientRect(),o=Ee(this.#o,$,Math.max(1,i-$),e.clientX-t);this.#d({kind:"zoom",factor:2**(Math.max(-240,Math.min(240,e.deltaY))/120),about:o})}#m(){let e=this.#i;if(typeof e=="string"||e.charts===void 0||this.model===void 0)return;let t=Pe(this);for(let i of this.querySelectorAll(".diagram")){let o=i.dataset.side==="b"?"b":"a",s=e.charts[o],n={width:i.clientWidth,height:Math.max(140,qe(s))},a=i.querySelector("canvas"),l=a===null||n.width===0?null:Le(a,n);if(l===null)continue;Ae(l,je(s,this.#o,n,"context",e.compared[o].end),t.palette,t.fonts,De(this.model.words));let m=Oe(this.#o,$,n.width-$,e.compared.parts?.at??0);m<$||(l.fillStyle=t.palette.accent,l.fillRect(m-1,4,2,n.height-Fe-4),l.fill(new Path2D(`M${m-6} 2h12l-6 9z`)))}}};function qt(r,e,t){let{t:i}=e,o=rt(r);return d`<details ?open=${t}>
    <summary><h3>${i("ui.compare.differs")}</h3></summary>
    ${o.length===0?d`<p>${i("ui.compare.nothing")}</p>`:d`
          <table class="differs">
            <thead><tr><th scope="col">${i("ui.server")}</th><th scope="col">${i("ui.compare.what")}</th>
              ${S.map(s=>d`<th scope="col">${i("ui.compare.on",{id:r[s].branch})}</th>`)}</tr></thead>
            <tbody>${o.map(s=>d`
              <tr><th scope="row">${s.server}</th><td>${s.field==="log"?i("ui.compare.logFrom",{index:s.logFrom??1}):s.field}</td>
                ${S.map(n=>d`<td>${jt(s,s[n],e)}</td>`)}</tr>
            `)}</tbody>
          </table>
        `}
  </details>`}var at=12;function jt({field:r},e,t){let i=t.t("ui.none");if(e===void 0||r==="server")return e===void 0?i:e.status;switch(r){case"status":return t.first([e.status==="up"?"ui.status.up":`ui.status.${e.status}`],{})??e.status;case"role":return t.first([`role.${e.role}`],{})??e.role;case"log":{let o=e.log.slice(0,at).map(s=>ue(s,t)).join(", ");return e.log.length===0?i:e.log.length>at?`${o}, …`:o}case"machine":return Object.entries(e.machine).map(([o,s])=>`${o}=${s}`).join(", ")||i;default:return String(e[r]??i)}}var At={client:E,compare:D,links:F,members:q,network:j,options:A,partition:P,why:L};for(let[r,e]of Object.entries(At))customElements.define(`pg-${r}`,e),document.querySelector(`pg-${r}`)===null&&document.body.append(document.createElement(`pg-${r}`));
