"""Problems of the cluster's network: nodes cut off, links down, lost ping targets and quorum devices, frozen hosts.

Sources: exec/totemsrp.c and totemknet.c of corosync, heartbeat.c, `crmd_ha_msg_filter()` of the controller,
the ping agent; corosync-qdevice(8), and the flags and votes of corosync-quorumtool(8).
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import is_user_service, property_source, stack_facts
from ha_report.cluster.event_lookups import START_OF_TIME, quotes
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event, Source
from ha_report.cluster.model.state_causes import Onset
from ha_report.common.phrases import listed
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, QUORUM, cluster_daemons, networking, watch_attributes
from ha_report.diagnosis.advice.absent_nodes import second_link_advice, stall_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.causes.network_cards import card_fault
from ha_report.diagnosis.causes.node_causes import WHY_FROZEN, token_timeout_parts
from ha_report.diagnosis.causes.triggers.model import Loss
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import changes_firewall, loss_clause, loss_parts, loss_steps
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline, state_headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.reason_chain.obstacles import banning_attributes
from ha_report.diagnosis.reason_chain.origins import why_no_device_vote
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.network.cluster_links import ethmonitor_findings, link_findings, planned_move_parts
from ha_report.diagnosis.rules.network.split_brain import frozen_host_sentences, separate_clusters_finding
from ha_report.evidence.troubles.from_lost_nodes import trouble_of_episode, trouble_of_split
from ha_report.evidence.troubles.from_states import as_state, trouble_of_state
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.facts.all_facts import facts_of
from ha_report.facts.episodes import episodes
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.facts.network_episodes import (
    fact_of_partition,
    links_of_node,
    links_of_split,
    outages_after_network_loss,
    planned_moves_off,
)
from ha_report.facts.of_cluster import split_facts
from ha_report.facts.of_stalls import stall_seconds, stalls_of_split
from ha_report.facts.specifics import PingLoss
from ha_report.history.conflicting_memberships import both_run_resources, is_split_brain, separated_nodes
from ha_report.history.nodes.partitions import Partition, links_lost, partitions
from ha_report.history.nodes.ping_attributes import nodes_without_ping
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, Confidence
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.claim import Claim, ClaimScope, StateAtEnd, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step
from ha_report.wording.statements import describe_start


@rule("network-link-lost", topic=Topic.NETWORK, repeats=True)
def network_link_lost(data: ClusterData) -> Iterator[Finding]:
    """Say that a node was cut off, lost a link or its ping target, or was frozen for some time.

    The node itself keeps running: a partition without quorum stops its resources, or is fenced.
    """
    for partition in partitions(data):
        if not is_split_brain(data, partition):
            yield _partition_finding(data, partition)
    separated = separated_nodes(data)
    if separated is not None and not partitions(data) and not both_run_resources(data, separated):
        yield separate_clusters_finding(data, separated)
    connectivity_findings = [*_lost_ping_findings(data), *ethmonitor_findings(data)]
    yield from connectivity_findings
    yield from link_findings(data, {*finding.claim.facts for finding in connectivity_findings})
    yield from _pause_findings(data)


def _partition_finding(data: ClusterData, partition: Partition) -> Finding:
    """Return the finding for a partition.

    If the sides are equal, neither counts as cut off, whichever won the fence race.
    """
    split, nodes = fact_of_partition(data, partition), partition.cut_off or _nodes(partition)
    losses = [episodes(data)[departure] for departure in partition.departures]
    absent = [loss.fact for loss in losses if loss.absence and loss.onset is Onset.CUT_OFF]
    fact = absent[0] if len(absent) == len(nodes) == 1 else split
    still_split = split_facts(data).get(None) if partition is partitions(data)[-1] else None
    reports = [departure.reports[0] for departure in partition.departures][:3]
    stalls = stalls_of_split(data, partition)
    sources: list[Source | Event] = [
        *links_lost(data, partition.begin_us)[:2],
        *(stall.sources[0] for stall in stalls[:1]),
        *reports,
    ]
    facts = ids_of(fact, split, *(loss.fact for loss in losses), still_split)
    suspects = [stalls[0].node, *partition.cut_off] if len(stalls) == 1 else partition.cut_off
    of_suspects = (trouble_of_episode(data, loss) for node in suspects for loss in losses if loss.node == node)
    trouble = as_state(next(of_suspects, None) or trouble_of_split(data, partition), facts=facts)
    draft = Finding(
        node=next(iter(partition.cut_off), None),
        claim=Claim(
            nodes=nodes,
            stated=ids_of(*stalls),
            scope=ClaimScope(includes_quorum=not set(nodes).isdisjoint(partition.without_quorum)),
        ),
        time=utc(partition.begin_us),
        evidence=quotes(data, [*sources, property_source(data, "no-quorum-policy")]),
        checks=(Step.run(Phrase("Check that all links are connected and all nodes are members:"), LINKS, QUORUM),),
        references=("corosync.conf(5): interface, link_mode, token",),
    )
    finding = decided_finding(data, trouble, draft, *_partition_causes(data, trouble, partition, fact))
    links = fact_parts(data, links_of_split(data, partition))
    if len(stalls) == 1:  # a frozen host is silent on all its links
        links = [part._replace(addition="") for part in links]
    return finding.reworded(parts=(*finding.wording.parts, *links))


def _partition_causes(data: ClusterData, trouble: Trouble, partition: Partition, fact: Fact) -> Iterator[Cause]:
    """Offer a frozen host, and then the faults of the network, each with the change just before."""
    stalls, confidence = stalls_of_split(data, partition), CERTAIN if partition.cut_off else LIKELY
    if len(stalls) == 1 and (frozen := stalls[0].node):
        title = headline(fact, describe_start(stalls, None).text)
        steps = tuple(stall_steps(data, frozen, stall_seconds(stalls[0])))
        yield state_cause(title, confidence, WHY_FROZEN)._replace(parts=token_timeout_parts(data, frozen), fix=steps)
    triggers = triggers_of(data, Loss(trouble, frozenset(_nodes(partition)), partition.begin_us))
    if not triggers:
        yield from _network_causes(data, trouble, partition, fact, confidence)
        return
    for cause in _network_causes(data, trouble, partition, fact, confidence, loss_clause(triggers)):
        steps = () if changes_firewall(triggers) and not cause.evidence else cause.fix
        parts = tuple(loss_parts(data, triggers, is_in_headline=True))
        yield cause._replace(parts=parts, fix=(*loss_steps(triggers), *steps))


def _network_causes(
    data: ClusterData, trouble: Trouble, partition: Partition, fact: Fact, confidence: Confidence, occasion: str = ""
) -> Iterator[Cause]:
    for node in partition.cut_off or _nodes(partition):
        if card := card_fault(data, trouble, node, fact.time_us) or card_fault(data, trouble, node, partition.begin_us):
            why = card.fault if node == fact.node else Phrase("on {node}, {fault}", node=node, fault=card.fault)
            offer = state_cause(headline(fact, why) + occasion, confidence)
            yield offer._replace(node=node, evidence=card.lines, fix=card.remedy)
    step = Phrase(
        "On {nodes|each node}, check the network to the others (cable, switch, VLAN, firewall):",
        nodes=listed(partition.cut_off),
    )
    cause = Phrase(
        "{nodes|The nodes} kept running, so the fault is most likely in the network.",
        nodes=listed(sorted(_nodes(partition))),
    )
    details = Phrase.joined(frozen_host_sentences(data, partition)) or cause
    yield inferred_cause(headline(fact) + occasion, confidence, details)._replace(
        fix=(
            Step.run(step, LINKS, networking.INTERFACES).by_default_on(partition.cut_off or Place.EACH_NODE),
            *second_link_advice(data),
        ),
    )


def _nodes(partition: Partition) -> tuple[str, ...]:
    return tuple(name for side in partition.sides for name in side)


def _lost_ping_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield the nodes with a ping attribute that fell to 0, unless it keeps a resource down, which is another finding."""
    banning = banning_attributes(data)
    losses = [
        fact for fact in facts_of(data, FactKind.PING_LOST) if fact.specifics_as(PingLoss).attribute not in banning
    ]
    yield from (_ping_drop_finding(data, loss) for loss in losses if loss.specifics_as(PingLoss).is_logged)
    for name, _, connected in nodes_without_ping(data):
        if status_losses := [loss for loss in losses if loss.specifics == PingLoss(name, is_logged=False)]:
            yield _zero_ping_status_finding(data, name, status_losses, connected)


