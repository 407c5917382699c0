// Buttons that copy the command next to them, or the Markdown in a <template>.
"use strict";

(() => {
  const templateOf = (button) => document.getElementById(button.dataset.copy).content.textContent;

  // The whole report begins with the first incident. If the reader has another one open, the ticket begins with that.
  const ticket = (button) => {
    const other = document.querySelector(".incident:not([hidden], #incident-1) .opens [data-copy]");
    return [...(other ? [templateOf(other).trimEnd(), "---"] : []), templateOf(button)].join("\n\n");
  };

  const textToCopy = (button) => {
    if (button.dataset.copy === "previous") {
      return button.previousElementSibling.textContent;
    }
    return button.dataset.copy === "markdown" ? ticket(button) : templateOf(button);
  };

  // navigator.clipboard exists only in a secure context, so execCommand is the fallback.
  const copyByHand = (text) => {
    const area = document.createElement("textarea");
    area.value = text;
    document.body.append(area);
    area.select();
    const done = document.execCommand("copy");
    area.remove();
    return done;
  };

  const copy = async (text) => {
    try {
      await navigator.clipboard.writeText(text);
      return true;
    } catch {
      return copyByHand(text);
    }
  };

  for (const button of haReport.all("[data-copy]")) {
    const name = button.textContent;
    button.hidden = false;
    button.addEventListener("click", async () => {
      button.textContent = (await copy(textToCopy(button))) ? button.dataset.copied : button.dataset.failed;
      setTimeout(() => (button.textContent = name), 1500);
    });
  }
})();
