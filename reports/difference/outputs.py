"""The differences between two bundles in a terminal, as Markdown, as JSON, and as a page in the style of a report.

No control character of a log reaches the terminal, and no pipe or line break ends a table cell early.
"""

import json
from collections.abc import Iterator

from ha_report.common.translation import Phrase
from reports.difference.changes import CHANGED, GONE, NEW, ChangedValue, ClusterDiff, DiffSection
from reports.markdown.escaping import code, code_in_cell, escaped, row
from reports.terminal.style import Terminal
from reports.text.control_characters import encodable
from reports.text.language import ENGLISH, Language
lazy from reports.html.environment import environment, render_page

LABELS = {
    NEW: Phrase("new"),
    GONE: Phrase("gone"),
    CHANGED: Phrase("changed"),
    "worse": Phrase("worse"),
    "better": Phrase("better"),
}
SIGNS = {NEW: "+", GONE: "-", CHANGED: "~"}
COLOURS = {"worse": "31", "better": "32"}
STYLES = ("page.css", "cards.css", "tables.css", "difference.css", "print.css")


def lines(difference: ClusterDiff, terminal: Terminal) -> Iterator[str]:
    """Yield the lines to print."""
    say = terminal.say
    yield from wrapped(difference.headline, "", terminal)
    if difference.headline != difference.sentence:
        yield from wrapped(difference.sentence, "", terminal)
    yield ""
    for title, side in ((say("before"), difference.before), (say("after"), difference.after)):
        yield from wrapped(f"{title:<7} {side.source} ({say.text(side.window)})", "  ", terminal)
    for note in difference.notes:
        yield from wrapped(note, "  ! ", terminal)
    for part in difference.parts:
        yield ""
        title = say.text(part.title)
        yield f"\x1b[1m{title}\x1b[0m" if terminal.colour else title
        for change in part.changes:
            yield from change_lines(change, part.direction(change), terminal)
    if difference.common_findings:
        yield ""
        for title in (say("Still found:"), *difference.common_findings):
            yield from wrapped(title, "  ", terminal)


def change_lines(change: ChangedValue, direction: str | None, terminal: Terminal) -> Iterator[str]:
    """Yield the lines of one change, coloured by its direction."""
    for line in wrapped(sentence_of(change, terminal.say), f"  {SIGNS[change.kind]} ", terminal):
        yield f"\x1b[{COLOURS[direction]}m{line}\x1b[0m" if terminal.colour and direction else line


def sentence_of(change: ChangedValue, say: Language = ENGLISH) -> str:
    """Return "r_ip parameter nic: eth0 -> eth1"."""
    values = " -> ".join(say.text(value) for value in (change.before, change.after) if value is not None)
    return f"{say.text(change.subject)} {say.text(change.name)}: {values}"


def wrapped(text: str, prefix: str, terminal: Terminal) -> list[str]:
    """Return lines that fit the terminal, without control characters."""
    return terminal.wrapped(text, prefix, " " * len(prefix) + "  ")


def markdown(difference: ClusterDiff, say: Language = ENGLISH) -> str:
    """Return the differences as Markdown, to paste into a bug tracker."""
    output = [f"## {escaped(say.text(difference.headline))}", ""]
    if difference.headline != difference.sentence:
        output += [escaped(say.text(difference.sentence)), ""]
    for title, side in ((say("Before"), difference.before), (say("After"), difference.after)):
        output.append(f"- {title}: {code(side.source)}, {escaped(say.text(side.window))}")
    output += [f"- {escaped(say.text(note))}" for note in difference.notes]
    header = f"| | {say('subject')} | {say('what')} | {say('before')} | {say('after')} |"
    for part in difference.parts:
        output += ["", f"### {say.text(part.title)}", "", header, "|---|---|---|---|---|"]
        output += [change_row(change, part.direction(change), say) for change in part.changes]
    if difference.common_findings:
        output += ["", f"### {say('Still found')}", ""]
        output += [f"- {escaped(say.text(title))}" for title in difference.common_findings]
    return encodable("\n".join(output) + "\n")


def change_row(change: ChangedValue, direction: str | None, say: Language = ENGLISH) -> str:
    """Return a change as a row of a table."""
    sign = f"{SIGNS[change.kind]} {say.text(LABELS[direction])}" if direction else SIGNS[change.kind]
    values = (code_in_cell(say.text(value or "")) for value in (change.before, change.after))
    return row((sign, code_in_cell(say.text(change.subject)), escaped(say.text(change.name)), *values))


def change_entry(part: DiffSection, change: ChangedValue) -> dict[str, str | None]:
    """Return the JSON object for a change."""
    return {"kind": change.kind, **change._asdict(), "direction": part.direction(change)}


def as_json(difference: ClusterDiff) -> str:
    """Return the differences as JSON."""
    document = {
        "schema": "ha-report-diff/1",
        "generator": {"name": "ha-report", "version": difference.version},
        "before": difference.before._asdict(),
        "after": difference.after._asdict(),
        "headline": difference.headline,
        "parts": [
            {"title": part.title, "changes": [change_entry(part, change) for change in part.changes]}
            for part in difference.parts
        ],
        "still_found": list(difference.common_findings),
    }
    return json.dumps(document, ensure_ascii=True, indent=1) + "\n"


def render(difference: ClusterDiff, say: Language = ENGLISH) -> str:
    """Return the differences as one self-contained page."""
    template = environment(say=say).get_template("difference.html.j2")
    return render_page(template, STYLES, difference=difference, signs=SIGNS, labels=LABELS)
