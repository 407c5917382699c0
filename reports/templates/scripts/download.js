// Saves the files that the page carries, and a picture of the timeline.
"use strict";

(() => {
  const { all, block, exported, readable, textOf } = haReport;

  haReport.postmortem = () => exported("postmortem-markdown");

  const FILES = {
    markdown: { make: () => exported("markdown"), name: "report.md", type: "text/markdown;charset=utf-8" },
    postmortem: { make: haReport.postmortem, name: "postmortem.md", type: "text/markdown;charset=utf-8" },
    json: { make: textOf, id: "report-data", name: "report.json", type: "application/json" },
    csv: { make: block, id: "events-csv", name: "events.csv", type: "text/csv;charset=utf-8" },
    png: { make: () => haReport.picture(), name: "timeline.png", type: "image/png" },
  };

  const download = async ({ make, id, name, type }) => {
    const link = document.createElement("a");
    link.href = URL.createObjectURL(new Blob([await make(id)], { type }));
    link.download = name;
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
  };

  for (const button of all("[data-download]")) {
    const file = FILES[button.dataset.download];
    button.hidden = "id" in file && !readable(file.id);
    button.addEventListener("click", () => download(file));
  }
})();
