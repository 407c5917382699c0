"""Builds the paragraphs and lists of the postmortem, each with the ids of the facts that it states."""

from collections.abc import Iterable

from ha_report.translation import Phrase
from ha_report.wording.statements import Statement
from reports.content.report_data import PostmortemBlock

MAX_ITEMS = 12


def paragraph(sentences: Iterable[str | Statement]) -> tuple[PostmortemBlock, ...]:
    """Return sentences as a paragraph; nothing if there are none."""
    items = list(sentences)
    text = Phrase.joined(dict.fromkeys(map(_text, items)))
    facts = tuple(fact for sentence in items for fact in _fact_ids(sentence))
    return (PostmortemBlock("paragraph", ((text,),), (facts,)),) if text else ()


def bullets(sentences: Iterable[str | Statement]) -> tuple[PostmortemBlock, ...]:
    """Return sentences as a list, each once; a single one is a paragraph."""
    items = list({_text(sentence): sentence for sentence in sentences}.values())
    if len(items) <= 1:
        return paragraph(items)
    if rest := items[MAX_ITEMS:]:
        more = Phrase("{count} more entries are omitted", count=f"{len(rest) + 1:,}")
        items[MAX_ITEMS - 1 :] = [Statement(more, tuple(fact for item in rest for fact in _fact_ids(item)), ())]
    return (PostmortemBlock("list", tuple((_text(item),) for item in items), tuple(map(_fact_ids, items))),)


def _text(sentence: str | Statement) -> str:
    return sentence.sentence if isinstance(sentence, Statement) else sentence


def _fact_ids(sentence: str | Statement) -> tuple[str, ...]:
    return sentence.facts if isinstance(sentence, Statement) else ()
