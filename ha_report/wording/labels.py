"""Facts in a few words, for readers who do not know Pacemaker."""

from collections.abc import Sequence

from ha_report.cluster.changes.model import COMMAND, CONSTRAINT, FILE, PACKAGE, TICKET
from ha_report.facts.model import Fact, FactKind
from ha_report.history.absences import Onset
from ha_report.translation import Phrase
from ha_report.wording.phrases import abbreviated_list

LABELS = {
    FactKind.RAN: "{resource} runs on {node|a node}",
    FactKind.PROMOTED: "{node|A node} has the primary copy",
    FactKind.FAILED: "{resource} failed on {node|its node}",
    FactKind.DOWN: "{resource} down",
    FactKind.UNSEEN: "State of {resource} unknown",
    FactKind.NOT_PROMOTED: "No primary copy of {resource}",
    FactKind.MOVED: "{resource} moved to {node}",
    FactKind.RESTARTED: "{resource} restarted on {node}",
    FactKind.RAN_TWICE: "{resource} ran twice",
    FactKind.BANNED: "{resource} barred from {node|all nodes}",
    FactKind.HELD: "{resource} held back",
    FactKind.ABSENT: "{node} out of the cluster",
    FactKind.STANDBY: "{node} in standby",
    FactKind.MAINTENANCE: "Maintenance mode on",
    FactKind.HUNG: "{node} stood still",
    FactKind.DAEMON_DIED: "Cluster software ended on {node|a node}",
    FactKind.PING_LOST: "{node} lost its ping target",
    FactKind.LINK_DOWN: "Cluster link down",
    FactKind.SPLIT: "Nodes lost contact",
    FactKind.NO_QUORUM: "No majority (quorum)",
    FactKind.FENCING_REQUESTED: "Fencing of {node} requested",
    FactKind.FENCED: "{node} forced out (fenced)",
    FactKind.FENCING_FAILED: "Could not force {node} out",
    FactKind.FENCING_CONFIRMED: "{node} confirmed to be off",
    FactKind.FENCING_NOTIFIED: "Cluster software ended on {node|a node}",
    FactKind.CHANGED: "Configuration changed",
    FactKind.CLEANED_UP: "Failures cleared",
}
# By the operation of a failure, or by the `how` of other facts.
SPECIAL_LABELS: dict[tuple[FactKind, str | None], str] = {
    (FactKind.FAILED, "start"): "{resource} would not start on {node|its node}",
    (FactKind.FAILED, "stop"): "{resource} would not stop on {node|its node}",
    (FactKind.FAILED, "promote"): "{resource} could not become primary on {node|its node}",
    (FactKind.ABSENT, Onset.ABRUPT.value): "{node} went silent",
    (FactKind.ABSENT, Onset.CUT_OFF.value): "{node} cut off",
    (FactKind.CHANGED, COMMAND): "Command run on {node|a node}",
    (FactKind.CHANGED, CONSTRAINT): "Placement rule changed",
    (FactKind.CHANGED, FILE): "File changed on {node|a node}",
    (FactKind.CHANGED, PACKAGE): "Software changed on {node|a node}",
    (FactKind.CHANGED, TICKET): "Ticket changed",
}
OTHER_LABEL = "Trouble on {node|a node}"


def label_of(facts: Sequence[Fact]) -> Phrase:
    """Return the label of similar facts."""
    first = facts[0]
    variant = first.detail if first.kind is FactKind.FAILED else first.how
    template = SPECIAL_LABELS.get((first.kind, variant)) or LABELS.get(first.kind, OTHER_LABEL)
    nodes = list(dict.fromkeys(fact.node for fact in facts if fact.node))
    return Phrase(template, resource=first.resource, node=abbreviated_list(nodes))
