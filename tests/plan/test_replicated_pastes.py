"""The steps for replicated data use the state that a paste shows, or ask for that state first."""

import pytest

from tests.support.outputs import printed, unwrapped

PGSQL = """\
[root@fir ~]# crm_mon -1Afr
Last updated: Tue Nov 10 {time} 2020
Online: [ elm fir ]

Full list of resources:

 Master/Slave Set: ms_db [db]
     Masters: [ {primary} ]
     {role}: [ {other} ]

Node Attributes:
* Node {primary}:
    + db-data-status                  : LATEST
* Node {other}:
    + db-data-status                  : {state}
"""
ELM_FAILED = (
    PGSQL.format(time="14:30:00", primary="fir", role="Stopped", other="elm", state="DISCONNECT")
    + "\nFailed Resource Actions:\n* db_monitor_9000 on elm 'unknown error' (1): call=41, status=complete,"
    " exitreason='', last-rc-change='Tue Nov 10 14:20:07 2020', queued=0ms, exec=0ms\n"
)
DISCONNECTED = PGSQL.format(time="14:30:00", primary="fir", role="Slaves", other="elm", state="DISCONNECT")
TABLE = (
    " application_name | client_addr | state\n------------------+-------------+------\n {} | 192.0.2.8 | streaming\n"
)
EXPANDED = (
    "-[ RECORD 1 ]----+-----\napplication_name | {}\nclient_addr      | 192.0.2.8\nstate            | streaming\n"
)
MOUNT = "root@elm:~# mount {} /srv/web\nmount: /srv/web: mount(2) system call failed: Wrong medium type.\n"
UNPROMOTED = """\
Online: [ elm ]
OFFLINE: [ fir ]

Full list of resources:

 Master/Slave Set: ms_{0} [{0}]
     Slaves: [ elm ]
     Stopped: [ fir ]
"""


@pytest.fixture
def screen(tmp_path):
    def of(paste):
        (tmp_path / "paste.txt").write_text(paste)
        return unwrapped(printed("show", tmp_path))

    return of


@pytest.mark.parametrize(("primary", "other"), [("elm", "fir"), ("fir", "elm")])
def test_a_failed_copy_is_rebuilt_only_if_an_earlier_status_shows_it_as_the_primary(screen, primary, other):
    before = PGSQL.format(time="14:00:00", primary=primary, role="Slaves", other=other, state="STREAMING|SYNC")
    assert ("rebuild-db-elm.sh" in screen(before + ELM_FAILED)) == (primary == "elm")


def test_if_nothing_shows_the_role_of_a_failed_copy_the_lock_file_is_checked_before_the_clean_up(screen):
    text = screen(ELM_FAILED)
    assert text.index("ls -l /var/lib/pgsql/tmp/PGSQL.lock") < text.index("--cleanup")


@pytest.mark.parametrize(
    ("answer", "name"), [(TABLE, "walreceiver"), (EXPANDED, "walreceiver"), (TABLE, "15/main"), (TABLE, "elm.example")]
)
def test_a_standby_that_streams_under_another_name_gets_the_name_of_its_node(screen, answer, name):
    text = screen(DISCONNECTED + "\n" + answer.format(name))
    assert f"streams as {name}" in text
    assert "If 192.0.2.8 is elm, set application_name=elm" in text


@pytest.mark.parametrize("answer", ["", *map(TABLE.format, ["pg_basebackup", "elm", "debezium", "helmet"])])
def test_otherwise_the_step_asks_for_the_name(screen, answer):
    text = screen(DISCONNECTED + "\n" + answer)
    assert "streams as" not in text
    assert "must list the application_name elm" in text


@pytest.mark.parametrize(
    ("status", "primary"),
    [
        ("drbdadm status\nweb role:Secondary\n  disk:UpToDate\n  fir role:Primary\n    peer-disk:UpToDate\n", "fir"),
        ("cat /proc/drbd\n 0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----\n", "the other node"),
    ],
)
def test_a_mount_on_a_drbd_secondary_names_the_primary(screen, status, primary):
    text = screen(MOUNT.format("/dev/drbd0") + "root@elm:~# " + status)
    assert "is Secondary on elm" in text
    assert f"Use the data on {primary}." in text


def test_without_a_status_of_drbd_the_step_asks_for_the_roles(screen):
    assert "drbdadm role all" in screen(MOUNT.format("/dev/drbd0"))


def test_another_device_is_not_taken_for_drbd(screen):
    assert "Secondary" not in screen(MOUNT.format("/dev/sr0"))


@pytest.mark.parametrize("name", ["drbd_web", "cache"])
def test_only_for_drbd_the_disk_is_checked_before_a_promotion(screen, name):
    assert ("drbdadm dstate" in screen(UNPROMOTED.format(name))) == (name == "drbd_web")
