// Draws the timeline as a PNG, in the colours of paper: what the page shows is copied into one SVG, and that
// into a canvas.
"use strict";

(() => {
  const { all, timeline } = haReport;
  if (!timeline) {
    return;
  }
  const WIDTH = 1200;
  const MARGIN = 20;
  const SHARPNESS = 2; // pixels of the picture for one of the page
  const LARGEST = 16_000; // pixels that all browsers can draw in one direction
  const INHERITED = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "paint-order",
    "text-anchor",
    "font-family",
    "font-size",
    "font-weight",
    "font-style",
  ];
  const OTHERS = ["rx", "opacity"];
  const INITIAL = { rx: "auto", opacity: "1" };
  const LEFT_OUT = ".cursor, .tools, input, button, .sr, title, desc";
  const { svg } = timeline;

  const isSeen = (element) => !element.matches(LEFT_OUT) && getComputedStyle(element).display !== "none";

  // Copies an SVG element with its styles as attributes, as the picture has no style sheet.
  const copyOf = (element, parentStyle) => {
    const style = getComputedStyle(element);
    const copy = element.cloneNode(false);
    for (const name of ["class", "href", "tabindex", "role", "aria-label"]) {
      if (!(name === "href" && element.localName === "use")) {
        copy.removeAttribute(name);
      }
    }
    Object.keys(element.dataset).forEach((name) => delete copy.dataset[name]);
    if (element.localName === "svg") {
      copy.setAttribute("overflow", style.overflowX);
    }
    const changed = INHERITED.filter((name) => style.getPropertyValue(name) !== parentStyle?.getPropertyValue(name));
    for (const name of [...changed, ...OTHERS.filter((it) => style.getPropertyValue(it) !== INITIAL[it])]) {
      copy.setAttribute(name, style.getPropertyValue(name));
    }
    for (const child of element.childNodes) {
      if (child.nodeType === Node.TEXT_NODE) {
        copy.append(child.data);
      } else if (child.nodeType === Node.ELEMENT_NODE && (element.localName === "defs" || isSeen(child))) {
        copy.append(copyOf(child, style));
      }
    }
    return copy;
  };

  // Words are drawn one by one, so that lines break as on the page; what its box cuts off ends with "…".
  const wordsOf = (node, origin) => {
    const place = node.parentElement;
    const style = getComputedStyle(place);
    const edge = style.overflow === "hidden" ? place.getBoundingClientRect().right : Infinity;
    const range = document.createRange();
    return [...node.data.matchAll(/\S+/g)].flatMap(({ 0: word, index }) => {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      const box = range.getBoundingClientRect();
      if (box.width === 0 || box.left >= edge) {
        return [];
      }
      const part = Math.min((edge - box.left) / box.width, 1);
      const text = part < 1 ? `${word.slice(0, Math.floor(word.length * part) - 1)}…` : word;
      const at = { x: box.left - origin.x, y: box.top + box.height / 2 - origin.y, "dominant-baseline": "central" };
      const font = Object.fromEntries(
        ["font-family", "font-size", "font-weight", "letter-spacing"].map((it) => [it, style.getPropertyValue(it)]),
      );
      return [svg("text", { ...at, ...font, fill: style.color }, text)];
    });
  };

  const groundOf = (element, origin) => {
    const { backgroundColor, borderTopWidth, borderTopColor, borderRadius } = getComputedStyle(element);
    const box = element.getBoundingClientRect();
    const at = { x: box.left - origin.x, y: box.top - origin.y, width: box.width };
    const isClear = /^rgba\(.*, 0\)$|^transparent$/.test(backgroundColor);
    const rx = Math.min(parseFloat(borderRadius) || 0, box.height / 2);
    const isRule = parseFloat(borderTopWidth) > 0 && rx === 0; // a rounded border goes all around
    const stroke = parseFloat(borderTopWidth) > 0 && !isRule ? borderTopColor : "none";
    const ground = { ...at, height: box.height, fill: backgroundColor, rx, stroke };
    return [
      ...(isClear && stroke === "none" ? [] : [svg("rect", ground)]),
      ...(isRule ? [svg("rect", { ...at, height: 1, fill: borderTopColor })] : []),
    ];
  };

  const partsOf = (element, origin) => {
    if (!isSeen(element)) {
      return [];
    }
    if (element.localName === "svg") {
      const box = element.getBoundingClientRect();
      const copy = copyOf(element, null);
      const frame = { x: box.left - origin.x, y: box.top - origin.y, width: box.width, height: box.height };
      Object.entries(frame).forEach(([name, value]) => copy.setAttribute(name, value));
      return [copy];
    }
    const inner = [...element.childNodes].flatMap((child) =>
      child.nodeType === Node.TEXT_NODE
        ? wordsOf(child, origin)
        : child.nodeType === Node.ELEMENT_NODE
          ? partsOf(child, origin)
          : [],
    );
    return [...groundOf(element, origin), ...inner];
  };

  // Calls `task` while the page has the colours of its first rule, which are for paper, and a fixed width.
  const onPaper = (elements, task) => {
    const colours = all("style")
      .flatMap(({ sheet }) => [...sheet.cssRules])
      .find(({ selectorText }) => selectorText === ":root").style;
    const names = [...colours].filter((name) => name.startsWith("--"));
    const root = document.documentElement;
    names.forEach((name) => root.style.setProperty(name, colours.getPropertyValue(name)));
    const frame = {
      width: `${WIDTH}px`,
      minWidth: `${WIDTH}px`,
      maxWidth: "none",
      maxHeight: "none",
      overflow: "visible",
    };
    elements.forEach(({ style }) => Object.assign(style, frame));
    timeline.draw();
    const made = task();
    elements.forEach((element) => element.removeAttribute("style"));
    names.forEach((name) => root.style.removeProperty(name));
    timeline.draw();
    return made;
  };

  const drawing = () => {
    haReport.address.slide({ view: "verdict" });
    if (!timeline.plot.checkVisibility()) {
      haReport.rows.expand(true);
    }
    const parts = all(".incident.chosen :is(.lead, #timeline-period, [data-plot], .legend, .links)");
    const elements = parts.filter((element) => element.checkVisibility());
    return onPaper(elements, () => {
      const whole = svg("svg", { xmlns: "http://www.w3.org/2000/svg" });
      whole.append(svg("rect", { width: "100%", height: "100%", fill: "#fff" }));
      whole.append(copyOf(document.querySelector(".defs"), null));
      let height = MARGIN;
      for (const element of elements) {
        const box = element.getBoundingClientRect();
        whole.append(...partsOf(element, { x: box.left - MARGIN, y: box.top - height }));
        height += box.height + MARGIN / 2;
      }
      const size = { width: WIDTH + 2 * MARGIN, height: Math.ceil(height + MARGIN / 2) };
      Object.entries(size).forEach(([name, value]) => whole.setAttribute(name, value));
      return { ...size, text: new XMLSerializer().serializeToString(whole) };
    });
  };

  haReport.picture = async () => {
    const { text, width, height } = drawing();
    const image = new Image();
    image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;
    await image.decode();
    const scale = Math.min(SHARPNESS, LARGEST / height);
    const canvas = Object.assign(document.createElement("canvas"), { width: width * scale, height: height * scale });
    canvas.getContext("2d").drawImage(image, 0, 0, canvas.width, canvas.height);
    return new Promise((done) => canvas.toBlob(done, "image/png"));
  };
})();
