// Buttons that copy the commands in their box, once all placeholders are filled in, or the Markdown in a <template>.
"use strict";

(() => {
  const forShell = (value) => (/^[\w@%+=:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", "'\\''")}'`);
  const typed = (piece) => (piece.tagName === "INPUT" ? forShell(piece.value.trim()) : piece.textContent);

  const textToCopy = (button) => {
    if (button.dataset.copy === "commands") {
      const commands = haReport.all("code", button.parentElement);
      return commands.map((command) => Array.from(command.childNodes, typed).join("")).join("\n");
    }
    return haReport.exported(button.dataset.copy);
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

  haReport.copyTicket = () => copy(haReport.exported("first-screen"));

  const fieldFor = (placeholder) => {
    const name = placeholder.textContent;
    const field = Object.assign(document.createElement("input"), {
      placeholder: name,
      size: name.length + 1,
      spellcheck: false,
    });
    field.setAttribute("aria-label", name);
    placeholder.replaceWith(field);
    return field;
  };

  for (const command of haReport.all(".command.unfilled")) {
    const fields = haReport.all("var", command).map(fieldFor);
    const check = () => {
      fields.forEach((field) => (field.size = (field.value || field.placeholder).length + 1));
      command.querySelector("button").disabled = fields.some((field) => !field.value.trim());
    };
    command.addEventListener("input", check);
    check();
  }

  for (const button of haReport.all("[data-copy]")) {
    const name = button.textContent;
    button.hidden = false;
    button.addEventListener("click", async () => {
      button.textContent = (await copy(textToCopy(button))) ? button.dataset.copied : button.dataset.failed;
      setTimeout(() => (button.textContent = name), 1500);
    });
  }
})();
