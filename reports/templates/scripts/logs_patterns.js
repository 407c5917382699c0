// Runs the reader's regular expressions in a worker. One can take years on a single line, and only a worker can be
// stopped, so the page itself never runs them.
"use strict";

(() => {
  const PATIENCE_MS = 3000;
  const TEXTS_PER_MS = 100; // a page with many lines gets more time

  // The source of the worker: it can use nothing else of this file.
  const serve = () => {
    let texts = [];
    const matchesOf = (source) => {
      const pattern = new RegExp(source, "gi");
      return new Map(texts.map((text) => [text, text.match(pattern)]).filter(([, matches]) => matches));
    };
    onmessage = ({ data }) => {
      texts = data.texts ?? texts;
      postMessage(new Map(data.sources.map((source) => [source, matchesOf(source)])));
    };
  };

  let [worker, texts, cancel] = [null, null, null];
  let results = new Map(); // for each expression, the matches in each text; null if it was given up

  const stop = () => {
    worker?.terminate();
    worker = null;
  };

  const send = (sources) => {
    const isNew = worker === null;
    worker ??= new Worker(`data:text/javascript,${encodeURIComponent(`(${serve})()`)}`);
    worker.postMessage(isNew ? { sources, texts } : { sources });
  };

  // Calls `done` once the results are there, unless another run has taken over.
  const run = (sources, allTexts, done) => {
    cancel?.();
    texts ??= [...new Set(allTexts())];
    const finish = (found) => {
      clearTimeout(timer);
      [results, cancel] = [found, null];
      done();
    };
    const giveUp = () => {
      stop();
      finish(new Map(sources.map((source) => [source, null])));
    };
    send(sources);
    const timer = setTimeout(giveUp, PATIENCE_MS + texts.length / TEXTS_PER_MS);
    worker.onmessage = ({ data }) => finish(data);
    worker.onerror = giveUp;
    cancel = () => (clearTimeout(timer), stop());
  };

  haReport.patterns = {
    run,
    hasRun: (source) => results.has(source),
    isGivenUp: (source) => results.get(source) === null,
    matchesIn: (source, text) => results.get(source)?.get(text) ?? [],
    test: (source, text) => results.get(source)?.has(text) ?? false,
  };
})();
