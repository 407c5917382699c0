// Lists the lines of the embedded files that match the search of the logs.
"use strict";

Promise.all([haReport.logView, haReport.fileView]).then(([view, files]) => {
  if (!view || !files) {
    return;
  }
  const { address, filled, logRows, made, search, thousands, visible } = haReport;
  const [MOST, MOST_OF_A_FILE, LONGEST] = [100, 10, 400]; // lines, lines and characters
  const results = document.getElementById("in-files");

  const matching = (terms) =>
    files.find((file, text) =>
      terms.every(({ field = "text", choices, not }) => {
        const searched = ({ text, node: file.node, file: file.path }[field] ?? "").toLowerCase();
        const isFound = ({ value, pattern }) => searched.includes(value) || haReport.patterns.test(pattern, searched);
        return choices.some(isFound) !== not;
      }),
    );

  const itemOf = ({ path, line, text }, patterns) => {
    const link = Object.assign(made("a", "place", `${path}:${line}`), { href: address.ofLine(`${path}:${line}`) });
    const code = made("code", "", visible(text.trim().slice(0, LONGEST)));
    logRows.mark(code, patterns(text));
    return made("li", "", link, " ", code);
  };

  const draw = () => {
    const patterns = search.marks(view.logs, view.query());
    const hits = patterns ? matching(search.termsFor(view.logs, view.query())) : [];
    const shown = hits.filter(({ path }, at) => hits.length <= MOST || hits[at - MOST_OF_A_FILE]?.path !== path);
    const items = shown.slice(0, MOST).map((hit) => itemOf(hit, patterns));
    const counts = { shown: thousands(items.length), all: thousands(hits.length) };
    results.querySelector("summary span").textContent =
      items.length < hits.length ? filled(results.dataset.count, counts) : counts.all;
    results.querySelector("ul").replaceChildren(...items);
    results.hidden = hits.length === 0;
  };

  document.addEventListener("ha-report:search", draw);
  draw();
});
