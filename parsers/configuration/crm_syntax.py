r"""Splits text in the crm shell's configuration language into statements, words, sections and rules.

    primitive r_ip IPaddr2 \
            params ip=192.168.200.50 nic="eth1" \
            op monitor interval=10s timeout=20s

A statement continues after a backslash.  Mails and web pages may lose the backslashes; so a line also continues the
statement if its first word cannot begin one.  Sources: crmsh's parse.py and cliformat.py, 1.2 to 5.0, and the shell of
Pacemaker 1.0, which quotes every value and writes `$id="..."`.
"""

import re
from collections.abc import Sequence
from functools import cached_property
from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from parsers.text.plain_text import without_terminal_codes

RESOURCES = ("primitive", "rsc_template", "group", "clone", "ms", "master", "bundle")
CONSTRAINTS = ("location", "colocation", "collocation", "order", "rsc_ticket")
SETTINGS = ("property", "rsc_defaults", "op_defaults")
IGNORED_STATEMENTS = (
    "fencing_topology",
    "fencing-topology",
    "tag",
    "alert",
    "role",
    "user",
    "acl_target",
    "acl_group",
    "monitor",
    "rsctest",
)
STATEMENTS = frozenset({"node", "xml", *RESOURCES, *CONSTRAINTS, *SETTINGS, *IGNORED_STATEMENTS})
SECTIONS = frozenset(
    {
        "params",
        "meta",
        "utilization",
        "operations",
        "op",
        "op_params",
        "op_meta",
        "attributes",
        "docker",
        "podman",
        "rkt",
        "network",
        "storage",
        "port-mapping",
        "storage-mapping",
    }
)

_PROMPT = lazy_compile(r"(?:[#$>]\s+)?(?:crm\([^)\s]*\)\S*[#>]\s*|crm\s+configure\s+)")
_QUOTED = lazy_compile(r"(?P<name>[^\s=\"']*=)?(?:\"(?P<double>(?:\\.|[^\"\\])*)\"?|'(?P<single>[^']*)'?)")
_WORD = lazy_compile(rf"{re.sub(r'[?]P<[a-z]+>', '?:', _QUOTED.pattern)}|\S+")
_SHELL_MESSAGE = lazy_compile(r"(?:WARNING|INFO|NOTICE)\b")

_DATE_WORDS = frozenset(
    "start end hours monthdays weekdays yearsdays yeardays months weeks years weekyears moon seconds minutes days".split()
)
_COMPARISON = lazy_compile(r"(?:(?:string|version|number|integer):)?(?:lt|gt|lte|gte|eq|ne)")


class Word(NamedTuple):
    """A word without its quotes."""

    text: str
    line: int  # 1 is the first of the file

    @property
    def pair(self) -> tuple[str, str] | None:
        """Return name and value of `name=value`."""
        name, equals, value = self.text.partition("=")
        return (name, value) if equals and name else None


class CrmStatement:
    """A statement, which may have several lines."""

    def __init__(self, keyword: str, line: int) -> None:
        self.keyword, self.line = keyword, line
        self.pieces: list[tuple[int, str]] = []  # line number and text
        self.continues = False  # its last line ends with a backslash

    @property
    def text(self) -> str:
        """Return the statement on one line."""
        return " ".join(piece for _, piece in self.pieces)

    @cached_property
    def words(self) -> list[Word]:
        """The words after the keyword."""
        words = [Word(_unquoted(word), line) for line, piece in self.pieces for word in _WORD.findall(piece)]
        return words[1:]


class CrmSection(NamedTuple):
    """A part of a statement, which begins with a word such as `params`; the part before the first one has no name."""

    name: str
    words: list[Word]
    line: int


def _unquoted(word: str) -> str:
    """Return a word without the quotes around it or around its value."""
    match = _QUOTED.fullmatch(word) if '"' in word or "'" in word else None
    if match is None:
        return word
    name, double, single = match.groups(default="")
    return name + (single or double.replace('\\"', '"'))


def statements(lines: Sequence[str], unknown_lines: list[int]) -> list[CrmStatement]:
    """Return the statements; add the numbers of lines outside of statements to `unknown_lines`."""
    parsed: list[CrmStatement] = []
    current: CrmStatement | None = None
    for number, raw in enumerate(lines, start=1):
        text = _PROMPT.sub("", without_terminal_codes(raw).strip(), count=1)
        if not text or text.startswith("#"):
            continue
        first_word = text.split(maxsplit=1)[0].rstrip("\\").lower()
        if current is None or not _continues_statement(first_word, current):
            current = CrmStatement(first_word, number) if first_word in STATEMENTS else None
            if current:
                parsed.append(current)
        if current is not None:
            current.continues = text.endswith("\\")
            current.pieces.append((number, text.rstrip("\\").strip()))
        elif not _SHELL_MESSAGE.match(text):
            unknown_lines.append(number)
    return parsed


def _continues_statement(first_word: str, current: CrmStatement) -> bool:
    """Return whether a line belongs to `current`; a new statement does not, even after a stray backslash."""
    if first_word in STATEMENTS:
        return current.continues and current.keyword in ("bundle", *IGNORED_STATEMENTS)
    return current.continues or first_word in SECTIONS or first_word == "rule" or "=" in first_word


def sections(words: Sequence[Word]) -> list[CrmSection]:
    """Return the sections; the first one, which has no name, may be empty."""
    first_line = words[0].line if words else 0
    parts = [CrmSection("", [], first_line)]
    for word in words:
        if word.text.lower() in SECTIONS:
            parts.append(CrmSection(word.text.lower(), [], word.line))
        else:
            parts[-1].words.append(word)
    return parts


def rule_end(words: Sequence[Word], position: int) -> int:
    """Return the end of a rule; `position` is that of the first word after `rule`."""
    while position < len(words) and (_is_rule_option(words[position].text)):
        position += 1
    while True:
        position = _expression_end(words, position)
        if position >= len(words) or words[position].text.lower() not in ("and", "or"):
            return position
        position += 1


def _is_rule_option(text: str) -> bool:
    return text.startswith(("$", "role=")) or (text.endswith(":") and "=" not in text)


def _expression_end(words: Sequence[Word], position: int) -> int:
    texts = [word.text for word in words[position : position + 2]]
    if texts[:1] == ["date"]:
        if texts[1:] in (["lt"], ["gt"]):
            return position + 3
        return _date_end(words, position + 2)
    if texts[:1] in (["defined"], ["not_defined"]):
        return position + 2
    return position + 3 if len(texts) == 2 and _COMPARISON.fullmatch(texts[1]) else position  # noqa: PLR2004 - a pair


def _date_end(words: Sequence[Word], position: int) -> int:
    while position < len(words) and (pair := words[position].pair) and pair[0] in _DATE_WORDS:
        position += 1
    return position
