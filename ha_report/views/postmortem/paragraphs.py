"""Joins the sentences of a row."""

from collections.abc import Iterable

from ha_report.common.translation import Phrase

_MAX_SENTENCES = 12  # of a row


def paragraph(texts: Iterable[str]) -> str:
    """Return each text once, with a full stop."""
    sentences = list(dict.fromkeys(map(_as_sentence, filter(None, texts))))
    if len(sentences) > _MAX_SENTENCES:
        more = Phrase("{count} more entries are omitted", count=f"{len(sentences) - _MAX_SENTENCES + 1:,}")
        sentences[_MAX_SENTENCES - 1 :] = [_as_sentence(more)]
    return Phrase.joined(sentences)


def labelled(label: str, text: str) -> str:
    """Return a text after its label."""
    return Phrase("{label}: {text}", label=label, text=text)


def _as_sentence(text: str) -> str:
    return text if text.endswith((".", "!", "?")) else Phrase("{sentence}.", sentence=text)
