"""Decides whether a text is already in a readable format, so that it needs no further conversion."""

import re
from functools import lru_cache

from ha_report.common.safe_regex import lazy_compile
from parsers.recognise import text_format, xml_format
from parsers.status.recognise import looks_like_status
from parsers.system.sar_signatures import is_sar_text
from parsers.text.forms.log_line import is_log

_ROOTS = ("?xml", "cib", "crm_mon", "pacemaker-result")
XML_BEGIN = lazy_compile(r"^[ \t\ufeff]*<(\?xml|cib|crm_mon|pacemaker-result)\b", re.MULTILINE)


def xml_begin(text: str) -> re.Match[str] | None:
    """Find the first line that starts a Pacemaker XML document; None if there is none."""
    if not any(f"<{root}" in text for root in _ROOTS):
        return None
    return XML_BEGIN.search(text)


@lru_cache(maxsize=16)
def has_known_format(text: str) -> bool:
    """Return whether a text is a log, a status output or another document that has a reader."""
    return xml_begin(text) is not None or xml_format(text) is not None or is_known_non_xml(text)


def is_known_non_xml(text: str) -> bool:
    """Return whether a text is a log, a status output or another document that is not XML."""
    if not text.isascii():
        text = text.encode("utf-8", "surrogateescape").decode("utf-8", "replace")
    return is_log(text) or text_format(text) is not None or looks_like_status(text) or is_sar_text(text)
