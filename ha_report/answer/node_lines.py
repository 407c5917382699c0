"""Explains node by node why a service runs nowhere, if the nodes have different reasons.

If all have the same reason, or the cause is cluster-wide, the headline gives it, and such lines would mislead.

For example, under "Why no node runs web", one line says that node01 is offline, and another that web is banned from
node02 after a failed start. `own` is always one service with its holds on each node.
"""

from collections.abc import Hashable, Sequence
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_promotable, multi_node_resources
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.service_state import ServiceState
from ha_report.cluster.model.state_causes import BanCause
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.translation import Phrase
from ha_report.facts.model import ids_of
from ha_report.facts.of_failures import migration_threshold
from ha_report.facts.specifics import Operation
from ha_report.incidents.account.fault import cause_key
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.holds.model import Hold, HoldKind
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_records import ServiceRecord
from ha_report.placement.cib_at_time import latest_answers
from ha_report.placement.reasons.for_all_nodes import merge_across_nodes
from ha_report.placement.reasons.reason import Reason, links_of, without_dependencies
from ha_report.placement.reasons.without_cib import reasons_without_cib
from ha_report.results.claim import Topic
from ha_report.results.finding import Finding
from ha_report.wording.statements import describe_facts
from reports.summary.answer_data import NodeLine, NodeLines

MAX_LINES = 4
_MIN_REASONS = 2  # a single reason is already in the headline
_NO_NEWS = (HoldKind.STANDBY, HoldKind.CONFIGURED_BAN)  # the state lines show a standby; such a ban is intended
_REASONS_EVERYWHERE = ("ticket", "stop-all", "starts", "waits-for-fencing", "waits-for-node")
_REASONS_OF_ONE_NODE = ("promotion-ban", "location", "left-by-move", "health", "probe-failed")


class _Reasons(NamedTuple):
    """The nodes that could run a service, grouped by what is known to keep the service off each."""

    with_hold: list[Hold]
    by_scheduler: list[Reason]  # no fact states these, such as a rule or a ban from promotion
    unexplained: list[str]


def node_lines_of(
    data: ClusterData, own: ServiceRecord, state: ServiceState, findings: Sequence[Finding], headline: Finding | None
) -> NodeLines | None:
    """Return the lines on why each node does not run the service of `own`; None if no such lines are needed.

    `findings` are the ones that the answer shows.

    Lines are given only for two or more different reasons, not counting a standby or a configured ban, and only if all
    nodes fit in `MAX_LINES`. A node without a known reason is accepted only if the files cannot tell.
    """
    present = present_state(data)
    unpromoted = [name for name in own.service.resources if name in present.unpromoted]
    down = [name for name in own.service.resources if name in present.down and present.is_down(name)]
    if not (down or unpromoted):
        return None
    if own.is_held_everywhere or _has_reason_everywhere(data, own):
        return None
    if any(name in multi_node_resources(data) and not is_promotable(data, name) for name in down):
        return None
    reasons = _reasons_of(data, own, down, unpromoted)
    # The nodes of each group share a line.
    hold_groups = list(grouped(reasons.with_hold, _reason_key).values())
    scheduler_groups = list(grouped(reasons.by_scheduler, attrgetter("kind", "element", "name", "value")).values())
    reason_count = len(scheduler_groups) + sum(group[0].kind not in _NO_NEWS for group in hold_groups)
    if reasons.unexplained:
        if unpromoted or not _is_beyond_the_files(data, own, state, findings):
            return None
        reason_count += 1
    if reason_count < _MIN_REASONS:
        return None
    lines = [_hold_line(data, group, headline) for group in hold_groups]
    lines += [_reason_line(data, group, findings, headline) for group in scheduler_groups]
    lines.sort(key=lambda line: not _is_of_headline(line, headline))
    if reasons.unexplained:
        text = Phrase("ha-report could not tell what keeps it off {nodes}", nodes=listed(reasons.unexplained))
        lines.append(NodeLine(tuple(reasons.unexplained), text))
    if len(lines) > MAX_LINES:
        return None
    return NodeLines(_heading(own, down, unpromoted), tuple(lines), is_complete=not reasons.unexplained)


