// The keys of the whole page: j and k go from failure to failure, ? shows the help.
"use strict";

(() => {
  const dialog = document.getElementById("keys");
  if (!dialog) {
    return;
  }
  const isOn = document.getElementById("keys-on"); // for people whose speech input or habits press letters by accident
  const FIELDS = "input:not([type=checkbox], [type=radio]), select, textarea, [contenteditable]";

  const help = () => (dialog.open ? dialog.close() : dialog.showModal());
  const go = (step) => isOn.checked && !dialog.open && haReport.goToFailure?.(step);
  const keys = { j: () => go(1), k: () => go(-1), "?": help };

  document.addEventListener("keydown", (event) => {
    const isTyping = event.isComposing || event.target.closest?.(FIELDS);
    if (!isTyping && !event.ctrlKey && !event.metaKey && !event.altKey && Object.hasOwn(keys, event.key)) {
      event.preventDefault();
      keys[event.key]();
    }
  });
  dialog.querySelector("[data-close]").addEventListener("click", help);
  haReport.all("[data-keys]").forEach((button) => button.addEventListener("click", help));
})();
