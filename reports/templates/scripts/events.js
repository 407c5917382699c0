// The table of all events.  Filters work on columns and only one page of rows is drawn, so it is fast with 100,000 events.
"use strict";

(() => {
  const { address, all, block, eventRows, filled, search, thousands, visible } = haReport;
  const PAGE = 100;
  const GRAVITY = { "": 0, warning: 1, error: 2 };
  const SEVERITY_TERMS = { warning: "-severity:notice", error: "severity:error" };
  const LISTS = ["node", "resource", "kind"];
  const FEW = 5_000; // distinct values; more are sorted by character codes, which is much faster

  const table = document.getElementById("events-table");
  const data = document.getElementById("events-data");
  if (!table || !data) {
    return;
  }
  const frame = table.parentElement;
  const controls = document.querySelector(".filters[data-for=events-table]");
  const everything = document.getElementById("all-events");
  const unfold = () => (document.querySelector("#events > details").open = true);
  const pager = document.querySelector("#events .pager");
  const control = (name) => controls.querySelector(`[data-filter=${name}]`);
  const { clock, made } = eventRows;

  // Data

  const columnOf = ({ values, codes }) => ({ values, codes: Uint32Array.from(codes) });

  const timesOf = (steps) => {
    let now = 0;
    return Float64Array.from(steps, (step) => (step === null ? NaN : (now += step)));
  };

  const read = (data) => {
    const columns = {};
    for (const name of ["node", "kind", "text", "resource", "file"]) {
      columns[name] = columnOf(data[name]);
    }
    columns.whole = { values: ["", ...Object.values(data.whole)], codes: new Uint32Array(data.line.length) };
    Object.keys(data.whole).forEach((row, number) => (columns.whole.codes[row] = number + 1));
    const severity = Uint8Array.from(data.severity);
    Object.entries(data.graver).forEach(([row, code]) => (severity[row] = code));
    const copies = new Map();
    for (const [row, lead] of Object.entries(data.same)) {
      copies.set(lead, [...(copies.get(lead) ?? []), Number(row)]);
    }
    const leads = Int32Array.from(data.severity.keys()).filter((row) => !(row in data.same));
    return { ...data, columns, severity, copies, leads, line: Uint32Array.from(data.line), time: timesOf(data.time) };
  };

  // Filter

  const tests = (events, span) => {
    const found = search.tests(events, control("text").value);
    for (const name of LISTS) {
      const column = events.columns[name];
      const code = column.values.indexOf(control(name).value);
      if (control(name).value) {
        found.push((row) => column.codes[row] === code);
      }
    }
    const least = GRAVITY[control("severity").value];
    if (least) {
      found.push((row) => events.severity[row] >= least);
    }
    if (span) {
      found.push((row) => events.time[row] >= span.from * 1000 && events.time[row] <= span.to * 1000);
    }
    return found;
  };

  // All filters as words for the search, which the address keeps.
  const query = () => {
    const chosen = LISTS.filter((name) => control(name).value).map((name) => search.term(name, control(name).value));
    return [control("text").value.trim(), ...chosen, SEVERITY_TERMS[control("severity").value]].filter(Boolean).join(" ");
  };

  // Sort

  const ranked = ({ values }) => {
    const order = values.map((_, number) => number);
    const { compare } = new Intl.Collator("en", { numeric: true });
    const written = (a, b) => (a < b ? -1 : Number(a > b));
    const by = values.length < FEW ? compare : written;
    order.sort((a, b) => by(values[a] ?? "\uffff", values[b] ?? "\uffff"));
    const ranks = new Uint32Array(values.length);
    order.forEach((number, rank) => (ranks[number] = rank));
    return ranks;
  };

  const sorted = (events, { by, down }) => {
    const rows = Int32Array.from(events.leads);
    if (by !== "time") {
      const { codes } = events.columns[by];
      const ranks = ranked(events.columns[by]);
      const within = by === "file" ? events.line : Int32Array.from(events.line.keys());
      rows.sort((a, b) => ranks[codes[a]] - ranks[codes[b]] || within[a] - within[b]);
    }
    return down ? rows.reverse() : rows;
  };

  // The table

  const start = (events, colours) => {
    const key = new Set(events.key);
    const state = { by: "time", down: false, page: 0, span: null, target: null, marks: null };
    let order = sorted(events, state);
    let shown = order;

    const nothing = () => {
      const cell = made("td", "soft", table.dataset.none);
      cell.colSpan = 5;
      return made("tr", "", cell);
    };

    const draw = () => {
      const from = state.page * PAGE;
      const rows = Array.from(shown.slice(from, from + PAGE), (row) => eventRows.rowOf(events, colours, row, state.marks));
      table.tBodies[0].replaceChildren(...(rows.length ? rows : [nothing()]));
      document.getElementById(`e${state.target}`)?.classList.add("target");
      pager.hidden = shown.length <= PAGE;
      const [back, forth] = all("button", pager);
      back.disabled = state.page === 0;
      forth.disabled = from + PAGE >= shown.length;
      const words = { from: from + 1, to: Math.min(from + PAGE, shown.length), all: shown.length };
      const output = pager.querySelector("output");
      const numbers = Object.entries(words).map(([name, number]) => [name, thousands(number)]);
      output.textContent = filled(output.dataset.text, Object.fromEntries(numbers));
    };

    const filter = () => {
      const wanted = tests(events, state.span);
      const searched = wanted.length > 0;
      const few = !searched && everything !== null && !everything.checked;
      shown = order.filter((row) => (few ? key.has(row) : wanted.every((test) => test(row))));
      state.page = 0;
      state.marks = search.marks(control("text").value);
      frame.classList.toggle("searched", searched);
      const words = { shown: thousands(shown.length), all: thousands(order.length) };
      controls.querySelector("output").textContent = searched ? filled(controls.dataset.count, words) : "";
      controls.querySelector("[data-clear]").hidden = wanted.length === (state.span ? 1 : 0);
      draw();
      frame.scrollTop = 0;
    };

    // Not on every keystroke: browsers refuse an address that changes a hundred times in half a minute.
    let written = 0;
    const remember = () => {
      clearTimeout(written);
      written = setTimeout(() => address.set("q", query() || null), 250);
    };

    const clear = () => {
      all("[data-filter]", controls).forEach((it) => (it.value = ""));
      filter();
      remember();
    };

    const turn = (pages) => {
      state.page += pages;
      draw();
      frame.scrollTop = 0;
    };

    const sortBy = (head) => {
      state.down = head.getAttribute("aria-sort") === "ascending";
      state.by = head.dataset.by;
      order = sorted(events, state);
      all("th[aria-sort]", table).forEach((other) => other.removeAttribute("aria-sort"));
      head.setAttribute("aria-sort", state.down ? "descending" : "ascending");
      filter();
    };

    const show = (row) => {
      const lead = events.same[row] ?? row;
      state.target = lead;
      if (!shown.includes(lead)) {
        if (everything !== null) {
          everything.checked = true;
        }
        clear();
      }
      const place = shown.indexOf(lead);
      if (place < 0) {
        return;
      }
      state.page = Math.floor(place / PAGE);
      draw();
      unfold();
      document.getElementById(`e${lead}`).scrollIntoView({ block: "center" });
    };

    // Goes to the next failure in the order of the table, or with -1 to the one before; to warnings if nothing failed.
    const go = (step) => {
      const gravest = shown.reduce((most, row) => Math.max(most, events.severity[row]), 1);
      let place = state.target === null && step < 0 ? shown.length : shown.indexOf(state.target);
      do {
        place += step;
      } while (place >= 0 && place < shown.length && events.severity[shown[place]] !== gravest);
      if (place >= 0 && place < shown.length) {
        show(shown[place]);
        const row = document.getElementById(`e${shown[place]}`);
        row.tabIndex = -1;
        row.focus({ preventScroll: true });
      }
    };

    const searchAsAddress = () => {
      const asked = address.get("q");
      if (asked !== null && asked !== query()) {
        all("[data-filter]", controls).forEach((it) => (it.value = ""));
        control("text").value = asked;
        filter();
        if (address.get("t") === null && location.hash.includes("q=")) {
          unfold();
          document.getElementById("events").scrollIntoView();
        }
      }
    };

    const follow = () => {
      const found = /^#e(\d+)$/.exec(location.hash);
      if (found) {
        show(Number(found[1]));
      }
    };

    const setSpan = ({ from, to }) => {
      const chip = controls.querySelector("[data-span]");
      state.span = from === null ? null : { from, to };
      chip.hidden = state.span === null;
      chip.textContent = state.span ? `${clock(from * 1000).slice(0, 19)} – ${clock(to * 1000).slice(0, 19)}` : "";
      filter();
    };

    const makeControls = () => {
      const { compare } = new Intl.Collator("en", { numeric: true });
      for (const name of LISTS) {
        const values = events.columns[name].values.filter((value) => value !== null).sort(compare);
        control(name).append(...values.map((value) => new Option(visible(value), value)));
        control(name).parentElement.hidden = values.length < 2;
      }
      for (const head of all("th[data-by]", table)) {
        const button = made("button", "", head.textContent);
        button.type = "button";
        button.addEventListener("click", () => sortBy(head));
        head.replaceChildren(button);
      }
      if (everything !== null) {
        const label = everything.labels[0];
        const words = { all: thousands(events.leads.length), key: thousands(key.size) };
        label.textContent = filled(label.dataset.all, words);
      }
      document.getElementById("events-bounded")?.remove();
      controls.hidden = events.leads.length <= 8;
    };

    makeControls();
    everything?.addEventListener("change", filter);
    for (const kind of ["input", "change"]) {
      controls.addEventListener(kind, () => {
        filter(); // some drivers and old browsers send only "change" for a select
        remember();
      });
    }
    controls.querySelector("[data-clear]").addEventListener("click", clear);
    controls.querySelector("[data-span]").addEventListener("click", () => {
      document.dispatchEvent(new CustomEvent("ha-report:span", { detail: { from: null, to: null } }));
    });
    for (const button of all("button", pager)) {
      button.addEventListener("click", () => turn(Number(button.dataset.page)));
    }
    document.addEventListener("ha-report:span", ({ detail }) => setSpan(detail));
    document.addEventListener("ha-report:zone", () => (state.span ? setSpan(state.span) : draw()));
    addEventListener("hashchange", () => {
      searchAsAddress();
      follow();
    });
    filter();
    searchAsAddress();
    follow();
    haReport.goToFailure = go;
    performance.mark("ha-report:events");
    setTimeout(() => Object.values(events.columns).forEach(search.lowerCase), 200); // so that the first search is as fast as the next
  };

  Promise.all([block("events-data"), block("colours")]).then(
    ([events, colours]) => start(read(events), colours),
    () => {
      // The plain table stays, with a note on what it lacks.
      document.getElementById("events-bounded")?.remove();
      document.getElementById("events-packed").hidden = false;
    },
  );
})();
