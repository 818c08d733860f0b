import{c as G,d as x,e as J,f as z,g as U,h as Q,i as X,j as O,k as Y,l as u,m as Z,n as S,o as ee,p as A,q as te,r as se,s as re,t as R,v as ne,w as ie}from"./chunk-6IG37YHO.js";import"./chunk-UWKBJPAI.js";import{K as D,Sa as K,Ta as j,Va as g,a,d as y,e as E,r as C,t as w,v as M,y as q}from"./chunk-PD7MD4ZB.js";var T="pg-build";var oe=1,F="pg-build-version-",ae="pg-build-best",H="pg-build-running",B=q({code:C,stage:w,passed:M(w)}),ce=q({code:C,stage:w}),I=class{#s;#i;#r;constructor(e=()=>localStorage){this.#s=e}load(){let e=this.#t(t=>W(t.getItem(T)));if(B(e))return this.#i=e.code,e}save({code:e,stage:t,passed:s}){return this.#t(n=>{let i=n.getItem(T),o=W(i);if(q({version:w})(o)&&o.version>oe)return!1;let d=B(o)?o.code:i;if(d!==null&&d!==this.#i&&d!==e&&!this.keep(d))return!1;let m=new Set([...s,...B(o)?o.passed:[]]);return n.setItem(T,JSON.stringify({version:oe,code:e,stage:t,passed:[...m]})),this.#i=e,!0})===!0}keep(e){let t=this.versions(),s=Math.max(Date.now(),(t[0]?.time??0)+1),r=n=>(n.setItem(F+s,e),!0);return t.some(n=>n.code===e)||this.#t(r)===!0}best(){let e=this.#t(t=>W(t.getItem(ae)));return ce(e)&&e.stage>=(this.#r?.stage??0)?e:this.#r}notePass(e){e.stage<(this.best()?.stage??1)||(this.#r=e,this.#t(t=>{t.setItem(ae,JSON.stringify(e)),this.#r=void 0}))}versions(){return(this.#t(t=>Array.from({length:t.length},(s,r)=>t.key(r)??"").filter(s=>s.startsWith(F)).map(s=>({key:s,time:Number(s.slice(F.length)),code:t.getItem(s)??""})))??[]).sort((t,s)=>s.time-t.time)}markRunning(e,t){t?this.#t(s=>s.setItem(H,e)):this.wasRunning(e)&&this.#t(s=>s.removeItem(H))}wasRunning(e){return this.#t(t=>t.getItem(H))===e}#t(e){try{return e(this.#s())}catch{return}}};function W(l){try{return JSON.parse(l??"")}catch{return}}var de=`// Raft Playground API 1

// {onElectionTimeout}
function onElectionTimeout(server) {
  // {here} @0-0
  server.role = "candidate"; @1
  server.currentTerm += 1; @1
  server.votedFor = server.id; @1
  server.votes = new Set([server.id]); @3
  persist(server); @8
  for (const peer of server.peers) { @1
    server.send(peer, { @1
      type: "RequestVote", @1
      term: server.currentTerm, @1
      lastLogIndex: lastIndex(server), @7
      lastLogTerm: server.log[lastIndex(server)].term, @7
    }); @1
  } @1
}

function observeTerm(server, term) { @2
  if (term > server.currentTerm) { @2
    server.currentTerm = term; @2
    server.role = "follower"; @2
    server.votedFor = null; @2
    persist(server); @8
  } @2
} @2
 @2
// {onRequestVote}
function onRequestVote(server, request) {
  observeTerm(server, request.term); @2
  const voteGranted = @2
    request.term === server.currentTerm && @2
    isUpToDate(server, request) && @7
    (server.votedFor === null || server.votedFor === request.from); @2
  if (voteGranted) { @2
    server.votedFor = request.from; @2
    server.resetElectionTimer(); @2
    persist(server); @8
  } @2
  return { term: server.currentTerm, voteGranted }; @2
}

function isUpToDate(server, request) { @7
  const lastTerm = server.log[lastIndex(server)].term; @7
  if (request.lastLogTerm !== lastTerm) return request.lastLogTerm > lastTerm; @7
  return request.lastLogIndex >= lastIndex(server); @7
} @7
 @7
// {onRequestVoteReply}
function onRequestVoteReply(server, reply, request) {
  observeTerm(server, reply.term); @3
  if (server.role !== "candidate" || request.term !== server.currentTerm) return; @3
  if (reply.voteGranted) server.votes.add(reply.from); @3
  if (server.votes.size > server.clusterSize / 2) { @3
    server.role = "leader"; @3
    for (const peer of server.peers) { @5
      server.nextIndex[peer] = lastIndex(server) + 1; @5
      server.matchIndex[peer] = 0; @5
    } @5
    onHeartbeatTimeout(server); @4
  } @3
}

// {onHeartbeatTimeout}
function onHeartbeatTimeout(server) {
  for (const peer of server.peers) { @4
    const prevLogIndex = server.nextIndex[peer] - 1; @5
    server.send(peer, { @4
      type: "AppendEntries", @4
      term: server.currentTerm, @4
      prevLogIndex, @5
      prevLogTerm: server.log[prevLogIndex].term, @6
      entries: server.log.slice(prevLogIndex + 1), @5
      leaderCommit: server.commitIndex, @7
    }); @4
  } @4
}

// {onAppendEntries}
function onAppendEntries(server, request) {
  observeTerm(server, request.term); @4
  const term = server.currentTerm; @4
  if (request.term < term) return { term, success: false }; @4
  server.role = "follower"; @4
  server.resetElectionTimer(); @4
  let index = request.prevLogIndex; @5
  if (server.log[index]?.term !== request.prevLogTerm) { @6
    return { term, success: false }; @6
  } @6
  for (const entry of request.entries) { @5
    index += 1; @5
    if (index <= lastIndex(server) && server.log[index].term !== entry.term) { @6
      server.log.length = index; @6
    } @6
    server.log[index] = entry; @5
  } @5
  persist(server); @8
  commit(server, Math.min(request.leaderCommit, index)); @7
  return { term, success: true }; @4
}

// {onAppendEntriesReply}
function onAppendEntriesReply(server, reply, request) {
  observeTerm(server, reply.term); @4
  if (server.role !== "leader" || request.term !== server.currentTerm) return; @5
  const peer = reply.from; @5
  if (reply.success) { @5
    const index = request.prevLogIndex + request.entries.length; @5
    server.matchIndex[peer] = Math.max(server.matchIndex[peer], index); @5
    server.nextIndex[peer] = server.matchIndex[peer] + 1; @5
    const copies = 1 + server.peers.filter((p) => server.matchIndex[p] >= index).length; @7
    if (copies > server.clusterSize / 2 && server.log[index].term === server.currentTerm) { @7
      commit(server, index); @7
    } @7
  } else { @6
    server.nextIndex[peer] = Math.max(server.matchIndex[peer] + 1, request.prevLogIndex); @6
  } @5
}

function commit(server, index) { @7
  server.commitIndex = Math.max(server.commitIndex, index); @7
  while (server.lastApplied < server.commitIndex) { @7
    server.lastApplied += 1; @7
    server.apply(server.lastApplied); @7
    const { request } = server.log[server.lastApplied]; @9
    if (request) execute(server, request); @9
  } @7
} @7
 @7
// {onClientRequest}
function onClientRequest(server, command) {
  if (server.role !== "leader") return; @5
  server.log.push({ term: server.currentTerm, command }); @5
  persist(server); @8
  onHeartbeatTimeout(server); @5
}

function lastIndex(server) { @5
  return server.log.length - 1; @5
} @5
 @5
function persist(server) { @8
  const { currentTerm, votedFor, log } = server; @8
  server.save({ currentTerm, votedFor, log }); @8
} @8
 @8
// {onStart}
function onStart(server, saved) {
  if (saved !== null) Object.assign(server, saved); @8
  server.data = {}; @9
  server.lastSeq = {}; @9
}
 @9
// {onWrite} @9
function onWrite(server, request) { @9
  propose(server, request); @9
} @9
 @9
// {onRead} @9
function onRead(server, request) { @9
  if (server.role === "leader") server.respond(request, server.data[request.key]); @9-9
  propose(server, request); @10
} @9
 @9
function propose(server, request) { @9
  if (server.role !== "leader") return; @9
  server.log.push({ term: server.currentTerm, request }); @9
  persist(server); @9
  onHeartbeatTimeout(server); @9
} @9
 @9
function execute(server, request) { @9
  const { client, seq, key, value } = request; @9
  if (value === undefined) return server.respond(request, server.data[key]); @10
  if (seq > (server.lastSeq[client] ?? 0)) { @9
    server.lastSeq[client] = seq; @9
    server.data[key] = value; @9
  } @9
  server.respond(request, "OK"); @9
} @9
`;function V(l,{first:e}){return de.split(/\r?\n/).flatMap(t=>{let[,s="",r=0,n=1/0]=/^(.*?)(?: @(\d+)(?:-(\d+))?)?$/.exec(t)??[],i=s.replace(/\/\/ \{(\w+)\}/,(o,d)=>`// ${e([`build.api.${d}`],{})}`);return Number(r)<=l&&l<=Number(n)?[{text:i,isNew:Number(r)===l}]:[]})}function N(l,e){return V(l,e).map(({text:t})=>t).join(`
`)}function le(l,e,{t}){return["onWrite","onRead"].filter(r=>S(l,"clients")&&!e.includes(r)).map(r=>`
// ${t(`build.api.${r}`)}
function ${r}(server, request) {
}
`).join("")}var me=["task","hint","api","file"],_=2,L=class{#s;#i;#r;#t;#e="task";#h=1;#c=!1;#n;#a=Object.assign(document.createElement("div"),{id:"brief"});#u=matchMedia("(min-width: 1200px)");constructor(e,t,s,r){this.#s=e,this.#i=t,this.#r=s,this.#t=r,e.replaceChildren();for(let n of[e,this.#a])n.addEventListener("keydown",i=>i.stopPropagation());this.#a.dataset.textOf=e.id,e.after(this.#a),this.#u.addEventListener("change",()=>this.#n&&this.draw(this.#n))}draw(e){let{t}=this.#r,{stage:s,passed:r,status:n,notice:i}=e;s!==this.#n?.stage&&([this.#e,this.#h,this.#c]=["task",1,r.includes(s)]),n.tone==="right"&&!this.#c&&(this.#c=!0,this.#e==="task"&&this.#u.matches&&(this.#e=void 0)),this.#n=e;let o=(c,p)=>{let[f,k]=[this.#f(p+1),r.includes(p+1)];return a`<button type="button" title=${f} aria-label=${k?t("build.stage.passed",{title:f}):f}
        aria-current=${p+1===s?"step":y} ?data-passed=${k}
        @click=${()=>this.#t.go(p+1)}>${p+1}${k?" ✓":""}</button>`},d=c=>{let p=()=>{this.#e=c===this.#e?void 0:c,this.draw(e),this.#s.querySelector(".drawer")?.scrollTo(0,0)};return a`<button type="button" aria-expanded=${c===this.#e} @click=${p}>${t(`build.drawer.${c}`)}</button>`},m=this.#e==="task"&&this.#u.matches,b=this.#e&&a`<div class="drawer" data-name=${this.#e} ?data-unspoken=${this.#e==="api"||this.#e==="file"} role="group" aria-label=${t(`build.drawer.${this.#e}`)} tabindex="0">${this.#v(e)}</div>`;E(m?b:y,this.#a);let h=K({speaks:!0,header:a`<nav aria-label=${t("build.stages")}>${u.map(o)}</nav>`,title:this.#f(s),body:a`<div class="toggles" data-unspoken>${me.map(d)}</div>
        ${m?y:b}
        <div role="alert">${i&&a`<p class="callout ${i.tone?"":"warning"}">${x(i.text)} ${i.action&&g(i.action,"main")}</p>`}</div>
        ${this.#i}`,footer:a`<p role="status" aria-live="off" data-text-of=${this.#s.id} data-tone=${n.tone??y}>${n.tone&&j(n.tone)}<span>${x(n.text)}</span></p>
        ${n.action&&g(n.action,n.tone==="right"?"main":"")}`});this.#s.dataset.drawer=this.#e??"",E(h,this.#s)}#p(e,t){return this.#r.first([`build.stage.${u[e-1]?.name}.${t}`],{})??""}#f(e){return this.#r.t("build.stage",{stage:e,title:this.#p(e,"title")})}#v(e){if(this.#e==="api")return J(this.#r);if(this.#e==="file")return this.#m();if(this.#e==="hint")return this.#o(e);let{t}=this.#r,{section:s,lesson:r}=u[e.stage-1]??u[0],[n,...i]=this.#p(e.stage,"task").split(`
`);return a`<p>${x(n)}</p><ul>${i.map(o=>a`<li>${x(o)}</li>`)}</ul>
      <p><a href="https://raft.github.io/raft.pdf" target="_blank" rel="noreferrer">${t("build.paper",{section:s})}</a>
        · <a href=${D(`/lessons/${r}`)} target="_blank">${t("build.lesson")}</a></p>`}#o(e){let{t}=this.#r,s=()=>{this.#h++,this.draw(e)},r=this.#h>_,n=r?{label:t("build.hint.take"),press:()=>this.#t.takeOurs()}:{label:t(this.#h<_?"build.hint.more":"build.hint.code"),press:s},i=Array.from({length:Math.min(this.#h,_)},(o,d)=>this.#p(e.stage,`hint${d+1}`));return a`<div>${r?a`<p>${t("build.hint.ours")}</p>`:i.map(o=>a`<p>${x(o)}</p>`)}</div>
      ${g(n)}${r?this.#d(e.stage):y}`}#d(e){let t=V(e,this.#r),s=t.flatMap(({text:n},i)=>n.startsWith("function")?[i]:[]),r=s.map((n,i)=>t.slice(n,s[i+1]).filter(({text:o})=>!o.startsWith("//"))).filter(n=>n.some(({isNew:i})=>i));return a`<pre translate="no">${r.flat().map(({text:n,isNew:i})=>i?a`<ins>${n}\n</ins>`:`${n}
`)}</pre>`}#m(){let{t:e}=this.#r,t=({target:i})=>{let o=i;o.files?.[0]&&this.#t.open(o.files[0]),o.value=""},s=({time:i,code:o})=>{let d=new Date(i).toLocaleString(document.documentElement.lang),m=e("build.file.restore",{when:d,lines:o.split(`
`).length});return a`<p>${g({label:m,press:()=>this.#t.restore(o)},"plain")}</p>`},r=this.#t.best(),n=r&&{label:e("build.file.best.restore",r),press:()=>this.#t.restore(r.code)};return a`<p>${e("build.file.about")}</p>
      <p>${g({label:e("build.file.download"),press:()=>this.#t.download()})}
        <label class="press"><input class="unseen" type="file" @change=${t} />${e("build.file.open")}</label></p>
      ${n&&a`<p>${g(n,"plain")}</p>`}
      ${this.#t.versions().map(s)}`}};var fe=400,ve=1e4,P=class{player;#s;#i=new I;#r=new I(()=>sessionStorage);#t;#e;#h;#c;#n;#a;#u={};#p;#f;#v;#o="checking";#d;#m=!0;#y=!1;#w;#g;constructor(e,t){let s=this.#i.load();this.#s=t,this.#n=s&&u[s.stage-1]?s.stage:1,this.#a=s?.passed??[],this.#t=new re(e),this.#e=new z(s?.code??N(0,t),t,()=>this.#T(fe)),this.player=new Y(r=>this.#b(r),t,r=>this.#C(r)),this.#h=new L(e.querySelector("#task"),this.#e.element,t,{go:r=>this.#I(r),takeOurs:()=>this.#x(N(this.#n,t)),download:()=>{this.#R()},open:r=>{this.#S(r)},restore:r=>this.#x(r),best:()=>this.#i.best(),versions:()=>this.#i.versions()}),this.#c=e.querySelector("pg-build-run"),this.#c.onCall=r=>this.#e.showRan(r&&this.player.shown?.source===this.#e.code?r.lines:[]),this.#c.onPick=({handler:r},n)=>this.#$(this.#e.lineOf(r),n),this.#O(),this.#q()}#O(){addEventListener("storage",({key:e})=>e===T&&this.#A()),addEventListener("pageshow",({persisted:e})=>e&&this.#m&&location.reload()),addEventListener("focus",()=>this.#o==="stale"&&this.#q()),addEventListener("pagehide",()=>this.#g&&this.#r.markRunning(this.#g.source,!1)),addEventListener("beforeunload",e=>this.#m||e.preventDefault()),X(([e])=>{this.#S(e)}),Q()}#A(){let e=this.#m?this.#i.load():void 0;e!==void 0&&(this.#a=e.passed,e.code!==this.#e.code&&(clearTimeout(this.#w),this.#t.cancel(),[this.#e.code,this.#o]=[e.code,"stale"]),this.#l())}#q(){this.#r.wasRunning(this.#e.code)?(this.#o="held",this.#l()):this.#k()}#I(e){this.#n=e;let t=le(e,this.#e.code,this.#s);t&&(this.#e.code+=t),document.querySelector("#task h2")?.focus(),this.#T(0),this.#$(this.#e.lineOf(u[e-1]?.handler??""),!1)}async#S(e){let t=await ne(e);if(t!==void 0)return this.#x(t);this.#d={text:this.#s.t("build.file.unreadable",{name:e.name,n:G.characters})},this.#l()}async#R(){let[e,{t}]=[this.#e.code,this.#s];R(e);let s={text:t("build.file.grading")},r=this.#o==="held";if(this.#d=r?{text:t("build.file.unchecked"),action:this.#L(0)}:s,this.#l(),r)return;let n=await this.#b({do:"grade",source:e}),i=n.passed??0;if(this.#i.notePass({code:e,stage:i}),this.#d!==s)return;let o=this.#F(n);this.#d=o===void 0?void 0:{text:o,action:this.#L(i)},this.#l()}#F({passed:e,problem:t,obstacle:s}){let[r,{t:n}]=[e??0,this.#s];if(t===void 0)return e===void 0?void 0:n("build.file.score.all",{stage:r});let i=A(t,this.#s);return s||t.code==="stuck"||t.code==="noWorker"?i:n("build.file.score",{stage:r,n:u.length,next:r+1,problem:i})}#L(e){let[t,{t:s}]=[this.#i.best(),this.#s];if(t===void 0||t.stage<=e||t.code===this.#e.code)return;let r=()=>{R(t.code),this.#d={text:s("build.file.best.downloaded",t),tone:"right"},this.#l()};return{label:s("build.file.best.download",t),press:r}}#x(e){let t=this.#i.keep(this.#e.code);t||R(this.#e.code),this.#e.code=e,this.#T(0,{text:this.#s.t(t?"build.file.kept":"build.file.downloaded")})}#T(e,t){this.#d=t,this.#P(),this.#t.cancel(),clearTimeout(this.#w),(this.#o!=="held"||!this.#r.wasRunning(this.#e.code))&&(this.#o="checking",this.#w=setTimeout(()=>{this.#k()},e)),this.#l()}#P(){this.#m=this.#i.save({code:this.#e.code,stage:this.#n,passed:this.#a})}async#b(e){this.#g=e,this.#r.markRunning(e.source,!0);let t=await this.#t.ask(e);return this.#g===e&&(this.#g=void 0,this.#r.markRunning(e.source,t.problem?.code==="stuck")),t}async#k(){let[e,t]=[this.#e.code,this.#n],s=()=>e===this.#e.code&&t===this.#n;this.#o="checking",this.#l();let r=setTimeout(()=>{this.#y=!0,this.#l()},ve),n=await this.#b({do:"check",source:e,stage:t,last:this.#v});n.pass&&this.#i.notePass({code:e,stage:t});let i=n.pass&&await this.#H(e,t);clearTimeout(r),this.#y=!1,!(!s()||!(n.pass||n.problem))&&(this.#u=n,this.#f=i,this.#v=n.plan??this.#v,n.pass&&(this.#a=[...new Set([...this.#a,...Array.from({length:t},(o,d)=>d+1)])],this.#P()),await this.#E(e),s()&&(this.#o="done"),this.#l())}async#H(e,t){if(t!==Z&&t!==u.length)return;let{metrics:s}=await this.#b({do:"measure",source:e,stage:t});return s&&{metrics:s,hasClients:S(t,"clients")}}async#E(e){let{pass:t,plan:s,problem:r}=this.#u;this.#f?await this.player.show({source:e,plan:ee(this.#n),actions:[]}):t?await this.player.playFreely(e,this.#n):s?await this.player.show({source:e,plan:s,actions:[]}):this.#C(r)}#C(e){let[t,{t:s},{pass:r}]=[this.#s,this.#s,this.#u],n=e?void 0:this.player.shown,i=e??n?.run.problem,{source:o=this.#e.code,actions:d=[],run:m}=n??{},b=m?.causes??[],h=se(n,e,t),{isPlay:c}=h;if(r&&!i&&d.every(({at:v,command:$})=>v===0||$.do==="play")){let v=c?void 0:this.#f,$=v?s(v.hasClients?"build.pass.database":"build.pass.all"):s("build.pass",{stage:this.#n});h={...h,title:$,tone:"right",finale:v,texts:[s("build.pass.runs",{n:r.scenarios,runs:t.number(r.runs)})],warning:t.first(r.warnings.map(he=>`build.warning.${he}`),{})}}let p={label:s(r?"build.play.again":"build.play.back"),press:()=>{this.#E(o)}},f=(v,$)=>({label:v,press:()=>{this.player.playFreely(o,this.#n,$)}}),k=h.hasClients?[f(s("build.play.write"),O.write),f(s("build.play.read"),O.read)]:[f(s("build.play"))];this.#c.report={...h,actions:c?[p]:n?k:[]};let ue=b.length>0?h.texts[0]:h.title;o===this.#e.code&&this.#e.showError(i&&this.#M(i,b[0]),ue?.replaceAll("`","")??""),c||(this.#p=b[0])}#M({kind:e,line:t,fields:s},r){return r?r.line??this.#e.lineOf(r.handler):t??(e==="error"?this.#e.lineOf(String(s.handler)):void 0)}#$(e,t){t&&U("code"),this.#e.reveal(e,t)}#l(){let e=this.#m?this.#d:{...this.#d,text:this.#s.t("build.file.unsaved")};document.body.dataset.state=this.#o,this.#h.draw({stage:this.#n,passed:this.#a,status:this.#B(),notice:e})}#B(){let[{t:e},{problem:t},s]=[this.#s,this.#u,this.#n];if(this.#o==="checking")return{text:e(this.#y?"build.status.slow":"build.status.checking")};let r={label:e("build.status.run"),press:()=>{this.#k()}};if(this.#o!=="done")return{text:e(`build.status.${this.#o}`),action:r};if(t!==void 0){let i=this.#M(t,this.#p),o=i?{label:e("build.status.line",{line:i}),press:()=>this.#$(i,!0)}:void 0;return{text:this.#p?.line?te(this.#p,this.#s):A(t,this.#s),tone:"wrong",action:t.code==="noWorker"?r:o}}let n=s<u.length?{label:e("build.next"),press:()=>this.#I(s+1)}:{label:e("build.file.download"),press:()=>{this.#R()}};return{text:e(this.#u.pass?.warnings.length?"build.status.warned":"build.pass",{stage:s}),tone:"right",action:n}}};await ie(P);
