"""Finds out why a whole cluster runs nothing: it is stopped on all nodes, has no quorum, or all nodes are in standby.

Sources: votequorum(5) of corosync, on wait_for_all and two_node; Pacemaker Explained, on standby.
Source: votequorum(5) of corosync: wait_for_all, which two_node turns on; `are_we_quorate()` of exec/votequorum.c.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import Incident
from ha_report.cluster.config.lookups import is_user_service, known_nodes, property_source, stack_facts
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import CLUSTER_STOPPED, Event, Evidence, Source
from ha_report.cluster.nodes.node_views import last_views
from ha_report.cluster.nodes.partitions import is_blocked_by_lost_quorum, is_quorum_known
from ha_report.cluster.operations.folded_failures import failures
from ha_report.cluster.time_order import untimed_first
from ha_report.diagnosis.advice import LINKS, QUORUM, node_command, set_property, start_cluster, watch
from ha_report.diagnosis.advice.absent_nodes import rejoin
from ha_report.diagnosis.findings.fact_sentences import with_reason
from ha_report.diagnosis.findings.state_clauses import no_quorum_clause, offline_clause, standby_clause
from ha_report.diagnosis.reason_chain.origins import missing_vote_reasons
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding, stop_all_evidence
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.last_state import (
    current_away_periods,
    has_stopped_cluster,
    is_down_now,
    is_node_up,
    stopped_everywhere,
)
from ha_report.history.model import Membership, NodePeriod
from ha_report.history.remaining_effects import outside_cluster
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.logs.lines.status_lines import status_line_of
from ha_report.placement.reasons.reason import Reason, links_of
from ha_report.results.finding import Claim, Finding
from ha_report.times import utc
from ha_report.translation import Phrase
from ha_report.wording.phrases import abbreviated_list, listed

_MAX_VOTERS = 3  # missing voters named in a title
_NO_QUORUM_VALUES = ("lost", "non-primary")
# Without quorum a node starts nothing, so a result of an operation shows that it had quorum again.
_WAIT_END_KINDS = ("quorum", "stack-started", "stack-stopped", "operation-result")


def cluster_stopped_findings(incident: Incident) -> Iterator[Finding]:
    """Report that the cluster is stopped on all nodes, if the files of each node prove it."""
    nodes = known_nodes(incident)
    ends = {
        node: absence[0]
        for node in nodes
        if (absence := current_away_periods(incident, node)) and _has_stopped(incident, absence)
    }
    if len(nodes) < 2 or len(ends) < len(nodes) or any(view.shows_itself_as_member for view in last_views(incident)):  # noqa: PLR2004 - one node is not a cluster
        return
    times = [end.begin_us for end in ends.values() if end.is_exact and end.begin_us is not None]
    down = [name for name in stopped_everywhere(incident) if is_user_service(incident, name)]
    yield Finding(
        confidence=CERTAIN,
        title=Phrase(
            "Nothing is running: the cluster is stopped on all nodes ({nodes})", nodes=abbreviated_list(nodes)
        ),
        cause=Phrase("It was shut down cleanly on each of them. Nothing failed."),
        resource=down[0] if down else None,
        claim=Claim(
            resources=tuple(down),
            facts=tuple(fact.id for fact in facts_of(incident, FactKind.ABSENT, FactKind.DOWN) if fact.lasts),
        ),
        time=utc(max(times, default=None)),
        evidence=quotes(incident, (end.source for end in ends.values())),
        remedy=(Phrase("Start the cluster on each node:"), start_cluster(incident)),
    )


def _has_stopped(incident: Incident, absence: list[NodePeriod]) -> bool:
    """Say whether a node's cluster was shut down, or a collector found it stopped."""
    states = [period.state for period in absence if period.state != Membership.BOOTED]
    is_clean = states[-1:] == [Membership.SHUT_DOWN]
    return is_clean or (has_stopped_cluster(incident, absence[-1].node) and absence[-1].state != Membership.BOOTED)


def not_running_findings(incident: Incident) -> Iterator[Finding]:
    """Report that no cluster runs on the node of a status output, if nothing else is known."""
    status_outputs = [file for file in incident.inputs if file.format == CLUSTER_STOPPED]
    if not status_outputs or incident.event_rows or incident.snapshots:
        return
    nodes = [file.node for file in status_outputs if file.node]
    where = listed(nodes) if nodes else Phrase("the node that was queried")
    yield Finding(
        confidence=CAUSE_UNKNOWN,
        title=Phrase("The cluster is not running on {nodes}", nodes=where),
        cause=Phrase("A status command got no answer there. The state of the cluster on other nodes is unknown."),
        node=nodes[0] if len(nodes) == 1 else None,
        evidence=quotes(incident, [Source(file.path, 1) for file in status_outputs]),
        remedy=(Phrase("Check on another node whether the cluster is running there:"), watch(incident)),
    )


def failed_resources_without_quorum(incident: Incident) -> list[str]:
    """Return the resources that stopped after a failure, but would stay down anyway for lack of quorum."""
    if not is_blocked_by_lost_quorum(incident):
        return []
    failed = {failure.resource for failure in failures(incident) if not failure.is_probe}
    return [name for name in stopped_everywhere(incident) if name in failed and is_down_now(incident, name)]


