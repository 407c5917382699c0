"""Chooses among a trouble's recent changes those to the cluster's own set-up that bear on its finding.

They are only listed under "What changed".  What set a trouble off is found in `causes/triggers/`.
"""

from collections.abc import Iterator, Sequence
from operator import attrgetter

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import corosync_node_list, members_in, parents_of
from ha_report.cluster.event_lookups import logged_by, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import CHANGED, COMMAND, FILE, KERNEL, NODE_KINDS, SETTING, Change, describe_change
from ha_report.cluster.model.core import base_name, has_name
from ha_report.cluster.nodes.fence_devices import fence_devices
from ha_report.cluster.nodes.node_network import base_interface_name, network_at
from ha_report.cluster.service_names import matches_program_name
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, RECENT_PAST, SLOW_COMMAND, STACK_START_OR_STOP
from ha_report.common.phrases import format_date_time, format_time, listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase, without_wording
from ha_report.evidence.harmless_changes import is_harmless_timing
from ha_report.evidence.on_trouble import evidence_on
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.voice import voice_of_resource
from ha_report.incidents.cause_objects import objects_of_cause
from ha_report.incidents.decided_troubles import trouble_of_finding
from ha_report.placement.cib.values import is_true
from ha_report.results.claim import Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, DatedChange, Part

_MAX_REPORTED, _MAX_RESOURCES = 3, 20
_AFFECTS_STACK = lazy_compile(
    r"corosync|pacemaker|knet|kronosnet|libqb|\bsbd\b|fence[-_]|heartbeat|^linux-image|^kernel(?:-core|-default)?$|/etc/hosts\b"
    r"|^(?:reboot|shutdown|poweroff|halt|ip6?tables|nft|firewall-cmd|ufw|ifdown|nmcli|date|timedatectl|hostnamectl)(?: |$)"
    r"|^systemctl (?:reboot|poweroff)|^ip .*\b(?:set|del|flush)\b|^(?:crm|pcs) (?:cluster|node|stonith) "
)
_ADDRESS_COMMAND = lazy_compile(r"ip (?:-\S+ )*a(?:ddr(?:ess)?)? .*\bdev (?P<card>[\w.-]+)")
_START_STATE_FILE = lazy_compile(r"/etc/(?:default|sysconfig)/pacemaker")  # it can make a node join in standby
_STACK_SETTINGS = lazy_compile(
    r"/etc/(?:corosync/corosync\.conf|(?:ha\.d|heartbeat)/ha\.cf|(?:default|sysconfig)/(?:sbd|pacemaker|corosync))"
)
_STOP_COMMAND = lazy_compile(r"(?:systemctl|service) .*\bstop\b|(?:pkill|killall) ")
_FENCING_PROPERTY = lazy_compile(r"property (?:stonith|fencing|priority-fencing|startup-fencing|no-quorum)")


def with_changes(data: ClusterData, finding: Finding) -> Finding:
    """Add the last changes to what a finding is about.  The same change on several nodes is named once."""
    trouble = trouble_of_finding(data, finding)
    if trouble is None or not _can_follow_change(finding, trouble):
        return finding
    recent, end_us = evidence_on(data, trouble).recent_changes
    if not recent:
        return finding
    names = [base_name(name) for name in (finding.resource, *finding.claim.resources[:_MAX_RESOURCES]) if name]
    resources = {*names, *(parent.id for name in names for parent in parents_of(data, name))}
    # Without a resource, a finding is about the nodes and their cluster software, unless it is about data.
    is_about_stack = not resources and trouble.kind is not TroubleKind.REPLICATION
    if trouble.kind is TroubleKind.LOST_NODE and not finding.resource:
        # What ran on the node only suffers from its loss.  A remote node's connection has the node's name.
        resources = (resources & {trouble.node or ""}) | _blamed_fence_devices(data, finding)
    related = [
        change for change in recent if _concerns(finding, resources, change, end_us, is_about_stack=is_about_stack)
    ]
    if is_about_stack and _is_standby(data, trouble):
        related = [change for change in related if change.kind != FILE or _START_STATE_FILE.fullmatch(change.subject)]
    if finding.claim.topic is Topic.NETWORK and not resources:
        related = [change for change in related if not _is_to_other_card(data, change)]
    related = _fitting(data, finding, trouble, related)
    if finding.resource and finding.claim.topic is not Topic.FAULT:  # nothing failed, so it has no evidence
        related += _stop_commands(data, finding, names[0], recent)
    if not related:  # then those to the rest of its group, such as its address
        members = {*members_in(data, name) for name in resources}
        related = _fitting(data, finding, trouble, [change for change in recent if members & {*change.resources}])
    told = {(line.file, line.line) for part in finding.wording.parts if part.is_trigger for line in part.proof}
    if finding.claim.topic is Topic.HELD_BACK:
        related = [change for change in related if told.isdisjoint(change.sources)]
    related = [change for change in related if told.isdisjoint(change.sources[:1])]
    groups = grouped(related, attrgetter("kind", "effect", "subject", "name", "user", "command")).values()
    last = sorted(groups, key=lambda group: group[-1].time_us)[-_MAX_REPORTED:]
    return finding.reworded(parts=(*finding.wording.parts, *_new_parts(data, finding, trouble, last, end_us)))


