"""A report gives no false all-clear, claims no more than its lines say, and prints steps that fit the cluster."""

import pytest
from click.testing import CliRunner

from benchmarks.field.cases import INCLUDED
from ha_report.cluster.config.durations import parse_duration_ms
from ha_report.commands.main import main
from tests.support.excerpts import (
    agent,
    cib,
    corosync,
    fenced,
    line,
    lost,
    output,
    result,
    row,
    scheduler,
    stack_started,
    start,
    status,
)

WEB = row("web", "Started red")
CONTAINER = "shop-podman-0"


@pytest.fixture
def show(tmp_path):
    """Return a function that gives what `show` prints for some files, on one line."""

    def run(files, *options):
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)
        ran = CliRunner().invoke(main, ["show", str(tmp_path), *options], catch_exceptions=False)
        return " ".join(ran.output.split())

    return run


def timed_out(resource, ran_ms):
    return (
        f"\nFailed Resource Actions:\n* {resource}_start_0 on red 'unknown error' (1): call=4, status=Timed Out,"
        f" exitreason='', last-rc-change='Mon May  4 10:50:00 2026', queued=0ms, exec={ran_ms}ms\n"
    )


def slow_start(resource, seconds):
    """Return a log with a good start that took long, without which no longer timeout is advised."""
    ended = f"notice: {resource} start (call 2, PID 8) exited with status 0 (execution time {seconds}.000s)"
    return {"messages": line(1, "red", "pacemaker-execd", ended)}


def test_a_status_that_lost_its_tabs_keeps_its_resources(show):
    assert "Down now: mail" in show({"status": status(WEB, row("mail", "Stopped")).replace("\t", "")})


@pytest.mark.parametrize("unreadable", [" mail <removed> Stopped\n", "  * mail ???\n"])
def test_an_unreadable_resource_forbids_an_all_clear(show, unreadable):
    text = show({"status": status(WEB, unreadable)}, "--format", "nagios")
    assert text.startswith("CLUSTER UNKNOWN")
    assert "could not be read" in text
    assert "1 of 1 resources" not in text


def test_a_remark_below_the_resources_is_no_resource(show):
    assert "Nothing is down" in show({"status": status(WEB, "\nDoes this look right?\n")})


@pytest.mark.parametrize(("end", "state"), [(3600, "WARNING - Still reporting errors: sbd on red"), (3200, "OK")])
def test_the_error_of_a_daemon_is_a_warning_while_it_is_repeated(show, end, state):
    log = "".join(line(at, "red", "sbd", "error: Opening device /dev/vdc failed.") for at in range(3000, end, 20))
    assert show({"messages": log, "status": status(WEB)}, "--format", "nagios").startswith(f"CLUSTER {state}")


def test_the_progress_of_a_fence_agent_is_not_its_error(show):
    said = ("Opening session 1", "Could not talk to the rack")
    text = show(
        {
            "messages": "".join(
                line(0, "red", "pacemaker-fenced", f"warning: fence_rack[7] stderr: [ {words} ]") for words in said
            )
        }
    )
    assert "error on red: Could not talk to the rack" in text
    assert "Opening session" not in text


@pytest.mark.parametrize(("used", "cause"), [("91.00", "SHOP is not open"), ("100.00", "archived logs is full")])
def test_a_warning_of_oracle_is_the_cause_only_if_no_space_is_left(show, used, cause):
    log = agent(1, f"INFO: ORA-19815: WARNING: db_recovery_file_dest_size of 9 bytes is {used}% used", program="oracle")
    log += agent(1, "ERROR: oracle SHOP can not be opened: ORA-01113: file 2 needs media recovery", program="oracle")
    text = show({"messages": log + result(2, "start", 1)})
    assert cause in text.partition(" said ")[0]
    assert ("archived logs is full" in text) == (used == "100.00")
    assert used == "100.00" or "ORA-01113" in text


def test_the_step_asks_the_listener_that_failed(show):
    log = agent(1, "ERROR: L_SHOP status failed: TNS-12541", program="oralsnr") + result(2, "monitor", 1)
    assert """'lsnrctl status "$0"' L_SHOP""" in show({"messages": log})


