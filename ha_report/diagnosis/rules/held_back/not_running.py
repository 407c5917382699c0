"""A node on which a status command got no answer, or whose units show that the cluster does not run there."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import machine_facts
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.configuration import ClusterUnit, UnansweredStatus
from ha_report.cluster.model.core import CLUSTER_STOPPED, Source
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, start_cluster, watch
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.transcripts import change_by, lost_clusters
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.results.claim import Claim, Depth, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step


def not_running_findings(data: ClusterData) -> Iterator[Finding]:
    """Report that no cluster runs on the node that somebody asked, unless a status shows the cluster.

    In a session, a status that precedes the question does not count.
    """
    lost = lost_clusters(data)
    if lost:
        asked = [UnansweredStatus(each.host, each.source) for each in lost]
    elif any(snapshot.shows_state or snapshot.unjoined_nodes for snapshot in data.snapshots):
        return
    else:
        asked = _unanswered_statuses(data)
    unanswered = [status for status in asked if not _has_known_reason(data, status.host)]
    if not unanswered:
        return
    nodes = list(dict.fromkeys(status.host for status in unanswered if status.host))
    node = nodes[0] if len(nodes) == 1 else None
    where = listed(nodes) if nodes else Phrase("the node that was queried")
    units = _units_on(data, node) if len(nodes) <= 1 else []
    are_units_inactive = bool(units) and all(unit.state == "inactive" for unit in units)
    disabled = [unit for unit in units if are_units_inactive and unit.at_boot == "disabled"]
    details = Phrase("A status command got no answer there. The state of the cluster on other nodes is unknown.")
    command = lost[0].command if len(lost) == 1 else None
    sources = [status.source for status in unanswered] + [unit.source for unit in disabled]
    if disabled:
        title = Phrase.counted(
            "The cluster is not running on {nodes}, where {units} is not enabled at boot",
            "The cluster is not running on {nodes}, where {units} are not enabled at boot",
            len(disabled),
            nodes=where,
            units=listed(unit.name for unit in disabled),
        )
        offer = state_cause(title, LIKELY, details)
    elif command:
        title = Phrase(
            "The cluster is not running on {nodes} after {change}", nodes=where, change=change_by(command).what
        )
        offer = state_cause(title, LIKELY, details)
        sources.append(command.source)
    else:
        offer = state_cause(Phrase("The cluster is not running on {nodes}", nodes=where), CAUSE_UNKNOWN, details)
    steps = [
        Step.search(
            Phrase("Check on another node whether the cluster is running there:"), watch(data).on(Place.ANOTHER_NODE)
        )
    ]
    if are_units_inactive:
        steps += _steps_to_start(data, where, nodes, disabled)
    else:
        steps.append(_step_to_find_reason(where, nodes))
    draft = Finding(
        evidence=quotes(data, sources),
        steps=tuple(steps),
        claim=Claim(
            depth=Depth.CAUSE if disabled or command else Depth.STATE, at_end=StateAtEnd(is_cluster_stopped=True)
        ),
    )
    yield decided_finding(data, trouble_of_state(TroubleKind.REFUSED_START, node=node), draft, offer)


def _unanswered_statuses(data: ClusterData) -> list[UnansweredStatus]:
    """Return the status commands that got no answer, in a paste or in a bundle without logs.

    In a bundle with logs, the history already records that the collector got none.
    """
    unanswered = []
    for node, facts in machine_facts(data):
        unanswered += [status._replace(host=status.host or node) for status in facts.unanswered_statuses]
    if unanswered or data.event_rows:
        return unanswered
    outputs = (file for file in data.inputs if file.format == CLUSTER_STOPPED and file.path in data.collected)
    return [UnansweredStatus(file.node, Source(file.path, 1)) for file in outputs]


def _has_known_reason(data: ClusterData, node: str | None) -> bool:
    """Say whether corosync or Pacemaker logged an error on a node, and has not started since.  That has its own finding."""
    for problem in daemon_problems(data):
        is_lasting_error = problem.severity == "error" and problem.restarted is None
        is_of_stack = problem.events[0].program in ("corosync", "pacemakerd")
        if is_lasting_error and is_of_stack and (node is None or problem.node in (node, None)):
            return True
    return False


def _units_on(data: ClusterData, node: str | None) -> list[ClusterUnit]:
    units = []
    for _, facts in machine_facts(data):
        units += [unit for unit in facts.cluster_units if unit.host in (node, None)]
    return units


def _steps_to_start(
    data: ClusterData, where: str, nodes: Sequence[str], disabled: Sequence[ClusterUnit]
) -> Iterator[Step]:
    place = nodes or Place.UNKNOWN
    yield Step.run(Phrase("Start the cluster on {nodes}:", nodes=where), start_cluster(data).on(place))
    if disabled:
        yield Step.run(
            Phrase("If {node} should rejoin by itself after a boot, enable the cluster there:", node=where),
            cluster_daemons.START_AT_BOOT.on(place),
        ).with_purpose(Purpose.PREVENT)


def _step_to_find_reason(where: str, nodes: Sequence[str]) -> Step:
    place = nodes or Place.UNKNOWN
    return Step.search(
        Phrase("On {name}, check whether Pacemaker is running, and what it logs:", name=where),
        cluster_daemons.CLUSTER_SERVICES.on(place),
        cluster_daemons.CLUSTER_LOG.on(place),
    )
