"""Lets a clause stand at the beginning of a sentence."""

from ha_report.common.translation import SUBJECT_FORMS, Phrase, with_template

# A clause may also begin with the name of a program or a parameter, which keeps its case.
_ORDINARY_WORDS = frozenset(
    "a all an another both each every neither no none not nothing one only several some somebody something the there this"
    " too two as from day fencing live replication".split()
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
