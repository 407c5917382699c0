// Opens what a link leads to, if it is folded. Not all browsers do that by themselves, and none for a link to a fold.
"use strict";

(() => {
  const reveal = (id) => {
    const target = id && document.getElementById(id);
    if (!target) {
      return;
    }
    const closed = [];
    const own = target.querySelector(":scope > details.section");
    for (let fold = own ?? target.closest("details"); fold; fold = fold.parentElement.closest("details")) {
      closed.push(...(fold.open ? [] : [fold]));
    }
    closed.forEach((fold) => (fold.open = true));
    if (closed.length > 0) {
      target.scrollIntoView();
    }
  };

  // A second click on the same link changes no address.
  document.addEventListener("click", (event) => reveal(event.target.closest?.("a[href^='#']")?.hash?.slice(1)));
  addEventListener("hashchange", () => reveal(location.hash.slice(1)));
  reveal(location.hash.slice(1));
})();
