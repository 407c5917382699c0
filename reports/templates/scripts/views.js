// Shows one view at a time, and opens whatever a link leads to: its view, its incident and its folds.
"use strict";

(() => {
  const { address, all } = haReport;
  const views = all(".view");
  const header = document.querySelector("header");
  const shells = document.querySelector(".shells");

  // There is one switch between crm and pcs, beside the commands that are in view.
  const placeShells = () => {
    const commands = document.querySelector(".view.chosen :is(.chosen .remedy, .findings):has(.for-crm)");
    if (shells) {
      shells.hidden = !commands;
      commands?.prepend(shells);
    }
  };

  const show = (view = views[0]) => {
    if (!view.classList.contains("chosen")) {
      views.forEach((it) => it.classList.toggle("chosen", it === view));
      scrollTo(0, 0);
    }
    all("#views a").forEach((link) => link.setAttribute("aria-current", link.hash === `#${view.id}` && "page"));
    document.body.dataset.view = view.id;
    address.keep("view", view === views[0] ? null : view.id);
    placeShells();
  };

  const reveal = (target) => {
    show(target.closest(".view"));
    target.dispatchEvent(new Event("ha-report:reveal", { bubbles: true }));
    const own = target.querySelector(":scope:not(.view) > details.section");
    for (let fold = own ?? target.closest("details"); fold; fold = fold.parentElement.closest("details")) {
      fold.open = true;
    }
    if (target.matches(".view, .incident, .incident > span")) {
      scrollTo(0, 0);
    } else {
      target.scrollIntoView();
    }
  };

  const follow = () => {
    const target = location.hash && document.getElementById(location.hash.slice(1));
    if (target && target.closest(".view")) {
      reveal(target);
    } else {
      show(views.find(({ id }) => id === address.get("view")));
    }
  };

  // A second click on the same link changes no address.
  document.addEventListener("click", ({ target }) => target.closest?.("a[href^='#']")?.hash === location.hash && follow());
  document.addEventListener("ha-report:incident", placeShells);
  new ResizeObserver(([{ borderBoxSize }]) => {
    document.documentElement.style.setProperty("--top", `${borderBoxSize[0].blockSize}px`);
  }).observe(header);
  haReport.views = { follow, show };
})();
