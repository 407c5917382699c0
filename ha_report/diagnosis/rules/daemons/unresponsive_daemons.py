"""Cluster daemons that are frozen, or did not answer while a bundle was collected.

Source: bundle-files.md for the manifest.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import collected_nodes, machine_facts
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import CollectedNode, RunningProcess
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, system, watch
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.trouble_context import fault_of_node
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.last_state import has_stopped_cluster, is_node_up
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.knowledge.model import CLUSTER_DAEMONS
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

# For each daemon, the name prefixes of the collected items whose commands need it to respond.
_ITEMS_BY_DAEMON = {
    "pacemaker-based": ("cib", "crm_mon", "crm_configure", "crm_verify", "crm_simulate"),
    "pacemaker-fenced": ("fence_",),
    "corosync": ("corosync", "quorum", "members", "qdevice"),
}


@rule("daemon-unanswering")
def daemon_unanswering(data: ClusterData) -> Iterator[Finding]:
    """Say that a cluster daemon is frozen, or did not respond on a node while the logs were being collected."""
    frozen = list(_frozen_daemon_findings(data))
    yield from frozen
    for node in collected_nodes(data):
        if any(finding.node == node.name for finding in frozen):
            continue  # the other daemons wait for it
        pacemaker_items = _ITEMS_BY_DAEMON["pacemaker-based"] + _ITEMS_BY_DAEMON["pacemaker-fenced"]
        if has_stopped_cluster(data, node.name) and any(name.startswith(pacemaker_items) for name in node.unanswered):
            continue  # Pacemaker does not run there, so it is the host that is slow
        slow = tuple(f"{node.name}/{name}" for name in node.unanswered)
        if any(snapshot.nodes and snapshot.file.endswith(slow) for snapshot in data.snapshots):
            continue  # a command that timed out still produced output, so the host is just slow
        hung = {
            daemon: [name for name in node.unanswered if name.startswith(prefixes)]
            for daemon, prefixes in _ITEMS_BY_DAEMON.items()
        }
        if daemons := [daemon for daemon, items in hung.items() if items]:
            yield _unresponsive_finding(data, node, daemons, [*items for items in hung.values()])


def _frozen_daemon_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the daemons that a list of processes shows in the state T (ps(1))."""
    for node, facts in machine_facts(data):
        for process in facts.processes:
            if process.is_stopped and process.name in CLUSTER_DAEMONS:
                yield _frozen_finding(data, process.host or node, process)


def _frozen_finding(data: ClusterData, node: str | None, process: RunningProcess) -> Finding:
    where = node or Phrase("the node")
    trouble = trouble_of_state(TroubleKind.DAEMON, node=node, context=fault_of_node(data, node, None))
    offer = state_cause(
        Phrase("{daemon} is not responding on {node}: its process is frozen", daemon=process.name, node=where),
        CERTAIN,
        Phrase("A signal (SIGSTOP) or a debugger has stopped the process."),
    )
    draft = Finding(
        evidence=quotes(data, [process.source]),
        steps=(
            Step.run(
                Phrase(
                    "Quit the debugger, or resume {daemon}. The cluster may then move resources or fence the node:",
                    daemon=process.name,
                ),
                cluster_daemons.CONTINUE_PROCESS.fill(pid=str(process.pid)).on(node),
            ),
        ),
        checks=(Step.run(Phrase("This must respond immediately on {node}:", node=where), watch(data).on(node)),),
    )
    return decided_finding(data, trouble, draft, offer)


def _unresponsive_finding(data: ClusterData, node: CollectedNode, daemons: list[str], items: list[str]) -> Finding:
    lines = [event for event in events_of(data, "daemon-hung") if event.writer == node.name and event.value in daemons]
    parts = [Part(Aspect.OPEN, Phrase("The daemon is hung, or the host is overloaded."))]
    if is_node_up(data, node.name):
        parts.append(Part(Aspect.MEANING, Phrase("As long as the node is a member, the cluster may wait for it.")))
    trouble = trouble_of_state(TroubleKind.DAEMON, node=node.name, context=fault_of_node(data, node.name, None))
    offer = state_cause(
        Phrase.counted(
            "{daemon} is not responding on {node}: commands that need it hang",
            "{daemon} are not responding on {node}: commands that need them hang",
            len(daemons),
            daemon=listed(daemons),
            node=node.name,
        ),
        CAUSE_UNKNOWN if lines else LIKELY,
        Phrase("While the logs were being collected, these commands timed out: {items}.", items=listed(items)),
    )
    draft = Finding(
        wording=FindingWording(parts=tuple(parts)),
        evidence=quotes(data, [*lines[:3], node.source]),
        steps=(
            Step.run(
                Phrase(
                    "Check the daemon's state on {node} (T means stopped, D means waiting for I/O):", node=node.name
                ),
                system.CLUSTER_PROCESSES,
            ),
            Step(
                Phrase(
                    "If {daemon} does not recover, restart Pacemaker on {node}. This moves its resources away.",
                    daemon=daemons[0],
                    node=node.name,
                )
            ),
        ),
        checks=(
            Step.run(Phrase("This must respond immediately on {node}:", node=node.name), watch(data).on(node.name)),
        ),
    )
    return decided_finding(data, trouble, draft, offer)
