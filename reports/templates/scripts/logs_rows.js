// Makes the rows of the view of the logs.
"use strict";

(() => {
  const { address, all, filled, made, thousands, visible } = haReport;
  const SIGNS = { 1: ["warning", "▲"], 2: ["error", "✕"] };
  const MARKS = ["usual", "unusual", "unusual complaint", "event"];
  const table = document.getElementById("events-table");

  const clock = (us) => {
    if (Number.isNaN(us)) {
      return table.dataset.untimed;
    }
    const text = haReport.local(Math.floor(us / 1000)).replace("T", " ");
    const exact = us % 1_000_000 ? text : text.slice(0, 19);
    return exact.startsWith(table.dataset.day) ? exact.slice(11) : exact;
  };

  // A path or host name that may break after a folder, or after a part of the domain.
  const breakable = (text) => {
    const parts = visible(text).split(text.includes("/") ? /(?<=\/)/ : /(?<=\.)/);
    return parts.flatMap((part, number) => (number ? [document.createElement("wbr"), part] : [part]));
  };

  const nodeCell = (name) =>
    name === null
      ? made("span", "soft", table.dataset.unnamed)
      : made("span", name.length < 20 ? "nowrap" : "", ...breakable(name));

  const messageCell = (text, severity) => {
    const message = text.split(/\s*\|\s/, 1)[0].trim();
    const rest = text.trimStart().slice(message.length);
    const cell = made("td", "message", visible(message));
    if (rest.trim()) {
      cell.append(made("span", "soft", visible(rest)));
    }
    const [name, sign] = SIGNS[severity] ?? [];
    if (name) {
      const seen = made("span", "", sign);
      seen.setAttribute("aria-hidden", "true");
      cell.prepend(made("b", "sign", made("span", "sr", table.dataset[name]), seen), " ");
    }
    return cell;
  };

  // The rows are reached with the arrow keys, so their links are no stops of the Tab key.
  const linkTo = (href, className, text) => Object.assign(made("a", className, text), { href, tabIndex: -1 });

  const timeCell = (us) => {
    const isLink = haReport.hasTimeline && !Number.isNaN(us);
    return made(
      "td",
      "num",
      isLink ? linkTo(haReport.hashOf(us / 1000, us / 1000), "time-link", clock(us)) : clock(us),
    );
  };

  const placeLink = (place) => {
    const link = linkTo(address.ofLine(place), "place", place.split("/").at(-1));
    link.title = place;
    return made("span", "where", " ", link);
  };

  const wide = (colSpan, ...content) =>
    Object.assign(made("td", "message", ...content), { colSpan, lang: document.documentElement.lang });

  const markText = (node, pattern) => {
    const matches = [...node.data.matchAll(pattern)].filter(([text]) => text);
    for (const { 0: text, index } of matches.reverse()) {
      const found = node.splitText(index);
      found.splitText(text.length);
      found.replaceWith(made("mark", "", text));
    }
  };

  const unmarkedTexts = (element) => {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) {
      texts.push(walker.currentNode);
    }
    return texts.filter((text) => !text.parentElement.closest(".sign, .sr, mark"));
  };

  const mark = (element, patterns) =>
    patterns.forEach((pattern) => unmarkedTexts(element).forEach((text) => markText(text, pattern)));

  // A layout has `nodes`, those with a column of their own or null, the `pins` of rows, and the `patterns`
  // to mark or null.

  const widthOf = ({ nodes }) => (nodes ? nodes.length + 1 : 3);

  const cellsOf = (logs, row, { nodes }) => {
    const node = logs.value("node", row);
    const writer = visible(logs.value("program", row) ?? logs.value("kind", row) ?? "");
    const message = messageCell(logs.value("text", row), logs.severity[row]);
    if (logs.isUnusual(row)) {
      message.prepend(made("span", "sr", `${table.dataset.unusual} `));
    }
    message.prepend(made("span", "writer", writer && `${writer} `));
    if (nodes) {
      if (!node) {
        return [Object.assign(message, { colSpan: nodes.length })];
      }
      return nodes.map((name) => (name === node ? message : made("td", "")));
    }
    message.append(placeLink(logs.placesOf(row)[0]));
    return [made("td", "", nodeCell(node)), message];
  };

  const rowOf = (logs, row, layout) => {
    const landmark = logs.landmarks.get(row);
    if (landmark) {
      return made("tr", landmark.className, timeCell(logs.time[row]), wide(widthOf(layout) - 1, landmark.text()));
    }
    const className = `${SIGNS[logs.severity[row]]?.[0] ?? "notice"} ${MARKS[logs.mark[row]]}`;
    const line = made("tr", className, timeCell(logs.time[row]), ...cellsOf(logs, row, layout));
    const event = layout.pins.get(row);
    if (event) {
      line.cells[0].prepend(made("span", `event-number ${event.classList[0]}`, event.dataset.event));
    }
    line.classList.toggle("cited", logs.cited.has(row));
    line.classList.toggle("xml", logs.isXml(row) && !layout.patterns);
    if (layout.patterns) {
      const patterns = layout.patterns(logs.value("text", row));
      const hasMatch = (cell) => patterns.some((pattern) => cell.textContent.search(pattern) >= 0);
      const cells = all("td:not(.num)", line).filter(hasMatch);
      cells.forEach((cell) => mark(cell, patterns));
    }
    return line;
  };

  const foldOf = (logs, rows, layout) => {
    const { folded, mixed, xml } = table.dataset;
    const other = rows.every((row) => logs.isRoutine(row)) ? folded : mixed;
    const label = rows.every((row) => logs.isXml(row)) ? xml : other;
    const button = made("button", "", filled(label, { count: thousands(rows.length) }));
    return made("tr", "folded", wide(widthOf(layout), Object.assign(button, { type: "button", tabIndex: -1 })));
  };

  const heads = table ? all("th:not(.kind, .where)", table) : [];
  const drawHead = ({ nodes, patterns }) => {
    const headOf = (node) => Object.assign(made("th", "", nodeCell(node)), { scope: "col" });
    table.tHead.rows[0].replaceChildren(...(nodes ? [heads[0], ...nodes.map(headOf)] : heads));
    table.classList.toggle("by-node", nodes !== null);
    table.classList.toggle("searched", patterns !== null);
    table.style.setProperty("--nodes", nodes?.length ?? 0);
  };

  haReport.logRows = { clock, drawHead, foldOf, mark, rowOf };
})();
