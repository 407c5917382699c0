// Turns what people drop, choose or paste into an input: its files with their paths, and the sources of a command.
"use strict";

(() => {
  const { limitGB, sample } = haReport.settings;

  class Input {
    files = [];
    sources = [];
    #bytes = 0;

    add(path, file) {
      this.#bytes += file.size;
      if (this.#bytes > limitGB * 2 ** 30) {
        throw new DOMException("", "QuotaExceededError");
      }
      this.files.push({ path, file });
    }

    // Returns the path for a file or folder. The logs of two nodes can have one name, and "-" means standard input.
    addSource(name) {
      const isTaken = name === "-" || this.sources.includes(name);
      const path = isTaken ? `${name} (${this.sources.length + 1})` : name;
      this.sources.push(path);
      return path;
    }

    get names() {
      return this.sources.map((source) => source.split("/").pop());
    }
  }

  async function addEntry(input, path, entry) {
    if (entry.isFile) {
      input.add(path, await new Promise((resolve, reject) => entry.file(resolve, reject)));
      return;
    }
    const reader = entry.createReader();
    let children;
    do {
      children = await new Promise((resolve, reject) => reader.readEntries(resolve, reject)); // some at a time
      await Promise.all(children.map((child) => addEntry(input, `${path}/${child.name}`, child)));
    } while (children.length);
  }

  async function addHandle(input, path, handle) {
    if (handle.kind === "file") {
      input.add(path, await handle.getFile());
      return;
    }
    for await (const child of handle.values()) {
      await addHandle(input, `${path}/${child.name}`, child);
    }
  }

  async function addItem(input, item) {
    const file = item.getAsFile();
    const entry = item.webkitGetAsEntry();
    const path = input.addSource(file.name);
    if (!entry?.isDirectory) {
      input.add(path, file);
    } else if (location.protocol === "file:" && item.getAsFileSystemHandle) {
      await addHandle(input, path, await item.getAsFileSystemHandle()); // there, Chromium refuses to read entries
    } else {
      await addEntry(input, path, entry);
    }
  }

  function files(chosen) {
    const input = new Input();
    chosen.forEach((file) => input.add(input.addSource(file.name), file));
    return input;
  }

  function folder(chosen) {
    const input = new Input();
    const root = input.addSource(chosen[0].webkitRelativePath.split("/")[0]);
    chosen.forEach((file) => input.add([root, ...file.webkitRelativePath.split("/").slice(1)].join("/"), file));
    return input;
  }

  const text = (pasted) => files([new File([pasted], "pasted.txt")]);

  // Takes the data of a drop or a paste, which is gone once its event is over.
  async function transfer(data) {
    const items = [...data.items].filter((item) => item.kind === "file");
    if (!items.length) {
      return text(data.getData("text/plain"));
    }
    const input = new Input();
    await Promise.all(items.map((item) => addItem(input, item)));
    return input;
  }

  function demo() {
    const input = new Input();
    input.addSource(`/site/ha_report/demo/${sample}`);
    return input;
  }

  haReport.inputFrom = { files, folder, text, transfer, demo };
})();
