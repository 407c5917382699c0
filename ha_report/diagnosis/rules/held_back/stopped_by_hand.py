"""Finds resources that an administrator disabled or unmanaged, in the configuration or a status output.

A running unmanaged resource can block a node's shutdown forever: pacemaker.service stays "deactivating".
Sources: Pacemaker Explained, on target-role and is-managed; `pe__common_output_text()` in lib/pengine/native.c for the
flags in a status; `order_actions()` and "unrunnable stop" in lib/pacemaker/pcmk_sched_actions.c;
`pcmk_shutdown_worker()` of pacemakerd.
"""

from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import outermost_resource
from ha_report.cluster.config.lookups import resource_of
from ha_report.cluster.event_lookups import events_of, quotes
from ha_report.cluster.model.core import RUNNING, Evidence, ResourceState, base_name
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import start, watch
from ha_report.diagnosis.advice.bundles import bundle_implying
from ha_report.diagnosis.advice.unmanaged import maintenance_checks, manage_again
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.state_clauses import running_clause
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.diagnosis.rules.held_back.start_refused import is_cluster_in_maintenance
from ha_report.evidence.adjacent import setting_of_resource
from ha_report.facts.unwatched_stops import lasting_unwatched_stops
from ha_report.history.settings.folds import is_disabled
from ha_report.history.settings.model import Kind, Setting, SettingKey
from ha_report.history.waiting_resources import earlier_members
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.confidence import LIKELY
from ha_report.logs.reader.pasted_text import pasted_text
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, Steps

_STOPPING = lazy_compile(
    r"deactivating \(stop|Still waiting for (?:subdaemon )?\S+ (?:\([^)]*\) )?to terminate|Stopping Cluster \(pacemaker\)|Stopping Pacemaker High Availability"
    r"|(?:Waiting|waiting) for (?:the )?(?:cluster|pacemaker|shutdown)|unmanaged, unrunnable stop"
)


class ManualSetting(NamedTuple):
    """An administrator's setting that keeps a resource from running."""

    is_disabled: bool  # else it is not managed
    why: str
    evidence: tuple[Evidence, ...]
    remedy: Steps


def manual_setting_of(data: ClusterData, name: str) -> ManualSetting | None:
    """Return the setting that keeps the primitive `name` down: its own, or that of its group or clone."""
    settings = present_state(data).settings
    disabled, unmanaged = (settings.setting(SettingKey(kind, name)) for kind in (Kind.DISABLED, Kind.UNMANAGED))
    if disabled.value and disabled.to_release:
        owners = [holder.owner or name for holder in disabled.to_release]
        holder = owners[0]
        sentence = Phrase("If {resource} should run, start it again:", resource=holder)
        return ManualSetting(
            is_disabled=True,
            why=Phrase("target-role of {resource} is Stopped", resource=holder),
            evidence=_lines_of_setting(data, disabled, name),
            remedy=(Step.run(sentence, *(command for owner in owners for command in start(data, owner))),),
        )
    if not unmanaged.value:
        return None
    holder = next((holder.owner for holder in unmanaged.to_release if holder.owner), name)
    holder = bundle_implying(data, holder) or holder
    sentence = Phrase("Let the cluster manage {resource} again:", resource=holder)
    return ManualSetting(
        is_disabled=False,
        why=Phrase("{resource} is not managed (is-managed=false, or maintenance)", resource=holder),
        evidence=_lines_of_setting(data, unmanaged, name),
        remedy=(Step.run(sentence, *manage_again(data, name)), *maintenance_checks(data, name)),
    )


def _lines_of_setting(data: ClusterData, setting: Setting, name: str) -> tuple[Evidence, ...]:
    """Return the line that shows the `setting` of the primitive `name`: in the configuration, a command, or the status."""
    for holder in setting.holders:
        if (owner := resource_of(data, holder.owner)) and holder.attribute in owner.meta:
            return setting_of_resource(data, owner.source, holder.attribute) or quotes(data, [owner.source])
    if setting.record and setting.record.command:
        return quotes(data, [setting.record.command.source])
    return status_line_of(data, name, "topped")  # "Stopped" or "stopped"


