// Ties each pin of an incident's timeline to its sentence: both light up together, and a click opens the log line.
"use strict";

for (const account of haReport.all(".account")) {
  const parts = () => haReport.all("[data-event]", account);
  const pointAt = (number) => parts().forEach((it) => it.classList.toggle("pointed-at", it.dataset.event === number));

  for (const name of ["pointerover", "focusin"]) {
    account.addEventListener(name, ({ target }) => pointAt(target.closest("[data-event]")?.dataset.event));
  }
  for (const name of ["pointerleave", "focusout"]) {
    account.addEventListener(name, () => pointAt(null));
  }
  account.addEventListener("click", ({ target }) => {
    const number = target.closest(".pin, .when, .event-number")?.closest("[data-event]")?.dataset.event;
    account.querySelector(`[data-event="${number}"] .what a`)?.click();
  });
}

// In the overview, a pin stands for an incident.
for (const pin of haReport.all("#overview .pin")) {
  pin.addEventListener("click", () => document.querySelector(`#overview a[href="#incident-${pin.dataset.event}"]`)?.click());
}
