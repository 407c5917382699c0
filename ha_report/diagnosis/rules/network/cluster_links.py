"""Finds links between nodes that went down, as corosync, Heartbeat and ethmonitor report them.

Sources: libknet/threads_heartbeat.c and host.c of kronosnet; exec/totemrrp.c of corosync; heartbeat.c.
Also heartbeat/ethmonitor of resource-agents 3.9 to 4.18: after its last retry it sets its node attribute to 0, and
location rules then keep resources away from the node.
"""

from collections.abc import Collection, Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_detection_us
from ha_report.cluster.event_lookups import (
    END_OF_TIME,
    START_OF_TIME,
    distinct_events,
    events_of,
    logged_during,
    quotes,
    timed_events_of,
)
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.timed_event import TimedEvent
from ha_report.cluster.nodes.link_status import LinksToPeer, link_statuses
from ha_report.cluster.nodes.membership_changes import label_for_node_id, name_if_known, node_names
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, networking, watch_attributes
from ha_report.diagnosis.advice.absent_nodes import previous_boot_steps
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.causes.network_cards import card_fault
from ha_report.diagnosis.causes.node_causes import token_timeout_parts
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.trouble_context import facts_made_from, fault_of_network
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rules.network.cluster_network_setup import setup_findings
from ha_report.diagnosis.rules.network.links_check import links_check
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.facts.all_facts import facts_of
from ha_report.facts.episodes import episodes_during
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.facts.network_episodes import (
    Silence,
    is_part_of_departure,
    last_silences,
    links_of_node,
    outages_after_network_loss,
    planned_moves_off,
)
from ha_report.facts.of_stalls import stall_at
from ha_report.facts.specifics import BrokenLink
from ha_report.history.last_state import current_away_periods
from ha_report.history.later_recovery import cluster_recovered_after
from ha_report.history.model import AWAY_STATES
from ha_report.history.nodes.departures import departures
from ha_report.history.nodes.node_views import last_views
from ha_report.history.periods import history_of
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.results.claim import Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step, Steps

_CANNOT_FORM = "corosync-cannot-form"
_MONITORING_FAILED = lazy_compile(r"Monitoring of \S+ failed")


def link_findings(data: ClusterData, explained_facts: Collection[str]) -> Iterator[Finding]:
    """Report each link that went down without the loss of a node, and the nodes to which there is no link left.

    `explained_facts` are the facts that findings on a ping target or a watched interface explain.
    """
    isolated = list(_all_rings_faulty_findings(data))
    yield from isolated
    unexplained = []
    for link in facts_of(data, FactKind.LINK_DOWN):
        is_ring = not link.others  # a ring has no other end
        is_reported = link.id in explained_facts or (isolated and is_ring)
        if not is_reported and not _is_explained_by_departure(data, link):
            unexplained.append(link)
    down = grouped(unexplained, lambda link: link.specifics_as(BrokenLink).number)
    silences = list(last_silences(data))
    no_link_reports = [silence.report for silence in silences if silence.report.kind == "link-lost"]
    interface_findings = [] if down else list(_interface_down_findings(data))
    if down or interface_findings:
        for losses in down.values():
            yield _link_down_finding(data, losses, no_link_reports)
        yield from interface_findings
    elif no_link_reports:
        for report in no_link_reports:
            yield _no_link_finding(data, report)
    elif silences:
        yield _lost_token_finding(data, silences[0])
    # Each of these says why the links of a status are down.
    if not (silences or interface_findings or facts_of(data, FactKind.SPLIT) or setup_findings(data)):
        yield from _findings_from_status(data)


def _is_logged(data: ClusterData, status: LinksToPeer) -> bool:
    """Say whether the logs report each link that a status shows as down."""
    reports = (fact for fact in facts_of(data, FactKind.LINK_DOWN) if _may_have_same_ends(fact, status))
    logged = {fact.specifics_as(BrokenLink).number for fact in reports}
    is_number_unknown = None in logged  # such a report may be about any link
    return is_number_unknown or all(link.name in logged for link in status.down)


def _may_have_same_ends(report: Fact, status: LinksToPeer) -> bool:
    """Say whether a logged link and one in a status may connect the same nodes.

    A ring has no other end.  A link has one, which one source may call by its name and the other by its number.
    """
    if bool(report.others) != bool(status.peer):
        return status.node is not None and status.node == report.node
    ends = [status.node, status.peer] if status.peer else [status.node]
    named_ends = {end for end in ends if end and name_if_known(end)}
    reported_ends = {report.node, *report.others}
    if named_ends <= reported_ends:
        return True
    are_reported_ends_named = all(end and name_if_known(end) for end in reported_ends)
    return not are_reported_ends_named


