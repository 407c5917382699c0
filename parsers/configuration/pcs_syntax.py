"""Splits the lines that pcs prints into headings, settings and agents.

Attributes: cidr_netmask=24 ip=192.168.200.50       0.9 to 0.11.2: all on the line of the heading
Attributes: r_ip-instance_attributes                later: the set's id, and below it a line for each setting
  cidr_netmask=24
  ip=192.168.200.50
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.configuration.builder import Settings
from parsers.text.plain_text import without_terminal_codes

_CONTINUATION_INDENT = 4  # of the rest of a line that pcs broke at the terminal's width

_WORD = lazy_compile(r"\S+")
_TRAILING_ID = lazy_compile(r"(?<!\s)\s*\(id: ?[^()]*\)$")
_QUOTES = "\"'"


class PcsLine(NamedTuple):
    """A line without its indentation."""

    number: int  # 1 is the first
    indent: int
    text: str


@dataclass
class OpenSet:
    """A set of settings that is still being read; a rule may follow at its end."""

    settings: Settings
    indent: int  # of its heading
    pairs: list[tuple[str, str, Source]] = field(default_factory=list)
    has_rule: bool = False
    lists_secrets: bool = False  # the lines that follow have only names

    def close(self) -> None:
        """Add the pairs to the settings."""
        for name, value, source in self.pairs:
            self.settings.add(name, value, source, has_rule=self.has_rule)
        self.pairs.clear()


def lines_of(lines: Sequence[str]) -> Iterator[PcsLine]:
    """Yield the lines that are not empty; a line that was broken at the terminal's width is joined."""
    current: PcsLine | None = None
    for number, raw in enumerate(lines, start=1):
        expanded = raw.expandtabs()
        line = PcsLine(number, len(expanded) - len(expanded.lstrip()), without_terminal_codes(expanded).strip())
        if current is not None and _is_continuation(line, current):
            current = current._replace(text=f"{current.text} {line.text}")
            continue
        if current is not None:
            yield current
        current = line if line.text else None
    if current is not None:
        yield current


def _is_continuation(line: PcsLine, before: PcsLine) -> bool:
    heading = before.text.endswith(":") and not before.text.endswith("(id:")
    return line.text != "" and line.indent == before.indent + _CONTINUATION_INDENT and not heading


def agent_of(text: str) -> str | None:
    """Return the agent in `class=ocf provider=heartbeat type=IPaddr2`; a description may appear between these words."""
    if not text.startswith("class="):
        return None
    first, *others = text.split()
    fields = dict(word.split("=", 1) for word in others if "=" in word)
    parts = [first.removeprefix("class="), fields.get("provider"), fields.get("type")]
    return ":".join(part for part in parts if part) if "type" in fields else None


def pairs(text: str) -> Iterator[tuple[str, str]]:
    """Yield the settings of a line with several; words without `=` belong to the value before them."""
    name, start, end, in_quotes = "", 0, 0, False
    for word in _WORD.finditer(text):
        before, equals, value = word[0].partition("=")
        if equals and before and not in_quotes:
            if name:
                yield name, unquoted(text[start:end])
            name, start = before, word.start() + len(before) + 1
            in_quotes = value.startswith('"') and not _has_closing_quote(value)
        elif in_quotes:
            in_quotes = not word[0].endswith('"')
        end = word.end()
    if name:
        yield name, unquoted(text[start:end])


def _has_closing_quote(value: str) -> bool:
    return len(value) > 1 and value.endswith('"')


def pair(text: str) -> tuple[str, str] | None:
    """Return the single setting of a line: `name=value`, quoted if name or value contain a space or `=`."""
    text = _TRAILING_ID.sub("", text)
    if text[:1] and text[0] in _QUOTES:
        end = text.find(f"{text[0]}=", 1)
        return (text[1:end], unquoted(text[end + 2 :])) if end > 0 else None
    name, equals, value = text.partition("=")
    return (name, unquoted(value)) if equals and name else None


def unquoted(value: str) -> str:
    """Return a value without the quotes that pcs put around it."""
    if len(value) > 1 and value[0] in _QUOTES and value[-1] == value[0]:
        return value[1:-1].replace('\\"', '"') if value[0] == '"' else value[1:-1]
    return value
