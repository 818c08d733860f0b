import{a as he,b as fe}from"./chunk-HZ77YQNH.js";import{A as de,B as le,C as ce,D as me,E as ue,H as pe,f as g,g as F,i as G,j as U,k as Z,q as ee,s as te,t as oe,u as ie,v as re,w as $,x as ne,y as se,z as ae}from"./chunk-GC3TSSAP.js";import"./chunk-YMSSFH7K.js";import"./chunk-5RZQUDAW.js";import{Gb as H,H as E,Jb as K,Kb as f,Mb as b,Nb as J,Ob as S,Pb as V,Qb as y,Sb as X,Ub as N,Vb as Y,a as d,aa as v,d as p,ia as D,ja as Q,l as j,n as A,na as W,o as k,p as _,q as L,s as x,u as z,za as B}from"./chunk-IMGFJ5RE.js";function be(l,{servers:e}){let t=e.find(r=>r.server===l),[o,i]=[1/0,0];for(let r of e){let s=z(r,t,0,1/0)??(t===void 0?0:x(t))+1;s>x(r)||(o=Math.min(o,s),i=Math.max(i,x(r)))}return i===0?void 0:{from:o,to:i}}var Te=9,M=class extends g{called="ui.members.title";#o=new Set;#e;#t;prepare(){this.#e=this.#t=void 0}content(e){let{state:t,words:o}=e,{t:i}=o,r=j(t);r.index!==this.#e&&(this.#e=r.index,this.#o=new Set(r.voters));let s=t.servers.map(({server:a})=>a),n=s.length<Te?[`S${s.length+1}`]:[];return d`
      <div class="verdict">${this.#n(r,e)}</div>
      <ul class="members" aria-label=${i("ui.members.list")}>
        ${[...s,...n].map(a=>this.#s(a,s.includes(a),r,e))}
      </ul>
      <h3>${i("ui.members.replace")}</h3>
      <p class="hint">${e.marked([i("ui.members.replace.hint")])}</p>
      ${this.ticks(i("ui.members.replace"),e,this.#o,a=>this.#o=a)}
      <div class="row">
        ${this.act(i("ui.members.replace.do"),{do:"joint",servers:s.filter(a=>this.#o.has(a))},e)}
        ${this.act(i("ui.members.leaveJoint"),{do:"leaveJoint"},e)}
      </div>
      <h3>${i("ui.members.force")}</h3>
      <p class="hint">${e.marked([i("ui.members.force.hint")])}</p>
      <div class="row" role="group" aria-label=${i("ui.members.force")}>
        ${s.map(a=>d`<button class="chip small" type="button" aria-pressed=${a===this.#t} @click=${()=>this.#r(a)}>${a}</button>`)}
      </div>
      ${this.#i(e)}
    `}#i(e){let{t}=e.words,o=this.#t;if(o===void 0)return p;let i=be(o,e.state);return d`
      <p class="price" role="status">${i===void 0?t("ui.members.force.all",{server:o}):t("ui.members.force.loses",{server:o,...i})}</p>
      <div class="row">${this.act(t("ui.members.force.do",{server:o}),{do:"force",server:o,lose:!0},e)}</div>
    `}#r(e){this.#t=e,this.again()}#n(e,{words:t,marked:o}){let{t:i,list:r}=t,{voters:s,votersOutgoing:n=[],index:a,committed:c}=e,u=[...e.learners??[],...e.learnersNext??[]],m=_(e)?i("ui.members.joint",{old:r(n),neededOld:k(n.length),new:r(s),neededNew:k(s.length)}):i("ui.members.voters",{voters:r(s),needed:k(s.length),n:s.length}),h=a===0?i("ui.members.first"):c?i("ui.members.committed",{index:a}):i("ui.members.uncommitted",{index:a}),O=[m,...u.length===0?[]:[i("ui.members.learners",{learners:r(u)})],h];return o(O).map(Re=>d`<p>${Re}</p>`)}#s(e,t,o,i){let{state:r,words:s}=i,{t:n}=s,a=L(o,e),c=(u,m)=>this.act(u,m,i,{name:n("ui.members.act",{server:e,what:u})});return d`
      <li data-member=${e} data-membership=${t?a:"new"}>
        <b>${e}</b>
        <span class="hint">${n(t?`ui.members.${a}`:"ui.members.new")}${A(r)?.server===e?d` · ${n("ui.members.leads")}`:p}</span>
        <span class="row">
          ${a==="outside"?d`${c(n("ui.members.add"),{do:"addServer",server:e})}${c(n("ui.members.addLearner"),{do:"addServer",server:e,learner:!0})}`:d`
                ${a==="learner"?c(n("ui.members.promote"),{do:"promote",server:e}):c(n("ui.members.transfer"),{do:"transfer",to:e})}
                ${a==="voter"?c(n("ui.members.demote"),{do:"demote",server:e}):p}
                ${c(n("ui.members.remove"),{do:"removeServer",server:e})}
              `}
        </span>
      </li>
    `}};var Ce=["preVote","checkQuorum","leaderLease","emptyHeartbeats","manualLeave"],P={clockDrift:999999,snapshotEvery:1e6,snapshotChunk:1048576,maxBatch:1024,maxInFlight:1024};function q(l,{options:e,electionTimeout:t,heartbeat:o,servers:i}){let{electionTimeout:r=t,heartbeat:s=o,...n}=i.find(a=>a.server===l)?.options??{};return{options:{...e,...n},electionTimeout:r,heartbeat:s}}function ge(l,e,t){let{options:o,electionTimeout:i,heartbeat:r}=q(t,e),s={...o,...e.algorithm===void 0?Object.fromEntries(Ce.map(h=>[h,l.get(h)!==null])):{},...Object.fromEntries(Object.keys(P).flatMap(h=>l.get(h)===null?[]:[[h,Math.round(Number(l.get(h)))]]))},n=Object.entries(s).filter(([h,O])=>O!==o[h]),[a,c,u]=[I(l,"low"),I(l,"high"),I(l,"heartbeat")],m={do:"configure",...Object.fromEntries(n),...a===i[0]&&c===i[1]?{}:{electionTimeout:[a,c]},...u===r?{}:{heartbeat:u}};if(Object.keys(m).length!==1)return t===void 0?m:{...m,server:t}}function I(l,e){return Math.round(Number(l.get(e))*1e3)}var R=class extends g{#o=new Set;#e;prepare({server:e}){this.#o=new Set,this.#e=e}heading({words:e}){return this.#e===void 0?e.t("ui.options.title"):e.t("ui.menu.options",{server:this.#e})}content(e){let{t}=e.words,{options:o,electionTimeout:[i,r],heartbeat:s}=q(this.#e,e.state),n=e.state.algorithm!==void 0,a=(m,h=!1)=>d`
      <label class="switch"><input type="checkbox" name=${m} ?checked=${o[m]} ?disabled=${h} />${t(`ui.options.${m}`)}</label>
    `,c=m=>F(m,t(`ui.options.${m}`),o[m],0,P[m],"1"),u=(m,h)=>F(m,t(`ui.options.${m}`),h/1e3,1,36e5,"any",m==="low");return d`
      <div class="fields" @input=${()=>this.#i()}>
        ${u("low",i)}${u("high",r)}${u("heartbeat",s)}
      </div>
      ${this.#e===void 0?this.#t(e):d`<p class="hint">${t("ui.options.hintOne")}</p>`}
      ${n?d`<div class="fields long">${c("maxInFlight")}</div>`:d`
      <h3>${t("ui.options.elections")}</h3>
      <div class="flags" @change=${()=>this.again()}>
        ${a("preVote")}${a("checkQuorum")}${a("leaderLease",!this.#r("checkQuorum",o.checkQuorum))}
        ${this.#r("checkQuorum",o.checkQuorum)?p:d`<p class="hint">${t("refusal.leaseAlone")}</p>`}
      </div>
      <div class="fields long">${c("clockDrift")}</div>
      <h3>${t("ui.options.replication")}</h3>
      <div class="flags">${a("emptyHeartbeats")}${a("manualLeave")}</div>
      <div class="fields long">
        ${c("maxBatch")}${c("maxInFlight")}${c("snapshotEvery")}${c("snapshotChunk")}
      </div>`}
      <footer>
        ${this.#e===void 0?p:this.act(t("ui.options.follow"),{do:"configure",server:this.#e},e)}
        <button class="chip primary" type="submit">${t("ui.options.do")}</button>
      </footer>
    `}#t(e){let{t}=e.words,o=e.state.servers.map(({server:i})=>i).filter(i=>this.#o.has(i));return d`
      <h3>${t("ui.options.timers")}</h3>
      <p class="hint">${e.marked([t("ui.options.align.hint")])}</p>
      ${this.ticks(t("ui.options.timers"),e,this.#o,i=>this.#o=i)}
      <div class="row">
        ${this.act(t("ui.options.align"),o.length===0?{do:"align"}:{do:"align",servers:o},e)}
        ${this.act(t("ui.options.spread"),{do:"spread"},e)}
      </div>
    `}submit(e){let t=this.model===void 0?void 0:ge(e,this.model.state,this.#e);t!==void 0&&this.raise({kind:"command",command:t})}#i(){let e=this.querySelector("[name=low]"),t=this.querySelector("[name=high]"),o=Number(t?.value)<Number(e?.value);t?.setCustomValidity(o?this.model?.words.t("ui.options.order")??"":"")}#r(e,t){return this.querySelector(`[name=${e}]`)?.checked??t}};var Ne=3,T=class extends g{#o=async()=>{};#e={ask:"leader"};#t="asking";#i=0;#r;prepare({question:e},t){this.#o=t,this.#r=void 0,this.#m(e??{ask:"leader"})}heading({words:e}){return e.first([`ui.whyNot.${this.#e.ask}`,"ui.whyNot.title"],this.#e)??""}content(e){let{t}=e.words,o=this.#t;return d`
      <div class="answer" role="status" data-code=${typeof o=="string"?o:o.code}>${this.#n(o,e)}</div>
      ${typeof o=="string"?p:this.#p(o,e)}
      ${this.#c(e)}
      <footer>
        ${typeof o=="string"?p:d`<span class="moment">${t("ui.whyNot.moment",{at:o.moment})}</span>`}
        <button class="chip small" type="button" data-first @click=${()=>{this.#a()}}>${t("ui.whyNot.again")}</button>
      </footer>
    `}drawn(){this.#r===void 0||this.#r===this.model?.state||(this.#r=void 0,this.#a())}#n(e,t){let{t:o}=t.words;if(e==="asking")return o("ui.whyNot.asking");if(e==="failed")return o(t.status==="open"?"ui.whyNot.failed":"ui.whyNot.lost");let i=e.claims.filter(({obstacle:n,remedies:a})=>n!==!0&&a===void 0),r=i.findIndex(({kind:n})=>n==="future"||n==="tested"||n==="unknown");return(r<=0?[i]:[i.slice(0,r),i.slice(r)]).map(n=>d`<p>${n.map(a=>d`${this.#s(a,t)} `)}</p>`)}#s({kind:e,code:t,text:o,events:i=[]},r){let s=i.slice(-Ne).map(n=>this.#l(n,r));return d`<span class="claim" data-kind=${e} data-claim=${t}>${r.marked([o])}${s}</span>`}#l({seq:e,at:t},{words:o}){let i=()=>{this.close(),this.raise({kind:"look",at:t,seq:e})},r=o.t("ui.whyNot.jump",{at:t});return d`<button class="cite" type="button" data-seq=${e} aria-label=${r} title=${r} @click=${i}>${o.ms(t)}</button>`}#p({question:e,claims:t,reach:o,paused:i},r){let{t:s}=r.words,n=t.filter(({obstacle:u})=>u===!0),a=t.filter(({obstacle:u,remedies:m})=>u!==!0&&m!==void 0),c=i&&n.some(({kind:u})=>u==="future");return d`
      ${n.length===0?p:d`<h3>${s("ui.whyNot.order")}</h3>
            <ol class="obstacles">${n.map(u=>this.#u(u,r))}</ol>`}
      ${a.length===0?p:d`<ul class="obstacles alternatives">${a.map(u=>this.#u(u,r))}</ul>`}
      ${c?d`<p class="hint">${s("ui.whyNot.paused")}</p>`:p}
      ${e==="leader"||e==="commit"||e==="progress"?d`<details class="reach"><summary>${s("ui.whyNot.reach")}</summary><ul>${o.map(({text:u})=>d`<li>${u}</li>`)}</ul></details>`:p}
    `}#c({words:{t:e}}){let{ask:t}=this.#e;if(!E.some(({question:i})=>i.ask===t))return p;let o=E.filter(({question:i})=>i.ask!==t);return d`<p class="row">${o.map(({label:i,question:r})=>d`<button class="chip small" type="button" @click=${()=>this.#m(r)}>${e(i)}</button>`)}</p>`}#m(e){this.#e=e,this.#t="asking",this.again(),this.#a()}#u(e,t){let{code:o,lead:i,remedies:r=[],deeds:s=[]}=e;return d`
      <li data-code=${o}>
        ${this.#s(e,t)}
        ${r.length===0?p:d`<span class="lead">${i}</span>
              <span class="row">${r.map((n,a)=>this.act(s[a]??n.do,n,t))}</span>`}
      </li>
    `}do(e){this.#r=this.model?.state;let t=super.do(e);return t||(this.#r=void 0),t}async#a(){if(this.model===void 0)return;let e=++this.#i,t=document.documentElement.lang.slice(0,2),o=he(await this.#o(fe(this.#e,t,this.model)));e===this.#i&&(this.#t=o??"failed",this.again())}};var $e=y({status:f,role:f,currentTerm:b,commitIndex:b,log:S(X),machine:V(f)},{votedFor:f}),Fe=y({server:f,differs:S(f)},{logFrom:b,a:$e,b:$e}),ve=l=>!0,ye=y({branch:b,end:b},{leader:f}),Ie=y({a:ye,b:ye,servers:S(Fe)},{parts:y({seq:b,at:b},{a:ve,b:ve})});function we(l){let e=K(l,Ie);if(e===void 0)return;let{parts:t,...o}=e;return t===void 0?o:{...o,parts:{seq:t.seq,at:t.at,a:N(t.a),b:N(t.b)}}}var w=["a","b"],Pe=80,qe=2e4;async function ke(l,e,t){let o=Math.max(0,(l.parts?.seq??1)-1-Pe),{past:i,branch:r}=e,s=(r===l.a.branch||r===l.b.branch)&&i.firstSeq-1<=o&&o<=i.lastSeq,[n,a]=await Promise.all(w.map(async c=>{let u=`events?branch=${l[c].branch}`,m=s?{seq:o,state:i.stateAfter(o)}:await pe(t);return m&&je(m.state,m.seq,await t(`${u}&after=${m.seq}`),Math.max(o,m.seq))}));return n===void 0||a===void 0?void 0:{a:n,b:a}}function je(l,e,t,o=e){let i=Y(t??"");if(l===void 0||i===void 0||t===void 0)return;let r=i.slice(0,o-e).reduce(H,l),s=new ue(r,o);for(let n of i.slice(o-e,o-e+qe))s.add(n);return s}function xe({parts:l,a:e,b:t}){let o=Math.max(e.end,t.end),i=l?.at??0,r=Math.max(2e4,Math.min(9e5,(o-i)*1.15));return{start:Math.max(0,i-r*.12),span:r}}var Ae=J("status","role","currentTerm","votedFor","commitIndex","log","machine");function Se({servers:l}){return l.flatMap(({server:e,differs:t,logFrom:o,a:i,b:r})=>t.flatMap(s=>Ae(s)||s==="server"?[{server:e,field:s,logFrom:o,a:i,b:r}]:[]))}var C=class extends g{called="ui.compare.title";#o=async()=>{};#e={a:0,b:0};#t="loading";#i={start:0,span:1,follows:!1};#r=0;#n;#s=new ResizeObserver(()=>this.#h());prepare(e,t){this.#o=t;let{branch:o=1}=this.model?.travel??{},i=this.#l(this.model),r=i.find(({id:n})=>n===o)?.parent,s=i.find(({id:n})=>n===r)??i.filter(({id:n})=>n!==o).at(-1);this.#e={a:Math.min(o,s?.id??o),b:Math.max(o,s?.id??o)},this.#c()}content(e){let{words:t}=e,{t:o}=t,i=this.#t,r=this.#l(e).map(({id:n})=>n),s=(n,a)=>this.pick(n,a,r,this.#e[n],c=>this.#a(c),c=>this.#p(n,c));return d`
      <div class="fields">${s("a",o("ui.compare.a"))}${s("b",o("ui.compare.b"))}</div>
      <div role="status">${i==="loading"?o("ui.compare.loading"):i==="failed"?o("ui.compare.failed"):p}</div>
      ${typeof i=="string"?p:this.#m(i,t)}
    `}drawn(){this.#s.disconnect();for(let e of this.querySelectorAll(".diagram"))this.#s.observe(e);this.#h()}#l(e){return ee(e?.travel.branches??[],e?.travel.branch)}#p(e,t){let o=e==="a"?"b":"a",i=t===this.#e[o]?{[o]:this.#e[e]}:{};this.#e={...this.#e,...i,[e]:t},this.#c()}async#c(){let e=++this.#r,{past:t,travel:o}=this.model??{};this.#t="loading",this.again();let i=we(await this.#o(`compare?a=${this.#e.a}&b=${this.#e.b}`)??""),r=i?.parts===void 0||t===void 0?void 0:await ke(i,{past:t,branch:o?.branch},this.#o);e===this.#r&&(this.#t=i===void 0?"failed":{compared:i,charts:r},i!==void 0&&(this.#i={...xe(i),follows:!1}),this.again())}#m({compared:e,charts:t},o){let{t:i}=o,{parts:r}=e;if(r===void 0)return d`<p>${i("ui.compare.same")}</p>`;let s=n=>{let a=r[n],c=a===void 0?i("ui.compare.ended"):W(a,o)?.text??a.kind;return d`<li>${i("ui.compare.side",{id:e[n].branch,what:c})}</li>`};return d`
      ${t===void 0?p:this.#u(e,o)}
      <p><b>${i("ui.compare.parts",{at:r.at})}</b></p>
      <ul>${w.map(s)}</ul>
      ${_e(e,o,this.model?.lesson===void 0)}
    `}#u(e,{t}){let o=i=>this.#d({kind:"zoom",factor:i,about:this.#i.start+this.#i.span/2});return d`
      <div class="zoom">
        ${v(Q,t("ui.compare.earlier"),()=>this.#d({kind:"pan",share:-.4}))}
        ${v(D,t("ui.compare.later"),()=>this.#d({kind:"pan",share:.4}))}
        ${v(U,t("ui.spacetime.zoomOut"),()=>o(1.6))}
        ${v(G,t("ui.spacetime.zoomIn"),()=>o(1/1.6))}
        ${v(Z,t("ui.spacetime.fit"),()=>this.#d({kind:"fit"}))}
      </div>
      <div class="beside">
        ${w.map(i=>d`
            <figure>
              <figcaption>${this.#a(e[i].branch)}</figcaption>
              <div class="diagram" data-side=${i}
                @pointerdown=${r=>this.#f(r)} @pointermove=${r=>this.#b(r)}
                @pointerup=${()=>this.#n=void 0} @pointercancel=${()=>this.#n=void 0}
                @wheel=${{handleEvent:r=>this.#g(r),passive:!1}}
              ><canvas aria-hidden="true"></canvas></div>
            </figure>
          `)}
      </div>
    `}#a(e){let t=this.#l(this.model).find(o=>o.id===e);return t===void 0||this.model===void 0?String(e):`${e} · ${te(t,this.model.words)}`}#d(e){if(typeof this.#t=="string")return;let{parts:t,a:o,b:i}=this.#t.compared;this.#i=oe(this.#i,e,{first:t?.at??0,last:Math.max(o.end,i.end)}),this.#h()}#f(e){e.currentTarget instanceof Element&&e.currentTarget.setPointerCapture(e.pointerId),this.#n=e.clientX}#b({clientX:e,currentTarget:t}){this.#n===void 0||!(t instanceof Element)||(this.#d({kind:"pan",share:(this.#n-e)/Math.max(1,t.clientWidth-$)}),this.#n=e)}#g(e){if(!e.ctrlKey||!(e.currentTarget instanceof Element))return;e.preventDefault();let{left:t,width:o}=e.currentTarget.getBoundingClientRect(),i=re(this.#i,$,Math.max(1,o-$),e.clientX-t);this.#d({kind:"zoom",factor:2**(Math.max(-240,Math.min(240,e.deltaY))/120),about:i})}#h(){let e=this.#t;if(typeof e=="string"||e.charts===void 0||this.model===void 0)return;let t=le(this);for(let o of this.querySelectorAll(".diagram")){let i=o.dataset.side==="b"?"b":"a",r=e.charts[i],s={width:o.clientWidth,height:Math.max(140,se(r))},n=o.querySelector("canvas"),a=n===null||s.width===0?null:ce(n,s);if(a===null)continue;de(a,ae(r,this.#i,s,"context",e.compared[i].end),t.palette,t.fonts,me(this.model.words));let c=ie(this.#i,$,s.width-$,e.compared.parts?.at??0);c<$||(a.fillStyle=t.palette.accent,a.fillRect(c-1,4,2,s.height-ne-4),a.fill(new Path2D(`M${c-6} 2h12l-6 9z`)))}}};function _e(l,e,t){let{t:o}=e,i=Se(l);return d`<details ?open=${t}>
    <summary><h3>${o("ui.compare.differs")}</h3></summary>
    ${i.length===0?d`<p>${o("ui.compare.nothing")}</p>`:d`
          <table class="differs">
            <thead><tr><th scope="col">${o("ui.server")}</th><th scope="col">${o("ui.compare.what")}</th>
              ${w.map(r=>d`<th scope="col">${o("ui.compare.on",{id:l[r].branch})}</th>`)}</tr></thead>
            <tbody>${i.map(r=>d`
              <tr><th scope="row">${r.server}</th><td>${r.field==="log"?o("ui.compare.logFrom",{index:r.logFrom??1}):r.field}</td>
                ${w.map(s=>d`<td>${Le(r,r[s],e)}</td>`)}</tr>
            `)}</tbody>
          </table>
        `}
  </details>`}var Me=12;function Le({field:l},e,t){let o=t.t("ui.none");if(e===void 0||l==="server")return e===void 0?o:e.status;switch(l){case"status":return t.first([e.status==="up"?"ui.status.up":`ui.status.${e.status}`],{})??e.status;case"role":return t.first([`role.${e.role}`],{})??e.role;case"log":{let i=e.log.slice(0,Me).map(r=>B(r,t)).join(", ");return e.log.length===0?o:e.log.length>Me?`${i}, …`:i}case"machine":return Object.entries(e.machine).map(([i,r])=>`${i}=${r}`).join(", ")||o;default:return String(e[l]??o)}}var ze={compare:C,members:M,options:R,why:T};for(let[l,e]of Object.entries(ze))customElements.define(`pg-${l}`,e),document.body.append(document.createElement(`pg-${l}`));
