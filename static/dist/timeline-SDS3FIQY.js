import{B as It,a as lt,b as ht,c as ct,d as ut,e as wt,f as S,g as x,h as Mt,i as c,j as $t,k as $,l as kt,m as xt,o as Et,p as Rt,q as St,r as Tt,s as Pt,t as At,u as Ct,v as q,w as E,x as D,y as Lt,z as Ht}from"./chunk-XTIVSQUT.js";import{c as _t}from"./chunk-WXUY27WL.js";import{a as mt,b as pt,c as ft,d as vt,e as yt,f as gt,g as bt}from"./chunk-QWFZSRKY.js";import{q as dt}from"./chunk-QZP7MIUR.js";import"./chunk-YN4SN6RR.js";import"./chunk-Q4F6TYAC.js";import"./chunk-ZUGMUH4Z.js";import{Ac as z,Bc as st,Cc as at,K as I,Mb as nt,N as U,Wa as et,Xa as Q,Ya as it,a as m,cc as ot,d as w,ea as _,ga as M,ha as Y,sc as rt}from"./chunk-TRNE6L43.js";import"./chunk-7GLM7VCO.js";var zt=["election","commit","fault","violation"],G=class extends M{panel="timeline";inputs({words:t,landmark:e,status:i,control:n,travel:r,looking:s}){return[t,e,i,n,r.branch,s]}view(t){let{landmark:e,words:i}=t,{t:n}=i,r=n(U[e]),s=(a,l,h,f="",p=()=>this.do(l))=>this.act(a,l,t,{look:"square",name:h,title:f===""?h:`${h} (${f})`,press:p}),d=a=>s(a?ft:pt,{do:"jump",to:e},n(a?"ui.jump.back":"ui.jump.on",{what:r}),a?"[":"]",()=>this.raise({kind:"jump",back:a}));return m`
      ${s(mt,{do:"branch"},n("ui.branch.here"),"",()=>this.do(this.#t()))}
      <div class="jumps" role="group" aria-label=${n("ui.jump")}>
        ${d(!0)}
        <select aria-label=${n("ui.jump")} @change=${a=>this.#e(a)}>
          ${zt.map(a=>m`<option value=${a} ?selected=${a===e}>${n(U[a])}</option>`)}
        </select>
        ${d(!1)}
      </div>
    `}#t(){let{model:t}=this;return t?.looking===!0?{do:"branch",at:t.shown}:{do:"branch"}}#e({target:t}){let e=t instanceof HTMLSelectElement?zt.find(i=>i===t.value):void 0;e!==void 0&&this.raise({kind:"aim",to:e})}};var O=class extends M{inputs({words:t,travel:e,playing:i,looking:n,control:r,status:s}){return[t,e.branches,e.branch,i,n,r,s]}view(t){let{travel:e,words:i}=t,n=lt(e.branches??[],e.branch);if(n.length<2)return w;let{t:r}=i;return m`
      <nav class="branches" aria-label=${r("ui.branches")} data-scrolls>
        <h3>${r("ui.branches")}</h3>
        <ol>
          ${ht(n).map(s=>this.#t(s,t))}
        </ol>
        <button class="chip small" type="button" data-testid="compare" @click=${()=>this.raise({kind:"dialog",dialog:"compare"})}>${r("ui.compare")}</button>
      </nav>
    `}drawn(){for(let t of this.querySelectorAll("[data-depth]"))t.style.setProperty("--depth",t.dataset.depth??"0")}#t({branch:t,depth:e},i){let{id:n}=t,{words:r}=i,{branch:s}=i.travel,d=n===s?void 0:I({do:"switch",branch:n},i),[a,l]=[ct(t,r),ut(t,r)],h=r.t("ui.branch.go",{id:n,name:a,length:l});return m`
      <li data-depth=${Math.min(e,6)}>
        <button type="button" aria-current=${n===s?"true":w} aria-disabled=${d===void 0?w:"true"} aria-label=${h} title=${d??h}
          @click=${()=>n!==s&&this.raise({kind:"command",command:{do:"switch",branch:n}})}
        ><b>${n}</b> <span>${a} <small>${l}</small></span></button>
      </li>
    `}};var C=(o,t)=>{let e=o._$AN;if(e===void 0)return!1;for(let i of e)i._$AO?.(t,!1),C(i,t);return!0},F=o=>{let t,e;do{if((t=o._$AM)===void 0)break;e=t._$AN,e.delete(o),o=t}while(e?.size===0)},qt=o=>{for(let t;t=o._$AM;o=t){let e=t._$AN;if(e===void 0)t._$AN=e=new Set;else if(e.has(o))break;e.add(o),te(t)}};function Jt(o){this._$AN!==void 0?(F(this),this._$AM=o,qt(this)):this._$AM=o}function Zt(o,t=!1,e=0){let i=this._$AH,n=this._$AN;if(n!==void 0&&n.size!==0)if(t)if(Array.isArray(i))for(let r=e;r<i.length;r++)C(i[r],!1),F(i[r]);else i!=null&&(C(i,!1),F(i));else C(this,o)}var te=o=>{o.type==et.CHILD&&(o._$AP??=Zt,o._$AQ??=Jt)},N=class extends it{constructor(){super(...arguments),this._$AN=void 0}_$AT(t,e,i){super._$AT(t,e,i),qt(this),this.isConnected=t._$AU}_$AO(t,e=!0){t!==this.isConnected&&(this.isConnected=t,t?this.reconnected?.():this.disconnected?.()),e&&(C(this,t),F(this))}setValue(t){if(dt(this._$Ct))this._$Ct._$AI(t,this);else{let e=[...this._$Ct._$AH];e[this._$Ci]=t,this._$Ct._$AI(e,this,0)}}disconnected(){}reconnected(){}};var g=()=>new Z,Z=class{},J=new WeakMap,b=Q(class extends N{render(o){return w}update(o,[t]){let e=t!==this.G;return e&&this.rt(void 0),(e||this.lt!==this.ct)&&(this.G=t,this.ht=o.options?.host,this.rt(this.ct=o.element)),w}rt(o){if(this.G!==void 0)if(this.isConnected||(o=void 0),typeof this.G=="function"){let t=this.ht??globalThis,e=J.get(t);e===void 0&&(e=new WeakMap,J.set(t,e)),e.get(this.G)!==void 0&&this.G.call(this.ht,void 0),e.set(this.G,o),o!==void 0&&this.G.call(this.ht,o)}else this.G.value=o}get lt(){return typeof this.G=="function"?J.get(this.ht??globalThis)?.get(this.G):this.G?.value}disconnected(){this.lt===this.ct&&this.rt(void 0)}reconnected(){this.rt(this.ct)}});var Dt=20,Gt=8.5;function Ot({earlier:o,later:t},{lanes:e,left:i,width:n},r){let d=(o===void 0?[t]:[o,t]).map(({at:h,lane:f},p)=>({x:x(r,i,n,h),y:e.find(({name:y})=>y===f)?.y??$t/2,label:String(p+1)})),[a,l]=d;return a===void 0||l===void 0?d:a.y===l.y&&l.x-a.x<Dt?[{...a,x:l.x-Dt},l]:d}function Ft(o,t,e,i,n){o.save(),o.beginPath(),o.rect(e-Gt,0,o.canvas.width,o.canvas.height),o.clip(),o.strokeStyle=i.danger,o.lineWidth=2,o.setLineDash([4,3]),o.beginPath();for(let{x:r,y:s}of t)o.lineTo(r,s);o.stroke(),o.setLineDash([]),o.font=`700 11px ${n.sans}`,o.textAlign="center",o.textBaseline="middle";for(let{x:r,y:s,label:d}of t)o.beginPath(),o.arc(r,s,Gt,0,2*Math.PI),o.fillStyle=i.surface,o.fill(),o.stroke(),o.fillStyle=i.danger,o.fillText(d,r,s+.5);o.restore()}var Nt=1/8;function Xt(o,t,e,i){let n=r=>({kind:"look",at:r});switch(o){case"ArrowLeft":case"ArrowDown":return n(st(t,e));case"ArrowRight":case"ArrowUp":return n(at(t,e)??1/0);case"PageDown":return n(e-Nt*i);case"PageUp":return n(e+Nt*i);case"Home":return n(t.first);case"End":return n(1/0);case"Enter":return{kind:"go"};case"Escape":return{kind:"now"};default:return}}function jt({span:o},t,e){return t*e/o}function Kt(o,t,e){let i=jt(o,t,e);return{...o,start:Math.floor(o.start*i)/i}}function Bt(o,t,e){let i=o.span/t*e;return{scale:{...o,span:o.span+i},beyond:i}}function Vt(o,t,e,i){if(o.span!==t.span)return;let n=jt(t,e,i),r=Math.floor(t.start*n+1e-6)-Math.round(o.start*n);return r<0?void 0:r/i}var j=class{#t=g();#e=g();#n=g();#r=g();#d=g();#s;#o;#i=0;#a=0;template=m`
    <canvas aria-hidden="true" ${b(this.#t)}></canvas>
    <div class="flow" aria-hidden="true">
      <canvas ${b(this.#e)}></canvas>
      <div class="past" ${b(this.#d)}><canvas ${b(this.#n)}></canvas></div>
      <canvas ${b(this.#r)}></canvas>
    </div>
  `;get picture(){return this.#s}get glide(){return this.#a}paint(t,e,i,n){let{chart:r,size:s,filter:d,palette:a,fonts:l,labels:h}=t,f=n?128:0,p=n?Kt(e,s.width-c,devicePixelRatio):e,y={width:s.width+f,height:s.height},{scale:k,beyond:P}=Bt(p,s.width-c,f),u=xt(r,k,y,d,i+P),[A,W,L,H]=[this.#t,this.#e,this.#n,this.#r].map(({value:v})=>v);A===void 0||W===void 0||L===void 0||H===void 0||(X(A,s,v=>Et(v,u,s.width,a,l)),X(W,y,v=>Rt(v,u,a,l,h)),X(L,y,v=>St(v,u,a,l,h)),X(H,y,v=>{Tt(v,u,a),t.rings!==void 0&&Ft(v,t.rings(u,k),c,a,l)}),[this.#s,this.#o,this.#i]=[u,p,f],this.#l(0),this.until(e,i,s))}slide(t,e,i){if(this.#o===void 0||this.#i===0)return!1;let n=Vt(this.#o,t,i.width-c,devicePixelRatio);return n===void 0||n>this.#i?!1:(this.#l(n),this.until(t,e,i),!0)}until(t,e,i){let n=this.#d.value;if(n===void 0)return;let r=x(t,c,i.width-c,e),s=this.#i===0?"":`inset(0 ${Math.max(0,Math.round((i.width-r)*10)/10)}px 0 0)`;E(n,{clipPath:s,height:`${i.height-$}px`})}#l(t){this.#a=t;let e=t===0?"":`translateX(${-t}px)`;for(let{value:i}of[this.#e,this.#n,this.#r])i!==void 0&&E(i,{transform:e})}};function X(o,t,e){let i=D(o,t);i!==null&&(i.clearRect(0,0,t.width,t.height),i.save(),e(i),i.restore())}var Wt={mark:9,line:5},Ut={mark:16,line:10};function Yt({marks:o,calls:t,arrows:e,left:i},n,r,s){if(n<i)return;let d=tt(o,s.mark,u=>Math.hypot(u.x-n,u.y-r));if(d!==void 0)return{seq:d.mark.seq,at:d.mark.start};let a=tt(t,s.mark,u=>Math.hypot(Math.max(u.x1-n,0,n-u.x2),u.y-r));if(a!==void 0)return ie(a,n,s);let l=tt(e,s.line,u=>ne(u,n,r));if(l===void 0)return;let{arrow:h,x1:f,y1:p,x2:y,y2:k}=l;return Math.hypot(n-y,r-k)<Math.hypot(n-f,r-p)&&h.endSeq!==void 0?{seq:h.endSeq,at:h.end}:{seq:h.seq,at:h.start}}function ie({call:o,x1:t,x2:e,point:i},n,r){return o.point!==void 0&&i!==void 0&&Math.abs(i-n)<=r.mark?o.point:Math.abs(e-n)<Math.abs(t-n)&&o.endSeq!==void 0?{seq:o.endSeq,at:o.end}:{seq:o.seq,at:o.start}}function tt(o,t,e){let i,n=t;for(let r of o){let s=e(r);s>n||(n=s,i=r)}return i}function ne({x1:o,y1:t,x2:e,y2:i},n,r){let s=(e-o)**2+(i-t)**2,d=s===0?0:Math.max(0,Math.min(1,((n-o)*(e-o)+(r-t)*(i-t))/s));return Math.hypot(o+d*(e-o)-n,t+d*(i-t)-r)}var oe=4,K=class{#t;#e=new Map;#n;constructor(t){this.#t=t}get scrubs(){return this.#n?.kind==="scrub"}down(t){let e=this.#t.lanes();if(e===void 0||t.button!==0)return;e.setPointerCapture(t.pointerId),this.#e.set(t.pointerId,t.clientX),this.#t.hover(void 0);let{x:i,y:n}=this.#o(t),r=t.target instanceof Element&&t.target.closest(".playhead")!==null,s=n>(this.#t.painted().picture?.size.height??1/0)-$;r||s?(this.#n={kind:"scrub"},s&&this.#d(t),this.#t.playhead()?.focus({preventScroll:!0})):this.#n={kind:"pan",x:i,y:n,moved:this.#e.size>1}}over(t){let e=this.#e.get(t.pointerId);if(e===void 0){this.#t.hover(this.#s(t));return}let i=this.#n;if(this.#e.size===2)this.#r(t);else if(i?.kind==="scrub")this.#d(t);else if(i?.kind==="pan"){let{x:n,y:r}=this.#o(t);if(i.moved||=Math.hypot(n-i.x,r-i.y)>oe,i.moved)this.#t.pan((e-t.clientX)/this.#a);else return}this.#e.set(t.pointerId,t.clientX)}up(t){let e=this.#n;if(this.let(t),e?.kind==="scrub")this.#t.settle();else if(e?.kind==="pan"&&!e.moved){let i=this.#s(t);i!==void 0&&this.#t.visit(i)}}let(t){this.#e.delete(t.pointerId),this.#n=void 0}twice(t){let{x:e}=this.#o(t);e>=c&&this.#s(t)===void 0&&this.#t.visit({at:this.#i(t.clientX)})}wheel(t){let e=document.documentElement,i=e.scrollHeight>e.clientHeight+1;if(Math.abs(t.deltaX)>Math.abs(t.deltaY))t.preventDefault(),this.#t.pan(t.deltaX/this.#a);else if(t.ctrlKey||!i){t.preventDefault();let n=t.deltaMode===WheelEvent.DOM_DELTA_LINE?t.deltaY*18:t.deltaY;this.#t.zoom(2**(Math.max(-240,Math.min(240,n))/(t.ctrlKey?120:320)),this.#i(t.clientX))}}#r(t){let e=[...this.#e].find(([s])=>s!==t.pointerId)?.[1],i=this.#e.get(t.pointerId);if(e===void 0||i===void 0)return;let[n,r]=[Math.abs(i-e),Math.abs(t.clientX-e)];n<8||r<8||this.#t.zoom(n/r,this.#i((t.clientX+e)/2))}#d(t){let{x:e}=this.#o(t);this.#t.scrub(this.#i(t.clientX),e<c||e>this.#t.width())}#s(t){let{x:e,y:i}=this.#o(t),{picture:n,glide:r}=this.#t.painted(),s=t instanceof PointerEvent&&t.pointerType==="touch"?Ut:Wt;return n===void 0||e<c?void 0:Yt(n,e+r,i,s)}#o(t){let e=this.#t.lanes()?.getBoundingClientRect();return{x:t.clientX-(e?.left??0),y:t.clientY-(e?.top??0)}}#i(t){let e=this.#t.lanes()?.getBoundingClientRect().left??0;return this.#t.instantAt(Math.max(c,Math.min(this.#t.width(),t-e)))}get#a(){return Math.max(1,this.#t.width()-c)}};var re=["focus","context","all"],Qt=1.6,B=class extends M{isPainted=!0;isRead=!0;#t=wt;#e="context";#n;#r=new j;#d={kept:[],grows:[]};#s;#o={sans:"sans-serif",mono:"monospace"};#i={width:0,height:0};#a=!0;#l=!1;#b=0;#w;#u;#M;#$;#k;#h=new K({lanes:()=>this.#m.value,playhead:()=>this.#p.value,width:()=>this.#i.width,painted:()=>this.#r,instantAt:t=>Mt(this.#t,c,this.#v,t),scrub:(t,e)=>{this.#g(t,void 0,!0),e&&this.#c({kind:"reveal",at:t})},settle:()=>this.raise({kind:"go"}),pan:t=>this.#c({kind:"pan",share:t}),zoom:(t,e)=>this.#y(t,e),visit:({at:t,seq:e})=>{this.#g(t,e),this.raise({kind:"go"})},hover:t=>this.#C(t)});#m=g();#p=g();#x=g();#E=g();#R=new ResizeObserver(([t])=>{t!==void 0&&(this.#i={width:Math.round(t.contentRect.width),height:Math.round(t.contentRect.height)},this.again())});#S=new IntersectionObserver(t=>{this.#a=ot(t),this.#a&&this.again()});#T=new MutationObserver(()=>this.#f());#P=matchMedia("(prefers-color-scheme: dark)");#f=()=>{this.#s=void 0,this.again()};connectedCallback(){this.#S.observe(this),this.#T.observe(document.documentElement,{attributeFilter:["data-theme"]}),this.#P.addEventListener("change",this.#f)}disconnectedCallback(){this.#R.disconnect(),this.#S.disconnect(),this.#T.disconnect(),this.#P.removeEventListener("change",this.#f)}draw(t){this.#u=void 0,super.draw(t),t.contradiction!==this.#$&&(this.#$=t.contradiction,this.scrollIntoView({block:"nearest"})),this.#a&&this.#A(t,!0)}glide(t){this.#u=void 0,this.#a&&this.#A(t,!1)}inputs(t){let{words:e,travel:i,playing:n,looking:r,control:s,status:d,past:a}=t,l=n&&!r?0:t.shown;return[e,this.#e,this.#l,this.#t.follows,(i.from??0)>0,a.first,l,n,r,s,d]}view(t){let{t:e}=t.words;return m`
      <div class="strip">
        <h2>${e("ui.spacetime")}</h2>
        <div class="beats" role="radiogroup" aria-label=${e("ui.spacetime.beats")}>
          <span aria-hidden="true">${e("ui.spacetime.beats")}</span>
          ${re.map(i=>m`
              <label class="pick" ?data-chosen=${i===this.#e}><input type="radio" name="beats" value=${i} .checked=${i===this.#e} @change=${()=>this.#O(i)} />${e(`ui.spacetime.${i}`)}</label>
            `)}
        </div>
        <span class="hint" role="status">${this.#l?e("ui.spacetime.crowded"):w}</span>
        <div class="zoom">
          <button class="bare" type="button" popovertarget="spacetime-key" aria-label=${e("ui.spacetime.key")} title=${e("ui.spacetime.key")}>?</button>
          ${_(yt,e("ui.spacetime.zoomOut"),()=>this.#y(Qt))}
          ${_(vt,e("ui.spacetime.zoomIn"),()=>this.#y(1/Qt))}
          ${_(gt,e("ui.spacetime.fit"),()=>this.#c({kind:"fit"}))}
          <button class="bare" type="button" aria-pressed=${this.#t.follows?"true":"false"} aria-label=${e("ui.spacetime.follow")} title=${e("ui.spacetime.follow")}
            @click=${()=>this.#F()}>${bt}</button>
        </div>
      </div>
      <div class="view">
        <div class="window">
          <div
            class="lanes"
            ${b(this.#m)}
            @pointerdown=${i=>this.#h.down(i)}
            @pointermove=${i=>this.#h.over(i)}
            @pointerup=${i=>this.#h.up(i)}
            @pointercancel=${i=>this.#h.let(i)}
            @pointerleave=${()=>this.#C(void 0)}
            @dblclick=${i=>this.#h.twice(i)}
            @wheel=${{handleEvent:i=>this.#h.wheel(i),passive:!1}}
          >
            ${this.#r.template}
            <div class="ahead" ${b(this.#x)}></div>
            ${(t.travel.from??0)>0?m`<div class="limit" ${b(this.#E)}><span>${e("ui.limit")}</span></div>`:w}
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
        aria-valuemax=${r(z(e,i))}
        aria-valuenow=${r(n)}
        aria-valuetext=${t.ms(n)}
        ${b(this.#p)}
        @keydown=${s=>this.#N(s)}
      >
        <svg viewBox="0 0 20 14" aria-hidden="true"><path d="M2 1h16l-8 12z" /></svg>
      </div>
    `}#A(t,e){if(this.#i.width===0||this.#i.height===0)return;let{past:i,present:n,shown:r,words:s,looking:d,playing:a}=t;this.#n=It(this.#n,i);let{chart:l}=this.#n;d?this.#I(t):this.#t=S(this.#_(t),{kind:"now",at:n},T(t));let h=t.contradiction===void 0?void 0:_t(i,t.contradiction.violation);this.#H(h,t);let f=z(i,n),p={width:this.#i.width,height:Math.max(this.#i.height,kt(l))},[y,k]=[a&&!d,this.#G()],P=[i,i.lineage,p.width,p.height,devicePixelRatio,this.#e,k,s,h?.violation,y],u=[i.lastSeq,i.firstSeq,this.#t,f],A=Y(P,this.#d.kept);if(!(A&&Y(u,this.#d.grows))&&(e||!A||!this.#r.slide(this.#t,f,p))){this.#d={kept:P,grows:u};let L={chart:l,size:p,filter:this.#e,palette:k,fonts:this.#o,labels:Lt(s)};this.#r.paint({...L,rings:h&&((H,v)=>Ot(h,H,v))},this.#t,f,y),this.#D(this.#r.picture?.crowded===!0)}this.#z(r,p),this.#q(t.travel.from??0,p.height)}#H(t,e){e.contradiction!==this.#k&&(this.#k=e.contradiction,t!==void 0&&(this.#t=S(this.#t,{kind:"stretch",from:t.earlier?.at??t.later.at,to:t.later.at},T(e))))}#I(t){if(t.shown===this.#w)return;this.#w=t.shown;let e=this.#t.follows?{...this.#t,follows:!1}:this.#t;this.#t=this.#h.scrubs?e:S(e,{kind:"reveal",at:t.shown},T(t))}#_(t){let{playing:e,present:i}=t,[n,r]=[this.#t,this.#b];if(this.#b=i,n.follows||i===r)return n;let s=d=>(d-n.start)/n.span;return s(r)<0||s(r)>1?n:e&&s(i)>.82?{...n,follows:!0}:e?n:S(n,{kind:"reveal",at:i},T(t))}#z(t,{height:e}){let[i,n]=[this.#p.value,this.#x.value];if(i===void 0||n===void 0)return;let r=x(this.#t,c,this.#v,t),s=r>=c-1&&r<=this.#i.width+1,d=`translateX(${Math.round(Math.max(c,Math.min(this.#i.width,r))*2)/2}px)`;i.classList.toggle("outside",!s),E(i,{transform:d,height:`${e-$}px`}),E(n,{transform:`translateX(${Math.round(Math.max(c,r))}px)`,height:`${e-$}px`})}#q(t,e){let i=this.#E.value;if(i===void 0)return;let n=`${Math.max(0,Math.min(this.#i.width,x(this.#t,c,this.#v,t))-c)}px`;E(i,{width:n,height:`${e-$}px`})}#D(t){t!==this.#l&&(this.#l=t,queueMicrotask(()=>this.again()))}#G(){if(this.#s!==void 0)return this.#s;let{palette:t,fonts:e}=q(this);return this.#o=e,this.#s=t,t}get#v(){return Math.max(1,this.#i.width-c)}#O(t){this.#e=t,this.again()}#c(t){let{model:e}=this;e!==void 0&&(this.#t=S(this.#t,t,T(e)),this.again())}#y(t,e){let{model:i}=this;if(i===void 0)return;let{start:n,span:r}=this.#t,s=i.shown>=n&&i.shown<=n+r?i.shown:n+r/2;this.#c({kind:"zoom",factor:t,about:e??s})}#F(){let{model:t}=this;if(t===void 0)return;let{travel:e,present:i}=t;this.#c({kind:"follow",at:i}),this.raise({kind:"now"});let n={do:"seek",at:e.end??0};n.at>i&&!t.playing&&I(n,t)===void 0&&this.raise({kind:"command",command:n})}#g(t,e,i=!1){this.#u=t,this.raise({kind:"look",at:t,passing:i,...e===void 0?{}:{seq:e}})}#C(t){if(t?.seq===this.#M?.seq)return;this.#M=t;let e=this.#m.value;if(e===void 0||this.model===void 0)return;let i=t===void 0?void 0:this.model.past.event(t.seq),n=i===void 0?void 0:rt(i,this.model.words);e.classList.toggle("hit",t!==void 0),e.title=t===void 0?"":`${this.model.words.ms(t.at)} · ${n?.text??""}`}#N(t){let{model:e}=this;if(e===void 0||t.ctrlKey||t.metaKey||t.altKey)return;let{first:i,last:n}=T(e),r=Math.max(i,Math.min(this.#u??e.shown,n)),s=Xt(t.key,e.past,r,this.#t.span);s!==void 0&&(s.kind==="look"?this.#g(s.at):this.raise(s),t.preventDefault())}};function T({past:o,present:t}){return{first:o.first,last:z(o,t)}}var R={width:26,height:18},se=["follower","candidate","leader","learner","frozen","crashed"];function ae(o,t){return o==="crashed"||o==="frozen"?t.t(`ui.status.${o}`):nt(o,t)}var V=class extends M{view({words:t}){let{t:e}=t,i=(n,r)=>m`<li><canvas data-sign=${n} aria-hidden="true"></canvas>${r}</li>`;return m`
      <div id="spacetime-key" class="menu signs" popover="auto" role="region" aria-label=${e("ui.spacetime.key")} @toggle=${()=>this.#t()}>
        <ul>
          ${se.map(n=>i(`look ${n}`,ae(n,t)))}
          ${Ht.map(n=>i(`mark ${n}`,e(`ui.mark.${n}`)))}
          ${i("point",e("ui.mark.point"))}
        </ul>
        <p class="hint">${e("ui.spacetime.arrows")}</p>
      </div>
    `}#t(){let{palette:t}=q(this);for(let e of this.querySelectorAll("canvas[data-sign]")){let i=D(e,R);if(i===null)continue;i.clearRect(0,0,R.width,R.height);let[n,r]=(e.dataset.sign??"").split(" "),s=R.height/2;n==="look"?Pt(i,r,1,R.width-1,s,t):n==="mark"?Ct(i,r,R.width/2,s,t):At(i,R.width/2,s,t)}}};customElements.define("pg-travel",G);customElements.define("pg-spacetime",B);customElements.define("pg-branches",O);customElements.define("pg-signs",V);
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
