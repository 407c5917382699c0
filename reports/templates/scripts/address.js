// What the reader looks at is one state. The address holds it, and the page is drawn from it:
// #view=NAME&incident=NUMBER&line=FILE:LINE&q=SEARCH&zone=ZONE&t=FROM/TO&at=ID
"use strict";

(() => {
  const keyOf = (incident) => incident.id.replace("incident-", "");
  const DEFAULTS = {
    view: document.querySelector(".view").id,
    incident: keyOf(document.querySelector(".incident")),
    line: null,
    q: null,
    zone: "cluster",
    t: null,
    at: null,
  };
  const NAMES = Object.keys(DEFAULTS);
  // A step to another view, incident or time leaves these parts behind. All others stay.
  const LEFT_BEHIND = { view: ["at"], incident: ["at", "t", "line"], t: ["at", "view"] };
  const WRITE_AFTER_MS = 250; // browsers refuse an address that changes a hundred times in half a minute

  const encoded = (value) => encodeURIComponent(value).replace(/%(3A|2F|2B)/g, decodeURIComponent);
  const decoded = (value) => {
    try {
      return decodeURIComponent(value);
    } catch {
      return value; // a "%" that somebody typed
    }
  };

  // A plain link, such as #finding-2, stands for the view and the incident that its target is in.
  const partsOfTarget = (id) => {
    const target = document.getElementById(id);
    const [view, incident] = [target?.closest(".view"), target?.closest(".incident")];
    return {
      ...(view && { view: view.id }),
      ...(incident && { incident: keyOf(incident) }),
      at: id === "" || target?.matches(".view, .incident") ? null : id,
    };
  };

  const partsOf = (hash) => {
    const pairs = [...hash.matchAll(/[#&](\w+)=([^&]*)/g)].filter(([, name]) => NAMES.includes(name));
    if (pairs.length === 0) {
      return partsOfTarget(decoded(hash.slice(1)));
    }
    return Object.fromEntries(pairs.map(([, name, value]) => [name, decoded(value)]));
  };

  const urlOf = (parts) => {
    const pairs = NAMES.filter((name) => parts[name] !== DEFAULTS[name]).map((name) => `${name}=${encoded(parts[name])}`);
    return pairs.length > 0 ? `#${pairs.join("&")}` : location.pathname + location.search;
  };

  const withWhatItEnds = (parts) => {
    const ended = Object.keys(parts).flatMap((name) => LEFT_BEHIND[name] ?? []);
    return { ...Object.fromEntries(ended.map((name) => [name, DEFAULTS[name]])), ...parts };
  };

  let state = { ...DEFAULTS, ...partsOf(location.hash) };
  let pending = 0;
  const drawers = [];

  const write = () => {
    clearTimeout(pending);
    history.replaceState(null, "", urlOf(state));
  };

  const draw = (parts) => drawers.forEach((drawer) => drawer(parts));

  // Records what the page shows already, such as a search that is being typed.
  const note = (parts) => {
    const before = urlOf(state);
    state = { ...state, ...parts };
    if (urlOf(state) !== before) {
      clearTimeout(pending);
      pending = setTimeout(write, WRITE_AFTER_MS);
    }
  };

  // Takes a step that Back does not stop at.
  const slide = (step) => {
    const parts = withWhatItEnds(step);
    note(parts);
    draw(parts);
  };

  // Takes a step that Back undoes.
  const go = (step) => {
    write();
    const [before, parts] = [urlOf(state), withWhatItEnds(step)];
    state = { ...state, ...parts };
    if (urlOf(state) !== before) {
      history.pushState(null, "", urlOf(state));
    }
    draw(parts);
    write(); // drawing a cited line ends the search
  };

  document.addEventListener("click", (event) => {
    const link = event.target.closest?.("a[href^='#']");
    if (link && !(event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey)) {
      event.preventDefault();
      go(link.dataset.view ? { view: link.dataset.view } : partsOf(link.getAttribute("href")));
    }
  });
  addEventListener("hashchange", () => {
    clearTimeout(pending);
    state = { ...DEFAULTS, ...partsOf(location.hash) };
    draw(state);
  });

  haReport.address = {
    get: (name) => state[name],
    go,
    slide,
    note,
    // Calls `drawer` with the whole state now, and from then on with the parts that a step names.
    draws(drawer) {
      drawers.push(drawer);
      drawer(state);
    },
    // Tells the reader that the page lacks the incident or line `name` of the address; null takes that back.
    noteMissing(part, name) {
      const notice = document.getElementById(`no-such-${part}`);
      notice.hidden = !name;
      notice.textContent = name ? haReport.filled(notice.dataset.text, { name: haReport.visible(name) }) : "";
    },
    ofView: (view) => urlOf({ ...state, view, at: null }).replace(/^(?!#).*/, `#${view}`),
    ofLine: (place) => `#line=${encoded(place)}`,
    partsOfTarget,
    pathAndLine(place) {
      const [, path, digits] = /^(.*?)(?::(\d+))?$/s.exec(place ?? "");
      return [path, digits && Number(digits)];
    },
  };
})();
