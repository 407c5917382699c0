// The scale of the timeline: the time in view, positions on the screen, and labels.
"use strict";

(() => {
  const element = document.getElementById("timeline");
  if (!element) {
    return;
  }
  const EDGE = 1.2; // percent free on both sides, as in reports/timeline/layout.py
  const DATED_SECONDS_WIDTH = 145; // pixels for a label such as "11-23 02:01:35"
  const SECOND = 1000;
  const DAY = 86400 * SECOND;
  const STEPS = [
    1, 2, 5, 10, 20, 50, 100, 200, 500,
    ...[1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200].map((s) => s * SECOND),
    ...[1, 2, 7, 14, 28, 91, 182, 364].map((d) => d * DAY),
  ];

  const one = (selector) => element.querySelector(selector);
  const begin = Number(element.dataset.begin);
  const whole = Number(element.dataset.end);
  const axis = one(".axis .track");
  const rules = one(".rules");

  // Shared by the scripts of the timeline; times are milliseconds since its begin.
  const timeline = {
    EDGE,
    SECOND,
    element,
    one,
    begin,
    whole,
    axis,
    all: (selector, root = element) => haReport.all(selector, root),
    plot: one("[data-plot]"),
    focus: element.dataset.focus?.split(" ").map(Number),
    view: [0, whole],
    selected: null,
    words: (name, values) => haReport.filled(element.dataset[name], values),
  };
  haReport.timeline = timeline;

  const share = (t) => EDGE + ((100 - 2 * EDGE) * (t - timeline.view[0])) / (timeline.view[1] - timeline.view[0]);
  const percent = (number) => `${number.toFixed(3)}%`;
  const plotBox = () => axis.getBoundingClientRect();
  const timeAt = (x) => {
    const box = plotBox();
    const part = (((x - box.left) / box.width) * 100 - EDGE) / (100 - 2 * EDGE);
    return timeline.view[0] + part * (timeline.view[1] - timeline.view[0]);
  };

  // Times for readers, in the zone of the page

  const iso = (t) => new Date(begin + t).toISOString();
  const clock = (t, step = 1) => {
    const text = haReport.local(begin + t);
    return step >= 60 * SECOND ? text.slice(11, 16) : step >= SECOND ? text.slice(11, 19) : text.slice(11);
  };
  const day = (t) => haReport.local(begin + t).slice(0, 10);
  const exact = (t) => clock(t, timeline.view[1] - timeline.view[0] < 60 * SECOND ? 1 : SECOND).replace(/\.000$/, "");
  const between = ([from, to]) => {
    const until = day(from) === day(to) ? exact(to) : `${day(to)} ${exact(to)}`;
    return { from: `${day(from)} ${exact(from)}`, to: `${until} ${haReport.zone}` };
  };

  const svg = (name, attributes, text = "") => {
    const made = document.createElementNS("http://www.w3.org/2000/svg", name);
    for (const [key, value] of Object.entries(attributes)) {
      made.setAttribute(key, value);
    }
    made.textContent = text;
    return made;
  };

  // Times that are round in the page's zone. Steps of over an hour stay round when the offset changes.
  const roundTimes = (from, to, step) => {
    const offset = haReport.offsetAt(begin + from);
    const epoch = begin + offset;
    const times = [];
    for (let t = Math.ceil((epoch + from) / step) * step - epoch; t <= to; t += step) {
      times.push(step > 3600 * SECOND ? t + offset - haReport.offsetAt(begin + t) : t);
    }
    return times.filter((t) => t <= to);
  };

  const drawAxis = (width) => {
    const [from, to] = timeline.view;
    const hasDates = day(from) !== day(whole);
    const mostAt = (step) => {
      const room = hasDates && step < 60 * SECOND ? DATED_SECONDS_WIDTH : hasDates || to - from < 10 * SECOND ? 105 : 90;
      return Math.max(2, Math.floor(width / room));
    };
    const step = STEPS.find((it) => (to - from) / it < mostAt(it)) ?? STEPS.at(-1);
    const most = mostAt(step);
    const found = [];
    let before = "";
    for (const t of roundTimes(from, to, step).slice(0, most)) {
      const dated = hasDates && day(t) !== before;
      before = day(t);
      const label = step >= DAY ? before : (dated ? `${before.slice(5)} ` : "") + clock(t, step);
      found.push([percent(share(t)), label, (share(t) / 100) * width > width - 36 ? "tick last" : "tick"]);
    }
    axis.replaceChildren(...found.map(([x, label, name]) => svg("text", { class: name, x, y: 13 }, label)));
    rules.replaceChildren(...found.map(([x]) => svg("line", { x1: x, x2: x, y1: 0, y2: "100%" })));
  };

  Object.assign(timeline, { share, percent, plotBox, timeAt, iso, between, svg, drawAxis });
})();
