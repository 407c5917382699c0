"""Extracts the text of a saved mail, in any transfer encoding (RFC 2045, RFC 3676)."""

import quopri
import re
from binascii import Error, a2b_base64, a2b_uu
from collections.abc import Iterable, Iterator
from contextlib import suppress
from io import BytesIO
from itertools import chain, takewhile
lazy from email.message import Message
lazy from email.parser import Parser

from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import DECOMPRESSION_ERRORS, compression_of, decompressed
from parsers.recognise import HEAD_BYTES, describe_unsupported, is_binary
from parsers.text.encodings import ISO_2022_JP, encoding_of, is_iso_2022_jp
from parsers.text.forms.model import Form, Lines, NumberedLine, joined, lines_in

_HEADERS = lazy_compile(r"\s*(?:From .*\n)?(?:[A-Za-z][\w-]*:.*\n(?:[ \t]+\S.*\n)*){2,}")
_ENCODED = lazy_compile(
    r"^content-(?:transfer-encoding|type): *(?:base64|quoted-printable|multipart/|text/)", re.IGNORECASE | re.MULTILINE
)

_UU_BEGIN = lazy_compile(r"^begin [0-7]{3,4} \S.*$", re.MULTILINE)
_QUOTED_PRINTABLE_SIGN = lazy_compile(r"=3D|^.{70,76}=\r?$", re.MULTILINE)  # an equals sign, or a line that continues
_UNESCAPED_EQUALS = lazy_compile(r"=(?![0-9A-F]{2}|\r?$)", re.MULTILINE)
_UNDECODED_BYTE = lazy_compile("[\udc80-\udcff]")  # PEP 383
_MAX_ATTACHMENT_BYTES = 64 << 20  # bytes of an attached file that are read


def _is_mail(head: str) -> bool:
    headers = _HEADERS.match(head) if "ontent-" in head or "CONTENT-" in head else None
    return headers is not None and _ENCODED.search(headers[0]) is not None


