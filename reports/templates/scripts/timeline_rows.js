// Moves the timeline to the chosen incident, with the lanes, the period and the pins of its fixed view.
// "All rows" adds every lane, mark and event.
"use strict";

(() => {
  const { all, timeline } = haReport;
  const [view, tools, button, further] = ["verdict", "timeline-tools", "expand", "further-rows"].map((id) =>
    document.getElementById(id),
  );
  if (!tools) {
    return;
  }
  const firstFocus = timeline?.focus;
  let still = null;

  const isExpanded = () => view.classList.contains("expanded");
  const expand = (isOn) => {
    view.classList.toggle("expanded", isOn);
    button.setAttribute("aria-pressed", isOn);
    timeline?.element.classList.toggle("compact", !isOn);
    timeline?.narrow(null);
  };

  const nameOf = (lane) => lane.querySelector(".name .text").textContent;
  const keyOf = (lane) => `${lane.classList[1]} ${nameOf(lane)}`;

  const takeOver = () => {
    const lanes = still ? all(".lane", still) : [];
    const own = new Set(lanes.map(keyOf));
    timeline.all(".lane").forEach((lane) => lane.classList.toggle("own", own.has(keyOf(lane))));
    timeline.element.style.setProperty("--longest-name", Math.max(0, ...lanes.map((lane) => nameOf(lane).length)));
    timeline.one(".pins").replaceChildren(...(still?.querySelector(".pins").cloneNode(true).children ?? []));
    timeline.focus = still?.dataset.period.split(" ").map(Number) ?? firstFocus ?? [0, timeline.whole];
    timeline.show(...timeline.focus, false);
    if (timeline.selected || timeline.moment !== null) {
      timeline.deselect();
    }
    timeline.panel.hidden = true;
  };

  document.addEventListener("ha-report:incident", ({ detail: panel }) => {
    const head = panel.querySelector(".account-head");
    still = panel.querySelector(".still");
    view.classList.toggle("no-lanes", !still);
    head.append(tools);
    head.parentElement.append(further);
    if (timeline) {
      head.after(timeline.element);
      takeOver();
    }
  });

  // The lanes of an incident say little about another time.
  const showTime = ({ t, line }) => {
    if (!timeline || t === undefined) {
      return;
    }
    if (t === null || !timeline.showAsked(t)) {
      takeOver();
      return;
    }
    const [[from, to], [begin, end]] = [timeline.view, timeline.focus];
    if (!still || to < begin || from > end) {
      expand(true);
    }
    if (!line) {
      timeline.element.scrollIntoView({ block: "nearest" });
    }
  };

  button.addEventListener("click", () => expand(!isExpanded()));
  [further, timeline?.element].forEach((part) => part?.addEventListener("ha-report:reveal", () => expand(true)));
  timeline?.element.classList.add("compact");
  haReport.rows = { expand, isExpanded, showTime };
})();
