"""Finds the constraints with which DRBD forbids a promotion on nodes whose data may be old.

Source: scripts/crm-fence-peer.sh of drbd-utils, which adds them, and removes them when it is called as crm-unfence-peer.sh.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from ha_report.diagnosis.advice import constraints_of, remove_constraint, storage
from ha_report.diagnosis.rules.held_back.start_refused import RULE
from ha_report.incident.configuration_lookups import configurations
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Finding
from ha_report.incident.model import Source
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

BY_DRBD = "drbd-fence-by-handler"  # how their ids begin


def drbd_fence_constraints(incident: Incident, found: Sequence[Finding]) -> Iterator[Finding]:
    """Yield a finding for each such constraint that none of the findings `found` quotes."""
    quoted = {Source(line.file, line.line) for other in found for line in other.evidence}
    configured = next(configurations(incident), None)
    for constraint in configured.constraints if configured else ():
        name = constraint.id or ""
        if not name.startswith(BY_DRBD) or constraint.source in quoted:
            continue
        for clone in constraint.resources[:1]:
            yield Finding(
                rule=RULE,
                severity="warning",
                confidence="certain",
                title=Phrase(
                    "{clone} cannot fail over to every node: the constraint {constraint} forbids its promotion there",
                    clone=clone,
                    constraint=name,
                ),
                cause=Phrase(
                    "DRBD set it when it lost the other node, whose data may now be outdated. DRBD removes it when the"
                    " data is in sync again. If it stays after that, the crm-unfence-peer handler is not configured or"
                    " has failed."
                ),
                evidence=quotes(incident, [constraint.source]),
                remedy=(
                    Phrase("Remove the constraint only if all disks are UpToDate and connected:"),
                    storage.DRBD_DISKS,
                    storage.DRBD_CONNECTIONS,
                    Phrase("Only then:"),
                    *remove_constraint(incident, name),
                ),
                verify=(Phrase("It must no longer be listed:"), constraints_of(incident, clone)),
            )
