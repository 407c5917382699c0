"""A finding in Markdown: cause, remedy, proof and references."""

from collections.abc import Hashable, Iterable, Iterator, Sequence

from ha_report.cluster.model.core import Evidence
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.incidents.account.model import AccountLink
from ha_report.knowledge.actions import MILD_EFFECTS
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from reports.content.report_data import Report
from reports.findings.evidence_parts import with_clues
from reports.findings.labelled_parts import certainty_label, further_reading, labelled_parts, parts_not_in_account
from reports.findings.remedy_steps import RemedyStep, group_under_headings, numbered, scripts_in
from reports.findings.scripts import HOW_TO_GET_SCRIPTS
from reports.findings.step_layout import StepItem, step_items
from reports.markdown.escaping import code_block, escaped, shortened
from reports.summary.answer_data import Headline, finding_of
from reports.text.control_characters import one_line
from reports.text.formatting import list_text
from reports.text.language import Language

MAX_TEXT_LENGTH = 2_000  # characters of a log line, and of a sentence, which may quote one
_LINK = lazy_compile(r"(?:^|(?<=: ))https://[^\s<>`]+$")


def finding_lines(
    finding: Finding, report: Report, say: Language, printed: set[Hashable] | None = None, *, is_short: bool = False
) -> Iterator[str]:
    """Yield one finding; parts and steps that are in `printed` are left out, the others are added to it.

    With `is_short`, the finding stands below the plan: it refers to the steps there, and has only the first lines of
    its proof.
    """
    if printed is None:
        printed = set()
    yield from lines_above_steps(finding, report, say, printed, is_short=is_short)
    steps = report.plan_references.steps_for(finding)
    if steps.numbers and is_short:
        numbers = list_text([str(number) for number in steps.numbers])
        yield from (prose(Phrase("Steps in the plan above: {numbers}.", numbers=numbers), say), "")
    else:
        yield from step_lines(numbered(steps.steps), say, printed)
    yield from reference_lines(finding, say)


def lines_above_steps(
    finding: Finding, report: Report, say: Language, printed: set[Hashable], *, is_short: bool = False
) -> Iterator[str]:
    """Yield the title, explanation and proof of `finding`; the other arguments are those of `finding_lines`."""
    yield from (f"## {prose(finding.title, say)}", "")
    yield from (certainty_line(finding, say), "")
    for part in explanation_blocks(finding, say, printed):
        yield from part
    lines = report.proof(finding.evidence)
    shown = lines.first if is_short else (*lines.first, *lines.rest)
    yield from proof_block(shown)


def explanation_blocks(
    subject: Finding | Headline, say: Language, printed: set[Hashable], account: Sequence[AccountLink] = ()
) -> Iterator[list[str]]:
    """Yield the lines of each part of an explanation, without what is in `printed` or in the `account`."""
    own_parts = parts_not_in_account(labelled_parts(subject), account)
    finding = finding_of(subject)
    is_open = finding is None or not finding.basis.names_cause
    for labelled in with_clues(own_parts, finding, has_bystanders=is_open):
        label = f"**{prose(labelled.label, say)}:**"
        parts = tuple(part for part in labelled.parts if _part_key(part) not in printed)
        printed.update(map(_part_key, parts))
        if not parts:
            continue
        if labelled.aspect is Aspect.SAID:
            yield [
                label,
                "",
                *(line for part in parts for line in (f"> {prose(part.words or part.sentence, say)}", "")),
            ]
        elif labelled not in own_parts:
            yield [label, "", *(f"- {prose(part.sentence, say)}" for part in parts), ""]
        else:
            text = prose(labelled._replace(parts=parts).text, say)
            yield [f"{label} {text}" if finding else text, ""]


def _part_key(part: Part) -> Hashable:
    """Return what a part states, whichever lines prove it."""
    return part.words or part._replace(proof=())


def prose(text: str, say: Language) -> str:
    """Return a text in its language, as Markdown."""
    return escaped(shortened(say.text(text), MAX_TEXT_LENGTH))


def certainty_line(finding: Finding, say: Language) -> str:
    """Return the line with a finding's severity, confidence and rule."""
    confidence = certainty_label(finding)
    words = {"severity": say(finding.severity), "confidence": say(confidence), "rule": escaped(finding.rule)}
    line = say("Severity: {severity}. Confidence: {confidence}. Rule: {rule}.", **words)
    if finding.wording.outcome:
        line += " " + say("Outcome: {outcome}.", outcome=prose(finding.wording.outcome, say))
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


def remedy_blocks(plan: Sequence[RemedyStep], say: Language, printed: set[Hashable]) -> Iterator[Iterable[str]]:
    """Yield the lines of each step of `plan`, laid out only if they are read, and add the steps to `printed`."""
    printed.update(map(_step_key, plan))
    for title, steps in group_under_headings(plan):
        heading = [f"**{prose(title, say)}**", ""]
        for step in steps:
            yield _step_block(heading, step, say)
            heading = []
        if scripts_in(steps):
            yield [prose(HOW_TO_GET_SCRIPTS, say), ""]


def _step_block(heading: Sequence[str], step: RemedyStep, say: Language) -> Iterator[str]:
    yield from heading
    for item in step_items(step):
        yield from _item_lines(item, step.number, say)


def step_lines(steps: Sequence[RemedyStep], say: Language, printed: set[Hashable]) -> Iterator[str]:
    """Yield the `steps` that are risky or not yet in `printed`, numbered anew."""
    new = [step for step in steps if _is_risky(step) or _step_key(step) not in printed]
    for block in remedy_blocks([step._replace(number=number) for number, step in enumerate(new, 1)], say, printed):
        yield from block


def _is_risky(step: RemedyStep) -> bool:
    return any(command.effect not in MILD_EFFECTS for command in step.commands)


def _step_key(step: RemedyStep) -> Hashable:
    return step.sentence, step.commands, step.alternatives


def _item_lines(item: StepItem, number: int, say: Language) -> Iterator[str]:
    """Yield a step or one of its choices, with each command in a fence of its own."""
    labels = [f"*{prose(f'[{say.text(run.label)}]', say)}*" if run.label else "" for run in item.runs]
    start = f"**{number}{item.letter}.**"
    yield from (" ".join(filter(None, (start, prose(item.sentence, say), *labels[:1]))), "")
    for position, (run, label) in enumerate(zip(item.runs, labels, strict=True)):
        if position and label:
            yield from (label, "")
        for command in run.commands:
            yield from code_block([one_line(command.paste_safe_text)], "sh")
    if item.outcome:
        yield from (prose(item.outcome, say), "")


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