def unmanaged_running_findings(data: ClusterData) -> Iterator[Finding]:
    """Report the running resources that are not managed: an error if something there waits for their stop."""
    if is_cluster_in_maintenance(data):
        return
    maintenance_nodes = present_state(data).maintenance_nodes
    states = [state for state in data.resources if _is_running_unmanaged(state) and state.node not in maintenance_nodes]
    told = {outermost_resource(data, stop.resource) for stop in lasting_unwatched_stops(data)}
    states = [state for state in states if outermost_resource(data, base_name(state.id)) not in told]
    stopping = _pending_stop_evidence(data) if states else ()
    names = list(dict.fromkeys(base_name(state.id) for state in states))
    disabled = [name for name in names if is_disabled(data, name)]
    is_stop_pending = bool(stopping or disabled)
    if not states or (len(states) == len([state for state in data.resources if state.runs]) and not is_stop_pending):
        return
    nodes = list(dict.fromkeys(state.node for state in states if state.node))
    blocked_members = _earlier_in_groups(data, names)
    examples = Phrase(", such as {names}", names=listed(blocked_members)) if blocked_members else ""
    waits = Phrase(
        "It also cannot stop what must stop after it{others}, so a shutdown of the node or of the cluster waits forever.",
        others=examples,
    )
    if stopping:
        title = Phrase.counted(
            "{nodes} cannot finish shutting down: {resources} is not managed",
            "{nodes} cannot finish shutting down: {resources} are not managed",
            len(names),
            nodes=listed(nodes),
            resources=listed(names),
        )
    elif disabled:
        title = Phrase.counted(
            "{resources} is disabled but not managed, so the cluster does not stop it",
            "{resources} are disabled but not managed, so the cluster does not stop them",
            len(disabled),
            resources=listed(disabled),
        )
    else:
        title = Phrase.counted(
            "{state} and is not managed: the cluster neither stops nor recovers it",
            "{state} and are not managed: the cluster neither stops nor recovers them",
            len(names),
            state=running_clause(data, names, nodes),
        )
    trouble = trouble_of_refusal(data, [names[0]], node=states[0].node)
    offer = state_cause(
        title,
        LIKELY,
        Phrase.joined([Phrase("The cluster does not stop a resource that is unmanaged or in maintenance."), waits]),
    )
    draft = Finding(
        severity="error" if is_stop_pending else "warning",
        evidence=(*status_line_of(data, names[0], "unmanaged"), *stopping),
        steps=(
            Step.run(
                Phrase(
                    "Let the cluster manage {resources} again. A pending stop then proceeds and stops the service; a"
                    " service that has failed in the meantime is recovered:",
                    resources=listed(names),
                ),
                *manage_again(data, *names),
            ),
            *maintenance_checks(data, *names),
            Step(
                Phrase(
                    "To stop the cluster but leave the services running, put the whole cluster in maintenance mode first."
                )
            ).with_purpose(Purpose.PREVENT),
        ),
        checks=(Step.run(Phrase("Check that no resource is unmanaged:"), watch(data)),),
    )
    yield decided_finding(data, trouble, draft, offer)


def _is_running_unmanaged(state: ResourceState) -> bool:
    return state.managed is False and state.role in RUNNING and not (state.failed or state.blocked) and bool(state.node)


def _earlier_in_groups(data: ClusterData, names: list[str]) -> list[str]:
    """Return the group members that precede `names`, and can therefore stop only after them."""
    earlier = dict.fromkeys(member for name in names for member in earlier_members(data, name))
    return [name for name in earlier if name not in names]


def _pending_stop_evidence(data: ClusterData) -> tuple[Evidence, ...]:
    """Return the evidence that the stop of a node or resource is pending."""
    stopped_nodes = {event.writer for event in events_of(data, "stack-stopped")}
    stopping_events = [event for event in events_of(data, "stack-stopping") if event.writer not in stopped_nodes]
    if stopping_events:
        return quotes(data, stopping_events[-1:])
    lines = (line for text in pasted_text(data).values() for line in text)
    return tuple(line for line in lines if _STOPPING.search(line.text))[:2]
