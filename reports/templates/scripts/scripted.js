// Runs before the body is read, so that the browser lays out only the first view.
"use strict";

document.documentElement.classList.add("scripted");
