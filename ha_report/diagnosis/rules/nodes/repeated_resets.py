"""A machine that went down again and again without a shutdown, as a pasted list of its boots shows."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import Reset
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.phrases import duration_text
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import fencing_history
from ha_report.diagnosis.advice.logs_and_checks import log_before_boot
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.transcripts import is_fencing_off_at_end
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN
from ha_report.results.claim import Depth
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_MAX_QUOTED = 4


@rule("repeated-resets", depth=Depth.FAILURE)
def repeated_resets(data: ClusterData) -> Iterator[Finding]:
    """Say that a machine booted several times within the last day of the files, each time without a shutdown before."""
    resets = []
    for node, facts in machine_facts(data):
        for reset in facts.resets:
            resets.append(reset._replace(host=reset.host or node))
    for host, own in grouped(resets, lambda reset: reset.host).items():
        by_time = {reset.booted_us: reset for reset in own}
        end_us = max(*by_time, data.window_us[1] or 0)
        recent = [by_time[time_us] for time_us in sorted(by_time) if end_us - time_us <= RECENT_PAST]
        if len(recent) > 1:
            yield _finding(data, host, recent)


def _finding(data: ClusterData, host: str | None, resets: list[Reset]) -> Finding:
    last_us = resets[-1].booted_us
    title = Phrase(
        "{node|The machine} booted {count} times within {length}, each time with no shutdown on record",
        node=host,
        count=str(len(resets)),
        length=duration_text((last_us - resets[0].booted_us) // SECOND),
    )
    details = Phrase("It was fenced, reset by a watchdog or by hand, crashed, or lost power.")
    question = Phrase("Check whether the cluster fenced {node|the machine}:", node=host)
    ask_fencer = [Step.search(question, fencing_history(data))]
    if is_fencing_off_at_end(data):
        details, ask_fencer = Phrase("It was reset by a watchdog or by hand, crashed, or lost power."), []
    draft = Finding(
        severity="warning",
        evidence=quotes(data, [reset.source for reset in resets[-_MAX_QUOTED:]]),
        steps=(
            *ask_fencer,
            Step.search(
                Phrase("Read what {node|the machine} logged before its last boot:", node=host),
                *(command.on(host or Place.UNKNOWN) for command in log_before_boot(data, last_us)),
            ),
        ),
    )
    return decided_finding(
        data, trouble_of_state(node=host, time_us=last_us), draft, state_cause(title, CAUSE_UNKNOWN, details)
    )
