"""One hand-written incident of each kind, with its findings."""

from datetime import timedelta

from tests.reports import incidents
from tests.reports.incidents import NO_ROUTE

SAMPLES = {
    "nothing known": lambda: (incidents.data(), []),
    "nothing failed": lambda: (incidents.quiet(), []),
    "one failed start": lambda: (incidents.nic_none(), [NO_ROUTE]),
    "one failed start, no rule": lambda: (incidents.nic_none(), []),
    "334 repeats": lambda: (incidents.repeating(), []),
    "hostile": lambda: (incidents.hostile(), [incidents.hostile_finding(), incidents.hostile_finding()]),
    "5,000 events": lambda: (incidents.crowded(), []),
    "large cluster": incidents.large_cluster,
    "long story": lambda: (incidents.long_story(), []),
}

WEB = NO_ROUTE._replace(title="web died", resource="web", time=NO_ROUTE.time + timedelta(minutes=20))
