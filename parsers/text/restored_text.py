"""Converts mails, web pages, exports and pastes to plain text, before their content is recognised.

Each such wrapping or distortion is a "form".  Forms are detected in the beginning of a file and undone one after
another.  A plain file is read in place; any other is converted into a scratch directory, with a map to its original
line numbers.
"""

import errno
import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import lru_cache
from io import BufferedIOBase
from pathlib import Path
from typing import NamedTuple

from ha_report.cluster.line_map import LineMap
from ha_report.errors import UserError
from ha_report.files.compression import DECOMPRESSION_ERRORS, open_decompressed
from parsers.recognise import HEAD_BYTES, MAX_PASTE_BYTES, is_binary
from parsers.source_files import Origin
from parsers.text.encodings import encoding_of, is_guess, is_utf_8, lines_of
from parsers.text.forms.characters import (
    BULLETS,
    ESCAPED_LINES,
    HTML_ENTITIES,
    LINE_SEPARATORS,
    MARKDOWN_ESCAPES,
    MOJIBAKE,
    TYPOGRAPHIC_QUOTES,
    UNUSUAL_SPACES,
)
from parsers.text.forms.export import Export, ExportFacts, log_lines
from parsers.text.forms.exported_table import KEYS_AND_VALUES, TABLE, XML_TABLE
from parsers.text.forms.html_page import HTML_PAGE, XML_PAGE
from parsers.text.forms.journal import JOURNAL_FORMS
from parsers.text.forms.json_text import JSON_FORMS
from parsers.text.forms.log_times import NEWEST_FIRST, NON_SYSLOG_TIMES
from parsers.text.forms.mail import MAIL, QUOTED_PRINTABLE, UUENCODED
from parsers.text.forms.model import Form, Lines, NumberedLine, joined, numbered
from parsers.text.forms.prefixes import INDENTED, PREFIXED
from parsers.text.forms.recording import RECORDING
from parsers.text.forms.rtf import RTF
from parsers.text.forms.terminal import BARE_COLOURS, ESCAPE_SEQUENCES, MAC_LINE_ENDINGS, REDRAWN
from parsers.text.forms.wrapped import BROKEN_IN_PROSE, FLOWED, WRAPPED
from parsers.text.forms.xml_lines import ONE_LINE_XML, WRAPPED_XML, XML_IN_TEXT
from parsers.text.forms.yaml_text import YAML

# Tried in this order, again from the first one after each that was found: a mail may contain a page with a log.
FORMS: tuple[Form | Export, ...] = (
    MAIL, UUENCODED, QUOTED_PRINTABLE, RTF, *JOURNAL_FORMS, MAC_LINE_ENDINGS, LINE_SEPARATORS, RECORDING, ESCAPE_SEQUENCES, BARE_COLOURS, REDRAWN, XML_TABLE, HTML_PAGE, XML_PAGE, HTML_ENTITIES, MOJIBAKE, UNUSUAL_SPACES,
    YAML, TYPOGRAPHIC_QUOTES, MARKDOWN_ESCAPES, BULLETS, *JSON_FORMS, ESCAPED_LINES, TABLE, KEYS_AND_VALUES, NON_SYSLOG_TIMES, PREFIXED, WRAPPED_XML, FLOWED, WRAPPED,
    XML_IN_TEXT, ONE_LINE_XML, INDENTED, BROKEN_IN_PROSE, NEWEST_FIRST,
)  # fmt: skip
_WRITTEN_BY_PROGRAMS = (
    *JOURNAL_FORMS, ESCAPE_SEQUENCES, BARE_COLOURS, REDRAWN, *JSON_FORMS, TABLE, KEYS_AND_VALUES, NON_SYSLOG_TIMES,
)  # fmt: skip
_POSSIBLE_FORMS = {Origin.UNKNOWN: FORMS, Origin.COLLECTED_LOG: _WRITTEN_BY_PROGRAMS, Origin.COLLECTED_OUTPUT: ()}
_LEADING_NULS = b"\0\0"  # two NULs, since UTF-16 can start with one
_BLOCK = 1 << 18


@dataclass(eq=False, repr=False)
class ReadProgress:
    """How much of a file was read."""

    bytes: int = 0
    lines: int = 0
    damage: str | None = None  # why it was not read to its end
    undecoded: bool = False  # some bytes are no text in its encoding


class RestoredText(NamedTuple):
    """The plain text of a converted file."""

    path: Path
    lines: LineMap  # to the original file
    forms: tuple[str, ...]  # the names of the forms that were undone
    size: ReadProgress
    export: ExportFacts
    encoding: str | None = None  # of the original; None: UTF-8
    guessed_encoding: str | None = None  # the same, if it is a guess


