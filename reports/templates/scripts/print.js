// Prepares the page for paper: opens the folded proofs, and draws the whole time of the timeline at the width of paper.
"use strict";

(() => {
  const { all, timeline } = haReport;
  const PAPER = 900; // pixels: the lanes on A4 and Letter, at the size that print.css gives them

  // A style sheet cannot open them in every browser.
  const openProofs = () => {
    const opened = all("details.lines:not([open])");
    opened.forEach((details) => (details.open = true));
    return () => opened.forEach((details) => (details.open = false));
  };

  const drawTimeline = () => {
    const { plot, view, whole } = timeline;
    timeline.view = [0, whole];
    Object.assign(plot.style, { width: `${PAPER}px`, zoom: 1 });
    timeline.draw();
    Object.assign(plot.style, { width: "", zoom: "" });
    return () => timeline.show(...view, false);
  };

  addEventListener("beforeprint", () => {
    const restore = [openProofs(), ...(timeline ? [drawTimeline()] : [])];
    addEventListener("afterprint", () => restore.forEach((task) => task()), { once: true });
  });
})();
