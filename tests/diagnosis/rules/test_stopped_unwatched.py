"""Services that stop while the cluster does not watch them."""

import pytest

from tests.diagnosis.rules.green_cluster import GreenCluster, logged, processes

pytestmark = pytest.mark.bulk

UNMANAGED = "Started red (unmanaged)"
STOP = logged("10:02:00", "systemd[1]: Stopped db.service - Cluster Controlled db.")
START = logged("10:02:40", "systemd[1]: Started db.service - Cluster Controlled db.")


@pytest.mark.parametrize(
    ("place", "setting", "command"),
    [
        ("group", "maintenance=true", "--resource g --meta --set-parameter maintenance --parameter-value false"),
        ("group", "is-managed=false", "--resource g --meta --set-parameter is-managed --parameter-value true"),
        ("defaults", "maintenance=true", 'name="maintenance" value="false"'),
        ("defaults", "is-managed=false", 'name="is-managed" value="true"'),
        ("cluster", "maintenance-mode=true", "--name maintenance-mode --update false"),
    ],
)
def test_a_stopped_unit_is_down_and_the_step_ends_what_is_set(tmp_path, place, setting, command):
    cluster = GreenCluster(tmp_path, "systemd:db", UNMANAGED, STOP, **{place: setting})
    screen = cluster.says()
    assert screen.startswith("Down now")
    assert command in screen
    assert "3 min so far" in cluster.says("list")


def test_a_restart_within_the_maintenance_is_planned_work(tmp_path):
    listing = GreenCluster(tmp_path, "systemd:db", UNMANAGED, STOP + START, cluster="maintenance-mode=true").says(
        "list"
    )
    assert "found no incident" in listing
    assert "40 s" in listing.partition("Planned work")[2]


def test_the_state_of_the_unit_overrules_a_log_that_lacks_its_start(tmp_path):
    cluster = GreenCluster(tmp_path, "systemd:db", UNMANAGED, STOP, group="maintenance=true")
    assert (
        "(which may not cover g)"
        in cluster.having(units="# ha-report: units\nId=db.service\nActiveState=active\n").says()
    )


@pytest.mark.parametrize(("program", "is_down"), [("/usr/bin/postgres", False), ("vim /etc/postgres/a.conf", True)])
def test_a_server_is_judged_by_its_process(tmp_path, program, is_down):
    cluster = GreenCluster(tmp_path, state=UNMANAGED, group="maintenance=true").having(**processes(("Ss", program)))
    assert cluster.says().startswith("Down now") == is_down


def test_a_slow_stop_counts_from_its_beginning(tmp_path):
    stopping = logged("10:01:10", "systemd[1]: Stopping Cluster Controlled db...")
    assert (
        "since 10:01:10"
        in GreenCluster(tmp_path, "systemd:db", UNMANAGED, stopping + STOP, group="maintenance=true").says()
    )


@pytest.mark.parametrize(("program", "is_down"), [(r" \_ /usr/bin/postgres", False), ("vim /etc/postgres/a", True)])
def test_only_the_program_counts_in_the_list_of_another_collector(tmp_path, program, is_down):
    listing = f"USER PID STAT START TIME COMMAND\npostgres 70 S 09:00 0:00 {program}\n"
    cluster = GreenCluster(tmp_path, state=UNMANAGED, group="maintenance=true").having(sysstats=listing)
    assert cluster.says().startswith("Down now") == is_down
