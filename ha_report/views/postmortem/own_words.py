"""Tells a finding in ha-report's own words, without text from logs and files."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ha_report.common.translation import Phrase, with_template
from ha_report.results.finding import Basis, Finding

_MOST_WORDS_IN_A_NAME = 4
_SHORTEST_MESSAGE = 16  # characters; a shorter one may be a name


def own_words(finding: Finding) -> str | None:
    """Return what failed and why, or else only what failed; None if the finding says neither without a message."""
    return _failure_and_reason(finding) or finding.gist.failure


def tells_cause(finding: Finding) -> bool:
    """Say whether a finding names a cause, and `own_words` has it."""
    return finding.basis.names_cause and _failure_and_reason(finding) is not None


def _failure_and_reason(finding: Finding) -> str | None:
    gist = finding.gist
    said = [*finding.claim.reasoning.quoted_messages, *(part.words for part in finding.parts if part.words)]
    messages = [message for message in said if len(message) >= _SHORTEST_MESSAGE and " " in message]
    texts = [gist.with_failure if finding.basis.names_cause else None, gist.headline]
    texts.append(None if finding.basis is Basis.QUOTED else finding.title)
    for text in filter(None, texts):
        trimmed = _without_asides(text, messages) if finding.basis.names_cause else text
        if not quotes_a_line(trimmed, messages):
            return trimmed
    return None


def quotes_a_line(text: str, messages: Sequence[str] = ()) -> bool:
    """Say whether a text has one of some messages, or a value that is running text, and so from a log or a file."""
    if not isinstance(text, Phrase):
        return any(message in text for message in messages)
    shown = _shown_words(text.template or "", text.words)
    has_value = any(_is_quotation(name, word, messages) for name, word in shown.items())
    has_value |= "logged: {" in (text.template or "")
    phrases = (word for word in shown.values() if isinstance(word, Phrase))
    return has_value or any(quotes_a_line(each, messages) for each in (*phrases, *text.parts))


def has_place_for(text: str, name: str) -> bool:
    """Say whether a text shows the value of a placeholder, at any depth."""
    if not isinstance(text, Phrase):
        return False
    shown = _shown_words(text.template or "", text.words)
    return bool(shown.get(name)) or any(has_place_for(each, name) for each in (*shown.values(), *text.parts))


def _shown_words(template: str, words: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values that a template has a place for.  Phrases are given more, such as the message itself."""
    return {name: word for name, word in words.items() if f"{{{name}}}" in template or f"{{{name}|" in template}


def _is_quotation(name: str, word: object, messages: Sequence[str]) -> bool:
    if name == "command" or isinstance(word, Phrase) or not isinstance(word, str):
        return False
    return len(word.split()) > _MOST_WORDS_IN_A_NAME or any(message in word for message in messages)


def _without_asides(text: str, messages: Sequence[str]) -> str:
    """Drop the quotations that stand in brackets, or after a colon at the end of a clause."""
    if not isinstance(text, Phrase):
        return text
    if text.template is None:
        return Phrase.joined((_without_asides(part, messages) for part in text.parts), text.gap)
    quoted = "|".join(name for name, word in text.words.items() if _is_quotation(name, word, messages))
    value = rf"\{{(?:{quoted})(?:\|[^{{}}]*)?\}}"
    template = re.sub(rf" \({value}\)|: {value}$", "", text.template) if quoted else text.template
    words = {name: _without_asides(word, messages) for name, word in text.words.items()}
    return with_template(text, lambda each: template if each == text.template else each, words)
