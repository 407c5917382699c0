"""The bundles of the staged week, against what was done and what the clients recorded."""

import json

import pytest

from tests.incidents import client_record
from tests.support.outputs import printed

pytestmark = [pytest.mark.field, pytest.mark.cases, pytest.mark.sweeps]


@pytest.fixture(scope="module")
def listing():
    return json.loads(printed("list", "--format", "json", *client_record.bundles()))


def test_each_downtime_and_availability_holds_the_figure_of_the_client(listing):
    assert client_record.judge(listing).faults == []


def test_a_cause_stays_that_was_confirmed_before_a_start_failed_for_it_too(listing):
    assert "/dbfp/pgwal/pg_wal belongs to root:root" in listing["incidents"][8]["title"]


def test_the_cluster_ends_a_stop_by_hand_that_its_monitor_found(listing):
    last = listing["incidents"][-1]
    assert last["begin"]["earliest"].startswith("2027-01-01T11:18:29")
    assert last["recovery"]["by"] == "cluster"