@pytest.mark.parametrize(("second", "is_reported"), [(5, False), (30, True)])
@pytest.mark.parametrize(
    "cure",
    [
        {"properties": {"stonith-enabled": "false"}},
        {"resources": '<primitive id="plug" class="stonith" type="fence_apc"/>'},
    ],
)
def test_a_complaint_about_missing_fence_devices_ends_with_its_cure(show, cure, second, is_reported):
    complaint = "error: Resource start-up disabled since no STONITH resources have been defined"
    files = {
        "messages": line(second, "red", "pacemaker-schedulerd", complaint),
        "pe-input-1": cib(0),
        "pe-input-2": cib(10, **cure).replace(' epoch="1"', ' epoch="2"'),
    }
    assert ("start-up disabled" in show(files)) is is_reported


def test_a_failed_check_before_saving_the_cib_is_not_a_failed_load(show):
    said = (
        "Digest comparison failed: expected 1a, calculated 2b",
        "/cib/cib.xml was manually modified while the cluster was active!",
    )
    text = show({"messages": "".join(line(0, "red", "pacemaker-based", f"error: {words}") for words in said)})
    assert "red could not save" in text
    assert "start-up" not in text


@pytest.mark.parametrize("has_crashed", [False, True])
def test_a_node_that_sent_its_leave_message_did_not_crash(show, has_crashed):
    log = stack_started(0, "red") + corosync(300, "red", "[TOTEM ] A new membership (1.9) was formed. Members left: 2")
    if has_crashed:
        log += corosync(300, "red", "[TOTEM ] Failed to receive the leave message. failed: 2")
    log += lost(300, "blue") + scheduler(300, "Cluster node blue will be fenced: peer is no longer part of the cluster")
    own = start(9, node="blue") + line(340, "blue", "kernel", "Linux version 6.1.0 (root@host) #1 SMP")
    assert ("blue crashed" in show({"red/messages": log + fenced(303, "blue"), "blue/messages": own})) is has_crashed


@pytest.mark.parametrize(("stopped_id", "may_have_crashed"), [(2, False), (3, True)])
def test_a_node_whose_corosync_announced_its_stop_did_not_crash(show, stopped_id, may_have_crashed):
    log = line(298, "red", "pacemaker-attrd", "notice: Node blue state is now lost")
    log += corosync(300, "red", f"[CFG   ] Node {stopped_id} was shut down by sysadmin")
    log += corosync(300, "red", "[TOTEM ] A new membership (1.9) was formed. Members left: 2")
    log += lost(300, "blue") + scheduler(301, "Cluster node blue will be fenced: peer process is no longer available")
    text = show({"red/messages": log + fenced(303, "blue"), "cib.txt": "node 1: red\nnode 2: blue\nnode 3: green\n"})
    assert ("crashed, froze" in text) is may_have_crashed
    assert ("corosync was stopped" in text) is not may_have_crashed


@pytest.mark.parametrize(("ran_ms", "seconds"), [(30_002, 30), (300_004, 300), (298_100, 300), (0, 300)])
def test_a_timeout_is_the_one_that_the_operation_ran_into(show, ran_ms, seconds):
    configuration = "node 1: red\nprimitive web ocf:heartbeat:apache op start interval=0 timeout=300s\n"
    text = show(
        {
            "cib.txt": configuration,
            "status": status(row("web", "Stopped"), timed_out("web", ran_ms)),
            **slow_start("web", 280),
        }
    )
    assert f"timed out after {seconds} s" in text
    assert ("raise its timeout" in text) is (seconds == 300)


def test_a_duration_needs_its_t_only_for_minutes():
    seconds = {"P10S": 10, "PT10S": 10, "P1H": 3600, "PT1M": 60, "P1M": 2_592_000, "P1W": 604_800, "2 min": 120}
    assert {text: parse_duration_ms(text) / 1000 for text in seconds} == seconds
    assert {parse_duration_ms(text) for text in ("P", "PT", "P10", "soon")} == {None}


@pytest.mark.parametrize("heading", ["Container bundle: shop [shop:1]\n", ""])
def test_the_container_of_a_bundle_gets_more_time_through_the_defaults(show, heading):
    text = show(
        {
            "status": status(heading, row(CONTAINER, "Stopped", "ocf::heartbeat:podman"), timed_out(CONTAINER, 20_001)),
            **slow_start(CONTAINER, 18),
        },
        "--all",
    )
    assert ("op_defaults" in text) is bool(heading)
    assert (f"resource update {CONTAINER}" in text) is not bool(heading)


