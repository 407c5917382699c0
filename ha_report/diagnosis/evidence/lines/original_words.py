"""Quotes the message that a finding explains in other words: readers recognise it, search for it, and it has the details."""

from __future__ import annotations

from collections.abc import Iterator

from ha_report.diagnosis.investigation.messages import clause_of, has_own_header
from ha_report.files.safe_regex import when_used
from ha_report.incident.lines.message_clarity import without_traceback
from ha_report.incident.phrases import clean, shortened
from ha_report.translation import Phrase

# Before a message: corosync's subsystem, a time, a level, the function that logs it, the kernel and its clock.
_HEAD = when_used(
    r"^(?:\[[A-Z ]{2,6}\]\s+|(?i:error|crit|warn(?:ing)?|notice|emerg):\s+|\(?[a-z]+_\w+[:)]\s+|ocf-exit-reason:"
    r"|RA output: \(\S+\) |\++ (?:ocf_exit_reason |ocf_log \w+ )"
    r"|\d{4}-\d\d-\d\d [\d:,.]+ (?:[A-Z]{3,4} \[\d+\] )?|\d{4}/\d\d/\d\d[_ ][\d:]+ (?:\[(?:emerg|alert|crit|error)\] )?|[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d +|(?:[\w.-]+ )?kernel: |\[ *\d+\.\d+\] )+"
)
_OUTPUT = when_used(r"^\S* ?(?:error output|stderr:?) \[ (.*) \]\s*$")  # as Pacemaker logs what an agent prints
_WORD = when_used(r"[^\W\d_]{3,}")
_FOR_DEVELOPERS = " | "  # what follows is left out of syslog, too (CRM_XS in Pacemaker's logging.h)


def bare_message(text: str) -> str:
    """Return a message without what programs write around it."""
    return shortened(_HEAD.sub("", clean(without_traceback(_OUTPUT.sub(r"\1", text)))).partition(_FOR_DEVELOPERS)[0])


def original_words(message: str, *known: str) -> Iterator[Phrase]:
    """Yield a sentence with the message, unless the `known` texts have all its words."""
    if not is_mentioned(message, *known):
        yield Phrase(
            "The message: {words}.", words=bare_message(clause_of(message) if has_own_header(message) else message)
        )


def is_mentioned(message: str, *known: str) -> bool:
    """Say whether the `known` texts have all words of a message."""
    text = " ".join(known).lower()
    return all(word in text for word in _WORD.findall(bare_message(message).lower()))


def with_clue(title: str, words: str) -> Phrase:
    """Return a title that says only that something failed, with the words of the line that shows best why."""
    return Phrase("{title}; the log says: {words}", title=title, words=words)
