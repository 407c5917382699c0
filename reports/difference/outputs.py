"""The differences between two bundles in a terminal, as Markdown, as JSON, and as a page in the style of a report.

No control character of a log reaches the terminal, and no pipe or line break ends a table cell early.
"""

import json
import textwrap
from collections.abc import Iterator

from reports.difference.changes import CHANGED, GONE, NEW, ChangedValue, ClusterDiff, DiffSection
from reports.markdown.escaping import code, code_in_cell, escaped, row
from reports.text.control_characters import encodable, one_line
lazy from reports.html.environment import environment, render_page

WIDTH = 80
SIGNS = {NEW: "+", GONE: "-", CHANGED: "~"}
COLOURS = {"worse": "31", "better": "32"}
STYLES = ("page.css", "cards.css", "tables.css", "difference.css", "print.css")


def lines(difference: ClusterDiff, *, colour: bool) -> Iterator[str]:
    """Yield the lines to print."""
    yield from wrapped(difference.headline, "")
    if difference.headline != difference.sentence:
        yield from wrapped(difference.sentence, "")
    yield ""
    for title, side in (("before", difference.before), ("after", difference.after)):
        yield from wrapped(f"{title:<7} {side.source} ({side.window})", "  ")
    for note in difference.notes:
        yield from wrapped(note, "  ! ")
    for part in difference.parts:
        yield ""
        yield f"\x1b[1m{part.title}\x1b[0m" if colour else part.title
        for change in part.changes:
            direction = part.direction(change)
            change_colour = COLOURS.get(direction) if colour and direction else None
            yield from change_lines(change, change_colour)
    if difference.common_findings:
        yield ""
        yield from (line for title in ("Still found:", *difference.common_findings) for line in wrapped(title, "  "))


def change_lines(change: ChangedValue, colour: str | None) -> Iterator[str]:
    """Yield the lines of one change; `colour` is an ANSI colour code."""
    for line in wrapped(sentence_of(change), f"  {SIGNS[change.kind]} "):
        yield f"\x1b[{colour}m{line}\x1b[0m" if colour else line


def sentence_of(change: ChangedValue) -> str:
    """Return "r_ip parameter nic: eth0 -> eth1"."""
    values = " -> ".join(value for value in (change.before, change.after) if value is not None)
    return f"{change.subject} {change.name}: {values}"


def wrapped(text: str, prefix: str) -> list[str]:
    """Return lines of at most WIDTH columns, without control characters."""
    return textwrap.wrap(one_line(text), WIDTH, initial_indent=prefix, subsequent_indent=" " * len(prefix) + "  ")


def markdown(difference: ClusterDiff) -> str:
    """Return the differences as Markdown, to paste into a bug tracker."""
    output = [f"## {escaped(difference.headline)}", ""]
    if difference.headline != difference.sentence:
        output += [escaped(difference.sentence), ""]
    for title, side in (("Before", difference.before), ("After", difference.after)):
        output.append(f"- {title}: {code(side.source)}, {escaped(side.window)}")
    output += [f"- {escaped(note)}" for note in difference.notes]
    for part in difference.parts:
        output += ["", f"### {part.title}", "", "| | subject | what | before | after |", "|---|---|---|---|---|"]
        output += [change_row(change, part.direction(change)) for change in part.changes]
    if difference.common_findings:
        output += ["", "### Still found", "", *(f"- {escaped(title)}" for title in difference.common_findings)]
    return encodable("\n".join(output) + "\n")


def change_row(change: ChangedValue, direction: str | None) -> str:
    """Return a change as a row of a table."""
    sign = f"{SIGNS[change.kind]} {direction}" if direction else SIGNS[change.kind]
    values = (code_in_cell(value or "") for value in (change.before, change.after))
    return row((sign, code_in_cell(change.subject), escaped(change.name), *values))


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


def render(difference: ClusterDiff) -> str:
    """Return the differences as one self-contained page."""
    return render_page(environment().get_template("difference.html.j2"), STYLES, difference=difference, signs=SIGNS)
