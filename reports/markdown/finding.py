"""A finding in Markdown: cause, remedy, proof and references."""

from collections.abc import Iterable, Iterator, Sequence

from ha_report.cluster.model.core import Evidence
from ha_report.common.safe_regex import lazy_compile
from ha_report.incidents.account.model import AccountLink
from ha_report.knowledge.actions import MILD_EFFECTS
from ha_report.results.finding import Aspect, Finding
from reports.content.report_data import Report
from reports.findings.evidence_parts import with_clues
from reports.findings.labelled_parts import certainty_label, further_reading, labelled_parts, parts_not_in_account
from reports.findings.remedy_steps import RemedyStep, StepCommand, group_under_headings, numbered_steps
from reports.markdown.escaping import code_block, escaped, shortened
from reports.summary.answer_data import Headline, finding_of
from reports.text.control_characters import one_line
from reports.text.language import Language

MAX_TEXT_LENGTH = 2_000  # characters of a log line, and of a sentence, which may quote one
_BETWEEN_SENTENCES = lazy_compile(r"(?<=[\w)`\"][\w)`\"][.]) +|(?<=。)")
_LINK = lazy_compile(r"(?:^|(?<=: ))https://[^\s<>`]+$")


def finding_lines(
    finding: Finding, report: Report, say: Language, printed: set[str] | None = None, *, is_short: bool = False
) -> Iterator[str]:
    """Yield one finding; sentences and commands that are in `printed` are left out, the others are added to it.

    With `is_short`, only the first lines of the proof are shown.
    """
    if printed is None:
        printed = set()
    yield from (f"## {prose(finding.title, say)}", "")
    yield from (certainty_line(finding, say), "")
    for part in explanation_blocks(finding, say, printed):
        yield from part
    lines = report.proof(finding.evidence)
    shown = lines.first if is_short else (*lines.first, *lines.rest)
    yield from proof_block(shown)
    for step in remedy_blocks(numbered_steps(finding), say, printed):
        yield from step
    yield from reference_lines(finding, say)


def explanation_blocks(
    subject: Finding | Headline, say: Language, printed: set[str], account: Sequence[AccountLink] = ()
) -> Iterator[list[str]]:
    """Yield the lines of each part of an explanation, without what is in `printed` or in the `account`."""
    own_parts = parts_not_in_account(labelled_parts(subject), account)
    finding = finding_of(subject)
    for labelled in with_clues(own_parts, finding):
        label = f"**{prose(labelled.label, say)}:**"
        if labelled.aspect is Aspect.SAID:
            quotations = [prose(part.words or part.sentence, say) for part in labelled.parts]
            new = [line for words in quotations if words not in printed for line in (f"> {words}", "")]
            printed.update(quotations)
            yield [label, "", *new] if new else []
        elif labelled not in own_parts:
            items = [
                item for part in labelled.parts if (item := take_new_sentences(prose(part.sentence, say), printed))
            ]
            yield [label, "", *(f"- {item}" for item in items), ""] if items else []
        elif text := take_new_sentences(prose(labelled.text, say), printed):
            paragraph = text if isinstance(subject, Headline) and not subject.finding else f"{label} {text}"
            yield [paragraph, ""]


def prose(text: str, say: Language) -> str:
    """Return a text in its language, as Markdown."""
    return escaped(shortened(say.text(text), MAX_TEXT_LENGTH))


def take_new_sentences(text: str, printed: set[str]) -> str:
    """Return the sentences of `text` that are not yet in `printed`, and add them to it."""
    sentences = _BETWEEN_SENTENCES.split(text)
    new = [sentence for sentence in sentences if sentence not in printed]
    printed.update(sentences)
    separator = "" if "。" in text else " "
    return separator.join(new)


def certainty_line(finding: Finding, say: Language) -> str:
    """Return the line with a finding's severity, confidence and rule."""
    confidence = certainty_label(finding)
    words = {"severity": say(finding.severity), "confidence": say(confidence), "rule": escaped(finding.rule)}
    line = say("Severity: {severity}. Confidence: {confidence}. Rule: {rule}.", **words)
    if finding.outcome:
        line += " " + say("Outcome: {outcome}.", outcome=prose(finding.outcome, say))
    return line


def proof_block(evidence: Iterable[Evidence], longest: int = MAX_TEXT_LENGTH) -> Iterator[str]:
    """Yield log lines in a fence, each below its file and line number."""
    lines = [
        text
        for line in evidence
        for text in (f"{one_line(line.file)}:{line.line}", f"    {one_line(shortened(line.text, longest))}")
    ]
    if lines:
        yield from code_block(lines)


def remedy_blocks(plan: Sequence[RemedyStep], say: Language, printed: set[str]) -> Iterator[list[str]]:
    """Yield the lines of each step of the remedy and the verification, numbered consecutively."""
    number = 0
    for title, steps in group_under_headings(plan):
        heading = [f"**{prose(title, say)}**", ""]
        for step in steps:
            lines = step_lines(step, number + 1, say, printed)
            if lines:
                number += 1
                yield [*heading, *lines]
                heading = []


def step_lines(step: RemedyStep, number: int, say: Language, printed: set[str]) -> list[str]:
    """Return a step: its sentence, and its commands in fences, as they are typed; nothing if all is in `printed`."""
    text = prose(step.sentence, say)
    has_risk = any(command.effect not in MILD_EFFECTS for command in step.commands)
    sentence = text if has_risk or step.alternatives or step.outcome else take_new_sentences(text, printed)
    commands = [line for command in step.commands for line in command_lines(command, say)]
    all_commands = "\n".join(commands)
    if not sentence and (not commands or all_commands in printed):
        return []
    printed |= {*_BETWEEN_SENTENCES.split(text), all_commands}
    if sentence:
        return [f"**{number}.** {sentence}", "", *commands, *_outcome_and_alternatives(step, say)]
    if step.commands[0].labels:
        return [f"**{number}.** {commands[0]}", *commands[1:]]
    return [f"**{number}.**", "", *commands]


def _outcome_and_alternatives(step: RemedyStep, say: Language) -> Iterator[str]:
    if step.outcome:
        yield from (prose(step.outcome, say), "")
    for sentence, commands in step.alternatives:
        yield from (prose(sentence, say), "")
        for command in commands:
            yield from command_lines(command, say)


def command_lines(command: StepCommand, say: Language) -> Iterator[str]:
    """Yield a command below its machine and its effect."""
    marks = [say.text(label) for label in command.inline_labels]
    if command.shell:
        marks.insert(0, command.shell)
    if marks:
        yield f"{escaped(say.joined(marks))}:"
    yield from code_block([one_line(command.paste_safe_text)], "sh")


def reference_lines(finding: Finding, say: Language) -> Iterator[str]:
    """Yield the references for further reading."""
    if further := further_reading(finding):
        yield from (say("See {references}.", references=", ".join(map(reference_markdown, further))), "")


def reference_markdown(text: str) -> str:
    """Return a reference as Markdown; a URL at its end stays a link."""
    match = _LINK.search(text)
    if not match:
        return escaped(text)
    if match.start() == 0:
        return match[0]
    return f"{escaped(text[: match.start()])} {match[0]}"
