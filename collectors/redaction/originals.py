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
    """Remember the values that the check has found, and return all values that must not appear in any copy."""
    for value in found_by_check:
        known.learn(value, FOUND_BY_CHECK)
    secrets = []
    for value in known.values:
        is_masked_everywhere = known.needs_word_boundaries(value) is not None
        if is_masked_everywhere and not _may_stay(value):
            secrets.append(value)
    return secrets


def _may_stay(value: bytes) -> bool:
    """Return whether a value is a known name, has a mask already, or is a pseudonym."""
    return bool(is_known_name(value) or b"******" in value or re.fullmatch(PSEUDONYM_WORD.encode(), value))


def original_names(pseudonyms: Pseudonyms | None) -> NameSearch | None:
    """Return the search for the real names and addresses that have pseudonyms."""
    if pseudonyms is None:
        return None
    names = [name for name in pseudonyms.real_names() if is_telling(name) and name not in pseudonyms.parameters]
    pseudonym_by_address = pseudonyms.addresses.known
    # A real address that is also the pseudonym of another one may appear in the copy.
    addresses = pseudonym_by_address.keys() - pseudonym_by_address.values()
    usual_words = keywords_around({name.lower().decode("latin-1") for name in names})
    return NameSearch(names, addresses, map(str.encode, usual_words))