def _is_of_headline(line: NodeLine, headline: Finding | None) -> bool:
    """Say whether `line` is about the obstacle that `headline` reports.

    A line about a setting has no finding, so it is matched by its facts.
    """
    if headline is None:
        return False
    if line.finding is None:
        is_stated = set(line.facts).issubset(headline.claim.stated)
        return is_stated and headline.claim.topic is Topic.HELD_BACK
    return line.finding is headline


def _has_reason_everywhere(data: ClusterData, own: ServiceRecord) -> bool:
    """Say whether the scheduler has a reason that no hold states to keep the service of `own` off every node."""
    for name in present_state(data).unintended_outages.intersection(own.service.resources):
        for reason in _scheduler_reasons(data, name):
            if any(link.kind in _REASONS_EVERYWHERE for link in links_of(reason)):
                return True
    return False


def _scheduler_reasons(data: ClusterData, name: str) -> list[Reason]:
    """Return each node's main reason not to run the resource `name`, by the newest CIB or a pasted configuration."""
    answers = latest_answers(data, name)
    if not answers:
        return reasons_without_cib(data, name)
    return [answer.reasons[0] for answer in answers if answer.reasons]


def _reasons_of(data: ClusterData, own: ServiceRecord, down: Sequence[str], unpromoted: Sequence[str]) -> _Reasons:
    """Sort the nodes of `own` by what keeps the service off each: an hold, a scheduler's reason, or unknown.

    The scheduler is asked about the first of the `unpromoted` resources, or else the first that is `down`.
    """
    by_node: dict[str | None, Reason] = {}
    for reason in _scheduler_reasons(data, unpromoted[0] if unpromoted else down[0]):
        for root in without_dependencies(reason):
            if root.kind in _REASONS_OF_ONE_NODE:
                by_node.setdefault(root.node, root)
    reasons = _Reasons([], [], [])
    for node in own.nodes:
        if hold := own.main_hold(node):
            reasons.with_hold.append(hold)
        elif node in by_node:
            reasons.by_scheduler.append(by_node[node])
        else:
            reasons.unexplained.append(node)
    return reasons


def _is_beyond_the_files(
    data: ClusterData, own: ServiceRecord, state: ServiceState, findings: Sequence[Finding]
) -> bool:
    """Say whether the files cannot tell what keeps the service of `own` off the nodes without a known hold.

    That is so if another node has a ban and a status lists the fail counts, but neither the scheduler nor a further
    finding gives a reason.
    """
    has_ban = any(hold.kind in (HoldKind.FAILURES, HoldKind.MANUAL_BAN) for hold in own.holds)
    lists_fail_counts = state.has_status and bool(data.fail_counts)
    if not (has_ban and lists_fail_counts):
        return False
    resources = set(own.service.resources)
    if any(_scheduler_reasons(data, name) for name in resources):
        return False
    explained = {hold.finding.number for hold in own.holds if hold.finding}
    for finding in findings:
        if resources.isdisjoint(finding.claim.outages) or finding.claim.scope.lacks_obstacle:
            continue
        if finding.number not in explained or finding.claim.topic is Topic.HELD_BACK:
            return False
    return True


def _reason_key(hold: Hold) -> Hashable:
    """Return a key that is equal for the nodes that can share a line."""
    cause = cause_key(hold.finding) if hold.finding else None
    if hold.kind is HoldKind.FAILURES:
        return hold.kind, hold.fact.resource, hold.origin.operation, cause
    if hold.kind is HoldKind.AWAY:
        return hold.kind, cause
    return hold.kind, hold.fact.resource


