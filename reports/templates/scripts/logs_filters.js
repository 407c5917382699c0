// The search field and the lists above the logs, and the time that is selected in the timeline.
"use strict";

haReport.logFilters = (logs, onChange) => {
  const { address, all, filled, logRows, search, thousands, visible } = haReport;
  const SEVERITY_TERMS = { warning: "-severity:notice", error: "severity:error" };
  const LISTS = ["node", "resource", "kind"];
  const controls = document.querySelector(".filters[data-for=events-table]");
  const control = (name) => controls.querySelector(`[data-filter=${name}]`);
  const [chip, clearer] = all("[data-span], [data-clear]", controls);
  let span = null;
  let applied = "";

  // All filters as words for the search, which the address keeps.
  const query = () => {
    const chosen = LISTS.filter((name) => control(name).value).map((name) => search.term(name, control(name).value));
    return [...chosen, SEVERITY_TERMS[control("severity").value], control("text").value.trim()]
      .filter(Boolean)
      .join(" ");
  };

  // Choosing nodes or a time, or hiding programs, is no search: routine lines stay folded, and the landmarks stay.
  const isSearch = () =>
    search.terms(query()).some(({ field, not }) => field !== "node" && !(not && field === "program"));
  const isInSpan = (row) => span === null || (logs.time[row] >= span.from * 1000 && logs.time[row] <= span.to * 1000);

  // Returns the rows that pass, and shows how many they are.
  const apply = () => {
    applied = query();
    const [tests, hasLandmarks] = [search.tests(logs, applied), !isSearch()];
    const rows = logs.order.filter(
      (row) => isInSpan(row) && (logs.isLine(row) ? tests.every((test) => test(row)) : hasLandmarks),
    );
    const count = rows.reduce((sum, row) => sum + logs.isLine(row), 0);
    const words = { shown: thousands(count), all: thousands(logs.count) };
    controls.querySelector("output").textContent =
      tests.length > 0 || span ? filled(controls.dataset.count, words) : "";
    clearer.hidden = tests.length === 0;
    chip.hidden = span === null;
    chip.textContent = span ? [span.from, span.to].map((ms) => logRows.clock(ms * 1000).slice(0, 19)).join(" – ") : "";
    return rows;
  };

  const changed = () => {
    if (query() !== applied) {
      onChange();
      document.dispatchEvent(new Event("ha-report:search"));
      address.note({ q: query() || null });
    }
  };
  const set = (text) => {
    all("[data-filter]", controls).forEach((it) => (it.value = ""));
    control("text").value = text;
    changed();
  };
  const showAllTimes = () =>
    document.dispatchEvent(new CustomEvent("ha-report:span", { detail: { from: null, to: null } }));

  const { compare } = new Intl.Collator("en", { numeric: true });
  for (const name of LISTS) {
    const column = logs.columns[name];
    const isShown = new Uint8Array(column.values.length);
    logs.order.forEach((row) => (isShown[column.codes[row]] = 1));
    const values = column.values.filter((value, code) => value !== null && isShown[code]).sort(compare);
    control(name).append(...values.map((value) => new Option(visible(value), value)));
    control(name).parentElement.hidden = values.length < 2;
  }
  controls.hidden = false;
  controls.addEventListener("input", changed);
  controls.addEventListener("change", changed); // some drivers and old browsers send only this for a select
  clearer.addEventListener("click", () => set(""));
  chip.addEventListener("click", showAllTimes);
  // A moment only scrolls the logs: its cause may stand before it.
  document.addEventListener("ha-report:span", ({ detail }) => {
    const before = span;
    span = detail.from === null || detail.isMoment ? null : detail;
    if (span !== before) {
      onChange();
    }
  });

  return { apply, field: control("text"), isInSpan, isSearch, query, set, showAllTimes };
};
