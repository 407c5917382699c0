// Shows only those steps of the story that belong to the chosen incident or the selected time, and unfolds them.
"use strict";

(() => {
  const { all, filled, thousands } = haReport;
  const story = document.getElementById("story");
  if (!story) {
    return;
  }
  const widener = document.getElementById("whole-story");
  const count = document.querySelector("#story-head .soft");
  const whole = count.textContent;
  const steps = all("#story li:not(.folded)").map((step) => [step, Date.parse(step.querySelector("time")?.dateTime)]);
  const folds = all("#story .folded");

  // Without `isWanted`, it shows the whole story, folded as at first.
  const narrow = (isWanted = null) => {
    for (const [step, time] of steps) {
      step.hidden = isWanted !== null && !isWanted(step, time);
    }
    for (const fold of folds) {
      const isEmpty = all("li", fold).every((step) => step.hidden);
      fold.hidden = isEmpty;
      fold.querySelector("details").open = fold.querySelector("summary").hidden = isWanted !== null && !isEmpty;
    }
    const shown = steps.filter(([step]) => !step.hidden).length;
    const words = { shown: thousands(shown), all: thousands(Number(count.dataset.all)) };
    count.textContent = shown < steps.length ? filled(count.dataset.count, words) : whole;
    widener.hidden = shown === steps.length;
  };

  const showIncident = (number) => {
    const isOwn = (step) => step.dataset.incidents.split(" ").includes(number);
    const isOneOfSeveral = document.getElementById("rail") !== null;
    narrow(isOneOfSeveral && steps.some(([step]) => isOwn(step)) ? isOwn : null);
  };

  document.addEventListener("ha-report:incident", ({ detail }) => showIncident(detail.dataset.number));
  document.addEventListener("ha-report:span", ({ detail: { from, to, isMoment } }) => {
    narrow(from === null || isMoment ? null : (_, time) => from <= time && time <= to);
  });
  widener.firstElementChild.addEventListener("click", () => narrow());
})();
