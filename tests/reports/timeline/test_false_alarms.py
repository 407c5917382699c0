"""The timeline draws as a trouble only what the files show to be one."""

import pytest

from tests.copies.replicated_clusters import STARTS, cluster
from tests.reports.timeline.timelines import timeline_of
from tests.support.timed_logs import line, logs
from tests.vendors.vendor_clusters import result


def states_of(folder, files, name):
    with logs(folder, files) as data:
        [lane] = (lane for lane in timeline_of(data).lanes if lane.name == name)
    return [bar.state for bar in lane.bars]


@pytest.mark.parametrize(("limit", "state"), [(1, "promoted-twice"), (2, "multi-primary")])
def test_two_promoted_instances_are_a_trouble_only_if_one_is_allowed(tmp_path, limit, state):
    log = [*STARTS, result(30, "promote", "db", "node02"), result(90, "monitor", "db")]
    files = cluster("galera", "Promoted Promoted", log=log)
    files["cib.txt"][-1] += f" promoted-max={limit}"
    assert state in states_of(tmp_path, files, "db-clone")


def test_a_node_is_not_drawn_as_fenced_from_an_old_fencing_until_it_is_next_seen(tmp_path):
    files = cluster(
        "redis",
        log=[
            *STARTS,
            line(30, "pacemaker-controld[9]: notice: Node node02 state is now member"),
            result(90, "stop", "db"),
        ],
    )
    files["crm_mon.txt"] += [
        "\nFencing History:",
        "  * reboot of node02 successful: delegate=node01, client=crmd.9, origin=node01, completed='2026-11-22 23:50:00Z'",
    ]
    assert set(states_of(tmp_path, files, "node02")) == {"online"}
