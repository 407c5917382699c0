// A browser prints only as much of a frame as fits its box. So a copy of the report stands in for this page on paper.
"use strict";

(() => {
  const root = document.documentElement;

  // Returns the styles and the contents of a report, as it prepares them for paper.
  const copyOf = (report) => {
    report.defaultView.dispatchEvent(new Event("beforeprint"));
    const parts = report.querySelectorAll("head > style, body > :not(script, template)");
    const copies = [...parts].map((part) => document.importNode(part, true));
    report.defaultView.dispatchEvent(new Event("afterprint"));
    return copies;
  };

  addEventListener("beforeprint", () => {
    const report = document.querySelector("#frame iframe")?.contentDocument;
    if (!report) {
      return;
    }
    const copies = copyOf(report);
    const { scrollX, scrollY } = report.defaultView;
    const styles = document.querySelectorAll("head > style");
    const parts = document.querySelectorAll("body > :is(header, main)");
    const standIn = (isPrinting) => {
      styles.forEach((style) => (style.disabled = isPrinting));
      parts.forEach((part) => (part.hidden = isPrinting));
      root.classList.toggle("scripted", isPrinting && report.documentElement.classList.contains("scripted"));
    };
    standIn(true);
    document.body.append(...copies);
    // A copy of a list does not keep what is chosen in it.
    report.querySelectorAll("select[id]").forEach(({ id, value }) => (document.getElementById(id).value = value));

    const restore = () => {
      copies.forEach((copy) => copy.remove());
      standIn(false);
      report.defaultView.scrollTo(scrollX, scrollY);
    };
    addEventListener("afterprint", restore, { once: true });
  });
})();
