"""The mask of a value in a service's configuration, by which equal values can be told from different ones.

    password = ******~kqzv12

The number counts the distinct values that one run has masked, so it says nothing of the value.  The letters name that run.
"""

from collections.abc import Iterable

from ha_report.files.safe_regex import when_used

MASKED = when_used(r"\*{6}(?:~(?P<run>[a-z]{4})?\d{1,9})?")


def are_comparable(texts: Iterable[str]) -> bool:
    """Return whether the numbered masks in some texts come from one run."""
    return (
        len({found["run"] for text in texts if "~" in text for found in MASKED.finditer(text) if "~" in found[0]}) <= 1
    )


def without_numbers(text: str) -> str:
    """Return a text in which all masks are alike."""
    return MASKED.sub("******", text)
