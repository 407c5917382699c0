"""Nodes on which the cluster was shut down: cleanly, or corosync before Pacemaker."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.configured_tolerances import longest_shutdown_us
from ha_report.cluster.event_lookups import logged_during, quotes
from ha_report.cluster.model.core import Event
from ha_report.cluster.model.state_causes import Onset
from ha_report.cluster.nodes.remote_nodes import remote_nodes
from ha_report.common.phrases import listed
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import start_cluster, status_check
from ha_report.diagnosis.advice.absent_nodes import corosync_stop_steps, rejoin
from ha_report.diagnosis.findings.fact_sentences import headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.nodes.shutdown_sentences import with_requester_named
from ha_report.evidence.troubles.from_failures import trouble_of_reports
from ha_report.evidence.troubles.from_lost_nodes import trouble_of_episode
from ha_report.evidence.troubles.from_states import as_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import Episode, episodes
from ha_report.facts.model import ids_of
from ha_report.facts.of_daemons import death_facts
from ha_report.history.nodes.daemon_deaths import corosync_stops_under_pacemaker
from ha_report.history.nodes.departures import Departure
from ha_report.history.nodes.takeovers import completed_takeovers
from ha_report.knowledge.confidence import CERTAIN
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step, Steps


@rule("node-shutdown", until_node_returns=True, repeats=True)
def node_shutdown(data: ClusterData) -> Iterator[Finding]:
    """Say that the cluster was shut down cleanly on a node, or that corosync was stopped while Pacemaker ran."""
    unclean = corosync_stops_under_pacemaker(data)
    yield from (_corosync_stopped_first_finding(data, stop, losses) for stop, losses in unclean.items())
    for departure, episode in episodes(data).items():
        if episode.onset is Onset.UNKNOWN and episode.node in remote_nodes(data):
            continue  # only its connection was stopped
        if _is_within_earlier_absence(data, episode):
            continue
        # Pacemaker also logs a shutdown when it exits after being notified of its own fencing.
        if (
            departure.kind == "shutdown"
            and episode.onset is not Onset.LEFT
            and unclean.keys().isdisjoint(departure.proof)
        ):
            yield _shutdown_finding(data, episode)


def _is_within_earlier_absence(data: ClusterData, episode: Episode) -> bool:
    """Say whether a node had left long before, and was not seen to return.  These lines are no proof of that time."""
    left_us = episode.fact.time_us
    if left_us is None or episode.onset is Onset.UNKNOWN:
        return False
    return episode.departure.time_us - left_us > longest_shutdown_us(data)


def _corosync_stopped_first_finding(data: ClusterData, stop: Event, losses: list[Event]) -> Finding:
    fact = death_facts(data)[stop]
    trouble = as_state(trouble_of_reports(data, TroubleKind.DAEMON, [stop], {}), facts=ids_of(fact))
    offer = state_cause(
        headline(fact),
        CERTAIN,
        Phrase("Pacemaker cannot run without corosync, and exits without stopping its resources."),
    )
    draft = Finding(
        evidence=quotes(data, [stop, *losses[:4]]),
        steps=(
            *corosync_stop_steps(data, stop.writer, stop.time_us),
            Step(Phrase("Always stop Pacemaker before corosync."), purpose=Purpose.PREVENT),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _shutdown_finding(data: ClusterData, episode: Episode) -> Finding:
    departure, trouble = episode.departure, trouble_of_episode(data, episode)
    sources = trouble.request.sources if trouble.request else ()
    fact = episode.fact
    if episode.onset is Onset.UNKNOWN:  # a status had it offline before the lines that prove the shutdown
        fact = fact.with_onset(Onset.REQUEST)
    draft = Finding(
        severity="notice",
        node=episode.node,
        time=utc(departure.proof[0].time_us),
        wording=FindingWording(parts=tuple(_takeover_parts(data, departure))),
        evidence=quotes(data, [*sources, *departure.proof[:4], departure.reports[0]]),
        steps=_steps_to_rejoin(data, episode),
        checks=(status_check(data),),
    )
    return with_requester_named(data, draft, trouble, fact)


def _takeover_parts(data: ClusterData, departure: Departure) -> Iterator[Part]:
    if takeovers := completed_takeovers(data, departure):
        groups = listed(dict.fromkeys(each.value_text for each in takeovers))
        sentence = Phrase("{node|This node} took over {groups}.", node=takeovers[0].writer, groups=groups)
        yield Part(Aspect.CAUSE, sentence, quotes(data, takeovers[:1]))


def _was_removed(data: ClusterData, node: str) -> bool:
    """Say whether the latest CIB lists the nodes, and one is not among them."""
    cib = latest_cib(data)
    names = [each.name for each in cib.cluster.nodes] if cib else []
    return bool(names) and node not in names


def _steps_to_rejoin(data: ClusterData, episode: Episode) -> Steps:
    node = episode.node
    starts = logged_during(data, node, episode.fact.span, "stack-started")
    if not episode.fact.lasts or any(start.program != "corosync" for start in starts):
        return ()
    if node in remote_nodes(data):  # it runs no cluster, and the findings on its connection have the steps
        return ()
    if _was_removed(data, node):
        return ()
    step = Phrase("To bring {node} back, start the cluster there:", node=node)
    return tuple(rejoin(data, node)) or (Step.run(step, start_cluster(data).on(node)),)
