"""The faults that systemd and the kernel report.  Their modules are loaded only for a trouble that can have one."""

# ruff: noqa: PLC0415

from collections.abc import Iterator

from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.incident.event_lookups import events_of
from ha_report.incident.lines.named_things import Error
from ha_report.incident.nodes.unit_setup import unit_name

_STORAGE_EVENT_KINDS = ("disk-error", "task-blocked", "drbd-suspended")


def logged_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the faults that the logs show, which also works for a trouble that is over."""
    if inquiry.node == inquiry.trouble.node and (storage_events := events_of(inquiry.incident, *_STORAGE_EVENT_KINDS)):
        from ha_report.diagnosis.investigation.faults.storage import storage_faults

        yield from storage_faults(inquiry, storage_events)
    if inquiry.node == inquiry.trouble.node and inquiry.reports(Error.DENIED):
        from ha_report.diagnosis.investigation.faults.selinux_and_apparmor import denial_faults

        yield from denial_faults(inquiry)
    if unit_name(inquiry.trouble.agent):
        from ha_report.diagnosis.investigation.faults.units.unit_faults import unit_faults

        yield from unit_faults(inquiry)


def unusual_setting_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report what differs about a unit on its node, although no message points to it."""
    if unit_name(inquiry.trouble.agent):
        from ha_report.diagnosis.investigation.faults.units.unit_faults import unit_differences

        yield from unit_differences(inquiry)


def obstacles_of_unit(inquiry: Inquiry) -> Iterator[Fault]:
    """Report what is certain to make the start of a unit fail."""
    if unit_name(inquiry.trouble.agent):
        from ha_report.diagnosis.investigation.faults.units.unit_faults import unit_obstacles

        yield from unit_obstacles(inquiry)
