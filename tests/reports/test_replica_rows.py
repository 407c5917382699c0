"""The list has one row for each time that a replica was out of sync."""

from datetime import UTC

import pytest

from reports.content.replication_data import GapEntry
from reports.incident_list.model import IncidentList, Overview
from reports.incident_list.sections import sections_of
from tests.support.outputs import wide_list
from tests.support.outside import outside_files
from tests.support.timed_logs import at

BUNDLES = [
    path for path in outside_files("field/replicated", "in/bundle.tar.xz") if "redis-stale-takeover" in path.parts
]


def gap(begin_s, end_s, node="node02"):
    return GapEntry(
        resource="db",
        node=node,
        state="stale",
        primary="node01",
        spares=(),
        begin_us=at(begin_s),
        end_us=at(end_s),
        may_have_ended_earlier=False,
        title=f"db on {node} was out of sync",
        sources=(),
        proof=(),
    )


def durations(gaps, repairs_s):
    listing = IncidentList(UTC, (), Overview(), (), tuple(gaps), tuple(map(at, repairs_s)))
    return [row[1] for row in sections_of(listing)[-1].rows]


def test_a_restart_of_a_replica_that_stays_behind_begins_no_row():
    assert durations([gap(0, 20), gap(30, 50)], [50, 50]) == ["50 s"]


def test_a_replica_that_caught_up_in_between_and_another_replica_have_their_own_rows():
    assert durations([gap(0, 20), gap(30, 50), gap(30, 50, "node03")], [20, 50, 50]) == ["20 s"] * 3


@pytest.mark.long
@pytest.mark.parametrize("bundle", BUNDLES)
def test_no_note_repeats_the_row_of_a_replica(bundle):
    text = wide_list(bundle)
    assert "redis on node01 is out of sync" in text
    assert "redis runs on node01, but" not in text
