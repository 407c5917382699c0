"""The reason of a failure is quoted from what the programs said, also from a program that no row knows."""

import pytest

from ha_report.logs.lines.message_form import clause_of
from ha_report.results.claim import Basis
from tests.support.cluster_data import diagnosed

REASON = "FATAL: seal of ledger.7 is from epoch 3, wanted 5"
NOISE = "ERROR: cannot load plugin /opt/tally/fax.so: No such file or directory"
MORE_TIME = "raise its timeout"
TIMED_OUT = "Timed Out after 90s"
EARLIER = "2026-11-23T00:00:00+09:00 node01 CRON[3]: session opened\n" * 500  # a short text counts as chosen lines


def start(result, *lines, node="node01", hour=2):
    """Return the log of a start that takes 90 s; each of `lines` is the second in which it is written, and its text."""
    request = f"Requesting local execution of start operation for books on {node}"
    keys = "" if result == TIMED_OUT else " | transition 1:2:0:6dffc06f"  # without them, the timeout gives the begin
    rows = [
        (0, f"pacemaker-controld[94]:  notice: {request}{keys}"),
        *lines,
        (90, f"pacemaker-controld[94]:  notice: Result of start operation for books on {node}: {result}"),
    ]
    return "".join(f"2026-11-23T{hour:02}:{at // 60:02}:{at % 60:02}+09:00 {node} {text}\n" for at, text in rows)


def first_finding(folder, log, **files):
    files = {
        "messages": EARLIER + log,
        "crm_configure": "node 1: node01\nprimitive books ocf:shop:tally params dir=/srv/books\n",
        **files,
    }
    (folder / "node01").mkdir()
    for name, text in files.items():
        (folder / "node01" / (name if name == "messages" else f"{name}.txt")).write_text(text)
    return diagnosed(folder)[0]


@pytest.mark.parametrize("result", ["error", TIMED_OUT])
def test_the_first_grave_line_of_an_unknown_program_is_quoted_as_a_lead(result, tmp_path):
    said = ("WARNING: the cache must be larger", "0 keys expired", REASON, "FATAL: cannot serve: the ledger is closed")
    finding = first_finding(tmp_path, start(result, *((1, f"tallyd[7]: {text}") for text in said)))
    assert finding.title.endswith("tallyd logged: seal of ledger.7 is from epoch 3, wanted 5")
    assert finding.basis is Basis.QUOTED
    assert finding.confidence != "certain"
    assert any(REASON in line.text for line in finding.evidence)


def test_the_own_log_of_a_service_is_read_in_the_zone_of_its_node(tmp_path):
    own = f"==> /var/log/tally/main.log\n2026-11-22 02:00:01 {NOISE}\n2026-11-23 02:00:01 {REASON}\n"
    assert "main.log says: seal of" in first_finding(tmp_path, start(TIMED_OUT), service_logs=own).title


@pytest.mark.parametrize("node", ["node01", "node02"])
def test_an_error_of_a_good_start_is_no_lead(node, tmp_path):
    good = start("ok", (1, f"tallyd[6]: {NOISE}"), node=node, hour=1)
    finding = first_finding(tmp_path, good + start("error", (1, f"tallyd[7]: {NOISE}"), (2, f"tallyd[7]: {REASON}")))
    assert "epoch 3" in finding.title
    assert "fax.so" not in finding.title + finding.cause


def test_an_error_that_the_program_survived_gives_way(tmp_path):
    said = (NOISE, "recovery done", REASON)
    assert "epoch 3" in first_finding(tmp_path, start("error", *((1, f"tallyd[7]: {text}") for text in said))).title


@pytest.mark.parametrize("writer", ["sshd[5]", "Filesystem(disk)[5]", "backup[5]"])
def test_the_error_of_another_program_does_not_explain_a_timeout(writer, tmp_path):
    finding = first_finding(tmp_path, start(TIMED_OUT, (1, f"{writer}: {REASON}")))
    assert "epoch 3" not in finding.title
    assert finding.claim.lacks_cause


@pytest.mark.parametrize("goes_on", [False, True])
def test_load_and_more_time_are_named_only_if_the_service_did_not_give_up(goes_on, tmp_path):
    lines = [(1, f"tallyd[7]: {NOISE}"), (9, "pacemaker-controld[94]:  notice: High CPU load detected: 9.100000")]
    lines += [(80, "tallyd[7]: replayed 60 %")] if goes_on else []
    finding = first_finding(tmp_path, start(TIMED_OUT, *lines))
    assert ("CPU load of 9.1" in finding.cause) is goes_on
    assert any(MORE_TIME in step for step in finding.remedy) is goes_on
    assert ("replayed 60 %" in finding.cause) is goes_on


def test_a_general_text_comes_with_its_sentence_and_the_full_disk(tmp_path):
    said = (89, 'tally(books)[7]: ERROR: cannot create "lock": No space left on device')
    disks = "Filesystem Inodes IUsed IFree IUse% Mounted on\n/dev/sdb 600 600 0 100% /srv\n/dev/sdc 9 9 0 100% /media\n"
    finding = first_finding(tmp_path, start("error", said), disks=disks)
    assert 'cannot create "lock"' in finding.cause
    assert finding.title.endswith("/srv has no inodes left")
    assert "/media" not in finding.cause


def test_the_reason_of_the_agent_is_quoted_beside_a_row_that_leaves_the_cause_open(tmp_path):
    said = (
        "psql: error: connection to server failed: fe_sendauth: no password supplied",
        (
            "Connection error (connection to the server went bad and the session was not interactive) occurred while"
            " executing the psql command."
        ),
    )
    log = start(TIMED_OUT, *((80, f"pgsql(books)[7]: WARNING: {text}") for text in said))
    finding = first_finding(tmp_path, log, crm_configure="node 1: node01\nprimitive books ocf:heartbeat:pgsql\n")
    assert finding.symptom
    assert "no password supplied" in finding.cause
    assert not any(MORE_TIME in step for step in finding.remedy)


