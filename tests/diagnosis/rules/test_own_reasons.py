"""A finding follows the reason in a message, and the speaker who knows best."""

import pytest

from ha_report.results.step import lines_of
from tests.support.cluster_data import diagnosed

HEARTBEAT = "heartbeat: [39]: ERROR: "
AGENT = "orders(web)[7]: "
CONTROLLER = "pacemaker-controld[9]:  "
FAILED = CONTROLLER + "notice: Result of start operation for web on red: error"
RECORDED = "pengine[8]:  warning: Processing failed start of web on blue: unknown error"
NOT_CONNECTED = "pacemaker-remoted[5]: warning: Cannot proxy IPC connection from uid 0 gid 0 to crmd because not connected to cluster"


def findings(folder, *lines):
    log = "".join(f"2026-05-04T10:00:00.{number}00000+00:00 red {line}\n" for number, line in enumerate(lines))
    (folder / "messages").write_text(log)
    return [finding for finding in diagnosed(folder) if finding.rule != "missing-data"]


def words(finding):
    return " ".join([finding.title, finding.cause, *lines_of(finding.steps)])


@pytest.mark.parametrize(
    ("lines", "told", "ruled_out"),
    [
        ([HEARTBEAT + "Bad permissions on keyfile [/etc/ha.d/authkeys], 600 recommended."], "chmod 600", "Copy"),
        ([HEARTBEAT + "Auth Key [3] not found in keyfile [/etc/ha.d/authkeys]"], '"3 sha1', "600"),
        ([HEARTBEAT + "Invalid authnum [99] in /etc/ha.d/authkeys"], "Correct the lines", "Possible cause"),
        ([HEARTBEAT + "Dead time [2000] is too small compared to keeplive [2000]"], "Raise deadtime", "haresources"),
        ([HEARTBEAT + "glib: Unable to bind socket (Address already in use). Giving up.", HEARTBEAT + "make_io_childpair: cannot open bcast eth1"], "another process", "interface name"),
        ([HEARTBEAT + "glib: ucast: cannot resolve hostname", HEARTBEAT + "glib: ucast: interface [eth1] does not exist"], "/etc/hosts", "interface name"),
        (["corosync[4]:   [MAIN  ] Can't read file /etc/corosync/corosync.conf: Permission denied"], "Access was denied", "was lost"),
        (["corosync[4]:   [TOTEM ] bind token socket failed: Address already in use (98)"], "stop the process", "library"),
        (["pacemaker-remoted[5]: error: Could not create socket: Address family not supported by protocol", "pacemaker-remoted[5]: error: Failed to create TLS listener"], "not supported", "Enable only one"),
        (["ZFS(web)[7]: ERROR: cannot import 'tank': one or more devices is currently unavailable", FAILED], "found the pool", "name is wrong"),
    ],
)  # fmt: skip
def test_the_causes_that_a_message_rules_out_are_not_told(tmp_path, lines, told, ruled_out):
    errors = [finding for finding in findings(tmp_path, *lines) if finding.severity == "error"]
    assert len(errors) == 1
    assert told in words(errors[0])
    assert ruled_out not in words(errors[0])


@pytest.mark.parametrize(
    ("ending", "cause"),
    [
        ([FAILED + " (the licence covers two cores)"], "two cores"),
        ([AGENT + "ERROR: the licence key has expired", FAILED], "licence key"),
        ([FAILED + " (orders failed to start)"], "/srv/extra.conf"),
    ],
)
def test_a_warning_is_the_cause_only_if_the_agent_gives_no_other(tmp_path, ending, cause):
    title = findings(tmp_path, AGENT + "WARNING: /srv/extra.conf does not exist", *ending)[0].title
    assert cause in title
    assert ("extra.conf" in title) == ("extra.conf" in cause)


@pytest.mark.parametrize("level", ["error", "warning"])
def test_a_daemon_of_the_cluster_outranks_a_bystander(tmp_path, level):
    own = f"pacemaker-attrd[5]: {level}: Could not frobnicate the table"
    first = findings(tmp_path, own, "nightly[6]: ERROR: cannot open /srv/list: Permission denied")[0]
    assert "frobnicate" in first.title


def test_a_remote_node_without_its_connection_needs_no_step_once_the_cluster_has_connected(tmp_path):
    assert findings(tmp_path, NOT_CONNECTED)[0].steps
    first = findings(tmp_path, NOT_CONNECTED, "pacemaker-remoted[5]: notice: Remote client connection accepted")[0]
    assert "connected later" in first.cause
    assert not first.steps


@pytest.mark.parametrize(
    ("line", "is_lost"),
    [
        ("warning: rsc_op 4: web_start_0 on blue timed out", True),
        ("error: Node blue did not send start result (via controller) within 80000ms (action timeout plus cluster-delay)", True),
        ("notice: Node blue did not send start result (via controller) within 20000ms (ignoring because transition not in progress)", False),
        ("warning: rsc_op 4: db_start_0 on blue timed out", False),
        ("warning: rsc_op 4: web_start_0 on green timed out", False),
    ],
)  # fmt: skip
def test_a_lost_action_is_no_answer_of_the_agent(tmp_path, line, is_lost):
    first = next(each for each in findings(tmp_path, CONTROLLER + line, RECORDED) if each.resource == "web")
    assert ("no result reached" in first.title) == is_lost
    assert ("agent returned" in words(first)) != is_lost


@pytest.mark.parametrize("reason", ["", "Controller on blue did not return result in time"])
def test_a_status_alone_shows_a_lost_action(tmp_path, reason):
    (tmp_path / "status.txt").write_text(
        "Online: [ red blue ]\n\n web\t(ocf::heartbeat:apache):\tStopped\n\nFailed Resource Actions:\n"
        f"* web_start_0 on blue 'unknown error' (1): call=-1, status=Timed Out, exitreason='{reason}',\n"
        "    last-rc-change='Mon May  4 10:00:00 2026', queued=0ms, exec=0ms\n"
    )
    assert "no result reached" in diagnosed(tmp_path)[0].title


@pytest.mark.parametrize(
    ("line", "symptom"),
    [
        ("pacemaker-fenced[5]: crit: Aborting start-up because a fencer instance is already active", "pacemaker-already-running"),
        ("pacemakerd[5]: error: User hacluster not found for subdaemon pacemaker-based: No such user", "pacemaker-user-missing"),
        (CONTROLLER + "warning: Fencing failure resulted in unrunnable actions", "pacemaker-fencer-lost"),
        ("pacemaker-based[5]: error: Archived /a/cib.xml and /a/cib.xml.sig in /a/cib.auto.x after digest mismatch", "pacemaker-configuration-damaged"),
    ],
)  # fmt: skip
def test_the_wordings_of_pacemaker_3_are_known(tmp_path, line, symptom):
    assert findings(tmp_path, line)[0].symptom == symptom


@pytest.mark.parametrize(("reason", "is_alarm"), [("No such file or directory", False), ("Permission denied", True)])
def test_only_a_missing_cib_is_normal_at_the_first_start(tmp_path, reason, is_alarm):
    line = f"pacemaker-based[5]: warning: Continuing but NOT using CIB from /a/cib.xml (with digest /a/cib.xml.sig): {reason}"
    assert any(finding.severity != "notice" for finding in findings(tmp_path, line)) == is_alarm
