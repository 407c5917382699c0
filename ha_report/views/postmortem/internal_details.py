"""Rewords texts for readers outside the team: without the names of people."""

from collections.abc import Collection, Mapping

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.configuration import Description
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase, with_words
from ha_report.incidents.period_record import people_who_acted

_SUDO_RECORD = lazy_compile(r"\S : (?:[^;]{1,80} ; )?(?:HOST|TTY|PWD|USER)=|pam_\w+\(sudo(?:-i)?:")
_SUDO_PROGRAM = lazy_compile(r"; COMMAND=(?:\S*/)?([^\s/…]+)(?!\S| …)")
_PLACEHOLDER_AFTER_FULL_STOP = lazy_compile(r"\. \{(\w+)")
_PLACEHOLDER_AFTER_PLACEHOLDER = lazy_compile(r"\{(\w+)\} (?=\{(\w+))")
_HOME = lazy_compile(r"(?<=/home/)[\w.@-]+")


def without_user_names(data: ClusterData, text: str) -> str:
    """Return a text with "an administrator" for each person who acted, and without their names in paths."""
    accounts = people_who_acted(data)

    def impersonal(word: str) -> str:
        if isinstance(word, Description):  # masking must still recognise it
            return word
        word = _without_sudo_line(word)
        if "/home/" not in word:
            return word
        return _HOME.sub(lambda name: "…" if name[0] in accounts else name[0], word)

    return _replace_user_names(with_words(text, impersonal), accounts, is_first=True)


def _without_sudo_line(text: str) -> str:
    """Describe a line of sudo instead of quoting it: it names a person, and often their home directory."""
    if not _SUDO_RECORD.search(text):
        return text
    if program := _SUDO_PROGRAM.search(text):
        return Phrase("[a request to run {program}]", program=program[1])
    return Phrase("[a use of sudo]")


def _sentence_openers(template: str, words: Mapping[str, object]) -> list[str]:
    """Return the placeholders of `template` that follow a full stop: its own, or that of a phrase among the `words`."""
    sentences = {name for name, word in words.items() if isinstance(word, Phrase) and word.endswith(".")}
    after_sentences = [name for before, name in _PLACEHOLDER_AFTER_PLACEHOLDER.findall(template) if before in sentences]
    return [*_PLACEHOLDER_AFTER_FULL_STOP.findall(template), *after_sentences]


def _replace_user_names(text: str, accounts: Collection[str], *, is_first: bool) -> str:
    """Replace the user names `accounts` in a text; `is_first` is true if the text begins a sentence."""
    if not isinstance(text, Phrase) or not any(account in text for account in (*accounts, "root")):
        return text
    if text.template is None:
        starts = [is_first, *(part.rstrip().endswith(".") for part in text.parts[:-1])]
        parts = (
            _replace_user_names(part, accounts, is_first=start) for part, start in zip(text.parts, starts, strict=True)
        )
        return Phrase.joined(parts, text.gap)
    words: dict[str, str] = {}
    sentence_openers = _sentence_openers(text.template, text.words)
    for name, word in text.words.items():
        follows_label = (text.template, name) == ("{label}: {text}", "text")
        is_subject = text.template.startswith("{" + name)
        leads = follows_label or name in sentence_openers or (is_first and is_subject)
        person = Phrase("An administrator") if leads else Phrase("an administrator")
        if name == "user" and word in accounts:
            words[name] = person
        elif name == "user" and word == "root" and is_subject:
            words[name] = Phrase("The root account") if leads else Phrase("the root account")
        else:
            words[name] = _replace_user_names(word, accounts, is_first=leads)
    if text.plural is None or text.number is None:
        return Phrase(text.template, **words)
    return Phrase.counted(text.template, text.plural, text.number, **words)
