// Runs commands in worker.mjs. Python cannot be interrupted there, so cancelling ends the worker.
"use strict";

(() => {
  function fromBase64(text) {
    if (Uint8Array.fromBase64) {
      return Uint8Array.fromBase64(text);
    }
    const characters = atob(text);
    return new Uint8Array(characters.length).map((_, index) => characters.charCodeAt(index));
  }

  async function unpack(element) {
    const stream = new Response(fromBase64(element.textContent)).body.pipeThrough(new DecompressionStream("gzip"));
    return [element.dataset.part, await new Response(stream).arrayBuffer()];
  }

  haReport.Runner = class {
    #worker;
    #files = null; // those that the worker has
    #cancel;
    #cancelled = new Promise((_, reject) => (this.#cancel = reject));

    constructor() {
      this.#cancelled.catch(() => {}); // an idle runner can be stopped, too
      this.ready = this.#start();
    }

    async #start() {
      // A page from file:// cannot start a module worker from a blob.
      const source = document.getElementById("worker").textContent;
      this.#worker = new Worker(`data:text/javascript;base64,${source}`, { type: "module" });
      const parts = Object.fromEntries(await Promise.all([...document.querySelectorAll("[data-part]")].map(unpack)));
      await this.#ask({ parts }, { transfer: Object.values(parts) });
      performance.mark("ha-report:ready");
    }

    #ask(message, { transfer, onProgress }) {
      const answer = new Promise((resolve, reject) => {
        this.#worker.onerror = reject;
        this.#worker.onmessage = ({ data }) => {
          if (data.stage) {
            onProgress(data.stage, data.percent);
          } else if (data.error) {
            reject(data.error);
          } else {
            resolve(data);
          }
        };
        this.#worker.postMessage(message, transfer);
      });
      return Promise.race([answer, this.#cancelled]);
    }

    // Resolves to the exit status, the messages, the files written to /output, and the page and incidents in them.
    run(command, files, onProgress) {
      const message = { command, files: files === this.#files ? null : files };
      this.#files = files;
      return this.#ask(message, { onProgress });
    }

    stop() {
      this.#worker?.terminate();
      this.#cancel(new DOMException("Cancelled", "AbortError"));
    }
  };
})();
