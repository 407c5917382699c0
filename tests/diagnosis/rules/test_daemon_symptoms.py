"""What cluster daemons say when they refuse, die or hang is understood in every form in which logs have it."""

import pytest

from ha_report.diagnosis.messages.daemon_problems import explains, symptom_of
from ha_report.knowledge.base import daemon_symptoms
from parsers.logs.line_headers import LineReader
from tests.support.cluster_data import diagnosed
from tests.support.each_row import by_id, for_each

ROWS = daemon_symptoms()
COROSYNC = "Jun 18 10:{} node01 corosync[2743]:   {}"
REFUSED = COROSYNC.format("11:12", "[MAIN  ] parse error in config: No interfaces defined")
ENDED = COROSYNC.format("11:12", "[MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1350.")


def findings(folder, *lines):
    """Return the findings on a log of these lines."""
    (folder / "messages").write_text("".join(f"{line}\n" for line in lines))
    return diagnosed(folder)


def problems(folder, *lines):
    return [finding for finding in findings(folder, *lines) if finding.rule == "daemon-error"]


@for_each(ROWS, by_id)
@pytest.mark.long
def test_the_example_of_a_row_is_a_finding_of_that_row_alone(row, tmp_path):
    found = problems(tmp_path, *[row.examples[0]] * row.least)
    assert [finding.symptom for finding in found] == [row.id]
    assert "{" not in found[0].title + found[0].cause + " ".join((*found[0].remedy, *found[0].verify))


@for_each(ROWS, by_id)
@pytest.mark.long
def test_the_message_is_enough_where_the_line_was_copied_without_its_header(row, tmp_path):
    line = LineReader().read(row.examples[0])
    message = f"{line.level}: {line.message}" if line.level else line.message
    assert symptom_of(None, message)[0] is row
    assert [finding.symptom for finding in problems(tmp_path, *[message] * row.least)] == [row.id]


@pytest.mark.parametrize(
    ("program", "message", "symptom"),
    [
        ("corosync", "[KNET  ] nsscrypto: Incorrect packet size.", "corosync-keys-differ"),
        ("corosync", "[TOTEM ] Unsupported incoming packet (probably encrypted)", "corosync-crypto-differs"),
        ("corosync", "[TOTEM ] The network interface [127.0.0.1] is now up.", "corosync-loopback"),
        ("corosync", "[MAIN  ] Nodeid 2 for node02 appears twice in corosync.conf", "corosync-node-id-twice"),
        ("corosync-qdevice", "Server closed connection", "qdevice-unreachable"),
        ("sbd", "Header on /dev/sdb1 changed since start-up!", "sbd-header"),
    ],
)
def test_a_message_is_known_in_a_system_log_that_has_no_level(tmp_path, program, message, symptom):
    line = f"Jun 18 10:11:12 node01 {program}[2743]: {message}"
    least = next(row.least for row in ROWS if row.id == symptom)
    assert [finding.symptom for finding in problems(tmp_path, *[line] * least)] == [symptom]


def test_every_problem_has_a_first_cause():
    """Problems that explained each other in a circle would all be left out."""
    causes = {row.id: {other.id for other in ROWS if explains(other, row)} for row in ROWS}
    while roots := [name for name, others in causes.items() if not others & causes.keys()]:
        for name in roots:
            del causes[name]
    assert causes == {}


def test_what_follows_from_a_problem_is_quoted_in_its_finding_and_is_none_of_its_own(tmp_path):
    [found] = findings(tmp_path, REFUSED, ENDED)
    assert found.symptom == "corosync-no-interface"
    assert [line.text for line in found.evidence] == [REFUSED, ENDED]


def test_a_problem_that_is_reported_again_and_again_is_counted_once(tmp_path):
    [found] = problems(tmp_path, REFUSED, REFUSED.replace("11:12", "11:40"), REFUSED.replace("11:12", "13:05"))
    assert "It was reported 3 times." in found.cause


def test_two_logs_of_one_node_report_a_problem_once(tmp_path):
    (tmp_path / "corosync.log").write_text(f"{REFUSED}\n")
    [found] = problems(tmp_path, REFUSED)
    assert "times" not in found.cause


def test_a_later_start_is_mentioned_only_if_it_succeeded(tmp_path):
    again = COROSYNC.format("20:00", "[MAIN  ] Corosync Cluster Engine 3.1.2 starting up")
    joined = COROSYNC.format("20:04", "[TOTEM ] A new membership (1.5) was formed. Members joined: 1 2")
    [found] = problems(tmp_path, REFUSED, ENDED, again, joined)
    assert "node01 rejoined the cluster at 10:20:04." in found.cause
    [found] = problems(tmp_path, REFUSED, ENDED, again)
    assert "again" not in found.cause


