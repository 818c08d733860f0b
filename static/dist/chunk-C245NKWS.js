function s(e,n){new ResizeObserver((t,o)=>{o.disconnect(),n()}).observe(e)}export{s as a};
