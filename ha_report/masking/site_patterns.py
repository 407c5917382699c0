"""The patterns by which a site names its own secrets: -p on the command line, `secrets` in `ha_report.load`."""

import re
from collections.abc import Sequence

from collectors.redaction.detect import SecretFinder


def secret_patterns(given: Sequence[str]) -> tuple[str, ...]:
    """Return the regular expressions in `given`; as in hb_report, blanks separate several.  Raises re.error."""
    SecretFinder(given)
    parts = [part for pattern in given for part in pattern.split() if _is_regex(part)]
    return tuple(dict.fromkeys((*given, *parts)))


def is_site_secret(patterns: Sequence[str], name: str) -> bool:
    """Return whether one of the patterns matches the end of a name, as it must in a text."""
    return any((match := re.search(rf"(?:{pattern})\Z", name)) and match[0] for pattern in patterns)


def _is_regex(text: str) -> bool:
    try:
        re.compile(text)
    except re.error:
        return False
    return True
