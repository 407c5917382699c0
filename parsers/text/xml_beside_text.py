"""Separates XML documents from each other, and from the logs or outputs that were pasted above or below them."""

from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from parsers.recognise import HEAD_BYTES, xml_format
from parsers.text.forms.known_text import is_known_non_xml
from parsers.text.steps import steps_in

_ROOT = lazy_compile(r"(?m)^[ \t]*<(cib|crm_mon|pacemaker-result)\b")
_UNDATED_MESSAGE = lazy_compile(r"(?m)^[\w.-]{1,64}(?:\([\w.:-]{1,128}\))?\[\d{1,8}\]: +\S")


class Separated(NamedTuple):
    """The parts of a text.  Each has empty lines in place of the others, so that line numbers stay."""

    documents: dict[str, str]  # by their formats
    rest: str


def separate_xml(text: str) -> Separated | None:
    """Return the first whole CIB, the first whole status, and the rest; None for one document among prose."""
    documents: dict[str, str] = {}
    pieces, has_other_part = [], False
    copied_to = searched_to = 0
    whole_length = len(text.strip())
    while root := _ROOT.search(text, searched_to):
        closing_tag = f"</{root[1]}>"
        begin, closing = root.start(), text.find(closing_tag, root.start())
        if closing < 0:
            break
        searched_to = closing + len(closing_tag)
        body = text[begin:searched_to]
        if len(body.strip()) == whole_length:  # as in each of thousands of scheduler inputs
            return None
        known_format = xml_format(body[:HEAD_BYTES])
        if known_format is None or known_format in documents:
            continue
        documents[known_format] = "\n" * text.count("\n", 0, begin) + body
        has_other_part = has_other_part or _is_readable(text[copied_to:begin])
        pieces += [text[copied_to:begin], "\n" * body.count("\n")]
        copied_to = searched_to
    if not documents:
        return None
    has_several_parts = len(documents) > 1 or has_other_part or _is_readable(text[copied_to:])
    if not has_several_parts:
        return None
    return Separated(documents, "".join([*pieces, text[copied_to:]]))


def _is_readable(text: str) -> bool:
    """Say whether `text` is a log, a known output, or has a typed change or a program's message without a time."""
    head = text[:HEAD_BYTES]
    has_change = any(step.is_change and step.has_prompt and step.host for step in steps_in(head.split("\n")))
    return has_change or is_known_non_xml(head) or _UNDATED_MESSAGE.search(head) is not None
