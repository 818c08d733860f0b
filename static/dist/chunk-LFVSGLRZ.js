async function r(e,t){try{return await navigator.clipboard.writeText(e),!0}catch{return t?.focus(),t?.select(),!1}}export{r as a};
