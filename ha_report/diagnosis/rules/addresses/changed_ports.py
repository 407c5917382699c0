"""Services that listen on another port since they moved."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.port_announcements import announcement_parts
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.moved_ports import PortChange, port_changes, port_settings_file
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.step import Step


@rule("port-changed")
def port_changed(data: ClusterData) -> Iterator[Finding]:
    """Say that a service listens on another port than before it moved.  Its monitor need not notice that."""
    for change in port_changes(data):
        run = change.run
        words = {
            "resource": run.resource,
            "node": run.node,
            "new": listed(map(str, sorted(change.new))),
            "old": listed(map(str, sorted(change.old))),
        }
        draft = Finding(
            severity="warning",
            evidence=quotes(data, [*change.new.values(), *change.old.values()]),
            steps=(_step(data, change, words),),
            claim=Claim(at_end=StateAtEnd(is_live_warning=True)),
        )
        offer = state_cause(_clause(change, words), CERTAIN)
        offer = offer._replace(parts=tuple(announcement_parts(data, change)))
        trouble = trouble_of_state(resource=run.resource, node=run.node, time_us=run.begin_us)
        yield decided_finding(data, trouble, draft, offer)


def _clause(change: PortChange, words: dict[str, str]) -> str:
    other = change.earlier.node
    if not change.is_logged:
        return Phrase(
            "{resource} listens on port {new} on {node}, but is set to {old} on {other}", other=other, **words
        )
    if other == change.run.node:
        return Phrase("{resource} listens on port {new} on {node}, but used {old} there before", **words)
    return Phrase("{resource} listens on port {new} on {node}, but used {old} on {other}", other=other, **words)


def _step(data: ClusterData, change: PortChange, words: dict[str, str]) -> Step:
    path = port_settings_file(data, change.run.resource, change.run.node, min(change.new))
    place = path or Phrase("the configuration of {resource}", resource=change.run.resource)
    sentence = Phrase(
        "If clients use port {old}, change {new} to {old} in {place} on {node}, and then restart {resource}, which interrupts it:",
        place=place,
        **words,
    )
    return Step.run(sentence, *restart(data, change.run.resource, change.run.node))
