"""Rewords texts for readers outside the team: no user names or source code locations."""

from collections.abc import Collection, Iterable

from ha_report.cluster.changes.all_changes import changes_of
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.nodes.node_system import system_of
from ha_report.files.safe_regex import lazy_compile
from ha_report.translation import Phrase, with_words
from reports.content.report_data import PostmortemBlock

_SYSTEM_ACCOUNTS = {"root", "hacluster"}  # programs use them, too
_SUDO_RECORD = lazy_compile(r"\S : (?:[^;]{1,80} ; )?(?:HOST|TTY|PWD|USER)=|pam_\w+\(sudo(?:-i)?:")
_SUDO_PROGRAM = lazy_compile(r"; COMMAND=(?:\S*/)?([^\s/…]+)(?!\S| …)")
_SOURCE_LOCATION = lazy_compile(r"^[\w./-]{1,200}\.c:\d+: (?:error:[0-9A-F]{8}:)?")


def without_user_names(data: ClusterData, blocks: Iterable[PostmortemBlock]) -> tuple[PostmortemBlock, ...]:
    """Return `blocks` with personal user names replaced by "an administrator"."""
    accounts = {change.user for change in changes_of(data) if change.user}
    accounts |= {entry.user for node in known_nodes(data) for entry in system_of(data, node).sudo_commands}
    accounts -= _SYSTEM_ACCOUNTS
    return tuple(
        block._replace(
            rows=tuple(
                tuple(
                    _replace_user_names(with_words(cell, _without_sudo_line), accounts, is_first=True) for cell in row
                )
                for row in block.rows
            )
        )
        for block in blocks
    )


def _without_sudo_line(text: str) -> str:
    """Describe a line of sudo instead of quoting it: it names a person, and often their home directory."""
    if not _SUDO_RECORD.search(text):
        return text
    if program := _SUDO_PROGRAM.search(text):
        return Phrase("[a request to run {program}]", program=program[1])
    return Phrase("[a use of sudo]")


def _replace_user_names(text: str, accounts: Collection[str], *, is_first: bool) -> str:
    """Replace the user names `accounts` in a text; `is_first` is true if the text begins a sentence."""
    if not isinstance(text, Phrase) or not any(account in text for account in accounts):
        return text
    if text.template is None:
        starts = [is_first, *(part.rstrip().endswith(".") for part in text.parts[:-1])]
        parts = (
            _replace_user_names(part, accounts, is_first=start) for part, start in zip(text.parts, starts, strict=True)
        )
        return Phrase.joined(parts, text.gap)
    words: dict[str, str] = {}
    for name, word in text.words.items():
        leads = is_first and text.template.startswith("{" + name)
        person = Phrase("An administrator") if leads else Phrase("an administrator")
        if name == "user" and word in accounts:
            words[name] = person
        else:
            words[name] = _replace_user_names(word, accounts, is_first=leads)
    if text.plural is None or text.number is None:
        return Phrase(text.template, **words)
    return Phrase.counted(text.template, text.plural, text.number, **words)


def without_source_location(message: str) -> str:
    """Return a message without the source file and the error number with which it begins."""
    return _SOURCE_LOCATION.sub("", message)
