"""Nodes that were notified of their own fencing while they were running, and therefore stopped their cluster.

Sources: `tengine_stonith_notify()` of the controller (daemons/controld/controld_fencing.c), which then ends itself so that
pacemakerd does not start it again; fence-reaction=panic reboots the host instead.  agents/scsi/fence_scsi.py and
agents/mpath/fence_mpath.py of fence-agents, which remove a node's key from the disks but do not switch the node off.
"""

from collections.abc import Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Event
from ha_report.cluster.nodes.fence_devices import STORAGE_AGENTS, device_for
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import (
    cluster_daemons,
    end_standby_step,
    fencing_history,
    start_cluster,
    status_check,
    system,
    try_fence_device,
    units,
)
from ha_report.diagnosis.findings.fact_sentences import fact_parts, headline
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.facts.episodes import fact_of_boot
from ha_report.facts.model import Fact, ids_of
from ha_report.facts.of_daemons import FencingNotice, notice_facts
from ha_report.history.last_state import is_node_up
from ha_report.history.nodes.fencing import Fencing, fencing_succeeded
from ha_report.history.settings.folds import is_put_in_standby
from ha_report.knowledge.actions import Place
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Purpose, Step
lazy from ha_report.diagnosis.checks.cluster import corosync_number, token_ms

_MARGIN_S, _START_TIMEOUT_S = 10, 90  # the second is systemd's default
_STAYS_STOPPED = Part(Aspect.MEANING, Phrase("Pacemaker then stops itself and does not restart."))


@rule("fenced-alive", until_node_returns=True, repeats=True, follows_fencing=True)
def fenced_alive(data: ClusterData) -> Iterator[Finding]:
    """Say that a node was notified of its own fencing while it was running, and that its cluster has been stopped since.

    Either the fence device did not power it off, or it was back in the cluster before the notification was sent.
    """
    for notice, fact in notice_facts(data).items():
        is_back = notice.boot or notice.restart
        yield _early_rejoin_finding(data, notice, fact) if is_back else _finding(data, notice, fact)


def _early_rejoin_finding(data: ClusterData, notice: FencingNotice, fact: Fact) -> Finding:
    event, boot, node = notice.line, notice.boot, str(notice.line.writer)
    words = {"node": node, "by": event.value or Phrase("another node")}
    trouble = trouble_of_state(TroubleKind.FENCING, node=node, time_us=event.time_us, facts=ids_of(fact))
    if boot:
        details = Phrase("Only after its boot was {node} notified that {by} had fenced it.", **words)
    else:
        details = Phrase("Only after corosync had started again was {node} notified that {by} had fenced it.", **words)
    boot_parts = fact_parts(data, [fact_of_boot(data, boot)]) if boot else ()
    draft = Finding(
        wording=FindingWording(parts=(*boot_parts, _STAYS_STOPPED)),
        evidence=quotes(data, [event, boot.source if boot else notice.restart]),
        steps=(*_restart_steps(data, node), *_steps_to_end_standby(data, node), *_steps_to_delay_corosync(data)),
    )
    return decided_finding(data, trouble, draft, state_cause(headline(fact), CERTAIN, details))


def _restart_steps(data: ClusterData, node: str | None) -> Iterator[Step]:
    if not (node and data.snapshots and is_node_up(data, node)):
        yield Step.run(
            Phrase("Start the cluster on {nodes}:", nodes=node or Phrase("a node")), start_cluster(data).on(node)
        )


def _steps_to_end_standby(data: ClusterData, node: str) -> Iterator[Step]:
    if is_put_in_standby(data, node):
        yield end_standby_step(data, node)


def _steps_to_delay_corosync(data: ClusterData) -> Iterator[Step]:
    """Yield the steps for a delay that outlasts both timeouts; by default, consensus is 1.2 times token."""
    token = token_ms(data)
    if token is None:
        yield Step.run(
            Phrase(
                "Delay the start of corosync (ExecStartPre=/bin/sleep) by more than token plus consensus in corosync.conf,"
                " so that the other nodes first declare the node lost. Look them up:"
            ),
            cluster_daemons.COROSYNC_TIMES.on(Place.ANY_NODE),
        ).with_purpose(Purpose.PREVENT)
        return
    sentence = Phrase("Delay the start of corosync, so that the other nodes first declare the node lost:")
    seconds = round((token + (corosync_number(data, "totem.consensus") or 1.2 * token)) / 1000) + _MARGIN_S
    longer = [f"TimeoutStartSec={2 * seconds}"] if seconds + _MARGIN_S > _START_TIMEOUT_S else []
    commands = (
        units.ADD_SETTING.fill(folder="/etc/systemd/system/corosync.service.d", setting=setting).on(Place.EACH_NODE)
        for setting in (f"ExecStartPre=/bin/sleep {seconds}", *longer)
    )
    yield Step.run(sentence, *commands).with_purpose(Purpose.PREVENT)


