import{a as ut,b as mt,c as Mt,d as T,e as E,f as $t,g as c,h as kt,i as k,j as xt,k as Et,m as Rt,n as St,o as Tt,p as Pt,q as At,r as Ct,s as Lt,t as D,u as R,v as G,w as Ht,x as It,z as _t}from"./chunk-OLJDSKXL.js";import{c as zt}from"./chunk-YN4NFY5U.js";import{a as pt,b as ft,c as vt,d as yt,e as gt,f as bt,g as wt}from"./chunk-DA2SEVYX.js";import{p as lt,q as ht,t as ct}from"./chunk-CHTACZRV.js";import"./chunk-VEDDXUS7.js";import"./chunk-FDVFGQMZ.js";import"./chunk-F6ZDM5TF.js";import"./chunk-BVVJ6AW3.js";import{Da as it,Ea as J,Fa as nt,Ib as rt,K as _,N as Y,a as m,d as M,ic as st,ja as z,la as $,ma as Q,pb as ot,qc as q,rc as at,sc as dt}from"./chunk-2ZLG4TT4.js";import"./chunk-7GLM7VCO.js";var qt=["election","commit","fault","violation"],O=class extends ${panel="timeline";inputs({words:t,landmark:e,status:i,control:n,travel:r,looking:s}){return[t,e,i,n,r.branch,s]}view(t){let{landmark:e,words:i}=t,{t:n}=i,r=n(Y[e]),s=(a,l,h,f="",p=()=>this.do(l))=>this.act(a,l,t,{look:"square",name:h,title:f===""?h:`${h} (${f})`,press:p}),d=a=>s(a?vt:ft,{do:"jump",to:e},n(a?"ui.jump.back":"ui.jump.on",{what:r}),a?"[":"]",()=>this.raise({kind:"jump",back:a}));return m`
      ${s(pt,{do:"branch"},n("ui.branch.here"),"",()=>this.do(this.#t()))}
      <div class="jumps" role="group" aria-label=${n("ui.jump")}>
        ${d(!0)}
        <select aria-label=${n("ui.jump")} @change=${a=>this.#e(a)}>
          ${qt.map(a=>m`<option value=${a} ?selected=${a===e}>${n(Y[a])}</option>`)}
        </select>
        ${d(!1)}
      </div>
    `}#t(){let{model:t}=this;return t?.looking===!0?{do:"branch",at:t.shown}:{do:"branch"}}#e({target:t}){let e=t instanceof HTMLSelectElement?qt.find(i=>i===t.value):void 0;e!==void 0&&this.raise({kind:"aim",to:e})}};var F=class extends ${inputs({words:t,travel:e,playing:i,looking:n,control:r,status:s}){return[t,e.branches,e.branch,i,n,r,s]}view(t){let{travel:e,words:i}=t,n=ut(e.branches??[],e.branch);if(n.length<2)return M;let{t:r}=i;return m`
      <nav class="branches" aria-label=${r("ui.branches")} data-scrolls>
        <h3>${r("ui.branches")}</h3>
        <ol>
          ${mt(n).map(s=>this.#t(s,t))}
        </ol>
        <button class="chip small" type="button" data-testid="compare" @click=${()=>this.raise({kind:"dialog",dialog:"compare"})}>${r("ui.compare")}</button>
      </nav>
    `}drawn(){for(let t of this.querySelectorAll("[data-depth]"))t.style.setProperty("--depth",t.dataset.depth??"0")}#t({branch:t,depth:e},i){let{id:n}=t,{words:r}=i,{branch:s}=i.travel,d=n===s?void 0:_({do:"switch",branch:n},i),[a,l]=[lt(t,r),ht(t,r)],h=r.t("ui.branch.go",{id:n,name:a,length:l});return m`
      <li data-depth=${Math.min(e,6)}>
        <button type="button" aria-current=${n===s?"true":M} aria-disabled=${d===void 0?M:"true"} aria-label=${h} title=${d??h}
          @click=${()=>n!==s&&this.raise({kind:"command",command:{do:"switch",branch:n}})}
        ><b>${n}</b> <span>${a} <small>${l}</small></span></button>
      </li>
    `}};var L=(o,t)=>{let e=o._$AN;if(e===void 0)return!1;for(let i of e)i._$AO?.(t,!1),L(i,t);return!0},N=o=>{let t,e;do{if((t=o._$AM)===void 0)break;e=t._$AN,e.delete(o),o=t}while(e?.size===0)},Dt=o=>{for(let t;t=o._$AM;o=t){let e=t._$AN;if(e===void 0)t._$AN=e=new Set;else if(e.has(o))break;e.add(o),ee(t)}};function Zt(o){this._$AN!==void 0?(N(this),this._$AM=o,Dt(this)):this._$AM=o}function te(o,t=!1,e=0){let i=this._$AH,n=this._$AN;if(n!==void 0&&n.size!==0)if(t)if(Array.isArray(i))for(let r=e;r<i.length;r++)L(i[r],!1),N(i[r]);else i!=null&&(L(i,!1),N(i));else L(this,o)}var ee=o=>{o.type==it.CHILD&&(o._$AP??=te,o._$AQ??=Zt)},X=class extends nt{constructor(){super(...arguments),this._$AN=void 0}_$AT(t,e,i){super._$AT(t,e,i),Dt(this),this.isConnected=t._$AU}_$AO(t,e=!0){t!==this.isConnected&&(this.isConnected=t,t?this.reconnected?.():this.disconnected?.()),e&&(L(this,t),N(this))}setValue(t){if(ct(this._$Ct))this._$Ct._$AI(t,this);else{let e=[...this._$Ct._$AH];e[this._$Ci]=t,this._$Ct._$AI(e,this,0)}}disconnected(){}reconnected(){}};var b=()=>new tt,tt=class{},Z=new WeakMap,w=J(class extends X{render(o){return M}update(o,[t]){let e=t!==this.G;return e&&this.rt(void 0),(e||this.lt!==this.ct)&&(this.G=t,this.ht=o.options?.host,this.rt(this.ct=o.element)),M}rt(o){if(this.G!==void 0)if(this.isConnected||(o=void 0),typeof this.G=="function"){let t=this.ht??globalThis,e=Z.get(t);e===void 0&&(e=new WeakMap,Z.set(t,e)),e.get(this.G)!==void 0&&this.G.call(this.ht,void 0),e.set(this.G,o),o!==void 0&&this.G.call(this.ht,o)}else this.G.value=o}get lt(){return typeof this.G=="function"?Z.get(this.ht??globalThis)?.get(this.G):this.G?.value}disconnected(){this.lt===this.ct&&this.rt(void 0)}reconnected(){this.rt(this.ct)}});var Gt=20,Ot=8.5;function Ft({earlier:o,later:t},{lanes:e,left:i,width:n},r){let d=(o===void 0?[t]:[o,t]).map(({at:h,lane:f},p)=>({x:E(r,i,n,h),y:e.find(({name:g})=>g===f)?.y??kt/2,label:String(p+1)})),[a,l]=d;return a===void 0||l===void 0?d:a.y===l.y&&l.x-a.x<Gt?[{...a,x:l.x-Gt},l]:d}function Nt(o,t,e,i,n){o.save(),o.beginPath(),o.rect(e-Ot,0,o.canvas.width,o.canvas.height),o.clip(),o.strokeStyle=i.danger,o.lineWidth=2,o.setLineDash([4,3]),o.beginPath();for(let{x:r,y:s}of t)o.lineTo(r,s);o.stroke(),o.setLineDash([]),o.font=`700 11px ${n.sans}`,o.textAlign="center",o.textBaseline="middle";for(let{x:r,y:s,label:d}of t)o.beginPath(),o.arc(r,s,Ot,0,2*Math.PI),o.fillStyle=i.surface,o.fill(),o.stroke(),o.fillStyle=i.danger,o.fillText(d,r,s+.5);o.restore()}var Xt=1/8;function jt(o,t,e,i){let n=r=>({kind:"look",at:r});switch(o){case"ArrowLeft":case"ArrowDown":return n(at(t,e));case"ArrowRight":case"ArrowUp":return n(dt(t,e)??1/0);case"PageDown":return n(e-Xt*i);case"PageUp":return n(e+Xt*i);case"Home":return n(t.first);case"End":return n(1/0);case"Enter":return{kind:"go"};case"Escape":return{kind:"now"};default:return}}function Kt({span:o},t,e){return t*e/o}function Bt(o,t,e){let i=Kt(o,t,e);return{...o,start:Math.floor(o.start*i)/i}}function Vt(o,t,e){let i=o.span/t*e;return{scale:{...o,span:o.span+i},beyond:i}}function Wt(o,t,e,i){if(o.span!==t.span)return;let n=Kt(t,e,i),r=Math.floor(t.start*n+1e-6)-Math.round(o.start*n);return r<0?void 0:r/i}var K=class{#t=b();#e=b();#n=b();#r=b();#d=b();#s;#o;#i=0;#a=0;template=m`
    <canvas aria-hidden="true" ${w(this.#t)}></canvas>
    <div class="flow" aria-hidden="true">
      <canvas ${w(this.#e)}></canvas>
      <div class="past" ${w(this.#d)}><canvas ${w(this.#n)}></canvas></div>
      <canvas ${w(this.#r)}></canvas>
    </div>
  `;get picture(){return this.#s}get glide(){return this.#a}paint(t,e,i,n){let{chart:r,size:s,filter:d,palette:a,fonts:l,labels:h}=t,f=n?128:0,p=n?Bt(e,s.width-c,devicePixelRatio):e,g={width:s.width+f,height:s.height},{scale:x,beyond:A}=Vt(p,s.width-c,f),u=Et(r,x,g,d,i+A),[C,U,H,I]=[this.#t,this.#e,this.#n,this.#r].map(({value:v})=>v);C===void 0||U===void 0||H===void 0||I===void 0||(j(C,s,v=>Rt(v,u,s.width,a,l)),j(U,g,v=>St(v,u,a,l,h)),j(H,g,v=>Tt(v,u,a,l,h)),j(I,g,v=>{Pt(v,u,a),t.rings!==void 0&&Nt(v,t.rings(u,x),c,a,l)}),[this.#s,this.#o,this.#i]=[u,p,f],this.#l(0),this.until(e,i,s))}slide(t,e,i){if(this.#o===void 0||this.#i===0)return!1;let n=Wt(this.#o,t,i.width-c,devicePixelRatio);return n===void 0||n>this.#i?!1:(this.#l(n),this.until(t,e,i),!0)}until(t,e,i){let n=this.#d.value;if(n===void 0)return;let r=E(t,c,i.width-c,e),s=this.#i===0?"":`inset(0 ${Math.max(0,Math.round((i.width-r)*10)/10)}px 0 0)`;R(n,{clipPath:s,height:`${i.height-k}px`})}#l(t){this.#a=t;let e=t===0?"":`translateX(${-t}px)`;for(let{value:i}of[this.#e,this.#n,this.#r])i!==void 0&&R(i,{transform:e})}};function j(o,t,e){let i=G(o,t);i!==null&&(i.clearRect(0,0,t.width,t.height),i.save(),e(i),i.restore())}var Ut={mark:9,line:5},Yt={mark:16,line:10};function Qt({marks:o,calls:t,arrows:e,left:i},n,r,s){if(n<i)return;let d=et(o,s.mark,u=>Math.hypot(u.x-n,u.y-r));if(d!==void 0)return{seq:d.mark.seq,at:d.mark.start};let a=et(t,s.mark,u=>Math.hypot(Math.max(u.x1-n,0,n-u.x2),u.y-r));if(a!==void 0)return ne(a,n,s);let l=et(e,s.line,u=>oe(u,n,r));if(l===void 0)return;let{arrow:h,x1:f,y1:p,x2:g,y2:x}=l;return Math.hypot(n-g,r-x)<Math.hypot(n-f,r-p)&&h.endSeq!==void 0?{seq:h.endSeq,at:h.end}:{seq:h.seq,at:h.start}}function ne({call:o,x1:t,x2:e,point:i},n,r){return o.point!==void 0&&i!==void 0&&Math.abs(i-n)<=r.mark?o.point:Math.abs(e-n)<Math.abs(t-n)&&o.endSeq!==void 0?{seq:o.endSeq,at:o.end}:{seq:o.seq,at:o.start}}function et(o,t,e){let i,n=t;for(let r of o){let s=e(r);s>n||(n=s,i=r)}return i}function oe({x1:o,y1:t,x2:e,y2:i},n,r){let s=(e-o)**2+(i-t)**2,d=s===0?0:Math.max(0,Math.min(1,((n-o)*(e-o)+(r-t)*(i-t))/s));return Math.hypot(o+d*(e-o)-n,t+d*(i-t)-r)}var re=4,B=class{#t;#e=new Map;#n;constructor(t){this.#t=t}get scrubs(){return this.#n?.kind==="scrub"}down(t){let e=this.#t.lanes();if(e===void 0||t.button!==0)return;e.setPointerCapture(t.pointerId),this.#e.set(t.pointerId,t.clientX),this.#t.hover(void 0);let{x:i,y:n}=this.#o(t),r=t.target instanceof Element&&t.target.closest(".playhead")!==null,s=n>(this.#t.painted().picture?.size.height??1/0)-k;r||s?(this.#n={kind:"scrub"},s&&this.#d(t),this.#t.playhead()?.focus({preventScroll:!0})):this.#n={kind:"pan",x:i,y:n,moved:this.#e.size>1}}over(t){let e=this.#e.get(t.pointerId);if(e===void 0){this.#t.hover(this.#s(t));return}let i=this.#n;if(this.#e.size===2)this.#r(t);else if(i?.kind==="scrub")this.#d(t);else if(i?.kind==="pan"){let{x:n,y:r}=this.#o(t);if(i.moved||=Math.hypot(n-i.x,r-i.y)>re,i.moved)this.#t.pan((e-t.clientX)/this.#a);else return}this.#e.set(t.pointerId,t.clientX)}up(t){let e=this.#n;if(this.let(t),e?.kind==="scrub")this.#t.settle();else if(e?.kind==="pan"&&!e.moved){let i=this.#s(t);i!==void 0&&this.#t.visit(i)}}let(t){this.#e.delete(t.pointerId),this.#n=void 0}twice(t){let{x:e}=this.#o(t);e>=c&&this.#s(t)===void 0&&this.#t.visit({at:this.#i(t.clientX)})}wheel(t){let e=document.documentElement,i=e.scrollHeight>e.clientHeight+1;if(Math.abs(t.deltaX)>Math.abs(t.deltaY))t.preventDefault(),this.#t.pan(t.deltaX/this.#a);else if(t.ctrlKey||!i){t.preventDefault();let n=t.deltaMode===WheelEvent.DOM_DELTA_LINE?t.deltaY*18:t.deltaY;this.#t.zoom(2**(Math.max(-240,Math.min(240,n))/(t.ctrlKey?120:320)),this.#i(t.clientX))}}#r(t){let e=[...this.#e].find(([s])=>s!==t.pointerId)?.[1],i=this.#e.get(t.pointerId);if(e===void 0||i===void 0)return;let[n,r]=[Math.abs(i-e),Math.abs(t.clientX-e)];n<8||r<8||this.#t.zoom(n/r,this.#i((t.clientX+e)/2))}#d(t){let{x:e}=this.#o(t);this.#t.scrub(this.#i(t.clientX),e<c||e>this.#t.width())}#s(t){let{x:e,y:i}=this.#o(t),{picture:n,glide:r}=this.#t.painted(),s=t instanceof PointerEvent&&t.pointerType==="touch"?Yt:Ut;return n===void 0||e<c?void 0:Qt(n,e+r,i,s)}#o(t){let e=this.#t.lanes()?.getBoundingClientRect();return{x:t.clientX-(e?.left??0),y:t.clientY-(e?.top??0)}}#i(t){let e=this.#t.lanes()?.getBoundingClientRect().left??0;return this.#t.instantAt(Math.max(c,Math.min(this.#t.width(),t-e)))}get#a(){return Math.max(1,this.#t.width()-c)}};var se=["focus","context","all"],Jt=1.6,V=class extends ${isPainted=!0;isRead=!0;#t=Mt;#e="context";#n;#r=new K;#d={kept:[],grows:[]};#s;#o={sans:"sans-serif",mono:"monospace"};#i={width:0,height:0};#a=!0;#l=!1;#b=0;#w;#u;#M;#$;#k;#h=new B({lanes:()=>this.#m.value,playhead:()=>this.#p.value,width:()=>this.#i.width,painted:()=>this.#r,instantAt:t=>$t(this.#t,c,this.#v,t),scrub:(t,e)=>{this.#g(t,void 0,!0),e&&this.#c({kind:"reveal",at:t})},settle:()=>this.raise({kind:"go"}),pan:t=>this.#c({kind:"pan",share:t}),zoom:(t,e)=>this.#y(t,e),visit:({at:t,seq:e})=>{this.#g(t,e),this.raise({kind:"go"})},hover:t=>this.#C(t)});#m=b();#p=b();#x=b();#E=b();#R=new ResizeObserver(([t])=>{t!==void 0&&(this.#i={width:Math.round(t.contentRect.width),height:Math.round(t.contentRect.height)},this.again())});#S=new IntersectionObserver(t=>{this.#a=rt(t),this.#a&&this.again()});#T=new MutationObserver(()=>this.#f());#P=matchMedia("(prefers-color-scheme: dark)");#f=()=>{this.#s=void 0,this.again()};connectedCallback(){this.#S.observe(this),this.#T.observe(document.documentElement,{attributeFilter:["data-theme"]}),this.#P.addEventListener("change",this.#f)}disconnectedCallback(){this.#R.disconnect(),this.#S.disconnect(),this.#T.disconnect(),this.#P.removeEventListener("change",this.#f)}draw(t){this.#u=void 0,super.draw(t),t.contradiction!==this.#$&&(this.#$=t.contradiction,this.scrollIntoView({block:"nearest"})),this.#a&&this.#A(t,!0)}glide(t){this.#u=void 0,this.#a&&this.#A(t,!1)}inputs(t){let{words:e,travel:i,playing:n,looking:r,control:s,status:d,past:a}=t,l=n&&!r?0:t.shown;return[e,this.#e,this.#l,this.#t.follows,(i.from??0)>0,a.first,l,n,r,s,d]}view(t){let{t:e}=t.words;return m`
      <div class="strip">
        <h2>${e("ui.spacetime")}</h2>
        <div class="beats" role="radiogroup" aria-label=${e("ui.spacetime.beats")}>
          <span aria-hidden="true">${e("ui.spacetime.beats")}</span>
          ${se.map(i=>m`
              <label class="pick" ?data-chosen=${i===this.#e}><input type="radio" name="beats" value=${i} .checked=${i===this.#e} @change=${()=>this.#O(i)} />${e(`ui.spacetime.${i}`)}</label>
            `)}
        </div>
        <span class="hint" role="status">${this.#l?e("ui.spacetime.crowded"):M}</span>
        <div class="zoom">
          <button class="bare" type="button" popovertarget="spacetime-key" aria-label=${e("ui.spacetime.key")} title=${e("ui.spacetime.key")}>?</button>
          ${z(gt,e("ui.spacetime.zoomOut"),()=>this.#y(Jt))}
          ${z(yt,e("ui.spacetime.zoomIn"),()=>this.#y(1/Jt))}
          ${z(bt,e("ui.spacetime.fit"),()=>this.#c({kind:"fit"}))}
          <button class="bare" type="button" aria-pressed=${this.#t.follows?"true":"false"} aria-label=${e("ui.spacetime.follow")} title=${e("ui.spacetime.follow")}
            @click=${()=>this.#F()}>${wt}</button>
        </div>
      </div>
      <div class="view">
        <div class="window">
          <div
            class="lanes"
            ${w(this.#m)}
            @pointerdown=${i=>this.#h.down(i)}
            @pointermove=${i=>this.#h.over(i)}
            @pointerup=${i=>this.#h.up(i)}
            @pointercancel=${i=>this.#h.let(i)}
            @pointerleave=${()=>this.#C(void 0)}
            @dblclick=${i=>this.#h.twice(i)}
            @wheel=${{handleEvent:i=>this.#h.wheel(i),passive:!1}}
          >
            ${this.#r.template}
            <div class="ahead" ${w(this.#x)}></div>
            ${(t.travel.from??0)>0?m`<div class="limit" ${w(this.#E)}><span>${e("ui.limit")}</span></div>`:M}
            ${this.#L(t)}
          </div>
        </div>
        <pg-branches></pg-branches>
      </div>
    `}drawn(){let t=this.querySelector(".window");t!==null&&this.#R.observe(t)}#L({words:t,past:e,present:i,shown:n}){let r=s=>Math.round(s/100)/10;return m`
      <div
        class="playhead"
        role="slider"
        tabindex="0"
        aria-label=${t.t("ui.spacetime.moment")}
        aria-orientation="horizontal"
        aria-valuemin=${r(e.first)}
        aria-valuemax=${r(q(e,i))}
        aria-valuenow=${r(n)}
        aria-valuetext=${t.ms(n)}
        ${w(this.#p)}
        @keydown=${s=>this.#N(s)}
      >
        <svg viewBox="0 0 20 14" aria-hidden="true"><path d="M2 1h16l-8 12z" /></svg>
      </div>
    `}#A(t,e){if(this.#i.width===0||this.#i.height===0)return;let{past:i,present:n,shown:r,words:s,looking:d,playing:a}=t;this.#n=_t(this.#n,i);let{chart:l}=this.#n;d?this.#I(t):this.#t=T(this.#_(t),{kind:"now",at:n},P(t));let h=t.contradiction===void 0?void 0:zt(i,t.contradiction.violation);this.#H(h,t);let f=q(i,n),p={width:this.#i.width,height:Math.max(this.#i.height,xt(l))},[g,x]=[a&&!d,this.#G()],A=[i,i.lineage,p.width,p.height,devicePixelRatio,this.#e,x,s,h?.violation,g],u=[i.lastSeq,i.firstSeq,this.#t,f],C=Q(A,this.#d.kept);if(!(C&&Q(u,this.#d.grows))&&(e||!C||!this.#r.slide(this.#t,f,p))){this.#d={kept:A,grows:u};let H={chart:l,size:p,filter:this.#e,palette:x,fonts:this.#o,labels:Ht(s)};this.#r.paint({...H,rings:h&&((I,v)=>Ft(h,I,v))},this.#t,f,g),this.#D(this.#r.picture?.crowded===!0)}this.#z(r,p),this.#q(t.travel.from??0,p.height)}#H(t,e){e.contradiction!==this.#k&&(this.#k=e.contradiction,t!==void 0&&(this.#t=T(this.#t,{kind:"stretch",from:t.earlier?.at??t.later.at,to:t.later.at},P(e))))}#I(t){if(t.shown===this.#w)return;this.#w=t.shown;let e=this.#t.follows?{...this.#t,follows:!1}:this.#t;this.#t=this.#h.scrubs?e:T(e,{kind:"reveal",at:t.shown},P(t))}#_(t){let{playing:e,present:i}=t,[n,r]=[this.#t,this.#b];if(this.#b=i,n.follows||i===r)return n;let s=d=>(d-n.start)/n.span;return s(r)<0||s(r)>1?n:e&&s(i)>.82?{...n,follows:!0}:e?n:T(n,{kind:"reveal",at:i},P(t))}#z(t,{height:e}){let[i,n]=[this.#p.value,this.#x.value];if(i===void 0||n===void 0)return;let r=E(this.#t,c,this.#v,t),s=r>=c-1&&r<=this.#i.width+1,d=`translateX(${Math.round(Math.max(c,Math.min(this.#i.width,r))*2)/2}px)`;i.classList.toggle("outside",!s),R(i,{transform:d,height:`${e-k}px`}),R(n,{transform:`translateX(${Math.round(Math.max(c,r))}px)`,height:`${e-k}px`})}#q(t,e){let i=this.#E.value;if(i===void 0)return;let n=`${Math.max(0,Math.min(this.#i.width,E(this.#t,c,this.#v,t))-c)}px`;R(i,{width:n,height:`${e-k}px`})}#D(t){t!==this.#l&&(this.#l=t,queueMicrotask(()=>this.again()))}#G(){if(this.#s!==void 0)return this.#s;let{palette:t,fonts:e}=D(this);return this.#o=e,this.#s=t,t}get#v(){return Math.max(1,this.#i.width-c)}#O(t){this.#e=t,this.again()}#c(t){let{model:e}=this;e!==void 0&&(this.#t=T(this.#t,t,P(e)),this.again())}#y(t,e){let{model:i}=this;if(i===void 0)return;let{start:n,span:r}=this.#t,s=i.shown>=n&&i.shown<=n+r?i.shown:n+r/2;this.#c({kind:"zoom",factor:t,about:e??s})}#F(){let{model:t}=this;if(t===void 0)return;let{travel:e,present:i}=t;this.#c({kind:"follow",at:i}),this.raise({kind:"now"});let n={do:"seek",at:e.end??0};n.at>i&&!t.playing&&_(n,t)===void 0&&this.raise({kind:"command",command:n})}#g(t,e,i=!1){this.#u=t,this.raise({kind:"look",at:t,passing:i,...e===void 0?{}:{seq:e}})}#C(t){if(t?.seq===this.#M?.seq)return;this.#M=t;let e=this.#m.value;if(e===void 0||this.model===void 0)return;let i=t===void 0?void 0:this.model.past.event(t.seq),n=i===void 0?void 0:st(i,this.model.words);e.classList.toggle("hit",t!==void 0),e.title=t===void 0?"":`${this.model.words.ms(t.at)} · ${n?.text??""}`}#N(t){let{model:e}=this;if(e===void 0||t.ctrlKey||t.metaKey||t.altKey)return;let{first:i,last:n}=P(e),r=Math.max(i,Math.min(this.#u??e.shown,n)),s=jt(t.key,e.past,r,this.#t.span);s!==void 0&&(s.kind==="look"?this.#g(s.at):this.raise(s),t.preventDefault())}};function P({past:o,present:t}){return{first:o.first,last:q(o,t)}}var S={width:26,height:18},ae=["follower","candidate","leader","learner","frozen","crashed"];function de(o,t){return o==="crashed"||o==="frozen"?t.t(`ui.status.${o}`):ot(o,t)}var W=class extends ${view({words:t}){let{t:e}=t,i=(n,r)=>m`<li><canvas data-sign=${n} aria-hidden="true"></canvas>${r}</li>`;return m`
      <div id="spacetime-key" class="menu signs" popover="auto" role="region" aria-label=${e("ui.spacetime.key")} @toggle=${()=>this.#t()}>
        <ul>
          ${ae.map(n=>i(`look ${n}`,de(n,t)))}
          ${It.map(n=>i(`mark ${n}`,e(`ui.mark.${n}`)))}
          ${i("point",e("ui.mark.point"))}
        </ul>
        <p class="hint">${e("ui.spacetime.arrows")}</p>
      </div>
    `}#t(){let{palette:t}=D(this);for(let e of this.querySelectorAll("canvas[data-sign]")){let i=G(e,S);if(i===null)continue;i.clearRect(0,0,S.width,S.height);let[n,r]=(e.dataset.sign??"").split(" "),s=S.height/2;n==="look"?At(i,r,1,S.width-1,s,t):n==="mark"?Lt(i,r,S.width/2,s,t):Ct(i,S.width/2,s,t)}}};customElements.define("pg-travel",O);customElements.define("pg-spacetime",V);customElements.define("pg-branches",F);customElements.define("pg-signs",W);
/*! Bundled license information:

lit-html/async-directive.js:
  (**
   * @license
   * Copyright 2017 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)

lit-html/directives/ref.js:
  (**
   * @license
   * Copyright 2020 Google LLC
   * SPDX-License-Identifier: BSD-3-Clause
   *)
*/