def _new_parts(
    data: ClusterData, finding: Finding, trouble: Trouble, groups: Sequence[Sequence[Change]], end_us: int
) -> Iterator[Part]:
    is_of_node = trouble.kind in (TroubleKind.LOST_NODE, TroubleKind.DAEMON)
    is_of_stack = is_of_node or finding.claim.topic in (Topic.NETWORK, Topic.SPLIT)
    told = {part.proof for part in finding.wording.parts if part.addition or part.change}
    for group in groups:
        part = _change_part(data, group, end_us)
        if part.proof not in told:
            is_idle = is_of_stack and _has_done_no_harm(data, group[-1], end_us)
            yield part._replace(addition="") if is_idle else part


def _has_done_no_harm(data: ClusterData, change: Change, end_us: int) -> bool:
    """Say whether only a file's time shows a change, and the cluster had been running with it for long."""
    if change.kind != FILE or change.user is not None:
        return False
    if change.effect == CHANGED and end_us - change.time_us > CAUSE_TO_EFFECT:  # only its inode
        return True
    if _STACK_SETTINGS.fullmatch(change.subject):  # they take effect with the start, and can do harm much later
        return False
    return bool(logged_by(data, change.node, change.time_us, end_us - STACK_START_OR_STOP, "stack-started"))


def _can_follow_change(finding: Finding, trouble: Trouble) -> bool:
    claim = finding.claim
    if claim.depth is Depth.ADVICE or claim.topic is Topic.OLD_RECORD:
        return False
    if claim.at_end.is_pending and finding.is_cause_settled:
        return False
    if claim.topic is Topic.HELD_BACK:  # its chain of reasons may have the change, and none costs quorum
        return not (claim.scope.includes_quorum or any(part.aspect is Aspect.CHANGED for part in finding.wording.parts))
    return trouble.time_us is not None


def _is_standby(data: ClusterData, trouble: Trouble) -> bool:
    in_standby = {node.name for node in data.nodes if node.is_in_standby}
    return trouble.kind is TroubleKind.REFUSED_START and trouble.node in in_standby


def _blamed_fence_devices(data: ClusterData, finding: Finding) -> set[str]:
    causes = [part.sentence for part in finding.wording.parts if part.aspect is Aspect.CAUSE]
    causes += [tested.clause for tested in finding.claim.reasoning.tested if tested.is_chosen]
    values = without_wording(*causes)
    return {device for device in fence_devices(data) if has_name(values, device)}


def _fitting(data: ClusterData, finding: Finding, trouble: Trouble, changes: Sequence[Change]) -> list[Change]:
    """Return the changes that can explain the way in which it failed: beside a known cause, those that share an object."""
    objects = objects_of_cause(data, finding) if changes else None
    possible = (change for change in changes if not is_harmless_timing(data, trouble, change))
    return [change for change in possible if objects is None or objects.shares_change(change)]