def _zero_ping_status_finding(data: ClusterData, name: str, losses: list[Fact], others: list[str]) -> Finding:
    """Return the finding that a status output shows the ping attribute of some nodes at 0."""
    nodes = [loss.node for loss in losses if loss.node]
    stopped = [resource for resource in present_state(data).stopped if is_user_service(data, resource)]
    outages = (fact for resource in stopped for fact in present_state(data).facts_of_resource(resource, FactKind.DOWN))
    if others:
        cause = Phrase(
            "The network connection of {nodes} is down or cut off: {others} can reach the target.",
            nodes=listed(nodes),
            others=listed(others),
        )
    else:
        cause = Phrase("No node can reach it, so the target itself is most likely down.")
    trouble = trouble_of_state(TroubleKind.LINK, node=nodes[0], facts=ids_of(*outages), context=ids_of(*losses))
    offer = state_cause(state_headline(losses, Phrase("{name} is 0", name=name)), LIKELY, cause)
    draft = Finding(
        severity="error" if stopped else "warning",
        evidence=status_line_of(data, name, ": 0"),
        claim=Claim(resources=tuple(stopped), nodes=tuple(nodes), stated=trouble.context),
        steps=(
            Step(
                Phrase(
                    "Check the network on {node}: interface, cable, switch, and the ping targets.", node=listed(nodes)
                ),
                (networking.INTERFACES.on(nodes),),
            ),
        ),
        checks=(Step.run(Phrase("Check that the attribute is above 0 on every node:"), watch_attributes(data)),),
    )
    return decided_finding(data, trouble, draft, offer)


