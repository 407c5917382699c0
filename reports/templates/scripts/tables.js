// Sorts and filters the plain tables.  The logs have scripts of their own.
"use strict";

(() => {
  const { all, filled, thousands } = haReport;
  const NARROW_FROM = 8; // rows: a shorter table needs no controls

  // Sort

  const keyOf = (row, column, numeric) => {
    const cell = row.cells[column];
    const key = cell.dataset.key ?? cell.textContent.trim();
    return numeric ? Number(key || -1) : key;
  };

  const sortBy = (table, head, column) => {
    const numeric = head.dataset.sort === "number";
    const down = head.getAttribute("aria-sort") === "ascending";
    const collator = new Intl.Collator("en", { numeric: true });
    const compare = numeric ? (a, b) => a - b : collator.compare;
    const rows = [...table.tBodies[0].rows].map((row) => [keyOf(row, column, numeric), row]);
    rows.sort(([a], [b]) => (down ? compare(b, a) : compare(a, b)));
    table.tBodies[0].append(...rows.map(([, row]) => row));
    all("th[aria-sort]", table).forEach((other) => other.removeAttribute("aria-sort"));
    head.setAttribute("aria-sort", down ? "descending" : "ascending");
  };

  const makeSortable = (table) => {
    [...table.tHead.rows[0].cells].forEach((head, column) => {
      if (head.dataset.sort === "none") {
        return;
      }
      const button = document.createElement("button");
      button.type = "button";
      button.textContent = head.textContent;
      button.addEventListener("click", () => sortBy(table, head, column));
      head.replaceChildren(button);
    });
  };

  // Filter

  const criteria = (controls, span) => ({
    words: controls.querySelector("[data-filter=text]").value.toLowerCase().split(/\s+/).filter(Boolean),
    fields: all("select[data-filter]", controls)
      .filter((it) => it.value)
      .map((it) => [it.dataset.filter, it.value]),
    span,
  });

  // The text of a row as it is now, without what is folded away.
  const shownText = (node) => {
    if (node.nodeType === Node.TEXT_NODE) {
      return node.data;
    }
    const isHidden = node.matches(".sr, .permalink, [hidden], details:not([open]) > :not(summary)");
    const parts = isHidden ? [] : [...node.childNodes].map(shownText);
    return parts.join(node.matches("tr") ? " " : "");
  };
  const hasWords = (row, words) => {
    const text = words.length > 0 ? shownText(row).toLowerCase() : "";
    return words.every((word) => text.includes(word));
  };

  const fits = (row, { words, fields, span }) =>
    hasWords(row, words) &&
    fields.every(([field, value]) => row.dataset[field] === value) &&
    (!span ||
      !row.dataset.from ||
      (Date.parse(row.dataset.from) <= span.to && Date.parse(row.dataset.to) >= span.from));

  const fill = (select, rows) => {
    const values = new Set(rows.map((row) => row.dataset[select.dataset.filter]).filter(Boolean));
    const sorted = [...values].sort(new Intl.Collator("en", { numeric: true }).compare);
    select.append(...sorted.map((value) => new Option(value, value)));
    select.parentElement.hidden = sorted.length < 2;
  };

  const makeFilterable = (table, controls) => {
    const rows = [...table.tBodies[0].rows];
    const [count, clear] = [controls.querySelector("output"), controls.querySelector("[data-clear]")];
    controls.hidden = rows.length <= NARROW_FROM;
    // On paper and in a short table there are no controls, so the heading says too that rows are left out.
    const heading = controls.closest("section")?.querySelector("h2 > .soft");
    const whole = heading?.textContent;
    let span = null;
    const filter = () => {
      const wanted = criteria(controls, span);
      const active = wanted.words.length > 0 || wanted.fields.length > 0;
      let shown = 0;
      rows.forEach((row) => {
        const found = fits(row, wanted);
        row.classList.toggle("left-out", !found);
        shown += found;
      });
      const words = { shown: thousands(shown), all: thousands(rows.length) };
      count.textContent = active || shown < rows.length ? filled(controls.dataset.count, words) : "";
      if (heading) {
        heading.textContent = count.textContent || whole;
      }
      clear.hidden = !active;
    };
    all("select", controls).forEach((select) => fill(select, rows));
    controls.addEventListener("input", filter);
    controls.addEventListener("change", filter); // some drivers and old browsers send only this for a select
    clear.addEventListener("click", () => {
      all("input, select", controls).forEach((it) => (it.value = ""));
      filter();
    });
    document.addEventListener("ha-report:span", ({ detail }) => {
      span = detail.from === null ? null : detail;
      filter();
    });
  };

  for (const table of all("table[data-table]")) {
    makeSortable(table);
    const controls = document.querySelector(`.filters[data-for=${table.id}]`);
    if (controls) {
      makeFilterable(table, controls);
    }
  }
})();
