"""Explains a fencing that succeeded only later, because the cluster at first had no device to try."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.translation import Phrase
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.rules.fencing.device_attempts import DeviceAttempt
from ha_report.history.disabled_periods import DISABLED
from ha_report.history.periods import history_of
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Basis
from ha_report.results.step import Purpose, Step


def disabled_device_cause(data: ClusterData, attempt: DeviceAttempt) -> Cause | None:
    """Return the cause if the fencer found no device while the node's device was disabled."""
    device, fencing = attempt.device, attempt.fencing
    if device is None or not fencing.no_device:
        return None
    spans = history_of(data).disabled_spans.get(device, ())
    span = next((span for span in spans if span.begin_us <= fencing.begin_us < span.end_us), None)
    if span is None or span.what != DISABLED:
        return None
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.CONFIRMED,
        confidence=CERTAIN,
        clause=Phrase("the fence device {device} was disabled at that time", device=device),
        details=Phrase("The cluster does not use a fence device whose target-role is Stopped."),
        evidence=quotes(data, [span.source]),
        fix=(
            Step(
                Phrase(
                    "Keep {device} enabled, or add a second fence device before you disable it.",
                    device=device,
                )
            ).with_purpose(Purpose.PREVENT),
        ),
    )