def _ping_drop_finding(data: ClusterData, loss: Fact) -> Finding:
    node, time_us = loss.node, loss.time_us or START_OF_TIME
    back_us = loss.end.latest_us if loss.end else None
    links, outages = links_of_node(data, node, time_us), outages_after_network_loss(data, node, time_us)
    reports = [event for event in links_lost(data, time_us) if node in (event.writer, event.node)]
    names = [fact.resource for fact in outages] + [plan.resource for plan in planned_moves_off(data, node, time_us)]
    trouble = trouble_of_state(TroubleKind.LINK, node=node, time_us=loss.time_us, facts=ids_of(loss, *links, *outages))
    ping = loss.specifics_as(PingLoss)
    offer = state_cause(headline(loss, _sign_of_ping_loss(loss)), CERTAIN if reports or not ping.attribute else LIKELY)
    draft = Finding(
        severity="error" if names else "warning",
        claim=Claim(
            resources=tuple(dict.fromkeys(filter(None, names))),
            over_us=None if any(fact.lasts for fact in outages) else back_us,
        ),
        wording=FindingWording(parts=(*fact_parts(data, links[:1]), *planned_move_parts(data, node, time_us))),
        evidence=quotes(data, [*loss.sources, *reports[:2]]),
        steps=(
            Step(
                Phrase(
                    "Check the network on {node}: interface, cable, switch, and the ping targets.",
                    node=node,
                ),
                (networking.INTERFACES,),
            ),
        ),
    )
    if ping.attribute:
        draft = draft._replace(
            checks=(Step.run(Phrase("Check that the attribute is above 0 on every node:"), watch_attributes(data)),),
            references=("ocf:pacemaker:ping; Pacemaker Explained: moving resources due to connectivity changes",),
        )
    return decided_finding(data, trouble, draft, offer)


