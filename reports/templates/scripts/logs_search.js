// Parses and runs the search of the logs: words, "several words", this|that, node:db1, regular expressions,
// and a minus to exclude.
"use strict";

(() => {
  const { patterns } = haReport;
  const SEVERITIES = ["notice", "warning", "error"];
  const LONGEST_MARK = 2000; // characters: browsers limit the size of an expression
  const FIELDS = "node|program|kind|severity|resource|file";
  const GROUP = /\((?:[^\s()]|\([^\s()]*\))*\)/; // its bars do not end a choice
  const CHOICE = new RegExp(String.raw`"([^"]*)"?|((?:\\\S|${GROUP.source}|[^\s|])+)`, "g");
  const OPERATOR = /[\\^$*+?([{]/; // a dot alone is that of an address or a file
  const TERM = new RegExp(`(-?)(?:(${FIELDS}):)?((?:${CHOICE.source})(?:\\|(?:${CHOICE.source}))*)`, "gi");
  const BEGUN = new RegExp(`^-?(?:(?:${FIELDS}):)?$`); // a term that is still being typed
  const AS_IN_HEADER = /[[\]()]|:$|\d:\d\d/; // "shop[436]", "ERROR:", "04:30:55"

  const validSource = (source) => {
    try {
      return new RegExp(source).source;
    } catch {
      return null; // it is searched as text
    }
  };

  // A `value` is the text in lower case; `pattern` is null unless it can also be read as a regular expression.
  const choiceOf = ([, quoted, plain]) => ({
    value: (quoted ?? plain).toLowerCase(),
    pattern: plain && OPERATOR.test(plain) ? validSource(plain) : null,
  });

  // "node:db1 -a|b" is [{field: "node", choices: [db1], not: false}, {choices: [a, b], not: true}].
  const terms = (text) =>
    [...text.matchAll(TERM)]
      .map(([, minus, field, choices]) => ({
        field: field?.toLowerCase(),
        choices: [...choices.matchAll(CHOICE)]
          .map(choiceOf)
          .filter(({ value }) => value && (field || !BEGUN.test(value))),
        not: minus === "-",
      }))
      .filter(({ choices }) => choices.length > 0);

  const term = (field, value) => `${field}:${/[\s"|]/.test(value) ? `"${value.replaceAll('"', "")}"` : value}`;

  const needsHeaders = (text) =>
    terms(text).some(({ field, choices }) => choices.some((it) => it.pattern || (!field && AS_IN_HEADER.test(it.value))));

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

  // Text that the logs have, such as pgsql(db)[12], is not taken for a regular expression.
  const termsFor = (logs, text) => {
    const columns = [...Object.values(logs.columns), ...(logs.headers ? [logs.headers] : [])];
    const isLogged = (value) => columns.some((column) => lowerCase(column).some((it) => it.includes(value)));
    const settled = ({ value, pattern }) => ({ value, pattern: pattern && !isLogged(value) ? pattern : null });
    return terms(text).map((wanted) => ({ ...wanted, choices: wanted.choices.map(settled) }));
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
    if (logs.headers && (AS_IN_HEADER.test(value) || OPERATOR.test(value))) {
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

  // A message with what precedes it in its line
  const wholeLine = (logs, row) => {
    const writer = `${logs.value("node", row) ?? ""} ${logs.value("program", row) ?? ""}:`;
    return `${logs.headers?.values[logs.headers.codes[row]]?.trimEnd() || writer} ${logs.value("text", row)}`;
  };

  // All that `matching` can ask about
  const textsOf = (logs) => [
    ...SEVERITIES,
    ...Object.values(logs.columns).flatMap(lowerCase),
    ...logs.order.filter((row) => logs.isLine(row)).map((row) => wholeLine(logs, row)),
  ];

  const patternsIn = (logs, text) =>
    termsFor(logs, text).flatMap(({ choices }) => choices.map(({ pattern }) => pattern).filter(Boolean));

  const matching = (logs, field, pattern) => {
    const test = (text) => patterns.test(pattern, text);
    if (field === "severity") {
      return (row) => test(SEVERITIES[logs.severity[row]]);
    }
    if (field) {
      return field === "file" ? inFile(logs, test) : holding(logs.columns[field], test);
    }
    const inMessage = holding(logs.columns.text, test);
    return (row) => inMessage(row) || test(wholeLine(logs, row));
  };

  const testOf = (logs, field, { value, pattern }) => {
    if (pattern) {
      return matching(logs, field, pattern);
    }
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
    termsFor(logs, text).map((wanted) => {
      const test = wanted.choices.map((choice) => testOf(logs, wanted.field, choice)).reduce(either);
      return wanted.not ? (row) => !test(row) : test;
    });

  const literal = (word) => new RegExp(word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"), "gi");

  // Returns the function that gives what to highlight in a line, the longest first; null if there is nothing.
  const marks = (logs, text) => {
    const choices = termsFor(logs, text)
      .filter(({ field, not }) => !not && (!field || field === "resource"))
      .flatMap((wanted) => wanted.choices)
      .filter(({ value }) => !/^\w$/.test(value)); // a single letter would make thousands of marks
    const marksIn = (line) => {
      const words = choices.flatMap(({ value, pattern }) => [value, ...patterns.matchesIn(pattern, line.toLowerCase())]);
      const short = new Set(words.filter(Boolean).map((word) => word.slice(0, LONGEST_MARK)));
      return [...short].sort((a, b) => b.length - a.length).map(literal);
    };
    return choices.length > 0 ? marksIn : null;
  };

  haReport.search = { lowerCase, marks, needsHeaders, patternsIn, term, terms, termsFor, tests, textsOf };
})();
