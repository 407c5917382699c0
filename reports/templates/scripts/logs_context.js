// What surrounds the list of lines: the map of all lines above it, the selected line below it, and its time
// in the timeline.
"use strict";

haReport.logContext = (logs) => {
  const { address, block, logRows, made, timeline, visible } = haReport;
  const [WIDTH, HEIGHT] = [200, 10]; // the viewBox of the map
  const BINS = 70;
  const map = document.querySelector(".log-map");
  const panel = document.getElementById("selected-line");
  const inTimeline = (row) => logs.time[row] / 1000 - timeline.begin;

  const positions = new Uint32Array(logs.size);
  logs.order.forEach((row, position) => (positions[row] = position));
  const positionOf = (row) => positions[row];

  // Shows where among all lines the matches of a search are, or else the lines that are not routine.
  const drawMap = (rows, isSearch) => {
    const width = WIDTH / BINS;
    const counts = { unusual: new Uint32Array(BINS), error: new Uint32Array(BINS) };
    for (const row of rows.filter((it) => isSearch || !logs.isRoutine(it))) {
      const bin = Math.floor((positions[row] * BINS) / logs.order.length);
      counts.unusual[bin] += 1;
      counts.error[bin] += logs.severity[row] === 2;
    }
    const most = Math.max(...counts.unusual);
    const heightOf = (count) => HEIGHT * (0.15 + (0.85 * count) / most); // a single line must still be seen
    const barOf = (count, bin) =>
      count ? `M${bin * width} ${HEIGHT}v${-heightOf(count)}h${width * 0.8}V${HEIGHT}z` : "";
    for (const [name, ofBins] of Object.entries(counts)) {
      map.querySelector(`.${name}`).setAttribute("d", Array.from(ofBins, barOf).join(""));
    }
  };

  const asLogged = async (row) => {
    if (logs.isShownAsCopy(row)) {
      return logs.value("text", row); // the page has only the other log's header
    }
    if (row < logs.firstLine) {
      return logs.value("whole", row) ?? logs.value("text", row);
    }
    const header = (await block("headers-data"))[row - logs.firstLine];
    return Array.isArray(header) ? header.join("\n") : header + logs.value("text", row);
  };

  const isInTimeline = (row) => timeline && inTimeline(row) >= 0 && inTimeline(row) <= timeline.whole;
  const linkTo = (place) => Object.assign(made("a", "place", place), { href: address.ofLine(place) });

  let described = null;
  const describe = async (row) => {
    described = row;
    panel.hidden = false;
    panel.querySelector(".line-places").replaceChildren(...logs.placesOf(row).map(linkTo));
    const state = isInTimeline(row) ? timeline.summaryAt(inTimeline(row), logRows.clock(logs.time[row])) : "";
    panel.querySelector(".line-state").textContent = state;
    const text = await asLogged(row);
    if (row === described) {
      panel.querySelector("code").textContent = visible(text);
    }
  };

  // Shades the time of some rows in the timeline, which moves there if the reader is at work in the logs.
  const showInTimeline = (rows, mayMove) => {
    if (!timeline) {
      return;
    }
    const times = rows.filter(isInTimeline).map(inTimeline);
    timeline.reading = times.length > 0 ? [times[0], times.at(-1)] : null;
    timeline.drawReading();
    const [from, to] = timeline.view;
    if (mayMove && (times.at(-1) < from || times[0] > to)) {
      const middle = times[times.length >> 1];
      timeline.show(middle - (to - from) / 2, middle + (to - from) / 2, false);
    }
  };

  return { describe, drawMap, positionOf, showInTimeline, slider: map.querySelector("input") };
};
