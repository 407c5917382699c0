// The view of the logs: folds routine lines, keeps the selected line, and follows the keys and the timeline.
// A row is a number in the table of logs_data.js; a position counts the rows that pass the filters; an item
// is a row or a fold.
"use strict";

(() => {
  const { address, all, block, logRows, panel, patterns, search, thousands } = haReport;
  const table = document.getElementById("events-table");
  if (!table) {
    return;
  }
  const [LEAST_FOLDED, FEW, AROUND, PAGE] = [2, 12, 3, 15]; // rows
  const frame = table.parentElement;
  const section = document.getElementById("events");
  const [routine, sideBySide, inContext, toFailure] = ["routine-lines", "side-by-side", "in-context", "to-failure"].map(
    (id) => document.getElementById(id),
  );
  const narrow = matchMedia("screen and (max-width: 56.25em)");
  const layout = { nodes: null, patterns: null, pins: new Map() };
  const unfolded = new Set();
  let logs, filters, context, list;
  let rows = [];
  let starts = []; // the position at which each item begins
  let selected = null;
  let anchor = null; // the row that stays in view when the list changes

  // Items

  const rowsOf = (item) => rows.slice(starts[item], starts[item + 1]);
  const sizeOf = (item) => (starts[item + 1] ?? rows.length) - starts[item];
  const itemAt = (position) =>
    Math.max(
      starts.findLastIndex((start) => start <= position),
      0,
    );
  const itemOf = (row) => itemAt(rows.indexOf(row));
  const rowNear = (us) =>
    rows.find((row) => logs.time[row] >= us) ?? rows.findLast((row) => logs.time[row] < us) ?? rows[0];

  const fold = () => {
    const showsAll = routine.checked || filters.isSearch() || rows.length <= FEW;
    const isMinor = (row) => logs.isRoutine(row) || (logs.isXml(row) && !logs.cited.has(row));
    const isHidden = (row) => !showsAll && isMinor(row) && !unfolded.has(row) && !layout.pins.has(row);
    starts = [];
    rows.forEach((row, position) => {
      if (!(position > 0 && isHidden(row) && isHidden(rows[position - 1]))) {
        starts.push(position);
      }
    });
    list.resize(starts.length);
  };

  const elementOf = (item) => {
    const row = rows[starts[item]];
    const element =
      sizeOf(item) >= LEAST_FOLDED ? logRows.foldOf(logs, rowsOf(item), layout) : logRows.rowOf(logs, row, layout);
    element.tabIndex = -1;
    element.classList.toggle("target", row === selected);
    return element;
  };

  const scrollTo = (row) => {
    anchor = row ?? anchor;
    list.place(itemOf(rows.includes(anchor) ? anchor : rowNear(logs.time[anchor])));
  };

  const nodesIn = () =>
    [...new Set(rows.filter((row) => logs.isLine(row)).map((row) => logs.value("node", row)))].filter(Boolean).sort();

  let whenSearched = null;

  // Fetches what the search still needs, and then searches again.
  const completeSearch = async () => {
    if (logs.lacksHeaders) {
      logs.addHeaders(await block("headers-data"));
    }
    const files = await haReport.fileView;
    const sources = search.patternsIn(logs, filters.query());
    if (!sources.every(patterns.hasRun)) {
      await new Promise((done) => patterns.run(sources, () => search.textsOf(logs).concat(files?.texts() ?? []), done));
    }
    refresh();
    document.dispatchEvent(new Event("ha-report:search"));
    whenSearched?.();
    whenSearched = null;
  };

  const refresh = () => {
    const sources = search.patternsIn(logs, filters.query());
    const isWaiting = (logs.lacksHeaders && search.needsHeaders(filters.query())) || !sources.every(patterns.hasRun);
    const isGivenUp = sources.some(patterns.isGivenUp);
    if (isWaiting) {
      completeSearch();
    }
    frame.setAttribute("aria-busy", isWaiting);
    document.getElementById("slow-search").hidden = !isGivenUp;
    rows = filters.apply();
    layout.patterns = search.marks(logs, filters.field.value);
    const nodes = sideBySide.checked && !narrow.matches ? nodesIn() : [];
    layout.nodes = nodes.length > 0 ? nodes : null;
    logRows.drawHead(layout);
    document.getElementById("no-lines").hidden = rows.length > 0 || isWaiting || isGivenUp;
    inContext.hidden = !filters.isSearch();
    context.drawMap(rows, filters.isSearch());
    fold();
    scrollTo(anchor);
  };

  const moved = () => {
    const items = panel.isOpen() ? list.inView() : [];
    const seen = items.map((item) => rows[starts[item]]);
    context.showInTimeline(seen, section.matches(":hover, :focus-within"));
    if (items.length === 0) {
      return;
    }
    const middle = starts[items[items.length >> 1]];
    if (!filters.isSearch() && !seen.includes(anchor)) {
      anchor = rows[middle];
    }
    if (document.activeElement !== context.slider) {
      context.slider.value = context.positionOf(rows[middle]);
    }
    context.slider.ariaValueText = logRows.clock(logs.time[rows[middle]]);
  };

  // The selected line

  // Its description takes room from the list.
  const keepSelectedWhole = () => {
    const element = table.querySelector(".target");
    if (element && list.offsetOf(element) + element.offsetHeight > frame.clientHeight) {
      list.reveal(list.indexOf(element));
    }
  };

  const select = (item) => {
    selected = anchor = rows[starts[item]];
    all(".target", table).forEach((element) => element.classList.remove("target"));
    list.at(item).classList.add("target");
    list.at(item).focus({ preventScroll: true });
    if (logs.isLine(selected) && sizeOf(item) < LEAST_FOLDED) {
      const [place] = logs.placesOf(selected);
      unfolded.add(selected);
      context.describe(selected).then(keepSelectedWhole);
      address.note({ line: place });
    }
  };

  const deselect = () => {
    selected = null;
    all(".target", table).forEach((element) => element.classList.remove("target"));
    document.getElementById("selected-line").hidden = true;
  };

  const goTo = (item) => {
    if (starts.length > 0) {
      const within = Math.min(Math.max(item, 0), starts.length - 1);
      list.reveal(within);
      select(within);
    }
  };

  const { open } = panel;

  // Shows a row among its neighbours, whatever was filtered or folded.
  const show = (row) => {
    if (filters.isSearch() || !rows.includes(row)) {
      filters.set("");
    }
    if (!filters.isInSpan(row)) {
      filters.showAllTimes();
    }
    const position = rows.indexOf(row);
    const neighbours = rows.slice(Math.max(position - AROUND, 0), position + AROUND + 1);
    neighbours.filter((near) => near === row || !logs.isXml(near)).forEach((near) => unfolded.add(near));
    fold();
    open();
    scrollTo(row);
    select(itemOf(row));
  };

  const unfold = (item) => {
    const offset = list.offsetOf(list.at(item));
    rowsOf(item).forEach((row) => unfolded.add(row));
    fold();
    list.place(item, offset);
    select(item);
  };

  // Keys

  const currentItem = () => itemOf(rows.includes(anchor) ? anchor : rowNear(logs.time[anchor]));

  // The first press of a key finds the nearest such line, in whichever direction.
  const goToNext = (step, isWanted) => {
    open();
    const here = starts[currentItem()];
    const isBeyond = (row, position) => (position - here) * step >= 0 && row !== selected && isWanted(row);
    let row = step > 0 ? rows.find(isBeyond) : rows.findLast(isBeyond);
    if (selected === null) {
      row ??= step > 0 ? rows.findLast(isWanted) : rows.find(isWanted);
    }
    if (row !== undefined) {
      goTo(itemOf(row));
    }
  };
  const goToFailure = (step) => {
    const gravest = rows.reduce((most, row) => Math.max(most, logs.severity[row]), 1); // warnings, if nothing failed
    goToNext(step, (row) => logs.severity[row] === gravest);
  };
  const isNotable = (row) => logs.isLine(row) && !logs.isRoutine(row) && !logs.isXml(row);

  const PAGE_KEYS = {
    j: () => goToFailure(1),
    k: () => goToFailure(-1),
    n: () => goToNext(1, isNotable),
    p: () => goToNext(-1, isNotable),
    r: () => (open(), routine.click()),
    s: () => (open(), sideBySide.click()),
    "/": () => (open(), filters.field.focus(), filters.field.select()),
  };
  const LIST_KEYS = {
    ArrowDown: (item) => goTo(item + 1),
    ArrowUp: (item) => goTo(item - 1),
    PageDown: (item) => goTo(item + PAGE),
    PageUp: (item) => goTo(item - PAGE),
    Home: () => goTo(0),
    End: () => goTo(Infinity),
    Enter: (item) => (sizeOf(item) >= LEAST_FOLDED ? unfold(item) : show(rows[starts[item]])),
  };

  const listenToReader = () => {
    frame.addEventListener("keydown", (event) => {
      if (Object.hasOwn(LIST_KEYS, event.key) && rows.length > 0 && !(event.ctrlKey || event.metaKey || event.altKey)) {
        event.preventDefault();
        LIST_KEYS[event.key](currentItem());
      }
    });
    filters.field.addEventListener(
      "keydown",
      (event) => event.key === "Enter" && !event.isComposing && goTo(currentItem()),
    );
    table.tBodies[0].addEventListener("click", ({ target }) => {
      if (target.closest("tr") && !target.closest("a")) {
        const item = list.indexOf(target.closest("tr"));
        (sizeOf(item) >= LEAST_FOLDED ? unfold : select)(item);
      }
    });
    routine.addEventListener("change", () => (unfolded.clear(), unfolded.add(selected), refresh()));
    sideBySide.addEventListener("change", refresh);
    narrow.addEventListener("change", () => sideBySide.checked && refresh());
    inContext.addEventListener("click", () => show(selected));
    toFailure.addEventListener("click", () => show(rowOfFailure()));
    context.slider.addEventListener("input", () => scrollTo(logs.order[context.slider.value]));
  };

  // The rest of the page

  const rowOfFailure = () => {
    const us = haReport.timeOfFailure() * 1000;
    return logs.order.find((row) => logs.time[row] >= us) ?? logs.order.find((row) => logs.severity[row] === 2);
  };

  // The events of the chosen incident have their pins in the margin.
  const showIncident = () => {
    const rowOf = ({ dataset }) => logs.rowAt(...address.pathAndLine(dataset.place));
    const events = all(".incident.chosen .links [data-place]").reverse(); // of two at one line, the first stays
    layout.pins = new Map(events.map((event) => [rowOf(event), event.closest("li")]));
    toFailure.hidden = rowOfFailure() === undefined;
    anchor = rowOfFailure() ?? logs.order[0];
    refresh();
  };

  const look = ({ from, to }) => {
    if (!(logs.time[anchor] >= from * 1000 && logs.time[anchor] <= to * 1000)) {
      scrollTo(rowNear(((from + to) / 2) * 1000));
    }
  };

  const drawSearch = ({ q }) => {
    if (q !== undefined && (q ?? "") !== filters.query()) {
      filters.set(q ?? "");
    }
    if (q) {
      open();
    }
  };

  const drawForPaper = () => {
    if (rows.length === logs.order.length && !routine.checked && logs.key.size > 0 && logs.count > FEW) {
      rows = rows.filter((row) => logs.key.has(row));
      fold();
      list.place(0);
    }
  };

  const listenToPage = () => {
    document.addEventListener("ha-report:look", ({ detail }) => look(detail));
    document.addEventListener("ha-report:span", ({ detail: { from, to, isMoment } }) => {
      if (isMoment) {
        scrollTo(rowNear(((from + to) / 2) * 1000));
      }
    });
    document.addEventListener("ha-report:incident", showIncident);
    document.addEventListener("ha-report:panel", () => {
      scrollTo(anchor);
      if (panel.isOpen()) {
        address.note({ q: filters.query() || null }); // the search was kept while the logs were closed
      }
    });
    document.addEventListener("ha-report:zone", () => {
      refresh();
      if (selected !== null && logs.isLine(selected)) {
        context.describe(selected);
      }
    });
    addEventListener("beforeprint", drawForPaper);
    addEventListener("afterprint", refresh);
  };

  // Selects a line and keeps the search. A line that is not among the results is shown below them.
  const showBesideSearch = (row) => {
    if (frame.getAttribute("aria-busy") === "true") {
      whenSearched = () => showBesideSearch(row);
    } else if (rows.includes(row) && !filters.isSearch()) {
      show(row);
    } else if (rows.includes(row)) {
      goTo(itemOf(row));
    } else {
      deselect();
      selected = row;
      scrollTo(row);
      context.describe(row);
    }
  };

  const start = ([events, lines]) => {
    logs = haReport.readLogs(events, lines, table.dataset);
    filters = haReport.logFilters(logs, refresh);
    context = haReport.logContext(logs);
    list = haReport.longList(frame, table.tBodies[0], elementOf, moved);
    all("[data-plain]", section).forEach((element) => element.remove());
    all("[data-live]", section).forEach((element) => (element.hidden = false));
    section.querySelector("h2 .soft").textContent = thousands(logs.count);
    frame.classList.add("live");
    context.slider.max = Math.max(logs.order.length - 1, 0);
    showIncident();
    listenToReader();
    listenToPage();
    address.draws(drawSearch);
    haReport.logKeys = PAGE_KEYS;
    // So that the first search is as fast as the next
    setTimeout(() => Object.values(logs.columns).forEach(search.lowerCase), 200);
    const showFile = (path) => (filters.set(search.term("file", path)), open());
    const showTime = (ms) => show(logs.order.find((row) => logs.time[row] >= ms * 1000) ?? logs.order.at(-1));
    return { logs, query: filters.query, deselect, show, showBesideSearch, showFile, showTime };
  };

  // The plain table stays, with a note on what it lacks.
  const stayPlain = () => {
    document.getElementById("events-bounded")?.remove();
    document.getElementById("events-packed").hidden = false;
  };

  const embedded = document.getElementById("lines-data") && block("lines-data");
  haReport.logView = Promise.all([block("events-data"), embedded]).then(start, stayPlain);
})();
