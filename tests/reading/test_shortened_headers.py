"""A log gives the same cause where somebody cut the date or the host out of its lines."""

import pytest

from parsers.logs.line_headers import LineReader
from tests.support.cluster_data import diagnosed

LOGS = {
    "filesystem-no-device": (
        "Filesystem(r_fs)[158]: ERROR: Couldn't find device [/dev/sdb1]. Expected /dev/??? to exist",
        "pacemaker-controld[96]:  notice: Result of start operation for r_fs on node02: not installed",
    ),
    "corosync-no-interface": ("corosync[1681]:   [MAIN  ] parse error in config: No interfaces defined",),
    "service-killed": ("systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL",),
    "heartbeat-cable": ("heartbeat: [3989]: ERROR: Is a cable unplugged on bcast eth1?",),
}
HEADS = {
    "02:01:35 node02 ": "node02",
    "02:01:35.575Z node02 ": "node02",
    "node02 ": "node02",
    "02:01:35 ": None,
    "Nov 23 02:01:35 ": None,
    "2026-11-23T02:01:35+01:00 ": None,
    "": None,
}


@pytest.mark.parametrize("head", HEADS)
@pytest.mark.parametrize("symptom", LOGS)
def test_the_cause_is_found_with_the_host_that_is_left(tmp_path, symptom, head):
    (tmp_path / "pasted.txt").write_text("".join(f"{head}{line}\n" for line in LOGS[symptom]))
    first = diagnosed(tmp_path)[0]
    assert first.symptom == symptom
    assert first.node == ("node02" if len(LOGS[symptom]) > 1 else HEADS[head])


@pytest.mark.parametrize(
    "line",
    [
        "Starting corosync: done",
        "Stopping heartbeat: [  OK  ]",
        "warning pacemaker-controld[96]: Quorum lost",
        "1416 IPaddr2(r_ip)[158]: ERROR: [findif] failed",
    ],
)
def test_a_word_of_prose_a_level_and_a_line_number_are_no_host(line):
    assert LineReader().read(line).host is None