def no_quorum_findings(incident: Incident, stopped: list[str], failed: list[str]) -> Iterator[Finding]:
    """Yield a finding if the last state is a partition without quorum, with the resources that are down as a result.

    `stopped` are the resources that did not fail, and `failed` those that failed before.
    """
    if not is_blocked_by_lost_quorum(incident):
        if not is_quorum_known(incident):
            yield from _waiting_node_findings(incident)
        return
    missing = [node for node in known_nodes(incident) if is_node_up(incident, node) is not True]
    waiting = _wait_for_all_evidence(incident)
    lines = (*status_line_of(incident, "WITHOUT quorum"), *quotes(incident, waiting))
    if waiting:
        cause = Phrase(
            "At startup, corosync has no quorum until it has seen all nodes once (wait_for_all, which two_node: 1 turns on)."
        )
        remedy = _steps_to_start_other_nodes(incident, missing)
        others = listed(missing) or Phrase("the other nodes")
        why = Phrase("the cluster is waiting until it has seen {nodes}", nodes=others)
    else:
        votes, offline = _inquorate_status(incident), [node for node in missing if is_node_up(incident, node) is False]
        cause, remedy = (
            Phrase.joined(_missing_vote_sentences(offline, votes)),
            tuple(_steps_to_regain_quorum(incident, offline, votes)),
        )
        why, device = _missing_votes_clause(incident), _quorum_device_reasons(incident)
        cause = Phrase.joined([cause, *(link.text + "." for link in device)])
        remedy += next((link.steps for link in reversed(device) if link.steps), ())
        lines += quotes(incident, [Source(link.file, link.line) for link in device if link.file and link.line])
        if votes:
            lines += quotes(incident, [votes.sources.get("total_votes")])
        lines += quotes(incident, [*_quorum_loss_events(incident), property_source(incident, "no-quorum-policy")])
    if failed:
        earlier_failures = Phrase(
            "{resources} had failed earlier. Once quorum is back, see the findings below.",
            resources=abbreviated_list(failed),
        )
        cause = Phrase.joined([cause, earlier_failures])
    confidence = CERTAIN if lines else LIKELY
    if names := [*stopped, *failed]:
        yield not_started_finding(incident, names, why, cause, lines, remedy, confidence=confidence, lacks_quorum=True)
    else:
        yield Finding(
            severity="error" if _inquorate_status(incident) else "warning",
            confidence=confidence,
            title=Phrase("No resource is started: {why}", why=why),
            cause=cause,
            evidence=lines,
            remedy=remedy,
            verify=(Phrase("Check that the cluster is quorate:"), QUORUM),
            claim=Claim(includes_quorum=True),
        )


def _missing_votes_clause(incident: Incident) -> Phrase:
    voters = [reason.node or Phrase("the quorum device") for reason in missing_vote_reasons(incident)]
    if not 0 < len(voters) <= _MAX_VOTERS:
        return Phrase("this partition has no quorum")
    return Phrase("this partition has no quorum without {voters}", voters=listed(voters))


def _quorum_device_reasons(incident: Incident) -> list[Reason]:
    """Return the chain from the quorum device's missing vote to what its daemon reports."""
    return [link for reason in missing_vote_reasons(incident) if reason.node is None for link in links_of(reason)]


def _inquorate_status(incident: Incident) -> StackFacts | None:
    """Return corosync's latest inquorate status that includes vote counts."""
    statuses = reversed(stack_facts(incident))
    return next(
        (stack for stack in statuses if stack.quorate is False and stack.expected_votes and stack.total_votes), None
    )


def _missing_vote_sentences(offline: list[str], votes: StackFacts | None) -> Iterator[str]:
    yield Phrase("A partition without quorum starts nothing, and by default stops its resources.")
    if offline:
        yield Phrase.counted("{nodes} is offline.", "{nodes} are offline.", len(offline), nodes=listed(offline))
    if votes:
        words = {"expected": votes.expected_votes, "total": votes.total_votes}
        yield Phrase("corosync expects {expected} votes but has {total}; it needs more than half.", **words)


def _steps_to_regain_quorum(incident: Incident, offline: list[str], votes: StackFacts | None) -> Iterator[str]:
    yield Phrase("Bring the other nodes back, or repair the network to them:")
    yield QUORUM
    if offline:
        yield Phrase("If the machines are up, start the cluster on {nodes}:", nodes=listed(offline))
        yield start_cluster(incident)
    if votes:
        yield Phrase(
            "If corosync also counts nodes that no longer exist, remove them from the cluster with its tools, and from"
            " corosync.conf on all nodes."
        )


def _quorum_loss_events(incident: Incident) -> list[Event]:
    events = events_of(incident, "no-quorum", "quorum")
    return [event for event in events if event.kind != "quorum" or event.value in _NO_QUORUM_VALUES][-2:]


