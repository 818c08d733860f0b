import{c as m}from"./chunk-EYFY3I4Q.js";import{a as v}from"./chunk-UWDHQT3F.js";import"./chunk-QZP7MIUR.js";import"./chunk-YN4SN6RR.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import{Ta as x,a as l,d,ga as c,na as y,sc as f}from"./chunk-TRNE6L43.js";import"./chunk-7GLM7VCO.js";var $=[{title:"ui.figure.requestVote",carries:"ui.figure.requestVote.carries",rules:["refuseOldTermVote","voteOncePerTerm","logUpToDate"]},{title:"ui.figure.appendEntries",carries:"ui.figure.appendEntries.carries",rules:["refuseOldTermAppend","prevLogMatches","truncateOnConflict","replaceConflict","truncateTail","appendNew","learnCommit","commitVerified","ackVerified"]},{title:"ui.figure.all",rules:["applyCommitted","higherTerm","keepVoteInTerm"]},{title:"ui.figure.followers",rules:["heardLeader","electionTimeout","randomTimeouts"]},{title:"ui.figure.candidates",rules:["startElection","majorityWins","staleVoteReply","voteCountsOnce","leaderSeen","electionAgain"]},{title:"ui.figure.leaders",rules:["heartbeat","leaderAppends","backtrack","staleAppendReply","commitMajority","commitOwnTerm","noOpAtTermStart"]},{title:"ui.figure.snapshots",carries:"ui.figure.snapshots.carries",rules:["refuseOldSnapshot","snapshotChunks","snapshotDone","snapshotKeepsSuffix","snapshotReplacesLog","snapshotRetry"]},{title:"ui.figure.preVote",rules:["preVote","preVoteChangesNothing","preVoteWhileLed","preVoteAdoptsTerm","checkQuorum","voteWhileLed"]},{title:"ui.figure.transfer",rules:["transferStopsProposals","transferToCaughtUp","transferAborts"]},{title:"ui.figure.members",rules:["confOnAppend","oneVoterAtATime","oneChangeAtATime","ownTermBeforeChange","jointNeedsBoth","leaveJointCommitted","onlyVotersCount","onlyVotersCampaign","removedLeaderDoesNotCount","removedLeaderStepsDown"]},{title:"ui.figure.reads",rules:["readOwnTermFirst","readConfirmed","readRoundAfter","readApplied","leaseFromSend","leaseDrift","leaseVoidAtTransfer","exactlyOnce"]}],b=["durableVote","durableLog"],w=[{title:"ui.figure.prepare",rules:["ownBallots","oneProposer","majorityPromises","stalePromise"]},{title:"ui.figure.promise",rules:["promiseHigher","reportAccepted"]},{title:"ui.figure.accept",rules:["adoptHighest","fillGaps"]},{title:"ui.figure.accepted",rules:["acceptPromised"]},{title:"ui.figure.learn",rules:["majorityAccepts","staleAccepted","countOnce","applyInOrder"]}],T=["durablePromise","durableAccept"],O=400;function S(a,e,t,o){if(e?.rule!==void 0&&a.event(e.seq)?.kind!=="ruleSet")return e;let s=Math.min(e?.seq??t,t),i=(e===void 0?[]:R(a,e,t).flatMap(r=>m(r).length===0?[]:f(r,o)??[])).reduce((r,u)=>r===void 0||u.weight>=r.weight?u:r,void 0);if(i!==void 0)return i;for(let r=s;r>s-O;r--){let u=a.event(r);if(u===void 0)return;let p=m(u).length===0?void 0:f(u,o);if(p!==void 0&&p.weight>0)return p}}function A(a,e,t,o){let s=new Map;if(e?.rule===void 0)return s;s.set(e.rule,e);for(let n of R(a,e,t).reverse())for(let i of m(n)){let r=s.has(i)?void 0:f(n,o,i);r!==void 0&&s.set(i,r)}return s}function R(a,{seq:e,at:t},o){let s=e;for(;a.event(s-1)?.at===t;)s--;let n=[];for(let i=s;i<=Math.max(e,o);i++){let r=a.event(i);if(r?.at!==t)break;n.push(r)}return n}var g=class extends c{panel="rules";isRead=!0;#e;#t=new Map;#r;inputs(e){let{past:t,narration:o,shown:s,words:n}=e,i=t.reached(s);return this.#e=S(t,o,i,n),this.#t=A(t,this.#e,i,n),[n,e.sections,e.state.broken,this.#e?.seq,this.#t.size,t.lineage,k(e,this.#e)]}view(e){let{t}=e.words;return l`
      <h2 id="figure-title" class="unseen">${t("ui.figure")}</h2>
      <div class="scroll" data-scrolls tabindex="0" role="region" aria-labelledby="figure-title">
        <div class="boxes">
          ${this.#i(e)}
          ${(e.state.algorithm===void 0?$:w).map(o=>this.#o(o,e))}
        </div>
      </div>
    `}drawn(){if(this.#e?.seq===this.#r)return;this.#r=this.#e?.seq;let e=this.querySelector(".scroll"),t=this.querySelector('[aria-current="true"]');e!==null&&t!==null&&v(e,t)}#i(e){let{t}=e.words,o=k(e,this.#e),s=o===void 0?[]:I(o,e);return l`
      <section>
        <h3>${t("ui.figure.state",{server:o?.server??""})}</h3>
        <dl class="values">
          ${s.map(([n,i,r])=>l`<div><dt>${n} <span class="hint">${t(i)}</span></dt><dd>${r}</dd></div>`)}
        </dl>
        <ul>${(e.state.algorithm===void 0?b:T).map(n=>this.#n(n,e))}</ul>
      </section>
    `}#o({title:e,carries:t,rules:o},s){let{t:n}=s.words;return l`
      <section>
        <h3>${n(e)}</h3>
        ${t===void 0?d:l`<p class="hint">${n(t)}</p>`}
        <ul>${o.map(i=>this.#n(i,s))}</ul>
      </section>
    `}#n(e,{words:t,sections:o,state:s}){let n=t.first([`rule.${e}.text`],{});if(o[e]===void 0||n===void 0)return d;let i=s.broken.includes(e),r=this.#t.get(e);return l`
      <li aria-current=${r!==void 0&&r===this.#e?"true":d} ?data-also=${r!==void 0&&r!==this.#e} data-broken=${i?"true":"false"}>
        <button type="button" data-rule=${e} data-of=${r?.seq??d} @click=${x}>
          <span class="text">${i?l`<s>${n}</s>`:n}</span>
          <span class="hint">${o[e]}${i?l` <strong>${t.t("ui.rules.broken")}</strong>`:d}</span>
          ${r===void 0?d:l`<span class="numbers ${r.tone}"><span class="at">${t.ms(Math.floor(r.at/1e3)*1e3)}</span> ${r.text}</span>`}
        </button>
      </li>
    `}};function k({state:a,selected:e},t){let o=t?.server??e;return a.servers.find(({server:s})=>s===o)}function I(a,{state:e,words:{t}}){let{currentTerm:o,votedFor:s,commitIndex:n,lastApplied:i,peers:r,role:u}=a;if(e.algorithm!==void 0)return[[t("ui.inspector.term"),"ui.figure.persistent",t("ui.log.number",{term:o})],[t("ui.inspector.log"),"ui.figure.persistent",t("ui.inspector.entries",{n:y(a)})],[t("ui.inspector.commitIndex"),"ui.figure.volatile",String(n)],["lastApplied","ui.figure.volatile",String(i)]];let p=M=>Object.entries(r).map(([V,C])=>`${V} ${C[M]}`).join(t("ui.separator"));return[["currentTerm","ui.figure.persistent",String(o)],["votedFor","ui.figure.persistent",s??t("ui.none")],["log[]","ui.figure.persistent",t("ui.figure.upTo",{index:y(a)})],["commitIndex","ui.figure.volatile",String(n)],["lastApplied","ui.figure.volatile",String(i)],...u==="leader"?[["nextIndex[]","ui.figure.leader",p("nextIndex")],["matchIndex[]","ui.figure.leader",p("matchIndex")]]:[]]}var h=class extends c{panel="rules";inputs({state:e,words:t}){return[e.violations,e.algorithm,t]}view({state:e,words:t,properties:o,paxosProperties:s}){let{t:n}=t,i=new Map(e.violations.map(u=>[u.property,u])),r=[...new Set([...e.algorithm===void 0?o:s,...i.keys()])];return l`
      <details ?open=${i.size>0}>
        <summary class=${i.size===0?"":"fallen"}>${i.size===0?n("ui.safety.allHold",{n:r.length}):n("ui.safety.someFell",{n:i.size,total:r.length})}</summary>
        <div class="scroll" data-scrolls tabindex="0" role="region" aria-label=${n("ui.safety")}>
          <ul class="properties">${r.map(u=>this.#e(u,i.get(u),t))}</ul>
        </div>
      </details>
    `}#e(e,t,o){let{t:s}=o,n=o.first([`property.${e}.text`],{});return l`
      <li data-property=${e} data-state=${t===void 0?"holds":"violated"}>
        <span class="sign" aria-hidden="true">${t===void 0?"✓":"✕"}</span>
        <div>
          <h3>${o.first([`property.${e}.name`],{})??e}</h3>
          ${n===void 0?d:l`<p>${n}</p>`}
          ${t===void 0?l`<p class="hint">${s("ui.safety.holds")}</p>`:l`<button class="chip small" type="button" @click=${()=>this.raise({kind:"contradiction",violation:t.seq})}>${s("ui.safety.violated",{at:t.at})}</button>`}
        </div>
      </li>
    `}};customElements.define("pg-figure",g);customElements.define("pg-safety",h);
