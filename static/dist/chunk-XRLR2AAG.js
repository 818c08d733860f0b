function i(e,n){new ResizeObserver((t,o)=>{o.disconnect(),n()}).observe(e)}export{i as a};
