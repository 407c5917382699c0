"""Resources that failed on a node in the same way at the same time."""

from collections import defaultdict
from collections.abc import Iterator

from ha_report.incident.event_lookups import TimeIndex
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.times import SECOND
from ha_report.translation import Phrase

_TOGETHER = 60 * SECOND


def failed_alike(incident: Incident, failure: Failure) -> Iterator[Part]:
    """Yield which other resources failed in the same way at the same time, as one cause is likelier than several."""
    at = failure.time_us
    alike = _by_result(incident).get((failure.node, failure.operation, failure.rc, failure.timed_out))
    near = alike.touching(at - _TOGETHER, at + _TOGETHER) if alike and at is not None else []
    names = [other.resource for other in near if other.resource != failure.resource]
    if names and failure.node and failure.timed_out:
        yield Part(
            Aspect.OPEN,
            Phrase(
                "{resources} timed out on {node} at the same time, so the cause is more likely the node (its load or its"
                " disks) than any one resource.",
                resources=listed(names),
                node=failure.node,
            ),
        )
    elif names and failure.node:
        yield Part(
            Aspect.OPEN,
            Phrase(
                "{resources} failed on {node} in the same way at that time, perhaps for the same reason.",
                resources=listed(names),
                node=failure.node,
            ),
        )


@per_incident
def _by_result(incident: Incident) -> dict[tuple[object, ...], TimeIndex[Failure]]:
    """Return the failures that have a time, by node, operation and result."""
    found: dict[tuple[object, ...], list[Failure]] = defaultdict(list)
    for failure in failures(incident):
        if failure.time_us is not None:
            found[failure.node, failure.operation, failure.rc, failure.timed_out].append(failure)
    return {key: TimeIndex(alike, lambda each: (each.time_us or 0, each.time_us or 0)) for key, alike in found.items()}