def _sign_of_ping_loss(loss: Fact) -> Phrase | None:
    ping = loss.specifics_as(PingLoss)
    if ping.attribute:
        return Phrase("{name} fell to 0", name=ping.attribute)
    if ping.host:
        return None
    return Phrase("ipfail had it hand over to {peer|the other node}", peer=next(iter(loss.others), None))


def _pause_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the hosts that were frozen for a second or more, which looks like a lost network to the cluster."""
    before_losses = (episode.reporter_stall or episode.stall for episode in episodes(data).values())
    reported_nodes = {stall.node for stall in before_losses if stall}  # covered by the finding for that loss
    unreported = (stall for stall in facts_of(data, FactKind.STALLED) if stall.node not in reported_nodes)
    for node, stalls in grouped(unreported, lambda stall: stall.node).items():
        longest = max(stalls, key=stall_seconds)
        repeats = Phrase(", the longest of {count} pauses", count=f"{len(stalls):,}") if len(stalls) > 1 else ""
        trouble = trouble_of_state(
            TroubleKind.HUNG_NODE,
            node=node,
            time_us=stalls[0].end.time_us if stalls[0].end else None,
            context=ids_of(*stalls),
        )
        offer = state_cause(headline(longest) + repeats, CAUSE_UNKNOWN, WHY_FROZEN)
        draft = Finding(
            severity="warning",
            claim=Claim(stated=trouble.context),
            evidence=quotes(data, [stall.sources[0] for stall in (longest, *stalls[:3])]),
            wording=FindingWording(parts=token_timeout_parts(data, node)),
            steps=tuple(stall_steps(data, node or Phrase("the node"), stall_seconds(longest))),
            references=("corosync.conf(5): token",),
        )
        yield decided_finding(data, trouble, draft, offer)


@rule("quorum-device-silent")
def quorum_device_silent(data: ClusterData) -> Iterator[Finding]:
    """Say that the configured quorum device gives no vote: the nodes do not reach its server, or it votes for others."""
    outputs = stack_facts(data)
    silent = [facts for facts in outputs if facts.device_votes == 0]
    if silent and not any(facts.device_votes for facts in outputs):
        facts = silent[-1]
        votes = Phrase(
            "The nodes expect {expected} votes but have only {total}.",
            expected=facts.expected_votes,
            total=facts.total_votes,
        )
        reasons = Phrase(
            "Possible causes: corosync-qdevice is not running, it cannot reach the qnetd server (port 5403), its"
            " certificate is rejected, or the server is not running."
        )
        if facts.quorate is False:
            title = Phrase("The quorum device gives no vote")
        else:
            title = Phrase("The quorum device gives no vote: if one more node is lost, the others can lose quorum")
        trouble = trouble_of_state(TroubleKind.LINK)
        offer = inferred_cause(title, CAUSE_UNKNOWN, votes if facts.expected_votes and facts.total_votes else "")
        draft = Finding(
            severity="warning",
            evidence=quotes(data, [facts.sources["device_votes"], facts.sources.get("total_votes")]),
            checks=(Step.run(Phrase("The Qdevice row must show a vote:"), QUORUM),),
            claim=Claim(at_end=StateAtEnd(lacks_redundancy=bool(facts.quorate))),
        )
        steps = (
            Step.search(
                Phrase("Check on each node whether the device is connected, and if not, why:"),
                cluster_daemons.QDEVICE_STATUS.on(Place.EACH_NODE),
            ),
        )
        offer = offer._replace(parts=(Part(Aspect.OPEN, reasons),), fix=steps)
        yield decided_finding(data, trouble, draft, offer, *_device_causes(data, offer))


def _device_causes(data: ClusterData, silence: Cause) -> Iterator[Cause]:
    """Offer the reason that the files show for the missing vote."""
    reason = next(why_no_device_vote(data), None)
    if reason and reason.file and reason.line:
        part = Part(Aspect.CAUSE, reason.text + ".", quotes(data, [Source(reason.file, reason.line)]))
        yield silence._replace(kind=CauseKind.STATE, parts=(part,), fix=reason.steps)
