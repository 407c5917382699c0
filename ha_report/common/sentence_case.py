"""Lets a clause stand at the beginning of a sentence, and a sentence stand inside another."""

from collections.abc import Callable

from ha_report.common.translation import SUBJECT_FORMS, Phrase, with_default, with_template

# A clause may also begin with the name of a program or a parameter, which keeps its case.
_ORDINARY_WORDS = frozenset(
    "a all an another both each every neither no none not nothing one only several some somebody someone something the"
    " there this too two as from day fencing link live replication".split()
)
_PRONOUNS = ("it", "its")


def capitalised(clause: str) -> str:
    """Return a clause with a capital letter, unless it begins with a name."""
    return _with_initial(clause, str.upper) if _first_word(clause) in _ORDINARY_WORDS else clause


def as_clause(sentence: str) -> str:
    """Return `sentence` with a small letter, unless it begins with a name."""
    word = _first_word(sentence)
    return _with_initial(sentence, str.lower) if word.istitle() and word.lower() in _ORDINARY_WORDS else sentence


def _with_initial(text: str, change: Callable[[str], str]) -> str:
    if not isinstance(text, Phrase):
        return text
    if text.template is None:
        return Phrase.joined([_with_initial(text.parts[0], change), *text.parts[1:]], text.gap)
    if text.template.startswith("{"):
        name, _, default = text.template[1:].partition("}")[0].partition("|")
        if default and not text.words.get(name):
            return with_default(text, name, change(default[0]) + default[1:])
        words = {key: _with_initial(word, change) if key == name else word for key, word in text.words.items()}
        return with_template(text, str, words)
    return with_template(text, lambda template: change(template[0]) + template[1:], text.words)


def with_subject(clause: str, name: str) -> str | None:
    """Return a clause with a name in place of the "it" or "its" that it begins with; None if it begins otherwise."""
    if not isinstance(clause, Phrase) or not begins_with_pronoun(clause):
        return None
    if clause.template is None:
        first = with_subject(clause.parts[0], name)
        return first and Phrase.joined([first, *clause.parts[1:]], clause.gap)
    if clause.template.startswith("{"):
        key = clause.template[1:].partition("}")[0].partition("|")[0]
        first = with_subject(clause.words.get(key, ""), name)
        return first and with_template(clause, str, {**clause.words, key: first})

    def named(template: str) -> str:
        pronoun, _, rest = template.partition(" ")
        return f"{SUBJECT_FORMS.get(pronoun, pronoun)} {rest}"

    return with_template(clause, named, {**clause.words, "antecedent": name})


def begins_with_pronoun(clause: str) -> bool:
    """Say whether a clause needs its subject to be named before it."""
    return _first_word(clause) in _PRONOUNS


def _first_word(clause: str) -> str:
    return clause.partition(" ")[0]
