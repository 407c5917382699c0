"""Writes the answers of `ha-report why` for a terminal."""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import tzinfo

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.masking.mask import Mask
from ha_report.placement.cib_at_time import EvaluatedCib
from ha_report.placement.moves import Move
from ha_report.placement.reasons.reason import NodeVerdict, PlacementAnswer, Reason
from ha_report.plan.lone_remedies import labelled_remedies
from ha_report.results.finding import Finding
from ha_report.results.step import Steps, without_void
from reports.findings.remedy_steps import numbered
from reports.terminal.finding import explanation_lines
from reports.terminal.step_lines import compact_step_lines, script_note_lines, step_lines
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line
from reports.text.formatting import time_with_zone
from reports.text.local_times import in_zone

_VERDICTS = {
    NodeVerdict.RUNS: Phrase("runs"),
    NodeVerdict.MAY_RUN: Phrase("may run"),
    NodeVerdict.MAY_NOT_RUN: Phrase("may not run"),
    NodeVerdict.UNKNOWN: Phrase("may still run: unknown until the node is fenced or rejoins"),
}
_COLOURS = {
    NodeVerdict.RUNS: "notice",
    NodeVerdict.MAY_RUN: "head",
    NodeVerdict.MAY_NOT_RUN: "error",
    NodeVerdict.UNKNOWN: "warning",
}