def _findings_from_status(data: ClusterData) -> Iterator[Finding]:
    """Report the first node with links that only a status shows as down, unless one of their ends is known to be away."""
    for status in link_statuses(data):
        if not status.down or any(current_away_periods(data, end) for end in (status.node, status.peer) if end):
            continue
        if _is_logged(data, status):
            continue
        words = {"node": status.node, "peer": status.peer, "links": listed(link.name for link in status.down)}
        title = Phrase("The connection from {node|this node} to {peer|the others} is down on link {links}", **words)
        steps: Steps = (
            Step(
                Phrase("Check the interface of the cluster link that failed, its cable, the switch and the firewall."),
                (networking.INTERFACES,),
            ),
        )
        if len(status.down) == len(status.links):
            title = Phrase("All links from {node|this node} to {peer|the others} are down", **words)
            steps = Step(Phrase("Check that the cluster is running on {peer|the others}.", **words)), *steps
        trouble = trouble_of_state(
            TroubleKind.LINK, node=status.node and name_if_known(status.node), context=fault_of_network(data, None)
        )
        offer = state_cause(title, CAUSE_UNKNOWN)
        draft = Finding(
            severity="warning",
            claim=Claim(at_end=StateAtEnd(is_masked=len(status.down) < len(status.links))),
            evidence=quotes(data, [link.source for link in status.down]),
            steps=steps,
            checks=(links_check(data),),
        )
        yield decided_finding(data, trouble, draft, offer)
        return


def _is_explained_by_departure(data: ClusterData, link: Fact) -> bool:
    """Say whether a node's departure explains a lost link.

    An undated loss is explained by any departure or recovery.
    """
    if link.time_us is not None:
        return is_part_of_departure(data, link)
    others = events_of(data, "node-left-unclean", "stack-stopping", "stack-stopped", "stack-started")
    return bool(others or departures(data)) or cluster_recovered_after(data, link.sources[0], None)


def _interface_down_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes whose corosync last reported its own interface as down, unless a node was lost."""
    last = {event.writer: event for event in events_of(data, "link-state") if "network interface" in event.text}
    for node, event in last.items():
        time_us = event.time_us or START_OF_TIME
        if event.value == "down" and not episodes_during(data, (time_us, END_OF_TIME)):
            trouble = trouble_of_state(
                TroubleKind.LINK, node=node, time_us=event.time_us, context=fault_of_network(data, event.time_us)
            )
            offer = state_cause(
                Phrase("corosync on {node|this node} reports that its network interface is down", node=node), CERTAIN
            )
            draft = Finding(
                severity="warning",
                evidence=quotes(data, [event]),
                steps=(
                    Step(
                        Phrase("Check the interface of the link that failed, its cable and the switch."),
                        (networking.INTERFACES,),
                    ),
                ),
                checks=(links_check(data),),
            )
            yield decided_finding(data, trouble, draft, offer)


def _all_rings_faulty_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes that cannot form a cluster while both rings of corosync 1 or 2 are FAULTY.

    The general message on the cluster is quoted, so that it gets no finding of its own.
    """
    for problem in daemon_problems(data):
        faulty = _faulty_rings(data, problem.node) if problem.symptom.id == _CANNOT_FORM else []
        if len(faulty) < 2:  # noqa: PLR2004 - corosync has two rings at most
            continue
        trouble = trouble_of_state(
            TroubleKind.LINK, node=problem.node, time_us=faulty[0].time_us, context=facts_made_from(data, faulty)
        )
        offer = state_cause(
            Phrase(
                "corosync on {node} cannot form a cluster: both rings are FAULTY, {interfaces}",
                node=problem.node or Phrase("this node"),
                interfaces=listed(event.node for event in faulty if event.node),
            ),
            CAUSE_UNKNOWN,
        )
        draft = Finding(
            wording=FindingWording(
                parts=(Part(Aspect.OPEN, Phrase("The other nodes are down, or both ring networks are.")),)
            ),
            evidence=quotes(data, [*faulty, problem.events[0]]),
            steps=(
                Step.search(Phrase("Check which nodes and links are up:"), LINKS),
                Step(
                    Phrase("Check the interface of the link that failed, its cable and the switch."),
                    (networking.INTERFACES,),
                ),
            ),
            checks=(links_check(data),),
        )
        yield decided_finding(data, trouble, draft, offer)


