// Makes the rows of the table of events.
"use strict";

(() => {
  const { all, visible } = haReport;
  const SIGNS = { 1: ["warning", "▲"], 2: ["error", "✕"] };
  const table = document.getElementById("events-table");

  const made = (tag, className, ...content) => {
    const element = document.createElement(tag);
    element.className = className;
    element.append(...content);
    return element;
  };

  const clock = (us) => {
    if (Number.isNaN(us)) {
      return table.dataset.untimed;
    }
    const text = haReport.local(Math.floor(us / 1000)).replace("T", " ");
    const exact = us % 1_000_000 ? text : text.slice(0, 19);
    return exact.startsWith(table.dataset.day) ? exact.slice(11) : exact;
  };

  const timeCell = (us) => {
    if (Number.isNaN(us) || !haReport.hasTimeline) {
      return clock(us);
    }
    const link = made("a", "time-link", clock(us));
    link.href = haReport.hashOf(us / 1000, us / 1000);
    return link;
  };

  // A path or host name that may break after a folder, or after a part of the domain.
  const breakable = (text) => {
    const parts = visible(text).split(text.includes("/") ? /(?<=\/)/ : /(?<=\.)/);
    return parts.flatMap((part, number) => (number ? [document.createElement("wbr"), part] : [part]));
  };

  const nodeCell = (name, colours) =>
    name === null
      ? made("span", "soft", table.dataset.unnamed)
      : made("span", name.length < 20 ? "nowrap" : "", made("span", `dot ${colours[name] ?? ""}`), ...breakable(name));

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

  const withoutFolder = (path) => (path.startsWith(table.dataset.folder) ? path.slice(table.dataset.folder.length) : path);

  const placeOf = ({ columns: { file }, line }, row) => [
    ...breakable(withoutFolder(file.values[file.codes[row]])),
    `:${line[row]}`,
  ];

  const placeCell = (events, row) => {
    const cell = made("td", "where", made("span", "place", ...placeOf(events, row)));
    const others = events.copies.get(row) ?? [];
    if (others.length) {
      const places = others.map((other) => made("li", "place", ...placeOf(events, other)));
      cell.append(made("details", "sources", made("summary", "", `+${others.length}`), made("ul", "places", ...places)));
    }
    return cell;
  };

  const markText = (node, pattern) => {
    const parts = node.data.split(pattern);
    const found = node.data.match(pattern) ?? [];
    if (found.length) {
      node.replaceWith(...parts.flatMap((part, number) => (number ? [made("mark", "", found[number - 1]), part] : [part])));
    }
  };

  const mark = (element, pattern) => {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    const texts = [];
    while (walker.nextNode()) {
      texts.push(walker.currentNode);
    }
    texts.filter((text) => !text.parentElement.closest(".sign")).forEach((text) => markText(text, pattern));
  };

  // `pattern` says what to mark in it; null: nothing.
  const rowOf = (events, colours, row, pattern) => {
    const value = (name) => events.columns[name].values[events.columns[name].codes[row]];
    const severity = events.severity[row];
    const line = made(
      "tr",
      SIGNS[severity]?.[0] ?? "notice",
      made("td", "num", timeCell(events.time[row])),
      made("td", "", nodeCell(value("node"), colours)),
      messageCell(value("text"), severity),
      made("td", "kind", value("kind")),
      placeCell(events, row),
    );
    line.id = `e${row}`;
    if (pattern) {
      const cells = all("td:not(.num)", line).filter((cell) => cell.textContent.search(pattern) >= 0);
      cells.forEach((cell) => mark(cell, pattern));
    }
    return line;
  };

  haReport.eventRows = { clock, made, rowOf };
})();
