"""Failed connections to remote and guest nodes, where no log shows the loss of the node.

Sources: daemons/controld/controld_remote_ra.c of Pacemaker; Pacemaker Remote: the connection is a resource with the node's name.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Source
from ha_report.cluster.nodes.remote_nodes import failed_machine_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_failures import finding_from, related_failures
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rule_definition import rule
from ha_report.history.nodes.departures import departures
from ha_report.history.operations.model import Failure
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, LIKELY
from ha_report.logs.lines.citations import cite
from ha_report.logs.lines.message_form import bare_message
from ha_report.results.claim import Basis, Claim
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step

_REMOTE_ROWS = "daemons/pacemaker_remote.toml"


@rule("remote-connection-failed")
def remote_connection_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that the cluster cannot connect to a remote or guest node, or lost the connection, and what failed with it."""
    lost = {departure.node for departure in departures(data)}
    for group in related_failures(data, lambda failure: failure.is_remote_connection, whole=True):
        if group[0].resource not in lost:
            yield finding_from(data, group, _conclusion(data, group))


def _conclusion(data: ClusterData, group: list[Failure]) -> Cause:
    first, node = group[0], group[0].resource
    hosted_resources = [state.id for state in data.resources if state.node == node and state.failed]
    error_events = [problem.events[0] for problem in daemon_problems(data) if problem.symptom.file == _REMOTE_ROWS]
    message = error_events[0].text if error_events else first.reason
    words = bare_message(message)
    words, proof = cite(
        data, words, [Source(event.file, event.line) for event in error_events[:1]] or first.first.sources
    )
    also_failed = Phrase(
        "The resources that ran there also count as failed: {resources}.", resources=listed(hosted_resources)
    )
    parts = [Part(Aspect.SAID, Phrase("The message: {words}.", words=words), proof, words=words)] if words else []
    if hosted_resources:
        parts.append(Part(Aspect.MEANING, also_failed))
    if machine := failed_machine_of(data, node, first.node):
        sentence = Phrase(
            "A guest's virtual machine counts as failed with its connection, which explains {resource}.",
            resource=machine,
        )
        parts.append(Part(Aspect.MEANING, sentence))
        hosted_resources.append(machine)
    if first.operation == "start":
        title = Phrase("The cluster cannot connect to the remote node {node}", node=node)
    else:
        title = Phrase("The cluster lost its connection to the remote node {node}", node=node)
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED if error_events else Basis.NONE,
        confidence=LIKELY if error_events else CAUSE_UNKNOWN,
        clause=title,
        details=Phrase(
            "pacemaker-remoted is not running there, the machine is down, TCP port 3121 is blocked, or the"
            " keys in /etc/pacemaker/authkey differ."
        ),
        parts=tuple(parts),
        fix=(
            Step.run(
                Phrase(
                    "Check on {node} whether the service is running and listening, and compare its key with the cluster's:",
                    node=node,
                ),
                cluster_daemons.REMOTE_SERVICE,
                cluster_daemons.REMOTE_PORT,
                cluster_daemons.REMOTE_KEY,
            ).by_default_on(node),
        ),
        claim=Claim(resources=tuple(hosted_resources)),
        headline=title,
    )
