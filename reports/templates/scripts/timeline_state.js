// What the lanes show of the cluster at one moment, as a card for each node.
"use strict";

(() => {
  const { made, timeline } = haReport;
  if (!timeline) {
    return;
  }
  const { tracks, whole, words } = timeline;
  const UP = ["online", "starting"];
  const IN_DOUBT = ["lost", "unclean"]; // what such a node still runs is not known
  const NOWHERE = ["down", "unsure", "planned", "disabled", "removed"];

  const nameOf = (lane) => lane.querySelector(":scope > .name .text").textContent;
  const stateOf = ({ group }) => group.classList[1];
  const lanes = tracks.map(({ track, bars }) => ({ lane: track.parentElement, bars }));
  const ofKind = (...kinds) => lanes.filter(({ lane }) => kinds.some((kind) => lane.classList.contains(`of-${kind}`)));
  const nodes = ofKind("node").map(({ lane, bars }) => ({ name: nameOf(lane), bars }));
  const resources = ofKind("resource", "instance").map(({ lane, bars }) => ({
    // The lanes of a clone with one resource have the names of nodes.
    name: nameOf(lane.classList.contains("of-instance") ? lane.parentElement.closest(".lane") : lane),
    bars,
  }));

  // A link has its time to the millisecond, and a bar to the microsecond: at a change, the new state counts.
  const at = (bars, t) =>
    bars.filter((bar) => bar.a < t + 1 && (t + 1 <= bar.b || bar.b === whole) && stateOf(bar) !== "silent");

  // Returns the state of each node, what runs on it, and the resources that run nowhere.
  const stateAt = (t) => {
    const states = new Map(nodes.map(({ name, bars }) => [name, at(bars, t)[0]]));
    const running = new Map(nodes.map(({ name }) => [name, []]));
    const nowhere = [];
    for (const { name, bars } of resources) {
      for (const bar of at(bars, t)) {
        const state = stateOf(bar);
        if (bar.node && !running.has(bar.node)) {
          running.set(bar.node, []); // a node whose own state is not known has no lane
        }
        running.get(bar.node)?.push({ name, state });
        if (NOWHERE.includes(state)) {
          nowhere.push(name);
        }
      }
    }
    return { states, running, nowhere };
  };

  const chip = ({ name, state }) => {
    const note = { promoted: "Promoted", unpromoted: "Unpromoted", possibly: "?", maybe: "?" }[state];
    return made("li", state === "possibly" ? "chip bad" : "chip", name, ...(note ? [" ", made("i", "", note)] : []));
  };

  const cards = document.getElementById("moment-cards");

  const cardOf = (name, { states, running }) => {
    const bar = states.get(name);
    const tone = !bar ? "soft" : UP.includes(stateOf(bar)) ? "good" : "warn";
    const chips = running.get(name) ?? [];
    const idle = !bar || IN_DOUBT.includes(stateOf(bar)) ? "doubt" : "idle";
    return made(
      "div",
      "node",
      made("p", "", made("b", "", name), " ", made("span", `state ${tone}`, bar ? bar.text : words("unknown", {}))),
      chips.length > 0 ? made("ul", "chips", ...chips.map(chip)) : made("p", "soft", words(idle, {})),
    );
  };

  // Shows the nodes as they were at a moment; null hides them.
  const showCards = (t, time) => {
    const state = t === null ? null : stateAt(t);
    cards.hidden = state === null;
    cards.setAttribute("aria-label", words("cluster", { time }));
    cards.replaceChildren(...(state ? [...state.running.keys()].map((name) => cardOf(name, state)) : []));
  };

  const summary = ({ states, nowhere }, time) => {
    const away = [...states]
      .filter(([, bar]) => bar && !UP.includes(stateOf(bar)))
      .map(([name, bar]) => `${name}: ${bar.text}`);
    const down = nowhere.length > 0 ? [words("nowhere", { resources: nowhere.join(", ") })] : [];
    return [words("moment", { time }), ...away, ...down].join(" · ");
  };

  Object.assign(timeline, { showCards, summaryAt: (t, time) => summary(stateAt(t), time) });
})();
