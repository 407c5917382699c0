"""Translatable English strings that keep their template and arguments.

The diagnosis runs before a language is chosen, and report.json is always in English.  So a Phrase is an ordinary
English `str` that also keeps its template and arguments (`words`).  Outputs look the template up in a catalogue, as
gettext does with message ids.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import lru_cache
from typing import Any, NamedTuple, Self

_PLACEHOLDER = re.compile(r"\{(\w+)(?:\|([^{}]*))?\}")
_VALUE_MARKER = re.compile("\0(\\d+)\0")
MISSING_VALUE = "its {name}"
PUNCTUATION = (".", ", ", "; ")  # ends or separates the parts of a concatenation; catalogues translate it
# What may stand for a pronoun at the beginning of a template.  Catalogues have only the template with the pronoun.
SUBJECT_FORMS = {"it": "{antecedent}", "its": "{antecedent}'s"}
_SENTENCE_END = "。"  # not followed by a space
_WHOLE_TEMPLATE = "whole_template"  # among the words of a shortened phrase: the template that catalogues have

Translate = Callable[[str, str | None, int | None], str | None]  # template, its plural, the count -> None: not known


class Phrase(str):
    """A string that keeps its template; `{name}` is a placeholder, and `{name|default}` one with a default.

    `words` holds the placeholders' values, which may be Phrases.  A concatenation has `parts`, separated by `gap`.
    """

    __slots__ = ("gap", "number", "parts", "plural", "template", "words")
    template: str | None  # None for a concatenation
    plural: str | None
    number: int | None
    words: Mapping[str, Any]
    parts: tuple[str, ...]
    gap: str

    def __new__(cls, template: str, /, **words: Any) -> Self:
        """Fill in `template` with `words`."""
        return cls._create(filled(template, words), template=template, words=words)

    @classmethod
    def counted(cls, singular: str, plural: str, number: int, /, **words: Any) -> Self:
        """Return the singular or plural phrase, depending on `number`, which fills `{count}`."""
        words = {"count": f"{number:,}"} | words
        text = filled(singular if number == 1 else plural, words)
        return cls._create(text, template=singular, plural=plural, number=number, words=words)

    @classmethod
    def joined(cls, parts: Iterable[str], gap: str = " ") -> Self:
        """Join the non-empty `parts` with `gap`."""
        values = tuple(part for part in parts if part)
        return cls._create(gap.join(values), parts=values, gap=gap)

    @classmethod
    def _create(
        cls,
        text: str,
        *,
        template: str | None = None,
        plural: str | None = None,
        number: int | None = None,
        words: Mapping[str, Any] | None = None,
        parts: tuple[str, ...] = (),
        gap: str = "",
    ) -> Self:
        phrase = str.__new__(cls, text)
        phrase.template, phrase.plural, phrase.number = template, plural, number
        phrase.words = {} if words is None else words
        phrase.parts, phrase.gap = parts, gap
        return phrase

    def __add__(self, other: str) -> Phrase:
        return Phrase.joined((self, other), "")

    def __radd__(self, other: str) -> Phrase:
        return Phrase.joined((other, self), "")

    def __reduce__(self) -> tuple[Any, ...]:
        return _unpickle_phrase, (str(self), {name: getattr(self, name) for name in self.__slots__})


def with_words(text: str, change: Callable[[str], str]) -> str:
    """Apply `change` to each plain string in a phrase, recursively; return the same object if nothing changes."""
    if not isinstance(text, Phrase):
        return change(text)
    if text.template is None:
        parts = [with_words(part, change) for part in text.parts]
        same = all(new is old for new, old in zip(parts, text.parts, strict=True))
        return text if same else Phrase.joined(parts, text.gap)
    words = {name: with_words(word, change) if isinstance(word, str) else word for name, word in text.words.items()}
    if all(word is text.words[name] for name, word in words.items()):
        return text
    return with_template(text, str, words)


def with_template(text: Phrase, change: Callable[[str], str], words: Mapping[str, Any]) -> Phrase:
    """Apply `change` to the template of a phrase and to its plural, and fill them with `words`."""
    template = change(text.template or "")
    if text.plural is None or text.number is None:
        return Phrase(template, **words)
    return Phrase.counted(template, change(text.plural), text.number, **words)


def with_default(text: Phrase, name: str, default: str) -> Phrase:
    """Give the placeholder `name` another default.  A translation keeps its own."""

    def changed(template: str) -> str:
        return _PLACEHOLDER.sub(lambda found: f"{{{name}|{default}}}" if found[1] == name else found[0], template)

    return with_template(text, changed, {_WHOLE_TEMPLATE: text.template, **text.words})


def without_lead_in(text: str) -> str:
    """Return a text without the colon, or the last sentence, that introduces what follows it, in any language."""
    if not isinstance(text, Phrase):
        return text.removesuffix(":")
    if text.template is not None:
        return with_template(text, _template_without_lead_in, {_WHOLE_TEMPLATE: text.template, **text.words})
    if len(text.parts) > 1 and text.endswith(":") and text.parts[-2].endswith("."):
        return Phrase.joined(text.parts[:-1], text.gap)
    return Phrase.joined([*text.parts[:-1], *map(without_lead_in, text.parts[-1:])], text.gap)


def without_colon(text: str) -> str:
    """Like `without_lead_in`, but keep the last sentence."""
    if not isinstance(text, Phrase):
        return text.removesuffix(":")
    if text.template is None:
        return Phrase.joined([*text.parts[:-1], *map(without_colon, text.parts[-1:])], text.gap)
    last = {
        name: without_colon(word)
        for name, word in text.words.items()
        if text.template.endswith(f"{{{name}}}") and isinstance(word, Phrase)
    }
    return with_template(text, without_colon, {_WHOLE_TEMPLATE: text.template, **text.words, **last})


def with_full_stop(text: str) -> str:
    """Return a text with a full stop in place of its last colon, so that another sentence can follow it."""
    bare = without_colon(text)
    return text if bare == text else Phrase.joined((bare, "."), "")


def _template_without_lead_in(template: str) -> str:
    if not template.endswith(":"):
        return template
    return template.rpartition(_SENTENCE_END)[0] or template.rpartition(". ")[0] or template.removesuffix(":")


def words_in(texts: Iterable[object]) -> list[str]:
    """Return the plain strings in `texts`, including the arguments of nested phrases."""
    words: list[str] = []
    for text in texts:
        if not text:  # most values for the sentence of a fact are unused
            continue
        if isinstance(text, Phrase):
            words += words_in(text.parts or text.words.values())
        elif isinstance(text, str):
            words.append(text)
    return words


def values_in(text: str) -> Iterator[str]:
    """Yield the values that were put into a phrase, without those for which its template has no place."""
    if not isinstance(text, Phrase):
        yield text
        return
    used = set(re.findall(r"\{(\w+)", text.template or ""))
    for value in (*text.parts, *(word for name, word in text.words.items() if name in used)):
        if isinstance(value, str):
            yield from values_in(value)
        elif isinstance(value, int):
            yield str(value)


def without_wording(*texts: str) -> str:
    """Return what the files contributed to some texts.  Only this may be searched for names, paths and addresses."""
    return " ".join(value for text in texts for value in values_in(text))


def _unpickle_phrase(text: str, attributes: Mapping[str, Any]) -> Phrase:
    """Rebuild a pickled phrase."""
    return Phrase._create(text, **attributes)  # noqa: SLF001 -- pickle needs a module-level function


class Piece(NamedTuple):
    """A part of a translated text."""

    text: str
    known: bool  # a translation exists, or none is needed
    gap: str  # the separator before this part


def pieces(text: str, translate: Translate, gap: str = "") -> Iterator[Piece]:
    """Yield the parts of a text in another language."""
    if not isinstance(text, Phrase):
        yield Piece(_translate_punctuation(text, translate), known=not re.search("[A-Za-z]{2}", text), gap=gap)
    elif text.template is None:
        separator = _translate_punctuation(text.gap, translate)
        for number, part in enumerate(text.parts):
            yield from pieces(part, translate, separator if number else gap)
    elif text.template.startswith("{antecedent}"):
        yield _piece_with_subject(text, translate, gap)
    else:
        template = translate(text.template, text.plural, text.number)
        if template is None:  # a clause may have been capitalised
            template = translate(_as_clause(text.template), text.plural and _as_clause(text.plural), text.number)
        if template is None and _WHOLE_TEMPLATE in text.words:
            whole = translate(text.words[_WHOLE_TEMPLATE], text.plural, text.number)
            lacks_only_colon = text.words[_WHOLE_TEMPLATE] == f"{text.template}:"
            template = whole and (without_colon(whole) if lacks_only_colon else _template_without_lead_in(whole))
        wording = str(text) if template is None else _fill_translation(template, text.words, translate)
        yield Piece(wording, template is not None, gap)


def _piece_with_subject(text: Phrase, translate: Translate, gap: str) -> Piece:
    """Translate the clause with its pronoun, and put the name before it as a label."""

    def with_pronoun(template: str) -> str:
        subject, _, rest = template.partition(" ")
        return f"{'it' if subject == SUBJECT_FORMS['it'] else 'its'} {rest}"

    [clause] = pieces(with_template(text, with_pronoun, text.words), translate)
    label = translate("{label}: {text}", None, None)
    if not clause.known or label is None:
        return Piece(str(text), clause.known, gap)
    return Piece(filled(label, {"label": text.words["antecedent"], "text": clause.text}), known=True, gap=gap)


def _as_clause(template: str) -> str:
    return template[:1].lower() + template[1:]


def _translate_punctuation(text: str, translate: Translate) -> str:
    if text not in PUNCTUATION:
        return text
    return translate(text, None, None) or text


def separator_before(before: str, piece: Piece) -> str:
    """Return the separator between `before` and `piece`; there is none after a Japanese full stop."""
    return "" if not before or before.endswith(_SENTENCE_END) else piece.gap


def translated(text: str, translate: Translate) -> str:
    """Translate a text; parts without a translation stay in English."""
    result = ""
    for piece in pieces(text, translate):
        result += separator_before(result, piece) + piece.text
    return result


def _fill_translation(template: str, words: Mapping[str, Any], translate: Translate) -> str:
    translated_words = {
        name: translated(word, translate) if isinstance(word, Phrase) else word for name, word in words.items()
    }
    return filled(template, translated_words, translate(MISSING_VALUE, None, None) or MISSING_VALUE)


def filled(template: str, words: Mapping[str, Any], fallback: str = MISSING_VALUE) -> str:
    """Fill in the placeholders of a template; braces inside the values are not expanded."""
    if "{" not in template:
        return template
    split = _split_template(template)
    if split is None:
        return _filled_from_inside(template, words, fallback)
    text, placeholders = split
    has_gap = False
    for name, default, following in placeholders:
        word = words.get(name)
        if not word:
            word, is_default = _placeholder_value(name, default, words, fallback)
            has_gap |= is_default and not word
            if is_default and not word and following.startswith((", ", ": ")):
                text = text.rstrip(" ")
        text = f"{text}{word!s}{following}"
    return _without_gaps(text) if has_gap else text


def _filled_from_inside(template: str, words: Mapping[str, Any], fallback: str) -> str:
    """Fill in a template whose defaults contain placeholders."""
    values: list[tuple[str, bool]] = []  # each value, and whether it is a default that may contain placeholders

    def to_marker(match: re.Match[str]) -> str:
        values.append(_placeholder_value(match[1], match[2], words, fallback))
        return f"\0{len(values) - 1}\0"

    while _PLACEHOLDER.search(template):
        template = _PLACEHOLDER.sub(to_marker, template)
    text = _expand_markers(template, values)
    return _without_gaps(text) if ("", True) in values else text


def _without_gaps(text: str) -> str:
    """Remove the spaces that an empty default leaves."""
    if "  " in text:
        text = re.sub("  +", " ", text)
    return text.rstrip()


@lru_cache(maxsize=1024)
def _split_template(template: str) -> tuple[str, list[tuple[str, str | None, str]]] | None:
    """Return the first text, and the name, default and following text of each placeholder; None if they are nested."""
    if _PLACEHOLDER.search(_PLACEHOLDER.sub(" ", template)):
        return None
    first, *rest = _PLACEHOLDER.split(template)
    return first, list(zip(rest[::3], rest[1::3], rest[2::3], strict=True))


def _placeholder_value(name: str, default: str | None, words: Mapping[str, Any], fallback: str) -> tuple[str, bool]:
    word = words.get(name)
    if word or (word is not None and default is None):
        return str(word), False
    if default is not None:
        return default, True
    return fallback.replace("{name}", name), False


def _expand_markers(text: str, values: list[tuple[str, bool]]) -> str:
    def expand(match: re.Match[str]) -> str:
        inner, is_template = values[int(match[1])]
        return _expand_markers(inner, values) if is_template else inner

    return _VALUE_MARKER.sub(expand, text)
