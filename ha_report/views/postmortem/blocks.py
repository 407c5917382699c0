"""Builds the blocks of the postmortem, each row with the ids of the facts that it states."""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from ha_report.common.translation import Phrase
from reports.content.report_data import PostmortemBlock

MAX_ITEMS = 12
_TO_BE_COMPLETED = Phrase("To be completed")

Blocks = tuple[PostmortemBlock, ...]  # empty if there is nothing to say


class Row(NamedTuple):
    """A row of a table."""

    cells: tuple[str, ...]
    facts: tuple[str, ...]


class ListItem(NamedTuple):
    """An item of a list."""

    text: str
    facts: tuple[str, ...] = ()


class SummarySentence(NamedTuple):
    """One of the three sentences of the summary."""

    text: str = ""  # empty if the files tell nothing
    question: str = ""  # for the author, on what they leave open


def summary(*sentences: SummarySentence) -> Blocks:
    """Return the paragraph that opens the postmortem, with its gaps in their places."""
    rows = tuple((text and as_sentence(text), question and _TO_BE_COMPLETED, question) for text, question in sentences)
    return (PostmortemBlock("summary", rows, ((),) * len(rows)),)


def paragraph(*sentences: str) -> Blocks:
    """Return sentences as a paragraph."""
    text = Phrase.joined(as_sentence(sentence) for sentence in sentences if sentence)
    return (PostmortemBlock("paragraph", ((text,),), ((),)),) if text else ()


def bullets(items: Iterable[ListItem]) -> Blocks:
    """Return a list with each item once; a single one is a paragraph."""
    shown = list({item.text: item for item in items}.values())
    if len(shown) > MAX_ITEMS:
        omitted = shown[MAX_ITEMS - 1 :]
        more = Phrase("{count} more entries are omitted", count=f"{len(omitted):,}")
        shown[MAX_ITEMS - 1 :] = [ListItem(more, tuple(fact for item in omitted for fact in item.facts))]
    if not shown:
        return ()
    rows = tuple((as_sentence(item.text),) for item in shown)
    return (PostmortemBlock("list" if len(rows) > 1 else "paragraph", rows, tuple(item.facts for item in shown)),)


def table(head: tuple[str, ...], rows: Sequence[Row]) -> Blocks:
    """Return a table, if it has rows."""
    if not rows:
        return ()
    return (PostmortemBlock("table", (head, *(row.cells for row in rows)), ((), *(row.facts for row in rows))),)


def gap(question: str) -> Blocks:
    """Return a marked place for what only people know."""
    return (PostmortemBlock("gap", ((_TO_BE_COMPLETED, question),), ((),)),)


def labelled(label: str, text: str) -> str:
    """Return a text after its label."""
    return Phrase("{label}: {text}", label=label, text=text)


def as_sentence(text: str) -> str:
    """Return a text with a full stop."""
    if text.endswith((".", "!", "?")):
        return text
    return Phrase("{sentence}.", sentence=text)


def retold(text: str) -> str:
    """Mark a text of the answer, which speaks to the engineer on call, for `reports/postmortem/plain_english.py`."""
    return Phrase("{retold}", retold=text)


def retold_clause(text: str) -> str:
    """Like `retold`, for a text that does not begin its sentence."""
    return Phrase("{retold_clause}", retold_clause=text)
