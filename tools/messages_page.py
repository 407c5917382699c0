"""Writes docs/reference/messages.md from the rows of ha_report/knowledge/data/events: `make docs`."""
# ruff: noqa: INP001 - a script, no package

import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from ha_report.knowledge.index import event_files, events_in
from ha_report.knowledge.model import Pattern
from ha_report.knowledge.toml_files import read_data_file

PAGE = Path(__file__).resolve().parents[1] / "docs/reference/messages.md"
HEAD = """# Messages

The log messages that ha-report understands, by version of each program. An example is a line of a real log, or is made from the
program's format string. `make docs` writes this page from `ha_report/knowledge/data/events/`: change the rows there, not this page. Errors that
match no row are kept as well, and shown as unexplained. A version is Pacemaker's, unless another program is named.
"""
# At least one version for each wording of the messages.
VERSIONS = ("1.0.12", "1.1.7", "1.1.12", "1.1.16", "1.1.24", "2.0.5", "2.1.5", "3.0.2")
_RANGE = re.compile(r"(?P<first>\d[\d.]*)(?: (?:- (?P<last>\d[\d.]*)|(?P<open>and later)))?(?:,|$)")
_WHOLE = 1000  # "1.1" as an end means all of 1.1


def files() -> Iterator[tuple[str, tuple[Pattern, ...]]]:
    """Yield the topic of each file, and its rows."""
    for name in event_files():
        yield read_data_file(name)["topic"], tuple(Pattern(**row) for row in events_in(name))


def program_of(row: Pattern) -> str:
    """Return the program whose versions `era` counts: Pacemaker, where it begins with a number."""
    name = re.match(r"[^\d,(]*", row.era)
    return (name[0] if name else "").partition(" up to")[0].strip() or "Pacemaker"


def covers(row: Pattern, version: str) -> bool:
    """Say whether a row of Pacemaker is for `version`."""
    found = _RANGE.match(row.era)
    if found is None:
        return False
    first, last = found["first"], found["last"] or found["first"]
    asked = _numbers(version, 0)
    return _numbers(first, 0) <= asked and (bool(found["open"]) or asked <= _numbers(last, _WHOLE))


def _numbers(version: str, missing: int) -> tuple[int, ...]:
    parts = [int(part) for part in version.split(".")]
    return tuple((parts + [missing] * 3)[:3])


def page() -> str:
    """Return the text of docs/reference/messages.md."""
    topics = list(files())
    return "\n".join([HEAD, *_by_version([row for _, rows in topics for row in rows]), *_by_topic(topics)])


def _by_version(rows: list[Pattern]) -> Iterator[str]:
    """Yield the table of the kinds that Pacemaker's daemons write, grouped by the versions that have them."""
    ours = [row for row in rows if program_of(row) == "Pacemaker"]
    kinds_by_versions = defaultdict(list)
    for kind in sorted({row.kind for row in ours}):
        of_kind = [row for row in ours if row.kind == kind]
        versions = tuple(version for version in VERSIONS if any(covers(row, version) for row in of_kind))
        kinds_by_versions[versions].append(kind)
    yield "## By version of Pacemaker\n\n| known in | kinds |\n|---|---|"
    for versions in sorted(kinds_by_versions, key=len, reverse=True):
        yield f"| {', '.join(versions) or 'other versions'} | {', '.join(kinds_by_versions[versions])} |"
    yield ""


def _by_topic(topics: list[tuple[str, tuple[Pattern, ...]]]) -> Iterator[str]:
    """Yield a table of rows for each topic, with an example each."""
    for topic, rows in topics:
        yield f"## {topic.rstrip('.')}\n\n| kind | versions | example |\n|---|---|---|"
        for row in rows:
            yield f"| {row.kind} | {row.era} | {_code(row.example)} |"
        yield ""


def _code(text: str) -> str:
    return "`" + " ".join(text.split()).replace("|", r"\|") + "`"


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
