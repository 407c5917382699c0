"""Joins a statement and its reason without making a chain of colons."""

from ha_report.common.translation import Phrase, with_words


def with_reason(title: str, why: str | None) -> Phrase:
    """Append a reason, if there is one: after a colon, unless a neighbouring clause has one already."""
    if not why:
        return title if isinstance(title, Phrase) else Phrase.joined([title])
    if ": " not in _own_clauses(title)[-1] + _own_clauses(why)[0]:
        return Phrase("{title}: {why}", title=title, why=why)
    if why.partition(" ")[0].istitle():
        return Phrase("{title}. {why}", title=title, why=why)
    return Phrase("{title}; {why}", title=title, why=why)


def _own_clauses(text: str) -> list[str]:
    """Return the clauses of a text, without the colons of the messages that it quotes."""
    return with_words(text, lambda word: word.replace(": ", " ")).split("; ")
