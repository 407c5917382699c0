"""Renames what the user has named: a source or an archive is often called after a customer, a ticket or a person."""

import re
from collections.abc import Collection
from itertools import count

from collectors.redaction.common_words import COMMON

# Words that help a reader or the parsers, besides the common ones.
_KEPT_WORDS = frozenset(
    "bz2 cf cib conf crm dmesg gz ha hb journalctl mon pcs pe scc sos sosreport stdin tar tgz txt txz xml xz zip zst".split()
)
_NUMBER = r"\d{1,3}|20\d\d(?:[01]\d[0-3]\d)?"  # of a rotation, or a date; longer ones may be those of tickets


def neutral_name(name: str, nodes: Collection[str], taken: Collection[str]) -> str:
    """Return a name that is not `taken`, made of the words of `name` that are common or name a node."""
    hosts = sorted({*nodes, *(node.partition(".")[0] for node in nodes)}, key=len, reverse=True)
    word = "|".join([*(f"{re.escape(host)}(?![^\\W_])" for host in hosts), r"[^\W_]+"])
    kept = [
        separator + found
        for separator, found in re.findall(f"([._-]?)({word})", name)
        if found in hosts or _is_neutral(found.lower())
    ]
    neutral = "".join(kept)
    if not neutral or neutral.startswith("."):
        neutral = f"source{neutral}"
    neutral = neutral.lstrip("_-")
    numbered = (f"{number}-{neutral}" for number in count(2))
    return neutral if neutral not in taken else next(each for each in numbered if each not in taken)


def _is_neutral(word: str) -> bool:
    return word in _KEPT_WORDS or word.encode() in COMMON or re.fullmatch(_NUMBER, word) is not None
