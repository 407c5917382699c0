"""Failures with their repeats folded, the lines of the agent that explain them, and the words for them."""

import pytest

from ha_report.cluster.model.core import Source
from ha_report.common.message_clarity import clarity, clearest_message, without_traceback
from ha_report.history.operations.agent_log import begin_of_run
from ha_report.history.operations.failure_wording import names_cause, reported_reason, return_code_text
from ha_report.history.operations.folded_failures import failures, failures_at, lines_of_agent, result_lines, sources_of
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.agent_lines import agent_message
from tests.reports.sample_data import FAILED_START, cluster_data
from tests.support.excerpts import agent, at, controller, line, output, result, row, start, status, stop

FAILED = result(100, "start", 1)
NO_RESULT = {"rc": None, "status": None, "rc_text": None}


def failure(agent=None, **changes):
    return Failure((FAILED_START._replace(**changes),), agent)


def messages(data):
    [failed] = failures(data)
    return [agent_message(event) for event in lines_of_agent(data, failed)]


@pytest.mark.parametrize(
    ("known", "text"),
    [
        ({}, "an unknown result"),
        ({"rc": 5}, "5 (not installed)"),
        ({"status": "Timed Out"}, "Timed Out"),
        ({"rc_text": "error"}, "error"),
    ],
)
def test_any_part_of_a_result_is_an_answer(known, text):
    failed = failure(**NO_RESULT | known)
    assert return_code_text(failed) == text


@pytest.mark.parametrize(
    ("agent", "resource", "is_device"),
    [
        ("stonith:fence_apc", "power", True),
        ("ocf:heartbeat:IPaddr2", "fence_ip", False),
        (None, "fence_red", False),
        (None, "ipmi_red", False),
    ],
)
def test_the_agent_makes_a_fence_device_and_the_name_does_not(agent, resource, is_device):
    assert failure(agent, resource=resource).is_fence_device is is_device


def test_a_remote_connection_is_known_by_its_agent_or_by_its_node():
    assert failure("ocf:pacemaker:remote").is_remote_connection
    assert Failure((FAILED_START,), None, of_remote_node=True).is_remote_connection
    assert not failure().is_remote_connection


def test_failures_are_in_order_of_time_and_a_long_pause_begins_a_new_one(read):
    log = read(FAILED, result(200, "start", 1), result(300, "start", 1, "db"), result(4000, "start", 1))
    assert [(failed.resource, failed.count) for failed in failures(log)] == [("web", 2), ("db", 1), ("web", 1)]
    assert [failed.count for failed in failures_at(log, "web", "red")] == [2, 1]
    assert failures_at(log, "web", "blue") == []


def test_an_action_that_was_pending_when_the_executor_ended_is_no_failure():
    dropped = FAILED_START._replace(exit_reason="Action was pending when executor connection was dropped")
    assert failures(cluster_data(failed_operations=[dropped])) == ()


def test_the_detail_log_of_the_node_itself_is_the_first_source():
    files = ["node01/crm_mon.txt", "node01/pacemaker.log", "node02/syslog", "node02/pacemaker.log"]
    failed = failure(sources=tuple(Source(file, 1) for file in files))
    assert [source.file for source in sources_of(failed)] == files[::-1]


def test_the_report_of_the_dc_proves_a_failure_better_than_the_output_of_the_agent(read):
    report = controller(100, "blue", "Action 7 (web_start_0) on red failed (target: 0 vs. rc: 1): Error")
    log = read(files={"red/messages": output(100, "ocf-exit-reason:no httpd"), "blue/messages": report})
    assert [proof.text for proof in result_lines(log, failures(log)[0])] == [report.rstrip()]


def test_a_run_began_with_the_last_execution_of_that_operation_for_that_resource_on_that_node(read):
    runs = [(0, "start", "web", "red"), (10, "start", "web", "red")]
    runs += [(20, "start", "db", "red"), (30, "stop", "web", "red"), (40, "start", "web", "blue")]
    lines = [
        line(second, node, "pacemaker-execd", f"info: executing - rsc:{resource} action:{operation} call_id:{second}")
        for second, operation, resource, node in runs
    ]
    log = read(*lines, FAILED)
    assert begin_of_run(log, log.failed_operations[0], at(100)) == at(10)


