"""Separates an XML document from the logs or outputs that were pasted above or below it."""

from typing import NamedTuple

from ha_report.common.safe_regex import lazy_compile
from parsers.recognise import HEAD_BYTES, xml_format
from parsers.text.forms.known_text import is_known_non_xml

_ROOT = lazy_compile(r"(?m)^[ \t]*<(cib|crm_mon|pacemaker-result)\b")


class Separated(NamedTuple):
    """The two parts of a text.  Each has empty lines in place of the other, so that line numbers stay."""

    xml: str
    xml_format: str
    rest: str


def separate_xml(text: str) -> Separated | None:
    """Return the first whole XML document and the rest; None unless the rest is a log or a known output."""
    root = _ROOT.search(text)
    if root is None:
        return None
    before = text[: root.start()]
    body, closing_tag, after = text[root.start() :].partition(f"</{root[1]}>")
    known_format = xml_format(body[:HEAD_BYTES])
    if not closing_tag or known_format is None:
        return None
    if not (is_known_non_xml(before[:HEAD_BYTES]) or is_known_non_xml(after[:HEAD_BYTES])):
        return None
    xml = "\n" * before.count("\n") + body + closing_tag
    return Separated(xml, known_format, before + "\n" * body.count("\n") + after)
