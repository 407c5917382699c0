"""Says what `share` has written, where it fits, and what to check."""

import shlex
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from ha_report.commands.share_destination import ResultPaths
from ha_report.files.bundle_format import first_names
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line
from reports.text.formatting import count_text, size_text

_MAX_NAMES = 12


class Tracker(NamedTuple):
    """A place to post to, with its limit for an attachment."""

    name: str
    limit_bytes: int
    limit_text: str


# Sources: "Attaching files" in GitHub's documentation; maxattachmentsize in Bugzilla/Config/Attachment.pm, which counts
# units of 1,024 bytes; DEFAULT_MAX_MESSAGE_SIZE in Mailman's Defaults.py.
TRACKERS = (
    Tracker("GitHub", 25_000_000, "25 MB"),
    Tracker("Bugzilla", 1000 * 1024, "1,000 KB, unless the site has changed it"),
)


class ArchiveContents(NamedTuple):
    """What the archive has."""

    file_count: int
    period: str | None  # that the logs cover
    kept_names: list[str]
    stand_in_count: int
    quoted_words: dict[str, str]  # the replaced words that the diagnosis quotes, with their stand-ins
    is_shortened: bool
    is_configuration_mistake: bool


def summary_lines(files: ResultPaths, contents: ArchiveContents, terminal: Terminal) -> Iterator[str]:
    """Yield the lines for the user."""
    size = files.archive.stat().st_size
    logs = f", with the logs of {contents.period}" if contents.period else ""
    replaced = "Hosts, logins and addresses"
    if contents.stand_in_count:
        replaced = f"Hosts, logins, addresses and {count_text(contents.stand_in_count, 'other word')}"
    archive = (
        f"Wrote {files.archive} ({size_text(size)}): the file to attach. It has the report and "
        f"{count_text(contents.file_count, 'file')}{logs}. Secrets are masked. {replaced} have stand-ins."
    )
    texts = (
        archive,
        f"Wrote {files.text}: the text to paste.",
        f"Wrote {files.pseudonym_map}: the real word behind each stand-in. Do not share it.",
    )
    for text in texts:
        yield from terminal.wrapped(text, "", "  ", cuts_words=False)
    yield ""
    yield from _limit_lines(size, is_shortened=contents.is_shortened)
    yield from terminal.heading("Before you post")
    if contents.is_configuration_mistake:
        yield "- This looks like a configuration mistake, not a bug."
    for text in _checks(files, contents):
        yield from terminal.wrapped(one_line(text), "- ", "  ", cuts_words=False)


def keep_options(words: Iterable[str]) -> str:
    """Return the options that keep `words`."""
    return shlex.join(argument for word in words for argument in ("--keep", word))


def _limit_lines(size: int, *, is_shortened: bool) -> Iterator[str]:
    for tracker in TRACKERS:
        verdict = "Fits" if size <= tracker.limit_bytes else "Too large for"
        yield f"{verdict} {tracker.name} (limit: {tracker.limit_text})."
    yield "For a mailing list, link to the archive: Mailman's default limit is 40 KB."
    if any(size > tracker.limit_bytes for tracker in TRACKERS):
        options = "--logs none" if is_shortened else "--incident N, --from TIME or --logs none"
        yield f"To make it smaller, add {options}."


def _checks(files: ResultPaths, contents: ArchiveContents) -> Iterator[str]:
    yield f"Describe the problem at the top of {files.text}, and read the rest."
    if quoted := contents.quoted_words:
        pairs = first_names([f"{word} ({stand_in})" for word, stand_in in quoted.items()], _MAX_NAMES)
        yield (
            f"The cause quotes words that were replaced: {pairs}. To keep one that is not private, "
            f"run share again with --force {keep_options([*quoted][:1])}."
        )
    if contents.kept_names:
        yield f"These names stay, as they are words of the software: {first_names(contents.kept_names, _MAX_NAMES)}."
    yield "To replace a word that stays, run share again with --force --hide WORD."