def test_a_message_in_two_logs_is_taken_from_the_detail_log(read):
    error = agent(99, "ERROR: no httpd")
    log = read(files={"red/messages": error, "red/pacemaker.log": error + FAILED})
    assert [event.file for event in lines_of_agent(log, failures(log)[0])] == ["red/pacemaker.log"]


@pytest.mark.parametrize("others", [0, 400])
def test_an_error_of_another_attempt_is_not_of_a_failure_however_long_the_text_is(read, others):
    rest = line(200, "red", "backup", "copied another file") * others
    assert messages(read(agent(0, "ERROR: no httpd"), agent(1, "ERROR: no table", "db"), FAILED, rest)) == []


def test_without_times_the_errors_above_the_result_explain_it(read):
    log = read(
        "apache(web)[8]: ERROR: no httpd\n",
        "pacemaker-controld[8]: notice: Result of start operation for web on red: 1 (unknown error)\n",
        "Does anybody know what that means?\n",
        "apache(web)[9]: ERROR: no pid file\n",
    )
    assert messages(log) == ["no httpd"]


def test_what_an_agent_prints_when_it_is_run_by_hand_has_its_exit_reason(read):
    log = read(
        "Operation start for web (ocf:heartbeat:apache) returned: 'unknown error' (1)\n",
        " >  stderr: + test -x /usr/sbin/httpd\n",
        " >  stderr: ocf-exit-reason:no httpd\n",
    )
    lines = lines_of_agent(log, failures(log)[0])
    assert [(event.kind, event.reason, event.line) for event in lines] == [("agent-error", "no httpd", 3)]


def test_printed_messages_lose_their_level_and_mere_progress_is_left_out(read):
    assert messages(read(output(99, "INFO: starting httpd"), output(99, "ERROR: no httpd"), FAILED)) == ["no httpd"]


def test_an_agent_is_not_guessed_from_the_name_of_a_resource(read):
    error = "azure-events[158]:\t2026/05/04_10:01:39 ERROR: no metadata\n"
    results = result(100, "start", 1, "health-azure-events"), result(100, "start", 0, "db")
    assert messages(read(error, *results)) == []


def test_an_error_of_another_agent_on_the_same_path_counts_only_if_the_agent_is_not_known(read):
    error = "May  4 10:01:39 red Filesystem[158]: ERROR: Couldn't mount filesystem /dev/sdb on /srv/www\n"
    lines = error, output(99, "cannot open /srv/www"), FAILED
    assert messages(read(*lines)) == ["Couldn't mount filesystem /dev/sdb on /srv/www", "cannot open /srv/www"]
    assert messages(read(*lines, files={"status.txt": status(row("web", "Stopped"))})) == ["cannot open /srv/www"]


@pytest.mark.parametrize(
    ("errors", "exit_reason", "reason"),
    [
        (["no listener"], "Port 80 is taken.", "Port 80 is taken"),
        (["no listener"], "Failed to start", "no listener"),
        (["no listener"], "[findif] failed", "no listener"),
        (["42", "no listener"], None, "no listener"),
        (["giving up", "Read-only file system"], None, "Read-only file system"),
    ],
)
def test_the_reason_is_the_exit_reason_unless_an_error_says_more(read, errors, exit_reason, reason):
    printed = [output(100, f"ocf-exit-reason:{exit_reason}")] if exit_reason else []
    log = read(*(agent(99, f"ERROR: {error}") for error in errors), *printed, FAILED)
    assert reported_reason(log, failures(log)[0]) == reason


def test_a_refusal_is_a_cause_but_giving_up_is_not():
    assert [names_cause(text) for text in ("Connection refused", "giving up")] == [True, False]


def test_only_a_traceback_is_cut_down_to_its_exception():
    assert without_traceback('Traceback (most recent call last): File "a", line 1 KeyError: 2') == "KeyError: 2"
    assert without_traceback("cannot log in: KeyError: 2") == "cannot log in: KeyError: 2"


def test_a_timeout_is_clearer_than_a_mere_failure():
    assert clearest_message(["start failed", "login timed out"]) == "login timed out"


@pytest.mark.parametrize(
    ("text", "points"), [("reading '/etc/fstab'", 0), ("start failed", 4), ("login timed out", 8), ("no such file", 12)]
)
def test_clarity_grows_with_what_a_message_says_of_the_cause(text, points):
    assert clarity(text) == points


