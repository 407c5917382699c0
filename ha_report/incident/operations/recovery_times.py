"""When resources were started, and when the scheduler planned to recover them.

The scheduler repeats the last failure at each transition.  If a resource was started after its failure, and is to be
recovered once more, it failed again.  From Pacemaker 1.1.16 to 2.0.1 that is all that syslog has of a failed monitor.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field

from ha_report.incident.event_lookups import any_between
from ha_report.incident.model import Event, OcfRc, OperationRecord, base_name
from ha_report.times import SECOND

_Place = tuple[str | None, str]  # node, and resource without instance number


@dataclass
class RecoveryTimes:
    """The times of successful starts and of planned recoveries, in microseconds."""

    starts: dict[_Place, list[int]] = field(default_factory=lambda: defaultdict(list))
    recoveries: dict[_Place, list[int]] = field(default_factory=lambda: defaultdict(list))

    def failed_again(self, record: OperationRecord, failed_us: int | None) -> bool:
        """Say whether a scheduler's `record` means a new failure, and not the known one at `failed_us`."""
        if record.time_us is None or failed_us is None:
            return False
        place = record.node, base_name(record.resource)
        # A log without fractions of a second can be one second off.
        started = any_between(self.starts.get(place, []), failed_us, record.time_us - SECOND - 1)
        recoveries = self.recoveries.get(place, [])
        return started and any_between(recoveries, record.time_us - SECOND, record.time_us + SECOND)

    def in_order(self) -> RecoveryTimes:
        """Return the same with all times in order."""
        return RecoveryTimes(_sorted(self.starts), _sorted(self.recoveries))


def _sorted(times: dict[_Place, list[int]]) -> dict[_Place, list[int]]:
    return {place: sorted(place_times) for place, place_times in times.items()}


def recovery_times(events: Iterable[Event]) -> RecoveryTimes:
    """Collect the successful starts and the planned recoveries from `events`."""
    times = RecoveryTimes()
    for event in events:
        if event.resource is None or event.time_us is None:
            continue
        name = base_name(event.resource)
        if event.kind == "operation-result" and event.operation == "start" and event.rc == OcfRc.OK:
            times.starts[event.node, name].append(event.time_us)
        elif event.kind == "action-planned" and event.operation == "Recover":
            nodes = (event.value or "").replace("Started", "").split()
            times.recoveries[nodes[0] if nodes else None, name].append(event.time_us)
    return times
