"""Finds the command that had masked a unit before its start failed.  Unlike the unit's state, it outlasts the repair."""

from ha_report.cluster.event_lookups import START_OF_TIME
from ha_report.common.phrases import format_time
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import Fault
from ha_report.diagnosis.probes.software import UNIT_MASKED, probe_unit
from ha_report.diagnosis.probes.units.unit_inquiry import UnitInquiry
from ha_report.evidence.validity.changes import changes_to
from ha_report.history.run_intervals import next_start
from ha_report.knowledge.confidence import LIKELY

_MASKING = lazy_compile(r"(?:\S*/)?systemctl (?:-\S+ )*(?:un)?mask ")


def masking_fault(service: UnitInquiry) -> Fault | None:
    """Report a logged mask that nothing had lifted, if systemd refused the start."""
    inquiry, unit, failed_us = service.inquiry, service.unit.name, service.inquiry.failed_us
    if failed_us is None or inquiry.trouble.operation != "start" or inquiry.node != inquiry.trouble.node:
        return None
    # Pacemaker has one exit reason for any refusal: set_result_from_method_error() in lib/services/systemd.c.
    was_refused = any("invoke systemd DBus method" in reason for reason in inquiry.trouble.reasons)
    if not (was_refused or service.search_log(" is masked")):
        return None
    changes = changes_to(inquiry.data, inquiry.node, unit, START_OF_TIME, failed_us)
    last = next((change for change in reversed(changes) if _MASKING.match(change.command_text)), None)
    if last is None or "unmask" in last.command_text.split():
        return None
    start = next_start(inquiry.data, inquiry.resource, inquiry.node, last.time_us)
    if start and start.begin_us < failed_us:
        return None
    sentence = Phrase("{change} at {time}.", change=last.sentence, time=format_time(last.time_us))
    present = probe_unit(inquiry, unit).fault
    return Fault(
        LIKELY,
        unit,
        Phrase("its unit {unit} was masked", unit=unit),
        parts=(inquiry.fact(sentence, *last.sources[:1]),),
        fix=present.fix if present else (),
        kind=UNIT_MASKED,
    )
