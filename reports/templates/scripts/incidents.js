// Chooses an incident: in the rail, or by a click on one of its failed operations.
"use strict";

(() => {
  const { address, all } = haReport;
  const rail = document.getElementById("rail");
  const links = all("#rail a[href^='#incident-']");

  // The view stays: beside the postmortem, the rail chooses the postmortem.
  const stepTo = (link) => ({ incident: address.partsOfTarget(link.hash.slice(1)).incident });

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
        address.go(stepTo(link));
        link.focus({ preventScroll: true });
        foldOnPhone();
      }
    });
    link.addEventListener("keydown", (event) => {
      const shown = links.filter((it) => !it.closest("details:not([open])"));
      const at = shown.indexOf(link);
      const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 }[event.key];
      if (next !== undefined) {
        event.preventDefault();
        const neighbour = shown.at(next % shown.length);
        address.slide(stepTo(neighbour));
        neighbour.focus({ preventScroll: true });
      }
    });
  }

  document.addEventListener("ha-report:incident", ({ detail: incident }) => {
    const own = links.find((link) => link.hash === `#${incident.id}`);
    links.forEach((link) => link.setAttribute("aria-current", link === own));
    if (own && rail.scrollHeight > rail.clientHeight) {
      own.scrollIntoView({ block: "nearest" });
    }
  });

  document.querySelector("#failures tbody")?.addEventListener("click", ({ target }) => {
    if (!target.closest("a, .sources") && getSelection().isCollapsed) {
      target.closest("tr")?.querySelector(".incidents a")?.click();
    }
  });

  foldOnPhone();
})();
