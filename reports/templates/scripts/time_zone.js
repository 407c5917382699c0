// Shows the times of the page in the zone of the cluster, in UTC or in the reader's zone. Quoted lines stay
// as they are.
"use strict";

(() => {
  const control = document.getElementById("zone");
  const events = document.getElementById("events-table");
  const page = document.body.dataset;
  const { address, all } = haReport;
  const MINUTE = 60_000;
  const CLOCK = /(?<![\w:.-])(\d{4}-\d\d-\d\d )?(\d\d:\d\d:\d\d)(\.\d{3})?(?![\w:])/g;

  const times = all("time[datetime], text[data-datetime]").map((element) => ({
    element,
    text: element.textContent,
    at: Date.parse(element.dateTime ?? element.dataset.datetime),
  }));

  // Zones: each has the same offset for the whole page, which its name shows.

  const nameOf = (offset) => {
    const clock = new Date(Math.abs(offset)).toISOString().slice(11, 16);
    return offset ? `UTC${offset < 0 ? "-" : "+"}${clock}` : "UTC";
  };
  const cluster = { key: "cluster", offset: Number(page.offset), name: page.zone };
  const reader = -new Date(times[0]?.at ?? Date.now()).getTimezoneOffset() * MINUTE;
  const otherZones = [
    { key: "utc", offset: 0, name: "UTC" },
    { key: "reader", offset: reader, name: nameOf(reader) },
  ];
  const zones = control.disabled ? [cluster] : [cluster, ...otherZones]; // times of an unknown zone cannot be converted
  const distinct = zones.filter((zone, number) => zones.findIndex(({ offset }) => offset === zone.offset) === number);

  // Times in texts

  const dateIn = (zone, ms) => new Date(ms + zone.offset).toISOString().slice(0, 10);
  const parsed = (date, clock) => Date.parse(`${date}T${clock}Z`) - cluster.offset;
  const period = document.getElementById("period").firstChild; // "2026-11-23 02:01:26 – 02:01:39 UTC"
  const [first, last] = [...period.data.matchAll(CLOCK)];
  const firstDay = first?.[1].trim() ?? "1970-01-01"; // that of times without a date, if there is only one
  const ends = first
    ? [parsed(firstDay, first[2]), parsed((last ?? first)[1]?.trim() ?? firstDay, (last ?? first)[2])]
    : [];

  const daysIn = (zone) => new Set(ends.map((end) => dateIn(zone, end)));

  // A time gets a date where its day is not clear.
  const isClear = (there, date, zone) => {
    const days = daysIn(zone);
    return days.size === 1 ? days.has(there.slice(0, 10)) : there.startsWith(date);
  };

  // Texts are such as "03:12", "11-23 03:12", "03:12:04.900" and "2026-11-23 03:12:04".
  const shownTime = ({ text, at }, zone) => {
    const there = new Date(at + zone.offset).toISOString().replace("T", " ");
    const clock = text.split(" ").at(-1).length;
    const before = text.length - clock || (isClear(there, dateIn(cluster, at), zone) ? 0 : 11);
    return there.slice(11 - before, 11 + clock);
  };

  // A time without a date is of the day before it in the text, or of the first day.
  const converted = (text, zone) => {
    let date = firstDay;
    return text.replace(CLOCK, (_, dated, clock, fraction = "") => {
      date = dated?.trim() ?? date;
      const there = new Date(parsed(date, clock + fraction) + zone.offset).toISOString();
      const shown = there.slice(11, fraction ? 23 : 19);
      return dated || !isClear(there, date, zone) ? `${there.slice(0, 10)} ${shown}` : shown;
    });
  };

  // The texts that name the zone: behind a time, behind the time of a window, in the axis and in the last
  // lines of the page.
  const isAboutZone = (node) => {
    const text = node.data;
    const place = node.parentElement;
    return (
      text.includes(cluster.name) &&
      !place.closest("code, svg, .proof, .events, select") &&
      (/\d\d:\d\d:\d\d [A-Z]/.test(text) ||
        (text.startsWith(` ${cluster.name}`) && node.previousSibling?.matches?.("time, .time-link")) ||
        place.matches(".axis .name, #made-by"))
    );
  };
  const textsAboutZone = () => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = [];
    while (walker.nextNode()) {
      if (isAboutZone(walker.currentNode)) {
        found.push({ node: walker.currentNode, text: walker.currentNode.data });
      }
    }
    return found;
  };

  let others = null; // found when first needed, as a page has thousands of texts
  const read = () => ({
    texts: [{ node: period, text: period.data }, ...textsAboutZone()],
    titles: all(".lanes title").map((element) => ({ element, text: element.textContent })),
  });

  const show = (zone) => {
    others ??= read();
    Object.assign(page, { offset: zone.offset, zone: zone.name }); // haReport.local reads them
    haReport.zone = zone.name;
    const renamed = (text) => converted(text, zone).replace(cluster.name, zone.name);
    times.forEach((time) => (time.element.textContent = shownTime(time, zone)));
    others.texts.forEach(({ node, text }) => (node.data = renamed(text)));
    others.titles.forEach(({ element, text }) => (element.textContent = converted(text, zone)));
    const [day, ...more] = daysIn(zone);
    events?.setAttribute("data-day", more.length > 0 ? "several" : day); // its rows have the date only where it differs
    const detail = { convert: (text) => converted(text, zone) };
    document.dispatchEvent(new CustomEvent("ha-report:zone", { detail })); // also changes texts that the timeline draws
    haReport.timeline?.draw();
  };

  const asked = () => distinct.find(({ key }) => key === address.get("zone"));
  const labelOf = ({ key, name }) => (key === "reader" ? control.dataset.reader.replace("{zone}", name) : name);
  control.append(...distinct.map((zone) => new Option(labelOf(zone), zone.key)));
  if (distinct.length > 1 && first) {
    control.parentElement.hidden = false;
  }
  control.addEventListener("change", () => {
    address.set("zone", control.value === cluster.key ? null : control.value);
    show(distinct.find(({ key }) => key === control.value));
  });
  const follow = () => {
    const zone = asked() ?? cluster;
    if (zone.key !== control.value) {
      control.value = zone.key;
      show(zone);
    }
  };
  follow();
  addEventListener("hashchange", follow);
})();
