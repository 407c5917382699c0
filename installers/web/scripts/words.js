// The settings of the build, and the page's own texts in the chosen language.
"use strict";

window.haReport = { settings: JSON.parse(document.getElementById("settings").textContent) };

(() => {
  const { words, limitGB } = haReport.settings;

  // Gives an element a text of words.j2, which follows later changes of the language.
  haReport.say = (element, key) => {
    element.dataset.text = key;
    element.textContent = words[document.documentElement.lang][key].replace("{limit}", limitGB);
  };

  haReport.translate = (language) => {
    document.documentElement.lang = language;
    document.querySelectorAll("[data-text]").forEach((element) => haReport.say(element, element.dataset.text));
  };
})();
