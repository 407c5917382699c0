"""Restores XML that was saved without line breaks, broken at a terminal's width, or between other text."""

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import dropwhile

from parsers.text.forms.known_text import XML_BEGIN, is_known_non_xml, xml_begin
from parsers.text.forms.model import Form, Lines, NumberedLine, lines_in
from parsers.text.xml_beside_text import separate_xml

_LONG_LINE_LENGTH = 4096  # characters of a line; tags of Pacemaker's tools are shorter
_MIN_WIDTH, _MAX_WIDTH = 60, 400  # of terminals
_MIN_BROKEN = 2
_FENCE_CHARACTERS = frozenset("`~ \t\r")  # of a block in Markdown


def _lacks_line_breaks(head: str) -> bool:
    start = head.lstrip()
    return start.startswith("<") and "><" in head and max(map(len, head.split("\n"))) > _LONG_LINE_LENGTH


def _with_line_breaks(lines: Lines) -> Iterator[NumberedLine]:
    """Yield each element on its own line: "><" appears only between tags, as values contain &lt; instead."""
    return ((number, part) for number, text in lines for part in text.replace("><", ">\n<").split("\n"))


@lru_cache(maxsize=4)
def _wrap_width(head: str) -> int | None:
    """Return the width at which a terminal broke the tags of a document; None if it did not."""
    if not head.lstrip().startswith("<"):
        return None
    lines = head.split("\n")[:-1]
    width = max(map(len, lines), default=0)
    broken = sum(len(line) == width for line in _ending_in_a_tag(lines))
    if _MIN_WIDTH <= width <= _MAX_WIDTH and broken >= _MIN_BROKEN:
        return width
    return None


def _ending_in_a_tag(lines: list[str]) -> Iterator[str]:
    """Yield the lines that end inside a tag."""
    in_tag = False
    for line in lines:
        begin, end = line.rfind("<"), line.rfind(">")
        if begin != end:  # they are equal only if the line has neither
            in_tag = begin > end
        if in_tag:
            yield line


def _unwrap(lines: Lines) -> Iterator[NumberedLine]:
    kept = list(lines)
    width = _wrap_width("\n".join(text for _, text in kept) + "\n")
    pieces = ((number, text if len(text) == width and text[-1] != ">" else f"{text}\n") for number, text in kept)
    return lines_in(pieces, "\n")


def _is_embedded_xml(head: str) -> bool:
    """Return whether an XML document is surrounded by other text, such as the command that printed it."""
    begin = xml_begin(head)
    if begin is None or is_known_non_xml(head[: begin.start()]) or separate_xml(head):
        return False
    document, closing_tag, after = head[begin.start() :].partition(_closing_tag(begin[1], head))
    is_main_content = len(document) * 2 > len(head)  # a script may contain one, too
    has_text_before = bool(head[: begin.start()].strip())
    has_text_after = bool(closing_tag) and not _FENCE_CHARACTERS.issuperset(after.strip())
    return is_main_content and (has_text_before or has_text_after)


def _closing_tag(root: str, text: str) -> str:
    if root == "?xml" and (match := re.search(r"<(cib|crm_mon|pacemaker-result)\b", text)):
        return f"</{match[1]}>"
    return f"</{root}>"


def _extract_document(lines: Lines) -> Iterator[NumberedLine]:
    for number, text in dropwhile(lambda line: not XML_BEGIN.match(line[1]), lines):
        yield number, text
        if any(f"</{root}>" in text for root in ("cib", "crm_mon", "pacemaker-result")):
            return


ONE_LINE_XML = Form("XML without line breaks", _lacks_line_breaks, _with_line_breaks, applies_to_large_files=True)
WRAPPED_XML = Form("XML wrapped at a fixed width", lambda head: _wrap_width(head) is not None, _unwrap)
XML_IN_TEXT = Form("XML embedded in other text", _is_embedded_xml, _extract_document, applies_to_large_files=True)
