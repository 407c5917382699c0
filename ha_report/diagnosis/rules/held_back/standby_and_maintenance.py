"""Findings about nodes in standby, and on a cluster or nodes in maintenance mode.

Sources: Pacemaker Explained, on standby, maintenance-mode and is-managed-default.
"""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import property_source
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.configuration import Configuration
from ha_report.cluster.model.core import TRUE, Evidence
from ha_report.common.reasons import with_reason
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import clean_up_step, cleanup, end_standby_step, node_command, set_property
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.state_clauses import maintenance_clause, not_started_clause, standby_clause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.impact.spare_nodes import active_nodes
from ha_report.diagnosis.rules.held_back.start_refused import is_cluster_in_maintenance
from ha_report.evidence.adjacent import setting_in_file
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.model import FactKind, ids_of
from ha_report.facts.unwatched_stops import lasting_unwatched_stops
from ha_report.history.settings.model import UNMANAGED_BY_DEFAULT, Kind, SettingKey
from ha_report.incidents.holds.all_holds import holds_on_node
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import CERTAIN
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.placement.cib_at_time import latest_cib
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding
from ha_report.results.step import Step
from ha_report.wording.statements import describe_state


def standby_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the nodes that are in standby in the last known state."""
    for node in data.nodes:
        if node.is_in_standby:
            yield _standby_finding(data, node.name, by_failure=node.is_on_fail_standby)


def _standby_finding(data: ClusterData, node: str, *, by_failure: bool) -> Finding:
    facts = [hold.fact for hold in holds_on_node(data, node) if hold.kind is HoldKind.STANDBY]
    statement = describe_state(facts) if facts else None
    state = statement.text if statement else standby_clause(data, [node])
    sources = statement.sources if statement else ()
    trouble = trouble_of_state(
        TroubleKind.REFUSED_START,
        node=node,
        time_us=facts[0].time_us if facts and facts[0].begin.earliest_us else None,
        facts=tuple(fact.id for fact in facts if fact.begin.earliest_us),
    )
    clause = Phrase("{state}: no resources can run there", state=state)
    offers = (state_cause(clause, CERTAIN, why) for why in _why_in_standby(data, node, by_failure=by_failure))
    draft = Finding(
        severity="notice",
        evidence=(
            *quotes(data, sources),
            *status_line_of(data, node, "tandby"),
            *_standby_attribute_line(data, node),
        ),
        steps=tuple(_steps_to_end_standby(data, node, by_failure=by_failure)),
    )
    return decided_finding(data, trouble, draft, *offers)


def _why_in_standby(data: ClusterData, node: str, *, by_failure: bool) -> Iterator[str]:
    """Yield the possible reasons, the most specific first."""
    if by_failure:
        yield Phrase("An operation with on-fail=standby failed there.")
    if any(
        (event.node, event.value, event.reason) == (node, "standby", "environment")
        for event in events_of(data, "online-status")
    ):
        yield Phrase("It joins in standby whenever Pacemaker starts there: PCMK_node_start_state says so.")
    yield Phrase("An administrator requested this.")


def clean_up_to_end_standby(data: ClusterData, node: str) -> Step:
    """Return the step that ends the standby into which on-fail has put `node`; no command for a standby does."""
    on_record = present_state(data).settings.matching(SettingKey(Kind.FAILURE, None, node, None))
    names = dict.fromkeys(key.resource for key, setting in on_record.items() if setting.value) or {None: None}
    sentence = Phrase("Clear the failures on {node}, which also takes it out of standby:", node=node)
    return Step.run(sentence, *(cleanup(data, name, node) for name in names))


def _steps_to_end_standby(data: ClusterData, node: str, *, by_failure: bool) -> Iterator[Step]:
    if by_failure:
        yield clean_up_to_end_standby(data, node)
        return
    if len(active_nodes(data)) == 1:
        sentence = Phrase(
            "There is no spare node while {node} is in standby. If that was meant to be temporary, bring it back online:",
            node=node,
        )
        yield Step.run(sentence, *node_command(data, "unstandby", node))
    else:
        yield end_standby_step(data, node)


def _standby_attribute_line(data: ClusterData, node: str) -> tuple[Evidence, ...]:
    """Return the line of the configuration that puts the node in standby."""
    for file in reversed(data.facts):
        if isinstance(file.facts, Configuration) and file.facts.nodes.get(node, {}).get("standby") in TRUE:
            return setting_in_file(data, file.file, "standby")
    return ()


def maintenance_findings(data: ClusterData, stopped: list[str]) -> Iterator[Finding]:
    """Report that the cluster or nodes are in maintenance mode: an error if resources are down because of it."""
    nodes = [node.name for node in data.nodes if node.is_in_maintenance]
    is_cluster_wide = is_cluster_in_maintenance(data)
    is_unmanaged_by_default = present_state(data).settings.is_on(UNMANAGED_BY_DEFAULT)
    if not nodes and not is_cluster_wide and not is_unmanaged_by_default:
        return
    if is_cluster_wide:
        setting = ("maintenance-mode", "false")
    elif is_unmanaged_by_default:
        setting = ("is-managed-default", "true")
    else:
        setting = None
    node_commands = (command for node in nodes for command in node_command(data, "unmaintenance", node))
    end_commands = set_property(data, *setting) if setting else tuple(node_commands)
    if lasting_unwatched_stops(data) and not stopped:  # the finding on that stop names the maintenance
        return
    source = property_source(data, setting[0]) if setting else None
    down = stopped if is_cluster_wide or is_unmanaged_by_default else []
    if down:
        title = with_reason(not_started_clause(data, down), Phrase("the whole cluster is in maintenance"))
    elif is_cluster_wide or is_unmanaged_by_default:
        title = Phrase("The whole cluster is in maintenance: nothing is started, stopped or recovered there")
    else:
        title = Phrase("{state}: nothing is started, stopped or recovered there", state=maintenance_clause(data, nodes))
    offer = state_cause(
        confidence=CERTAIN,
        headline=title,
        details=Phrase(
            "In maintenance the cluster changes nothing, even if a resource fails. Nothing is monitored: the status"
            " shows the last known state."
        ),
    )
    present = present_state(data)
    trouble = trouble_of_refusal(
        data, down, node=nodes[0] if nodes else None, context=ids_of(*present.facts(FactKind.MAINTENANCE))
    )
    draft = Finding(
        severity="error" if down else "notice",
        claim=Claim(resources=tuple(down), stated=ids_of(*present.facts(FactKind.MAINTENANCE))),
        evidence=(
            *quotes(data, [source]),
            *status_line_of(data, nodes[0] if nodes else "", "aintenance"),
            *status_line_of(data, "Resource management is DISABLED"),
        ),
        steps=(
            Step.run(
                Phrase("Turn off maintenance mode when the work is done. The cluster then recovers failed resources:"),
                *end_commands,
            ),
            *_steps_to_clear_failed_starts(data, down),
        ),
    )
    yield decided_finding(data, trouble, draft, offer)


def _steps_to_clear_failed_starts(data: ClusterData, names: list[str]) -> Iterator[Step]:
    """Yield the clean-up of the failed starts of `names`, which outlast a maintenance.  With a CIB, the planner does."""
    on_record = present_state(data).settings.matching(SettingKey(Kind.FAILURE, None, None, "start"))
    failed = [key for key, setting in on_record.items() if setting.value and key.resource in names]
    if failed and not latest_cib(data):
        yield clean_up_step(*(cleanup(data, key.resource, key.node) for key in failed))
