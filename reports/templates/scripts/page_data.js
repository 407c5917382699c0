// Reads the data inside the page, each block once, when a script first needs it.
/* exported haReport */
"use strict";

const haReport = (() => {
  const read = new Map();

  const decompressed = async (text) => {
    const letters = atob(text);
    const bytes = new Uint8Array(letters.length);
    for (let at = 0; at < letters.length; at++) {
      bytes[at] = letters.charCodeAt(at);
    }
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(stream).text();
  };

  const isCompressed = (block) => block.type !== "application/json";

  const textOf = async (id) => {
    const block = document.getElementById(id);
    return isCompressed(block) ? decompressed(block.textContent) : block.textContent;
  };

  const page = document.body.dataset;

  // A zone has its last offset, and the times at which that changed, each with the offset before it; in milliseconds.
  const offsetAt = (ms, { offset, earlier } = haReport.offsets) => earlier.find(([end]) => ms < end)?.[1] ?? offset;

  return {
    offsets: { offset: Number(page.offset), earlier: JSON.parse(page.earlierOffsets ?? "[]") }, // of the page's zone
    offsetAt,
    // A time in milliseconds as "2026-11-23T02:01:35.575" in the zone of the page
    local: (ms) => new Date(ms + offsetAt(ms)).toISOString().slice(0, -1),
    zone: page.zone,
    // Whether this browser can decompress the data: Chrome 80, Firefox 113 and Safari 16.4 were the first.
    readable: (id) => !isCompressed(document.getElementById(id)) || "DecompressionStream" in globalThis,
    textOf,
    // Returns a promise of a block's data, which fails in a browser that cannot decompress; the plain tables stay then.
    block(id) {
      if (!read.has(id)) {
        read.set(id, textOf(id).then(JSON.parse));
      }
      return read.get(id);
    },
    // Returns a text that the page gives out, such as "first-screen": that of the chosen incident, if it has its own.
    exported(id) {
      const { number } = document.querySelector(".incident.chosen").dataset;
      return (document.getElementById(`${id}-${number}`) ?? document.getElementById(id)).content.textContent;
    },
    all: (selector, root = document) => [...root.querySelectorAll(selector)],
    made(tag, className, ...content) {
      const element = document.createElement(tag);
      element.className = className;
      element.append(...content);
      return element;
    },
    // A path as the page cites it: without the folder that all files are in.
    shortPath: (path) => haReport.visible(path.startsWith(page.folder) ? path.slice(page.folder.length) : path),
    filled: (text, words) => text.replace(/\{(\w+)\}/g, (_, name) => words[name]),
    thousands: (number) => number.toLocaleString(document.documentElement.lang),
    // Makes control and direction characters visible, as reports/text/control_characters.py does.
    visible: (text) =>
      text.replace(
        // eslint-disable-next-line no-control-regex -- they are what it looks for
        /[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\u2028\u2029\ufeff]/g,
        (letter) => {
          const code = letter.charCodeAt(0);
          return code < 256 ? `\\x${code.toString(16).padStart(2, "0")}` : `\\u${code.toString(16).padStart(4, "0")}`;
        },
      ),
  };
})();

// The toolbar of the browser version reaches it from outside the frame.
window.haReport = haReport;