@pytest.mark.parametrize("is_excerpt", [True, False])
def test_no_crash_is_searched_for_if_systemd_stopped_the_service(tmp_path, is_excerpt):
    result = "pacemaker-controld[94]:  notice: Result of monitor operation for books on node01: not running"
    log = "".join(f"2026-11-23T02:00:00+09:00 node01 {text}\n" for text in ("systemd[1]: Stopping Tally...", result))
    files = {"messages": "", "excerpt": log} if is_excerpt else {}
    remedy = " ".join(first_finding(tmp_path, log, **files).remedy)
    assert ("who stopped books" in remedy) is is_excerpt  # a whole log has been searched already
    assert "segfault" not in remedy


def test_output_that_continues_on_the_next_line_is_joined(tmp_path):
    said = ("tally: cannot open /srv/books/seal:", "wrong magic 7f45")
    lines = [(89, f"pacemaker-execd[90]:  notice: books_start_0[7] error output [ {text} ]") for text in said]
    finding = first_finding(tmp_path, start("error", *lines))
    assert "/srv/books/seal: wrong magic 7f45" in finding.title + finding.cause


@pytest.mark.parametrize("lasts", [False, True])
def test_an_error_that_accompanies_the_problem_of_a_daemon_is_quoted(lasts, tmp_path):
    sbd, other = "sbd[9]: WARN: Opening device /dev/sdb failed.", "pathd[4]: cannot reach shelf 2: link refused"
    rows = [(0, other), (0, sbd), *([(5, other)] if lasts else []), (5, sbd)]
    log = "".join(f"2026-11-23T02:0{minute}:00+09:00 node01 {text}\n" for minute, text in rows)
    assert ("pathd logged: cannot reach shelf 2" in first_finding(tmp_path, log).cause) is lasts


@pytest.mark.parametrize(
    "head",
    [
        "[Mon Nov 23 02:00:01.952406 2026] [ssl:emerg] [pid 7:tid 7] ",
        "[3-1] 2026-11-23 02:00:01.326 UTC [455] FATAL:  ",
        "70:M 23 Nov 2026 02:00:01.897 # ",
        "the syntax is ok 2026/11/23 02:00:01 [emerg] 63#63: ",
    ],
)
def test_a_clause_is_quoted_without_its_header(head):
    assert clause_of(f"{head}cannot open /srv/a at 10:00:00 today.") == "cannot open /srv/a at 10:00:00 today"


def died(*lines):
    """Return the log of a start that works, and of a monitor that finds the service gone ten seconds later."""
    monitor = "Result of monitor operation for books on node01: not running | call=9 key=books_monitor_10000 rc=7"
    rows = (*lines, (40, f"pacemaker-controld[94]:  notice: {monitor}"))
    return start("ok") + "".join(f"2026-11-23T02:01:{at}+09:00 node01 {text}\n" for at, text in rows)


def test_what_a_start_printed_explains_why_the_next_monitor_finds_nothing(tmp_path):
    printed = 30, f"pacemaker-execd[9]:  notice: books_start_0[70] error output [ {REASON} ]"
    assert "epoch 3" in first_finding(tmp_path, died(printed)).title


def test_a_service_that_was_asked_to_stop_did_not_die_of_its_earlier_errors(tmp_path):
    finding = first_finding(tmp_path, died((32, f"tallyd[7]: {REASON}"), (35, "tallyd[7]: received SIGTERM, leaving")))
    assert finding.title.endswith("stopped from outside the cluster")
    assert "epoch 3" not in finding.cause


def test_no_longer_timeout_is_advised_for_a_service_that_came_to_a_halt(tmp_path):
    finding = first_finding(tmp_path, start(TIMED_OUT, (1, "tallyd[7]: opening the ledger")))
    assert not any(MORE_TIME in step for step in finding.remedy)


@pytest.mark.parametrize(("command", "is_stop"), [("systemctl stop tally", True), ("systemctl stop cups", False)])
def test_a_command_that_stops_the_service_explains_its_end_and_a_bad_request_does_not(tmp_path, command, is_stop):
    request = 32, 'tallyd[7]: ERROR: open() "/srv/x" failed (2: No such file or directory), client: 192.0.2.9'
    sudo = 35, f"sudo: oncall : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}"
    finding = first_finding(tmp_path, died(request, sudo))
    assert finding.title.endswith("stopped from outside the cluster") is is_stop
    assert "/srv/x" not in finding.cause


def test_a_banner_is_quoted_with_the_lines_below_it(tmp_path):
    said = ("*** FATAL ERROR IN SETTINGS ***", ">>> colr red")
    printed = ((89, f"pacemaker-execd[9]:  notice: books_start_0[70] error output [ {text} ]") for text in said)
    assert "colr red" in first_finding(tmp_path, start("error", *printed)).title


def test_a_folder_that_is_named_after_the_service_does_not_make_each_file_its_log(tmp_path):
    (folder := tmp_path / "haproxy-outage").mkdir()
    log = start("error", (89, "backup[5]: the tape failed to rewind"))
    first_finding(folder, log, crm_configure="node 1: node01\nprimitive books lsb:haproxy\n")
    assert "messages says" not in diagnosed(tmp_path)[0].title


def test_no_step_asks_to_search_a_log_that_was_read(tmp_path):
    assert not any("grep" in step for step in first_finding(tmp_path, start("error")).remedy)
