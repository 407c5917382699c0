// Shows the view, the incident, the time and the place that the address names.
"use strict";

(() => {
  const { address, all } = haReport;
  const [views, tabs, incidents] = [all(".view"), all("#views a"), all(".incident")];
  const postmortems = all("#postmortem [data-incident]");
  const shells = document.querySelector(".shells");
  let chosen = null; // the incident

  const showView = (id) => {
    const view = views.find((it) => it.id === id) ?? views[0];
    views.forEach((it) => it.classList.toggle("chosen", it === view));
    tabs.forEach((tab) => tab.setAttribute("aria-current", tab.dataset.view === view.id && "page"));
    document.body.dataset.view = view.id;
  };

  const showIncident = (key) => {
    const named = incidents.find(({ id }) => id === `incident-${key}`);
    const incident = named ?? incidents[0];
    address.noteMissing("incident", named ? null : key);
    if (incident !== chosen) {
      chosen = incident;
      incidents.forEach((it) => it.classList.toggle("chosen", it === incident));
      const postmortem = postmortems.find(({ dataset }) => dataset.incident === incident.dataset.number);
      postmortems.forEach((it) => (it.hidden = it !== (postmortem ?? postmortems[0])));
      document.dispatchEvent(new CustomEvent("ha-report:incident", { detail: incident }));
    }
  };

  // The title also heads each printed page.
  const showTitle = () => {
    document.title = document.getElementById(`title-of-${chosen.id}`).content.textContent;
  };
  ["ha-report:incident", "ha-report:zone"].forEach((name) => document.addEventListener(name, showTitle));

  // There is one switch between crm and pcs, beside the commands that are in view.
  const placeShells = () => {
    const commands = document.querySelector(".view.chosen :is(.chosen .remedy, .findings):has(.for-crm)");
    if (shells) {
      shells.hidden = !commands;
      commands?.prepend(shells);
    }
  };

  const reveal = (target) => {
    target.classList.add("linked");
    target.dispatchEvent(new Event("ha-report:reveal", { bubbles: true }));
    const own = target.querySelector(":scope > details.section");
    for (let fold = own ?? target.closest("details"); fold; fold = fold.parentElement.closest("details")) {
      fold.open = true;
    }
    target.setAttribute("tabindex", target.tabIndex); // so that the Tab key goes on from here
    target.focus({ preventScroll: true });
    if (!target.matches("main, .incident > span")) {
      target.scrollIntoView();
    }
  };

  address.draws((parts) => {
    const [viewBefore, incidentBefore] = [document.body.dataset.view, chosen];
    showView(address.get("view"));
    showIncident(address.get("incident"));
    placeShells();
    const isNew = document.body.dataset.view !== viewBefore || chosen !== incidentBefore;
    if (isNew || ("at" in parts && !("zone" in parts || parts.t))) {
      scrollTo(0, 0);
    }
    if ("at" in parts) {
      all(".linked").forEach((it) => it.classList.remove("linked"));
      const target = document.getElementById(parts.at);
      if (target?.matches("main, .view *")) {
        reveal(target);
      }
    }
    haReport.rows?.showTime(parts);
  });

  // A tab that is opened in a new window, or whose link is copied, has the whole state too.
  for (const tab of tabs) {
    const complete = () => (tab.href = address.ofView(tab.dataset.view));
    ["pointerdown", "focus"].forEach((name) => tab.addEventListener(name, complete));
  }
  new ResizeObserver(([{ borderBoxSize }]) => {
    document.documentElement.style.setProperty("--top", `${borderBoxSize[0].blockSize}px`);
  }).observe(document.querySelector("header"));
  haReport.showView = showView;
})();
