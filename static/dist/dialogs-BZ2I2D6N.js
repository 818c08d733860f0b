import{b as Me}from"./chunk-NQT7RI2E.js";import{a as Te,d as Oe,e as Ee,f as Fe,g as w,i as qe,j as je,k as Ae,l as Pe,t as Le,v as De,w as Ie,y as _e}from"./chunk-OLJDSKXL.js";import{d as Re,e as Ne,f as Ce}from"./chunk-DA2SEVYX.js";import{a as xe,b as Se}from"./chunk-4SP3WQJG.js";import{g as $e,k as h,l as we,m as v,n as O,p as ke}from"./chunk-CHTACZRV.js";import"./chunk-VEDDXUS7.js";import{b as be}from"./chunk-FDVFGQMZ.js";import{d as Q}from"./chunk-F6ZDM5TF.js";import"./chunk-BVVJ6AW3.js";import{$b as he,I as W,K as T,Ob as ue,Ub as me,Vb as b,Xb as $,Y as R,Yb as pe,Zb as C,_ as se,a as d,ac as S,cc as fe,d as u,ec as z,fa as ne,fc as ye,ha as re,ia as N,ic as ve,j as Z,ja as x,l as ee,m as k,n as te,nc as ge,o as ie,ra as ae,sa as le,sb as de,ub as ce,v as oe}from"./chunk-2ZLG4TT4.js";import"./chunk-7GLM7VCO.js";var ze=["write","cas","delete","read","workload"];var E=["linearizable","lease","stale"];function Qe(r,e){let t=e("to")===""?{}:{to:e("to")},i=e("key");switch(r){case"write":return{do:"write",key:i,value:e("value"),...t};case"cas":return{do:"cas",key:i,expect:e("expect"),value:e("value"),...t};case"delete":return{do:"delete",key:i,...t};case"read":return{do:"read",key:i,level:We(e("level")),...t};case"workload":return{do:"workload",clients:Math.round(Number(e("clients"))),rate:Number(e("rate")),reads:Number(e("reads"))/100,level:We(e("level")),keys:Math.round(Number(e("keys")))}}}function We(r){return E.find(e=>e===r)??"linearizable"}var F=class extends h{called="ui.client.title";#e="write";#t="";#o="x";#i=1;prepare({server:e=""}){this.#e="write",this.#t=e;let t=this.model?.state.operations.at(-1);this.#o=t?.key??"x";let i=Number(t?.value??0);this.#i=Number.isSafeInteger(i)?i+1:1}content(e){let{t}=e.words;return d`
      <div class="choice" role="radiogroup" aria-label=${t("ui.client.what")}>
        ${ze.map(i=>d`<label><input type="radio" name="doing" .checked=${i===this.#e} @change=${()=>this.#d(i)} /><span>${t(`ui.client.${i}`)}</span></label>`)}
      </div>
      ${this.#e==="workload"?this.#r(e):this.#n(e)}
    `}#n(e){let{t}=e.words,i=this.#e,o=e.state.servers.map(({server:n})=>n),s=T({do:"write",key:"x",value:""},e);return d`
      <p class="hint">${e.marked([t(i==="read"?"ui.client.read.hint":"ui.write.hint")])}</p>
      <div class="fields">
        <label>${t("ui.write.key")}<input name="key" required maxlength=${32} value=${this.#o} spellcheck="false" /></label>
        ${i==="cas"?d`<label>${t("ui.client.expect")}<input name="expect" maxlength=${64} spellcheck="false" /></label>`:u}
        ${i==="write"||i==="cas"?d`<label>${t("ui.write.value")}<input name="value" data-first autofocus maxlength=${64} value=${this.#i} spellcheck="false" /></label>`:u}
        ${this.pick("to",t("ui.write.to"),["",...o],this.#t,n=>n||t("ui.write.anyServer"),n=>this.#t=n)}
      </div>
      ${i==="read"?d`<div class="fields">${this.#a("linearizable",e)}</div>`:u}
      ${s===void 0?u:d`<p class="reason">${s}</p>`}
      <footer><button class="chip primary" type="submit" aria-disabled=${s===void 0?u:"true"}>${t(i==="write"?"ui.write.do":`ui.client.${i}`)}</button></footer>
    `}#r(e){let{state:t,words:i}=e,{t:o}=i,s=t.servers.map(({server:a})=>a),n=t.workload??{clients:3,rate:5,reads:.5,level:"linearizable",keys:3};return d`
      <p class="hint">${e.marked([o("ui.client.workload.hint")])}</p>
      ${t.workload===void 0?u:d`<p class="verdict">${Me(t.workload,i)}</p>`}
      <div class="fields">
        ${v("clients",o("ui.client.clients"),n.clients,1,9,"1")}${v("rate",o("ui.client.rate"),n.rate,.001,1e3)}
        ${v("keys",o("ui.client.keys"),n.keys,1,26,"1")}${v("reads",o("ui.client.reads"),Number((n.reads*100).toPrecision(6)),0,100)}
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
    `}#a(e,{state:t,words:{t:i}}){let o=E.find(s=>s===e)??"linearizable";return this.pick("level",i("ui.client.level"),E,o,s=>i(s==="lease"&&!t.options.leaderLease?"ui.client.leaseOff":`ui.client.${s}`))}#d(e){this.#e=e,this.again()}#c(){let e=this.querySelector("[name=contact]")?.value??"";e!==""&&this.do({do:"to",server:e})}submit(e){return this.do(Qe(this.#e,t=>O(e,t)))}};var q=class extends h{connectedCallback(){this.addEventListener("keydown",e=>this.#t(e))}heading({selected:e,words:t}){return t.t("ui.links.title",{server:e})}content(e){let{state:t,selected:i,words:o}=e,s=t.servers.map(n=>n.server).filter(n=>n!==i);return d`
      <p class="hint keyboard">${o.t("ui.links.hint")}</p>
      <ul class="links-of">
        ${s.map((n,a)=>this.#e(i,n,a===0,e))}
      </ul>
    `}#e(e,t,i,o){let{words:s}=o,{t:n}=s,a=W(o.state.cuts,e,t),l={from:e,to:t},m={from:t,to:e};return d`
      <li data-link-to=${t}>
        <kbd aria-hidden="true">${t.slice(1)}</kbd>
        <span class="ends">${e} – ${t}</span><span class="hint">${de(o.state,e,t,s)}</span>
        <span class="row">
          ${this.act(n("ui.links.cut"),{do:"cut",...l,both:!0},o,{first:i&&a!=="both"})}
          ${this.act(n("ui.links.cutOneWay",l),{do:"cut",...l},o)}
          ${this.act(n("ui.links.cutOneWay",m),{do:"cut",...m},o)}
          ${this.act(n("ui.links.heal"),{do:"heal",...l},o,{first:i&&a==="both"})}
        </span>
      </li>
    `}do(e){let t=super.do(e);return t&&this.close(),t}#t(e){let{model:t}=this;if(t===void 0||!/^[1-9]$/.test(e.key))return;let i=t.selected,o=`S${e.key}`;if(o===i||!t.state.servers.some(n=>n.server===o))return;e.preventDefault();let s=W(t.state.cuts,i,o)==="open";this.do(s?{do:"cut",from:i,to:o,both:!0}:{do:"heal",from:i,to:o})}};function He(r,{servers:e}){let t=e.find(s=>s.server===r),[i,o]=[1/0,0];for(let s of e){let n=se(s,t,0,1/0)??(t===void 0?0:R(t))+1;n>R(s)||(i=Math.min(i,n),o=Math.max(o,R(s)))}return o===0?void 0:{from:i,to:o}}var ht=9,j=class extends h{called="ui.members.title";#e=new Set;#t;#o;prepare(){this.#t=this.#o=void 0}inputs(e){return[...super.inputs(e),e.playing]}content(e){let{state:t,words:i}=e,{t:o}=i,s=Z(t);s.index!==this.#t&&(this.#t=s.index,this.#e=new Set(s.voters));let n=t.servers.map(({server:l})=>l),a=n.length<ht?[`S${n.length+1}`]:[];return d`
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
        ${n.map(l=>d`<button class="chip small" type="button" aria-pressed=${l===this.#o} @click=${()=>this.#n(l)}>${l}</button>`)}
      </div>
      ${this.#i(e)}
    `}#i(e){let{t}=e.words,i=this.#o;if(i===void 0)return u;let o=He(i,e.state);return d`
      <p class="price" role="status">${o===void 0?t("ui.members.force.all",{server:i}):t("ui.members.force.loses",{server:i,...o})}</p>
      <div class="row">${this.act(t("ui.members.force.do",{server:i}),{do:"force",server:i,lose:!0},e)}</div>
    `}#n(e){this.#o=e,this.again()}#r(e,{words:t,marked:i}){let{t:o,list:s}=t,{voters:n,votersOutgoing:a=[],index:l,committed:m}=e,p=[...e.learners??[],...e.learnersNext??[]],c=te(e)?o("ui.members.joint",{old:s(a),neededOld:k(a.length),new:s(n),neededNew:k(n.length)}):o("ui.members.voters",{voters:s(n),needed:k(n.length),n:n.length}),f=l===0?o("ui.members.first"):m?o("ui.members.committed",{index:l}):o("ui.members.uncommitted",{index:l}),g=[c,...p.length===0?[]:[o("ui.members.learners",{learners:s(p)})],f];return i(g).map(_=>d`<p>${_}</p>`)}#a(e,t,i,o){let{state:s,words:n}=o,{t:a}=n,l=ie(i,e),m=(p,c)=>this.act(p,c,o,{name:a("ui.members.act",{server:e,what:p})});return d`
      <li data-member=${e} data-membership=${t?l:"new"}>
        <b>${e}</b>
        <span class="hint">${a(t?`ui.members.${l}`:"ui.members.new")}${ee(s)?.server===e?d` · ${a("ui.members.leads")}`:u}</span>
        <span class="row">
          ${l==="outside"?d`${m(a("ui.members.add"),{do:"addServer",server:e})}${m(a("ui.members.addLearner"),{do:"addServer",server:e,learner:!0})}`:d`
                ${l==="learner"?m(a("ui.members.promote"),{do:"promote",server:e}):m(a("ui.members.transfer"),{do:"transfer",to:e})}
                ${l==="voter"?m(a("ui.members.demote"),{do:"demote",server:e}):u}
                ${m(a("ui.members.remove"),{do:"removeServer",server:e})}
              `}
        </span>
      </li>
    `}};var ft=.1,Ke=36e5,A=class extends h{#e;prepare({link:e}){this.#e=e}heading({words:{t:e}}){return this.#e===void 0?e("ui.network.title"):e("ui.network.ofLink",this.#e)}content(e){let{state:t,words:{t:i}}=e,o=this.#e,{latency:s,jitter:n,loss:a,duplicate:l,reorder:m}=yt(o,t);return d`
      <p class="hint">${i(o===void 0?"ui.network.hint":"ui.network.hintLink")}</p>
      <div class="fields">
        ${v("latency",i("ui.network.latency"),s/1e3,ft,Ke,"any",!0)}
        ${v("jitter",i("ui.network.jitter"),n/1e3,0,Ke)}
        ${Object.entries({loss:a,duplicate:l,reorder:m}).map(([p,c])=>v(p,i(`ui.network.${p}`),Number((c*100).toPrecision(6)),0,100))}
      </div>
      <footer>
        ${o===void 0?u:this.act(i("ui.network.follow"),{do:"network",...o},e,{look:"",press:()=>this.do({do:"network",...o})&&this.close()})}
        <button class="chip primary" type="submit">${i("ui.network.do")}</button>
      </footer>
    `}submit(e){let t=i=>Number(O(e,i));this.raise({kind:"command",command:{do:"network",...this.#e,latency:Math.round(t("latency")*1e3),jitter:Math.round(t("jitter")*1e3),loss:t("loss")/100,duplicate:t("duplicate")/100,reorder:t("reorder")/100}})}};function yt(r,{network:e,links:t}){return{...e,...t.find(({from:i,to:o})=>i===r?.from&&o===r.to)}}var vt=["preVote","checkQuorum","leaderLease","emptyHeartbeats","manualLeave"],H={clockDrift:999999,snapshotEvery:1e6,snapshotChunk:1048576,maxBatch:1024,maxInFlight:1024};function K(r,{options:e,electionTimeout:t,heartbeat:i,servers:o}){let{electionTimeout:s=t,heartbeat:n=i,...a}=o.find(l=>l.server===r)?.options??{};return{options:{...e,...a},electionTimeout:s,heartbeat:n}}function Ve(r,e,t){let{options:i,electionTimeout:o,heartbeat:s}=K(t,e),n={waitForDisk:!1,...i},a={...n,waitForDisk:r.get("waitForDisk")!==null,...e.algorithm===void 0?Object.fromEntries(vt.map(g=>[g,r.get(g)!==null])):{},...Object.fromEntries(Object.keys(H).flatMap(g=>r.get(g)===null?[]:[[g,Math.round(Number(r.get(g)))]]))},l=Object.entries(a).filter(([g,_])=>_!==n[g]),[m,p,c]=[B(r,"low"),B(r,"high"),B(r,"heartbeat")],f={do:"configure",...Object.fromEntries(l),...m===o[0]&&p===o[1]?{}:{electionTimeout:[m,p]},...c===s?{}:{heartbeat:c}};if(Object.keys(f).length!==1)return t===void 0?f:{...f,server:t}}function B(r,e){return Math.round(Number(r.get(e))*1e3)}var P=class extends h{#e=new Set;#t;prepare({server:e}){this.#e=new Set,this.#t=e}heading({words:e}){return this.#t===void 0?e.t("ui.options.title"):e.t("ui.menu.options",{server:this.#t})}content(e){let{t}=e.words,{options:i,electionTimeout:[o,s],heartbeat:n}=K(this.#t,e.state),a=e.state.algorithm!==void 0,l=(c,f=!1)=>d`
      <label class="switch"><input type="checkbox" name=${c} ?checked=${i[c]} ?disabled=${f} />${t(`ui.options.${c}`)}</label>
    `,m=c=>v(c,t(`ui.options.${c}`),i[c],0,H[c],"1"),p=(c,f)=>v(c,t(`ui.options.${c}`),f/1e3,1,36e5,"any",c==="low");return d`
      <div class="fields" @input=${()=>this.#i()}>
        ${p("low",o)}${p("high",s)}${p("heartbeat",n)}
      </div>
      ${this.#t===void 0?this.#o(e):d`<p class="hint">${t("ui.options.hintOne")}</p>`}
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
    `}#o(e){let{t}=e.words,i=e.state.servers.map(({server:o})=>o).filter(o=>this.#e.has(o));return d`
      <h3>${t("ui.options.timers")}</h3>
      <p class="hint">${e.marked([t("ui.options.align.hint")])}</p>
      ${this.ticks(t("ui.options.timers"),e,this.#e,o=>this.#e=o)}
      <div class="row">
        ${this.act(t("ui.options.align"),i.length===0?{do:"align"}:{do:"align",servers:i},e)}
        ${this.act(t("ui.options.spread"),{do:"spread"},e)}
      </div>
    `}submit(e){let t=this.model===void 0?void 0:Ve(e,this.model.state,this.#t);t!==void 0&&this.raise({kind:"command",command:t})}#i(){let e=this.querySelector("[name=low]"),t=this.querySelector("[name=high]"),i=Number(t?.value)<Number(e?.value);t?.setCustomValidity(i?this.model?.words.t("ui.options.order")??"":"")}#n(e,t){return this.querySelector(`[name=${e}]`)?.checked??t}};var L=class extends h{called="ui.partition.title";#e=new Set;prepare(){let e=this.model?.state.servers??[],t=e.map(l=>l.server),i=e.find(l=>l.role==="leader")?.server??t[0],o=Math.max(1,t.length-k(t.length)),s=i===void 0?0:t.indexOf(i),n=l=>l===i||e.some(({server:m,status:p})=>m===l&&p!=="up"),a=[...t.slice(s),...t.slice(0,s)];this.#e=new Set([...a.filter(n),...a.filter(l=>!n(l))].slice(0,o))}content({state:e,words:t,marked:i}){let{t:o}=t,s=e.servers.map(l=>l.server),[n,a]=this.#i(s);return d`
      <p class="hint">${i([o("ui.partition.hint")])}</p>
      <div class="split">
        ${s.map(l=>d`
            <fieldset>
              <legend>${l}</legend>
              ${this.#t(l,"A",!0)}${this.#t(l,"B",!1)}
            </fieldset>
          `)}
      </div>
      <p class="verdict">${Je("A",n,e,t)}<br />${Je("B",a,e,t)}</p>
      <footer>
        <button class="chip primary" type="submit" autofocus ?disabled=${n.length===0||a.length===0}>${o("ui.partition.do")}</button>
      </footer>
    `}submit(){let e=this.#i(this.model?.state.servers.map(t=>t.server)??[]);this.raise({kind:"command",command:{do:"partition",groups:e}})}#t(e,t,i){return d`
      <label>
        <input type="radio" name="side-${e}" value=${t} .checked=${this.#e.has(e)===i} @change=${()=>this.#o(e,i)} />
        <span>${t}</span>
      </label>
    `}#o(e,t){t!==this.#e.has(e)&&(this.#e=we(this.#e,e)),this.again()}#i(e){return[e.filter(t=>this.#e.has(t)),e.filter(t=>!this.#e.has(t))]}};function Je(r,e,t,{t:i,list:o}){if(e.length===0)return i("ui.partition.empty",{group:r});let{now:s,old:n,can:a}=be(e,t),l={group:r,servers:o(e),n:s.have,all:s.all,nOld:n?.have??0,allOld:n?.all??0};return i(n===void 0?a?"ui.partition.majority":"ui.partition.minority":a?"ui.partition.majority.joint":"ui.partition.minority.joint",l)}var V={ask:"slow",term:0};function Ue(r,e,t=!1){if(r.ask!=="slow"||Object.keys(r).length>1)return r;let i=e.at(-1);return i&&!t?{ask:"slow",operation:i.id}:V}function J(r){return oe(r)!==void 0}function Ge(r,e,{t}){let{ask:i,index:o,...s}=r;return i==="slow"?$t(e,t).filter(({question:n})=>JSON.stringify(n)!==JSON.stringify(r)):i==="read"||i==="write"||i==="behind"?[{label:t("ui.whyNot.slow"),question:{ask:"slow",...s}}]:Q.some(({question:n})=>n.ask===i)?Q.filter(({question:n})=>n.ask!==i&&!(J(e)&&n.ask==="leader")).map(({label:n,question:a})=>({label:t(n),question:a.ask==="slow"&&i!=="progress"?{...s,...V}:a})):[]}function $t({operations:r,servers:e},t){let i=s=>r.filter(({op:n})=>n==="read"==(s==="read")).slice(-1).map(({id:n})=>({label:t(`ui.whyNot.slow.${s}`),question:{ask:"slow",operation:n}})),o=e.filter(({role:s})=>s!=="leader").map(({server:s})=>({label:t("ui.whyNot.slow.catchUp",{server:s}),question:{ask:"slow",server:s}}));return[...i("write"),...i("read"),{label:t("ui.whyNot.slow.election"),question:V},...o]}var wt=6e7,kt=500;function U({from:r,actions:e=[],until:t,config:i}){if(i!==void 0)return;let o=Math.max(r-1,0),s=[{do:"pause"},r===0?{do:"rewind",at:0,actions:0}:{do:"branch",at:o}],n=a=>{for(;o<a;)o=Math.min(a,o+wt),s.push({do:"seek",at:o})};for(let{at:a,...l}of e)n(a),s.push(l);return n(t),s.length>kt?void 0:s}function G({timeBar:r,causes:e=[]}){if(r===void 0)return u;let{title:t,rows:i,without:o}=r;return d`
    <figure class="time-bar" ?data-blames=${e.length>0}>
      <figcaption>${t}</figcaption>
      <ol class="stages">
        ${i.map(s=>Xe(s,s.longest?"longest":""))}
        ${o?Xe(o,"without"):u}
      </ol>
    </figure>
  `}function Xe({label:r,time:e,start:t,share:i},o){return d`
    <li class=${o}>
      <span>${r}</span> <span>${e}</span>
      <span class="track"><i .style=${`margin-left: ${100*t}%; width: ${100*i}%`}></i></span>
    </li>
  `}var xt=["slow","loss","lossy","disorder"];function Ye(r){let e=r.flatMap(({server:i="",servers:o=[],links:s=[]})=>[i,...o,...s.flatMap(([n,a])=>[`${n}-${a}`,`${a}-${n}`])]),t=r.some(({code:i,links:o})=>xt.includes(i)&&o===void 0);for(let i of document.querySelectorAll("pg-ring .server, pg-ring .link")){let{server:o,link:s}=i.dataset;i.toggleAttribute("data-cause",e.includes(o??s??"?")||t&&s!==void 0)}}var Ze=3,St=30,Mt=60,Tt=150;function X({question:r,claims:e,timeBar:t}){return r==="slow"||t?.without!==void 0&&e.every(({remedies:i})=>i===void 0)}function et({kind:r,code:e,text:t},{summary:i,causes:o=[]}){return[i.lead,i.advice].some(s=>s?.includes(t))||r==="cause"&&o.some(s=>s.code===e)}function Rt(r,e){return r===void 0||re()?u:d`<p><a href=${ne(`/lessons/${r}`)} target="_blank">${e}</a></p>`}function Y({travel:r,past:e,shown:t}){return`${r.branch} ${e.reached(t)}`}var D=class extends h{#e=async()=>{};#t={ask:"leader"};#o;#i="asking";#n=0;#r="";#a;#d=!1;#c;#u=null;#s;connectedCallback(){document.addEventListener("keydown",({key:e,defaultPrevented:t,target:i})=>{let o=i instanceof Element&&i.closest("dialog:not(pg-why *), [popover]")!==null;e==="Escape"&&!t&&!o&&!this.isModal&&this.close()})}open(e,t){if(this.isShown)return this.prepare(e,t);this.#u=document.activeElement,this.#c=this.model?.panels,super.open(e,t),this.querySelector("header button")?.focus()}prepare({question:e={ask:"leader"},label:t},i){this.#e=i,this.#$(e,t)}draw(e){let t=e.playing&&!this.#d;this.#d=e.playing;let i=e.panels!==this.#c&&this.isShown&&matchMedia(ge).matches;this.#c=e.panels,(t||i)&&!this.isModal&&this.close(),super.draw(e),!(!this.isShown||e.playing||e.looking||this.#s||this.#r===Y(e))&&(this.#r=Y(e),clearTimeout(this.#a),this.#a=window.setTimeout(()=>{this.isShown&&!this.#s&&this.#g()},Tt))}inputs(e){return[...super.inputs(e),e.playing,e.story]}heading({words:e}){return this.#s?.status==="shown"?e.t("ui.whyNot.replay.title"):this.#o??e.first([`ui.whyNot.${this.#t.ask}`,"ui.whyNot.title"],this.#t)??""}content(e){let{t}=e.words,i=this.#i;return d`
      <div class="answer" role="status" data-code=${typeof i=="string"?i:i.code}>${this.#f(i,e)}</div>
      ${typeof i=="string"?u:[this.#y(i,e),this.#s?u:this.#v(i,e)]}
      ${this.#s?u:this.#M(e)}
      ${i==="failed"||e.playing||e.looking?d`<p>${N({label:t("ui.whyNot.again"),press:()=>{this.#g()}})}</p>`:u}
    `}drawn(){let e=this.#i,t=this.querySelector(".answer")!==null;Ye(t&&this.#s===void 0&&typeof e!="string"?e.causes??[]:[]),!this.isModal&&(document.body.toggleAttribute("data-answering",t),!t&&this.#u instanceof HTMLElement&&document.activeElement?.matches("body, pg-why *")&&this.#u.focus(),!this.isShown&&!t&&this.#i!=="asking"&&(this.#u=null))}#f(e,t){let{t:i}=t.words;if(e==="asking")return i("ui.whyNot.asking");if(e==="failed")return i(t.status!=="open"?"ui.whyNot.lost":this.#t.ask==="slow"?"ui.whyNot.slow.none":"ui.whyNot.failed");if(this.#s?.status==="shown")return this.#p(e,t);let{summary:{lead:o,rule:s="",advice:n=""}}=e,[a,l]=t.marked([s,n]);return d`
      <p class="cause">${o}</p>
      ${s===""?u:d`<p>${a}</p>`}
      ${X(e)?G(e):u}
      ${n===""?u:d`<p>${l}</p>`}
      ${Rt(e.lesson,i("ui.whyNot.lesson"))}
    `}#p({timeBar:e},{story:t,words:i}){return d`
      <p class="cause">${t?.title}</p>
      ${e?.without===void 0?u:d`<p>${i.t("ui.whyNot.replay.took",e.without)}</p>`}
    `}#l(e,t){return d`<span class="claim" data-kind=${e.kind} data-claim=${e.code}>${t.marked([e.text])} ${this.#h(e)}</span>`}#h({events:e=[],labels:t=[]}){return e.map(({seq:o,at:s},n)=>{let a=()=>{this.close(),this.raise({kind:"look",at:s,seq:o})};return d`<button class="cite" type="button" data-seq=${o} title=${this.model?.words.t("ui.whyNot.jump",{at:s})??""} @click=${a}>${t[n]}</button>`}).slice(-Ze)}#y(e,t){let{claims:i=[],causes:o=[],paused:s=!1}=this.#s?{}:e,n=i.filter(({obstacle:c,remedies:f})=>c===!0&&f!==void 0),a=i.filter(({obstacle:c,remedies:f})=>c!==!0&&f!==void 0),l=n.length>0?[]:o.flatMap(c=>this.#k(c,t)),m=s&&i.some(({obstacle:c,kind:f})=>c===!0&&f==="future"),p=c=>d`
      <li data-code=${c.code}>
        ${et(c,e)?u:this.#l(c,t)}
        <span class="row"><span class="lead">${c.lead}</span>${this.#k(c,t)}</span>
      </li>
    `;return d`
      ${n.length===0?u:d`<ol class="obstacles">${n.map(p)}</ol>`}
      ${a.length===0?u:d`<ul class="obstacles alternatives">${a.map(p)}</ul>`}
      ${m?d`<p class="hint">${t.words.t("ui.whyNot.paused")}</p>`:u}
      ${this.#m(e,t)}
      ${l.length===0?u:d`<p class="row">${l}</p>`}
    `}#v(e,t){let{t:i}=t.words,{question:o,claims:s,summary:n,reach:a}=e,l=s.filter(c=>c.remedies===void 0||et(c,e)),m=o==="leader"||o==="commit"||o==="progress",p=(e.causes??[]).flatMap(c=>this.#h(c));return d`
      ${p.length===0?u:d`<p class="culprits">${p.slice(0,Ze)}</p>`}
      <details class="evidence">
        <summary>${i("ui.whyNot.details")}</summary>
        <p class="moment hint">${i("ui.whyNot.moment",{at:Math.round(e.moment/1e3)*1e3})}</p>
        <ul>
          ${n.tested===void 0?u:d`<li>${n.tested}</li>`}
          ${l.map(c=>d`<li data-code=${c.code}>${this.#l(c,t)}</li>`)}
        </ul>
        ${X(e)?u:G(e)}
        ${m?d`<h3>${i("ui.whyNot.reach")}</h3><ul class="reach">${a.map(({text:c})=>d`<li>${c}</li>`)}</ul>`:u}
      </details>
    `}#m({replay:e,moment:t},i){let{words:{t:o},travel:{branch:s}}=i;if(e===void 0||U(e)===void 0||s===void 0||i.lesson!==void 0)return u;let n=this.#s?.status,a=[{do:"switch",branch:s},{do:"seek",at:t}],l=n==="busy"?o("ui.whyNot.replay.busy"):T({do:"branch"},i),m=()=>{l===void 0&&(this.#s?this.#S():this.#x(e,a))},p=o(n===void 0||n==="busy"?"ui.whyNot.replay":"ui.whyNot.replay.back");return d`
      <p class="row replay" data-status=${n??u}>
        <span class="hint" role="status">${l??o(`ui.whyNot.replay.${n??"what"}`)}</span>
        ${N({label:p,why:l,press:m,look:n==="shown"?"primary":""})}
      </p>
    `}async#x(e,t){this.#s={status:"busy",back:t},this.again();let i=++this.#n,o=await this.#b(U(e)??[])?"shown":"failed";i===this.#n&&(this.#s={status:o,back:t}),this.again()}async#S(){await this.#b(this.#s?.back??[])&&(this.#s=void 0),this.again()}async#b(e){this.raise({kind:"now"});for(let[t,i]of e.entries())if(t>=St&&await new Promise(o=>setTimeout(o,Mt)),!await new Promise(o=>this.raise({kind:"request",command:i,done:o})))return!1;return!0}#M({state:e,words:t}){let i=Ge(this.#t,e,t),o=typeof this.#i!="string"&&this.#t.ask!=="slow"&&X(this.#i);return i.length===0||o?u:d`<p class="row others">${i.map(({label:s,question:n})=>N({label:s,look:"plain",press:()=>this.#$(n)}))}</p>`}#$(e,t){this.#o=t,this.#t=Ue(e,this.model?.state.operations??[],this.model!==void 0&&!J(this.model.state)),this.#i="asking",this.#s=void 0,this.#w(),this.#g()}#w(){let e=this.contains(document.activeElement);this.again(),e&&!this.contains(document.activeElement)&&this.querySelector("header button")?.focus()}#k({remedies:e=[],deeds:t=[]},i){return e.map((o,s)=>this.act(t[s]??o.do,o,i,{look:s===0?"primary":""}))}async#g(){if(this.model===void 0)return;let e=++this.#n;this.#r=Y(this.model);let t=document.documentElement.lang.slice(0,2),i=xe(await this.#e(Se(this.#t,t,this.model)));e===this.#n&&(this.#i=i??"failed",this.#s=void 0,this.#w())}};var tt=S({status:b,role:b,currentTerm:$,commitIndex:$,log:C(fe),machine:he(b)},{votedFor:b}),Nt=S({server:b,differs:C(b)},{logFrom:$,a:tt,b:tt}),it=r=>!0,ot=S({branch:$,end:$},{leader:b}),Ct=S({a:ot,b:ot,servers:C(Nt)},{parts:S({seq:$,at:$},{a:it,b:it})});function st(r){let e=me(r,Ct);if(e===void 0)return;let{parts:t,...i}=e;return t===void 0?i:{...i,parts:{seq:t.seq,at:t.at,a:z(t.a),b:z(t.b)}}}var M=["a","b"],Ot=80,Et=2e4;async function nt(r,e,t){let i=Math.max(0,(r.parts?.seq??1)-1-Ot),{past:o,branch:s}=e,n=(s===r.a.branch||s===r.b.branch)&&o.firstSeq-1<=i&&i<=o.lastSeq,[a,l]=await Promise.all(M.map(async m=>{let p=`events?branch=${r[m].branch}`,c=n?{seq:i,state:o.stateAfter(i)}:await $e(t);return c&&Ft(c.state,c.seq,await t(`${p}&after=${c.seq}`),Math.max(i,c.seq))}));return a===void 0||l===void 0?void 0:{a,b:l}}function Ft(r,e,t,i=e){let o=ye(t??"");if(r===void 0||o===void 0||t===void 0)return;let s=o.slice(0,i-e).reduce(ue,r),n=new _e(s,i);for(let a of o.slice(i-e,i-e+Et))n.add(a);return n}function rt({parts:r,a:e,b:t}){let i=Math.max(e.end,t.end),o=r?.at??0,s=Math.max(2e4,Math.min(9e5,(i-o)*1.15));return{start:Math.max(0,o-s*.12),span:s}}var qt=pe("status","role","currentTerm","votedFor","commitIndex","log","machine");function at({servers:r}){return r.flatMap(({server:e,differs:t,logFrom:i,a:o,b:s})=>t.flatMap(n=>qt(n)||n==="server"?[{server:e,field:n,logFrom:i,a:o,b:s}]:[]))}var I=class extends h{called="ui.compare.title";#e=async()=>{};#t={a:0,b:0};#o="loading";#i={start:0,span:1,follows:!1};#n=0;#r;#a=new ResizeObserver(()=>this.#m());prepare(e,t){this.#e=t;let{branch:i=1}=this.model?.travel??{},o=this.#d(this.model),s=o.find(({id:a})=>a===i)?.parent,n=o.find(({id:a})=>a===s)??o.filter(({id:a})=>a!==i).at(-1);this.#t={a:Math.min(i,n?.id??i),b:Math.max(i,n?.id??i)},this.#u()}content(e){let{words:t}=e,{t:i}=t,o=this.#o,s=this.#d(e).map(({id:a})=>a),n=(a,l)=>this.pick(a,l,s,this.#t[a],m=>this.#p(m),m=>this.#c(a,m));return d`
      <div class="fields">${n("a",i("ui.compare.a"))}${n("b",i("ui.compare.b"))}</div>
      <div role="status">${o==="loading"?i("ui.compare.loading"):o==="failed"?i("ui.compare.failed"):u}</div>
      ${typeof o=="string"?u:this.#s(o,t)}
    `}drawn(){this.#a.disconnect();for(let e of this.querySelectorAll(".diagram"))this.#a.observe(e);this.#m()}#d(e){return Te(e?.travel.branches??[],e?.travel.branch)}#c(e,t){let i=e==="a"?"b":"a",o=t===this.#t[i]?{[i]:this.#t[e]}:{};this.#t={...this.#t,...o,[e]:t},this.#u()}async#u(){let e=++this.#n,{past:t,travel:i}=this.model??{};this.#o="loading",this.again();let o=st(await this.#e(`compare?a=${this.#t.a}&b=${this.#t.b}`)??""),s=o?.parts===void 0||t===void 0?void 0:await nt(o,{past:t,branch:i?.branch},this.#e);e===this.#n&&(this.#o=o===void 0?"failed":{compared:o,charts:s},o!==void 0&&(this.#i={...rt(o),follows:!1}),this.again())}#s({compared:e,charts:t},i){let{t:o}=i,{parts:s}=e;if(s===void 0)return d`<p>${o("ui.compare.same")}</p>`;let n=a=>{let l=s[a],m=l===void 0?o("ui.compare.ended"):ve(l,i)?.text??l.kind;return d`<li>${o("ui.compare.side",{id:e[a].branch,what:m})}</li>`};return d`
      ${t===void 0?u:this.#f(e,i)}
      <p><b>${o("ui.compare.parts",{at:s.at})}</b></p>
      <ul>${M.map(n)}</ul>
      ${jt(e,i,this.model?.lesson===void 0)}
    `}#f(e,{t}){let i=o=>this.#l({kind:"zoom",factor:o,about:this.#i.start+this.#i.span/2});return d`
      <div class="zoom">
        ${x(le,t("ui.compare.earlier"),()=>this.#l({kind:"pan",share:-.4}))}
        ${x(ae,t("ui.compare.later"),()=>this.#l({kind:"pan",share:.4}))}
        ${x(Ne,t("ui.spacetime.zoomOut"),()=>i(1.6))}
        ${x(Re,t("ui.spacetime.zoomIn"),()=>i(1/1.6))}
        ${x(Ce,t("ui.spacetime.fit"),()=>this.#l({kind:"fit"}))}
      </div>
      <div class="beside">
        ${M.map(o=>d`
            <figure>
              <figcaption>${this.#p(e[o].branch)}</figcaption>
              <div class="diagram" data-side=${o}
                @pointerdown=${s=>this.#h(s)} @pointermove=${s=>this.#y(s)}
                @pointerup=${()=>this.#r=void 0} @pointercancel=${()=>this.#r=void 0}
                @wheel=${{handleEvent:s=>this.#v(s),passive:!1}}
              ><canvas aria-hidden="true"></canvas></div>
            </figure>
          `)}
      </div>
    `}#p(e){let t=this.#d(this.model).find(i=>i.id===e);return t===void 0||this.model===void 0?String(e):`${e} · ${ke(t,this.model.words)}`}#l(e){if(typeof this.#o=="string")return;let{parts:t,a:i,b:o}=this.#o.compared;this.#i=Oe(this.#i,e,{first:t?.at??0,last:Math.max(i.end,o.end)}),this.#m()}#h(e){e.currentTarget instanceof Element&&e.currentTarget.setPointerCapture(e.pointerId),this.#r=e.clientX}#y({clientX:e,currentTarget:t}){this.#r===void 0||!(t instanceof Element)||(this.#l({kind:"pan",share:(this.#r-e)/Math.max(1,t.clientWidth-w)}),this.#r=e)}#v(e){if(!e.ctrlKey||!(e.currentTarget instanceof Element))return;e.preventDefault();let{left:t,width:i}=e.currentTarget.getBoundingClientRect(),o=Fe(this.#i,w,Math.max(1,i-w),e.clientX-t);this.#l({kind:"zoom",factor:2**(Math.max(-240,Math.min(240,e.deltaY))/120),about:o})}#m(){let e=this.#o;if(typeof e=="string"||e.charts===void 0||this.model===void 0)return;let t=Le(this);for(let i of this.querySelectorAll(".diagram")){let o=i.dataset.side==="b"?"b":"a",s=e.charts[o],n={width:i.clientWidth,height:Math.max(140,je(s))},a=i.querySelector("canvas"),l=a===null||n.width===0?null:De(a,n);if(l===null)continue;Pe(l,Ae(s,this.#i,n,"context",e.compared[o].end),t.palette,t.fonts,Ie(this.model.words));let m=Ee(this.#i,w,n.width-w,e.compared.parts?.at??0);m<w||(l.fillStyle=t.palette.accent,l.fillRect(m-1,4,2,n.height-qe-4),l.fill(new Path2D(`M${m-6} 2h12l-6 9z`)))}}};function jt(r,e,t){let{t:i}=e,o=at(r);return d`<details ?open=${t}>
    <summary><h3>${i("ui.compare.differs")}</h3></summary>
    ${o.length===0?d`<p>${i("ui.compare.nothing")}</p>`:d`
          <table class="differs">
            <thead><tr><th scope="col">${i("ui.server")}</th><th scope="col">${i("ui.compare.what")}</th>
              ${M.map(s=>d`<th scope="col">${i("ui.compare.on",{id:r[s].branch})}</th>`)}</tr></thead>
            <tbody>${o.map(s=>d`
              <tr><th scope="row">${s.server}</th><td>${s.field==="log"?i("ui.compare.logFrom",{index:s.logFrom??1}):s.field}</td>
                ${M.map(n=>d`<td>${At(s,s[n],e)}</td>`)}</tr>
            `)}</tbody>
          </table>
        `}
  </details>`}var lt=12;function At({field:r},e,t){let i=t.t("ui.none");if(e===void 0||r==="server")return e===void 0?i:e.status;switch(r){case"status":return t.first([e.status==="up"?"ui.status.up":`ui.status.${e.status}`],{})??e.status;case"role":return t.first([`role.${e.role}`],{})??e.role;case"log":{let o=e.log.slice(0,lt).map(s=>ce(s,t)).join(", ");return e.log.length===0?i:e.log.length>lt?`${o}, …`:o}case"machine":return Object.entries(e.machine).map(([o,s])=>`${o}=${s}`).join(", ")||i;default:return String(e[r]??i)}}var Pt={client:F,compare:I,links:q,members:j,network:A,options:P,partition:L,why:D};for(let[r,e]of Object.entries(Pt))customElements.define(`pg-${r}`,e),document.querySelector(`pg-${r}`)===null&&document.body.append(document.createElement(`pg-${r}`));
