// Joins the events, the embedded log lines and the steps of the story into one table, stored by column.
// Its rows are numbered in that order. An event whose line is embedded is shown as that line.
"use strict";

(() => {
  const { all, shortPath } = haReport;
  const [ROUTINE, UNUSUAL, COMPLAINT, EVENT] = [0, 1, 2, 3]; // the first three as in page_logs/packed_messages.py
  const SEVERITY_OF_LEVEL = { warning: 1, error: 2, crit: 2 };
  const NAMES = ["node", "program", "level", "kind", "resource", "file"];
  const CIB_XML = /^\s*(?:(?:\+\+?|--?|\+~)\s+(?:\/cib\b|<)|Diff: (?:---|\+\+\+) )/; // how Pacemaker logs a change
  const NO_LINES = { time: [], text: [], line: [], others: [], mark: [] };

  // One column of several parts, each with the number of its first row. Other rows have the value null.
  const joined = (size, ...parts) => {
    const known = new Map([[null, 0]]);
    const codes = new Uint32Array(size);
    for (const [first, part] of parts.filter(([, part]) => part)) {
      part.values.forEach((value) => known.has(value) || known.set(value, known.size));
      const recoded = part.values.map((value) => known.get(value));
      part.codes.forEach((code, row) => (codes[first + row] = recoded[code]));
    }
    return { values: [...known.keys()], codes };
  };

  const timesOf = (steps) => {
    let now = 0;
    return steps.map((step) => (step === null ? NaN : (now += step)));
  };

  // Their texts are read when they are drawn, as the reader can change the time zone.
  const stepsOfStory = () =>
    all("#story li:not(.folded)")
      .map((step) => ({
        time: Date.parse(step.querySelector(".when time")?.dateTime) * 1000,
        className: `landmark step-${step.classList[0]}`,
        text: () => step.querySelector(".message").textContent,
      }))
      .filter(({ time }) => !Number.isNaN(time));

  // Where the embedded lines begin and end, if there are events beyond
  const edgesOf = ({ periods, begins, ends }, times) => {
    const edges = [];
    for (const [from, to] of JSON.parse(periods)) {
      if (times.some((time) => time < from)) {
        edges.push({ time: from, className: "edge", text: () => begins });
      }
      if (times.some((time) => time > to)) {
        edges.push({ time: to + 1, className: "edge", text: () => ends });
      }
    }
    return edges;
  };

  class Logs {
    #citedAs = new Map();

    constructor(events, lines, words) {
      const times = timesOf(events.time);
      const landmarks = [...edgesOf(words, times), ...stepsOfStory()];
      this.firstLine = events.line.length;
      this.firstLandmark = this.firstLine + lines.line.length;
      this.size = this.firstLandmark + landmarks.length;
      this.landmarks = new Map(landmarks.map((landmark, number) => [this.firstLandmark + number, landmark]));
      this.time = new Float64Array(
        times.concat(
          timesOf(lines.time),
          landmarks.map(({ time }) => time),
        ),
      );
      this.line = events.line.concat(lines.line);
      this.#readColumns(events, lines);
      this.#readMarks(events, lines);
      this.#indexLines(lines);
      this.#mergeEvents(events);
      this.#markCited(events);
      this.#sort();
    }

    #readColumns(events, lines) {
      const { firstLine, size } = this;
      this.columns = Object.fromEntries(
        NAMES.map((name) => [name, joined(size, [0, events[name]], [firstLine, lines[name]])]),
      );
      const { values, codes } = events.text;
      this.columns.text = {
        values: values.concat(lines.text),
        codes: new Uint32Array(size).map((_, row) => (row < firstLine ? codes[row] : values.length + row - firstLine)),
      };
      this.paths = this.columns.file.values.map((path) => path && shortPath(path));
    }

    #readMarks(events, lines) {
      this.severity = new Uint8Array(this.size);
      this.severity.set(events.severity);
      Object.entries(events.graver).forEach(([row, code]) => (this.severity[row] = code));
      this.mark = new Uint8Array(this.size).fill(EVENT, this.firstLandmark);
      this.mark.set(lines.mark, this.firstLine);
      for (let row = this.firstLine; row < this.firstLandmark; row++) {
        if (this.mark[row] !== ROUTINE) {
          this.severity[row] = SEVERITY_OF_LEVEL[this.value("level", row)] ?? 0;
        }
      }
    }

    #addPlace(row, file, line) {
      this.rowsByFile[file].set(line, row);
      if (!this.others.has(row)) {
        this.others.set(row, []);
      }
      this.others.get(row).push([file, line]);
    }

    #indexLines({ file, others }) {
      const { values, codes } = this.columns.file;
      this.rowsByFile = values.map(() => new Map());
      this.others = new Map(); // the places of a row besides its first
      for (let row = this.firstLine; row < this.firstLandmark; row++) {
        this.rowsByFile[codes[row]].set(this.line[row], row);
      }
      const recoded = file?.values.map((path) => values.indexOf(path));
      for (let at = 0; at < others.length; at += 3) {
        this.#addPlace(this.firstLine + others[at], recoded[others[at + 1]], others[at + 2]);
      }
    }

    #mergeEvents({ same, line }) {
      const { file, kind, resource } = this.columns;
      const embedded = line.map((number, row) =>
        this.#isChange(row) ? undefined : this.rowsByFile[file.codes[row]].get(number),
      );
      embedded.forEach((found, row) => (embedded[same[row] ?? row] ??= found));
      this.shownAs = embedded.map((found, row) => found ?? embedded[same[row]] ?? same[row] ?? row);
      this.shownAs.forEach((shown, row) => {
        kind.codes[shown] ||= kind.codes[row];
        resource.codes[shown] ||= resource.codes[row];
        this.severity[shown] = Math.max(this.severity[shown], this.severity[row]);
        if (this.severity[shown] > 0 || this.#isChange(row)) {
          this.mark[shown] ||= EVENT;
        }
        if (this.rowsByFile[file.codes[row]].has(line[row])) {
          return;
        }
        if (shown === row) {
          this.rowsByFile[file.codes[row]].set(line[row], row);
        } else {
          this.#addPlace(shown, file.codes[row], line[row]);
        }
      });
    }

    // Its text is a sentence of the report, not that of its line.
    #isChange(row) {
      return this.value("kind", row) === "change";
    }

    #markCited({ whole, key }) {
      const cited = Object.keys(whole).map((row) => this.shownAs[row]);
      this.columns.whole = { values: [null, ...Object.values(whole)], codes: new Uint32Array(this.size) };
      cited.forEach((row, number) => (this.columns.whole.codes[row] = number + 1));
      for (const place of all("#verdict :is(.parts, .deciding) .place")) {
        const [, path, line] = /^(.*):(\d+)$/s.exec(place.textContent.trim()) ?? [];
        cited.push(this.rowAt(path, Number(line)));
      }
      this.cited = new Set(cited.filter((row) => row !== undefined));
      this.key = new Set(key.map((row) => this.shownAs[row]));
      [...this.cited, ...this.key].forEach((row) => (this.mark[row] ||= EVENT));
    }

    // A landmark comes before the lines of its time, and rows without a time come last.
    #sort() {
      const rows = [...this.landmarks.keys()];
      for (let row = 0; row < this.firstLandmark; row++) {
        if (row >= this.firstLine || this.shownAs[row] === row) {
          rows.push(row);
        }
      }
      const times = this.time.map((time) => (Number.isNaN(time) ? Number.MAX_VALUE : time));
      this.order = rows.sort((a, b) => Math.sign(times[a] - times[b]));
      this.count = rows.length - this.landmarks.size;
    }

    // What the logs have before the texts is unpacked only for a search that needs it.
    get lacksHeaders() {
      return this.headers === undefined && this.firstLandmark > this.firstLine;
    }

    addHeaders(headers) {
      const codes = new Uint32Array(this.size).map((_, row) => Math.max(row - this.firstLine + 1, 0));
      this.headers = { values: [null, ...headers.map(String)], codes };
    }

    value(name, row) {
      return this.columns[name].values[this.columns[name].codes[row]];
    }

    isLine(row) {
      return row < this.firstLandmark;
    }

    isRoutine(row) {
      return this.mark[row] === ROUTINE;
    }

    isXml(row) {
      return this.isLine(row) && CIB_XML.test(this.value("text", row));
    }

    isComplaint(row) {
      return this.mark[row] === COMPLAINT;
    }

    isUnusual(row) {
      return this.mark[row] === UNUSUAL || this.isComplaint(row);
    }

    // Of the logs that have a row, the one that a citation names comes first from now on.
    citeAs(row, place) {
      this.#citedAs.set(row, place);
    }

    isShownAsCopy(row) {
      return this.placesOf(row)[0] !== this.#storedPlacesOf(row)[0];
    }

    // "FILE:LINE" for each log that has the row
    placesOf(row) {
      const [places, cited] = [this.#storedPlacesOf(row), this.#citedAs.get(row)];
      return places.includes(cited) ? [...new Set([cited, ...places])] : places;
    }

    #storedPlacesOf(row) {
      const own = this.columns.file.codes[row];
      const copies = (this.others.get(row) ?? []).filter(([file]) => file !== own);
      return [[own, this.line[row]], ...copies].map(([file, line]) => `${this.paths[file]}:${line}`);
    }

    rowAt(path, line) {
      return this.rowsByFile[this.paths.indexOf(path)]?.get(line);
    }
  }

  haReport.readLogs = (events, lines, words) => new Logs(events, lines ?? NO_LINES, words);
})();
