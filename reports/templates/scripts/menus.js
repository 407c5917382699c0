// Closes a menu after a choice, a click elsewhere, or Escape. It stays open to say that something was copied.
"use strict";

(() => {
  const openMenus = () => document.querySelectorAll(".menu[open]");

  document.addEventListener("click", ({ target }) => {
    for (const menu of openMenus()) {
      menu.open = menu.contains(target) && !target.closest("a, button:not([data-copy])");
    }
  });
  document.addEventListener("keydown", ({ key }) => {
    for (const menu of key === "Escape" ? openMenus() : []) {
      menu.open = false;
      menu.querySelector("summary").focus();
    }
  });
})();
