"""Finds nodes that lost all others at once and the quorum with them: most likely the node itself was cut off."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import logged_during, quotes
from ha_report.cluster.nodes.membership_changes import name_if_known
from ha_report.cluster.time_order import TimeRange
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import LINKS, QUORUM, networking
from ha_report.diagnosis.findings.fact_sentences import headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.evidence.troubles.from_failures import trouble_of_reports
from ha_report.evidence.troubles.from_lost_nodes import trouble_of_episode
from ha_report.evidence.troubles.from_states import as_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import Episode, episodes, quorum_lost_in
from ha_report.facts.model import Fact, ids_of
from ha_report.history.nodes.partitions import is_reported_only_by_cut_off_nodes
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.claim import Claim, ClaimScope
from ha_report.results.finding import Finding
from ha_report.results.step import Step

_MEMBERS = lazy_compile(r"\bmembers=(\d+)|Members\[(\d+)\]")


def isolated_node_findings(data: ClusterData) -> Iterator[tuple[Finding, list[Episode]]]:
    """Yield a finding and the losses for each node that lost quorum and several peers at once, as seen by it alone."""
    groups: dict[tuple[str, datetime | None], list[Episode]] = defaultdict(list)
    for departure, episode in episodes(data).items():
        if departure.kind in ("lost", "left") and len(episode.fact.others) == 1:
            noticed = utc(departure.time_us)
            groups[episode.fact.others[0], noticed and noticed.replace(microsecond=0)].append(episode)
    for (node, _), lost in groups.items():
        if len(lost) == 1 or is_reported_only_by_cut_off_nodes(data, lost[0].departure):
            continue
        if quorum := quorum_lost_in(data, lost[0]):
            yield _cut_off_finding(data, node, lost, quorum), lost


def _likely_cause(data: ClusterData, node: str, period: TimeRange | None) -> Phrase:
    """Return the likeliest cause: a fault of a node's own network explains more than many crashes."""
    reports = logged_during(data, node, period, "quorum", "membership")
    counts = [match[1] or match[2] for event in reports if (match := _MEMBERS.search(event.text))]
    if not counts or counts[-1] == "1":
        return Phrase("most likely it was cut off from the network")
    return Phrase("the network between the parts of the cluster failed, or several nodes went down together")


def _cut_off_finding(data: ClusterData, node: str, lost: list[Episode], quorum: Fact) -> Finding:
    first, period = lost[0].departure, trouble_of_episode(data, lost[0]).period
    changes = logged_during(data, node, period, "nic-link")
    faults = [event for event in changes if event.value_text.lower() not in ("up", "gained")]
    reports = [episode.departure.reports[0] for episode in lost[:2]]
    details = Phrase(
        "It lost contact with {others} at once. They may be healthy and see each other.",
        others=listed(episode.node for episode in lost),
    )
    offers = [inferred_cause(headline(quorum, _likely_cause(data, node, period)), LIKELY, details)]
    if faults:
        why = Phrase("its network interface {name} failed", name=faults[0].reason)
        offers.append(state_cause(headline(quorum, why), CERTAIN, details))
    trouble = as_state(trouble_of_reports(data, TroubleKind.DAEMON, reports[:1], {}), facts=ids_of(quorum))
    draft = Finding(
        node=name_if_known(node),
        claim=Claim(scope=ClaimScope(includes_quorum=True)),
        time=utc(first.time_us),
        evidence=quotes(data, [*faults[:1], *first.proof[:2], *reports, *quorum.sources[:1]]),
        steps=(
            Step.run(
                Phrase("Check the network on {node}: interface, driver, cable, switch port:", node=node),
                networking.INTERFACES.on(node),
                LINKS.on(node),
            ),
        ),
        checks=(Step.run(Phrase("Check that each node sees all the others:"), QUORUM.on(Place.EACH_NODE)),),
    )
    return decided_finding(data, trouble, draft, *offers)
