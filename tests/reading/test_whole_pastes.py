"""Everything in a paste counts, in whatever order it was put together."""

import pytest
from click.testing import CliRunner

from ha_report.cluster.config.lookups import configurations
from ha_report.commands.show import show
from ha_report.common.times import instant
from ha_report.diagnosis.engine import findings_of
from tests.reading.sources import read, write

RESULT = "May  4 10:00:00 red pacemaker-controld[9]: error: Result of start operation for web on red: "


def status(time, role):
    return f"Last updated: Mon May  4 {time} 2020\nCurrent DC: red\n\nOnline: [ red ]\n\n web (ocf::heartbeat:nginx): {role}\n\n"


def pasted(folder, text):
    return read(write(folder, {"paste.txt": text}))[0]


def test_the_newest_status_counts_though_it_stands_first(tmp_path):
    data = pasted(tmp_path, status("11:00:00", "Stopped") + status("10:00:00", "Started red"))
    assert [row.role for row in data.resources] == ["Stopped"]


@pytest.mark.parametrize("time", ["...", "<date>", "4. Mai 10:00"])
def test_a_failure_is_kept_without_a_readable_time(tmp_path, time):
    entry = f"Failed Resource Actions:\n  * web start on red returned 'error' (no socket at /run/web) at {time}\n"
    assert [row.exit_reason for row in pasted(tmp_path, entry).failed_operations] == ["no socket at /run/web"]


def test_a_date_among_the_lines_gives_them_its_year(tmp_path):
    data = pasted(tmp_path, f"# date\nTue May  5 09:00:00 UTC 2020\n{RESULT}error\n")
    assert instant(data.event_rows[0].time_us).year == 2020


def test_the_status_of_drbd_counts_below_a_log(tmp_path):
    text = f"{RESULT}ok\nr0 role:Primary\n  disk:UpToDate quorum:no\n  blue connection:Connecting\n"
    assert "drbd-no-quorum" in [finding.rule for finding in findings_of(pasted(tmp_path, text))]


@pytest.mark.parametrize(
    ("ending", "expected"),
    [
        ("(nginx: No such file or directory)", "Not installed"),
        ("(gone) | graph action confirmed; call=4 key=web_start_0", "Not installed"),
        ("(no binary) | graph action confirmed; call=4 key=web_start_0 rc=5", "complete"),
    ],
)
def test_a_missing_agent_is_distinguished_from_a_missing_dependency(tmp_path, ending, expected):
    (failed,) = pasted(tmp_path, f"{RESULT}Not installed {ending}\n").failed_operations
    assert (failed.status, failed.rc) == (expected, 5)


def test_a_cib_comes_before_the_text_of_pcs(tmp_path):
    cib = '<cib epoch="1"><configuration><resources><primitive id="web" class="lsb" type="web"/></resources></configuration></cib>'
    data = read(write(tmp_path, {"cib.xml": cib, "pcs.txt": "Cluster Name: one\nCorosync Nodes:\n red\n"}))[0]
    assert next(configurations(data)).source_format == "cib"


def test_a_failure_on_a_remote_node_is_not_also_one_of_the_node_with_its_connection(tmp_path):
    controller = "May  4 10:00:00 red pacemaker-controld[9]: notice:"
    text = (
        f"{controller} Result of start operation for web on far: error\n"
        f"{controller} Transition 9 action 11 (web_start_0 on red): expected 'ok' but got 'error'\n"
    )
    assert [row.node for row in pasted(tmp_path, text).failed_operations] == ["far"]


def shown(folder, files):
    return " ".join(CliRunner().invoke(show, ["--timezone", "UTC", str(write(folder, files))]).output.split())


@pytest.mark.parametrize(
    ("line", "time"), [("May  4 10:00:00 red cron[7]: idle", "09:00:00"), (f"{RESULT}ok", "10:00:00")]
)
def test_the_answer_is_as_of_the_status_unless_the_state_changed_later(tmp_path, line, time):
    assert f"of 2020-05-04 {time}" in shown(
        tmp_path, {"status": status("09:00:00", "Stopped"), "messages": f"{line}\n"}
    )


def test_unknown_cluster_lines_are_not_reported_as_absent(tmp_path):
    assert "no message that ha-report knows" in shown(
        tmp_path, {"log": "May  4 10:00:00 red crmd[9]: info: A new word\n"}
    )


def test_the_column_that_pcs_always_prints_shows_no_quorum_device(tmp_path):
    text = "Quorum information\nQuorate: Yes\n    Nodeid  Votes  Qdevice Name\n         1      1       NR red (local)\n"
    assert not findings_of(pasted(tmp_path, text))
