// The controls of the page: each choice becomes a command line of ha-report, whose result is shown or saved.
"use strict";

(() => {
  const { settings, say, inputFrom } = haReport;
  const element = (id) => document.getElementById(id);
  const PARTIAL = 3; // exit status
  const VIEWS = {
    // On the screen, the report has the lines of every program. The page that is saved does not.
    report: { command: ["analyze", "--output=/output"], onScreen: ["--logs=nearby"], stage: "opening" },
    audit: { command: ["audit", "--output=/output/index.html"], stage: "auditing" },
  };
  const TEXT_OF_ERROR = {
    QuotaExceededError: "too_large",
    MemoryError: "out_of_memory",
    RangeError: "out_of_memory",
    NotFoundError: "unreadable",
    NotReadableError: "unreadable",
    EncodingError: "unreadable",
  };

  let runner;
  let isRunning = false;
  let input = null;
  let view = "report";
  let shown = null; // the files of the result in the frame
  const results = new Map(); // the latest of each view, with its command

  function showMessage(key, details = "") {
    say(element("message-title"), key);
    element("message-details").textContent = details.replace(/^(ha-report|Error): /gm, "").trim();
    element("message").hidden = false;
  }

  function showError(error) {
    if (error.name in TEXT_OF_ERROR) {
      showMessage(TEXT_OF_ERROR[error.name]);
    } else if (error.name !== "AbortError") {
      showMessage("crashed", error.message);
    }
  }

  function showProblems({ status, messages }) {
    if (messages.includes("--unpack-limit")) {
      showMessage("unpacks_too_large", messages);
    } else if (status !== 0) {
      showMessage(status === PARTIAL ? "partial" : "failed", messages.replace(/^Wrote \/output.*/gm, ""));
    }
  }

  function showProgress(stage, percent) {
    say(element("stage"), stage);
    if (percent === undefined) {
      element("bar").removeAttribute("value");
    } else {
      element("bar").value = percent;
    }
  }

  function updateControls() {
    element("progress").hidden = !isRunning;
    element("start").hidden = Boolean(shown) || isRunning;
    element("result").hidden = !shown;
    element("name").textContent = input?.names.join(", ") ?? "";
    document.querySelectorAll(".with-input").forEach((control) => (control.hidden = !input));
    Object.keys(VIEWS).forEach((name) => element(name).setAttribute("aria-pressed", name === view));
    element("incident-choice").hidden = view !== "report" || element("incident").length === 1;
    element("save-page").disabled = !shown || isRunning;
    for (const id of ["ticket", "save-postmortem", "save-markdown", "save-json", "save-csv", "save-picture"]) {
      element(id).disabled = !shown?.has("report.json");
    }
    element("print").disabled = !shown;
    element("on-paper").hidden = !shown?.has("report.json");
    element("save-copy").disabled = isRunning;
  }

  function restart() {
    runner?.stop();
    runner = new haReport.Runner();
    runner.ready.catch(showError);
    isRunning = false;
  }

  // Resolves to the result of a command, or to null if it was cancelled or crashed.
  async function run(command, stage) {
    isRunning = true;
    element("message").hidden = true;
    showProgress("starting");
    updateControls();
    let result = null;
    try {
      await runner.ready;
      showProgress(stage);
      result = await runner.run(command, input.files, showProgress);
    } catch (error) {
      if (error.name === "AbortError") {
        return null;
      }
      restart();
      showError(error);
    }
    isRunning = false;
    updateControls();
    return result;
  }

  function clearResult() {
    if (isRunning) {
      restart();
    }
    shown = null;
    document.title = "ha-report";
    element("frame").replaceChildren();
    element("message").hidden = true;
  }

  function commandOfView(further = []) {
    const options = [`--lang=${element("language").value}`, `--unpack-limit=${settings.limitGB}`];
    if (element("timezone").value) {
      options.push(`--timezone=${element("timezone").value}`);
    }
    if (view === "report" && element("incident").value) {
      options.push(`--incident=${element("incident").value}`);
    }
    return [...VIEWS[view].command, ...options, ...further, "--", ...input.sources];
  }

  async function showView() {
    if (!input) {
      return;
    }
    clearResult();
    const command = commandOfView(VIEWS[view].onScreen);
    const known = results.get(view);
    const result = known?.command === command.join() ? known : await run(command, VIEWS[view].stage);
    if (!result) {
      return;
    }
    results.set(view, { ...result, command: command.join() });
    showProblems(result);
    if (result.html) {
      shown = result.files;
      offerIncidents(result.incidents);
    }
    updateControls(); // first, since the report measures its frame
    if (shown) {
      const report = haReport.showInFrame(element("frame"), result.html, shown);
      acceptDrops(report);
      report.addEventListener("click", () => (element("save").parentElement.open = false));
      element("save-picture").hidden = !report.getElementById("timeline");
      choosePaper();
      if (document.activeElement.tagName !== "SELECT") {
        report.defaultView.focus();
      }
      performance.mark("ha-report:shown");
    }
  }

  function offerIncidents(incidents) {
    if (incidents.length > 1 && !element("incident").value) {
      element("incident").length = 1;
      element("incident").append(...incidents.map(({ number, label }) => new Option(label, number)));
    }
  }

  function close() {
    clearResult();
    input = null;
    view = "report";
    results.clear();
    element("incident").length = 1;
    updateControls();
  }

  async function open(makeInput, from) {
    performance.mark("ha-report:given");
    try {
      const given = await makeInput(from);
      close();
      input = given;
      await showView();
    } catch (error) {
      showError(error);
    }
  }

  function save(blob, ending) {
    const stem = input.names[0].replace(/(\.(tar|gz|bz2|xz|zst|tgz|tbz|txz|zip|txt|log))+$/, "");
    haReport.save(blob, `${stem}-${ending}`);
  }

  // The report knows which of its incidents is shown.
  const reportWindow = () => element("frame").firstElementChild.contentWindow;

  function choosePaper() {
    const { value } = element("on-paper").querySelector(":checked");
    const choice = reportWindow().document.getElementById(`paper-${value}`);
    if (choice) {
      choice.checked = true;
    }
  }

  async function copyTicket() {
    const label = element("ticket").firstElementChild;
    reportWindow().focus(); // only a document with the focus may write to the clipboard
    say(label, (await reportWindow().haReport.copyTicket()) ? "copied" : "not_copied");
    element("ticket").focus();
    setTimeout(() => say(label, "ticket"), 1500);
  }

  async function savePage() {
    const { onScreen, stage } = VIEWS[view];
    const result = onScreen ? await run(commandOfView(), stage) : results.get(view);
    if (result) {
      showProblems(result);
    }
    if (result?.files.has("index.html")) {
      save(result.files.get("index.html"), `${view}.html`);
    }
  }

  async function saveRedactedCopy() {
    const source = input.sources.length === 1 ? input.sources[0] : ".";
    const name = "redacted.tar.gz";
    const command = ["redact", `--unpack-limit=${settings.limitGB}`, "--", source, `/output/${name}`];
    const result = await run(command, "redacting");
    if (result) {
      showProblems(result);
    }
    if (result?.files.has(name)) {
      save(result.files.get(name), name);
    }
  }

  function acceptDrops(target) {
    for (const type of ["dragover", "dragleave", "drop"]) {
      target.addEventListener(type, (event) => {
        if (!event.dataTransfer.types.includes("Files")) {
          return;
        }
        event.preventDefault();
        document.body.classList.toggle("dragging", type === "dragover");
        if (type === "drop") {
          open(inputFrom.transfer, event.dataTransfer);
        }
      });
    }
  }

  const on = (id, type, listener) => element(id).addEventListener(type, listener);
  for (const kind of ["files", "folder"]) {
    on(`choose-${kind}`, "click", () => element(kind).click());
    on(kind, "change", ({ target }) => {
      if (target.files.length) {
        open(inputFrom[kind], [...target.files]);
      }
      target.value = ""; // so that the same file can be chosen again
    });
  }
  for (const name of Object.keys(VIEWS)) {
    on(name, "click", () => {
      view = name;
      showView();
    });
  }
  on("sample", "click", () => open(inputFrom.demo));
  on("read-text", "click", () => element("text").reportValidity() && open(inputFrom.text, element("text").value));
  on("incident", "change", showView);
  on("timezone", "change", () => {
    element("incident").length = 1; // in another zone, the logs can tell of other incidents
    showView();
  });
  on("language", "change", () => {
    haReport.translate(element("language").value);
    showView();
  });
  on("save-page", "click", savePage);
  on("save-postmortem", "click", () => save(new Blob([reportWindow().haReport.postmortem()]), "postmortem.md"));
  on("save-markdown", "click", () => save(new Blob([reportWindow().haReport.exported("markdown")]), "report.md"));
  on("save-picture", "click", async () => save(await reportWindow().haReport.picture(), "timeline.png"));
  on("print", "click", () => print());
  on("on-paper", "change", choosePaper);
  on("save-json", "click", () => save(shown.get("report.json"), "report.json"));
  on("save-csv", "click", () => save(shown.get("events.csv"), "events.csv"));
  on("ticket", "click", copyTicket);
  on("save-copy", "click", saveRedactedCopy);
  on("close", "click", () => {
    close();
    element("choose-files").focus();
  });
  on("dismiss", "click", () => (element("message").hidden = true));
  on("cancel", "click", () => {
    restart();
    updateControls();
    element(view).focus();
  });
  document.addEventListener("paste", (event) => {
    if (!element("start").hidden && event.target !== element("text")) {
      open(inputFrom.transfer, event.clipboardData);
    }
  });
  acceptDrops(document);

  const preferred = navigator.language.split("-")[0];
  element("language").value = preferred in settings.words ? preferred : "en";
  haReport.translate(element("language").value);
  restart();
  const zones = new Set(["UTC", ...Intl.supportedValuesOf("timeZone")]);
  element("timezone").append(...[...zones].map((zone) => new Option(zone, zone)));
})();