def test_a_parameter_of_a_container_is_changed_in_its_bundle(show):
    log = agent(1, "ERROR: monitor cmd failed (rc=127)", CONTAINER, program="podman") + result(2, "start", 1, CONTAINER)
    text = show({"messages": log}, "--all")
    assert "crm configure edit shop " in text
    assert f"resource update {CONTAINER}" not in text


def test_a_container_that_was_gone_and_restarted_is_explained(show):
    reason = "monitor cmd failed (rc=125), output: Error: no such container"
    log = agent(1, f"ERROR: {reason}", CONTAINER, program="podman")
    log += output(1, f"ocf-exit-reason:{reason}", CONTAINER, "monitor").replace("monitor_0", "monitor_30000")
    assert "its container no longer existed" in show({"messages": log + start(4, CONTAINER)})


def test_an_errno_is_not_the_name_of_what_is_missing(show):
    said = (
        "ERROR: nginx: syntax is ok nginx: [emerg] bind() to unix:/run/a/b.sock failed (2: No such file or directory)"
    )
    log = agent(1, said, program="nginx") + result(2, "start", 1).replace("1 (unknown error)", "5 (not installed)")
    assert "/run/a/b.sock" in show({"messages": log}).partition("“")[0]


def test_the_noise_of_a_good_start_does_not_explain_a_failed_monitor(show):
    log = agent(0, "INFO: Starting", program="nginx")
    log += output(1, "ls: cannot access '/etc/web/*.conf': No such file or directory") + start(1)
    text = show({"messages": log + result(9, "monitor", 7)}, "--brief")
    assert "no longer running" in text
    assert "/etc/web" not in text


def test_a_sentence_names_the_file_that_the_node_has(show):
    said = "ERROR: Unable to retrieve wsrep_cluster_status, verify check_user 'probe' has permissions to view status"
    files = {
        "red/messages": agent(1, said, program="galera") + result(2, "monitor", 1),
        "red/paths.txt": "# ha-report: paths\n-rw-------\tuid=0(root)\tgid=0(root)\t1700000000\t1700000000\t-\t-\t/etc/default/clustercheck\n",
    }
    assert "values in /etc/default/clustercheck" in show(files)


def test_a_command_does_not_guess_the_file_of_the_galera_agent(show):
    said = (
        "ERROR: ERROR 4151 (HY000): Access denied, this account is locked",
        "ERROR: Unable to retrieve wsrep_cluster_status, verify check_user 'probe' has permissions to view status",
    )
    log = "".join(agent(1, line, program="galera") for line in said) + result(2, "monitor", 1)
    text = show({"red/messages": log}, "--all")
    assert "FILE is /etc/sysconfig/clustercheck if that exists, or else /etc/default/clustercheck" in text
    assert "MYSQL_USERNAME=root' <FILE>" in text


@pytest.mark.parametrize(("parameters", "directory"), [("", "/var/db/sql"), ("params datadir=/srv/sql", "/srv/sql")])
def test_a_step_names_the_directory_that_the_installed_agent_uses(show, parameters, directory):
    said = "ERROR: Unable to detect last known write sequence number"
    files = {
        "red/messages": agent(1, said, program="galera") + result(2, "start", 1),
        "red/crm.txt": f"primitive web ocf:heartbeat:galera {parameters}\n",
        "red/agents.txt": "# ha-report: agents\nocf:heartbeat:galera installed\n"
        '<parameter name="datadir">\n<content default="/var/db/sql">\n</resource-agent>\n',
    }
    assert f"cat {directory}/grastate.dat" in show(files, "--all")


def test_an_expected_output_stands_before_its_own_command(show):
    log = agent(1, "ERROR: Setup problem: couldn't find command: fuser", program="Filesystem") + result(2, "start", 1)
    assert "print a path [on red, reads only] $ command -v fuser" in show({"messages": log}, "--all")


def test_words_of_the_cib_are_not_quoted_from_the_status():
    case = INCLUDED / "faults/quotation-not-in-cited-line/in"
    text = " ".join(CliRunner().invoke(main, ["show", str(case)]).output.split())
    assert "AUTOMATED_REGISTER" in text
    assert 'operation="start"' not in text
