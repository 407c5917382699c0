"""`report.md`, which "Copy for ticket" gives, too: Markdown that GitHub and GitLab take whole.

The answer, the headline, a chart, three lines of proof and the remedy are visible; the rest is folded.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from reports.finding_parts import short_title
from reports.formatting import window_text
from reports.html.short_paths import common_folder
from reports.language import Language, language_of
from reports.local_times import in_local_time
from reports.markdown_details import folds
from reports.markdown_finding import certainty, finding_lines, parts, proof, prose, references, remedy
from reports.markdown_text import fenced
from reports.mermaid_gantt import gantt

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from reports.report_data import Report

__all__ = ("finding_lines", "render")

LONGEST = 60_000  # characters; GitHub refuses more than 65,536 ("Body is too long (maximum is 65536 characters)")
LONGEST_TOP = 40_000  # characters that are not folded


def render(report: Report, language: str = "en") -> str:
    """Return the text of report.md."""
    report, say = in_local_time(report), language_of(language)
    window = window_text(report.window)
    footer = say("Window: {window}. Made by ha-report {version}.", window=window, version=report.version)
    printed = set[str]()  # sentences and commands, to print each once
    parts = [fitting([*headline(report, say), *explanation(report, say, printed)], say)]
    room = LONGEST - len(parts[0]) - len(footer) - 1
    for fold in folds(report, report.proof(report.verdict.evidence).rest, say, printed):
        parts.append(fold.within(room // 2, say))  # half, so that the last parts get some room, too
        room -= len(parts[-1])
    return f"{without_folder(''.join(parts), common_folder([entry.path for entry in report.inputs]))}{footer}\n"


def without_folder(text: str, folder: str) -> str:
    """Return a text with the paths of files, which begin a line or a code span, without the folder of all files."""
    return re.sub(f"^{re.escape(folder)}|(?<=`){re.escape(folder)}", "", text, flags=re.MULTILINE) if folder else text


def fitting(pieces: Iterable[list[str]], say: Language) -> str:
    """Return pieces as text, as many as fit; each is a list of lines that belong together."""
    texts = ["\n".join(lines) + "\n" for lines in pieces if lines]
    size = 0
    for number, text in enumerate(texts):
        size += len(text)
        if size > LONGEST_TOP:
            more = say.counted(
                "{count} more is in report.json.", "{count} more are in report.json.", len(texts) - number
            )
            return "".join([*texts[:number], f"{more}\n\n"])
    return "".join(texts)


def headline(report: Report, say: Language) -> Iterator[list[str]]:
    """Yield what is down now, in one line, and the headline, which comes first where all is well."""
    texts = [(part.label, prose(part.whole, say)) for part in report.answer]
    answer = [" · ".join(f"**{text}**" if label else text for label, text in texts), ""] if texts else []
    sentence = [f"# {prose(short_title(report.verdict.sentence), say)}", ""]
    yield from (sentence, answer) if report.verdict.is_healthy else (answer, sentence)


def explanation(report: Report, say: Language, printed: set[str]) -> Iterator[list[str]]:
    """Yield the cause, the chart, the first lines of the proof, and the remedy."""
    found = report.verdict
    if found.finding:
        yield [certainty(found.finding, say), ""]
    yield from parts(found, say, printed)
    chart = gantt(report, say)
    if chart:
        yield [*fenced(chart, "mermaid")]
    if found.evidence:
        yield [
            f"**{say('Proof') if found.finding else say('Log lines about it')}**",
            "",
            *proof(report.proof(found.evidence).first),
        ]
    if advised := found.finding or found.reminder:
        yield from remedy(advised, report.node_names, say, printed)
        yield [*references(advised, say)]
