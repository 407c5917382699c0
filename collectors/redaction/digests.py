"""Replaces Pacemaker's digests, against which anyone could test guesses at a masked value or a real name.

They are unsalted MD5 sums: of a resource's parameters (lib/pengine/pe_digest.c), or of the whole CIB
(lib/common/digest.c).
"""

import hmac
import re
import secrets
from collections.abc import Container

from collectors.redaction.near_search import matches_near, replaced
from collectors.redaction.structure.whole_cib import parse_cib
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.masked_values import CHANGED_PARAMETERS, REPLACED_DIGEST_PREFIX
lazy from ha_report.placement.schedule import outdated_failures

# A whole digest, or the start of one in a line that was cut off.
_DIGEST = lazy_compile(
    rb"(?<![0-9A-Za-z])(?P<whole>[0-9a-f]{32})(?![0-9A-Za-z])"
    rb"""|(?P<label>digest(?:=\\?["']?|=&quot;|: ))(?P<start>[0-9a-f]{4,31})(?![0-9A-Za-z])"""
)
_HEX_AS_ZERO = bytes.maketrans(b"123456789abcdef", b"0" * 15)
_WHOLE, _LABEL = lazy_compile(b"0" * 32), lazy_compile(rb"digest")  # where _DIGEST can match
_OPERATION_TAG = lazy_compile(rb"<lrm_rsc_op(?=\s)")


class DigestReplacer:
    """Replaces equal digests with equal ones, by a keyed hash whose key is never stored."""

    def __init__(self) -> None:
        self._key = secrets.token_bytes(32)

    def replace(self, text: bytes, kept: Container[bytes] = ()) -> bytes:
        """Return a text of the same length, in which all that looks like an MD5 sum is replaced, except for `kept`."""

        def replacement(match: re.Match[bytes]) -> bytes:
            digest = match["whole"] or match["start"]
            return match[0] if digest in kept else (match["label"] or b"") + self._stand_in(digest)

        parts = [*_WHOLE.finditer(text.translate(_HEX_AS_ZERO)), *_LABEL.finditer(text)]
        return replaced(text, matches_near(_DIGEST, text, sorted(parts, key=re.Match.start), 0), replacement)

    def _stand_in(self, digest: bytes) -> bytes:
        prefix = REPLACED_DIGEST_PREFIX.encode()
        if digest.startswith(prefix):
            return digest
        return (prefix + hmac.digest(self._key, digest, "sha256").hex().encode())[: len(digest)]


def with_changed_parameters_marked(text: bytes) -> bytes:
    """Mark the failures in a CIB whose digests show that the parameters changed since; replaced digests cannot."""
    if b"_last_failure_0" not in text or b"-digest" not in text or (root := parse_cib(text)) is None:
        return text
    try:
        outdated = {id(entry) for entry in outdated_failures(root) if CHANGED_PARAMETERS not in entry.attrib}
    except RecursionError:  # no real CIB is nested so deeply
        return text
    is_outdated = (id(entry) in outdated for entry in root.iter("lrm_rsc_op"))
    mark = b' %b="true"' % CHANGED_PARAMETERS.encode()
    return _OPERATION_TAG.sub(lambda tag: tag[0] + mark if next(is_outdated, False) else tag[0], text)