def _concerns(finding: Finding, resources: set[str], change: Change, end_us: int, *, is_about_stack: bool) -> bool:
    claim, nodes = finding.claim, (finding.node, *finding.claim.nodes)
    if change.kind in NODE_KINDS:
        return is_about_stack and change.node in nodes and _affects_stack(change, end_us)
    if not resources.isdisjoint(change.resources):
        return True
    if claim.topic is Topic.HELD_BACK:
        return _is_in_proof(finding, change)
    if change.kind == SETTING:
        return claim.topic is Topic.FENCING and bool(change.name and _FENCING_PROPERTY.match(change.name))
    was_rejected = claim.topic is Topic.MESSAGE and end_us - change.time_us <= SLOW_COMMAND
    return is_about_stack and (was_rejected or change.subject in nodes)


def _stop_commands(data: ClusterData, finding: Finding, resource: str, changes: Sequence[Change]) -> Iterator[Change]:
    """Yield the commands that stopped a resource's service behind the cluster's back."""
    for change in changes:
        if change.node not in (finding.node, *finding.claim.nodes) or not change.command:
            continue
        names = voice_of_resource(data, resource).names
        if _STOP_COMMAND.match(change.command) and any(
            matches_program_name(word, names) for word in change.command.split()[1:]
        ):
            yield change


def _affects_stack(change: Change, end_us: int) -> bool:
    if change.kind == COMMAND and change.command:
        return end_us - change.time_us <= CAUSE_TO_EFFECT and bool(_AFFECTS_STACK.search(change.command))
    return change.kind == KERNEL or bool(_AFFECTS_STACK.search(change.subject))


def _is_to_other_card(data: ClusterData, change: Change) -> bool:
    """Say whether a command changed the addresses of a card that is known to carry none of corosync's links."""
    command = _ADDRESS_COMMAND.match(change.command or "")
    network = network_at(data, change.node, change.time_us) if command else None
    if command is None or network is None:
        return False
    addresses = (address for node in corosync_node_list(data) if node.name == change.node for address in node.addresses)
    rows = [network.find_address(address) for address in addresses]
    return bool(rows) and all(row and base_interface_name(row.interface) != command["card"] for row in rows)


def _is_in_proof(finding: Finding, change: Change) -> bool:
    """Say whether a change set a mode that holds resources back, or what the proof of such a finding names."""
    names = [change.subject, *change.resources]
    if change.kind == SETTING and change.name and not change.resources:
        names = [change.name.rpartition(" ")[2]]
        if names[0] in ("standby", "maintenance", "maintenance-mode"):
            return is_true(change.after)
    return any(has_name(line.text, name) for name in names if name for line in finding.evidence)


def _change_part(data: ClusterData, group: Sequence[Change], time_us: int) -> Part:
    """Return the part that reports the last of a group of changes, with all their nodes."""
    last = {change.node: change for change in group}
    change, end_us = group[-1], min(time_us, data.window_us[1] or time_us)
    begin_us = min(other.time_us for other in last.values())
    if change.since_us is not None and change.kind not in NODE_KINDS:
        begin_us = change.since_us
    formatter = format_time if abs(end_us - begin_us) < RECENT_PAST // 2 else format_date_time
    is_one_moment = begin_us // SECOND == change.time_us // SECOND
    if is_one_moment:
        when = Phrase("at {time}", time=formatter(change.time_us))
    else:
        when = Phrase("between {begin} and {end}", begin=formatter(begin_us), end=formatter(change.time_us))
    nodes = None if change.kind == KERNEL else listed(sorted(filter(None, last)))
    proof = quotes(data, (source for change in last.values() for source in change.sources))
    row = DatedChange(change.time_us, describe_change(change, nodes)) if is_one_moment else None
    return Part(Aspect.CHANGED, Phrase("{change}.", change=describe_change(change, nodes, when)), proof, change=row)


def command_part(data: ClusterData, command: Change) -> Part:
    """Return the part that names the command with which somebody stopped a service."""
    sentence = Phrase("{change} at {time}.", change=command.sentence, time=format_time(command.time_us))
    row = DatedChange(command.time_us, command.sentence)
    return Part(Aspect.CHANGED, sentence, quotes(data, command.sources[:1]), is_trigger=True, change=row)
