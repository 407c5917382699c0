// Turns the times on the page into links to that time in the timeline: #t=FROM/TO.
"use strict";

(() => {
  const AROUND_MS = 10_000; // shown before and after the time
  const { all } = haReport;

  const iso = (ms) => new Date(ms).toISOString();

  const hashOf = (begin, end) => `#t=${iso(begin - AROUND_MS)}/${iso(end + AROUND_MS)}`;

  // The time of the headline that is shown; NaN if it has none.
  haReport.timeOfFailure = () => Date.parse(document.querySelector(".incident.chosen").dataset.time);
  haReport.hashOf = hashOf;
  haReport.hasTimeline = document.getElementById("timeline") !== null;
  if (!haReport.hasTimeline) {
    return;
  }
  for (const time of all("main time[datetime]").filter((it) => !it.closest("a, summary, dialog, #overview table, .postmortem, .links"))) {
    const row = time.closest("[data-from]");
    const [begin, end] = row
      ? [Date.parse(row.dataset.from), Date.parse(row.dataset.to)]
      : [Date.parse(time.dateTime), Date.parse(time.dateTime)];
    const link = document.createElement("a");
    link.className = "time-link";
    link.href = hashOf(begin, end);
    time.replaceWith(link);
    link.append(time);
  }
})();
