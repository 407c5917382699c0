"""Builds the findings on the state of HANA's system replication."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.nodes.node_network import last_networks
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.copy_sentences import copy_label
from ha_report.copies.gaps import lasting_gaps
from ha_report.copies.hana_replication import (
    PRIMARY,
    SECONDARY,
    STANDALONE,
    HanaDatabase,
    HanaSite,
    active_primary,
    hana_databases,
    is_true,
    lacks_secondary,
    sites_at,
    unregistered_site,
)
from ha_report.copies.model import Copy
from ha_report.copies.states import copies_at, copy_at, refused_copies
from ha_report.diagnosis.advice import clean_up_step, cleanup, sap, watch_attributes
from ha_report.diagnosis.advice.hana import registration_steps, steps_without_primary
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_failures import finding_from
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.promotion_waits import former_primary, refusal_finding
from ha_report.diagnosis.findings.replication_gaps import gap_finding, latest_gaps, network_parts
from ha_report.diagnosis.messages.symptom_search import symptom_of_failure
from ha_report.evidence.troubles.from_replicas import trouble_of_gap
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.operations.model import Failure
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.claim import Basis, Claim, StateAtEnd
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step

_NEEDS_SYNC = Phrase(
    "The agent starts and promotes a database only if the replication state shows which database has the latest data."
)
_LOCAL_BRIDGES = ("virbr", "docker", "podman", "cni", "br-")  # these have no carrier while no guest runs
_NO_FAILOVER = Phrase("Until that is fixed, the cluster will not fail over to the other database.")


def hana_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each database whose replication is broken, and for its latest lapses."""
    checks = (
        Step.run(Phrase("The sync state must be PRIM on one node and SOK on the other:"), watch_attributes(data)),
    )
    for database in hana_databases(data):
        if finding := _finding_of(data, database):
            yield finding._replace(checks=checks, references=("SAPHanaSR(7), SAPHanaSR-showAttr(8)",))
        for gap in latest_gaps(data, database.name):
            if gap.end_us or not finding:
                yield gap_finding(data, gap)


def _finding_of(data: ClusterData, database: HanaDatabase) -> Finding | None:
    primary, sites = active_primary(data, database), sites_at(data, database)
    if primary and (former := unregistered_site(data, database)):
        return _with_failures(data, database, [former], _unregistered(data, database, former, primary))
    running = [site for site in sites if site.role == PRIMARY and site.runs and is_node_up(data, site.node)]
    if len({site.name or site.node for site in running}) > 1:
        return _two_primaries(data, database, running)
    if standalone := [site for site in sites if site.role == STANDALONE]:
        return _with_failures(data, database, standalone, _standalone(data, database, standalone))
    if refused := refused_copies(data, database.name):
        return _no_takeover(data, database.name, refused[0])
    disputed = {gap.copy.node for gap in lasting_gaps(data, database.name) if gap.copy.is_disputed}
    broken = {copy.node for copy in copies_at(data, database.name) if copy.counts_as_broken} - disputed
    if behind := [site for site in sites if site.node in broken]:
        are_all_primaries = all(site.role == PRIMARY for site in sites)  # then the agent may refuse to start either
        affected = sites if are_all_primaries else behind
        return _with_failures(data, database, affected, _out_of_sync(data, database, behind))
    if lacks_secondary(sites):
        return _with_failures(data, database, sites, _no_secondary(data, database, sites))
    return None


def _with_failures(data: ClusterData, database: HanaDatabase, sites: Sequence[HanaSite], state: Cause) -> Finding:
    """Return the finding on the failures that follow from a state, or a warning if there are none."""
    state = state._replace(evidence=(*quotes(data, sites[0].sources), *state.evidence))
    failures = [
        failure
        for site in sites
        for failure in failures_at(data, str(database.resource), site.node)
        if _follows_from_state(data, failure, site)
    ]
    if failures:
        return finding_from(data, failures, state._replace(details=state.details or _NEEDS_SYNC), cleans_up=False)
    # Why a secondary failed matters more than the SFAIL that followed.
    is_stopped_secondary = sites[0].role == SECONDARY and not sites[0].runs
    is_consequence = is_stopped_secondary and any(
        not is_cleaned_up(data, failure) for failure in failures_at(data, str(database.resource), sites[0].node)
    )
    troubles = (
        trouble_of_gap(data, gap) for gap in lasting_gaps(data, database.name) if gap.copy.node == sites[0].node
    )
    trouble = next(troubles, None) or trouble_of_state(TroubleKind.REPLICATION, node=sites[0].node)
    offer = state._replace(confidence=CERTAIN, parts=(*state.parts, Part(Aspect.MEANING, _NO_FAILOVER)))
    draft = Finding(
        severity="warning", node=sites[0].node, claim=Claim(at_end=StateAtEnd(lacks_redundancy=not is_consequence))
    )
    return decided_finding(data, trouble, draft, offer)


def _follows_from_state(data: ClusterData, failure: Failure, site: HanaSite) -> bool:
    """Say whether the state can explain a failure.  SFAIL follows from a failed monitor, and never causes one."""
    if is_cleaned_up(data, failure) or failure.timed_out:
        return False
    if failure.operation not in ("start", "promote") and site.role != STANDALONE:
        return False
    if failure.operation == "start" and site.role == SECONDARY:  # it is out of sync because it did not start
        return False
    match = symptom_of_failure(data, failure)
    return match is None or match.symptom.id == "hana-unregistered"


