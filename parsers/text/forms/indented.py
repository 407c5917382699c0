"""Removes the indentation that Markdown, wikis and editors put before each line of a pasted text."""

from __future__ import annotations

from collections.abc import Iterator
from textwrap import dedent

from parsers.text.forms.form import Form, Lines, NumberedLine, joined

_INDENTS = ("    ", "\t")  # of a code block in Markdown


def _is_indented(head: str) -> bool:
    return head.lstrip("\n").startswith(_INDENTS) and all(
        line.startswith(_INDENTS) for line in head.split("\n") if line.strip()
    )


def _without_indent(lines: Lines) -> Iterator[NumberedLine]:
    kept = [(number, part) for number, text in lines for part in text.split("\n")]
    return zip((number for number, _ in kept), dedent(joined(kept)).split("\n"), strict=False)


INDENTED = Form("indented text", _is_indented, _without_indent)
