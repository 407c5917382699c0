"""What a pending operation waits for."""

import pytest

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import UnitSetting
from ha_report.cluster.nodes.unit_setup import Unit
from tests.diagnosis.rules.green_cluster import GreenCluster, logged, processes

pytestmark = pytest.mark.bulk

REQUEST = logged(
    "10:04:00", "pacemaker-controld[9]:  notice: Requesting local execution of stop operation for db on red"
)
LOCK = "==> waits db stop\nlock 5 flock 08-01-7\n==> holders 08-01-7\n"


@pytest.mark.parametrize(
    ("pending", "reason", "step"),
    [
        (
            f"{LOCK}6 tar backup.service /run/a",
            "the lock on /run/a, which backup.service holds",
            "$ systemctl stop backup.service",
        ),
        (
            f"{LOCK}70 db - /run/a",
            "which db (pid 70, user db) holds",
            "Make db (pid 70, user db) on red let go of /run/a.",
        ),
        ("==> waits db stop\nconnection 5 curl 9 192.0.2.7 443", "192.0.2.7 does not answer on port 443", "firewall"),
        (f"{LOCK}6 corosync corosync.service /run/a", "corosync.service holds", "let go of"),
        (f"{LOCK}71 worker - /run/a", "worker (pid 71, user db) holds", "let go of"),
        ("==> users db\n6 bash - /srv/a", "bash (pid 6) keeps /srv/a busy", "$ kill -HUP 6"),
        ("==> users db\n6 tail - /srv/a", "tail (pid 6) keeps /srv/a busy", "$ kill 6"),
        ("==> waits other stop\nconnection 5 curl 9 192.0.2.7 443", "on red (cause not known)", "log"),
    ],
)
def test_the_wait_is_named_with_a_step(tmp_path, pending, reason, step):
    cluster = GreenCluster(tmp_path, state="Stopping red", log=REQUEST)
    screen = cluster.having(
        pending=f"# ha-report: pending\n{pending}\n", **processes(("Ss", "db"), ("S", "worker"))
    ).says()
    assert "The stop operation of db has not finished on red" in screen
    assert "Nothing is down" not in screen
    assert step in screen.partition(reason)[2]


@pytest.mark.parametrize(
    ("lines", "is_root"),
    [
        (["ExecStartPre=+/bin/flock /run/a true"], True),
        (["ExecStartPre=/bin/flock /run/a true"], False),
        (["ExecStartPre=/bin/flock /run/a true", "PermissionsStartOnly=yes"], True),
        (["ExecStartPre=+/bin/flock /run/a true", "ExecStart=/bin/db --lock=/run/a"], False),
        (["ExecStartPre=+/bin/mkdir /run/a"], False),
    ],
)
def test_a_path_is_judged_by_the_user_of_its_command(lines, is_root):
    settings = tuple(UnitSetting(*line.split("=", 1), Source("units.txt", 1), None) for line in lines)
    assert Unit("db.service", {}, settings, is_whole=True).is_used_only_as_root("/run/a") == is_root


def test_a_requested_stop_that_is_under_way_gives_no_all_clear(tmp_path):
    screen = GreenCluster(tmp_path, state="Stopping red", log=REQUEST, group="target-role=Stopped").says()
    assert "Being stopped: db" in screen
    assert "Nothing is down" not in screen