def restore(
    path: Path, head: bytes, into: Path, origin: Origin = Origin.UNKNOWN, named_encoding: str | None = None
) -> RestoredText | None:
    """Write the text of a file that begins with `head` into the directory `into`; None if the file is plain text already.

    `named_encoding` takes the place of a guess, in a file that is not UTF-8.
    """
    nuls = 0
    if head.startswith(_LEADING_NULS):
        nuls, head = _skip_leading_nuls(path)
    encoding = encoding_of(head)
    if encoding is None and is_binary(head):
        return None
    guess = encoding if is_guess(encoding) else None
    if named_encoding and encoding == guess and not _is_utf_8(path):
        encoding, guess = named_encoding, None
    forms = forms_of(head, encoding, path.stat().st_size, origin)
    if not (encoding or nuls or forms):
        return None
    into.mkdir(parents=True)
    text = RestoredText(
        into / path.name,
        LineMap(),
        tuple(form.name for form in forms),
        ReadProgress(nuls),
        ExportFacts(),
        encoding,
        guess,
    )
    try:
        _write(path, encoding, forms, text)
    except OSError as problem:
        if problem.errno not in (errno.ENOSPC, errno.EDQUOT):
            raise
        raise UserError(
            f"No room for the text of {path} in {into.parent}.\nSet TMPDIR to a directory with more room."
        ) from problem
    text.size.damage = text.size.damage or text.export.damage
    with suppress(OSError):
        os.utime(text.path, (path.stat().st_atime, path.stat().st_mtime))  # it shows the year of a log
    return text


def _is_utf_8(path: Path) -> bool:
    with open_decompressed(path) as file:
        return is_utf_8(_blocks(file, ReadProgress()))


def _skip_leading_nuls(path: Path) -> tuple[int, bytes]:
    """Return the number of leading NULs, which a crash or logrotate's copytruncate leaves, and the text after them."""
    nuls = 0
    with open_decompressed(path) as file, suppress(*DECOMPRESSION_ERRORS):
        while block := file.read(_BLOCK):
            text = block.lstrip(b"\0")
            nuls += len(block) - len(text)
            if text:
                return nuls, text + file.read(HEAD_BYTES)
    return nuls, b""


@lru_cache(maxsize=256)  # the nodes of a cluster have many files alike; it holds at most 16 MB
def forms_of(head: bytes, encoding: str | None, size: int, origin: Origin) -> Sequence[Form | Export]:
    """Return the forms of a text that begins with `head`, in the order in which they are undone."""
    errors = "replace" if encoding else "surrogateescape"
    text = head.decode(encoding or "utf-8", errors)
    forms: list[Form | Export] = []
    candidates = [form for form in _POSSIBLE_FORMS[origin] if form.applies_to_large_files or size <= MAX_PASTE_BYTES]
    while form := next((form for form in candidates if form not in forms and form.detect(text)), None):
        forms.append(form)
        text = joined(_undo_form(form, numbered(text), ExportFacts()))
    return forms


def _undo_form(form: Form | Export, lines: Lines, facts: ExportFacts) -> Iterator[NumberedLine]:
    if isinstance(form, Export):
        return log_lines(form.entries(lines), facts, from_viewer=form.from_viewer)
    return form.undo(lines)


def _write(path: Path, encoding: str | None, forms: Sequence[Form | Export], text: RestoredText) -> None:
    """Write the converted text, and record the original number of each line."""
    with open_decompressed(path) as file, text.path.open("xb") as output:
        file.seek(text.size.bytes)
        lines = _numbered(lines_of(_blocks(file, text.size), encoding), text.size)
        for form in forms:
            lines = _undo_form(form, lines, text.export)
        number = 0
        for number, line in lines:
            data = _as_bytes(line)
            output.write(data + b"\n")
            for _ in range(data.count(b"\n") + 1):
                text.lines.add(number)
        text.size.lines = max(text.size.lines, number)  # carriage returns may end lines, too


def _blocks(file: BufferedIOBase, size: ReadProgress) -> Iterator[bytes]:
    """Yield the contents of a file, up to its end or damage."""
    try:
        while block := file.read1(_BLOCK):
            size.bytes += len(block)
            yield block
    except DECOMPRESSION_ERRORS as problem:
        size.damage = str(problem)


def _numbered(lines: Iterator[str], size: ReadProgress) -> Iterator[NumberedLine]:
    for text in lines:
        size.lines += 1
        size.undecoded |= "\N{REPLACEMENT CHARACTER}" in text
        yield size.lines, text


def _as_bytes(text: str) -> bytes:
    try:
        return text.encode("utf-8", "surrogateescape")
    except UnicodeEncodeError:  # a lone surrogate, which JSON can contain
        return text.encode("utf-8", "replace")
