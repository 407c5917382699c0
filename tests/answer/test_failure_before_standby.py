"""A failure that is over must not read as the reason why a node is in standby."""

import pytest

from tests.support.outputs import printed

STATUS = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: Mon Nov 23 03:10:00 2026
  * 3 nodes configured
  * 1 resource instance configured

Node List:
  * Node blue: standby
  * Node green: standby
  * Online: [ red ]

Full List of Resources:
  * web\t(ocf:heartbeat:apache):\t Started red
"""
STANDBY = "sudo:  ann : PWD=/ ; USER=root ; COMMAND=/usr/sbin/crm node standby"
RESULTS = {"01:00:00": "start: ok", "02:00:00": "monitor: not running", "02:00:01": "stop: ok", "02:00:05": "start: ok"}


@pytest.mark.parametrize("options", [(), ("--brief",), ("--all",)])
@pytest.mark.parametrize(
    ("blue_at", "green_at", "is_labelled"),
    [
        ("03:00:00", "03:01:00", True),
        ("01:30:00", "01:31:00", False),
        ("01:30:00", "03:01:00", False),
        (None, "03:01:00", False),
    ],
)
def test_a_failure_is_called_earlier_if_each_standby_came_after_it(tmp_path, options, blue_at, green_at, is_labelled):
    messages = {time: f"{STANDBY} {node}" for time, node in ((blue_at, "blue"), (green_at, "green")) if time}
    for time, result in RESULTS.items():
        operation, outcome = result.split(": ")
        messages[time] = f"pacemaker-controld[9]:  notice: Result of {operation} operation for web on red: {outcome}"
    log = [f"2026-11-23T{time}.000000+00:00 red {text}\n" for time, text in sorted(messages.items())]
    (tmp_path / "messages").write_text("".join(log))
    (tmp_path / "crm_mon.txt").write_text(STATUS)
    screen = printed("show", *options, tmp_path)
    assert "web failed its monitor on red" in screen
    assert ("Earlier, recovered: web" in screen) is is_labelled
