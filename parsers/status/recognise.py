"""Recognises text that contains output of crm_mon, `crm status`, `pcs status` or crm_simulate.

A fast search for typical words comes first.  Only texts that pass it are restored and checked line by line, which would
take too long for many small files.
"""

from collections.abc import Callable, Iterable
from functools import cache, lru_cache

from ha_report.cluster.model.return_codes import RC_OF_TEXT
from ha_report.common.literal_search import Match, text_finder
from ha_report.common.safe_regex import lazy_compile
from parsers.status.failed_actions import ENTRY_START
from parsers.status.fencing import is_entry
from parsers.status.pasted_lines import AGENT, has_control_characters, restore_lines
from parsers.status.sections import HEADINGS, StatusSection, section_of

# Lower-case substrings that indicate each kind of status line.  Two different kinds must occur.
_HINTS = {
    "dc": ("current dc: ",),
    "nodes": ("online: [", "offline: [", "online : [", "offline : ["),
    "node": (": online", ": offline", ": unclean", ": standby", ": pending", ": maintenance"),
    "updated": ("last updated: ", "stack: "),
    "set": ("resource group: ", "clone set: ", "master/slave set: ", "container: ", "container set: ", "bundle: ", "bundle set: "),
    "resource": ("(ocf:", "(lsb:", "(stonith:", "(systemd:", "(upstart:", "(service:", "(heartbeat:", "(nagios:"),
    "members": ("started: [", "stopped: [", "masters: [", "slaves: [", "promoted: [", "): ["),
    "counts": (
        "resource configured", "resources configured", "node configured", "nodes configured", "instance configured",
        "instances configured",
    ),
}  # fmt: skip
# Each of these is enough alone.
_STRONG_HINTS = (
    "(node=",
    "' (",
    " returned '",
    " could not be executed (",
    *(f" '{text}'" for text, rc in RC_OF_TEXT.items() if rc),
)
_HEADING = "heading"
_BEFORE_LOGGED_RESULT = ("): expected", "' but got")  # the controller's log quotes the same results


@cache
def _hint_finder() -> tuple[Callable[[str], Iterable[Match]], list[str | None]]:
    """Return the function that finds the hints, and the kind of each hint; None for a hint that is enough alone."""
    hints: list[tuple[str, str | None]] = [(hint, kind) for kind, texts in _HINTS.items() for hint in texts]
    hints += [(hint, None) for hint in _STRONG_HINTS]
    hints += [(f"{heading}{colon}", _HEADING) for heading in HEADINGS for colon in (":", " :")]
    return text_finder([hint for hint, _ in hints]), [kind for _, kind in hints]


def looks_like_status(text: str) -> bool:
    """Return whether the beginning of a file contains output that parsers.status.text can read."""
    return has_hints(text) and has_status_lines(text)


def has_hints(text: str) -> bool:
    """Say whether `text` may contain status output, by a fast search for typical words.

    It may if it has one of `_STRONG_HINTS`, a heading that ends its line, or two kinds of `_HINTS`.  A text
    with control characters always may, since colours inside words would hide the hints.
    """
    if has_control_characters(text):
        return True
    lower = text.replace("\u00a0", " ").replace("\t", " ").lower()
    find, kinds = _hint_finder()
    seen: set[str] = set()
    for hint, begin, end in find(lower):
        if lower.endswith(_BEFORE_LOGGED_RESULT, 0, begin):
            continue
        kind = kinds[hint]
        if kind is None or (kind == _HEADING and not lower[end : end + 200].partition("\n")[0].strip()):
            return True
        seen.update({kind} - {_HEADING})
    return len(seen) > 1


# A line that begins one of these sections is enough alone; of the other kinds of lines two are needed.
_STRONG_SECTIONS = (StatusSection.FAILED, StatusSection.HISTORY, StatusSection.ATTRIBUTES)
_LINE_KINDS = {
    "dc": lazy_compile(r"Current DC: \S"),
    "nodes": lazy_compile(r"(?:Online|OFFLINE|RemoteOnline|GuestOnline) ?: \["),
    "node": lazy_compile(
        r"(?:Node|RemoteNode|GuestNode) \S+(?: \([^()]*\))?: (?:online|OFFLINE|UNCLEAN|standby|pending|maintenance)"
    ),
    "updated": lazy_compile(r"(?:Last updated|Stack): \S"),
    "set": lazy_compile(r"Resource Group: \S|(?:Clone|Master/Slave) Set: \S|\w+ (?:container|bundle)(?: set)?: \S+ \["),
    "resource": lazy_compile(
        rf"\S+(?: \([0-9A-Fa-f.:]+\))?\s+\({AGENT}(?: ORPHANED)?\):?\s+(?:ORPHANED |FAILED |[A-Z][a-z]+)"
    ),
    "members": lazy_compile(r"(?:Started|Stopped|Masters|Slaves|Promoted|Unpromoted)[\w ()]*: \["),
    "counts": lazy_compile(r"\d+ (?:[Rr]esources?(?: instances?)?|[Nn]odes?) configured"),
}


@lru_cache(maxsize=64)  # called for the beginning of a file when it is recognised, and when it is read
def has_status_lines(text: str) -> bool:
    """Say whether `text` has a failed action, a heading that only a status has, or two kinds of status lines."""
    kinds: set[str] = set()
    for line in restore_lines(text.splitlines()):
        section = section_of(line.bare)
        if ENTRY_START.match(line.bare) or section in _STRONG_SECTIONS:
            return True
        if section:
            kinds.add("heading")
        if is_entry(line.bare):
            kinds.add("fencing")
        kinds.update(kind for kind, pattern in _LINE_KINDS.items() if pattern.match(line.bare))
        if len(kinds) > 1:
            return True
    return False
