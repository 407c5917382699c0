// Keeps the numbered pins at their times and clear of each other, as reports/timeline/pins.py does.
"use strict";

(() => {
  const { timeline } = haReport;
  if (!timeline) {
    return;
  }
  const { all, percent, share } = timeline;
  const DISTANCE = 23; // pixels

  timeline.drawPins = (width) => {
    const pins = all(".pin");
    const distance = Math.min((100 * DISTANCE) / width, 100 / pins.length);
    let head = -distance;
    pins.forEach((pin, index) => {
      const exact = share(Number(pin.dataset.t));
      const x = Math.min(Math.max(exact, 0), 100);
      head = Math.min(Math.max(x, head + distance), 100 - distance * (pins.length - index - 1));
      const [line, circle, text] = pin.children;
      pin.classList.toggle("beyond", x !== exact);
      line.setAttribute("x1", percent(x));
      line.setAttribute("x2", percent(head));
      circle.setAttribute("cx", percent(head));
      text.setAttribute("x", percent(head));
    });
  };
})();
