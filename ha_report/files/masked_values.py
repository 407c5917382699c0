"""Numbered masks in service configurations, which show whether two masked values are equal.

    password = ******~kqzv12

The number counts the distinct values masked in one run, so it reveals nothing about the value.  The letters identify
the run.
"""

from collections.abc import Iterable

from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase

TOO_MANY_SECRETS = Phrase(
    "The files contain too many secrets to remember. Some may be unmasked where nothing labels them."
)
MASKED = lazy_compile(r"\*{6}(?:~(?P<run>[a-z]{4})?\d{1,9})?")
STAND_IN = r"(?i:rsc|fence|dir|file|word|id|x)\d+"  # what `share` writes for a word; its digits belong to that word
REPLACED_DIGEST_PREFIX = "00000000"  # of what stands in for one of Pacemaker's digests
CHANGED_PARAMETERS = (
    "ha-report-parameters-changed"  # an attribute of a failure, which says what its real digests showed
)


def are_comparable(texts: Iterable[str]) -> bool:
    """Return whether the numbered masks in some texts come from one run."""
    return (
        len({match["run"] for text in texts if "~" in text for match in MASKED.finditer(text) if "~" in match[0]}) <= 1
    )


def has_numbered_mask(text: str) -> bool:
    """Return whether a text has a mask with a number."""
    return any("~" in match[0] for match in MASKED.finditer(text))


def without_numbers(text: str) -> str:
    """Replace numbered masks with plain ones."""
    return MASKED.sub("******", text)
