// Saves the files that the page carries, and a picture of the timeline.
"use strict";

(() => {
  const { all, block, exported, readable } = haReport;
  const SEVERITIES = ["notice", "warning", "error"];

  // ISO 8601 of microseconds since 1970, as Python writes it: without a fraction where there is none.
  const iso = (us) => {
    if (us === null) {
      return null;
    }
    const fraction = ((us % 1e6) + 1e6) % 1e6;
    const second = new Date((us - fraction) / 1000).toISOString().slice(0, 19);
    return `${second}${fraction ? `.${String(fraction).padStart(6, "0")}` : ""}+00:00`;
  };

  const timesOf = (steps) => {
    let now = 0;
    return steps.map((step) => (step === null ? null : (now += step)));
  };

  const rowsOf = (events) => {
    const value = (name, row) => events[name].values[events[name].codes[row]];
    return timesOf(events.time.slice(0, events.events)).map((time, row) => ({
      time: iso(time),
      node: value("node", row),
      kind: value("kind", row),
      severity: SEVERITIES[events.severity[row]],
      text: value("text", row),
      resource: value("resource", row),
      operation: value("operation", row),
      source: { file: value("file", row), line: events.line[row] },
    }));
  };

  const json = async () => {
    const [report, events] = await Promise.all([block("report-data"), block("events-data")]);
    return JSON.stringify({ ...report, timeline: rowsOf(events) }, null, 1);
  };

  haReport.postmortem = () => exported("postmortem-markdown");

  const FILES = {
    markdown: { make: () => exported("markdown"), name: "report.md", type: "text/markdown;charset=utf-8" },
    postmortem: { make: haReport.postmortem, name: "postmortem.md", type: "text/markdown;charset=utf-8" },
    json: { make: json, name: "report.json", type: "application/json" },
    csv: { make: () => block("events-csv"), name: "events.csv", type: "text/csv;charset=utf-8" },
    png: { make: () => haReport.picture(), name: "timeline.png", type: "image/png" },
  };

  const download = async ({ make, name, type }) => {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([await make()], { type }));
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
  };

  const isReadable = all("#report-data, #events-data, #events-csv").every(({ id }) => readable(id));
  for (const button of all("[data-download]")) {
    button.hidden = !isReadable;
    button.addEventListener("click", () => download(FILES[button.dataset.download]));
  }
})();
