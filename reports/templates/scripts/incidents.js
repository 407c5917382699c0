// Shows one incident at a time, chosen in the rail. #incident=2 in the address keeps it.
"use strict";

(() => {
  const { address, all, views } = haReport;
  const panels = all(".incident");
  const rail = document.getElementById("rail");
  const links = all("#rail a[href^='#incident-']");
  const postmortems = all("#postmortem [data-incident]");
  const keyOf = (panel) => panel.id.replace("incident-", "");
  let chosen = null;

  const markInRail = () => {
    const own = links.find((link) => link.hash === `#${chosen.id}`);
    links.forEach((link) => link.setAttribute("aria-current", link === own));
    if (own && rail.scrollHeight > rail.clientHeight) {
      own.scrollIntoView({ block: "nearest" });
    }
  };

  const open = (panel) => {
    if (panel === chosen) {
      return;
    }
    chosen = panel;
    panels.forEach((it) => it.classList.toggle("chosen", it === panel));
    const postmortem = postmortems.find(({ dataset }) => dataset.incident === panel.dataset.number) ?? postmortems[0];
    postmortems.forEach((it) => (it.hidden = it !== postmortem));
    address.keep("incident", panel === panels[0] ? null : keyOf(panel));
    document.dispatchEvent(new CustomEvent("ha-report:incident", { detail: panel }));
    markInRail();
  };

  const choose = (link) => {
    const panel = document.getElementById(link.hash.slice(1));
    if (document.body.dataset.view !== "postmortem") {
      views.show();
    }
    ["t", "line"].forEach((name) => address.set(name, null));
    address.leavePlace();
    open(panel);
    link.focus({ preventScroll: true });
    scrollTo(0, 0);
  };

  // On a phone, the list would push the incident off the screen.
  const foldOnPhone = () => {
    if (matchMedia("screen and (max-width: 56.25em)").matches) {
      all("#rail > details").forEach((list) => (list.open = false));
    }
  };

  for (const link of links) {
    link.addEventListener("click", (event) => {
      if (!(event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        choose(link);
        foldOnPhone();
      }
    });
    link.addEventListener("keydown", (event) => {
      const shown = links.filter((it) => !it.closest("details:not([open])"));
      const at = shown.indexOf(link);
      const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
      if (next !== undefined) {
        event.preventDefault();
        choose(shown.at(next % shown.length));
      }
    });
  }

  const follow = () => {
    open(panels.find((panel) => keyOf(panel) === address.get("incident")) ?? panels[0]);
    views.follow();
    haReport.rows?.followTime();
  };

  panels.forEach((panel) => panel.addEventListener("ha-report:reveal", () => open(panel)));
  addEventListener("hashchange", follow);
  foldOnPhone();
  follow();
})();
