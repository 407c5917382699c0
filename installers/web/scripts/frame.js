// Shows a report in a frame, where it works as it does from a file.
"use strict";

haReport.save = (blob, name) => {
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(blob), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
};

// Returns the frame's document. `files` are those that lie beside the report when it is in a folder.
haReport.showInFrame = (container, html, files) => {
  const frame = document.createElement("iframe");
  container.replaceChildren(frame);
  frame.getBoundingClientRect(); // forces a layout; without a width, the report would take the frame for a phone
  // A written document takes the address of this page. With a blob or srcdoc, links to anchors would fail.
  const report = frame.contentDocument;
  report.open();
  report.write(html);
  report.close();
  report.documentElement.classList.add("framed");
  const takeTitle = () => (document.title = frame.title = report.title);
  takeTitle();
  new MutationObserver(takeTitle).observe(report.querySelector("title"), { childList: true });

  report.addEventListener("click", (event) => {
    const link = event.target.closest("a[href]");
    const address = link?.getAttribute("href");
    if (files.has(address)) {
      event.preventDefault();
      haReport.save(files.get(address), address);
    } else if (address?.startsWith("https://")) {
      link.target = "_blank"; // the policy lets the frame load nothing
    }
  });
  return report;
};