def all_standby_findings(incident: Incident, stopped: list[str]) -> Iterator[Finding]:
    """Report that all nodes that are up are in standby, while resources are down."""
    up = [node for node in incident.nodes if node.is_active]
    if not stopped or not up or any(not node.is_in_standby for node in up):
        return
    standby = [node.name for node in up]
    offline_nodes = [node.name for node in incident.nodes if node not in up and node.is_offline]
    outside = [node for node in offline_nodes if outside_cluster(incident, node)]
    why = standby_clause(incident, standby)
    if offline_nodes:
        offline = offline_clause(incident, offline_nodes)
        why = Phrase("{standby} and {offline}", standby=why, offline=offline)
    lines: tuple[Evidence, ...] = tuple(
        line for node in [*standby, *offline_nodes] for line in status_line_of(incident, node)
    )
    finding = not_started_finding(
        incident,
        stopped,
        why,
        Phrase("No node is left that can run resources."),
        lines,
        (
            Phrase("End the standby once the work there is finished. The cluster then starts the resources:"),
            *(command for node in standby for command in node_command(incident, "unstandby", node)),
            *(step for node in outside for step in rejoin(incident, node)),
        ),
        node=standby[0],
    )
    stated = (
        *_lasting_ids(incident, FactKind.STANDBY, standby),
        *_lasting_ids(incident, FactKind.ABSENT, offline_nodes),
    )
    yield finding._replace(claim=finding.claim._replace(nodes=tuple(outside), stated=stated))


def _lasting_ids(incident: Incident, kind: FactKind, nodes: Sequence[str]) -> list[str]:
    return [fact.id for fact in facts_of(incident, kind) if fact.lasts and fact.node in nodes]


def stop_all_findings(incident: Incident, stopped: list[str]) -> Iterator[Finding]:
    """Report that the cluster was told to stop all resources."""
    if stopped and (lines := stop_all_evidence(incident)):
        yield not_started_finding(
            incident,
            stopped,
            Phrase("the cluster keeps all resources stopped (stop-all-resources=true)"),
            Phrase("Somebody set this cluster property. It stays in effect until it is changed."),
            lines,
            (
                Phrase("When you are ready to start the resources again:"),
                *set_property(incident, "stop-all-resources", "false"),
            ),
        )


def _wait_for_all_evidence(incident: Incident) -> list[Event | Source]:
    """Return the lines that show that a node waits for members which it has not seen since its start."""
    waiting = (
        facts for facts in stack_facts(incident) if facts.two_node and facts.wait_for_all and facts.quorate is False
    )
    evidence: list[Event | Source] = [*_waiting_events(incident), *(facts.sources["wait_for_all"] for facts in waiting)]
    return evidence[-2:]


def _waiting_events(incident: Incident) -> list[Event]:
    """Return corosync's wait_for_all messages, except on nodes that later gained quorum or stopped."""
    return [event for event in events_of(incident, "quorum-waiting") if not _has_wait_ended(incident, event)]


def _has_wait_ended(incident: Incident, waiting: Event) -> bool:
    """Say whether the node logged the end of its wait after `waiting`, possibly within the same second."""
    for end in reversed(events_of(incident, *_WAIT_END_KINDS)):
        if end.writer == waiting.writer and end.value not in _NO_QUORUM_VALUES:
            is_next = end.time_us == waiting.time_us and end.file == waiting.file and end.line > waiting.line
            if is_next or untimed_first(end) > untimed_first(waiting):
                return True
    return False


def _steps_to_start_other_nodes(incident: Incident, missing: Sequence[str]) -> tuple[str, ...]:
    """Return the steps to end the wait."""
    if missing and all(steps := [tuple(rejoin(incident, node)) for node in missing]):
        return tuple(step for node_steps in steps for step in node_steps)
    return (
        Phrase("Start the cluster on {nodes}:", nodes=listed(missing) or Phrase("the other nodes")),
        start_cluster(incident),
        Phrase(
            "If it is already running there, the nodes cannot reach each other. On each node, check which links are down:"
        ),
        LINKS,
    )


def _waiting_node_findings(incident: Incident) -> Iterator[Finding]:
    """Yield a finding for each node about which the files show only that corosync is waiting for the others."""
    last = {event.writer: event for event in _waiting_events(incident) if event.writer}
    for node, event in last.items():
        yield Finding(
            confidence=CAUSE_UNKNOWN,
            title=with_reason(
                no_quorum_clause(incident, node), Phrase("it is waiting until it has seen all nodes of the cluster")
            ),
            cause=Phrase(
                "corosync has {votes} of {expected} votes there. At startup it waits until it has seen all nodes once"
                " (wait_for_all, which two_node: 1 turns on), and the cluster starts nothing. These files do not show"
                " why the others are missing.",
                votes=event.value or "?",
                expected=event.reason or "?",
            ),
            node=node,
            claim=Claim(includes_quorum=True),
            time=utc(event.time_us),
            evidence=quotes(incident, [event]),
            remedy=_steps_to_start_other_nodes(incident, ()),
            verify=(Phrase("Check that the cluster is quorate:"), QUORUM),
            references=("votequorum(5): wait_for_all",),
        )
