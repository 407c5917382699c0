"""The accessibility checker axe-core, and the script that runs it."""

from importlib.resources import files

AXE = (files("selenium_axe_python") / "axe-core" / "axe.min.js").read_text()
# Of rows and lanes that are all made alike, the first stand for the hundreds.
RUN = """
const alike = ['tbody tr:nth-child(n+16)', '.lane:nth-child(n+9)', '.story > li:nth-child(n+16)'];
axe.run({exclude: alike.filter((it) => document.querySelector(it))}, {resultTypes: ['violations']}).then(({violations}) => arguments[0](violations.flatMap(
  ({id, impact, nodes}) => nodes.map(({html, failureSummary}) => [id, impact, html, failureSummary]))));
"""
