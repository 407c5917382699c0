"""The list of a history that Pacemaker's Cluster Test Suite made, row by row against its model-labelled truth.md."""

import json
from datetime import datetime

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.paths import SHARED

pytestmark = [pytest.mark.field, pytest.mark.long]

SLACK_S = 2
REACTION_S = 25  # from the start of a test to its first effect
OTHERS = ("rsc_node01", "rsc_node02", "rsc_node03", "migrator")
# When a test began, words of its row, and the seconds for which each service was down, the longest first.
INCIDENTS = [
    ("09:00:19", "pacemaker-controld on node02", {}),
    ("09:01:30", "node02 was cut off", {"migrator": 8.5, "rsc_node02": 8.5}),
    ("09:04:20", "crm_resource --fail", {"group-1": 25}),
    ("09:05:31", "corosync on node01", {"group-1": 16, "rsc_node01": 1, "migrator": 1}),
    ("09:10:30", "pacemaker-based on node02", {"group-1": 24}),
    ("09:13:32", "quorum", {"group-1": 136, **dict.fromkeys(OTHERS, 82)}),
]
PLANNED = [
    ("09:03:13", "stopped on node01, node02 and node03", {}),
    ("09:07:49", "node01 rejoined", {"rsc_node01": 1}),
    ("09:08:07", "stopped on node01, node02 and node03", {"group-1": 75, **dict.fromkeys(OTHERS, 53)}),
    ("09:13:32", "stopped on node02 and node03", {"rsc_node03": 1, "rsc_node02": 1}),
]


@pytest.fixture(scope="module")
def listing():
    result = CliRunner().invoke(main, ["list", str(SHARED / "field/cts/twelve-tests/in"), "--format", "json"])
    return json.loads(result.stdout)


@pytest.mark.sweeps
@pytest.mark.parametrize(("table", "truth"), [("incidents", INCIDENTS), ("planned", PLANNED)])
def test_each_row_is_what_the_suite_did(listing, table, truth):
    for row, (time, words, downtimes) in zip(listing[table], truth, strict=True):
        delay = datetime.fromisoformat(row["begin"]["latest"]) - datetime.fromisoformat(f"2026-12-29T{time}+00:00")
        assert 0 <= delay.total_seconds() <= REACTION_S
        assert words in f"{row['title']} {row['response']}"
        stated = {each["service"]: each["seconds"] for each in row["services"]}
        assert stated.keys() == downtimes.keys()
        assert [downtimes[name] for name in stated][:1] == [*downtimes.values()][:1]
        for name, seconds in downtimes.items():
            assert stated[name]["least"] - SLACK_S <= seconds <= stated[name]["most"] + SLACK_S, (time, name)


def test_two_kills_in_a_row_are_both_in_their_incident(listing):
    assert sum(fact.startswith("daemon-died") for fact in listing["incidents"][4]["facts"]) == 2