def _faulty_rings(data: ClusterData, node: str | None) -> list[Event]:
    """Return for each ring that is FAULTY at the end of a node's log the line that reports it."""
    faulty: dict[str | None, Event] = {}
    for event in events_of(data, "link-state", "stack-started"):
        if event.writer != node:
            continue
        if event.kind == "stack-started":
            faulty.clear()
        elif event.value == "FAULTY":
            faulty[event.reason] = event
        elif event.value == "recovered":
            faulty.pop(event.reason, None)
    return list(faulty.values())


def _lost_token_finding(data: ClusterData, silence: Silence) -> Finding:
    """Return the finding that corosync lost contact, with the fault of a network card and the fencing that followed."""
    event = silence.report
    context = facts_made_from(data, [event]) or fault_of_network(data, event.time_us)
    trouble = trouble_of_state(TroubleKind.LINK, node=event.writer, time_us=event.time_us, context=context)
    title = Phrase("{node|This node} lost contact with another node", node=event.writer)
    unknown = Part(
        Aspect.OPEN, Phrase("ha-report could not tell from these files which node it was, or whether it came back.")
    )
    stall = fact_parts(data, [stall_at(data, event.writer, event.time_us)])
    draft = Finding(
        evidence=quotes(data, [event]),
        wording=FindingWording(parts=(*stall, *(fact_parts(data, silence.fenced, Aspect.IMPACT) or [unknown]))),
        steps=(Step.search(Phrase("Check which nodes and links are up:"), LINKS),),
        checks=(links_check(data),),
    )
    offers = [inferred_cause(title, LIKELY)._replace(parts=token_timeout_parts(data, event.writer))]
    if card := card_fault(data, trouble):
        offers.append(
            state_cause(with_reason(title, card.fault), LIKELY)._replace(evidence=card.lines, fix=card.remedy)
        )
    return decided_finding(data, trouble, draft, *offers)


def _no_link_finding(data: ClusterData, event: Event) -> Finding:
    """Return the finding that the last link to a node is down."""
    peer = _peer(data, event.value or "")
    trouble = trouble_of_state(
        TroubleKind.LINK, node=event.writer, time_us=event.time_us, context=fault_of_network(data, event.time_us)
    )
    offer = state_cause(
        Phrase("{node|This node} lost its last link to {peer}", node=event.writer, peer=peer), CAUSE_UNKNOWN
    )
    draft = Finding(
        wording=FindingWording(
            parts=(
                Part(
                    Aspect.OPEN,
                    Phrase(
                        "ha-report could not tell from these files whether {peer} is down or only cut off.", peer=peer
                    ),
                ),
            )
        ),
        evidence=quotes(data, [event]),
        steps=(
            Step.run(
                Phrase("Check whether {peer} is running, then check the network to it:", peer=peer),
                LINKS,
                networking.INTERFACES,
            ),
        ),
        checks=(links_check(data),),
    )
    if event.time_us is not None and (back_us := _reunited_us(data, event.writer, peer, event.time_us)):
        steps = tuple(previous_boot_steps(data, peer, event.time_us))
        draft = draft._replace(steps=steps, claim=Claim(over_us=back_us))
        draft = draft.reworded(parts=())
    return decided_finding(data, trouble, draft, offer)


def _reunited_us(data: ClusterData, node: str | None, peer: str, lost_us: int) -> int | None:
    """Return when a status shows both ends of a lost link as members, after the cluster must have noticed the loss."""
    noticed_us = lost_us + longest_detection_us(data)
    for period in history_of(data).nodes.get(peer, ()):
        if period.state in AWAY_STATES and period.begin_us and period.begin_us > lost_us:
            noticed_us = min(noticed_us, period.begin_us)
    later = [view for view in last_views(data) if view.is_after(noticed_us)]
    if later and all(node in view.members and peer in view.members for view in later):
        return later[0].snapshot.time_us
    return None


def _peer(data: ClusterData, node_id: str) -> str:
    return node_names(data).get(node_id) or label_for_node_id(node_id)


