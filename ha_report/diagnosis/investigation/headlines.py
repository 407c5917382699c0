"""Adds the trigger to the headline of a failed operation, and keeps that headline short."""

from collections.abc import Iterator

from ha_report.files.safe_regex import when_used
from ha_report.incident.lines.message_clarity import Clarity, clarity
from ha_report.translation import Phrase, with_words, words_in

LONGEST_HEADLINE = 140
_SHORTEST_QUOTATION = 30
_DEEP_PATH = when_used(r"(?<![\w:/.=])(?:/[\w.@+-]+){2,}(/[\w.@+-]+)")
_LABEL = when_used(r"(?i)pass|pwd|secret|token|key\W*$|auth|cred")  # by these, a secret is found and masked later


def with_occasion(title: str, occasion: str) -> str:
    """Return "web could not start on red after OCCASION: ..." for a title that has such a place."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined((with_occasion(title.parts[0], occasion), *title.parts[1:]), title.gap)
    words = dict(title.words)
    if "where" in words:
        words["where"] = Phrase("{where} after {occasion}", where=words["where"], occasion=occasion)
    elif "title" in words:
        words["title"] = with_occasion(words["title"], occasion)
    return title if title.plural else Phrase(title.template, **words)


def fitted(title: str) -> str:
    """Return the fullest form of a title that is short enough; if none is, the title itself."""
    return next((each for each in _shorter_forms(title) if len(each) <= LONGEST_HEADLINE), title)


def _shorter_forms(title: str) -> Iterator[str]:
    yield title
    short = with_words(title, lambda word: _DEEP_PATH.sub(r"…\1", word) if "/" in word else word)  # keeps a TimeWord
    yield short
    for form in (short, _without_preamble(short)):
        longest = max(words_in([form]), key=len, default="")
        room = max(LONGEST_HEADLINE - len(form) + len(longest), _SHORTEST_QUOTATION)
        yield _with_cut(form, longest, room)


def _with_cut(title: str, quotation: str, room: int) -> str:
    return with_words(title, lambda word: _cut_to_reason(word, room) if word == quotation else word)


def _without_preamble(title: str) -> str:
    """Return a title whose reason "A, because B" is only "B"."""
    if not isinstance(title, Phrase):
        return title
    if title.template is None:
        return Phrase.joined(map(_without_preamble, title.parts), title.gap)
    if "title" in title.words:
        return Phrase(title.template, **{**title.words, "title": _without_preamble(title.words["title"])})
    why = title.words.get("why")
    if isinstance(why, Phrase) and why.words.keys() == {"title", "why"}:
        return Phrase(title.template, **{**title.words, "why": why.words["why"]})
    return title


def _cut_to_reason(words: str, room: int) -> str:
    """Return a message without its leading clauses, as long as the rest has a reason, and then without its end."""
    while len(words) > room:
        head, _, rest = words.partition(": ")
        has_subject = "/" in head and clarity(words[:room]) >= Clarity.EVENT
        if has_subject or _LABEL.search(head) or head.count("(") != head.count(")") or clarity(rest) < Clarity.EVENT:
            return _beginning(words, room)
        words = rest
    return words


def _beginning(words: str, room: int) -> str:
    """Return the whole sentences that fit if they have a reason, else the whole words."""
    sentences = words[: room + 2].rpartition(". ")[0]
    if clarity(sentences) >= Clarity.REASON:
        return sentences
    kept = words[: room - 1].rpartition(" ")[0].rstrip(",;:")
    return f"{kept} …" if kept else words