def _extract_text(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the lines of all texts in a mail."""
    raw = list(lines)
    mail_text = joined(raw).replace("\r\n", "\n")
    begin = 0
    mail = Parser().parsestr(mail_text)
    _repair_headers(mail)
    for part in _text_parts(mail):
        payload = part.get_payload()
        if not isinstance(payload, str):
            continue
        begin = max(mail_text.find(payload, begin), begin)
        first = mail_text.count("\n", 0, begin)
        begin += len(payload)
        if part.get_content_maintype() != "text":
            yield from ((raw[min(first, len(raw) - 1)][0], text) for text in _attached_text(part))
            continue
        numbers = (raw[min(first + index, len(raw) - 1)][0] for index in range(len(raw) + 1))
        yield from _decode_part(part, list(zip(numbers, payload.removesuffix("\n").split("\n"), strict=False)))


def _repair_headers(mail: Message) -> None:
    """Replace the bytes in headers that are no UTF-8.  `email` fails on a header that has both these and other letters."""
    for part in mail.walk():
        for name, value in list(part.raw_items()):
            repaired = value.encode("utf-8", "replace").decode()
            if repaired != value:
                del part[name]
                part[name] = repaired


def _text_parts(mail: Message) -> list[Message]:
    """Return the text parts and attachments; HTML parts only if there is no plain text."""
    parts = [part for part in mail.walk() if part.get_content_maintype() == "text" or part.get_filename()]
    plain = [part for part in parts if part.get_content_subtype() != "html" or part.get_filename()]
    texts = [part for part in plain if part.get_content_maintype() == "text"]
    return plain if texts else parts


def _attached_text(part: Message) -> list[str]:
    """Return the lines of an attachment that was not sent as text, such as a log without a file extension."""
    data = part.get_payload(decode=True)
    if not isinstance(data, bytes):
        return []
    if compression_of(data):
        with suppress(*DECOMPRESSION_ERRORS), decompressed(BytesIO(data)) as file:
            data = file.read(_MAX_ATTACHMENT_BYTES)
    encoding = encoding_of(data[:HEAD_BYTES])
    if encoding is None and (describe_unsupported(data) or is_binary(data)):
        return []
    return data.decode(encoding or "utf-8", "replace").replace("\r\n", "\n").split("\n")


def _decode_part(part: Message, lines: Lines) -> Iterable[NumberedLine]:
    encoding = str(part.get("Content-Transfer-Encoding", "")).strip().lower()
    charset = part.get_content_charset() or "utf-8"
    if encoding == "base64":
        return _from_base64(lines, charset)
    if encoding == "quoted-printable":
        lines = _from_quoted_printable(lines, charset)
    elif charset not in ("utf-8", "us-ascii"):
        lines = [(number, _decode_unless_done(text, charset)) for number, text in lines]
    if str(part.get_param("format", "")).lower() == "flowed":
        return _from_flowed(lines, deletes_space=str(part.get_param("delsp", "")).lower() == "yes")
    return lines


def _decode_unless_done(text: str, charset: str) -> str:
    """Decode a line, unless that was done when the encoding of the whole file was detected."""
    is_decoded = not text.isascii() and _UNDECODED_BYTE.search(text) is None
    return text if is_decoded else _decode(text.encode("utf-8", "surrogateescape"), charset)


def _decode(data: bytes, charset: str) -> str:
    try:
        return data.decode(ISO_2022_JP if is_iso_2022_jp(data) else charset, "replace")
    except LookupError:
        return data.decode("utf-8", "replace")


def _lines_of(pieces: Iterable[tuple[int, bytes]], charset: str) -> Iterator[NumberedLine]:
    """Yield the lines in decoded pieces, each with the encoded line on which it begins."""
    return ((line_number, _decode(line.rstrip(b"\r"), charset)) for line_number, line in lines_in(pieces, b"\n"))


def _from_base64(lines: Lines, charset: str) -> Iterator[NumberedLine]:
    """Yield the decoded lines, and then other text that appears among the encoded ones."""
    pieces, plain_lines, characters = [], [], ""
    for number, text in lines:
        characters += text.strip()
        decodable_length = len(characters) // 4 * 4
        try:
            pieces.append((number, a2b_base64(characters[:decodable_length])))
            characters = characters[decodable_length:]
        except Error, ValueError:
            plain_lines.append((number, text))
            characters = ""
    return chain(_lines_of(pieces, charset), plain_lines)


def _from_quoted_printable(lines: Lines, charset: str) -> Iterator[NumberedLine]:
    """Yield the decoded lines; a line that ends in "=" continues."""
    encoded = ((number, text.rstrip("\r\n ").encode("utf-8", "surrogateescape")) for number, text in lines)
    return _lines_of(((number, quopri.decodestring(line + b"\n")) for number, line in encoded), charset)


def _from_flowed(lines: Lines, *, deletes_space: bool) -> Iterator[NumberedLine]:
    """Yield the lines as they were typed: one that ends in a space continues."""

    def piece(text: str) -> str:
        if text.endswith(" ") and text != "-- ":
            return text[:-1] if deletes_space else text
        return f"{text}\n"

    return lines_in(((number, piece(text.removeprefix(" "))) for number, text in lines), "\n")


def _is_uuencoded(head: str) -> bool:
    begin = _UU_BEGIN.search(head) if "begin " in head else None
    return begin is not None and head[begin.end() : begin.end() + 2].startswith("\nM")  # M: 45 bytes, a full line


def _from_uuencoded(lines: Lines) -> Iterator[NumberedLine]:
    """Yield the lines of a file that uuencode wrote, and those around it."""
    rest = iter(lines)
    for number, text in rest:
        if _UU_BEGIN.fullmatch(text):
            yield from _lines_of(_uudecoded(takewhile(lambda line: line[1].rstrip() != "end", rest)), "utf-8")
        else:
            yield number, text


def _uudecoded(lines: Lines) -> Iterator[tuple[int, bytes]]:
    for number, text in lines:
        with suppress(Error):
            decoded = a2b_uu(text.encode("ascii", "replace")) if text.strip() else b""
            yield number, decoded


def _is_quoted_printable(head: str) -> bool:
    """Return whether a text is the source of a mail without its header: each "=" stands for a character, or ends a line."""
    has_hint = "=\n" in head or "=\r\n" in head or "=3D" in head  # a quick test first
    return has_hint and _QUOTED_PRINTABLE_SIGN.search(head) is not None and _UNESCAPED_EQUALS.search(head) is None


MAIL = Form("a saved mail", _is_mail, _extract_text)
UUENCODED = Form("a uuencoded file", _is_uuencoded, _from_uuencoded)
QUOTED_PRINTABLE = Form(
    "a raw email", _is_quoted_printable, lambda lines: _from_quoted_printable(lines, charset="utf-8")
)