def _link_down_finding(data: ClusterData, losses: list[Fact], no_link_reports: list[Event]) -> Finding:
    """Return the finding for one link or ring, which several nodes may have lost.

    `no_link_reports` are the lines in which corosync says that it has no link left to a node.
    """
    link = next((fact for fact in losses if fact.lasts), losses[-1])
    # If all losses have just one end in common, the finding is about that node.
    common_ends = set.intersection(*({fact.node, *fact.others} for fact in losses))
    node = link.node
    if len(common_ends) == 1 and (common_end := common_ends.pop()):
        node = name_if_known(common_end) or node
    no_link_left = [report for report in no_link_reports if link.lasts and report.writer == link.node][:1]
    trouble = trouble_of_state(TroubleKind.LINK, node=node, time_us=link.time_us, facts=ids_of(link, *losses))
    offer = inferred_cause(headline(link), CERTAIN)
    draft = Finding(
        severity="warning",
        wording=FindingWording(
            parts=(
                *_ring_address_parts(data, [link]),
                Part(Aspect.CAUSE, Phrase("corosync then reported that it had no link left.") if no_link_left else ""),
            )
        ),
        evidence=quotes(data, [*(fact.sources[0] for fact in (link, *losses[:3])), *no_link_left]),
        checks=(links_check(data),),
        claim=Claim(over_us=link.end.latest_us if link.end else None),
    )
    steps = (
        Step(
            Phrase("Check the interface of the cluster link that failed, its cable, the switch and the firewall."),
            (networking.INTERFACES.on(node),),
        ),
    )
    return decided_finding(data, trouble, draft, offer._replace(fix=steps), *_card_causes(data, trouble, offer.clause))


def _card_causes(data: ClusterData, loss: Trouble, clause: str) -> Iterator[Cause]:
    """Offer the fault of a network card as the cause of a lost link."""
    if card := card_fault(data, loss):
        details = Phrase("{node} lost it because {fault}.", node=loss.node, fault=card.fault)
        offer = state_cause(clause, CERTAIN, details)
        yield offer._replace(clause=card.fault, evidence=card.lines, fix=card.remedy)


def _ring_address_parts(data: ClusterData, links: list[Fact]) -> Iterator[Part]:
    """Yield the address of a corosync 1 or 2 ring, which identifies its interface."""
    for link in links:
        reports = logged_during(data, link.node, link.span, "link-state")
        ring = link.specifics_as(BrokenLink).number
        if report := next((event for event in reports if event.value == "FAULTY" and event.reason == ring), None):
            yield Part(Aspect.CAUSE, Phrase("That ring uses the address {address}.", address=report.node))


def ethmonitor_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each interface that ethmonitor declared down."""
    lines = (event for event in timed_events_of(data, "agent-error", "agent-warning") if event.program == "ethmonitor")
    reports = distinct_events(line for line in lines if line.resource and _MONITORING_FAILED.search(line.text))
    for group in grouped(reports, lambda event: (event.resource, event.writer)).values():
        if error := next((event for event in group if event.kind == "agent-error"), None):
            yield _dead_interface_finding(data, error)


def _dead_interface_finding(data: ClusterData, error: TimedEvent) -> Finding:
    node, monitor, time_us = error.writer, error.resource, error.time_us
    links = links_of_node(data, node, time_us)
    trouble = trouble_of_state(
        TroubleKind.LINK,
        node=node,
        time_us=time_us,
        facts=ids_of(*links, *outages_after_network_loss(data, node, time_us)),
    )
    offer = inferred_cause(
        Phrase("{node} lost the network link that {monitor} watches", node=node, monitor=monitor), CERTAIN
    )
    draft = Finding(
        severity="warning",
        wording=FindingWording(
            parts=(
                *fact_parts(data, links[:1]),
                *_ring_address_parts(data, links[:1]),
                *planned_move_parts(data, node, time_us),
            )
        ),
        evidence=quotes(data, [error]),
        steps=(
            Step(
                Phrase("Check the interface of the link that failed, its cable and the switch."),
                (networking.INTERFACES.on(node),),
            ),
        ),
        checks=(
            Step.run(
                Phrase(
                    "All links must be connected, and the attribute that {monitor} sets must be 1:", monitor=monitor
                ),
                LINKS,
                watch_attributes(data),
            ),
        ),
        references=("ocf:heartbeat:ethmonitor",),
    )
    return decided_finding(data, trouble, draft, offer, *_card_causes(data, trouble, offer.clause))


def planned_move_parts(data: ClusterData, node: str | None, time_us: int) -> Iterator[Part]:
    """Yield the moves that the scheduler planned after a node lost a network. They may not have been carried out."""
    if plans := planned_moves_off(data, node, time_us):
        names = abbreviated_list(list(dict.fromkeys(plan.resource for plan in plans if plan.resource)))
        sentence = Phrase(
            "The scheduler then decided to move {resources} away from {node}.", resources=names, node=node
        )
        yield Part(Aspect.CAUSE, sentence, quotes(data, plans[:4]))
