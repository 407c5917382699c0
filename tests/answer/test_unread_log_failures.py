"""The first screen mentions lines that seem to report a failed operation, but that no pattern knows."""

import pytest

from tests.reports.html.logged import line, result, write_bundle
from tests.support.outputs import printed, unwrapped

VIP = line(5, "WARN: Operation vip_start_0 failed on node01: unknown error (rc=1)", "crmd")
APACHE = line(9, "ERROR: Operation apache_monitor_10000 failed on node01: not running (rc=7)", "crmd")


def screen_of(folder, *log):
    files = {"ha-log": "".join((*log, result(60, "mysql", "start", "error")))}
    return unwrapped(printed("show", write_bundle(folder, files)))


def test_one_line_is_named(tmp_path):
    assert "1 line seems to report a failed operation, but was not understood: ha-log:1" in screen_of(tmp_path, VIP)


def test_several_lines_are_counted(tmp_path):
    assert "2 lines seem to report failed operations" in screen_of(tmp_path, VIP, APACHE)


@pytest.mark.parametrize(
    "other",
    [VIP.replace("vip", "mysql"), line(5, "WARN: sending a message to node02 failed", "crmd")],
    ids=["failure-read-elsewhere", "no-operation"],
)
def test_lines_that_hide_no_failure_are_not_mentioned(tmp_path, other):
    assert "not understood" not in screen_of(tmp_path, other)
