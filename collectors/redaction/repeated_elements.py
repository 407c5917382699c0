"""Drops what a CIB has in common with earlier ones: each input of the scheduler repeats nearly all of the one before."""

import re
from xml.parsers import expat

from ha_report.common.safe_regex import lazy_compile

# Such an element holds both a secret and whatever marks it as one.
_START_TAG = lazy_compile(
    rb'<(configuration|constraints|primitive|node_state|transient_attributes|lrm_resource)(?: [\w-]+="[^"<]*")*>'
)
_HISTORY_END = b"</lrm_resource>"
_MAX_REMEMBERED_BYTES = 16 << 20
_SCHEDULER_INPUT = lazy_compile(r"pe-(?:input|warn|error)-\d+(?:\.\w+)?")


def is_scheduler_input(file: str) -> bool:
    """Say whether the path `file` has the name of a scheduler input."""
    return _SCHEDULER_INPUT.fullmatch(file.rpartition("/")[2]) is not None


class RepeatedElements:
    """Remembers the resources of CIBs and their histories, byte for byte."""

    def __init__(self) -> None:
        self._seen: set[bytes] = set()
        self._size = 0

    def without_repeats(self, whole: bytes) -> bytes:
        """Return a CIB without the elements that were returned before.  A damaged one, or any other text, stays whole."""
        if not whole.startswith(b"<cib ") or b"<!" in whole or b"<?" in whole:  # else each "<" begins a tag
            return whole
        text = self._without_following_histories(whole)
        parts, new_elements, kept_from, position = [], [], 0, 0
        while start := _START_TAG.search(text, position):
            position, end = start.end(), _end_of(start, text)
            if end is None:
                return whole
            element = text[start.start() : end]
            if element in self._seen:
                parts.append(text[kept_from : start.start()])
                kept_from = position = end
            else:
                new_elements.append(element)
        parts.append(text[kept_from:])
        if not _is_well_formed(b"<repeat/>".join(parts)):
            return whole
        self._remember(new_elements)
        rest = b"".join(parts)
        # A reference may give a secret name to a value elsewhere in the configuration, and either may be the repeated one.
        is_configuration_repeated = b"<configuration" in text and b"<configuration" not in rest
        return whole if b"id-ref" in (rest if is_configuration_repeated else whole) else rest

    def _without_following_histories(self, text: bytes) -> bytes:
        """Drop from `text` the repeated histories that follow another.  They are most of a CIB, and need no search."""
        first, *others = text.split(_HISTORY_END)
        new = [history for history in others[:-1] if history.lstrip() + _HISTORY_END not in self._seen]
        return _HISTORY_END.join([first, *new, *others[-1:]])

    def _remember(self, elements: list[bytes]) -> None:
        size = sum(map(len, elements))
        if self._size + size > _MAX_REMEMBERED_BYTES:  # those of long ago do not come back
            self._seen, self._size = set(), 0
        self._seen.update(elements)
        self._size += size


def _end_of(start: re.Match[bytes], text: bytes) -> int | None:
    """Return where the element that begins with the tag `start` ends in `text`; None if not before the next of its kind."""
    inner = text.find(b"<" + start[1], start.end())
    closing_tag = b"</%b>" % start[1]
    closing = text.find(closing_tag, start.end(), inner if inner >= 0 else None)
    return closing + len(closing_tag) if closing >= 0 else None


def _is_well_formed(text: bytes) -> bool:
    try:
        expat.ParserCreate().Parse(text, True)
    except expat.ExpatError:
        return False
    return True