def reported(data):
    return [(failed.resource, failed.node, failed.first.operation, failed.count) for failed in failures(data)]


def exited(second, operation="start", rc=1):
    return line(second, "red", "pacemaker-execd", f"notice: web_{operation}_0[151] exited with status {rc}")


def fail_count(value):
    return line(0, "blue", "pacemaker-attrd", f"notice: Setting fail-count-web#start_0[red]: 1 -> {value}")


ERROR = agent(10, "ERROR: no httpd")
BEGUN = controller(5, "red", "Initiating start operation web_start_0 locally on red | action 9")


@pytest.mark.parametrize(
    ("lines", "found"),
    [
        pytest.param([ERROR], [("web", "red", "", 1)], id="an error"),
        pytest.param([ERROR, agent(20, "ERROR: no port")], [("web", "red", "", 1)], id="two errors of a run"),
        pytest.param([ERROR, agent(200, "ERROR: no httpd")], [("web", "red", "", 2)], id="two runs"),
        pytest.param(
            [ERROR, agent(11, "ERROR: no table", "db")],
            [("web", "red", "", 1), ("db", "red", "", 1)],
            id="two resources",
        ),
        pytest.param([ERROR, exited(11)], [("web", "red", "start", 1)], id="an error and the end of its run"),
        pytest.param(
            [ERROR, exited(200)], [("web", "red", "", 1), ("web", "red", "start", 1)], id="the end of a later run"
        ),
        pytest.param(
            [agent(10, "ERROR: no table", "db"), exited(11)],
            [("db", "red", "", 1), ("web", "red", "start", 1)],
            id="the end of another resource",
        ),
        pytest.param([exited(10, "monitor", 7)], [], id="a probe"),
        pytest.param([fail_count("2")], [("web", "red", "start", 1)], id="a raised fail count"),
        pytest.param([fail_count("(null)")], [], id="a deleted fail count"),
        pytest.param([start(0, "db"), ERROR], [], id="a log that has results"),
        pytest.param([start(0, "db", "blue"), ERROR], [("web", "red", "", 1)], id="results of another node"),
        pytest.param([BEGUN, ERROR], [("web", "red", "", 1)], id="a log that ends before the result"),
        pytest.param([BEGUN, ERROR, start(12)], [], id="a start that worked all the same"),
    ],
)
def test_without_a_result_the_words_of_an_agent_or_a_fail_count_report_a_failure(read, lines, found):
    assert reported(read(*lines)) == found


def test_a_failure_without_a_result_has_the_exit_status_of_its_agent(read):
    assert [failed.rc for failed in failures(read(output(10, "no httpd"), exited(10, rc=5)))] == [5]


def test_an_error_that_names_no_node_is_of_the_run_that_ended_beside_it(read):
    log = read(
        "apache(web)[8]: ERROR: no httpd\n", "pacemaker-execd[8]: notice: web_start_0[151] exited with status 1\n"
    )
    assert reported(log) == [("web", None, "start", 1)]


@pytest.mark.parametrize(
    ("between", "counts"),
    [
        pytest.param([start(110, node="blue"), stop(199, node="blue")], [1, 2], id="it ran well on another node"),
        pytest.param([start(190, node="blue"), stop(199, node="blue")], [3], id="it ran there only briefly"),
        pytest.param([], [3], id="each run failed"),
    ],
)
def test_a_good_run_ends_a_restart_loop(read, between, counts):
    loop = [start(200), result(280, "monitor", 7), stop(281), start(282), result(290, "monitor", 7)]
    data = read(start(0), result(100, "monitor", 7), stop(101), *between, *loop)
    assert [failed.count for failed in failures(data)] == counts


@pytest.mark.parametrize(
    ("words", "is_device"),
    [
        ("info: power stonith resource started", True),
        ("info: sending fencing op RESET for blue to power (external/ipmi) (pid=593)", True),
        ("info: other stonith resource started", False),
    ],
)
def test_the_fencer_of_pacemaker_1_0_names_its_devices(read, words, is_device):
    (failed,) = failures(read(line(0, "red", "stonithd", words), result(100, "monitor", 1, "power")))
    assert failed.is_fence_device is is_device
