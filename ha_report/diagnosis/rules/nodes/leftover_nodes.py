"""Reports stale node entries: a member listed under a second id, or a node that is not in corosync.conf.

Sources: `pe_create_node()` of the scheduler; `attrd_peer_remove()` of the attribute manager; nodeid in corosync.conf(5).
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons, remove_node_entry, status_check, watch
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.history.nodes.leftover_nodes import LeftoverNode, leftover_nodes
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.reader.status_lines import status_lines_with_marks
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps


@rule("node-listed-twice")
def node_listed_twice(data: ClusterData) -> Iterator[Finding]:
    """Say that a node is listed twice: it is a member, and an old entry with another id is left over."""
    for node in leftover_nodes(data):
        risk = Phrase("The cluster wants to fence the old entry, and that can hit the running {name}.", name=node.name)
        if node.id:
            title = Phrase(
                "{name} is listed twice: it is a member, and an old entry with the id {id} is left over",
                name=node.name,
                id=node.id,
            )
        else:
            title = Phrase("{name} is listed twice: it is a member, and an old entry is left over", name=node.name)
        may_be_fenced = "unclean" in node.state.lower() and not fencing_is_off(data)
        trouble = trouble_of_state(node=node.name)
        offer = state_cause(
            title,
            LIKELY,
            Phrase(
                "The node got a new id, most likely when nodeid was set or changed in corosync.conf. Without nodeid,"
                " corosync derives the id from the node's address.",
            ),
        )
        draft = Finding(
            severity="warning",
            wording=FindingWording(parts=(Part(Aspect.MEANING, risk),) if may_be_fenced else ()),
            evidence=node.lines,
            steps=tuple(_remedy(data, node)),
            checks=(Step.run(Phrase("{name} must be listed once:", name=node.name), watch(data)),),
            references=("corosync.conf(5): nodeid",),
        )
        yield decided_finding(data, trouble, draft, offer)


@rule("node-left-over", topic=Topic.RISK, depth=Depth.ADVICE)
def node_left_over(data: ClusterData) -> Iterator[Finding]:
    """Say that the cluster lists a node that corosync.conf does not have, so that it stays offline forever."""
    ids = {name: number for snapshot in data.snapshots for name, number in snapshot.node_ids.items()}
    for name in data.strangers:
        look_up_id: Steps = ()
        if name not in ids:
            look_up_id = (
                Step.run(
                    Phrase("Look up the id of {name}:", name=name), cluster_daemons.CLUSTER_NODES.on(Place.ANY_NODE)
                ),
            )
        yield Finding(
            severity="notice",
            confidence=CERTAIN,
            wording=FindingWording(
                title=Phrase(
                    "{name} is listed as offline, but is not a node of this cluster: it is not in corosync.conf",
                    name=name,
                ),
                cause=Phrase(
                    "The entry is left over from an earlier configuration, such as the sample that Debian installs."
                ),
            ),
            node=name,
            evidence=(
                *status_lines_with_marks(data, name, name)[:1],
                *quotes(data, (member.source for member in corosync_node_list(data)[:3])),
            ),
            steps=(
                *look_up_id,
                Step.run(
                    Phrase("If {name} is not meant to join again, remove its entry:", name=name),
                    *remove_node_entry(data, ids.get(name)),
                ),
            ),
            checks=(status_check(data),),
        )


def _remedy(data: ClusterData, node: LeftoverNode) -> Iterator[Step]:
    yield Step.run(
        Phrase("List both entries with their ids. The old one is lost, and its id is not in corosync.conf:"),
        cluster_daemons.CLUSTER_NODES,
    )
    yield Step.run(
        Phrase(
            "Remove the old entry by its id. Given the name, crm_node --remove would also remove the attributes of the"
            " running node:"
        ),
        *remove_node_entry(data, node.id),
    )
    yield Step(
        Phrase(
            "If the old entry comes back, a daemon still has it cached, until the cluster is restarted on that node."
        )
    )
