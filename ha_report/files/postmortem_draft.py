"""Tells a draft of postmortem.md from one that somebody has edited, and saves the latter.

A draft ends with a checksum of its text, which travels with the file wherever the report is copied.
"""

import hashlib
import os
import re
from itertools import count
from pathlib import Path

from ha_report.errors import UserError
from ha_report.files.destination import atomic_file

POSTMORTEM = "postmortem.md"
_MARK = rb"\n<!-- Once you have edited this draft \((\w+)\), ha-report [a-z ]+\. -->\n\Z"


def marked_as_draft(text: str) -> str:
    """Return the postmortem `text` with its checksum."""
    return f"{text}\n<!-- Once you have edited this draft ({_checksum(text.encode())}), ha-report keeps it. -->\n"


def is_edited(postmortem: Path) -> bool:
    """Return whether the file `postmortem` exists, and is not provably a mere draft."""
    if not postmortem.is_file():
        return False
    content = postmortem.read_bytes()
    mark = re.search(_MARK, content)
    return not mark or mark[1].decode() != _checksum(content[: mark.start()])


def copy_beside(postmortem: Path, dest: Path) -> str:
    """Copy `postmortem` to a new file next to the directory `dest`, and return a message that says where.

    The copy is outside `dest`, since the next report there may be anonymized and passed on.
    """
    named = dest if dest.name not in ("", "..") else dest.resolve()
    places = (named.with_name(f"{named.name}.postmortem-{number}.md") for number in count(1))
    place = next(path for path in places if not os.path.lexists(path))
    try:
        with atomic_file(place) as file:
            file.write(postmortem.read_bytes())
    except OSError as error:
        raise UserError(
            f"{postmortem} may have been edited, and could not be saved as {place}: {error.strerror}.\n"
            "Move it away, or choose another directory."
        ) from error
    return f"{postmortem} may have been edited, so it was saved as {place}."


def _checksum(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:12]
