"""Finds the words that signs join in the texts of the software, such as no-quorum-policy and pe-input-%d."""

import re
from collections.abc import Iterable
from itertools import pairwise

from collectors.redaction.vocabulary.tokens import JOINT
from collectors.redaction.vocabulary.words import PAIR, as_compound
from tools.vocabulary.word_uses import with_gaps

_RUN = re.compile(rf"[A-Za-z\d]+(?:(?:{JOINT.pattern})[A-Za-z\d]+)+")
_LABEL = re.compile(r"[A-Za-z\d]+(?:[-_]{1,2}[A-Za-z\d]+)+")
_NUMBERED = re.compile(r"(?:.*[\W_])?0(?:[\W_].*)?")
_LIKE_HOST = re.compile(
    r"(?i)(?:test|dev|vm|xen|docker|podman|container|master|server|remote|template|group|key|name|crm|order|target|list|day|link"
    r"|block|custom|item|first|good|user|localhost|postgresql|linux|darwin|member|online|report|history)[-_@#]0"
)
_AFTER_USER = re.compile(r"\b[Uu]ser ([A-Za-z]+)")
_MAX_LENGTH = 48


def compounds_in(texts: Iterable[str], *, with_numbers: bool) -> set[str]:
    """Return the lines for the compounds of `texts`, and for the pairs of words that `words.py` describes."""
    plain = with_gaps("\n".join(texts), number="0")
    runs = set(map(as_compound, set(_RUN.findall(plain))))
    lines = {*_LABEL.findall(run) for run in runs} | {run for run in runs if "." not in run}
    lines.update(f"{PAIR}user {word.lower()}" for word in _AFTER_USER.findall(plain))
    for run in runs:
        labels = [re.split(r"[\W_]+", label) for label in run.split(".")]
        lines.update(f"{PAIR}{left[-1]}.{right[0]}" for left, right in pairwise(labels))
    wanted = (line for line in lines if len(line) <= _MAX_LENGTH and re.search("[A-Za-z]{2}", line))
    return {
        line for line in wanted if (with_numbers or not _NUMBERED.fullmatch(line)) and not _LIKE_HOST.fullmatch(line)
    }
