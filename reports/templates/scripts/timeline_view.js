// Which part of the timeline is in view: zoom, links to a time (#t=FROM/TO), and a selected time that filters
// the tables.
"use strict";

(() => {
  const { timeline } = haReport;
  if (!timeline) {
    return;
  }
  const { SECOND, all, begin, element, iso, between, one, percent, plot, plotBox, share, whole, words } = timeline;
  const SHORTEST = 10; // milliseconds in view
  const cursor = one(".cursor:not(.rail)");
  const overlays = all(".cursor");
  const isAll = () => timeline.view[0] === 0 && timeline.view[1] === whole;
  const isFocus = () => timeline.view.every((t, end) => Math.abs(t - timeline.focus?.[end]) < 1);

  const drawSelected = () => {
    const { selected } = timeline;
    const rect = cursor.querySelector(".selected");
    const from = selected ? Math.max(share(selected[0]), 0) : 0;
    const to = selected ? Math.min(share(selected[1]), 100) : 0;
    rect.setAttribute("x", percent(from));
    rect.setAttribute("width", percent(Math.max(to - from, 0)));
  };

  // The time of the lines that are in view in the logs
  const drawReading = () => {
    const [from, to] = (timeline.reading ?? [-Infinity, -Infinity]).map((t) => Math.min(Math.max(share(t), -1), 101));
    const rect = cursor.querySelector(".reading");
    rect.setAttribute("x", percent(from));
    rect.setAttribute("width", percent(Math.max(to - from, 0.3)));
  };
  // Tells the logs which time the reader looks at.
  const announceLook = (from, to = from) =>
    document.dispatchEvent(new CustomEvent("ha-report:look", { detail: { from: begin + from, to: begin + to } }));

  let settled = 0;
  const draw = () => {
    const { width } = plotBox();
    element.dataset.view = timeline.view.map(Math.round).join(" ");
    if (width === 0) {
      return; // it is drawn when it comes into view
    }
    timeline.drawAxis(width);
    timeline.drawPins(width);
    timeline.drawLanes(width);
    overlays.forEach((overlay) => (overlay.style.height = "0")); // their old height would count in scrollHeight
    const height = `${plot.scrollHeight}px`;
    overlays.forEach((overlay) => (overlay.style.height = height));
    drawSelected();
    drawReading();
    timeline.drawMoment();
    one("[data-do=all]").setAttribute("aria-pressed", isAll());
    one("[data-do=focus]").setAttribute("aria-pressed", isFocus());
    one("#timeline-period").textContent = words("shown", between(timeline.view));
    clearTimeout(settled);
    settled = setTimeout(timeline.settle, 100); // it measures every mark, so it waits until the view is still
  };

  let pending = 0;
  const show = (from, to, keep = true) => {
    const span = Math.min(Math.max(to - from, Math.min(SHORTEST, whole)), whole);
    const start = Math.min(Math.max((from + to - span) / 2, 0), whole - span);
    timeline.view = [start, start + span];
    cancelAnimationFrame(pending);
    pending = requestAnimationFrame(() => {
      draw();
      if (keep && timeline.moment === null) {
        remember();
      }
    });
  };
  const zoom = (factor, around = (timeline.view[0] + timeline.view[1]) / 2) =>
    show(around - (around - timeline.view[0]) * factor, around + (timeline.view[1] - around) * factor);
  const pan = (part) => {
    const [from, to] = timeline.view;
    const step = Math.min(Math.max(part * (to - from), -from), whole - to);
    show(from + step, to + step);
  };

  // Links to a time: #t=2026-11-23T01:23:20Z/2026-11-23T01:25:00Z, or to a moment, for the playhead:
  // #t=2026-11-23T01:23:20Z

  let looking = 0;
  const remember = () => {
    haReport.address.note({ t: isFocus() ? null : timeline.view.map(iso).join("/") });
    clearTimeout(looking);
    looking = setTimeout(() => announceLook(...timeline.view), 250); // the logs are too slow to follow every move
  };
  const showAsked = (period) => {
    const [, from, to] = /^([^/]+)(?:\/(.+))?$/.exec(period) ?? [];
    const [a, b] = [from, to ?? from].map((text) => Date.parse(text) - begin);
    if (Number.isNaN(a) || Number.isNaN(b) || Math.max(a, b) < 0 || Math.min(a, b) > whole) {
      return false;
    }
    const room = to ? 0 : Math.min(whole / 20, 5 * SECOND);
    show(Math.max(Math.min(a, b) - room, 0), Math.min(Math.max(a, b) + room, whole), false);
    if (!to) {
      timeline.moveTo(a);
    }
    announceLook((a + b) / 2);
    return true;
  };

  // The tables listen for this event and filter their rows; a button of theirs sends it to clear the selection.

  const note = one(".selection");
  const announce = (detail) => document.dispatchEvent(new CustomEvent("ha-report:span", { detail }));
  const deselect = () => announce({ from: null, to: null });
  const select = (from, to) =>
    announce({
      from: begin + Math.max(Math.min(from, to), 0),
      to: begin + Math.min(Math.max(from, to), whole),
    });
  const writeNote = () => {
    note.hidden = timeline.selected === null;
    if (timeline.selected) {
      note.querySelector("span").textContent = words("selected", between(timeline.selected));
    }
  };
  document.addEventListener("ha-report:span", ({ detail }) => {
    timeline.selected = detail.from === null || detail.isMoment ? null : [detail.from - begin, detail.to - begin];
    drawSelected();
    writeNote();
  });
  document.addEventListener("ha-report:zone", writeNote);
  note.querySelector("button").addEventListener("click", deselect);

  Object.assign(timeline, {
    announceLook,
    cursor,
    draw,
    drawReading,
    drawSelected,
    show,
    zoom,
    pan,
    showAsked,
    select,
    deselect,
  });
})();
