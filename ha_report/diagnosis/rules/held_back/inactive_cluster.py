"""Finds out why a whole cluster runs nothing: it is stopped on all nodes, has no quorum, or all nodes are in standby.

Sources: votequorum(5) of corosync, on wait_for_all, which two_node turns on; `are_we_quorate()` of exec/votequorum.c;
Pacemaker Explained, on standby.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    configurations,
    corosync_node_list,
    is_user_service,
    known_nodes,
    properties_of,
    property_source,
    stack_facts,
)
from ha_report.cluster.event_lookups import events_of, quotes, written_by
from ha_report.cluster.model.configuration import StackFacts
from ha_report.cluster.model.core import Event, Evidence, NodeState, Source
from ha_report.cluster.nodes.membership_changes import NO_QUORUM_VALUES
from ha_report.cluster.time_order import untimed_first
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import QUORUM, node_command, set_property, start_cluster
from ha_report.diagnosis.advice.absent_nodes import rejoin
from ha_report.diagnosis.advice.missing_votes import steps_to_regain_quorum, steps_to_start_other_nodes
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.state_clauses import no_quorum_clause, offline_clause, standby_clause
from ha_report.diagnosis.findings.trouble_context import facts_made_from, holding, latest_of, trouble_of_refusal
from ha_report.diagnosis.reason_chain.origins import missing_vote_reasons
from ha_report.diagnosis.rules.held_back.standby_and_maintenance import clean_up_to_end_standby
from ha_report.diagnosis.rules.held_back.start_refused import not_started_finding, stop_all_evidence
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.model import FactKind
from ha_report.history.last_state import current_away_periods, has_stopped_cluster, is_node_up
from ha_report.history.model import Membership, NodePeriod
from ha_report.history.nodes.node_views import last_views
from ha_report.history.nodes.partitions import is_blocked_by_lost_quorum, is_quorum_known
from ha_report.history.operations.folded_failures import failures, failures_of_resource
from ha_report.history.periods import history_of
from ha_report.history.remaining_effects import outside_cluster
from ha_report.incidents.holds.all_holds import bans_of, holds_on_node
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY, POSSIBLE
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.reasons.reason import Reason, links_of
from ha_report.results.claim import Claim, ClaimScope
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_MAX_VOTERS = 3  # missing voters named in a title
# Without quorum a node starts nothing, so a result of an operation shows that it had quorum again.
_WAIT_END_KINDS = ("quorum", "stack-started", "stack-stopped", "operation-result")


def cluster_stopped_findings(data: ClusterData) -> Iterator[Finding]:
    """Report that the cluster is stopped on all nodes, if the files of each node prove it."""
    nodes = known_nodes(data)
    stops: dict[str, NodePeriod] = {}
    for node in nodes:
        absence = current_away_periods(data, node)
        if absence and _has_stopped(data, absence):
            stops[node] = absence[0]
    is_cluster = len(nodes) > 1
    have_all_stopped = len(stops) == len(nodes)
    if not (is_cluster and have_all_stopped) or any(view.shows_itself_as_member for view in last_views(data)):
        return
    has_node_list = data.snapshots or any(configurations(data)) or corosync_node_list(data)
    if not has_node_list and not all(written_by(data, node, ("stack-stopped",)) for node in nodes):
        return  # one node's log need not name all its peers
    times = [stop.begin_us for stop in stops.values() if stop.is_exact and stop.begin_us is not None]
    down = [name for name in present_state(data).stopped if is_user_service(data, name)]
    trouble = trouble_of_refusal(
        data,
        down,
        time_us=max(times, default=None),
        facts=tuple(fact.id for fact in present_state(data).facts(FactKind.ABSENT, FactKind.DOWN)),
    )
    offer = state_cause(
        Phrase("Nothing is running: the cluster is stopped on all nodes ({nodes})", nodes=abbreviated_list(nodes)),
        CERTAIN,
        Phrase("It was shut down cleanly on each of them."),
    )
    draft = Finding(
        claim=Claim(resources=tuple(down)),
        evidence=quotes(data, (stop.source for stop in stops.values())),
        steps=(Step.run(Phrase("Start the cluster on each node:"), start_cluster(data).on(nodes)),),
    )
    yield decided_finding(data, trouble, draft, offer)


def _has_stopped(data: ClusterData, absence: list[NodePeriod]) -> bool:
    """Say whether a node's cluster was shut down, or a collector found it stopped."""
    states = [period.state for period in absence if period.state != Membership.BOOTED]
    is_clean = states[-1:] == [Membership.SHUT_DOWN]
    return is_clean or (has_stopped_cluster(data, absence[-1].node) and absence[-1].state != Membership.BOOTED)


