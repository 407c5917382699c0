// Shows the times of the page, and of the texts that it gives out, in the zone of the cluster, in UTC or in the
// reader's zone. Quoted lines and commands stay as they are.
"use strict";

(() => {
  const control = document.getElementById("zone");
  const events = document.getElementById("events-table");
  const page = document.body.dataset;
  const { address, all, offsetAt } = haReport;
  const MINUTE = 60_000;
  const CLOCK = /(?<![\w:.-])(\d{4}-\d\d-\d\d )?(\d\d:\d\d:\d\d)(\.\d{3})?(?![\w:])/g;

  // The texts that leave the page are in templates, and have their times marked like the rest.
  const everywhere = (selector) =>
    [document, ...all("template").map(({ content }) => content)].flatMap((root) => all(selector, root));
  const instantOf = (element) => Date.parse(element.dateTime ?? element.dataset.datetime);
  const ends = all("#period time").map(instantOf);

  // Zones: only the cluster's may have several offsets. The name of each shows them.

  const nameOf = (offset) => {
    const clock = new Date(Math.abs(offset)).toISOString().slice(11, 16);
    return offset ? `UTC${offset < 0 ? "-" : "+"}${clock}` : "UTC";
  };
  const cluster = { key: "cluster", ...haReport.offsets, name: page.zone };
  const reader = -new Date(ends.at(-1) ?? Date.now()).getTimezoneOffset() * MINUTE;
  const zoneAt = (offset) => ({
    key: offset ? nameOf(offset).slice(3) : "utc",
    offset,
    earlier: [],
    name: nameOf(offset),
  });

  // The address names the offset, so that a colleague in another zone reads the same times.
  const offsetIn = (key) => {
    const named = { utc: 0, reader }[key];
    return /^[+-]\d\d:\d\d$/.test(key) ? -Date.parse(`1970-01-01T00:00${key}`) : named;
  };
  const zoneOf = (key) => {
    const offset = offsetIn(key);
    const isOther = Number.isFinite(offset) && (offset !== cluster.offset || cluster.earlier.length > 0);
    return isOther && !control.disabled ? zoneAt(offset) : cluster; // times of an unknown zone cannot be converted
  };

  // Times in texts

  const isoIn = (zone, ms) => new Date(ms + offsetAt(ms, zone)).toISOString();
  const dateIn = (zone, ms) => isoIn(zone, ms).slice(0, 10);
  const parsed = (date, clock) => {
    const wall = Date.parse(`${date}T${clock}Z`);
    return wall - (cluster.earlier.find(([end, offset]) => wall - offset < end)?.[1] ?? cluster.offset);
  };
  const firstDay = dateIn(cluster, ends[0] ?? 0); // that of times without a date, if there is only one
  const daysIn = (zone) => new Set(ends.map((end) => dateIn(zone, end)));

  // A time gets a date where its day is not clear.
  const isClear = (there, date, zone) => {
    const days = daysIn(zone);
    return days.size === 1 ? days.has(there.slice(0, 10)) : there.startsWith(date);
  };

  // Texts are such as "03:12", "11-23 03:12", "03:12:04.900" and "2026-11-23 03:12:04".
  const shownTime = ({ text, at }, zone) => {
    const there = isoIn(zone, at).replace("T", " ");
    const words = text.split(/\s+/);
    const clock = words.at(-1).length;
    const before = words.join(" ").length - clock || (isClear(there, dateIn(cluster, at), zone) ? 0 : 11);
    return there.slice(11 - before, 11 + clock);
  };

  // An axis has room only for a short date, at the first label of each day; reports/timeline/layout.py does the same.
  const shownTick = ({ element, text, at }, zone) => {
    const clock = text.split(" ").at(-1).length;
    const there = isoIn(zone, at).replace("T", " ");
    const before = element.previousElementSibling;
    const beginsDay = daysIn(zone).size > 1 && !(before && there.startsWith(dateIn(zone, instantOf(before))));
    return there.slice(beginsDay && clock === "00:00".length ? 5 : 11, 11 + clock);
  };

  // For the texts of the timeline. A time without a date is of the day before it in the text, or of the first day.
  const converted = (text, zone) => {
    let date = firstDay;
    return text.replace(CLOCK, (_, dated, clock, fraction = "") => {
      date = dated?.trim() ?? date;
      const there = isoIn(zone, parsed(date, clock + fraction));
      const shown = there.slice(11, fraction ? 23 : 19);
      return dated || !isClear(there, date, zone) ? `${there.slice(0, 10)} ${shown}` : shown;
    });
  };

  const withText = (element) => ({ element, text: element.textContent });
  let written = null; // as the page came; read when first needed, as a page has thousands of times

  const show = (zone) => {
    written ??= {
      times: everywhere("time[datetime], text[data-datetime]").map((it) => ({ ...withText(it), at: instantOf(it) })),
      names: everywhere(".zone").map(withText),
      titles: all(".lanes title").map(withText),
    };
    const rewrite = (texts, inZone) =>
      texts.forEach((it) => (it.element.textContent = zone === cluster ? it.text : inZone(it)));
    rewrite(written.times, (time) => (time.element.matches(".tick") ? shownTick : shownTime)(time, zone));
    rewrite(written.names, () => zone.name);
    rewrite(written.titles, ({ text }) => converted(text, zone));
    Object.assign(page, { offset: zone.offset, zone: zone.name });
    Object.assign(haReport, { offsets: zone, zone: zone.name });
    const [day, ...more] = daysIn(zone);
    events?.setAttribute("data-day", more.length > 0 ? "several" : day); // its rows have the date only where it differs
    const detail = { convert: (text) => converted(text, zone) };
    document.dispatchEvent(new CustomEvent("ha-report:zone", { detail })); // also changes texts that the timeline draws
    haReport.timeline?.draw();
  };

  const offer = ({ key, name, offset }) => {
    if (![...control.options].some(({ value }) => value === key)) {
      const isReaders = offset === reader && offset !== 0 && key !== cluster.key;
      control.append(new Option(isReaders ? control.dataset.reader.replace("{zone}", name) : name, key));
    }
    control.parentElement.hidden = control.length < 2 || ends.length === 0;
  };
  [cluster, zoneOf("utc"), zoneOf("reader")].forEach(offer);
  control.addEventListener("change", () => address.go({ zone: control.value }));

  let shown = cluster;
  address.draws(() => {
    const zone = zoneOf(address.get("zone"));
    offer(zone);
    control.value = zone.key;
    if (zone.key !== shown.key) {
      shown = zone;
      show(zone);
    }
  });
})();
