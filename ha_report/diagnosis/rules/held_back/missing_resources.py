"""Reports missing resources: omitted from a status, lost from the configuration, or without a replica.

Source: `clone_default()` of Pacemaker's lib/pengine/clone.c, which lists under "Stopped" the nodes without an instance.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service, states_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import PROMOTED, Source, base_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import diagnostic_steps, start, status_check, watch
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.reason_chain.obstacles import Obstacles
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding
from ha_report.diagnosis.rules.held_back.stopped_by_hand import manual_setting_of
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.disabled_periods import resources_lost_by_rollback
from ha_report.history.final_status import last_status
from ha_report.history.hidden_resources import HiddenResources, hidden_resources
from ha_report.history.operations.folded_failures import failures
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.reasons.without_cib import bans_on
from ha_report.results.claim import Basis
from ha_report.results.command import Blank
from ha_report.results.finding import Finding
from ha_report.results.step import Step


def hidden_resource_findings(data: ClusterData) -> Iterator[Finding]:
    """Report that the status lists only active resources while others do not run; a notice if all of those are disabled."""
    hidden = hidden_resources(data)
    if hidden is None:
        return
    disabled = Phrase.counted(
        "{count} is disabled: somebody set its target-role to Stopped.",
        "{count} are disabled: somebody set their target-role to Stopped.",
        hidden.disabled,
    )
    sentences = [Phrase("This status lists only active resources.")]
    if hidden.disabled:
        sentences.append(disabled)
    trouble = trouble_of_state(TroubleKind.REFUSED_START)
    offer = state_cause(_title_of_hidden(hidden), LIKELY, Phrase.joined(sentences))
    draft = Finding(
        severity="warning" if hidden.missing > hidden.disabled else "notice",
        evidence=quotes(data, [hidden.source]),
        steps=(Step.search(Phrase("Check which resources are not running, and what failed:"), watch(data)),),
    )
    yield decided_finding(data, trouble, draft, offer)


def _title_of_hidden(hidden: HiddenResources) -> str:
    if hidden.may_run:
        return Phrase.counted(
            "{count} of {all} resource instances is not listed: it is not running, or the status is cut short",
            "{count} of {all} resource instances are not listed: they are not running, or the status is cut short",
            hidden.missing,
            all=hidden.configured,
        )
    return Phrase.counted(
        "{count} of {all} resource instances is not running, and the status does not name it",
        "{count} of {all} resource instances are not running, and the status does not name them",
        hidden.missing,
        all=hidden.configured,
    )


def counted_as_disabled(data: ClusterData) -> dict[str, Source]:
    """Return the resources that are still stopped, and that only the count of the last status shows as disabled."""
    status = last_status(data)
    sources = status.snapshot.counted_as_disabled if status else {}
    stopped = [name for name in sources if present_state(data).is_down(name)]
    return {name: sources[name] for name in stopped if manual_setting_of(data, name) is None}


def counted_as_disabled_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the resources of `counted_as_disabled`, as an error if no service runs.

    The status does not say which group or clone has the setting.
    """
    sources = counted_as_disabled(data)
    if not sources:
        return
    names = list(sources)
    steps = (
        Step.search(Phrase("See which resource or group is disabled:"), watch(data)),
        Step.run(Phrase("If the disabled resource or group should run, enable it:"), *start(data, Blank("NAME"))),
    )
    finding = not_started_finding(
        data, names, Phrase("target-role is Stopped"), "", quotes(data, sources.values()), steps
    )
    if any(row.runs and is_user_service(data, base_name(row.id)) for row in data.resources):
        finding = finding._replace(severity="notice")
    yield finding


def rollback_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Yield a finding if resources are down because the cluster reverted to an older configuration without them."""
    if names := [name for name in stopped if name in resources_lost_by_rollback(data)]:
        last, used = resources_lost_by_rollback(data)[names[0]]
        words = {"last": str(last.epoch), "used": str(used.epoch), "file": last.source.file}
        yield not_started_finding(
            data,
            names,
            Phrase("the cluster has gone back to an older configuration"),
            Phrase("Its version (epoch) fell from {last} to {used}. A deletion would have raised it.", **words),
            quotes(data, [last.source, used.source]),
            (
                Step(
                    Phrase(
                        "Restore the configuration with cibadmin, crm or pcs. {file} contains version {last}.", **words
                    )
                ),
            ),
        )


def missing_replica_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the promotable resources without a replica, though another node is up and nothing is known to have failed."""
    failed = {failure.resource for failure in failures(data)}
    up = _nodes_up(data)
    promoted = {base_name(state.id): state for state in data.resources if state.role in PROMOTED and state.node}
    for name, instance in promoted.items():
        others = [state for state in states_of(data, name) if state.node != instance.node]
        stopped = [state.node for state in others if state.role == "Stopped" and state.node in up]
        if name in failed or not stopped or any(state.runs for state in others):
            continue
        clause = Phrase(
            "{resource} is stopped on {nodes}: no replica would be able to take over from {promoted}",
            resource=name,
            nodes=listed(stopped),
            promoted=instance.node,
        )
        draft = Finding(
            severity="warning",
            evidence=status_line_of(data, stopped[0], "topped"),  # "Stopped" or "stopped"
            checks=(status_check(data),),
        )
        trouble = trouble_of_refusal(data, [name], node=stopped[0])
        yield decided_finding(data, trouble, draft, *_missing_replica_causes(data, name, stopped, clause))


def _missing_replica_causes(data: ClusterData, name: str, nodes: Sequence[str], clause: str) -> Iterator[Cause]:
    """Offer two causes: the constraints that keep a replica from its nodes, and as a fallback an unknown reason."""
    if roots := tuple(ban for node in nodes for ban in bans_on(data, name, node)):
        bans = Obstacles("", roots, is_after_failure=False)
        yield state_cause(clause, CERTAIN)._replace(
            parts=bans.parts(data), evidence=quotes(data, bans.sources(roots)), fix=bans.remedy(data)
        )
    steps = Step.search(Phrase("Check the fail counts:"), watch(data)), *diagnostic_steps(data, name, nodes[0], None)
    yield inferred_cause(
        clause, LIKELY, Phrase("ha-report found no reason in these files."), basis=Basis.NONE
    )._replace(fix=steps)


def _nodes_up(data: ClusterData) -> set[str]:
    """Return the nodes that a status shows online, or on which a resource runs."""
    online = {node.name for node in data.nodes if node.lowercase_state == "online"}
    return online | {state.node for state in data.resources if state.runs and state.node}
