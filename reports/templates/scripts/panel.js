// Docks the logs beside the report, and keeps what was clicked in its place while the report reflows.
"use strict";

(() => {
  const section = document.getElementById("events");
  const fold = section.querySelector("details");
  let origin = null; // the link or mark that opened the panel
  let wasOpen = false;

  const isOpen = () => section.classList.contains("docked");

  const keepingPlace = (change) => {
    const before = origin?.getBoundingClientRect().top;
    change();
    if (origin?.isConnected) {
      const { left, top } = section.getBoundingClientRect();
      const isBelow = isOpen() && left === 0;
      scrollBy(0, origin.getBoundingClientRect().top - (isBelow ? Math.min(before, top / 2) : before));
    }
  };

  const setOrigin = (element) => {
    origin?.classList.remove("shown-in-panel");
    origin = element;
  };

  const dock = (isDocked) => {
    keepingPlace(() => {
      section.classList.toggle("docked", isDocked);
      fold.open = isDocked || wasOpen;
    });
    document.dispatchEvent(new Event("ha-report:panel"));
  };

  // A link within the logs leaves them where they are.
  const open = () => {
    if (section.contains(origin)) {
      return;
    }
    origin?.classList.add("shown-in-panel");
    if (!isOpen()) {
      wasOpen = fold.open;
      dock(true);
    }
  };

  const close = () => {
    if (isOpen()) {
      dock(false);
      origin?.focus({ preventScroll: true });
      setOrigin(null);
      haReport.address.set("line", null);
    }
  };

  const noteClick = (event) => {
    const link = event.target.closest?.("a[href]");
    if (link?.hash === "#events") {
      close();
    } else if (isOpen() && event.target.closest("#close-panel, #events > details > summary")) {
      event.preventDefault();
      close();
    } else if (link && !link.closest("dialog, .docked")) {
      setOrigin(link);
    }
  };
  document.addEventListener("click", noteClick, { capture: true });
  const closeOnEscape = ({ key, target }) => {
    const clearsSearch = target.type === "search" && target.value;
    if (key === "Escape" && !clearsSearch && !document.querySelector("dialog[open], .menu[open]")) {
      close();
    }
  };
  document.addEventListener("keydown", closeOnEscape, { capture: true }); // before a menu closes

  haReport.panel = { isOpen, keepingPlace, open, setOrigin };
})();
