// Moves the bars and marks of the lanes, which are read from the page once; hidden marks are drawn when they appear.
"use strict";

(() => {
  const { timeline } = haReport;
  if (!timeline) {
    return;
  }
  const { EDGE, all, share, percent, svg } = timeline;
  const NEAR = 17; // pixels: marks closer than this would overlap
  const LETTER = 6.7;
  const DIGIT = 7;
  const ROOM = 24; // pixels at the right edge
  const EXTENT = 9; // pixels from the edge of a mark to its centre
  const GRAVITY = ["failed", "not-fenced", "lost", "fenced", "quorum-lost", "change", "cleaned", "quorum"];

  const isCompact = () => timeline.element.classList.contains("compact");

  const barOf = (group) => ({
    group,
    boxes: all("rect", group),
    label: group.querySelector("text"),
    text: group.dataset.text ?? "",
    short: group.dataset.short ?? "",
    node: group.dataset.node,
    low: group.dataset.tracks > 2, // a third of the height is too low for text
    a: Number(group.dataset.a),
    b: Number(group.dataset.b),
  });
  const markOf = (mark) => ({
    mark,
    at: mark.querySelector(".at"),
    node: mark.dataset.node,
    t: Number(mark.dataset.t),
    n: Number(mark.dataset.n),
    rank: GRAVITY.indexOf(mark.classList[1]) + 1 || 99,
    group: [],
  });
  const tracks = all(".stack-of-lanes .track").map((track) => ({
    track,
    opener: track.closest(".inner")?.parentElement.querySelector(":scope > .opener"),
    bars: all(".bar", track).map(barOf),
    marks: all(".mark", track).map(markOf),
  }));
  // A text that says since when has the time in the zone of the page.
  document.addEventListener("ha-report:zone", ({ detail }) => {
    for (const bar of tracks.flatMap(({ bars }) => bars)) {
      bar.text = detail.convert(bar.group.dataset.text ?? "");
    }
  });

  const causes = all(".cause").map((group) => ({
    group,
    line: group.querySelector("line"),
    tip: group.querySelector(".at"),
    t: Number(group.dataset.t),
  }));
  const lanes = tracks.map(({ marks }) => marks);
  const marks = lanes.flat();
  const strips = all(".strip").map((strip) => ({ strip, bins: Number(strip.dataset.bins) }));
  const textWidth = (text) => 12 + LETTER * [...text].reduce((sum, it) => sum + (it.charCodeAt(0) > 0x2e80 ? 2 : 1), 0);

  // The stretches of a bar that no mark covers, as in reports/timeline/layout.py
  const freeStretches = (from, to, taken) => {
    const free = [];
    let start = from;
    for (const [x, left, right] of taken.filter(([x, left, right]) => x > from - right && x < to + left)) {
      free.push([start, Math.min(x - left, to)]);
      start = x + right - 2;
    }
    return [...free, [start, to]];
  };

  // The text of a bar is between the marks on it, within the visible part.
  const drawText = (bar, from, to, taken) => {
    const free = bar.low ? [] : freeStretches(from, to, taken);
    const fits = (text) => text && free.find(([start, end]) => end - start > textWidth(text));
    // Beside an incident, its state says since when and for how long.
    const isStated = isCompact() && bar.group.classList.contains("down");
    const shown = (isStated ? [bar.short] : [bar.text, bar.short]).find(fits);
    if (shown === undefined) {
      bar.label?.remove();
      bar.label = null;
      return;
    }
    const [start] = fits(shown);
    if (!bar.label) {
      const [y, height] = ["y", "height"].map((name) => Number(bar.boxes[0].getAttribute(name)));
      bar.label = bar.group.appendChild(svg("text", { y: y + Math.floor(height / 2) + 4 }));
    }
    bar.label.textContent = shown;
    bar.label.setAttribute("x", start + 6);
    bar.label.removeAttribute("class");
    bar.label.removeAttribute("dx");
  };

  const drawBar = (bar, width, taken) => {
    const from = Math.max(share(bar.a), -0.3);
    const to = Math.min(share(bar.b), 100.3);
    const seen = to > 0 && from < 100;
    bar.group.classList.toggle("under", !seen);
    if (!seen) {
      return;
    }
    bar.boxes.forEach((box) => box.setAttribute("x", percent(from)));
    if (bar.a === bar.b) {
      bar.label?.setAttribute("x", percent(from));
      return; // a state in a single snapshot has no length
    }
    bar.boxes.forEach((box) => box.setAttribute("width", percent(Math.max(to - from, 0.12))));
    drawText(bar, (Math.max(from, 0) / 100) * width, (Math.min(to, 100) / 100) * width, taken);
  };

  // Marks

  const bodyOf = (track, { mark }) => {
    const at = svg("svg", { class: "at", y: track.getAttribute("height") / 2 });
    at.append(svg("circle", { class: "hit", r: 11 }), svg("use", { href: `#glyph-${mark.classList[1]}` }));
    at.append(svg("text", { class: "times", x: 8, y: -4 }));
    mark.append(at);
    return at;
  };
  const pixels = (entry, width) => (share(entry.t) / 100) * width;
  const digits = (number) => (number > 1 ? DIGIT * String(number).length : 0);

  // Of marks that would overlap, the most severe is drawn, with their count.
  const drawGroup = (track, { group, head, number }, width) => {
    for (const entry of group) {
      entry.mark.classList.toggle("under", entry !== head);
      entry.group = entry === head ? group : [];
    }
    const x = pixels(head, width);
    head.at ??= bodyOf(track, head);
    head.at.setAttribute("x", percent(share(head.t)));
    const times = head.at.querySelector(".times");
    const last = x > width - ROOM; // at the right edge the number is left of its mark
    times.textContent = number > 1 ? number : "";
    times.setAttribute("x", last ? -8 : 8);
    times.setAttribute("text-anchor", last ? "end" : "start");
    return [x, EXTENT, EXTENT + digits(number)];
  };

  // Returns the positions of marks and their extent to the left and right, in pixels.
  const drawMarks = ({ track, marks: entries }, width) => {
    const taken = [];
    let open = null;
    const close = () => {
      if (open) {
        taken.push(drawGroup(track, open, width));
      }
      open = null;
    };
    for (const entry of entries) {
      const x = share(entry.t);
      if (x < -0.5 || x > 100.5) {
        entry.mark.classList.add("under");
        entry.group = [];
        continue;
      }
      if (open && pixels(entry, width) - pixels(open.head, width) >= NEAR + digits(open.number)) {
        close();
      }
      open ??= { group: [], head: entry, number: 0 };
      open.group.push(entry);
      open.number += entry.n;
      open.head = entry.rank < open.head.rank ? entry : open.head;
    }
    close();
    return taken;
  };

  // The finest strip whose bins are at least two pixels wide
  const drawStrips = (width) => {
    const [from, to] = timeline.view;
    const part = (to - from) / timeline.whole;
    const fits = strips.filter(({ bins }) => bins * part <= width / 2);
    const best = fits.at(-1) ?? strips[0];
    for (const level of strips) {
      level.strip.classList.toggle("finer", level !== best);
    }
    if (best) {
      const span = part * best.bins;
      const room = (span * EDGE) / (100 - 2 * EDGE);
      best.strip.setAttribute("viewBox", `${(from / timeline.whole) * best.bins - room} 0 ${span + 2 * room} 100`);
    }
  };

  // The lines from a node that left to the resources that it ran
  const drawCause = ({ group, line, tip, t }) => {
    const x = share(t);
    group.classList.toggle("under", x < 0 || x > 100);
    line.setAttribute("x1", percent(x));
    line.setAttribute("x2", percent(x));
    tip?.setAttribute("x", percent(x));
  };

  timeline.drawLanes = (width) => {
    causes.forEach(drawCause);
    const isShown = ({ track, opener }) => (isCompact() ? track.parentElement.matches(".own") : opener?.checked !== false);
    for (const track of tracks.filter(isShown)) {
      const taken = isCompact() ? [] : drawMarks(track, width);
      track.bars.forEach((bar) => drawBar(bar, width, taken));
    }
    drawStrips(width);
  };
  Object.assign(timeline, { tracks, lanes, marks, known: new Map(marks.map((entry) => [entry.mark, entry])) });
})();