def failed_resources_without_quorum(data: ClusterData) -> list[str]:
    """Return the resources that stopped after a failure, but would stay down anyway for lack of quorum."""
    if not is_blocked_by_lost_quorum(data):
        return []
    failed = {failure.resource for failure in failures(data) if not failure.is_probe}
    return [name for name in _stopped_in_partition(data) if name in failed]


def _stopped_in_partition(data: ClusterData) -> list[str]:
    """Return the resources that are active on no node that the files show, fence devices last."""
    present = present_state(data)
    locations = {name: present.location(name) for name in present.stopped}
    stopped = [name for name, location in locations.items() if not (location.runs or location.possibly)]
    return sorted(stopped, key=lambda name: not is_user_service(data, name))


def no_quorum_findings(data: ClusterData, stopped: list[str], failed: list[str]) -> Iterator[Finding]:
    """Yield a finding if the last state is a partition without quorum, with the resources that are down as a result.

    `stopped` are the resources that did not fail, and `failed` those that failed before.
    """
    if not is_blocked_by_lost_quorum(data):
        if not is_quorum_known(data):
            yield from _waiting_node_findings(data)
        return
    # These may run on the nodes that the partition cannot see.
    unsure = [name for name in _stopped_in_partition(data) if present_state(data).is_stopped(name) is None]
    stopped = [*stopped, *(name for name in unsure if name not in failed)]
    # What is disabled would not start with quorum either.
    stopped = [name for name in stopped if not history_of(data).disabled_or_removed(name)]
    missing = [reason.node for reason in missing_vote_reasons(data) if reason.node]
    waiting = _wait_for_all_evidence(data)
    lines = (*status_line_of(data, "WITHOUT quorum"), *quotes(data, waiting))
    if waiting:
        cause = Phrase(
            "At startup, corosync has no quorum until it has seen all nodes once (wait_for_all, which two_node: 1 turns on)."
        )
        remedy = steps_to_start_other_nodes(data, missing)
        others = listed(missing) or Phrase("the other nodes")
        why = Phrase("the cluster is waiting until it has seen {nodes}", nodes=others)
    else:
        votes = _inquorate_status(data)
        offline = [node for node in missing if is_node_up(data, node) is False]
        cause = Phrase.joined(_missing_vote_sentences(offline, votes))
        remedy = tuple(steps_to_regain_quorum(data, missing, votes))
        why = _missing_votes_clause(data)
        device_chain = _quorum_device_reasons(data)
        cause = Phrase.joined([cause, *(link.text + "." for link in device_chain)])
        steps_of_deepest_link = next((link.steps for link in reversed(device_chain) if link.steps), ())
        remedy += steps_of_deepest_link
        lines += quotes(data, [Source(link.file, link.line) for link in device_chain if link.file and link.line])
        if votes:
            lines += quotes(data, [votes.sources.get("total_votes")])
        lines += quotes(data, [*_quorum_loss_events(data), property_source(data, "no-quorum-policy")])
    confidence = CERTAIN if lines else LIKELY
    if _may_ignore_quorum(data, [*stopped, *failed]):
        doubt = Phrase(
            "With no-quorum-policy=ignore, quorum would not matter. ha-report did not find that setting in these files."
        )
        confidence, cause = POSSIBLE, Phrase.joined([cause, doubt])
    if names := [*stopped, *failed]:
        yield not_started_finding(data, names, why, cause, lines, remedy, confidence=confidence, lacks_quorum=True)
    else:
        offer = state_cause(
            confidence=confidence, headline=Phrase("No resource is started: {why}", why=why), details=cause
        )
        trouble = trouble_of_state(
            TroubleKind.REFUSED_START, context=latest_of(data, holding(data, None, FactKind.NO_QUORUM))
        )
        draft = Finding(
            severity="error" if _inquorate_status(data) else "warning",
            evidence=lines,
            steps=remedy,
            checks=(Step.run(Phrase("Check that the cluster is quorate:"), QUORUM),),
            claim=Claim(scope=ClaimScope(includes_quorum=True)),
        )
        yield decided_finding(data, trouble, draft, offer)


