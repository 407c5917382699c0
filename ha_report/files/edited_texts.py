"""Tells a text as ha-report wrote it from one that somebody has edited, and saves the latter before it is replaced.

A draft of postmortem.md ends with its own checksum.  The texts that people paste whole have theirs at the end of a file
that was written with them: report.md in the page, and the text of `share` in the map.
"""

import hashlib
import os
import re
from collections.abc import Iterator
from itertools import count
from pathlib import Path

from ha_report.errors import UserError
from ha_report.files.destination import atomic_file

POSTMORTEM, TICKET = "postmortem.md", "report.md"
_MARK = rb"\n<!-- Once you have edited this draft \((\w+)\), ha-report [a-z ]+\. -->\n\Z"
_RECORD_END_BYTES = 200


def checksum(content: bytes) -> str:
    """Return the checksum by which an unedited text is recognised."""
    return hashlib.sha256(content).hexdigest()[:12]


def marked_as_draft(text: str) -> str:
    """Return the postmortem `text` with its checksum."""
    return f"{text}\n<!-- Once you have edited this draft ({checksum(text.encode())}), ha-report keeps it. -->\n"


def with_ticket_checksum(page: str, ticket: str) -> str:
    """Return the page with the checksum of report.md."""
    before, end_tag, after = page.rpartition("</html>")
    return f"{before}<!-- {TICKET}: {checksum(ticket.encode())} -->\n{end_tag}{after}"


def is_edited(postmortem: Path) -> bool:
    """Return whether the file `postmortem` exists, and is not provably a mere draft."""
    if not postmortem.is_file():
        return False
    content = postmortem.read_bytes()
    mark = re.search(_MARK, content)
    return not mark or mark[1].decode() != checksum(content[: mark.start()])


def differs_from_record(text: Path, record: Path) -> bool:
    """Return whether the file `text` exists, and the end of the file `record` lacks its checksum."""
    if not text.is_file():
        return False
    try:
        with record.open("rb") as file:
            file.seek(max(0, record.stat().st_size - _RECORD_END_BYTES))
            return checksum(text.read_bytes()).encode() not in file.read()
    except OSError:
        return True


def edited_texts_in(report: Path) -> Iterator[Path]:
    """Yield the texts in the directory of a report that may have been edited."""
    if is_edited(report / POSTMORTEM):
        yield report / POSTMORTEM
    if differs_from_record(report / TICKET, report / "index.html"):
        yield report / TICKET


def copy_beside(text: Path, dest: Path, label: str | None = None) -> str:
    """Copy the file `text` to DEST.LABEL-N with its suffix, and return a message that says so; `label` defaults to its stem.

    The copy is outside a directory `dest`, since the next report there may be anonymized and passed on.
    """
    named = dest if dest.name not in ("", "..") else dest.resolve()
    places = (named.with_name(f"{named.name}.{label or text.stem}-{number}{text.suffix}") for number in count(1))
    place = next(path for path in places if not os.path.lexists(path))
    try:
        with atomic_file(place) as file:
            file.write(text.read_bytes())
    except OSError as error:
        raise UserError(
            f"{text} may have been edited, and could not be saved as {place}: {error.strerror}.\n"
            "Move it away, or choose another name."
        ) from error
    return f"{text} may have been edited, so it was saved as {place}."
