"""Finds the outputs that people paste below a long log.

A file is recognised by its beginning.  To that, these functions add the later lines that are not of a log.  In a file
that is too large for that, the scanner notices the outputs (parsers/logs/output_anchors.py).
"""

from pathlib import Path

from ha_report.common.safe_regex import lazy_compile
from ha_report.files.compression import is_compressed
from parsers.recognise import HEAD_BYTES, MAX_PASTE_BYTES, text_format
from parsers.status.recognise import looks_like_status
from parsers.text.file_head import read_beginning

_MAX_COMPRESSED_PASTE_BYTES = 256 << 10
_TIMESTAMP = r"(?:<\d+>(?:1 )?|\[)?(?:(?:[A-Z][a-z]{2} +){1,2}\d\d? (?:\d{4} )?\d\d:|\d{4}[-/]\d\d[-/]\d\d[T _]\d\d:)"
LOG_LINE = lazy_compile(rf"(?m)^{_TIMESTAMP}")
_OTHER_LINE = lazy_compile(rf"\n(?!{_TIMESTAMP}).*")
_XML_ROOTS = ("<cib ", "<crm_mon ", "<pacemaker-result ")
_OMITTED = "\n."  # stands for a line of the log, so that the others keep their numbers


def text_to_recognise(text: str) -> str:
    """Return the beginning of `text` and, if that has lines of a log, the outputs further down."""
    head = text[:HEAD_BYTES]
    position = head.rfind("\n")
    if len(text) <= HEAD_BYTES or position < 0 or not LOG_LINE.search(head):
        return head
    pieces, others = [text[:position]], []
    for line in _OTHER_LINE.finditer(text, position):
        pieces += _OMITTED * text.count("\n", position, line.start()), line[0]
        others.append(line[0])
        position = line.end()
    return "".join(pieces) if _may_have_output("".join(others)) else head


def _may_have_output(text: str) -> bool:
    """Say whether `text` is worth recognising: it is short, or more than stack traces and the like."""
    if len(text) <= HEAD_BYTES:
        return bool(text.strip())
    parts = (text[begin : begin + HEAD_BYTES] for begin in range(0, len(text), HEAD_BYTES))
    return any(root in text for root in _XML_ROOTS) or any(
        looks_like_status(part) or text_format(part) for part in parts
    )


def head_with_later_outputs(path: Path, head: str) -> str:
    """Return `head`, the beginning of the file at `path`, with the outputs further down if the file may be a paste."""
    if len(head.encode()) < HEAD_BYTES or not LOG_LINE.search(head) or not _may_be_paste(path):
        return head
    return text_to_recognise(read_beginning(path, MAX_PASTE_BYTES)[0].decode("utf-8", "replace"))


def _may_be_paste(path: Path) -> bool:
    return path.stat().st_size <= (_MAX_COMPRESSED_PASTE_BYTES if is_compressed(path) else MAX_PASTE_BYTES)