def _may_ignore_quorum(data: ClusterData, down: Sequence[str]) -> bool:
    """Say whether no file shows the policy, and a resource would be down with quorum, too: no online node may run it."""
    if properties_of(data) or events_of(data, "no-quorum"):
        return False
    online = {node for node in known_nodes(data) if is_node_up(data, node)}
    for name in down:
        banned = {ban.node for ban in bans_of(data, name)}
        banned |= {failure.node for failure in failures_of_resource(data, name) if failure.operation == "start"}
        is_banned_everywhere = None in banned  # a ban without a node
        if online and (online <= banned or is_banned_everywhere):
            return True
    return False


def _missing_votes_clause(data: ClusterData) -> Phrase:
    voters = [reason.node or Phrase("the quorum device") for reason in missing_vote_reasons(data)]
    if not 0 < len(voters) <= _MAX_VOTERS:
        return Phrase("this partition has no quorum")
    if _needs_both_nodes(data):
        return Phrase(
            "this partition has no quorum without {voters}, as neither two_node nor a quorum device is set up",
            voters=listed(voters),
        )
    return Phrase("this partition has no quorum without {voters}", voters=listed(voters))


def _needs_both_nodes(data: ClusterData) -> bool:
    """Say whether corosync has one of two votes, and its configuration has nothing that lets one node go on."""
    votes = _inquorate_status(data)
    has_half = votes is not None and (votes.expected_votes, votes.total_votes) == (2, 1)
    has_two_node_or_device_votes = any(stack.two_node or stack.device_votes is not None for stack in stack_facts(data))
    has_device = any(row.name.startswith("quorum.device.") for stack in stack_facts(data) for row in stack.settings)
    return has_half and len(corosync_node_list(data)) == 2 and not (has_two_node_or_device_votes or has_device)  # noqa: PLR2004 - as its name says


def _quorum_device_reasons(data: ClusterData) -> list[Reason]:
    """Return the chain from the quorum device's missing vote to what its daemon reports."""
    return [*links_of(reason) for reason in missing_vote_reasons(data) if reason.node is None]


def _inquorate_status(data: ClusterData) -> StackFacts | None:
    """Return corosync's latest inquorate status that includes vote counts."""
    statuses = reversed(stack_facts(data))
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


def _quorum_loss_events(data: ClusterData) -> list[Event]:
    events = events_of(data, "no-quorum", "quorum")
    return [event for event in events if event.kind != "quorum" or event.value in NO_QUORUM_VALUES][-2:]


def _steps_to_end_standbys(data: ClusterData, nodes: list[NodeState]) -> Iterator[Step]:
    if requested := [node.name for node in nodes if not node.is_on_fail_standby]:
        yield Step.run(
            Phrase("End the standby of {nodes} once the work there is finished:", nodes=listed(requested)),
            *(command for node in requested for command in node_command(data, "unstandby", node)),
        )
    yield from (clean_up_to_end_standby(data, node.name) for node in nodes if node.is_on_fail_standby)


def _standbys_clause(data: ClusterData, nodes: list[NodeState]) -> Phrase:
    """Say that `nodes` are in standby, and which of them are there because of a failure."""
    requested = [node.name for node in nodes if not node.is_on_fail_standby]
    failed = [node.name for node in nodes if node.is_on_fail_standby]
    if not failed:
        return standby_clause(data, requested)
    by_failure = Phrase("a failure has put {nodes} in standby (on-fail=standby)", nodes=listed(failed))
    if not requested:
        return by_failure
    return Phrase("{standby}, and {failure}", standby=standby_clause(data, requested), failure=by_failure)


