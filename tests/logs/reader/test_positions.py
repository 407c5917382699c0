"""Lines are found by their position, with or without times, and logins and cron do not count."""

import pytest

from ha_report.cluster.model.core import Source
from ha_report.logs.reader.positions import first_lines, last_lines, lines_from, lines_upwards
from tests.support.timed_logs import failed, line, logs

SESSIONS = [
    line(1, "systemd-logind[1]: New session 7 of user root."),
    line(1, "CRON[8]: (root) CMD (/opt/tidy)"),
    line(1, "CROND[8]: (root) CMDEND (/opt/tidy)"),
    line(1, "su: pam_unix(su:session): session closed for user shop"),
]


def texts(lines):
    return [found.text for found in lines]


@pytest.mark.parametrize("name", ["paste.txt", "paste.txt.gz"])
def test_undated_lines_are_found_from_any_place(tmp_path, name):
    rows = [f"row {number}" for number in range(1, 98)]
    with logs(tmp_path, {name: rows, "syslog": [failed(1)]}) as data:
        for index in range(len(rows)):
            assert texts(lines_from(data, Source(name, index + 1), 40)) == rows[index : index + 41]
            assert texts(lines_upwards(data, Source(name, index + 1), 40)) == rows[:index][::-1][:40]
        assert texts(first_lines(data, name, 2) + last_lines(data, name, 2)) == rows[:2] + rows[-2:]


def test_logins_and_cron_push_no_line_out_of_reach(tmp_path):
    refusal = line(1, "su: pam_unix(su:auth): authentication failure")
    with logs(tmp_path, {"syslog": [refusal, *SESSIONS * 100, failed(1), *SESSIONS * 100, "below"]}) as data:
        assert texts(lines_upwards(data, Source("syslog", 402), 1)) == [refusal]
        assert [found.line for found in lines_from(data, Source("syslog", 402), 1)] == [402, 803]


@pytest.mark.parametrize("source", [Source("syslog", 2), Source("syslog", 500), Source("nowhere", 1)])
def test_there_are_no_lines_outside_the_files(tmp_path, source):
    with logs(tmp_path, {"syslog": [failed(1)]}) as data:
        assert not list(lines_from(data, source, 5))
