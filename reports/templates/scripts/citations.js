// Makes a link of each FILE:LINE and each file that the page holds, and opens it: #line=FILE:LINE, or #line=FILE.
"use strict";

Promise.all([haReport.logView, haReport.fileView]).then(([view, files]) => {
  const { address, all, made, panel } = haReport;

  // Returns the function that opens a place, or null if the page does not have it.
  const openerOf = (place, showRow = view?.show) => {
    const [path, line] = address.pathAndLine(place);
    if (files?.has(path, line)) {
      return () => panel.keepingPlace(() => files.show(path, line));
    }
    if (line === undefined) {
      return view?.logs.paths.includes(path) ? () => view.showFile(path) : null;
    }
    const row = view?.logs.rowAt(path, line);
    if (row === undefined) {
      return null;
    }
    return () => {
      view.logs.citeAs(row, place);
      panel.open();
      showRow(row);
    };
  };

  haReport.linkCitations = (root) => {
    for (const element of all(".place, #inputs .path", root)) {
      const place = element.textContent.trim();
      if (element.closest("summary, #events") || element.querySelector("a") || !openerOf(place)) {
        continue;
      }
      const link = element.matches("a") ? element : element.appendChild(made("a", "citation", ...element.childNodes));
      link.href = address.ofLine(place);
    }
  };

  // Opens the logs beside an element: at the first of its places that they have, or else at its time.
  haReport.showLogsBeside = (element, places, ms) => {
    if (!view) {
      return;
    }
    const isInLogs = ([path, line]) => view.logs.rowAt(path, line) !== undefined && !files?.has(path, line);
    const place = places.find((it) => isInLogs(address.pathAndLine(it)));
    panel.setOrigin(element);
    if (place) {
      openerOf(place)();
    } else {
      panel.open();
      view.showTime(ms);
    }
  };

  const linkIn = (label) => label.querySelector("a") ?? label.appendChild(made("a", "", ...label.childNodes));

  for (const label of all("#verdict .links .what")) {
    const { place } = label.dataset;
    const ms = Date.parse(label.closest("li").querySelector(".when time")?.dateTime);
    if (place && openerOf(place)) {
      linkIn(label).href = address.ofLine(place);
    } else if (view && !Number.isNaN(ms)) {
      const link = linkIn(label);
      link.href = haReport.hashOf(ms, ms);
      link.addEventListener("click", (event) => {
        event.preventDefault();
        haReport.showLogsBeside(link, [], ms);
      });
    }
  }

  haReport.linkCitations(document);
  address.draws((parts) => {
    const row = view?.logs.shownAs[/^e(\d+)$/.exec(parts.at)?.[1]]; // without scripts, links lead to #e12
    if ("line" in parts && !files?.has(...address.pathAndLine(parts.line))) {
      files?.close();
    }
    if ("line" in parts) {
      const isMissing = parts.line && !openerOf(parts.line);
      address.noteMissing("line", isMissing ? parts.line : null);
      if (isMissing) {
        scrollTo(0, 0);
      }
    }
    if (row !== undefined) {
      view.show(row);
    } else if (parts.line) {
      // A citation shows its line in context, which ends a search. An address may hold both.
      openerOf(parts.line, parts.q ? view?.showBesideSearch : view?.show)?.();
    } else if ("line" in parts) {
      view?.deselect();
    }
  });
  performance.mark("ha-report:events");
});