def _unregistered(data: ClusterData, database: HanaDatabase, former: HanaSite, primary: HanaSite) -> Cause:
    words = {"former": former.node, "primary": primary.node}
    parameters = parameters_of(data, str(database.resource))
    sentences = [Phrase("{primary} has taken over, and HANA on {former} is still configured as a primary.", **words)]
    steps = tuple(registration_steps(data, database, former, primary))
    if former.clone_state == "WAITING4LPA" or (parameters and is_true(parameters.get("AUTOMATED_REGISTER", "false"))):
        sentences.append(
            Phrase("The agent registers it when it starts there, but may first wait for DUPLICATE_PRIMARY_TIMEOUT.")
        )
        steps = (
            Step(
                Phrase(
                    "If {former} has changes that must be saved, put it in standby now: the registration discards them.",
                    **words,
                )
            ),
        )
        if any(not is_cleaned_up(data, failure) for failure in failures_at(data, database.name, former.node)):
            steps += (
                Step.run(
                    Phrase(
                        "If {former} has no changes to save, clear the failure, so that the agent starts there and registers it:",
                        **words,
                    ),
                    cleanup(data, database.name, former.node).with_effect("destroys"),
                ),
            )
    elif parameters:
        sentences.append(Phrase("With AUTOMATED_REGISTER=false, the agent leaves the registration to you."))
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=CERTAIN,
        clause=Phrase("HANA's former primary {former} is not registered as the secondary of {primary}", **words),
        details=Phrase.joined(sentences),
        evidence=status_line_of(data, f"hana_{database.sid}_roles", "1:P:"),
        fix=steps,
    )


def _no_takeover(data: ClusterData, resource: str, secondary: Copy) -> Finding:
    draft = Finding(
        wording=FindingWording(parts=(*network_parts(data, secondary), *_dead_link_parts(data))),
        evidence=(*quotes(data, secondary.sources[:1]), *status_line_of(data, "SFAIL")),
        steps=tuple(steps_without_primary(data, resource, secondary, former_primary(data, resource))),
    )
    return refusal_finding(data, [resource], secondary, draft)


def _step_to_show_states(database: HanaDatabase) -> Step:
    command = sap.HANA_STATE.fill(sid=database.sid).on(Place.EACH_NODE)
    return Step.run(Phrase("Check the replication state on each node:"), command)


def _standalone(data: ClusterData, database: HanaDatabase, sites: Sequence[HanaSite]) -> Cause:
    nodes = listed(site.node for site in sites)
    clean_ups = [clean_up_step(cleanup(data, database.resource, site.node)) for site in sites if database.resource]
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase("HANA is not part of any system replication on {nodes} (role N, standalone)", nodes=nodes),
        evidence=status_line_of(data, f"hana_{database.sid}_roles", ":N:"),
        fix=(
            _step_to_show_states(database),
            Step(
                Phrase(
                    "First decide which database has the latest data. Register the other one as its secondary, as SAP's guide"
                    " describes."
                )
            ),
            *clean_ups,
        ),
    )


def _out_of_sync(data: ClusterData, database: HanaDatabase, sites: Sequence[HanaSite]) -> Cause:
    primary, copy = active_primary(data, database), copy_at(data, database.name, sites[0].node)
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase(
            "HANA's system replication is broken: {nodes} is not in sync ({sync})",
            nodes=listed(site.node for site in sites),
            sync=copy_label(data, copy),
        ),
        node=sites[0].node,
        parts=(*network_parts(data, copy), *_dead_link_parts(data)),
        evidence=status_line_of(data, "SFAIL"),
        fix=(
            Step.search(
                Phrase("Ask the primary why. A secondary normally catches up once it runs and can reach the primary:"),
                sap.HANA_REPLICATION.fill(sid=database.sid).on(primary.node if primary else Place.UNKNOWN),
            ),
        ),
    )


def _no_secondary(data: ClusterData, database: HanaDatabase, sites: Sequence[HanaSite]) -> Cause:
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=LIKELY,
        clause=Phrase(
            "HANA's system replication is broken (SFAIL): {nodes} are each configured as a primary",
            nodes=listed(site.node for site in sites),
        ),
        parts=tuple(_dead_link_parts(data)),
        evidence=status_line_of(data, "SFAIL"),
        fix=(
            _step_to_show_states(database),
            Step.caution(Phrase("Register neither site until you know which one the clients have written to.")),
        ),
    )


def _two_primaries(data: ClusterData, database: HanaDatabase, sites: Sequence[HanaSite]) -> Finding:
    trouble = trouble_of_state(TroubleKind.REPLICATION)
    offer = state_cause(
        Phrase("HANA runs as a primary on both {nodes}", nodes=listed(site.node for site in sites)),
        LIKELY,
        Phrase("Nothing is replicated, and each site may have changes that the other lacks."),
    )
    draft = Finding(
        evidence=(
            *quotes(data, [*site.sources for site in sites]),
            *status_line_of(data, f"hana_{database.sid}_roles", ":P:"),
        ),
        steps=(
            _step_to_show_states(database),
            Step.caution(Phrase("Register neither site until you know which one the clients have written to.")),
        ),
    )
    return decided_finding(data, trouble, draft, offer)


def _dead_link_parts(data: ClusterData) -> Iterator[Part]:
    """Yield the interfaces that have an address but no carrier."""
    for network in last_networks(data):
        used = {address.interface for address in network.addresses if address.scope in ("global", None)}
        used = {name for name in used if not name.startswith(_LOCAL_BRIDGES)}
        dead = {each.name: each.source for each in network.interfaces if each.carrier is False and each.name in used}
        for name, source in dead.items():
            sentence = Phrase(
                "{interface} on {node} has no carrier; the replication may depend on it.",
                interface=name,
                node=network.node,
            )
            yield Part(Aspect.CAUSE, sentence, quotes(data, [source]))
