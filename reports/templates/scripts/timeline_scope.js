// Hides the lanes to which nothing happened in the time of an incident, or in a selected time.
"use strict";

(() => {
  const { all, timeline } = haReport;
  if (!timeline) {
    return;
  }
  const { begin, one, tracks, whole, words } = timeline;
  const LEAST_HIDDEN = 2; // hiding a single lane saves no space
  const CALM = ["online", "starting", "started", "promoted", "unpromoted", "clone", "multi-primary"];

  const lanes = all(".nodes > .lane, .resources > .lane").map((lane) => ({
    lane,
    node: lane.matches(".of-node") ? lane.querySelector(":scope > .name .text").textContent : null,
    ...tracks.find(({ track }) => track.parentElement === lane),
  }));
  const resources = lanes.filter(({ node }) => node === null);

  const isCalm = ({ group }) => CALM.some((state) => group.classList.contains(state));
  const hasChange = ({ bars, marks, node }, [from, to]) => {
    const inside = (t) => t >= from && t <= to;
    const isChange = (t) => inside(t) && t > 0 && t < whole;
    return (
      marks.some(({ t }) => inside(t)) ||
      bars.some((bar) => isChange(bar.a) || isChange(bar.b) || (!isCalm(bar) && bar.a < to && bar.b > from)) ||
      (node !== null && resources.some((it) => it.marks.some((mark) => mark.node === node && inside(mark.t))))
    );
  };

  const others = one(".other-times");
  const narrow = (range) => {
    const calm = range && haReport.rows.isExpanded() ? lanes.filter((lane) => !hasChange(lane, range)) : [];
    const hidden = calm.length >= LEAST_HIDDEN && calm.length < lanes.length ? calm : [];
    lanes.forEach((it) => (it.lane.hidden = hidden.includes(it)));
    others.hidden = hidden.length === 0;
    others.querySelector("button").textContent = words("others", { count: hidden.length });
    timeline.draw();
  };
  others.querySelector("button").addEventListener("click", () => narrow(null));

  document.addEventListener("ha-report:span", ({ detail }) => {
    if (!detail.isMoment) {
      narrow(detail.from === null ? null : [detail.from - begin, detail.to - begin]);
    }
  });
  Object.assign(timeline, { narrow });
})();
