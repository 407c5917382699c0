"""What "Last change" and the counts of a status add to a syslog, and where they prove nothing."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.history.changes.all_changes import changes_of
from ha_report.incidents.present_state import present_state
from ha_report.results.step import commands_in
from tests.support.excerpts import controller, line, result, start, stop

IDLE = "State transition S_PENDING -> S_NOT_DC"
STATUS = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5) - partition with quorum
  * Last updated: Mon May  4 10:10:00 2026
  * Last change:  Mon May  4 {changed} 2026 by {origin}
  * 2 nodes configured
  * {count} resource instances configured

Node List:
  * {nodes}

Active Resources:
  * No active resources
"""


def stopped(
    read,
    *,
    changed="10:05:00",
    origin="ann via crm_resource on red",
    count=2,
    nodes="Online: [ blue red ]",
    rewrite=str,
):
    """Return a cluster that stopped db and web on red at 10:05:00."""
    plans = [
        line(300.2, "red", "pacemaker-schedulerd", f"notice: Actions: Stop  {name}  ( red )  due to node availability")
        for name in ("db", "web")
    ]
    status = STATUS.format(changed=changed, origin=origin, count=count, nodes=nodes)
    red = start(0, "db"), start(1), *plans, stop(300.5), stop(301, "db")
    blue = result(-5, "probe", 7, "db", "blue"), result(-5, "probe", 7, "web", "blue"), controller(599, "blue", IDLE)
    return read(
        files={"red/messages": "".join(red), "blue/messages": "".join(blue), "red/crm_mon.txt": rewrite(status)}
    )


def suspicions(data):
    return [finding for finding in findings_of(data) if finding.rule == "service-down"]


def test_an_edit_upon_which_the_cluster_stopped_something_is_a_change(read):
    [change] = changes_of(stopped(read))
    assert change.sentence == "ann changed the configuration with crm_resource"
    assert (change.node, change.sources[0].line) == ("red", 5)


def test_old_versions_name_no_program(read):
    assert [change.sentence for change in changes_of(stopped(read, origin="ann"))] == ["ann changed the configuration"]


@pytest.mark.parametrize(
    ("header", "sentences"),
    [
        ("by root via root on red", ["root changed the configuration"]),
        ("by hacluster via crm_resource on red", ["hacluster changed the configuration with crm_resource"]),
        ("via cibadmin on red", ["Someone changed the configuration with cibadmin"]),
        ("by hacluster via hacluster on red", []),
        ("by hacluster via crmd on red", []),
        ("via crmd on red", []),
        ("", []),
    ],
)
def test_each_version_has_its_own_words_for_who_made_the_last_change(read, header, sentences):
    data = stopped(read, rewrite=lambda status: status.replace("by ann via crm_resource on red", header))
    assert [change.sentence for change in changes_of(data)] == sentences


def test_the_last_change_may_stand_behind_the_time_of_the_status(read):
    data = stopped(read, rewrite=lambda status: status.replace("\n  * Last change:", "\t\tLast change:"))
    assert [change.sentence for change in changes_of(data)] == ["ann changed the configuration with crm_resource"]


def test_a_ban_of_resources_in_an_unknown_group_is_lifted_by_a_name_to_fill_in(read):
    [finding] = suspicions(stopped(read))
    assert (finding.claim.resources, finding.confidence) == (("db", "web"), "likely")
    assert "stopped them on red" in finding.title
    assert list(commands_in(finding.steps))[-1].blanks == ("NAME",)


@pytest.mark.parametrize(
    "other",
    [{"changed": "10:04:00"}, {"changed": "10:05:05"}, {"origin": "hacluster via crmd on red"}],
    ids=["long before", "after the stop", "by the cluster itself"],
)
def test_any_other_edit_is_neither_told_nor_blamed(read, other):
    data = stopped(read, **other)
    assert (changes_of(data), suspicions(data)) == ((), [])


def test_no_ban_is_suspected_on_a_node_in_standby(read):
    assert suspicions(stopped(read, nodes="Node red: standby\n  * Online: [ blue ]")) == []


@pytest.mark.parametrize(("count", "listed"), [(2, ["db", "web"]), (1, []), (3, [])])
def test_the_logs_name_what_a_status_leaves_out_only_if_the_counts_agree(read, count, listed):
    data = stopped(read, count=count)
    assert [row.id for row in data.snapshots[-1].resources] == listed
    assert present_state(data).down.issuperset(listed)


def test_what_has_done_nothing_since_the_last_edit_may_have_been_deleted_by_it(read):
    assert stopped(read, changed="10:05:05").snapshots[-1].resources == []
