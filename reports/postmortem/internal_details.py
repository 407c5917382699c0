"""Rewords texts for readers outside the team: no personal accounts, cut paths or places in source code."""

from collections.abc import Collection, Iterable

from ha_report.files.safe_regex import when_used
from ha_report.incident.changes.all_changes import changes_of
from ha_report.incident.incident import Incident
from ha_report.incident.results.finding import Finding
from ha_report.translation import Phrase, with_words
from reports.content.report_data import PostmortemBlock

_SYSTEM_ACCOUNTS = {"root", "hacluster"}  # programs use them, too
_CUT_PATH = when_used(r"…(/[\w.@+-]+)")
_PATH = when_used(r"/[\w./@+-]+")
_SOURCE_PLACE = when_used(r"^[\w./-]{1,200}\.c:\d+: (?:error:[0-9A-F]{8}:)?")


def without_accounts(incident: Incident, blocks: Iterable[PostmortemBlock]) -> tuple[PostmortemBlock, ...]:
    """Return blocks in which "an administrator" made the changes."""
    accounts = {change.user for change in changes_of(incident) if change.user} - _SYSTEM_ACCOUNTS
    return tuple(
        block._replace(rows=tuple(tuple(_unnamed(cell, accounts, is_first=True) for cell in row) for row in block.rows))
        for block in blocks
    )


def _unnamed(text: str, accounts: Collection[str], *, is_first: bool) -> str:
    """Return a text without the accounts that act in it; `is_first` says that it begins a sentence."""
    if not isinstance(text, Phrase) or not any(account in text for account in accounts):
        return text
    if text.template is None:
        starts = [is_first, *(part.rstrip().endswith(".") for part in text.parts[:-1])]
        parts = (_unnamed(part, accounts, is_first=start) for part, start in zip(text.parts, starts, strict=True))
        return Phrase.joined(parts, text.gap)
    words = {}
    for name, word in text.words.items():
        leads = is_first and text.template.startswith("{" + name)
        person = Phrase("An administrator") if leads else Phrase("an administrator")
        words[name] = person if name == "user" and word in accounts else _unnamed(word, accounts, is_first=leads)
    if text.plural is None or text.number is None:
        return Phrase(text.template, **words)
    return Phrase.counted(text.template, text.plural, text.number, **words)


def with_whole_paths(title: str, finding: Finding) -> str:
    """Return a title with each cut path as the explanation has it; if that is ambiguous, with the file's name."""
    paths = {path.rstrip(".") for path in _PATH.findall(f"{finding.claim.faulty} {finding.cause}")}

    def whole(end: str) -> str:
        fitting: list[str] = [path for path in paths if path.endswith(end)]
        return fitting[0] if len(fitting) == 1 else end[1:]

    return with_words(title, lambda word: _CUT_PATH.sub(lambda cut: whole(cut[1]), word) if "…" in word else word)


def without_source_place(message: str) -> str:
    """Return a message without the source file and the error number with which it begins."""
    return _SOURCE_PLACE.sub("", message)
