"""Turns the entries of `journalctl --all` into plain text, before they are masked.

Without --all, journalctl hides any message that contains a carriage return, such as an error about a file with DOS line
ends.  With it, colours and binary data come through too, and a secret among them would not be recognised.

Source: output_short() in src/shared/logs-show.c of systemd.
"""

from collections.abc import Sequence

from ha_report.common.safe_regex import lazy_compile

_PLAIN_BYTES = bytes(range(0x20, 0x7F)) + b"\n"
_COLOUR_OR_FINAL_RETURN = lazy_compile(rb"(?m)\x1b\[[0-9;]{0,64}[mK]|\r{1,8}$")
_BINARY = lazy_compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\udc80-\udcff]")  # a control character, or a byte that is not UTF-8
_HEADER = lazy_compile(rb"[ -~]{1,400}?: ")
_SECRET_HINT = lazy_compile(rb"(?i)pass|pwd|secret|token|key|auth|cred|login|community|cookie|bearer")
_CONTROL_BYTES = bytes(range(0x20))
_VISIBLE_RETURN = "\u240d".encode()  # not "\r", whose letter would join the next word and hide it from masking
_TAB = b" " * 8


def plain_entries(entries: Sequence[bytes]) -> bytes:
    """Join entries, without colours and with visible carriage returns; binary data is replaced by its size."""
    text = b"".join(entries)
    return text if _is_plain(text) else b"".join(map(_plain_entry, entries))


def _is_plain(text: bytes) -> bool:
    return not text.translate(None, _PLAIN_BYTES)


def _plain_entry(entry: bytes) -> bytes:
    if _is_plain(entry):
        return entry
    text = _COLOUR_OR_FINAL_RETURN.sub(b"", entry).replace(b"\t", _TAB).replace(b"\r", _VISIBLE_RETURN)
    if not _BINARY.search(text.decode("utf-8", "surrogateescape")):
        return text
    header = match[0] if (match := _HEADER.match(text)) else b""
    return header + _without_binary_words(text[len(header) :].removesuffix(b"\n")) + b"\n"


def _without_binary_words(message: bytes) -> bytes:
    """Replace the words from the first binary one to the last by their size.

    Masking finds a secret by the name before it, which may be among them.  After such a name, the rest goes too.
    """
    words = message.split(b" ")
    binary = [index for index, word in enumerate(words) if _BINARY.search(word.decode("utf-8", "surrogateescape"))]
    first, end = binary[0], binary[-1] + 1
    if _SECRET_HINT.search(b"".join(words[:end]).translate(None, _CONTROL_BYTES)):
        end = len(words)
    size = b"[%dB blob data]" % len(b" ".join(words[first:end]))
    return b" ".join([*words[:first], size, *words[end:]])
