"""Tells the final check what the original had: its secrets and names, without those that masking.md lets stay."""

import re
from collections.abc import Iterable

from collectors.redaction.check.finished_files import FOUND_BY_CHECK
from collectors.redaction.check.searches import NameSearch
from collectors.redaction.name_positions import is_telling
from collectors.redaction.pseudonyms import PSEUDONYM_WORD, Pseudonyms
from collectors.redaction.repeated_values import KnownSecrets
from collectors.redaction.settings.keywords import keywords_around
from collectors.redaction.structure.known_names import is_known_name


def original_secrets(known: KnownSecrets, found_by_check: Iterable[bytes] = ()) -> list[bytes]:
    """Remember the values that the check has found, and return all that may stand nowhere."""
    for value in found_by_check:
        known.learn(value, FOUND_BY_CHECK)
    return [
        value
        for value in known.values
        if known.needs_word_boundaries(value) is not None
        if not (is_known_name(value) or b"******" in value or re.fullmatch(PSEUDONYM_WORD.encode(), value))
    ]


def original_names(pseudonyms: Pseudonyms | None) -> NameSearch | None:
    """Return the search for all that has a pseudonym.  An address can also be the pseudonym of another."""
    if pseudonyms is None:
        return None
    names = [name for name in pseudonyms.real_names() if is_telling(name) and name not in pseudonyms.parameters]
    addresses = pseudonyms.addresses.known
    usual_words = [word.encode() for name in names for word in keywords_around(name.lower().decode("latin-1"))]
    return NameSearch(names, addresses.keys() - addresses.values(), usual_words)
