"""Another program's line reaches the first screen only with a tie to the failure, and if it is not an everyday line."""

import pytest

from ha_report.history.changes.all_changes import changes_of
from tests.support.all_cases import Diagnosed
from tests.support.outputs import full_screen, screen
from tests.support.timed_logs import failed, line, logs, started

IDLE_ERROR = "pricefeed[7]: error: the ledger is jammed"


def screens(folder, rows, result):
    with logs(folder, {"node01/syslog": sorted([*rows, *started(3000, result=result)])}) as data:
        case = Diagnosed(folder, data)
        return screen(case), full_screen(case)


@pytest.mark.parametrize(
    ("text", "result", "is_shown"),
    [
        (IDLE_ERROR, "error", False),
        (IDLE_ERROR, "Timed Out", True),
        ("pricefeed[7]: error: the ledger of shop is jammed", "error", True),
        ("kernel: tape0: error: the drive is jammed", "error", True),
    ],
    ids=["only its time", "within a wait", "names the service", "from the kernel"],
)
def test_a_line_without_a_tie_is_left_to_the_full_report(tmp_path, text, result, is_shown):
    first, whole = screens(tmp_path, [line(3001, text)], result)
    assert ("jammed" in first) is is_shown
    assert "jammed" in whole


def test_a_line_that_goes_on_after_the_recovery_is_no_clue_to_a_wait(tmp_path):
    rows = [*started(3100), *(line(second, IDLE_ERROR) for second in (3001, 3400, 3700))]
    assert "jammed" not in screens(tmp_path, rows, "Timed Out")[0]


@pytest.mark.parametrize(("other_runs", "is_blamed"), [((), True), ((757, 817, 877, 937, 1057), False)])
def test_a_job_is_not_blamed_if_the_service_usually_survives_it(tmp_path, other_runs, is_blamed):
    rows = [line(second, "CRON[8]: (root) CMD (/usr/local/sbin/converge)") for second in (997, 1117, *other_runs)]
    rows += [*started(0), failed(1000), *started(1001), failed(1120), *started(1121)]
    with logs(tmp_path, {"node01/syslog": sorted(rows)}) as data:
        assert ("converge" in Diagnosed(tmp_path, data).report.headline.sentence) is is_blamed


@pytest.mark.parametrize(
    ("command", "seconds", "is_change"),
    [
        ("/opt/agent/poll_raid", (600, 660, 720, 780), False),
        ("/opt/agent/poll_raid", (600, 620, 900, 2000), True),
        ("/usr/bin/pkill shop", (600, 660, 720, 780), True),
    ],
    ids=["a poll", "irregular", "an intervention"],
)
def test_a_monitoring_agent_changes_nothing(tmp_path, command, seconds, is_change):
    rows = [line(second, f"sudo[50]:   nagios : PWD=/ ; USER=root ; COMMAND={command}") for second in seconds]
    with logs(tmp_path, {"node01/syslog": [*started(0), *rows, *started(3000, result="error")]}) as data:
        assert any(change.user == "nagios" for change in changes_of(data)) is is_change


@pytest.mark.parametrize(("earlier_runs", "is_shown"), [((), True), (range(61, 3000, 60), False)])
def test_a_job_during_a_timeout_is_an_event_unless_it_runs_all_the_time(tmp_path, earlier_runs, is_shown):
    rows = [line(second, "CRON[8]: (root) CMD (/usr/local/sbin/archive)") for second in (*earlier_runs, 3001)]
    first, _ = screens(tmp_path, rows, "Timed Out")
    assert ("archive" in first) is is_shown
