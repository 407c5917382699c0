"""Replaces the free-text descriptions in a cluster's configuration, which often name customers and owners.

Equal descriptions get equal pseudonyms, so a change of one is still a change.
"""

import html
import re
from collections.abc import Container
from dataclasses import dataclass, field
from itertools import islice, product

from collectors.redaction.common_words import is_common
from ha_report.common.safe_regex import lazy_compile

_QUOTED = rb"""(?:"((?:\\"(?![\s/>])|[^"\n]){1,4000})"|'([^'\n]{1,4000})')"""
# In the syntax of a shell, an escaped quote may also stand before a space.
_SHELL_QUOTED = rb"""(?:"((?:\\.|[^"\\\n]){1,4000})"(?!\S)|""" + _QUOTED + rb")"
_ELEMENTS = rb"primitive|template|group|clone|master|bundle|op|node|alert|recipient|acl_\w+|rsc_\w+|resource"
_IN_TAG = rb"""(?:[^<>"'\n]|"[^"\n]{0,4000}"|'[^'\n]{0,4000}'){0,400}?"""
_NAMED = rb""" name=["']description["']"""
# Places where any text is a description: in the CIB, in its logged changes, and in the output of pcs and the crm shell.
_CERTAIN = tuple(
    lazy_compile(pattern, re.MULTILINE)
    for pattern in (
        rb"<(?:" + _ELEMENTS + rb")(?= )" + _IN_TAG + rb" description=" + _QUOTED,
        rb"<nvpair(?=" + _IN_TAG + _NAMED + rb")" + _IN_TAG + rb" value=" + _QUOTED,
        rb"/cib/configuration/[^\n]{0,1000}?(?:@description|-description'\]: +@value)=([^\n]{1,4000}?)(?=, @[\w-]+=|\r?$)",
        rb"^(?:[ \t]{1,16}(?:meta [^\n]{0,400}?)?|(?:" + _ELEMENTS + rb") [^\n]{0,400}? )description=" + _SHELL_QUOTED,
    )
)
# Places that other programs' texts share, or where nothing marks the end.  Only a known description is replaced there.
_POSSIBLE = lazy_compile(rb"""\b(?:description=["']?|Description: )""")
# A status has the description of a resource after its state, and that of a group, clone or bundle after its name.
_STATUS_ROW = lazy_compile(
    rb"(?:\((?:ocf|lsb|systemd|service|stonith|heartbeat|upstart|nagios):[^\s()]{1,200}\):(?:\s|#011){1,16}[^\s(]{0,40}"
    rb"|(?:Resource Group|Clone Set|Container bundle(?: set)?): [^\s:]{1,200})(?P<rest>[^\r\n]{1,4000})"
)
_START_IN_ROW = lazy_compile(rb" \(?")
_END_IN_ROW = lazy_compile(rb"\)(?=[ :<]|\Z)|(?<! )(?= *(?:</|\Z))|\Z")
_FLAGS = (b"promotable", b"unique")  # of a row, apart from those that are common words
_MAX_PLACES = 16  # at which a description may start or end in a row
_END = lazy_compile(rb"""["'\s]|\Z""")
_PSEUDONYM = lazy_compile(rb"description\d+")
_MAX_LINE_BYTES = 4000


def descriptions_in(text: bytes) -> list[bytes]:
    """Return the texts that are certain to be descriptions."""
    if b"description" not in text:
        return []
    return [match[match.lastindex or 0] for pattern in _CERTAIN for match in pattern.finditer(text)]


@dataclass
class Descriptions:
    """The descriptions of one bundle."""

    _pseudonyms: dict[bytes, bytes] = field(default_factory=dict)

    @property
    def count(self) -> int:
        """How many have a pseudonym."""
        return len(self._pseudonyms)

    def copy(self) -> Descriptions:
        """Return the same descriptions, to which further ones are added separately."""
        return Descriptions(dict(self._pseudonyms))

    def pseudonym_of(self, description: bytes) -> bytes:
        """Return the pseudonym of a description, however it is escaped."""
        if _PSEUDONYM.fullmatch(description):
            return description
        plain = html.unescape(description.decode("utf-8", "replace")).replace('\\"', '"').encode()
        return self._pseudonyms.setdefault(plain, b"description%d" % (len(self._pseudonyms) + 1))

    def replaced(self, text: bytes, nodes: Container[bytes]) -> bytes:
        """Return the text with a pseudonym for each description.  In a status, one of `nodes` is no description."""
        if self._pseudonyms:
            text = _STATUS_ROW.sub(lambda row: self._row_with_pseudonym(row, nodes), text)
        if b"escription" not in text:
            return text
        for pattern in _CERTAIN:
            text = pattern.sub(self._with_pseudonym, text)
        pieces, copied_to = [], 0
        for label in _POSSIBLE.finditer(text):
            if label.start() >= copied_to and (known := self._known_at(text, label.end())):
                pieces += [text[copied_to : label.end()], self._pseudonyms[known]]
                copied_to = label.end() + len(known)
        return b"".join((*pieces, text[copied_to:]))

    def _with_pseudonym(self, match: re.Match[bytes]) -> bytes:
        group = match.lastindex or 0
        before, after = match.string[match.start() : match.start(group)], match.string[match.end(group) : match.end()]
        return before + self.pseudonym_of(match[group]) + after

    def _row_with_pseudonym(self, row: re.Match[bytes], nodes: Container[bytes]) -> bytes:
        """Return the row of a status.  The pseudonym is in parentheses, or it would be taken for a node."""
        rest = row["rest"]
        ends = [*_END_IN_ROW.finditer(rest)][-_MAX_PLACES:]
        for start, end in product(islice(_START_IN_ROW.finditer(rest), _MAX_PLACES), ends):
            words = rest[start.end() : end.start()]
            is_part_of_state = is_common(words) or words in _FLAGS or words.lower() in nodes
            if words in self._pseudonyms and not is_part_of_state:
                head = row[0].removesuffix(rest)
                return b"%b%b (%b)%b" % (head, rest[: start.start()], self._pseudonyms[words], rest[end.end() :])
        return row[0]

    def _known_at(self, text: bytes, begin: int) -> bytes | None:
        """Return the longest known description that starts at `begin`."""
        line = text[begin : begin + _MAX_LINE_BYTES].partition(b"\n")[0]
        starts = (line[: end.start()] for end in _END.finditer(line))
        return max((start for start in starts if start in self._pseudonyms), key=len, default=None)
