// A playhead, moved by mouse or arrow keys, shows the page as of one moment. #t=TIME in the address keeps it.
"use strict";

(() => {
  const { all, timeline } = haReport;
  if (!timeline) {
    return;
  }
  const { SECOND, begin, between, iso, one, percent, plot, share, showCards, summaryAt, timeAt, tracks, whole } =
    timeline;
  const AROUND = 5 * SECOND; // the failures and steps that are shown before and after the moment
  const rail = one(".rail");
  const head = one(".playhead");
  const note = one(".moment");
  const button = document.querySelector("[data-do=moment]");

  timeline.moment = null;
  const changes = [
    ...new Set(
      tracks.flatMap(({ bars, marks }) => [...bars.flatMap(({ a, b }) => [a, b]), ...marks.map(({ t }) => t)]),
    ),
  ].sort((a, b) => a - b);

  const clockOf = (t) => between([t, t]).from;

  timeline.drawMoment = () => {
    const { moment } = timeline;
    const x = moment === null ? -1 : share(moment);
    rail.hidden = x < 0 || x > 100;
    head.style.left = percent(x);
  };

  const steps = all("#story li:not(.folded), .links li").map((step) => ({
    step,
    at: Date.parse(step.querySelector("time")?.dateTime) - begin,
  }));
  const showStory = (t) => {
    const latest = t === null ? undefined : steps.findLast(({ step, at }) => at <= t && step.closest("#story"));
    for (const it of steps) {
      it.step.classList.toggle("later", t !== null && it.at > t);
      it.step.classList.toggle("latest", it === latest);
    }
  };

  // The tables are too slow to follow every move of the playhead.
  let waiting = 0;
  const announce = () => {
    clearTimeout(waiting);
    waiting = setTimeout(() => {
      const { moment } = timeline;
      const detail = { from: begin + moment - AROUND, to: begin + moment + AROUND, isMoment: true };
      document.dispatchEvent(new CustomEvent("ha-report:span", { detail }));
      haReport.address.note({ t: iso(moment) });
    }, 150);
  };

  const show = (t) => {
    timeline.moment = t;
    const time = t === null ? "" : clockOf(t);
    button.setAttribute("aria-pressed", t !== null);
    note.hidden = t === null;
    note.querySelector("span").textContent = t === null ? "" : summaryAt(t, time);
    head.setAttribute("aria-valuenow", Math.round(t ?? 0));
    head.setAttribute("aria-valuetext", time);
    showCards(t, time);
    showStory(t);
    timeline.drawMoment();
  };
  const moveTo = (t) => {
    const isNew = timeline.moment === null;
    show(Math.min(Math.max(t, 0), whole));
    if (isNew) {
      timeline.element.scrollIntoView({ block: "nearest" }); // or the cards could cover the timeline
    }
    const [from, to] = timeline.view;
    if (timeline.moment < from || timeline.moment > to) {
      timeline.show(timeline.moment - (to - from) / 2, timeline.moment + (to - from) / 2, false);
    }
    announce();
  };
  const leave = () => {
    clearTimeout(waiting);
    timeline.deselect();
    haReport.address.note({ t: null });
  };
  document.addEventListener("ha-report:span", ({ detail }) => {
    if (!detail.isMoment && timeline.moment !== null) {
      clearTimeout(waiting);
      show(null);
    }
  });
  document.addEventListener("ha-report:zone", () => timeline.moment !== null && show(timeline.moment));

  const step = (by) => {
    const { moment } = timeline;
    return (by < 0 ? changes.findLast((t) => t < moment) : changes.find((t) => t > moment)) ?? moment;
  };
  head.addEventListener("keydown", (event) => {
    const small = (timeline.view[1] - timeline.view[0]) / 100;
    const targets = {
      ArrowLeft: () => (event.shiftKey ? timeline.moment - small : step(-1)),
      ArrowRight: () => (event.shiftKey ? timeline.moment + small : step(1)),
      Home: () => 0,
      End: () => whole,
    };
    if (event.key === "Escape") {
      leave();
      plot.focus();
    } else if (targets[event.key]) {
      moveTo(targets[event.key]());
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  });
  // The reader may have clicked elsewhere. What handles the key itself, such as a search field, comes first.
  document.addEventListener("keydown", (event) => {
    const isHandled = event.defaultPrevented || event.target.closest?.("input, select, dialog");
    if (event.key === "Escape" && timeline.moment !== null && !isHandled) {
      leave();
    }
  });
  head.addEventListener("pointerdown", (event) => {
    event.stopPropagation();
    head.setPointerCapture(event.pointerId);
  });
  head.addEventListener("pointermove", (event) => {
    if (head.hasPointerCapture(event.pointerId)) {
      event.stopPropagation();
      moveTo(timeAt(event.clientX));
    }
  });
  head.addEventListener("click", (event) => event.stopPropagation());

  const toggle = () => {
    if (timeline.moment !== null) {
      leave();
      return;
    }
    const [from, to] = timeline.view;
    const failures = timeline.marks.filter(({ mark }) => mark.matches(".failed, .lost")).map(({ t }) => t);
    const moments = [haReport.timeOfFailure() - begin, ...failures.sort((a, b) => a - b), ...changes];
    moveTo(moments.find((t) => t > from && t <= to) ?? (from + to) / 2);
    head.focus({ preventScroll: true });
  };
  note.querySelector("button").addEventListener("click", leave);
  head.setAttribute("aria-valuemax", Math.round(whole));
  Object.assign(timeline, { moveTo, toggleMoment: toggle });
})();
