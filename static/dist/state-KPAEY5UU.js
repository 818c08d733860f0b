import{h as H,i as z,j as D,k as G}from"./chunk-QWFZSRKY.js";import"./chunk-RMWIWXAG.js";import"./chunk-QZP7MIUR.js";import{f as W}from"./chunk-YN4SN6RR.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import{J as E,Mb as L,Nb as U,O as M,Oa as B,Qb as V,Ra as C,a as c,d as f,ea as K,fa as P,ga as k,i as y,ia as _,j as O,m as q,n as $,na as A,o as N,yb as F,zb as J}from"./chunk-TRNE6L43.js";import"./chunk-7GLM7VCO.js";function de(n,e){let t=new Map,{log:r,peers:o,timers:i,machine:s,disk:a,snapshot:d,...l}=n;for(let[p,u]of Object.entries(l))t.set(p,u);t.set("log",r),t.set("snapshot",d),t.set("config",y(n,e)),t.set("disk",{...a,write:void 0}),t.set("write",a.write),t.set("inFlight",S(n));for(let[p,{nextIndex:u,matchIndex:m,state:h}]of Object.entries(o))t.set(`${p} nextIndex`,u).set(`${p} matchIndex`,m).set(`${p} state`,h);for(let[p,u]of Object.entries(i))t.set(`timer ${p}`,u);for(let[p,u]of Object.entries(s))t.set(`machine ${p}`,u);return new Map([...t].flatMap(([p,u])=>u===void 0?[]:[[p,JSON.stringify(u)]]))}function ce(n,e){return new Set([...n.keys(),...e.keys()].filter(t=>n.get(t)!==e.get(t)))}function Q(n,e,t){let r=n.event(t??e);if(r===void 0)return;let o=r.seq;if(t===void 0)for(;n.event(o-1)?.at===r.at;)o--;return{seq:r.seq,before:n.stateAfter(o-1),after:n.stateAfter(r.seq)}}function X({before:n,after:e},t){let r=o=>{let i=o.servers.find(({server:s})=>s===t);return i===void 0?new Map:de(i,o)};return ce(r(n),r(e))}function S({disk:n,currentTerm:e,votedFor:t,log:r,snapshot:o,status:i}){if(i==="crashed")return;let s=r.at(-1)?.index??o?.lastIncludedIndex??0,a={...n.currentTerm===e?{}:{currentTerm:e},...n.votedFor===t||t===void 0?{}:{votedFor:t},...n.lastIndex>=s?{}:{entries:[n.lastIndex+1,s]}};return Object.keys(a).length>0||n.lastIndex!==s?a:void 0}function Y(n,e){let t=r=>({granted:r.filter(o=>n.includes(o)).length,needed:q(r.length),voters:r});return $(e)?[t(e.votersOutgoing??[]),t(e.voters)]:[t(e.voters)]}function Z(n,{words:e,shown:t,state:r,only:o}){let{t:i}=e,s=i("ui.none"),a=(g,x,...j)=>({name:g,value:x,of:j.length===0?[g]:j}),d=(g,x)=>g?[x()]:[],{snapshot:l,transfer:p,inbox:u,rate:m,role:h,options:T}=n,I=y(n,r),R=r.algorithm!==void 0,w=o===void 0;return[a(i("ui.inspector.term"),i("ui.log.number",{term:n.currentTerm}),"currentTerm"),...d(!R,()=>a("votedFor",n.votedFor??s)),a("leader",n.leader??s),...d(h==="candidate"||h==="preCandidate",()=>a(i("ui.inspector.votes"),le(n,I,e),"votes")),a(i("ui.inspector.commitIndex"),String(n.commitIndex),"commitIndex"),...d(n.chosen!==void 0,()=>a(i("ui.inspector.chosen"),n.chosen?.join(" ")??s,"chosen")),a("lastApplied",String(n.lastApplied)),a(i("ui.inspector.log"),i("ui.inspector.entries",{n:A(n)}),"log"),...d(!!l?.lastIncludedTerm,()=>a(i("ui.inspector.snapshot"),i("ui.inspector.snapshotUpTo",{index:l?.lastIncludedIndex,term:l?.lastIncludedTerm}),"snapshot")),...pe(n,t,e),...d(w,()=>a(i("ui.inspector.disk"),me(n,e),"disk")),...d(w,()=>a(i("ui.inspector.inFlight"),fe(n,e),"inFlight")),...d(n.disk.write!==r.diskWrite,()=>a(i("ui.inspector.write"),e.ms(n.disk.write),"write")),...d(m!==1,()=>a(i("ui.inspector.clock"),i("ui.inspector.rate",{rate:m}),"rate")),...d(T!==void 0,()=>a(i("ui.inspector.options"),Object.keys(T??{}).join(", "),"options")),...d(u.length>0,()=>a(i("ui.inspector.inbox"),i("ui.inspector.waiting",{n:u.length}),"inbox")),...d(p!==void 0,()=>a(i("ui.inspector.transfer"),p??s,"transfer")),...d(w&&!R,()=>a(i("ui.inspector.config"),ue(I,e),"config"))]}function le(n,e,{t}){let r=Y(n.votes,e).map(o=>t("ui.inspector.votesOf",{...o,voters:o.voters.length}));return[n.votes.join(" "),...r].join(" · ")}function ue(n,{t:e}){let{voters:t,votersOutgoing:r=[],learners:o=[],learnersNext:i=[],index:s,committed:a}=n;if(t.length===0)return e("ui.inspector.outside");let d=$(n)?[`${e("ui.inspector.old")} ${r.join(" ")}`,`${e("ui.inspector.new")} ${t.join(" ")}`]:[t.join(" ")],l=[...o,...i];l.length>0&&d.push(`${e("ui.inspector.learners")} ${l.join(" ")}`);let p=a?"ui.inspector.configEntry":"ui.inspector.configOpen";return[...d,s===0?e("ui.inspector.configFirst"):e(p,{index:s})].join(" · ")}function pe(n,e,{t,ms:r}){return["election","heartbeat","quorum"].flatMap(o=>{let i=n.timers[o];return i===void 0?[]:[{name:t(`ui.inspector.${o}Timer`),value:t("ui.inspector.timer",{span:r(i.deadline-i.set),left:te(i,e)}),of:[`timer ${o}`]}]})}function ee(n,e){return Object.values(n.timers).map(t=>te(t,e)).join(" ")}function te(n,e){return Math.max(0,Math.ceil((n.deadline-e)/1e3))}function me({disk:n},{t:e}){return e("ui.inspector.diskHolds",{term:n.currentTerm,vote:n.votedFor??e("ui.none"),n:n.lastIndex})}function fe(n,{t:e}){let t=S(n);if(t===void 0)return e("ui.none");let{currentTerm:r,votedFor:o,entries:[i,s]=[]}=t,a=[r===void 0?"":e("ui.inspector.inFlightTerm",{term:r}),o===void 0?"":e("ui.inspector.inFlightVote",{vote:o}),i===void 0?"":i===s?e("ui.inspector.inFlightEntry",{from:i}):e("ui.inspector.inFlightEntries",{from:i,to:s})].filter(d=>d!=="");return a.length===0?e("ui.inspector.inFlightLess"):a.join(" · ")}var he={probe:"ui.inspector.probe",replicate:"ui.inspector.replicate",snapshot:"ui.inspector.sendsSnapshot"};function ne(n,e,{t}){let r=Object.entries(n.peers);if(r.length===0)return f;let o=(i,s,a)=>c`<td ?data-changed=${e.has(`${i} ${s}`)}>${a}</td>`;return c`
    <table class="peers">
      <caption class="unseen">${t("ui.inspector.peers",{server:n.server})}</caption>
      <thead>
        <tr><th scope="col">${t("ui.inspector.peer")}</th><th scope="col">nextIndex</th><th scope="col">matchIndex</th><th scope="col">${t("ui.inspector.state")}</th></tr>
      </thead>
      <tbody>
        ${r.map(([i,{nextIndex:s,matchIndex:a,state:d}])=>{let l=he[d];return c`<tr><th scope="row">${i}</th>${o(i,"nextIndex",s)}${o(i,"matchIndex",a)}${o(i,"state",l===void 0?d:t(l))}</tr>`})}
      </tbody>
    </table>
  `}function re(n,e,{t}){let r=Object.keys(n.machine).sort();return c`
    <h3>${t("ui.inspector.machine")}</h3>
    ${r.length===0?c`<p class="hint">${t("ui.inspector.machineEmpty")}</p>`:c`<ul class="machine">${r.map(o=>c`<li ?data-changed=${e.has(`machine ${o}`)}>${o} = ${n.machine[o]}</li>`)}</ul>`}
  `}var ge=5,ye=new Set,v=class extends k{panel="state";isRead=!0;#e;#t=_((e,t,r,o)=>Q(e,r,o));draw(e){let{past:t,shown:r,told:o,playing:i,looking:s}=e;this.#e=i&&!s?void 0:this.#t(t,t.lineage,t.reached(r),o),super.draw(e)}inputs(e){let{state:t,words:r,selected:o,control:i,status:s,looking:a,shown:d}=e,l=M(t,o);return[l,l&&ee(l,d),t.operations,t.cuts,t.servers.length,t.broken,r,i,s,a,this.#e,e.marked]}view(e){let{state:t,selected:r,words:o}=e,{t:i}=o,s=M(t,r);return c`
      <pg-message></pg-message>
      <div class="choice" role="group" aria-label=${i("ui.inspector.choose")}>
        ${t.servers.map(({server:a})=>c`
            <button
              type="button"
              aria-pressed=${a===r?"true":"false"}
              @click=${()=>this.raise({kind:"select",server:a})}
            >${a}</button>
          `)}
      </div>
      ${s===void 0?f:this.#n(s,e)}
      ${ve(t.operations,o)}
    `}#n(e,t){let{words:r}=t,o=this.#e===void 0?ye:X(this.#e,e.server),i=Z(e,t),s=t.marked(i.map(({name:l})=>l)),a=ke(i,e,o),d=o.has("role")||o.has("status");return c`
      <h2><span class="badge ${e.role} ${e.status}"></span>${e.server} · <span ?data-changed=${d}>${$e(e,t.state,r)}</span></h2>
      ${this.#r(e,t)}
      <dl class="facts" @keydown=${C}>
        ${i.map(({value:l,of:p},u)=>c`<dt>${s[u]}</dt><dd ?data-changed=${p.some(m=>o.has(m))}>${l}</dd>`)}
      </dl>
      ${ne(e,o,r)}
      ${a.length===0?f:c`<p class="hint" data-testid="changed"><span class="mark" aria-hidden="true">◆</span> ${r.t("ui.inspector.changed",{names:a.join(r.t("ui.separator"))})}</p>`}
      ${re(e,o,r)}
    `}#r({server:e,status:t},r){let{t:o}=r.words,i={do:"timeout",server:e},s=t!=="crashed"?{do:"crash",server:e}:{do:"restart",server:e},a={do:"partition",groups:[]},d=E(i,r.state,{control:!0,connected:!0},r.words);return c`
      <div class="row">
        ${this.act(c`${z}${o("ui.timeout")}`,i,r)}
        ${this.act(t!=="crashed"?c`${D}${o("ui.crash")}`:c`${G}${o("ui.restart")}`,s,r)}
        ${this.act(c`${H}${o("ui.links")}`,a,r,{press:()=>this.raise({kind:"dialog",dialog:"links"})})}
      </div>
      ${d===void 0?f:c`<p class="reason">${d}</p>`}
    `}};function $e(n,e,t){if(n.status!=="up")return t.t(`ui.status.${n.status}`);let r=U(n.role,N(O(e),n.server),t);return r===n.role||r!==L(n.role,t)?r:`${r} (${n.role})`}function ke(n,e,t){let r=Object.keys(e.peers).filter(s=>["nextIndex","matchIndex","state"].some(a=>t.has(`${s} ${a}`))),o=Object.keys(e.machine).filter(s=>t.has(`machine ${s}`));return[...["role","status"].filter(s=>t.has(s)),...n.filter(({of:s})=>s.some(a=>t.has(a))).map(({name:s})=>s),...r,...o]}function ve(n,e){let{t}=e,r=n.slice(-ge).reverse();return c`
    <h2>${t("ui.operations")}</h2>
    ${r.length===0?c`<p class="hint">${t("ui.operations.none")}</p>`:c`
          <ul class="operations" data-testid="operations">
            ${r.map(o=>c`
                <li data-outcome=${o.outcome??"pending"} data-asks>
                  <span class="who">${o.client}</span><span class="what">${F(o)}</span>
                  <span class="outcome">${J(o,e)}</span>${P(W(o),`${o.client} ${F(o)}`,e)}
                </li>
              `)}
          </ul>
        `}
  `}function oe(n,e,t,r){let o=e.messages.find(u=>u.id===n);if(o!==void 0)return Me(o);let i,s;for(let u=t.lastSeq;u>=t.firstSeq&&i===void 0;u--){let m=t.event(u);m===void 0||m.kind==="unknown"||(m.kind==="sent"&&m.message.id===n?i=[m.message,m]:m.kind==="duplicated"&&m.copy.id===n?i=[m.copy,m]:u<=r&&s===void 0&&we(m,n)&&(s=m))}let a=i??be(n,t);if(a===void 0)return;let[d,{at:l,seq:p}]=a;if(p>r)return{message:d,sent:l,fate:{kind:"unsent",at:l}};if(s!==void 0)return{message:d,sent:l,fate:xe(s,d.to)}}function be(n,e){let t=e.base.messages.find(r=>r.id===n);return t===void 0?void 0:[ie(t),{at:t.sent,seq:e.firstSeq-1}]}function we(n,e){return(n.kind==="delivered"||n.kind==="lost"||n.kind==="queued")&&n.message===e}function xe({kind:n,at:e,seq:t},r){return n==="queued"?{kind:"waits",server:r,at:e}:{kind:n==="lost"?"lost":"arrived",at:e,seq:t}}function Me(n){let{sent:e,arrives:t,dies:r}=n,o=ie(n);return t!==void 0?{message:o,sent:e,fate:{kind:"arrives",at:t}}:r!==void 0?{message:o,sent:e,fate:{kind:"dies",at:r}}:{message:o,sent:e,fate:{kind:"held"}}}function ie({sent:n,arrives:e,dies:t,...r}){return r}function se(n){return Object.entries(n).filter(([e])=>!["id","type","from","to"].includes(e))}var b=class extends k{isRead=!0;#e;#t=[];draw(e){this.#n(e),super.draw(e)}inputs({words:e,selectedMessage:t,shown:r}){let o=this.#e!==void 0&&"at"in this.#e.fate?ae(this.#e.fate.at,r):0;return[e,t,this.#e,o]}view({selectedMessage:e,words:t,shown:r}){if(e===void 0)return f;let{t:o}=t,i=this.#e;return c`
      <section class="message" aria-label=${o("ui.message")} data-testid="message">
        <div class="head">
          <h2>${i===void 0?o("ui.message"):c`${i.message.type} <span class="way">${i.message.from} → ${i.message.to}</span>`}</h2>
          ${K(B,o("ui.message.close"),()=>this.raise({kind:"selectMessage",message:void 0}))}
        </div>
        ${i===void 0?c`<p class="hint">${o("ui.message.unknown",{n:e})}</p>`:Fe(i,r,t)}
      </section>
    `}#n({past:e,shown:t,selectedMessage:r,state:o}){if(r===void 0){this.#e=void 0,this.#t=[];return}let i=e.reached(t),s=[e.lineage,r,o.messages,i];s.every((a,d)=>a===this.#t[d])||(this.#r(s)||(this.#e=oe(r,o,e,i)),this.#t=s)}#r([e,t,,r]){let o=this.#e?.fate,[i,s]=this.#t;return(o?.kind==="arrived"||o?.kind==="lost")&&e===i&&t===s&&Number(r)>=o.seq}};function Fe({message:n,sent:e,fate:t},r,o){let i=(s,a)=>c`<dt>${s}</dt><dd>${a}</dd>`;return c`
    <dl class="facts">
      ${i("id",n.id)} ${i("from",n.from)} ${i("to",n.to)}
      ${se(n).map(([s,a])=>i(s,s==="ballot"||s==="promised"?o.t("ui.log.number",{term:a}):Te(a,o)))}
      ${t.kind==="unsent"?f:i(o.t("ui.message.sent"),o.ms(e))}
      ${i(...Se(t,r,o))}
    </dl>
  `}function Se(n,e,{t,ms:r}){switch(n.kind){case"arrives":case"dies":return[t(`ui.message.${n.kind}`),t("ui.message.in",{at:n.at,left:ae(n.at,e)})];case"held":return[t("ui.message.arrives"),t("ui.message.held")];case"waits":return[t("ui.message.arrived"),t("ui.message.waits",{server:n.server,at:n.at})];case"arrived":case"lost":return[t(`ui.message.${n.kind}`),r(n.at)];case"unsent":return[t("ui.message.sent"),t("ui.message.unsent")]}}function ae(n,e){return Math.ceil(Math.max(0,n-e)/1e3)*1e3}function Te(n,e){if(!Array.isArray(n))return String(n===""?"∅":n);let t=n;return t.length===0?e.t("ui.message.noEntries"):c`<ol class="carried">${t.map(r=>c`<li>${r.index}: ${V(r,e)} <small>${e.t("ui.ring.term",{term:r.term})}</small></li>`)}</ol>`}customElements.define("pg-inspector",v);customElements.define("pg-message",b);
