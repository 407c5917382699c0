// Keeps the view in the URL fragment, so that a link opens the same view:
// #t=FROM/TO&q=SEARCH&zone=ZONE&view=NAME&incident=NUMBER&line=FILE:LINE.
"use strict";

(() => {
  const inAddress = () => {
    const pairs = location.hash.slice(1).split("&").map((part) => /^(\w+)=(.*)$/.exec(part));
    return new Map(pairs.filter(Boolean).map(([, name, value]) => [name, value]));
  };

  // A link to a place on the page (#events) has no room for the parts, so the browser's history keeps them,
  // also for a reload.
  const isPlace = () => location.hash.length > 1 && inAddress().size === 0;
  const parts = () => (isPlace() ? new Map(history.state?.parts ?? []) : inAddress());

  const encoded = (value) => encodeURIComponent(value).replace(/%(3A|2F)/g, decodeURIComponent);
  const decoded = (value) => {
    try {
      return decodeURIComponent(value);
    } catch {
      return value; // a "%" that somebody typed
    }
  };

  let known = parts();
  const write = (kept) => {
    known = kept;
    const hash = [...kept].map((pair) => pair.join("=")).join("&");
    history.replaceState({ parts: [...kept] }, "", hash ? `#${hash}` : location.pathname + location.search);
  };
  const writeBehindPlace = (kept) => {
    known = kept;
    history.replaceState({ parts: [...kept] }, "");
  };

  haReport.address = {
    ofLine: (place) => `#line=${encoded(place)}`,
    pathAndLine(place) {
      const [, path, digits] = /^(.*?)(?::(\d+))?$/s.exec(place ?? "");
      return [path, digits && Number(digits)];
    },
    // null where the address does not have it
    get: (name) => (parts().has(name) ? decoded(parts().get(name)) : null),
    leavePlace: () => write(parts()),
    // Like `set`, but a place stays in the address.
    keep(name, value) {
      if (this.get(name) === value) {
        return;
      }
      if (isPlace() && value !== null) {
        writeBehindPlace(parts().set(name, encoded(value)));
      } else {
        this.set(name, value);
      }
    },
    // Keeps the other parts; null removes this one.
    set(name, value) {
      const kept = parts();
      if (value !== null && kept.get(name) === encoded(value)) {
        return; // a place stays in the address
      }
      kept.delete(name);
      if (value !== null) {
        kept.set(name, encoded(value));
      }
      (value === null && isPlace() ? writeBehindPlace : write)(kept);
    },
  };

  // A link to a time or place changes neither the search nor the zone. Back returns to the view and the incident too.
  history.replaceState({ parts: [...known] }, "");
  addEventListener("hashchange", () => {
    const isReturn = history.state !== null;
    const ended = ["t", "line", ...(isReturn ? ["view", "incident"] : []), ...(parts().has("t") ? ["view"] : [])];
    const lasting = [...known].filter(([name]) => !ended.includes(name));
    (isPlace() ? writeBehindPlace : write)(new Map([...lasting, ...parts()]));
  });
})();