class WhyText:
    """Formats the answers of `why` for one cluster."""

    def __init__(self, data: ClusterData, mask: Mask, terminal: Terminal) -> None:
        """The methods expect masked arguments; `mask` is applied to what they look up in `data`."""
        self._data, self._mask, self._terminal, self._say = data, mask, terminal, terminal.say
        self._printed_remedies: set[Steps] = set()  # remedies that were printed already

    def sentence(self, text: str) -> str:
        """Return one sentence, translated and wrapped."""
        return "\n".join(self._wrap(text))

    def answers(self, state: EvaluatedCib, answers: Sequence[PlacementAnswer], node: str | None) -> str:
        """Return the answers for the nodes; for a single node with the causes of all reasons."""
        answers = self._local(tuple(answers))
        name, file = answers[0].resource, self._mask(state.file)
        lines = [
            *self._wrap(self._headline(name, answers, node)),
            *self._wrap(self._source_sentence(state, file), "  "),
            "",
        ]
        common = self._common_reasons(answers) if node is None else []
        if common:
            lines += [*self._wrap(Phrase("On all nodes:")), *self._reason_list_lines(common, file, "  "), ""]
        for answer in answers:
            reasons = [reason for reason in answer.reasons if reason not in common]
            lines += self._verdict_lines(answer)
            if common and not reasons:
                lines += self._wrap(Phrase("Nothing else keeps it off this node."), "  ")
            lines += [*self._reason_list_lines(reasons, file, "  ", deep=node is not None), ""]
        return "\n".join(lines[:-1])

    def _headline(self, name: str, answers: Sequence[PlacementAnswer], node: str | None) -> str:
        if node is not None:
            return Phrase("{resource} on {node}", resource=name, node=answers[0].node)
        running = [answer.node for answer in answers if answer.verdict == NodeVerdict.RUNS]
        if running:
            return Phrase("{resource} runs on {nodes}.", resource=name, nodes=listed(running))
        unknown = [answer.node for answer in answers if answer.verdict == NodeVerdict.UNKNOWN]
        if unknown:
            return Phrase("{resource} may still run on {nodes}.", resource=name, nodes=listed(unknown))
        starts = [answer.node for answer in answers if answer.stays]
        if starts:
            return Phrase(
                "{resource} is not running yet. The cluster will start it on {nodes}.",
                resource=name,
                nodes=listed(starts),
            )
        return Phrase("{resource} is not running on any node.", resource=name)

    def _source_sentence(self, state: EvaluatedCib, file: str) -> str:
        if state.time_us is None:
            return Phrase("State when the files were collected ({file})", file=file)
        return Phrase("State at {time} ({file})", time=time_with_zone(state.time_us, self._data.zone), file=file)

    def _common_reasons(self, answers: Sequence[PlacementAnswer]) -> list[Reason]:
        """Return the reasons that hold on each node, if the resource runs nowhere."""
        if len(answers) < 2 or any(answer.verdict == NodeVerdict.RUNS or answer.stays for answer in answers):  # noqa: PLR2004
            return []
        return [reason for reason in answers[0].reasons if all(reason in answer.reasons for answer in answers[1:])]

    def _verdict_lines(self, answer: PlacementAnswer) -> Iterator[str]:
        text = _VERDICTS[answer.verdict]
        if answer.role is not None:
            text = Phrase("{verdict}, {role}", verdict=text, role=Phrase(answer.role))
        if answer.verdict == NodeVerdict.RUNS and not answer.stays:
            text = Phrase("{verdict}, but the cluster is moving it off this node", verdict=text)
        yield from self._terminal.wrapped(f"{answer.node}: {self._say.text(text)}", style=_COLOURS[answer.verdict])

    def _reason_list_lines(
        self, reasons: Iterable[Reason], file: str, indent: str, *, deep: bool = False, with_remedy: bool = True
    ) -> Iterator[str]:
        for number, reason in enumerate(reasons):
            yield from self._reason_lines(reason, file, indent)
            if reason.because and (deep or not number):
                yield from self._cause_lines(reason, file, f"{indent}  ", deep=deep)
            if with_remedy and (deep or not number):
                yield from self._remedy_lines(reason, f"{indent}  ")

    def _cause_lines(self, reason: Reason, file: str, indent: str, *, deep: bool) -> Iterator[str]:
        causes = reason.because if deep else reason.because[:1]
        for cause in causes:
            yield from self._reason_lines(cause, file, indent, "<- ")
            if cause.because:
                yield from self._cause_lines(cause, file, f"{indent}  ", deep=deep)

    def _reason_lines(self, reason: Reason, file: str, indent: str, mark: str = "") -> Iterator[str]:
        later = indent + " " * len(mark)
        yield from self._terminal.wrapped(reason.text + ".", indent + mark, later)
        references = [f"{reason.file or file}:{reason.line}"] if reason.line else []
        if reason.element and reason.element not in re.findall(r"[\w.:-]*\w", reason.text):
            references.insert(0, self._say("constraint {id}", id=reason.element))
        if references:
            yield self._terminal.paint(later + one_line(", ".join(references)), "soft")

    def _remedy_lines(self, reason: Reason, indent: str) -> Iterator[str]:
        steps = self._local(self._mask(labelled_remedies(self._data, reason)))
        if steps in self._printed_remedies:
            return
        self._printed_remedies.add(steps)
        shown = numbered(steps)
        for laid_out, step in zip(shown, without_void(steps), strict=True):
            sentence = step.sentence_before_warnings
            yield from compact_step_lines(laid_out._replace(sentence=sentence), self._terminal, indent)
        yield from script_note_lines(shown, self._terminal)

    def moves(self, name: str, moves: Sequence[Move]) -> str:
        """Return the moves of a resource in order of time."""
        if not moves:
            return self.sentence(
                Phrase("ha-report found no start, stop or move of {resource} in these files.", resource=name)
            )
        lines: list[str] = []
        for move in self._local(tuple(moves)):
            lines += [
                *self._wrap(_move_sentence(move, self._data.zone)),
                *self._reason_list_lines(move.reasons, move.source.file, "  ", with_remedy=False),
            ]
            if not any(reason.line for reason in move.reasons):
                lines.append(self._terminal.paint(f"  {one_line(move.source.file)}:{move.source.line}", "soft"))
            lines.append("")
        return "\n".join(lines[:-1])

    def findings(self, name: str, findings: Sequence[Finding], plan: Steps) -> str:
        """Return the `findings` on the resource `name`, and the `plan` for them, where no CIB shows the state."""
        findings, plan = self._local((tuple(findings), plan))
        lines = [
            *self._wrap(
                Phrase(
                    "An answer for each node needs a CIB with the cluster's status, which these files lack. They show this"
                    " about {resource}:",
                    resource=name,
                )
            ),
            "",
        ]
        for finding in findings:
            lines += [*self._wrap(finding.title + "."), *explanation_lines(finding, self._terminal, "  ")]
            lines += [
                self._terminal.paint(f"  {one_line(source.file)}:{source.line}", "soft")
                for source in finding.evidence[:3]
            ]
            lines.append("")
        steps = [step for step in numbered(plan) if not step.is_check]
        lines += (line for step in steps for line in step_lines(step, self._terminal))
        lines += script_note_lines(steps, self._terminal)
        return "\n".join(lines).rstrip()

    def _local[T](self, rows: T) -> T:
        return in_zone(rows, self._data.zone)

    def _wrap(self, text: str, indent: str = "") -> Iterable[str]:
        return self._terminal.wrapped(text, indent)


def _move_sentence(move: Move, zone: tzinfo) -> str:
    time = time_with_zone(move.time_us, zone)
    if move.before is None:
        return Phrase("{time}: started on {after}", time=time, after=move.after or "?")
    if move.after is None:
        return Phrase("{time}: stopped on {before}", time=time, before=move.before)
    return Phrase("{time}: moved from {before} to {after}", time=time, before=move.before, after=move.after)