def _hold_line(data: ClusterData, alike: Sequence[Hold], headline: Finding | None) -> NodeLine:
    """Return one line for the nodes that share the obstacles `alike`, with the cause unless `headline` gives that."""
    first, nodes = alike[0], [str(hold.node) for hold in alike]
    facts = [hold.fact for hold in alike]
    has_one_user = first.user is not None and all(hold.user == first.user for hold in alike)
    if first.kind is HoldKind.FAILURES:
        text: str = _ban_sentence(data, first, nodes)
    elif first.kind is HoldKind.AWAY:
        text = Phrase.counted("{nodes} is offline", "{nodes} are offline", len(nodes), nodes=listed(nodes))
    elif first.kind is HoldKind.MANUAL_BAN and has_one_user:
        text = Phrase(
            "{user} banned {resource} from {nodes}", user=first.user, resource=first.resource, nodes=listed(nodes)
        )
    else:
        text = Phrase.joined([statement.text for statement in describe_facts(facts, None)], "; ")
    finding = first.finding if first.kind in (HoldKind.FAILURES, HoldKind.AWAY, HoldKind.MANUAL_BAN) else None
    if finding is None:
        return NodeLine(tuple(nodes), text, ids_of(*facts))
    if headline is not None and finding.number == headline.number:
        return NodeLine(tuple(nodes), text, ids_of(*facts), headline)
    is_loss_of_one_node = finding.claim.topic is Topic.LOST_NODE and nodes == [finding.node]
    if first.kind is HoldKind.AWAY and is_loss_of_one_node:
        text = finding.headline  # the state says that the node is down
    elif finding.claim.chosen_clauses and first.kind is not HoldKind.MANUAL_BAN:
        with_cause = Phrase("{label}: {text}", label=text, text=finding.claim.chosen_clauses[0])
        return NodeLine(tuple(nodes), with_cause, ids_of(*facts), finding, tells_cause=True, without_cause=text)
    return NodeLine(tuple(nodes), text, ids_of(*facts), finding, tells_cause=True)


def _reason_line(
    data: ClusterData, same: Sequence[Reason], findings: Sequence[Finding], headline: Finding | None
) -> NodeLine:
    """Return one line for the nodes that share the scheduler's reason in `same`, with any cause of a failed probe."""
    first, nodes = same[0], tuple(str(reason.node) for reason in same)
    if first.kind == "probe-failed" and len(nodes) == 1:
        for finding in findings:
            probes = {(each.resource, each.node) for each in explained_failures(data, finding) if each.is_probe}
            has_untold_cause = finding is not headline and bool(finding.claim.chosen_clauses)
            if (first.resource, first.node) in probes and has_untold_cause:
                ban = Phrase(
                    "{resource} is banned from {nodes} after failing there", resource=first.resource, nodes=nodes[0]
                )
                text = Phrase("{label}: {text}", label=ban, text=finding.claim.chosen_clauses[0])
                return NodeLine(nodes, text, (), finding, tells_cause=True, without_cause=ban)
    return NodeLine(nodes, Phrase.joined([reason.text for reason in merge_across_nodes(same)], "; "))


def _ban_sentence(data: ClusterData, hold: Hold, nodes: Sequence[str]) -> Phrase:
    """Return the sentence that failures have banned the resource of `hold` from `nodes`."""
    resource = str(hold.fact.resource)
    words = {"resource": resource, "nodes": listed(nodes)}
    if hold.origin.operation is Operation.START:
        return Phrase("{resource} is banned from {nodes} after a failed start", **words)
    is_by_count = hold.origin.operation is Operation.MONITOR and hold.fact.ban_cause is BanCause.FAILURES
    if is_by_count and migration_threshold(data, resource) == 1:
        return Phrase("{resource} is banned from {nodes} after failing there (migration-threshold=1)", **words)
    return Phrase("{resource} is banned from {nodes} after failing there", **words)


def _heading(own: ServiceRecord, down: Sequence[str], unpromoted: Sequence[str]) -> Phrase:
    if unpromoted:
        return Phrase("Why {resource} is promoted on no node", resource=unpromoted[0])
    is_whole_service = len(down) == len(own.service.resources)
    name = own.service.name if is_whole_service else abbreviated_list(down)
    return Phrase("Why no node runs {service}", service=name)
