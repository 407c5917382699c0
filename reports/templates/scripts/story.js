// Shows only those steps of the story that are within the selected time, also those that are folded.
"use strict";

(() => {
  const { all, filled, thousands } = haReport;
  const count = document.querySelector("#story-head .soft");
  const whole = count?.textContent;
  const steps = all("#story li:not(.folded)").map((step) => [step, Date.parse(step.querySelector("time")?.dateTime)]);
  const folds = all("#story .folded");

  document.addEventListener("ha-report:span", ({ detail: { from, to } }) => {
    for (const [step, time] of steps) {
      step.hidden = from !== null && !(from <= time && time <= to);
    }
    for (const fold of folds) {
      const isEmpty = all("li", fold).every((step) => step.hidden);
      fold.hidden = from !== null && isEmpty;
      fold.querySelector("details").open = from !== null && !isEmpty;
    }
    const shown = steps.filter(([step]) => !step.hidden).length;
    if (count) {
      const words = { shown: thousands(shown), all: thousands(Number(count.dataset.all)) };
      count.textContent = shown < steps.length ? filled(count.dataset.count, words) : whole;
    }
  });
})();
