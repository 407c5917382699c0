"""One made-up sample of each kind, with its findings."""

from datetime import timedelta

from tests.reports import sample_data
from tests.reports.sample_data import NO_ROUTE
from tests.support.finding_numbers import with_numbers

SAMPLES = {
    "nothing known": lambda: (sample_data.cluster_data(), []),
    "nothing failed": lambda: (sample_data.quiet(), []),
    "one failed start": lambda: (sample_data.nic_none(), [NO_ROUTE]),
    "one failed start, no rule": lambda: (sample_data.nic_none(), []),
    "334 repeats": lambda: (sample_data.repeating(), []),
    "hostile": lambda: (sample_data.hostile(), with_numbers([sample_data.hostile_finding()] * 2)),
    "5,000 events": lambda: (sample_data.crowded(), []),
    "large cluster": sample_data.large_cluster,
    "long story": lambda: (sample_data.long_story(), []),
}

WEB = NO_ROUTE._replace(resource="web", time=NO_ROUTE.time + timedelta(minutes=20)).reworded(title="web died")
