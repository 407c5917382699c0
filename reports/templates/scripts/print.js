// Prepares the page for paper: opens what the reader chose to print, and draws the timeline at the width of paper.
"use strict";

(() => {
  const { address, all, rows, showView, timeline } = haReport;
  const PAPER = 900; // pixels: the lanes on A4 and Letter, at the size that print.css gives them
  const FOLDS = {
    "paper-answer": ".incident details:is(.lines, .alternative, .verify)",
    "paper-all": "details:is(.section, .lines, .alternative, .verify), .findings details:not(.around)",
  };
  const chosen = () => document.querySelector("[name=paper]:checked");

  // A style sheet cannot open them in every browser.
  const openFolds = () => {
    const selector = FOLDS[chosen().id];
    const opened = selector ? all(selector).filter((details) => !details.open) : [];
    opened.forEach((details) => (details.open = true));
    return () => opened.forEach((details) => (details.open = false));
  };

  const isAll = () => chosen().id === "paper-all";

  const showAllRows = () => {
    const wasExpanded = rows.isExpanded();
    showView("verdict");
    rows.expand(true);
    return () => {
      rows.expand(wasExpanded);
      showView(address.get("view"));
    };
  };

  const drawTimeline = () => {
    const { plot, view, whole } = timeline;
    timeline.view = isAll() ? [0, whole] : view;
    Object.assign(plot.style, { width: `${PAPER}px`, zoom: 1 });
    timeline.draw();
    Object.assign(plot.style, { width: "", zoom: "" });
    return () => timeline.show(...view, false);
  };

  addEventListener("beforeprint", () => {
    const restore = [openFolds(), rows && isAll() && showAllRows(), timeline && drawTimeline()].filter(Boolean);
    addEventListener("afterprint", () => restore.forEach((task) => task()), { once: true });
  });

  for (const button of all("[data-print]")) {
    button.hidden = false;
    button.addEventListener("click", () => {
      const before = chosen();
      (document.getElementById(`paper-${button.dataset.print}`) ?? before).checked = true;
      addEventListener("afterprint", () => (before.checked = true), { once: true });
      print();
    });
  }
})();
