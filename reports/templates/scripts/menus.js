// Closes a menu after a choice, a click elsewhere, or Escape.
"use strict";

(() => {
  const openMenus = () => document.querySelectorAll(".menu[open]");

  document.addEventListener("click", ({ target }) => {
    for (const menu of openMenus()) {
      menu.open = menu.contains(target) && !target.closest("button");
    }
  });
  document.addEventListener("keydown", ({ key }) => {
    for (const menu of key === "Escape" ? openMenus() : []) {
      menu.open = false;
      menu.querySelector("summary").focus();
    }
  });
})();
