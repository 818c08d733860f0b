import{a as ke}from"./chunk-33LIVZDZ.js";import{b as we}from"./chunk-VN4Y4ZFN.js";import{A as De,a as xe,c as Se,f as Ne,g as Ce,h as Oe,i as w,k as Ee,l as Fe,m as qe,n as je,v as Ae,x as Pe,y as Le}from"./chunk-XTIVSQUT.js";import{d as Me,e as Te,f as Re}from"./chunk-QWFZSRKY.js";import{a as y,b as O}from"./chunk-RKSM7AS7.js";import{a as be,b as $e}from"./chunk-5TQHMTGE.js";import{h as ve,l as h,m as ge}from"./chunk-QZP7MIUR.js";import{d as Q}from"./chunk-YN4SN6RR.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import{Aa as $,Ba as ae,Ca as C,Ea as le,Fa as x,I as W,K as T,Ma as de,Na as ce,Qb as ue,Y as ie,_ as se,a as d,d as m,da as R,ea as k,gc as me,j as M,l as Z,lc as pe,m as g,n as ee,na as N,nc as z,o as te,oc as he,pa as re,sc as fe,v as oe,xa as ne,xc as ye,ya as b}from"./chunk-TRNE6L43.js";import"./chunk-7GLM7VCO.js";var _e=["write","cas","delete","read","workload"];var E=["linearizable","lease","stale"];function We(a,e){let t=e("to")===""?{}:{to:e("to")},o=e("key");switch(a){case"write":return{do:"write",key:o,value:e("value"),...t};case"cas":return{do:"cas",key:o,expect:e("expect"),value:e("value"),...t};case"delete":return{do:"delete",key:o,...t};case"read":return{do:"read",key:o,level:Ie(e("level")),...t};case"workload":return{do:"workload",clients:Math.round(Number(e("clients"))),rate:Number(e("rate")),reads:Number(e("reads"))/100,level:Ie(e("level")),keys:Math.round(Number(e("keys")))}}}function Ie(a){return E.find(e=>e===a)??"linearizable"}var F=class extends h{called="ui.client.title";#e="write";#t="";#o="x";#i=1;prepare({server:e=""}){this.#e="write",this.#t=e;let t=this.model?.state.operations.at(-1);this.#o=t?.key??"x";let o=Number(t?.value??0);this.#i=Number.isSafeInteger(o)?o+1:1}content(e){let{t}=e.words;return d`
      <div class="choice" role="radiogroup" aria-label=${t("ui.client.what")}>
        ${_e.map(o=>d`<label><input type="radio" name="doing" .checked=${o===this.#e} @change=${()=>this.#l(o)} /><span>${t(`ui.client.${o}`)}</span></label>`)}
      </div>
      ${this.#e==="workload"?this.#n(e):this.#r(e)}
    `}#r(e){let{t}=e.words,o=this.#e,i=e.state.servers.map(({server:r})=>r),s=T({do:"write",key:"x",value:""},e);return d`
      <p class="hint">${e.marked([t(o==="read"?"ui.client.read.hint":"ui.write.hint")])}</p>
      <div class="fields">
        <label>${t("ui.write.key")}<input name="key" required maxlength=${32} value=${this.#o} spellcheck="false" /></label>
        ${o==="cas"?d`<label>${t("ui.client.expect")}<input name="expect" maxlength=${64} spellcheck="false" /></label>`:m}
        ${o==="write"||o==="cas"?d`<label>${t("ui.write.value")}<input name="value" data-first autofocus maxlength=${64} value=${this.#i} spellcheck="false" /></label>`:m}
        ${this.pick("to",t("ui.write.to"),["",...i],this.#t,r=>r||t("ui.write.anyServer"),r=>this.#t=r)}
      </div>
      ${o==="read"?d`<div class="fields">${this.#a("linearizable",e)}</div>`:m}
      ${s===void 0?m:d`<p class="reason">${s}</p>`}
      <footer><button class="chip primary" type="submit" aria-disabled=${s===void 0?m:"true"}>${t(o==="write"?"ui.write.do":`ui.client.${o}`)}</button></footer>
    `}#n(e){let{state:t,words:o}=e,{t:i}=o,s=t.servers.map(({server:l})=>l),r=t.workload??{clients:3,rate:5,reads:.5,level:"linearizable",keys:3};return d`
      <p class="hint">${e.marked([i("ui.client.workload.hint")])}</p>
      ${t.workload===void 0?m:d`<p class="verdict">${we(t.workload,o)}</p>`}
      <div class="fields">
        ${y("clients",i("ui.client.clients"),r.clients,1,9,"1")}${y("rate",i("ui.client.rate"),r.rate,.001,1e3)}
        ${y("keys",i("ui.client.keys"),r.keys,1,26,"1")}${y("reads",i("ui.client.reads"),Number((r.reads*100).toPrecision(6)),0,100)}
      </div>
      <div class="fields">${this.#a(r.level,e)}</div>
      <footer>
        ${this.act(i("ui.client.stop"),{do:"workload",clients:0},e)}
        <button class="chip primary" type="submit">${t.workload===void 0?i("ui.client.start"):i("ui.client.change")}</button>
      </footer>
      <div class="fields aside">
        ${this.pick("contact",i("ui.client.contact"),t.contact===void 0?["",...s]:s,t.contact??"",l=>l||i("ui.write.anyServer"))}
        <button class="chip" type="button" @click=${()=>this.#c()}>${i("ui.client.turn")}</button>
      </div>
    `}#a(e,{state:t,words:{t:o}}){let i=E.find(s=>s===e)??"linearizable";return this.pick("level",o("ui.client.level"),E,i,s=>o(s==="lease"&&!t.options.leaderLease?"ui.client.leaseOff":`ui.client.${s}`))}#l(e){this.#e=e,this.again()}#c(){let e=this.querySelector("[name=contact]")?.value??"";e!==""&&this.do({do:"to",server:e})}submit(e){return this.do(We(this.#e,t=>O(e,t)))}};var q=class extends h{connectedCallback(){this.addEventListener("keydown",e=>this.#t(e))}heading({selected:e,words:t}){return t.t("ui.links.title",{server:e})}content(e){let{state:t,selected:o,words:i}=e,s=t.servers.map(r=>r.server).filter(r=>r!==o);return d`
      <p class="hint keyboard">${i.t("ui.links.hint")}</p>
      <ul class="links-of">
        ${s.map((r,l)=>this.#e(o,r,l===0,e))}
      </ul>
    `}#e(e,t,o,i){let{words:s}=i,{t:r}=s,l=W(i.state.cuts,e,t),n={from:e,to:t},u={from:t,to:e};return d`
      <li data-link-to=${t}>
        <kbd aria-hidden="true">${t.slice(1)}</kbd>
        <span class="ends">${e} – ${t}</span><span class="hint">${ke(i.state,e,t,s)}</span>
        <span class="row">
          ${this.act(r("ui.links.cut"),{do:"cut",...n,both:!0},i,{first:o&&l!=="both"})}
          ${this.act(r("ui.links.cutOneWay",n),{do:"cut",...n},i)}
          ${this.act(r("ui.links.cutOneWay",u),{do:"cut",...u},i)}
          ${this.act(r("ui.links.heal"),{do:"heal",...n},i,{first:o&&l==="both"})}
        </span>
      </li>
    `}do(e){let t=super.do(e);return t&&this.close(),t}#t(e){let{model:t}=this;if(t===void 0||!/^[1-9]$/.test(e.key))return;let o=t.selected,i=`S${e.key}`;if(i===o||!t.state.servers.some(r=>r.server===i))return;e.preventDefault();let s=W(t.state.cuts,o,i)==="open";this.do(s?{do:"cut",from:o,to:i,both:!0}:{do:"heal",from:o,to:i})}};function Qe(a,{servers:e}){let t=e.find(s=>s.server===a),[o,i]=[1/0,0];for(let s of e){let r=re(s,t,0,1/0)??(t===void 0?0:N(t))+1;r>N(s)||(o=Math.min(o,r),i=Math.max(i,N(s)))}return i===0?void 0:{from:o,to:i}}var pt=9,j=class extends h{called="ui.members.title";#e=new Set;#t;#o;prepare(){this.#t=this.#o=void 0}inputs(e){return[...super.inputs(e),e.playing]}content(e){let{state:t,words:o}=e,{t:i}=o,s=M(t);s.index!==this.#t&&(this.#t=s.index,this.#e=new Set(s.voters));let r=t.servers.map(({server:n})=>n),l=r.length<pt?[`S${r.length+1}`]:[];return d`
      <div class="verdict">${this.#n(s,e)}</div>
      ${s.index>0&&!s.committed&&!e.playing?this.act(i("ui.members.play"),{do:"play"},e,{look:"primary"}):m}
      <ul class="members" aria-label=${i("ui.members.list")}>
        ${[...r,...l].map(n=>this.#a(n,r.includes(n),s,e))}
      </ul>
      <h3>${i("ui.members.replace")}</h3>
      <p class="hint">${e.marked([i("ui.members.replace.hint")])}</p>
      ${this.ticks(i("ui.members.replace"),e,this.#e,n=>this.#e=n)}
      <div class="row">
        ${this.act(i("ui.members.replace.do"),{do:"joint",servers:r.filter(n=>this.#e.has(n))},e)}
        ${this.act(i("ui.members.leaveJoint"),{do:"leaveJoint"},e)}
      </div>
      <h3>${i("ui.members.force")}</h3>
      <p class="hint">${e.marked([i("ui.members.force.hint")])}</p>
      <div class="row" role="group" aria-label=${i("ui.members.force")}>
        ${r.map(n=>d`<button class="chip small" type="button" aria-pressed=${n===this.#o} @click=${()=>this.#r(n)}>${n}</button>`)}
      </div>
      ${this.#i(e)}
    `}#i(e){let{t}=e.words,o=this.#o;if(o===void 0)return m;let i=Qe(o,e.state);return d`
      <p class="price" role="status">${i===void 0?t("ui.members.force.all",{server:o}):t("ui.members.force.loses",{server:o,...i})}</p>
      <div class="row">${this.act(t("ui.members.force.do",{server:o}),{do:"force",server:o,lose:!0},e)}</div>
    `}#r(e){this.#o=e,this.again()}#n(e,{words:t,marked:o}){let{t:i,list:s}=t,{voters:r,votersOutgoing:l=[],index:n,committed:u}=e,p=[...e.learners??[],...e.learnersNext??[]],c=ee(e)?i("ui.members.joint",{old:s(l),neededOld:g(l.length),new:s(r),neededNew:g(r.length)}):i("ui.members.voters",{voters:s(r),needed:g(r.length),n:r.length}),f=n===0?i("ui.members.first"):u?i("ui.members.committed",{index:n}):i("ui.members.uncommitted",{index:n}),v=[c,...p.length===0?[]:[i("ui.members.learners",{learners:s(p)})],f];return o(v).map(_=>d`<p>${_}</p>`)}#a(e,t,o,i){let{state:s,words:r}=i,{t:l}=r,n=te(o,e),u=(p,c)=>this.act(p,c,i,{name:l("ui.members.act",{server:e,what:p})});return d`
      <li data-member=${e} data-membership=${t?n:"new"}>
        <b>${e}</b>
        <span class="hint">${l(t?`ui.members.${n}`:"ui.members.new")}${Z(s)?.server===e?d` · ${l("ui.members.leads")}`:m}</span>
        <span class="row">
          ${n==="outside"?d`${u(l("ui.members.add"),{do:"addServer",server:e})}${u(l("ui.members.addLearner"),{do:"addServer",server:e,learner:!0})}`:d`
                ${n==="learner"?u(l("ui.members.promote"),{do:"promote",server:e}):u(l("ui.members.transfer"),{do:"transfer",to:e})}
                ${n==="voter"?u(l("ui.members.demote"),{do:"demote",server:e}):m}
                ${u(l("ui.members.remove"),{do:"removeServer",server:e})}
              `}
        </span>
      </li>
    `}};var ht=.1,Be=36e5,A=class extends h{#e;prepare({link:e}){this.#e=e}heading({words:{t:e}}){return this.#e===void 0?e("ui.network.title"):e("ui.network.ofLink",this.#e)}content(e){let{state:t,words:{t:o}}=e,i=this.#e,{latency:s,jitter:r,loss:l,duplicate:n,reorder:u}=ft(i,t);return d`
      <p class="hint">${o(i===void 0?"ui.network.hint":"ui.network.hintLink")}</p>
      <div class="fields">
        ${y("latency",o("ui.network.latency"),s/1e3,ht,Be,"any",!0)}
        ${y("jitter",o("ui.network.jitter"),r/1e3,0,Be)}
        ${Object.entries({loss:l,duplicate:n,reorder:u}).map(([p,c])=>y(p,o(`ui.network.${p}`),Number((c*100).toPrecision(6)),0,100))}
      </div>
      <footer>
        ${i===void 0?m:this.act(o("ui.network.follow"),{do:"network",...i},e,{look:"",press:()=>this.do({do:"network",...i})&&this.close()})}
        <button class="chip primary" type="submit">${o("ui.network.do")}</button>
      </footer>
    `}submit(e){let t=o=>Number(O(e,o));this.raise({kind:"command",command:{do:"network",...this.#e,latency:Math.round(t("latency")*1e3),jitter:Math.round(t("jitter")*1e3),loss:t("loss")/100,duplicate:t("duplicate")/100,reorder:t("reorder")/100}})}};function ft(a,{network:e,links:t}){return{...e,...t.find(({from:o,to:i})=>o===a?.from&&i===a.to)}}var yt=["preVote","checkQuorum","leaderLease","emptyHeartbeats","manualLeave"],H={clockDrift:999999,snapshotEvery:1e6,snapshotChunk:1048576,maxBatch:1024,maxInFlight:1024};function V(a,{options:e,electionTimeout:t,heartbeat:o,servers:i}){let{electionTimeout:s=t,heartbeat:r=o,...l}=i.find(n=>n.server===a)?.options??{};return{options:{...e,...l},electionTimeout:s,heartbeat:r}}function He(a,e,t){let{options:o,electionTimeout:i,heartbeat:s}=V(t,e),r={waitForDisk:!1,...o},l={...r,waitForDisk:a.get("waitForDisk")!==null,...e.algorithm===void 0?Object.fromEntries(yt.map(v=>[v,a.get(v)!==null])):{},...Object.fromEntries(Object.keys(H).flatMap(v=>a.get(v)===null?[]:[[v,Math.round(Number(a.get(v)))]]))},n=Object.entries(l).filter(([v,_])=>_!==r[v]),[u,p,c]=[B(a,"low"),B(a,"high"),B(a,"heartbeat")],f={do:"configure",...Object.fromEntries(n),...u===i[0]&&p===i[1]?{}:{electionTimeout:[u,p]},...c===s?{}:{heartbeat:c}};if(Object.keys(f).length!==1)return t===void 0?f:{...f,server:t}}function B(a,e){return Math.round(Number(a.get(e))*1e3)}var P=class extends h{#e=new Set;#t;prepare({server:e}){this.#e=new Set,this.#t=e}heading({words:e}){return this.#t===void 0?e.t("ui.options.title"):e.t("ui.menu.options",{server:this.#t})}content(e){let{t}=e.words,{options:o,electionTimeout:[i,s],heartbeat:r}=V(this.#t,e.state),l=e.state.algorithm!==void 0,n=(c,f=!1)=>d`
      <label class="switch"><input type="checkbox" name=${c} ?checked=${o[c]} ?disabled=${f} />${t(`ui.options.${c}`)}</label>
    `,u=c=>y(c,t(`ui.options.${c}`),o[c],0,H[c],"1"),p=(c,f)=>y(c,t(`ui.options.${c}`),f/1e3,1,36e5,"any",c==="low");return d`
      <div class="fields" @input=${()=>this.#i()}>
        ${p("low",i)}${p("high",s)}${p("heartbeat",r)}
      </div>
      ${this.#t===void 0?this.#o(e):d`<p class="hint">${t("ui.options.hintOne")}</p>`}
      ${l?d`<div class="fields long">${u("maxInFlight")}</div>`:d`
      <h3>${t("ui.options.elections")}</h3>
      <div class="flags" @change=${()=>this.again()}>
        ${n("preVote")}${n("checkQuorum")}${n("leaderLease",!this.#r("checkQuorum",o.checkQuorum))}
        ${this.#r("checkQuorum",o.checkQuorum)?m:d`<p class="hint">${t("refusal.leaseAlone")}</p>`}
      </div>
      <div class="fields long">${u("clockDrift")}</div>
      <h3>${t("ui.options.replication")}</h3>
      <div class="flags">${n("emptyHeartbeats")}${n("manualLeave")}</div>
      <div class="fields long">
        ${u("maxBatch")}${u("maxInFlight")}${u("snapshotEvery")}${u("snapshotChunk")}
      </div>`}
      <div class="flags">${n("waitForDisk")}</div>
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
    `}submit(e){let t=this.model===void 0?void 0:He(e,this.model.state,this.#t);t!==void 0&&this.raise({kind:"command",command:t})}#i(){let e=this.querySelector("[name=low]"),t=this.querySelector("[name=high]"),o=Number(t?.value)<Number(e?.value);t?.setCustomValidity(o?this.model?.words.t("ui.options.order")??"":"")}#r(e,t){return this.querySelector(`[name=${e}]`)?.checked??t}};function Ve(a,e){let{voters:t,votersOutgoing:o=[]}=M(e),i=e.servers.filter(({server:n,status:u})=>u==="up"&&a.includes(n)).map(({server:n})=>n),s=n=>({have:n.filter(u=>i.includes(u)).length,all:n.length}),[r,l]=[s(t),o.length===0?void 0:s(o)];return{now:r,old:l,can:[r,l??r].every(({have:n,all:u})=>n>=g(u))}}var L=class extends h{called="ui.partition.title";#e=new Set;prepare(){let e=this.model?.state.servers??[],t=e.map(n=>n.server),o=e.find(n=>n.role==="leader")?.server??t[0],i=Math.max(1,t.length-g(t.length)),s=o===void 0?0:t.indexOf(o),r=n=>n===o||e.some(({server:u,status:p})=>u===n&&p!=="up"),l=[...t.slice(s),...t.slice(0,s)];this.#e=new Set([...l.filter(r),...l.filter(n=>!r(n))].slice(0,i))}content({state:e,words:t,marked:o}){let{t:i}=t,s=e.servers.map(n=>n.server),[r,l]=this.#i(s);return d`
      <p class="hint">${o([i("ui.partition.hint")])}</p>
      <div class="split">
        ${s.map(n=>d`
            <fieldset>
              <legend>${n}</legend>
              ${this.#t(n,"A",!0)}${this.#t(n,"B",!1)}
            </fieldset>
          `)}
      </div>
      <p class="verdict">${Ke("A",r,e,t)}<br />${Ke("B",l,e,t)}</p>
      <footer>
        <button class="chip primary" type="submit" autofocus ?disabled=${r.length===0||l.length===0}>${i("ui.partition.do")}</button>
      </footer>
    `}submit(){let e=this.#i(this.model?.state.servers.map(t=>t.server)??[]);this.raise({kind:"command",command:{do:"partition",groups:e}})}#t(e,t,o){return d`
      <label>
        <input type="radio" name="side-${e}" value=${t} .checked=${this.#e.has(e)===o} @change=${()=>this.#o(e,o)} />
        <span>${t}</span>
      </label>
    `}#o(e,t){t!==this.#e.has(e)&&(this.#e=ge(this.#e,e)),this.again()}#i(e){return[e.filter(t=>this.#e.has(t)),e.filter(t=>!this.#e.has(t))]}};function Ke(a,e,t,{t:o,list:i}){if(e.length===0)return o("ui.partition.empty",{group:a});let{now:s,old:r,can:l}=Ve(e,t),n={group:a,servers:i(e),n:s.have,all:s.all,nOld:r?.have??0,allOld:r?.all??0};return o(r===void 0?l?"ui.partition.majority":"ui.partition.minority":l?"ui.partition.majority.joint":"ui.partition.minority.joint",n)}var K={ask:"slow",term:0};function Je(a,e,t=!1){if(a.ask!=="slow"||Object.keys(a).length>1)return a;let o=e.at(-1);return o&&!t?{ask:"slow",operation:o.id}:K}function J(a){return oe(a)!==void 0}function Ue(a,e,{t}){let{ask:o,index:i,...s}=a;return o==="slow"?bt(e,t).filter(({question:r})=>JSON.stringify(r)!==JSON.stringify(a)):o==="read"||o==="write"||o==="behind"?[{label:t("ui.whyNot.slow"),question:{ask:"slow",...s}}]:Q.some(({question:r})=>r.ask===o)?Q.filter(({question:r})=>r.ask!==o&&!(J(e)&&r.ask==="leader")).map(({label:r,question:l})=>({label:t(r),question:l.ask==="slow"&&o!=="progress"?{...s,...K}:l})):[]}function bt({operations:a,servers:e},t){let o=s=>a.filter(({op:r})=>r==="read"==(s==="read")).slice(-1).map(({id:r})=>({label:t(`ui.whyNot.slow.${s}`),question:{ask:"slow",operation:r}})),i=e.filter(({role:s})=>s!=="leader").map(({server:s})=>({label:t("ui.whyNot.slow.catchUp",{server:s}),question:{ask:"slow",server:s}}));return[...o("write"),...o("read"),{label:t("ui.whyNot.slow.election"),question:K},...i]}var $t=6e7,wt=500;function U({from:a,actions:e=[],until:t,config:o}){if(o!==void 0)return;let i=Math.max(a-1,0),s=[{do:"pause"},a===0?{do:"rewind",at:0,actions:0}:{do:"branch",at:i}],r=l=>{for(;i<l;)i=Math.min(l,i+$t),s.push({do:"seek",at:i})};for(let{at:l,...n}of e)r(l),s.push(n);return r(t),s.length>wt?void 0:s}function G({timeBar:a,causes:e=[]}){if(a===void 0)return m;let{title:t,rows:o,without:i}=a;return d`
    <figure class="time-bar" ?data-blames=${e.length>0}>
      <figcaption>${t}</figcaption>
      <ol class="stages">
        ${o.map(s=>Ge(s,s.longest?"longest":""))}
        ${i?Ge(i,"without"):m}
      </ol>
    </figure>
  `}function Ge({label:a,time:e,start:t,share:o},i){return d`
    <li class=${i}>
      <span>${a}</span> <span>${e}</span>
      <span class="track"><i .style=${`margin-left: ${100*t}%; width: ${100*o}%`}></i></span>
    </li>
  `}var kt=["slow","loss","lossy","disorder"];function Xe(a){let e=a.flatMap(({server:o="",servers:i=[],links:s=[]})=>[o,...i,...s.flatMap(([r,l])=>[`${r}-${l}`,`${l}-${r}`])]),t=a.some(({code:o,links:i})=>kt.includes(o)&&i===void 0);for(let o of document.querySelectorAll("pg-ring .server, pg-ring .link")){let{server:i,link:s}=o.dataset;o.toggleAttribute("data-cause",e.includes(i??s??"?")||t&&s!==void 0)}}var Ye=3,xt=30,St=60,Mt=150;function X({question:a,claims:e,timeBar:t}){return a==="slow"||t?.without!==void 0&&e.every(({remedies:o})=>o===void 0)}function Ze({kind:a,code:e,text:t},{summary:o,causes:i=[]}){return[o.lead,o.advice].some(s=>s?.includes(t))||a==="cause"&&i.some(s=>s.code===e)}function Tt(a,e){return a===void 0||se()?m:d`<p><a href=${ie(`/lessons/${a}`)} target="_blank">${e}</a></p>`}function Y({travel:a,past:e,shown:t}){return`${a.branch} ${e.reached(t)}`}var D=class extends h{#e=async()=>{};#t={ask:"leader"};#o="asking";#i=0;#r="";#n;#a=!1;#l;#c=null;#s;connectedCallback(){document.addEventListener("keydown",({key:e,defaultPrevented:t,target:o})=>{let i=o instanceof Element&&o.closest("dialog:not(pg-why *), [popover]")!==null;e==="Escape"&&!t&&!i&&!this.isModal&&this.close()})}open(e,t){if(this.isShown)return this.prepare(e,t);this.#c=document.activeElement,this.#l=this.model?.panels,super.open(e,t),this.querySelector("header button")?.focus()}prepare({question:e={ask:"leader"}},t){this.#e=t,this.#$(e)}draw(e){let t=e.playing&&!this.#a;this.#a=e.playing;let o=e.panels!==this.#l&&this.isShown&&matchMedia(ye).matches;this.#l=e.panels,(t||o)&&!this.isModal&&this.close(),super.draw(e),!(!this.isShown||e.playing||e.looking||this.#s||this.#r===Y(e))&&(this.#r=Y(e),clearTimeout(this.#n),this.#n=window.setTimeout(()=>{this.isShown&&!this.#s&&this.#g()},Mt))}inputs(e){return[...super.inputs(e),e.playing,e.story]}heading({words:e}){return this.#s?.status==="shown"?e.t("ui.whyNot.replay.title"):e.first([`ui.whyNot.${this.#t.ask}`,"ui.whyNot.title"],this.#t)??""}content(e){let{t}=e.words,o=this.#o;return d`
      <div class="answer" role="status" data-code=${typeof o=="string"?o:o.code}>${this.#p(o,e)}</div>
      ${typeof o=="string"?m:[this.#f(o,e),this.#s?m:this.#y(o,e)]}
      ${this.#s?m:this.#S(e)}
      ${o==="failed"||e.playing||e.looking?d`<p>${R({label:t("ui.whyNot.again"),press:()=>{this.#g()}})}</p>`:m}
    `}drawn(){let e=this.#o,t=this.querySelector(".answer")!==null;Xe(t&&this.#s===void 0&&typeof e!="string"?e.causes??[]:[]),!this.isModal&&(document.body.toggleAttribute("data-answering",t),!t&&this.#c instanceof HTMLElement&&document.activeElement?.matches("body, pg-why *")&&this.#c.focus(),!this.isShown&&!t&&this.#o!=="asking"&&(this.#c=null))}#p(e,t){let{t:o}=t.words;if(e==="asking")return o("ui.whyNot.asking");if(e==="failed")return o(t.status!=="open"?"ui.whyNot.lost":this.#t.ask==="slow"?"ui.whyNot.slow.none":"ui.whyNot.failed");if(this.#s?.status==="shown")return this.#h(e,t);let{summary:{lead:i,rule:s="",advice:r=""}}=e,[l,n]=t.marked([s,r]);return d`
      <p class="cause">${i}</p>
      ${s===""?m:d`<p>${l}</p>`}
      ${X(e)?G(e):m}
      ${r===""?m:d`<p>${n}</p>`}
      ${Tt(e.lesson,o("ui.whyNot.lesson"))}
    `}#h({timeBar:e},{story:t,words:o}){return d`
      <p class="cause">${t?.title}</p>
      ${e?.without===void 0?m:d`<p>${o.t("ui.whyNot.replay.took",e.without)}</p>`}
    `}#u(e,t){return d`<span class="claim" data-kind=${e.kind} data-claim=${e.code}>${t.marked([e.text])} ${this.#d(e)}</span>`}#d({events:e=[],labels:t=[]}){return e.map(({seq:i,at:s},r)=>{let l=()=>{this.close(),this.raise({kind:"look",at:s,seq:i})};return d`<button class="cite" type="button" data-seq=${i} title=${this.model?.words.t("ui.whyNot.jump",{at:s})??""} @click=${l}>${t[r]}</button>`}).slice(-Ye)}#f(e,t){let{claims:o=[],causes:i=[],paused:s=!1}=this.#s?{}:e,r=o.filter(({obstacle:c,remedies:f})=>c===!0&&f!==void 0),l=o.filter(({obstacle:c,remedies:f})=>c!==!0&&f!==void 0),n=r.length>0?[]:i.flatMap(c=>this.#k(c,t)),u=s&&o.some(({obstacle:c,kind:f})=>c===!0&&f==="future"),p=c=>d`
      <li data-code=${c.code}>
        ${Ze(c,e)?m:this.#u(c,t)}
        <span class="row"><span class="lead">${c.lead}</span>${this.#k(c,t)}</span>
      </li>
    `;return d`
      ${r.length===0?m:d`<ol class="obstacles">${r.map(p)}</ol>`}
      ${l.length===0?m:d`<ul class="obstacles alternatives">${l.map(p)}</ul>`}
      ${u?d`<p class="hint">${t.words.t("ui.whyNot.paused")}</p>`:m}
      ${this.#v(e,t)}
      ${n.length===0?m:d`<p class="row">${n}</p>`}
    `}#y(e,t){let{t:o}=t.words,{question:i,claims:s,summary:r,reach:l}=e,n=s.filter(c=>c.remedies===void 0||Ze(c,e)),u=i==="leader"||i==="commit"||i==="progress",p=(e.causes??[]).flatMap(c=>this.#d(c));return d`
      ${p.length===0?m:d`<p class="culprits">${p.slice(0,Ye)}</p>`}
      <details class="evidence">
        <summary>${o("ui.whyNot.details")}</summary>
        <p class="moment hint">${o("ui.whyNot.moment",{at:Math.round(e.moment/1e3)*1e3})}</p>
        <ul>
          ${r.tested===void 0?m:d`<li>${r.tested}</li>`}
          ${n.map(c=>d`<li data-code=${c.code}>${this.#u(c,t)}</li>`)}
        </ul>
        ${X(e)?m:G(e)}
        ${u?d`<h3>${o("ui.whyNot.reach")}</h3><ul class="reach">${l.map(({text:c})=>d`<li>${c}</li>`)}</ul>`:m}
      </details>
    `}#v({replay:e,moment:t},o){let{words:{t:i},travel:{branch:s}}=o;if(e===void 0||U(e)===void 0||s===void 0||o.lesson!==void 0)return m;let r=this.#s?.status,l=[{do:"switch",branch:s},{do:"seek",at:t}],n=r==="busy"?i("ui.whyNot.replay.busy"):T({do:"branch"},o),u=()=>{n===void 0&&(this.#s?this.#x():this.#m(e,l))},p=i(r===void 0||r==="busy"?"ui.whyNot.replay":"ui.whyNot.replay.back");return d`
      <p class="row replay" data-status=${r??m}>
        <span class="hint" role="status">${n??i(`ui.whyNot.replay.${r??"what"}`)}</span>
        ${R({label:p,why:n,press:u,look:r==="shown"?"primary":""})}
      </p>
    `}async#m(e,t){this.#s={status:"busy",back:t},this.again();let o=++this.#i,i=await this.#b(U(e)??[])?"shown":"failed";o===this.#i&&(this.#s={status:i,back:t}),this.again()}async#x(){await this.#b(this.#s?.back??[])&&(this.#s=void 0),this.again()}async#b(e){this.raise({kind:"now"});for(let[t,o]of e.entries())if(t>=xt&&await new Promise(i=>setTimeout(i,St)),!await new Promise(i=>this.raise({kind:"request",command:o,done:i})))return!1;return!0}#S({state:e,words:t}){let o=Ue(this.#t,e,t),i=typeof this.#o!="string"&&this.#t.ask!=="slow"&&X(this.#o);return o.length===0||i?m:d`<p class="row others">${o.map(({label:s,question:r})=>R({label:s,look:"plain",press:()=>this.#$(r)}))}</p>`}#$(e){this.#t=Je(e,this.model?.state.operations??[],this.model!==void 0&&!J(this.model.state)),this.#o="asking",this.#s=void 0,this.#w(),this.#g()}#w(){let e=this.contains(document.activeElement);this.again(),e&&!this.contains(document.activeElement)&&this.querySelector("header button")?.focus()}#k({remedies:e=[],deeds:t=[]},o){return e.map((i,s)=>this.act(t[s]??i.do,i,o,{look:s===0?"primary":""}))}async#g(){if(this.model===void 0)return;let e=++this.#i;this.#r=Y(this.model);let t=document.documentElement.lang.slice(0,2),o=be(await this.#e($e(this.#t,t,this.model)));e===this.#i&&(this.#o=o??"failed",this.#s=void 0,this.#w())}};var et=x({status:b,role:b,currentTerm:$,commitIndex:$,log:C(pe),machine:le(b)},{votedFor:b}),Rt=x({server:b,differs:C(b)},{logFrom:$,a:et,b:et}),tt=a=>!0,ot=x({branch:$,end:$},{leader:b}),Nt=x({a:ot,b:ot,servers:C(Rt)},{parts:x({seq:$,at:$},{a:tt,b:tt})});function it(a){let e=ne(a,Nt);if(e===void 0)return;let{parts:t,...o}=e;return t===void 0?o:{...o,parts:{seq:t.seq,at:t.at,a:z(t.a),b:z(t.b)}}}var S=["a","b"],Ct=80,Ot=2e4;async function st(a,e,t){let o=Math.max(0,(a.parts?.seq??1)-1-Ct),{past:i,branch:s}=e,r=(s===a.a.branch||s===a.b.branch)&&i.firstSeq-1<=o&&o<=i.lastSeq,[l,n]=await Promise.all(S.map(async u=>{let p=`events?branch=${a[u].branch}`,c=r?{seq:o,state:i.stateAfter(o)}:await ve(t);return c&&Et(c.state,c.seq,await t(`${p}&after=${c.seq}`),Math.max(o,c.seq))}));return l===void 0||n===void 0?void 0:{a:l,b:n}}function Et(a,e,t,o=e){let i=he(t??"");if(a===void 0||i===void 0||t===void 0)return;let s=i.slice(0,o-e).reduce(me,a),r=new De(s,o);for(let l of i.slice(o-e,o-e+Ot))r.add(l);return r}function rt({parts:a,a:e,b:t}){let o=Math.max(e.end,t.end),i=a?.at??0,s=Math.max(2e4,Math.min(9e5,(o-i)*1.15));return{start:Math.max(0,i-s*.12),span:s}}var Ft=ae("status","role","currentTerm","votedFor","commitIndex","log","machine");function nt({servers:a}){return a.flatMap(({server:e,differs:t,logFrom:o,a:i,b:s})=>t.flatMap(r=>Ft(r)||r==="server"?[{server:e,field:r,logFrom:o,a:i,b:s}]:[]))}var I=class extends h{called="ui.compare.title";#e=async()=>{};#t={a:0,b:0};#o="loading";#i={start:0,span:1,follows:!1};#r=0;#n;#a=new ResizeObserver(()=>this.#m());prepare(e,t){this.#e=t;let{branch:o=1}=this.model?.travel??{},i=this.#l(this.model),s=i.find(({id:l})=>l===o)?.parent,r=i.find(({id:l})=>l===s)??i.filter(({id:l})=>l!==o).at(-1);this.#t={a:Math.min(o,r?.id??o),b:Math.max(o,r?.id??o)},this.#s()}content(e){let{words:t}=e,{t:o}=t,i=this.#o,s=this.#l(e).map(({id:l})=>l),r=(l,n)=>this.pick(l,n,s,this.#t[l],u=>this.#u(u),u=>this.#c(l,u));return d`
      <div class="fields">${r("a",o("ui.compare.a"))}${r("b",o("ui.compare.b"))}</div>
      <div role="status">${i==="loading"?o("ui.compare.loading"):i==="failed"?o("ui.compare.failed"):m}</div>
      ${typeof i=="string"?m:this.#p(i,t)}
    `}drawn(){this.#a.disconnect();for(let e of this.querySelectorAll(".diagram"))this.#a.observe(e);this.#m()}#l(e){return xe(e?.travel.branches??[],e?.travel.branch)}#c(e,t){let o=e==="a"?"b":"a",i=t===this.#t[o]?{[o]:this.#t[e]}:{};this.#t={...this.#t,...i,[e]:t},this.#s()}async#s(){let e=++this.#r,{past:t,travel:o}=this.model??{};this.#o="loading",this.again();let i=it(await this.#e(`compare?a=${this.#t.a}&b=${this.#t.b}`)??""),s=i?.parts===void 0||t===void 0?void 0:await st(i,{past:t,branch:o?.branch},this.#e);e===this.#r&&(this.#o=i===void 0?"failed":{compared:i,charts:s},i!==void 0&&(this.#i={...rt(i),follows:!1}),this.again())}#p({compared:e,charts:t},o){let{t:i}=o,{parts:s}=e;if(s===void 0)return d`<p>${i("ui.compare.same")}</p>`;let r=l=>{let n=s[l],u=n===void 0?i("ui.compare.ended"):fe(n,o)?.text??n.kind;return d`<li>${i("ui.compare.side",{id:e[l].branch,what:u})}</li>`};return d`
      ${t===void 0?m:this.#h(e,o)}
      <p><b>${i("ui.compare.parts",{at:s.at})}</b></p>
      <ul>${S.map(r)}</ul>
      ${qt(e,o,this.model?.lesson===void 0)}
    `}#h(e,{t}){let o=i=>this.#d({kind:"zoom",factor:i,about:this.#i.start+this.#i.span/2});return d`
      <div class="zoom">
        ${k(ce,t("ui.compare.earlier"),()=>this.#d({kind:"pan",share:-.4}))}
        ${k(de,t("ui.compare.later"),()=>this.#d({kind:"pan",share:.4}))}
        ${k(Te,t("ui.spacetime.zoomOut"),()=>o(1.6))}
        ${k(Me,t("ui.spacetime.zoomIn"),()=>o(1/1.6))}
        ${k(Re,t("ui.spacetime.fit"),()=>this.#d({kind:"fit"}))}
      </div>
      <div class="beside">
        ${S.map(i=>d`
            <figure>
              <figcaption>${this.#u(e[i].branch)}</figcaption>
              <div class="diagram" data-side=${i}
                @pointerdown=${s=>this.#f(s)} @pointermove=${s=>this.#y(s)}
                @pointerup=${()=>this.#n=void 0} @pointercancel=${()=>this.#n=void 0}
                @wheel=${{handleEvent:s=>this.#v(s),passive:!1}}
              ><canvas aria-hidden="true"></canvas></div>
            </figure>
          `)}
      </div>
    `}#u(e){let t=this.#l(this.model).find(o=>o.id===e);return t===void 0||this.model===void 0?String(e):`${e} · ${Se(t,this.model.words)}`}#d(e){if(typeof this.#o=="string")return;let{parts:t,a:o,b:i}=this.#o.compared;this.#i=Ne(this.#i,e,{first:t?.at??0,last:Math.max(o.end,i.end)}),this.#m()}#f(e){e.currentTarget instanceof Element&&e.currentTarget.setPointerCapture(e.pointerId),this.#n=e.clientX}#y({clientX:e,currentTarget:t}){this.#n===void 0||!(t instanceof Element)||(this.#d({kind:"pan",share:(this.#n-e)/Math.max(1,t.clientWidth-w)}),this.#n=e)}#v(e){if(!e.ctrlKey||!(e.currentTarget instanceof Element))return;e.preventDefault();let{left:t,width:o}=e.currentTarget.getBoundingClientRect(),i=Oe(this.#i,w,Math.max(1,o-w),e.clientX-t);this.#d({kind:"zoom",factor:2**(Math.max(-240,Math.min(240,e.deltaY))/120),about:i})}#m(){let e=this.#o;if(typeof e=="string"||e.charts===void 0||this.model===void 0)return;let t=Ae(this);for(let o of this.querySelectorAll(".diagram")){let i=o.dataset.side==="b"?"b":"a",s=e.charts[i],r={width:o.clientWidth,height:Math.max(140,Fe(s))},l=o.querySelector("canvas"),n=l===null||r.width===0?null:Pe(l,r);if(n===null)continue;je(n,qe(s,this.#i,r,"context",e.compared[i].end),t.palette,t.fonts,Le(this.model.words));let u=Ce(this.#i,w,r.width-w,e.compared.parts?.at??0);u<w||(n.fillStyle=t.palette.accent,n.fillRect(u-1,4,2,r.height-Ee-4),n.fill(new Path2D(`M${u-6} 2h12l-6 9z`)))}}};function qt(a,e,t){let{t:o}=e,i=nt(a);return d`<details ?open=${t}>
    <summary><h3>${o("ui.compare.differs")}</h3></summary>
    ${i.length===0?d`<p>${o("ui.compare.nothing")}</p>`:d`
          <table class="differs">
            <thead><tr><th scope="col">${o("ui.server")}</th><th scope="col">${o("ui.compare.what")}</th>
              ${S.map(s=>d`<th scope="col">${o("ui.compare.on",{id:a[s].branch})}</th>`)}</tr></thead>
            <tbody>${i.map(s=>d`
              <tr><th scope="row">${s.server}</th><td>${s.field==="log"?o("ui.compare.logFrom",{index:s.logFrom??1}):s.field}</td>
                ${S.map(r=>d`<td>${jt(s,s[r],e)}</td>`)}</tr>
            `)}</tbody>
          </table>
        `}
  </details>`}var at=12;function jt({field:a},e,t){let o=t.t("ui.none");if(e===void 0||a==="server")return e===void 0?o:e.status;switch(a){case"status":return t.first([e.status==="up"?"ui.status.up":`ui.status.${e.status}`],{})??e.status;case"role":return t.first([`role.${e.role}`],{})??e.role;case"log":{let i=e.log.slice(0,at).map(s=>ue(s,t)).join(", ");return e.log.length===0?o:e.log.length>at?`${i}, …`:i}case"machine":return Object.entries(e.machine).map(([i,s])=>`${i}=${s}`).join(", ")||o;default:return String(e[a]??o)}}var At={client:F,compare:I,links:q,members:j,network:A,options:P,partition:L,why:D};for(let[a,e]of Object.entries(At))customElements.define(`pg-${a}`,e),document.querySelector(`pg-${a}`)===null&&document.body.append(document.createElement(`pg-${a}`));
