"""Lets a clause stand at the beginning of a sentence."""

from ha_report.common.translation import Phrase, with_template

# A clause may also begin with the name of a program or a parameter, which keeps its case.
_ORDINARY_WORDS = frozenset(
    "a all an another both each every neither no none not nothing one only several some somebody something the there this"
    " too two as fencing live replication".split()
)
_PRONOUNS = ("it", "its")


def capitalised(clause: str) -> str:
    """Return a clause with a capital letter, unless it begins with a name."""
    if not isinstance(clause, Phrase) or _first_word(clause) not in _ORDINARY_WORDS:
        return clause
    if clause.template is None:
        return Phrase.joined([capitalised(clause.parts[0]), *clause.parts[1:]], clause.gap)
    if clause.template.startswith("{"):
        name = clause.template[1:].partition("}")[0]
        words = {key: capitalised(word) if key == name else word for key, word in clause.words.items()}
        return with_template(clause, str, words)
    return with_template(clause, lambda template: template[0].upper() + template[1:], clause.words)


def begins_with_pronoun(clause: str) -> bool:
    """Say whether a clause needs its subject to be named before it."""
    return _first_word(clause) in _PRONOUNS


def _first_word(clause: str) -> str:
    return clause.partition(" ")[0]
