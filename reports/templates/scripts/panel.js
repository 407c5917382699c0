// Docks the logs beside the report, and keeps what was clicked in its place while the report reflows.
"use strict";

(() => {
  const section = document.getElementById("events");
  const button = document.getElementById("open-logs");
  let origin = null; // the link or mark that opened the panel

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
      button.setAttribute("aria-expanded", isDocked);
    });
    document.dispatchEvent(new Event("ha-report:panel"));
  };

  const open = () => {
    origin?.classList.add("shown-in-panel");
    if (!isOpen()) {
      dock(true);
    }
  };

  const close = () => {
    if (isOpen()) {
      dock(false);
      origin?.focus({ preventScroll: true });
      setOrigin(null);
      const { address } = haReport;
      // Each of these would open the logs for whoever gets the address.
      address.note({ line: null, q: null, ...(address.get("at") === "events" && { at: null }) });
    }
  };

  const noteClick = (event) => {
    const link = event.target.closest?.("a[href]");
    if (link === button && !isOpen()) {
      event.preventDefault();
      setOrigin(link);
      open();
      (document.getElementById("events-frame") ?? document.getElementById("close-panel")).focus({ preventScroll: true });
    } else if (event.target.closest?.("#close-panel, #open-logs")) {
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

  button.setAttribute("aria-expanded", false);
  haReport.address.draws(({ at }) => at === "events" && open());

  haReport.panel = { isOpen, keepingPlace, open, setOrigin };
})();
