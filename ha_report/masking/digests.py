"""Masks Pacemaker's digests in the texts of a report, as anyone could test guesses at a masked password against them.

A bundle keeps those that cover no secret, for crm_simulate.  A report has no use for any.
"""

from collections.abc import Sequence

from collectors.redaction.detect import MASK
from collectors.redaction.digests import DigestReplacer
from collectors.redaction.exposing_digests import DIGEST_MARKER
from ha_report.files.masked_values import REPLACED_DIGEST_PREFIX


class _DigestMask(DigestReplacer):
    """Needs no key, so that two reports on the same files are equal."""

    def _stand_in(self, digest: bytes) -> bytes:
        return digest if digest.startswith(REPLACED_DIGEST_PREFIX.encode()) else MASK


def without_digests(texts: Sequence[bytes]) -> list[bytes]:
    """Return the texts with their digests masked; other sums, such as the IDs of boots, stay."""
    replace = _DigestMask().replace
    return [replace(text) if DIGEST_MARKER.search(text) else text for text in texts]