def all_standby_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Report that all nodes that are up are in standby, while resources are down."""
    up = [node for node in data.nodes if node.is_active]
    if not stopped or not up or any(not node.is_in_standby for node in up):
        return
    standby = [node.name for node in up]
    offline_nodes = [node.name for node in data.nodes if node not in up and node.is_offline]
    outside = [node for node in offline_nodes if outside_cluster(data, node)]
    why = _standbys_clause(data, up)
    if offline_nodes:
        offline = offline_clause(data, offline_nodes)
        why = Phrase("{standby} and {offline}", standby=why, offline=offline)
    lines: tuple[Evidence, ...] = tuple(
        line for node in [*standby, *offline_nodes] for line in status_line_of(data, node)
    )
    finding = not_started_finding(
        data,
        stopped,
        why,
        Phrase("No node is left that can run resources."),
        lines,
        (
            *_steps_to_end_standbys(data, up),
            *(step for node in outside for step in rejoin(data, node)),
        ),
        node=standby[0],
    )
    stated = (
        *_lasting_ids(data, HoldKind.STANDBY, standby),
        *_lasting_ids(data, HoldKind.AWAY, offline_nodes),
    )
    yield finding._replace(claim=finding.claim._replace(nodes=tuple(outside), stated=stated))


def _lasting_ids(data: ClusterData, kind: HoldKind, nodes: Sequence[str]) -> list[str]:
    return [hold.fact.id for node in nodes for hold in holds_on_node(data, node) if hold.kind is kind]


def stop_all_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Report that the cluster was told to stop all resources."""
    if stopped and (lines := stop_all_evidence(data)):
        yield not_started_finding(
            data,
            stopped,
            Phrase("the cluster keeps all resources stopped (stop-all-resources=true)"),
            Phrase("Somebody set this cluster property. It stays in effect until it is changed."),
            lines,
            (
                Step.run(
                    Phrase("When you are ready to start the resources again:"),
                    *set_property(data, "stop-all-resources", "false"),
                ),
            ),
        )


def _wait_for_all_evidence(data: ClusterData) -> list[Event | Source]:
    """Return the lines that show that a node waits for members which it has not seen since its start."""
    waiting = (facts for facts in stack_facts(data) if facts.two_node and facts.wait_for_all and facts.quorate is False)
    evidence: list[Event | Source] = [*_waiting_events(data), *(facts.sources["wait_for_all"] for facts in waiting)]
    return evidence[-2:]


def _waiting_events(data: ClusterData) -> list[Event]:
    """Return corosync's wait_for_all messages, except on nodes that later gained quorum or stopped."""
    return [event for event in events_of(data, "quorum-waiting") if not _has_wait_ended(data, event)]


def _has_wait_ended(data: ClusterData, waiting: Event) -> bool:
    """Say whether the node logged the end of its wait after `waiting`, possibly within the same second."""
    for end in reversed(events_of(data, *_WAIT_END_KINDS)):
        if end.kind == "stack-started" and end.program == "pacemakerd":
            continue  # it starts while corosync waits
        if end.kind == "operation-result" and end.operation == "monitor":
            continue  # it probes without quorum
        if end.writer == waiting.writer and end.value not in NO_QUORUM_VALUES:
            is_next = end.time_us == waiting.time_us and end.file == waiting.file and end.line > waiting.line
            if is_next or untimed_first(end) > untimed_first(waiting):
                return True
    return False


def _waiting_node_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each node about which the files show only that corosync is waiting for the others."""
    last = {event.writer: event for event in _waiting_events(data) if event.writer}
    for node, event in last.items():
        offer = state_cause(
            confidence=CAUSE_UNKNOWN,
            headline=with_reason(
                no_quorum_clause(data, node), Phrase("it is waiting until it has seen all nodes of the cluster")
            ),
            details=Phrase(
                "corosync has {votes} of {expected} votes there. At startup it waits until it has seen all nodes once"
                " (wait_for_all, which two_node: 1 turns on), and the cluster starts nothing.",
                votes=event.value or "?",
                expected=event.reason or "?",
            ),
            open_question=Phrase("why the others are missing is not known"),
        )
        trouble = trouble_of_state(
            TroubleKind.REFUSED_START, node=node, time_us=event.time_us, context=facts_made_from(data, [event])
        )
        draft = Finding(
            claim=Claim(scope=ClaimScope(includes_quorum=True)),
            evidence=quotes(data, [event]),
            steps=steps_to_start_other_nodes(data, ()),
            checks=(Step.run(Phrase("Check that the cluster is quorate:"), QUORUM),),
            references=("votequorum(5): wait_for_all",),
        )
        yield decided_finding(data, trouble, draft, offer)
