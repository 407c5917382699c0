// Closes a menu after a choice, a click elsewhere, or Escape.
"use strict";

(() => {
  const openMenus = () => document.querySelectorAll(".menu[open]");
  const closeAndFocus = (menu) => {
    menu.open = false;
    menu.querySelector("summary").focus();
  };

  document.addEventListener("click", ({ target }) => {
    for (const menu of openMenus()) {
      if (!menu.contains(target)) {
        menu.open = false;
      } else if (target.closest("button")) {
        closeAndFocus(menu);
      }
    }
  });
  document.addEventListener("keydown", ({ key }) => {
    for (const menu of key === "Escape" ? openMenus() : []) {
      closeAndFocus(menu);
    }
  });
})();
