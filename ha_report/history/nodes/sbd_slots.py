"""Finds the messages that remain in the slots of the sbd disk, and whether sbd then refuses to start.

Sources: sbd(8), SBD_STARTMODE; servant_md() in src/sbd-md.c.
"""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import machine_facts, sbd_settings
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.configuration import SbdSlot
from ha_report.common.safe_regex import lazy_compile

_HARMLESS_MESSAGES = ("clear", "test", "exit")
_START_MODE = lazy_compile(r"(?:^|\s)-S\s*(\d)")  # in SBD_OPTS


def uncleared_slots(data: ClusterData) -> dict[str, list[SbdSlot]]:
    """Return, by node, the slots that still hold a fencing message."""
    slots = (slot for _, facts in machine_facts(data) for slot in facts.sbd_slots)
    return grouped((slot for slot in slots if slot.message not in _HARMLESS_MESSAGES), lambda slot: slot.node)


def sbd_refuses_to_start(data: ClusterData, node: str) -> bool | None:
    """Say whether sbd on `node` refuses to start while the slot holds a message; None if the settings are unknown."""
    values = {name: setting.value for name, setting in sbd_settings(data, node).items()}
    if option := _START_MODE.search(values.get("SBD_OPTS", "")):
        return option[1] != "0"
    return values.get("SBD_STARTMODE") == "clean" if values else None