def test_a_node_that_is_named_by_its_number_gets_its_name(tmp_path):
    killed = COROSYNC.format("11:12", "[CFG   ] Killed by node 2 : no reason")
    state = "Jun 18 10:01:00 node01 pacemaker-controld[2800]:  notice: Node node02 state is now member | nodeid=2 previous=unknown"
    assert "because node 2 requested it" in problems(tmp_path, killed)[0].title
    assert "because node02 requested it" in problems(tmp_path, state, killed)[0].title


def test_lost_packets_are_a_problem_when_they_are_many(tmp_path):
    lost = [COROSYNC.format(f"11:{second}", f"[TOTEM ] Retransmit List: 4a{second}") for second in range(10, 30)]
    assert problems(tmp_path, *lost[:2]) == []
    [found] = problems(tmp_path, *lost)
    assert (found.severity, found.symptom) == ("warning", "corosync-packets-lost")


def test_sbd_s_unhealthy_message_at_a_clean_stop_is_ignored(tmp_path):
    unhealthy = "Jun 18 10:11:20 node01 sbd[2107]:  warning: inquisitor_child: pcmk health check: UNHEALTHY"
    stop = "Jun 18 10:11:12 node01 pacemakerd[2790]:  notice: Shutting down Pacemaker"
    assert problems(tmp_path, unhealthy)
    assert problems(tmp_path, stop, unhealthy) == []


def test_corosync_that_was_killed_is_known_by_the_connection_that_pacemaker_lost(tmp_path):
    lost = "Jun 18 10:11:12 node01 pacemaker-controld[2800]:  crit: Lost connection to cluster layer, shutting down"
    refused = "Jun 18 10:11:13 node01 pacemakerd[2790]:  crit: Could not connect to Corosync CFG: CS_ERR_LIBRARY"
    [found] = findings(tmp_path, lost, refused)
    assert (found.rule, found.title) == ("daemon-died", "corosync on node01 died at 10:11:12")
    stop = "Jun 18 10:11:02 node01 pacemakerd[2790]:  notice: Shutting down Pacemaker"
    assert "daemon-died" not in [finding.rule for finding in findings(tmp_path, stop, lost)]
    killed = "Jun 18 10:11:12 node01 kernel: Out of memory: Killed process 2743 (corosync) total-vm:1024kB"
    assert "ran out of memory" in findings(tmp_path, killed, lost)[0].cause


@pytest.mark.parametrize(
    ("lines", "title"),
    [
        (
            ["IPaddr(IPaddr_10.0.0.7)[91]:\t2018/02/08_09:44:09 ERROR: Setup problem: couldn't find command: ifconfig"],
            "The address 10.0.0.7 failed on this node: the program ifconfig is not installed there",
        ),
        (
            [
                "ResourceManager(default)[7]:\t2018/02/28_03:12:44 ERROR: Return code 1 from /etc/ha.d/resource.d/mysqld",
                "ResourceManager(default)[7]:\t2018/02/28_03:12:45 CRIT: Giving up resources due to failure of mysqld",
            ],
            "The resource mysqld failed on this node: its script returned code 1",
        ),
        (
            ["ResourceManager(default)[7]:\t2018/02/28_03:12:45 ERROR: Cannot locate resource script drbddisk"],
            "The resource script drbddisk is not installed on this node",
        ),
    ],
)
def test_a_failed_script_of_haresources_is_named_with_its_target_and_its_reason(tmp_path, lines, title):
    assert [finding.title for finding in findings(tmp_path, *lines)] == [title]


def test_a_script_that_fails_to_stop_what_is_stopped_already_is_said_to_be_wrong(tmp_path):
    manager = "Nov 23 02:01:35 node01 ResourceManager[44]: [47]: {}"
    lines = [
        manager.format("info: Running /etc/ha.d/resource.d/mysql  stop"),
        manager.format("ERROR: Return code 1 from /etc/ha.d/resource.d/mysql"),
        manager.format("ERROR: Resource script for mysql probably not LSB-compliant."),
    ]
    [found] = findings(tmp_path, *lines)
    assert "though mysql was already stopped" in found.title
    [found] = findings(tmp_path, *lines[:2])
    assert found.title == "The resource mysql failed on node01: its script returned code 1 during its stop"


def test_a_failed_mount_is_named_in_a_log_whose_lines_begin_with_the_agent(tmp_path):
    """Such lines have a tab before their time, and none of them goes on from the one before it."""
    [found] = findings(
        tmp_path,
        "Feb 28 03:12:40 node01 heartbeat: [5650]: info: Local status now set to: active",
        "ResourceManager(default)[92]:\t2018/02/28_03:12:44 info: Running /etc/ha.d/resource.d/Filesystem /dev/drbd1 /srv ext4 start",
        "Filesystem(Filesystem_/dev/drbd1)[99]:\t2018/02/28_03:12:44 ERROR: Setup problem: couldn't find command: fuser",
        "ResourceManager(default)[92]:\t2018/02/28_03:12:44 ERROR: Return code 5 from /etc/ha.d/resource.d/Filesystem",
        "ResourceManager(default)[92]:\t2018/02/28_03:12:45 CRIT: Giving up resources due to failure of Filesystem::/dev/drbd1::/srv::ext4",
    )
    assert found.title == "The file system /dev/drbd1 failed on node01: the program fuser is not installed there"
    assert "gave up the resources" in found.cause


