"""Fenced nodes whose slot on the sbd disk still holds the message, which can keep them out of the cluster.

Source: sbd(8), SBD_STARTMODE; servant_md() in src/sbd-md.c.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import boot_history, cluster_daemons, fence_devices, look_for_node, watch
from ha_report.diagnosis.rule import Rule
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration import SbdSetting, SbdSlot
from ha_report.incident.configuration_lookups import machine_facts, sbd_settings
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.history.last_state import is_node_up
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

_HARMLESS = ("clear", "test", "exit")
_START_MODE = when_used(r"(?:^|\s)-S\s*(\d)")  # in SBD_OPTS


def slot_not_clear(incident: Incident) -> Iterator[Finding]:
    """Say that a node's slot on the sbd disk still holds the message that fenced it.

    With SBD_STARTMODE=clean, the node stays out until somebody has cleared its slot.  By default, sbd clears the slot
    when it starts, so the message shows only that the node has not come back.
    """
    slots: dict[str, list[SbdSlot]] = {}
    for _, facts in machine_facts(incident):
        for slot in facts.sbd_slots:
            if slot.message not in _HARMLESS:
                slots.setdefault(slot.node, []).append(slot)
    for node, held in slots.items():
        if is_node_up(incident, node) is not True:
            yield _finding(incident, node, held)


def _needs_clear_slot(settings: Mapping[str, SbdSetting]) -> bool | None:
    """Say whether sbd refuses to start while its slot holds a message; None if its settings are not known."""
    values = {name: setting.value for name, setting in settings.items()}
    if option := _START_MODE.search(values.get("SBD_OPTS", "")):
        return option[1] != "0"
    return values.get("SBD_STARTMODE") == "clean" if values else None


def _finding(incident: Incident, node: str, held: list[SbdSlot]) -> Finding:
    settings = sbd_settings(incident, node)
    refuses = _needs_clear_slot(settings)
    title = (
        Phrase(
            "{node} stays out of the cluster: its slot on the sbd disk still holds the message {message}",
            node=node,
            message=held[0].message,
        )
        if refuses
        else Phrase("{node} was fenced through the sbd disk and has not come back", node=node)
    )
    mode = (
        Phrase("sbd clears the slot when it starts, so it has not started there since.")
        if refuses is False
        else Phrase(
            "With SBD_STARTMODE=clean, neither sbd nor the cluster starts on a node whose slot holds a message. An"
            " administrator must check the node first."
        )
    )
    modes = [settings[name].source for name in ("SBD_STARTMODE", "SBD_OPTS") if name in settings]
    return Finding(
        rule="sbd-slot-not-clear",
        severity="error",
        confidence="likely",
        title=title,
        cause=Phrase.joined([Phrase("{sender} fenced it.", sender=held[0].sender or Phrase("Another node")), mode]),
        node=node,
        evidence=quotes(incident, [*(slot.source for slot in held), *modes]),
        remedy=tuple(_remedy(incident, node, held[0].sender, refuses=refuses)),
        verify=(watch(incident),),
        references=("sbd(8): SBD_STARTMODE",),
    )


def _remedy(incident: Incident, node: str, sender: str | None, *, refuses: bool | None) -> Iterator[str]:
    if refuses is False:
        yield from look_for_node(incident, node, sender, fenced=True)
        return
    yield Phrase("Find out why {node} was fenced, and fix the cause:", node=node)
    yield boot_history(incident)
    if refuses is None:
        yield Phrase("Check whether {node} has SBD_STARTMODE=clean. Otherwise sbd clears the slot itself:", node=node)
        yield cluster_daemons.SBD_SETTINGS
    yield Phrase("Then clear its slot on each disk listed in SBD_DEVICE, and start the cluster on {node}:", node=node)
    disks = sbd_settings(incident, node).get("SBD_DEVICE")
    yield from fence_devices.CLEAR_SBD_SLOT.for_each_disk({"target": node, "devices": disks.value if disks else ""})


RULES = (
    Rule(
        id="sbd-slot-not-clear",
        find=slot_not_clear,
        looks_at=(
            "the slots that `sbd list` shows, and the last message in each",
            "that the node is not online",
            "SBD_STARTMODE in the settings of sbd",
        ),
        example="1\tnode02\treset\tnode01",
        until_node_returns=True,
    ),
)