def _storage_device(data: ClusterData, event: Event, activity: Event) -> str | None:
    """Return the device if it only cuts a node off from the disks and does not control its power."""
    if activity.kind in ("fence-eligible", "fencing-device-result"):
        device = activity.value
    else:
        device = device_for(data, event.writer or "")
    if device is None:
        return None
    agent = agent_type(agent_of(data, device))
    return device if agent in STORAGE_AGENTS else None


def _finding(data: ClusterData, notice: FencingNotice, fact: Fact) -> Finding:
    event, fencing, activity = notice.line, notice.fencing, notice.activity
    node = event.writer or Phrase("a node")
    storage_device = _storage_device(data, event, activity) if activity else None
    start = tuple(_restart_steps(data, event.writer))
    if activity:
        remedy = *_remedy(data, node, storage_device), *start
    else:
        remedy = *start, *_prevention_steps(data, event.writer)
    success = next(filter(fencing_succeeded, fencing.results), None) if fencing else None
    trouble = trouble_of_state(TroubleKind.FENCING, node=event.writer, time_us=event.time_us, facts=ids_of(fact))
    offer = state_cause(
        headline(fact),
        CERTAIN if storage_device else CAUSE_UNKNOWN,
        Phrase(
            "The notification says that {by} fenced it.",
            by=event.value or Phrase("another node"),
        ),
    )
    draft = Finding(
        wording=FindingWording(parts=tuple(_parts(fencing, storage_device, kept_running=activity is not None))),
        evidence=quotes(data, [activity, event, success]),
        steps=remedy,
        checks=(status_check(data),),
    )
    return decided_finding(data, trouble, draft, offer)


def _parts(fencing: Fencing | None, storage_device: str | None, *, kept_running: bool) -> Iterator[Part]:
    yield _STAYS_STOPPED
    if not kept_running:
        yield Part(
            Aspect.OPEN,
            Phrase(
                "Either the node came back before the other nodes sent the notification, or the device did not power it off."
            ),
        )
        return
    yield Part(Aspect.CAUSE, Phrase("The fence device reported success without powering it off."))
    if storage_device:
        sentence = Phrase(
            "{device} cuts a node off from the shared disks, but does not power it off. Only a watchdog on the node"
            " makes it reboot.",
            device=storage_device,
        )
        yield Part(Aspect.CAUSE, sentence)
    else:
        yield Part(
            Aspect.OPEN,
            Phrase(
                "Either its plug belongs to another machine, or it only cuts a node off from the disks, as fence_scsi does."
            ),
        )
    if fencing is not None and fencing.client:
        yield Part(Aspect.CAUSE, Phrase("An administrator requested it with {program}.", program=fencing.client))


def _remedy(data: ClusterData, node: str, storage_device: str | None) -> Iterator[Step]:
    device = device_for(data, node)
    if not storage_device:
        yield Step.search(
            Phrase("Check which device fenced {node}, and whether it used the right plug:", node=node),
            fencing_history(data),
        )
        if device:
            yield from try_fence_device(data, device, node)
    if storage_device or not (device and agent_of(data, device)):
        yield Step.by_hand(
            Phrase(
                "If a node should reboot when it is fenced, use a device that controls its power, or let the watchdog"
                " daemon run fence_scsi_check_hardreboot (fence_mpath_check_hardreboot) on each node. Check what is"
                " installed:"
            ),
            system.WATCHDOG_SCRIPTS.on(Place.EACH_NODE),
        ).with_purpose(Purpose.PREVENT)


def _prevention_steps(data: ClusterData, node: str | None) -> Iterator[Step]:
    """Yield the steps to avoid a repeat, for each way in which the device may work."""
    sentence = Phrase(
        "Check when {node|the node} last booted. If the fencing did not reboot it, the device does not power it off:"
        " fence_scsi and fence_mpath only cut a node off from its disks:",
        node=node,
    )
    yield Step.run(sentence, system.UPTIME.on(node)).with_purpose(Purpose.PREVENT)
    condition = Phrase("If it was rebooted, corosync started too early.")
    for step in _steps_to_delay_corosync(data):
        yield replace(step, sentence=Phrase.joined([condition, step.sentence]))