FAULTY = "[TOTEM ] Marking ringid {} interface 192.0.2.{} FAULTY"
CANNOT_FORM = "[MAIN  ] Totem is unable to form a cluster because of an operating system or network fault."


@pytest.mark.parametrize("head", ["", "Jun 18 10:11:12 node01 corosync[2743]:   "])
def test_faulty_rings_say_more_than_that_no_cluster_can_be_formed(tmp_path, head):
    lines = [head + line for line in (FAULTY.format(1, 7), FAULTY.format(0, 6), CANNOT_FORM)]
    [found] = findings(tmp_path, *lines)
    assert found.title.endswith("cannot form a cluster: both rings are FAULTY, 192.0.2.7 and 192.0.2.6")
    assert [line.text for line in found.evidence] == lines


@pytest.mark.parametrize("last", ["[TOTEM ] Automatically recovered ring 1", FAULTY.format(1, 7)])
def test_one_ring_that_works_is_enough_for_a_cluster(tmp_path, last):
    lines = [FAULTY.format(1, 7), *([FAULTY.format(0, 6)] if "recovered" in last else []), last, CANNOT_FORM]
    assert findings(tmp_path, *lines)[0].symptom == "corosync-cannot-form"


def test_a_disk_of_sbd_is_named_also_where_only_the_process_that_watches_it_names_it(tmp_path):
    line = "Jun 18 10:11:12 node01 sbd[2110]: {}:    error: servant_md: mbox read failed in servant."
    found = problems(tmp_path, line.format("/dev/sdb1"), line.format("/dev/sdc1"))
    assert [finding.title for finding in found] == [
        "sbd on node01 cannot read its disk /dev/sdb1",
        "sbd on node01 cannot read its disk /dev/sdc1",
    ]


def test_a_crash_is_reported_with_the_failed_check_as_well_as_the_signal(tmp_path):
    [found] = problems(
        tmp_path,
        "Jun 18 10:11:12 node01 corosync[2743]: corosync: votequorum.c:2065: f: Assertion `sender_node != NULL' failed.",
        "Jun 18 10:11:12 node01 systemd[1]: corosync.service: Main process exited, code=killed, status=6/ABRT",
        "Jun 18 10:11:12 node01 systemd[1]: Failed to start Corosync Cluster Engine.",
    )
    assert found.symptom == "daemon-assertion"
    assert "sender_node != NULL" in found.title


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("Error: Username and/or password is incorrect", "pcs is not authenticated on a node, and cannot control it"),
        (
            "Error: beta: Username and/or password is incorrect",
            "pcs is not authenticated on beta, and cannot control it",
        ),
        ("Error: Unable to start corosync", "pcs could not start corosync on this node"),
        ("Error: Unable to communicate with beta", "pcs cannot connect to pcsd on beta"),
    ],
)
def test_what_pcs_prints_before_its_message_is_no_name_of_a_node(tmp_path, line, title):
    assert [finding.title for finding in problems(tmp_path, line)] == [title]


UNIT = """● {0}.service - Some Cluster Manager
   Loaded: loaded (/usr/lib/systemd/system/{0}.service; enabled; vendor preset: disabled)
   Active: {1} since Wed 2020-05-13 23:38:21 UTC; 25s ago
 Main PID: 1570 ({2})
"""


@pytest.mark.parametrize(
    ("unit", "state", "end", "symptom"),
    [
        ("pacemaker", "inactive (dead)", "code=exited, status=100", "service-pacemaker-fatal"),
        ("corosync", "failed (Result: exit-code)", "code=exited, status=8", "service-corosync-failed"),
        ("sbd", "failed (Result: exit-code)", "code=exited, status=1/FAILURE", "service-failed"),
        ("corosync", "failed (Result: signal)", "code=killed, signal=KILL", "service-killed"),
        ("pacemaker", "inactive (dead)", "code=exited, status=0/SUCCESS", None),
        ("pacemaker", "active (running)", "pacemakerd", None),
    ],
)
def test_the_status_of_a_service_shows_how_it_ended(tmp_path, unit, state, end, symptom):
    found = problems(tmp_path, UNIT.format(unit, state, end))
    assert [finding.symptom for finding in found] == ([symptom] if symptom else [])
    assert all(unit in finding.evidence[0].text or "Main PID" in finding.evidence[0].text for finding in found)


def test_the_log_below_the_status_of_a_service_does_not_hide_how_it_ended(tmp_path):
    stopped = "May 13 23:38:21 node01 pacemakerd[1570]:  notice: Shutting down Pacemaker"
    status = UNIT.format("pacemaker", "inactive (dead)", "code=exited, status=100")
    assert [finding.symptom for finding in findings(tmp_path, status, stopped)] == ["service-pacemaker-fatal"]
