// Parses and runs the event search: words, "several words", node:db1, and a minus for what must not be there.
"use strict";

(() => {
  const SEVERITIES = ["notice", "warning", "error"];
  const FIELDS = "node|kind|severity|resource|file";
  const TERM = new RegExp(`(-?)(?:(${FIELDS}):)?(?:"([^"]*)"?|(\\S+))`, "g");
  const BEGUN = new RegExp(`^-?(?:(?:${FIELDS}):)?$`); // a term that is still being typed

  // "node:db1 -lost" is [{field: "node", value: "db1", not: false}, {value: "lost", not: true}].
  const terms = (text) =>
    [...text.toLowerCase().matchAll(TERM)]
      .map(([, minus, field, quoted, plain]) => ({ field, value: quoted ?? plain, not: minus === "-" }))
      .filter(({ field, value }) => value && (field || !BEGUN.test(value)));

  const term = (field, value) => `${field}:${/[\s"]/.test(value) ? `"${value.replaceAll('"', "")}"` : value}`;

  // Each distinct value is tested once, however many rows have it.

  const lowered = new Map();

  const lowerCase = (column) => {
    if (!lowered.has(column)) {
      lowered.set(column, column.values.map((value) => (value ?? "").toLowerCase()));
    }
    return lowered.get(column);
  };

  const flagsOf = (column, test) => Uint8Array.from(lowerCase(column), (value) => (test(value) ? 1 : 0));

  const holding = (column, test) => {
    const [flags, { codes }] = [flagsOf(column, test), column];
    return (row) => flags[codes[row]] === 1;
  };

  // "pacemaker.log:42" finds the lines 42, 420, ...; null if a value names no line.
  const atPlace = ({ columns, line }, value) => {
    const [, name, digits] = /^(.*):(\d*)$/.exec(value) ?? [];
    if (name === undefined) {
      return null;
    }
    const inFile = holding(columns.file, (it) => it.endsWith(name));
    return (row) => inFile(row) && String(line[row]).startsWith(digits);
  };

  // A whole name finds only itself: node:db1 does not find db10.
  const inColumn = (column, value) => {
    const whole = lowerCase(column).includes(value);
    return holding(column, (it) => (whole ? it === value : it.includes(value)));
  };

  // This runs for every row on every keystroke, so it only indexes arrays.
  const anywhere = (events, value) => {
    const columns = Object.values(events.columns).map((column) => [column.codes, flagsOf(column, (it) => it.includes(value))]);
    const isThere = atPlace(events, value);
    return (row) => {
      for (const [codes, flags] of columns) {
        if (flags[codes[row]]) {
          return true;
        }
      }
      return isThere !== null && isThere(row);
    };
  };

  const testOf = (events, { field, value }) => {
    if (field === "severity") {
      const wanted = SEVERITIES.map((name) => name.startsWith(value) || value.startsWith(name));
      return (row) => wanted[events.severity[row]];
    }
    if (field === "file") {
      const [named, placed] = [inColumn(events.columns.file, value), atPlace(events, value)];
      return placed === null ? named : (row) => named(row) || placed(row);
    }
    return field ? inColumn(events.columns[field], value) : anywhere(events, value);
  };

  const tests = (events, text) =>
    terms(text).map((wanted) => {
      const test = testOf(events, wanted);
      return wanted.not ? (row) => !test(row) : test;
    });

  // An expression that highlights the search terms; null if there are none.
  const marks = (text) => {
    const words = terms(text).filter(({ field, not }) => !not && (!field || field === "resource"));
    const patterns = words.map(({ value }) => value.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    return patterns.length ? new RegExp(patterns.sort((a, b) => b.length - a.length).join("|"), "gi") : null;
  };

  haReport.search = { lowerCase, marks, term, tests };
})();
