// Parses and runs the search of the logs: words, "several words", this|that, node:db1, and a minus to exclude.
"use strict";

(() => {
  const SEVERITIES = ["notice", "warning", "error"];
  const FIELDS = "node|program|kind|severity|resource|file";
  const CHOICE = /"([^"]*)"?|([^\s|]+)/g;
  const TERM = new RegExp(`(-?)(?:(${FIELDS}):)?((?:${CHOICE.source})(?:\\|(?:${CHOICE.source}))*)`, "g");
  const BEGUN = new RegExp(`^-?(?:(?:${FIELDS}):)?$`); // a term that is still being typed
  const AS_IN_HEADER = /[[\]()]|:$|\d:\d\d/; // "shop[436]", "ERROR:", "04:30:55"

  // "node:db1 -a|b" is [{field: "node", values: ["db1"], not: false}, {values: ["a", "b"], not: true}].
  const terms = (text) =>
    [...text.toLowerCase().matchAll(TERM)]
      .map(([, minus, field, choices]) => ({
        field,
        values: [...choices.matchAll(CHOICE)]
          .map(([, quoted, plain]) => quoted ?? plain)
          .filter((value) => value && (field || !BEGUN.test(value))),
        not: minus === "-",
      }))
      .filter(({ values }) => values.length > 0);

  const term = (field, value) => `${field}:${/[\s"|]/.test(value) ? `"${value.replaceAll('"', "")}"` : value}`;

  const needsHeaders = (text) =>
    terms(text).some(({ field, values }) => !field && values.some((value) => AS_IN_HEADER.test(value)));

  // Each distinct value is tested once, however many rows have it.

  const lowered = new Map();

  const lowerCase = (column) => {
    if (!lowered.has(column)) {
      lowered.set(
        column,
        column.values.map((value) => (value ?? "").toLowerCase()),
      );
    }
    return lowered.get(column);
  };

  const flagsOf = (column, test) => new Uint8Array(lowerCase(column).map((value) => (test(value) ? 1 : 0)));

  const holding = (column, test) => {
    const [flags, { codes }] = [flagsOf(column, test), column];
    return (row) => flags[codes[row]] === 1;
  };

  // A message that stands in several logs is found in each.
  const inFile = ({ columns: { file }, line, others }, test, digits = "") => {
    const flags = flagsOf(file, test);
    const isThere = (code, number) => flags[code] === 1 && String(number).startsWith(digits);
    return (row) =>
      isThere(file.codes[row], line[row]) || (others.get(row)?.some((place) => isThere(...place)) ?? false);
  };

  // "pacemaker.log:42" finds the lines 42, 420, ...; null if a value names no line.
  const atPlace = (logs, value) => {
    const [, name, digits] = /^(.*):(\d*)$/.exec(value) ?? [];
    if (name === undefined) {
      return null;
    }
    return inFile(logs, (it) => it.endsWith(name), digits);
  };

  // A whole name finds only itself: node:db1 does not find db10.
  const inColumn = (column, value) => {
    const whole = lowerCase(column).includes(value);
    return holding(column, (it) => (whole ? it === value : it.includes(value)));
  };

  // This runs for every row on every keystroke, so it only indexes arrays.
  const anywhere = (logs, value) => {
    const searched = Object.values(logs.columns);
    if (logs.headers && AS_IN_HEADER.test(value)) {
      searched.push(logs.headers);
    }
    const columns = searched.map((column) => [column.codes, flagsOf(column, (it) => it.includes(value))]);
    const isThere = atPlace(logs, value);
    return (row) => {
      for (const [codes, flags] of columns) {
        if (flags[codes[row]]) {
          return true;
        }
      }
      return isThere !== null && isThere(row);
    };
  };

  const testOf = (logs, field, value) => {
    if (field === "severity") {
      const wanted = SEVERITIES.map((name) => name.startsWith(value) || value.startsWith(name));
      return (row) => wanted[logs.severity[row]];
    }
    if (field === "file") {
      const [named, placed] = [inFile(logs, (it) => it.includes(value)), atPlace(logs, value)];
      return placed === null ? named : (row) => named(row) || placed(row);
    }
    if (field === "program" && value === "pacemaker") {
      // Its init script has this whole name, but its daemons are meant.
      return holding(logs.columns.program, (it) => it.startsWith(value));
    }
    return field ? inColumn(logs.columns[field], value) : anywhere(logs, value);
  };

  const either = (first, second) => (row) => first(row) || second(row);

  const tests = (logs, text) =>
    terms(text).map((wanted) => {
      const test = wanted.values.map((value) => testOf(logs, wanted.field, value)).reduce(either);
      return wanted.not ? (row) => !test(row) : test;
    });

  // An expression that highlights the search terms; null if there are none.
  const marks = (text) => {
    const words = terms(text)
      .filter(({ field, not }) => !not && (!field || field === "resource"))
      .flatMap(({ values }) => values)
      .filter((value) => !/^\w$/.test(value)); // a single letter would make thousands of marks
    const patterns = words.map((value) => value.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
    return patterns.length ? new RegExp(patterns.sort((a, b) => b.length - a.length).join("|"), "gi") : null;
  };

  haReport.search = { lowerCase, marks, needsHeaders, term, terms, tests };
})();
