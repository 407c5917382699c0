"""Sorts the state lines: the state in a word and the counts for the top bar, and the alerts that no panel has."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.common.sentence_case import capitalised
from reports.summary.answer_data import Answer, StateLine

_TONES = ("bad", "doubtful", "good")


class TopBar(NamedTuple):
    """The state of the cluster."""

    tone: str
    services_down: int  # 0 also if the blocks lack some
    label: str | None  # of the worst line
    counts: list[StateLine]  # and the time
    alerts: list[StateLine]
    risks: list[StateLine]  # they stand below the events, as an outage is worse news
    caveats: list[str]  # doubts about the files; they stand there too


def top_bar(answer: Answer) -> TopBar:
    """Return the state that the page shows above the incidents."""
    in_blocks = [block.state for block in answer.blocks if block.state]
    unlabelled = [line for line in answer.state_lines if not line.label]
    lines = *answer.news, *unlabelled
    worst = _first_with_tone(lines)
    is_down = any(line.kind == "bad" for line in in_blocks)
    alerts, risks = [], []
    for line in _lines_to_highlight(answer, lines, in_blocks):
        if is_down and line in answer.risk_lines:
            risks.append(line)
        elif line.basis and line is worst:
            alerts.append(line._replace(label=None))  # the bar already has this label
        else:
            alerts.append(line)
    troubles_in_blocks = {line.trouble for line in in_blocks if line.trouble}
    services_down = 0
    if troubles_in_blocks.isdisjoint(line.trouble for line in alerts):  # otherwise the blocks lack some services
        services_down = sum(len(block.services) for block in answer.blocks)
    return TopBar(
        tone=_tone(answer, worst),
        services_down=services_down,
        label=worst.label if worst else None,
        counts=_counts(lines, worst),
        alerts=alerts,
        risks=risks,
        caveats=[capitalised(line.full_text) for line in lines if line.kind == "caveat"],
    )


def _first_with_tone(lines: Sequence[StateLine]) -> StateLine | None:
    for line in lines:
        if line.kind in _TONES and line.label:
            return line
    return None


def _lines_to_highlight(answer: Answer, lines: Sequence[StateLine], in_blocks: list[StateLine]) -> list[StateLine]:
    """Return the alerts and risks that no block shows."""
    chosen = [line for line in lines if _is_alert(line) and not _is_told(line, in_blocks)]
    if not (in_blocks or answer.data_warnings):
        for line in answer.state_lines:
            if line.basis or (line.kind == "plain" and line.label):  # an all-clear's basis, a planned interruption
                chosen.append(line)
    chosen += [line for line in answer.risk_lines if line.kind == "plain"]
    return chosen


def _counts(lines: Sequence[StateLine], worst: StateLine | None) -> list[StateLine]:
    """Return the figures and their time.  "1 of 1 resources running" would contradict "Current state not known"."""
    is_in_doubt = worst is not None and worst.kind == "doubtful"
    return [line for line in lines if _is_count(line) and not (is_in_doubt and line.counts_resources)]


def _tone(answer: Answer, worst: StateLine | None) -> str:
    """Return the tone of the worst line.  A warning on data, or one that still holds, rules out "good"."""
    if worst is None:
        return "plain"
    if worst.kind != "good":
        return worst.kind
    if answer.data_warnings:
        return "plain"
    finding = answer.headline.finding
    is_unwell = finding is not None and finding.claim.at_end.is_live_warning
    return "doubtful" if is_unwell else "good"


def _is_told(line: StateLine, told: Sequence[StateLine]) -> bool:
    """Say whether the `told` lines have this one, or say the same of all that it names."""
    if not line.names:
        return line in told
    names: set[str] = set()
    for other in told:
        if other.kind == line.kind and other.trouble == line.trouble:
            names.update(other.names)
    return names.issuperset(line.names)


def _is_count(line: StateLine) -> bool:
    is_bare_figure = line.kind == "plain" and not line.label
    return line.kind == "source" or (is_bare_figure and bool(line.facts))


def _is_alert(line: StateLine) -> bool:
    return line.kind in ("bad", "doubtful") and bool(line.text)
