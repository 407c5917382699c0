"""Parts of the cluster that ran as separate clusters at the same time, or do not see each other now.

Sources: exec/totemsrp.c and totemknet.c of corosync, heartbeat.c, `crmd_ha_msg_filter()` of the controller.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import (
    agent_of,
    agent_type,
    is_user_service,
    multi_node_resources,
    property_source,
)
from ha_report.cluster.event_lookups import END_OF_TIME, distinct_events, quotes
from ha_report.cluster.ip_addresses import ADDRESS_AGENTS
from ha_report.cluster.model.core import Event, Source, base_name
from ha_report.cluster.nodes.fence_devices import fencing_is_off
from ha_report.cluster.nodes.membership_faults import loopbacks, wrong_names
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.common.phrases import abbreviated_list, listed
from ha_report.common.reasons import with_reason
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    COROSYNC_FILES,
    LINKS,
    copy_corosync_files,
    networking,
    require_quorum,
    show_links,
    start_cluster,
    stop_cluster,
    turn_on_fencing,
    watch,
)
from ha_report.diagnosis.advice.absent_nodes import second_link_advice
from ha_report.diagnosis.advice.membership import correct_names
from ha_report.diagnosis.advice.tools_and_versions import is_heartbeat
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import inferred_cause, state_cause
from ha_report.diagnosis.findings.state_clauses import split_clause
from ha_report.diagnosis.findings.trouble_context import fault_of_network
from ha_report.diagnosis.messages.daemon_problems import daemon_problems
from ha_report.diagnosis.rule_definition import rule
from ha_report.diagnosis.rules.network.cluster_network_setup import setup_findings
from ha_report.diagnosis.rules.network.links_check import links_check
from ha_report.evidence.troubles.from_lost_nodes import trouble_of_split
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.all_facts import facts_of, facts_of_resource
from ha_report.facts.model import Fact, FactKind, ids_of
from ha_report.facts.network_episodes import fact_of_partition, links_of_split
from ha_report.facts.of_cluster import reunion_us
from ha_report.facts.of_stalls import stalls_of_split
from ha_report.history.changes.earlier_settings import was_fencing_off, was_quorum_ignored
from ha_report.history.conflicting_memberships import (
    SeparatedNodes,
    both_run_resources,
    is_split_brain,
    lacks_quorum_by_split,
    separated_nodes,
)
from ha_report.history.last_state import is_stopped_on_all_nodes
from ha_report.history.nodes.node_views import last_views
from ha_report.history.nodes.partitions import Partition, links_lost, partitions, stops_without_quorum
from ha_report.history.run_intervals import all_run_intervals, concurrent_runs_during
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN, LIKELY
from ha_report.results.claim import Claim, ClaimScope, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step
from ha_report.wording.statements import describe_start

_MAX_NAMED = 3  # resources in a title
_NETWORK_OR_KEYS = Phrase(
    "Either the cluster's network between them does not work (a firewall, a cable, a wrong address in"
    " corosync.conf), or their keys differ."
)


@rule("split-brain", topic=Topic.SPLIT, repeats=True)
def split_brain(data: ClusterData) -> Iterator[Finding]:
    """Say that parts of the cluster ran separately, each with its own DC, and which resources ran on both, and for how long."""
    for partition in partitions(data):
        if is_split_brain(data, partition):
            yield _split_brain_finding(data, partition)
    separated = separated_nodes(data)
    if separated is not None and not partitions(data) and both_run_resources(data, separated):
        yield separate_clusters_finding(data, separated)


def _multiply_active_resources(data: ClusterData, partition: Partition) -> list[str]:
    """Return the resources that ran twice, addresses first."""
    names = {run.resource for run, _ in concurrent_runs_during(data, partition)}
    return sorted(names, key=lambda name: (not _is_address(data, name), name))


def _is_address(data: ClusterData, resource: str) -> bool:
    return agent_type(agent_of(data, resource)) in ADDRESS_AGENTS


def _split_title(split: Fact, names: list[str]) -> Phrase:
    if not names:
        return Phrase("Split brain: {split}, and each side had its own DC", split=headline(split))
    return Phrase(
        "Split brain: {split}, and both sides ran {names}",
        split=headline(split),
        names=listed(names, _MAX_NAMED),
    )


def _split_brain_finding(data: ClusterData, partition: Partition) -> Finding:
    names = _multiply_active_resources(data, partition)
    split = fact_of_partition(data, partition)
    is_still_split = reunion_us(data, partition) is None
    remedy: list[Step] = []
    if is_still_split:
        remedy += _steps_to_join_sides(data, names)
    else:
        remedy.append(Step(Phrase("Repair the cluster network.")))
    remedy += second_link_advice(data)
    if fencing_is_off(data):
        remedy += turn_on_fencing(data)
    if not stops_without_quorum(data):
        remedy += require_quorum(data)
    remedy.append(
        Step(Phrase("Then check the data of {names|the resources} for writes made on both sides.", names=listed(names)))
    )
    offer = state_cause(
        confidence=CERTAIN if names or partition.active_twice_events else LIKELY,
        headline=_split_title(split, names),
        details=Phrase.joined(_split_cause(data, partition)),
    )
    trouble = trouble_of_split(data, partition)
    draft = Finding(
        severity="warning" if not is_still_split and is_stopped_on_all_nodes(data) else "error",
        wording=FindingWording(parts=tuple(fact_parts(data, links_of_split(data, partition)))),
        resource=names[0] if names else None,
        claim=Claim(
            resources=tuple(names), scope=ClaimScope(includes_quorum=was_quorum_ignored(data, partition.begin_us))
        ),
        time=utc(partition.begin_us),
        evidence=quotes(data, _split_sources(data, partition)),
        steps=tuple(remedy),
        checks=(links_check(data),),
        references=("Clusters from Scratch: fencing; corosync votequorum(5): two_node",),
    )
    return decided_finding(data, trouble, draft, offer)


def _split_cause(data: ClusterData, partition: Partition) -> Iterator[str]:
    yield from frozen_host_sentences(data, partition)
    if was_fencing_off(data, partition.begin_us):
        yield Phrase("Fencing was off, so neither partition confirmed that the other was down.")
    active = [node for node in partition.without_quorum if _ran_resources(data, node, partition)]
    if active and was_quorum_ignored(data, partition.begin_us):
        yield Phrase(
            "Because of no-quorum-policy=ignore, the loss of quorum did not stop the resources on {nodes}.",
            nodes=listed(active),
        )


def _ran_resources(data: ClusterData, node: str, partition: Partition) -> bool:
    """Say whether the files show a resource running on `node` during `partition`."""
    runs = (run for run in all_run_intervals(data) if run.node == node)
    begin_us, end_us = partition.begin_us, partition.end_us or END_OF_TIME
    return any(run.begin_us <= end_us and (run.end_us or END_OF_TIME) >= begin_us for run in runs)


def frozen_host_sentences(data: ClusterData, partition: Partition) -> Iterator[str]:
    """Yield a sentence for each host that reported a pause at the time of a split."""
    for stall in stalls_of_split(data, partition):
        yield describe_start([stall]).sentence


def _split_sources(data: ClusterData, partition: Partition) -> Iterator[Source | Event | None]:
    yield from links_lost(data, partition.begin_us)[:2]
    yield from [departure.reports[0] for departure in partition.departures][:3]
    proof = (event for departure in partition.departures for event in departure.proof)
    yield from distinct_events(event for event in proof if event.kind in ("second-dc", "node-returned"))[:2]
    yield from (stall.sources[0] for stall in stalls_of_split(data, partition)[:1])
    yield from partition.active_twice_events[:2]
    yield from [run.source for pair in concurrent_runs_during(data, partition)[:1] for run in pair]
    yield property_source(data, "fencing-enabled", "stonith-enabled")
    yield property_source(data, "no-quorum-policy")


def _steps_to_join_sides(data: ClusterData, names: list[str]) -> Iterator[Step]:
    """Yield the steps to end a split brain. Stopping one side is urgent, since the data keeps diverging."""
    yield Step(
        Phrase(
            "Decide quickly which side to keep: both are running {names|the same resources}, and their data is diverging. Keep the side that"
            " clients use, unless the other has newer data.",
            names=listed(names),
        )
    )
    yield Step.run(
        Phrase(
            "If the cluster is still split, stop it on the side that you do not keep. This interrupts what runs there:"
        ),
        stop_cluster(data, Place.UNKNOWN),
    )
    yield from _steps_to_find_fault(data)
    yield Step(
        Phrase(
            "Once the network is working again, save or merge what the stopped side has written since the split, if you need it. DRBD and replicated databases there need a resync from the side that you kept, which overwrites it.",
        )
    )
    yield Step.run(
        Phrase("Then start the cluster on the side that you stopped:"), start_cluster(data).on(Place.UNKNOWN)
    )


def _steps_to_find_fault(data: ClusterData) -> Iterator[Step]:
    """Yield the steps to find what separates the nodes."""
    if is_heartbeat(data):
        text = Phrase(
            "On each node, check which links are down, and whether a firewall drops Heartbeat traffic (by default UDP 694):"
        )
        firewall_rules = [networking.IPTABLES_RULES]
    else:
        text = Phrase(
            "On each node, check which links are down, and whether a firewall drops corosync traffic (UDP 5404 to 5412):"
        )
        firewall_rules = [networking.NFTABLES_RULES, networking.IPTABLES_RULES]
    yield Step.run(text, show_links(data), *firewall_rules).by_default_on(Place.EACH_NODE)


def separate_clusters_finding(data: ClusterData, separated: SeparatedNodes) -> Finding:
    """Return the finding that the nodes run as separate clusters, with the reason if it is known."""
    present = present_state(data)
    stopped = present.stopped if lacks_quorum_by_split(data) else []
    down = [name for name in stopped if is_user_service(data, name) and present.is_stopped(name)]
    states = list(facts_of(data, FactKind.NO_QUORUM))
    for name in down:
        states += facts_of_resource(data, name, FactKind.DOWN)
    has_cause = separated.refused or loopbacks(data) or setup_findings(data)
    time_us = separated.refused[0].time_us if separated.refused else separated.time_us
    trouble = trouble_of_state(
        TroubleKind.SPLIT,
        node=separated.nodes[1],
        time_us=time_us,
        facts=ids_of(*(fact for fact in states if fact.lasts)),
        context=fault_of_network(data, time_us),
    )
    draft = Finding(
        claim=Claim(resources=tuple(down), nodes=tuple(separated.nodes), scope=ClaimScope(includes_quorum=bool(down))),
        wording=FindingWording(
            parts=(
                Part(Aspect.OPEN, "" if has_cause else _NETWORK_OR_KEYS),
                Part(Aspect.MEANING, _duplicate_resources_sentence(data, separated)),
            )
        ),
        evidence=(*separated.lines, *quotes(data, [*separated.refused, *_first_key_errors(data, separated)])),
        steps=tuple(_steps_to_end_separation(data, separated)),
        checks=(
            Step.run(
                Phrase("Check that each node sees all the others:"),
                watch(data).on(Place.EACH_NODE),
                LINKS.on(Place.EACH_NODE),
            ),
        ),
        references=("corosync.conf(5): crypto_cipher, crypto_hash, keyfile",),
    )
    return decided_finding(data, trouble, draft, *_separation_causes(data, separated))


def _separation_causes(data: ClusterData, separated: SeparatedNodes) -> Iterator[Cause]:
    """Offer a loopback address, refused packets, and the bare fact that the nodes are apart."""
    state, details = split_clause(data, separated.nodes), Phrase.joined(_separation_sentences(data, separated))
    confidence = CERTAIN if separated.mutual else LIKELY
    for node, address, _ in loopbacks(data)[:1]:
        why = Phrase("corosync on {node|a node} uses the loopback address {address}", node=node, address=str(address))
        proof = [*(each.entry.source for each in wrong_names(data)), *(each.source for each in loopbacks(data))]
        yield state_cause(with_reason(state, why), confidence, details)._replace(evidence=quotes(data, proof))
    if separated.refused:
        yield state_cause(with_reason(state, Phrase("each refuses the other's packets")), confidence, details)
    if separated.mutual:
        yield inferred_cause(with_reason(state, Phrase("each considers the other offline")), CAUSE_UNKNOWN, details)
    else:
        yield inferred_cause(with_reason(state, Phrase("they cannot see each other")), LIKELY, details)


def _first_key_errors(data: ClusterData, separated: SeparatedNodes) -> list[Event]:
    """Return the line with which each node began to refuse packets, as it has the reason."""
    problems = daemon_problems(data) if separated.refused else ()
    return [problem.events[0] for problem in problems if problem.symptom.id == "corosync-keys-differ"]


def _keys_differ(data: ClusterData, separated: SeparatedNodes) -> bool:
    keys = (status_of(data, node, "/etc/corosync/authkey") for node in separated.nodes)
    return len({key.checksum for key in keys if key and key.checksum}) > 1


def _separation_sentences(data: ClusterData, separated: SeparatedNodes) -> Iterator[str]:
    nodes = {"one": separated.nodes[0], "other": separated.nodes[1]}
    if bound := loopbacks(data):
        yield Phrase(
            "corosync on {nodes} uses a loopback address, which other machines cannot reach.",
            nodes=listed(each.node or Phrase("a node") for each in bound),
        )
        if mapping := dict.fromkeys(each.node for each in wrong_names(data) if each.is_loopback):
            yield Phrase("/etc/hosts on {nodes} maps the node's name to such an address.", nodes=listed(mapping))
    elif separated.refused and _keys_differ(data, separated):
        yield Phrase("/etc/corosync/authkey differs between {one} and {other}.", **nodes)
    elif separated.refused:
        yield Phrase(
            "corosync cannot decrypt the packets from the other node. The key"
            " /etc/corosync/authkey or the crypto settings in corosync.conf differ.",
        )
    quorate = [view.node for view in last_views(data) if view.snapshot.cluster.quorum]
    if len(quorate) == 1:
        yield Phrase("By their statuses, only the side of {node} has quorum.", node=quorate[0])
    if separated.by_members:
        yield Phrase(
            "corosync is running on both nodes, but {one} and {other} do not list each other as members.", **nodes
        )
    else:
        yield Phrase("Both nodes are up, but crm_mon on {one} and crm_mon on {other} contradict each other.", **nodes)


def _duplicate_resources_sentence(data: ClusterData, separated: SeparatedNodes) -> str:
    """Return which resources each of the two nodes shows running on itself."""
    sides = [
        {state.id for state in view.snapshot.resources if state.runs and state.node == view.node}
        for view in last_views(data)
        if view.node in separated.nodes
    ]
    twice = set.intersection(*sides) if len(sides) == len(separated.nodes) else set()
    names = sorted(
        name for name in map(base_name, twice) if is_user_service(data, name) and name not in multi_node_resources(data)
    )
    if not names:
        return ""
    return Phrase("This is a split brain: both nodes run {resources}.", resources=abbreviated_list(names))


def _steps_to_end_separation(data: ClusterData, separated: SeparatedNodes) -> Iterator[Step]:
    if loopbacks(data):
        yield from (step for finding in setup_findings(data)[:1] for step in finding.steps)
        yield from correct_names(data, separated.nodes)
    elif separated.refused:
        keys_differ = _keys_differ(data, separated)
        if not keys_differ:
            yield Step.run(
                Phrase("Compare the keys and the settings; they must be the same on all nodes:"),
                COROSYNC_FILES.on(Place.EACH_NODE),
            )
        quorate = {view.node for view in last_views(data) if view.snapshot.cluster.quorum}
        serving = {
            state.node
            for view in last_views(data)
            for state in view.snapshot.resources
            if state.runs and is_user_service(data, base_name(state.id))
        }
        # Keep the files of the node that runs a service, or else of the one that has quorum.
        kept, other = sorted(separated.nodes, key=lambda node: (node not in serving, node not in quorate))
        yield from copy_corosync_files(data, kept, other, only_key=keys_differ)
    elif is_heartbeat(data):
        yield from _steps_to_find_fault(data)
    elif not setup_findings(data):
        yield Step.by_hand(
            Phrase(
                "On each node, check which links are down, and which address corosync uses. If that is a loopback address"
                " (127...), correct the entry in /etc/hosts that maps the node's name to it:"
            ),
            LINKS,
            *filter(None, (networking.ADDRESSES_OF_NAME.fill_or_none({"name": node}) for node in separated.nodes)),
        ).by_default_on(Place.EACH_NODE)
        yield Step.run(
            Phrase("Check whether a firewall drops UDP 5404 to 5412:"),
            networking.NFTABLES_RULES,
            networking.IPTABLES_RULES,
        ).by_default_on(Place.EACH_NODE)
    if both_run_resources(data, separated):
        yield Step(Phrase("Then check the data of {names|the resources} for writes made on both sides."))
