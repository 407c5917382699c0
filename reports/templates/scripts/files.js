// Shows an embedded file at a line, or beside the file of the same name from another node.
"use strict";

(() => {
  const dialog = document.getElementById("file");
  if (!dialog) {
    return;
  }
  const { address, alignLines, all, block, filled, made, shortPath, thousands, visible } = haReport;
  const AROUND = 3; // identical lines that stay in view beside a difference
  const [chosen, other] = all("select", dialog);
  const text = dialog.querySelector(".file-text");
  const output = dialog.querySelector("output");
  const files = new Map();
  let target = -1; // the index of the cited line

  const numberOf = (file, index) => file.numbers?.[index] ?? index + 1;
  const baseName = (path) => path.split("/").at(-1);
  const wordsOf = (line) => visible(line).split(/([^\w./-]+)/);

  // Marks the words that the line beside it does not have.
  const withMarks = (line, beside) => {
    const known = new Set(wordsOf(beside));
    return wordsOf(line).map((word) => (known.has(word) || !word.trim() ? word : made("mark", "", word)));
  };

  const cellsOf = (file, index, tag = "code", beside = undefined) => {
    if (index === null) {
      return [made("span", ""), made("span", "")];
    }
    const [line, number] = [file.lines[index], numberOf(file, index)];
    const link = Object.assign(made("a", "", number), { href: address.ofLine(`${file.path}:${number}`), tabIndex: -1 });
    return [link, made(tag, "", ...(beside === undefined ? [visible(line)] : withMarks(line, beside)))];
  };
  const rowOf = (index, ...cells) => made("div", index === target ? "file-line target" : "file-line", ...cells);

  const together = (elements) => {
    const group = made("div", "");
    elements.forEach((element) => group.append(element));
    return group;
  };

  const compared = (left, right) => {
    const pairs = alignLines(left.lines, right.lines);
    const differs = ([a, b]) => left.lines[a] !== right.lines[b];
    const pairRow = ([a, b]) =>
      differs([a, b])
        ? rowOf(a, ...cellsOf(left, a, "del", right.lines[b]), ...cellsOf(right, b, "ins", left.lines[a]))
        : rowOf(a, ...cellsOf(left, a), ...cellsOf(right, b));
    const foldOf = (hidden) => {
      if (hidden.length <= AROUND) {
        return together(hidden.map(pairRow));
      }
      const button = made("button", "", filled(dialog.dataset.folded, { count: thousands(hidden.length) }));
      button.addEventListener("click", () => (button.replaceWith(together(hidden.map(pairRow))), text.focus()));
      return button;
    };
    const count = pairs.filter(differs).length;
    output.textContent = count > 0 ? filled(dialog.dataset.differ, { count: thousands(count) }) : dialog.dataset.same;
    const elements = [made("div", "file-heads", made("b", "", left.path), made("b", "", right.path))];
    let drawn = 0;
    pairs.forEach((pair, at) => {
      if (pairs.slice(Math.max(at - AROUND, 0), at + AROUND + 1).some((near) => differs(near) || near[0] === target)) {
        elements.push(foldOf(pairs.slice(drawn, at)), pairRow(pair));
        drawn = at + 1;
      }
    });
    return [...elements, foldOf(pairs.slice(drawn))];
  };

  const draw = () => {
    const [file, beside] = [files.get(chosen.value), files.get(other.value)];
    output.textContent = "";
    text.classList.toggle("compared", beside !== undefined);
    text.replaceChildren(
      together(beside ? compared(file, beside) : file.lines.map((_, index) => rowOf(index, ...cellsOf(file, index)))),
    );
    text.scrollTop = 0;
    text.querySelector(".target")?.scrollIntoView({ block: "center" });
  };

  const show = (path, line) => {
    const file = files.get(path);
    const namesakes = [...files.values()].filter((it) => it !== file && baseName(it.path) === baseName(path));
    const nodeBefore = dialog.open ? files.get(other.value)?.node : undefined;
    target = file.lines.findIndex((_, index) => numberOf(file, index) === line);
    chosen.value = path;
    other.replaceChildren(other.options[0], ...namesakes.map((it) => new Option(it.path, it.path)));
    other.value = namesakes.find(({ node }) => node === nodeBefore)?.path ?? "";
    other.parentElement.hidden = namesakes.length === 0;
    if (!dialog.open) {
      dialog.showModal();
    }
    draw();
  };

  // Of a file with several logs, only those without times are here.
  const has = (path, line) => {
    const file = files.get(path);
    return file !== undefined && (!line || (file.numbers?.includes(line) ?? line <= file.lines.length));
  };

  const find = (test) =>
    [...files.values()].flatMap((file) =>
      file.lines.flatMap((text, index) =>
        test(file, text) ? [{ path: file.path, line: numberOf(file, index), text }] : [],
      ),
    );

  const texts = () =>
    [...files.values()].flatMap(({ node, path, lines }) => [node ?? "", path, ...lines]).map((it) => it.toLowerCase());

  const start = (embedded) => {
    embedded.forEach((file) => files.set(shortPath(file.name), { ...file, path: shortPath(file.name) }));
    chosen.append(...[...files.keys()].sort().map((path) => new Option(path, path)));
    chosen.addEventListener("change", () => (show(chosen.value), address.note({ line: chosen.value })));
    other.addEventListener("change", draw);
    dialog.querySelector("[data-close]").addEventListener("click", () => dialog.close());
    dialog.addEventListener("close", () => has(...address.pathAndLine(address.get("line"))) && address.note({ line: null }));
    return { show, has, find, texts, close: () => dialog.close() };
  };

  haReport.fileView = block("files-data").then(start, () => undefined); // the logs say that this browser cannot unpack
})();
