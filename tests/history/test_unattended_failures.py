"""A failure that vanishes with its node needs no clean-up, but nobody has dealt with it."""

import pytest

from ha_report.history.operations.folded_failures import failures
from ha_report.history.remaining_effects import is_cleaned_up, is_unattended
from tests.support.excerpts import controller, result, stack_started, stack_stopped, start, stop

FAILS_AND_LEAVES = start(0) + result(100, "monitor", 7) + stop(101) + start(102) + stop(200) + stack_stopped(201, "red")
RETURNS = stack_started(300, "red") + controller(305, "red", "State transition S_TRANSITION_ENGINE -> S_IDLE")


@pytest.mark.parametrize(("later", "is_news"), [("", True), (RETURNS, False)], ids=["stays away", "returns"])
def test_a_failure_is_news_until_its_node_is_back(read, later, is_news):
    data = read(files={"red/messages": FAILS_AND_LEAVES + later})
    [failure] = failures(data)
    assert is_cleaned_up(data, failure)
    assert is_unattended(data, failure) is is_news


UNDATED_SESSION = """\
[root@red ~]# pcs status
Online: [ blue red ]

Full list of resources:
 web\t(ocf::heartbeat:nginx):\tStarted blue
[root@red ~]# pcs resource move web red
[root@red ~]# pcs status
Online: [ blue red ]

Full list of resources:
 web\t(ocf::heartbeat:nginx):\tStopped

Failed Actions:
* web_start_0 on red 'unknown error' (1): call=57, status=complete, exitreason='',
    last-rc-change='Tue Mar 12 19:08:44 2019', queued=0ms, exec=1870ms
"""
CLEAN_UP = "2019-03-12T{}+00:00 red pacemaker-attrd[77]: notice: Setting fail-count-web#start_0[red]: 1 -> (unset)\n"


@pytest.mark.parametrize(("time", "is_cleared"), [("19:29:00", True), ("18:29:00", False), ("19:08:43", False)])
def test_a_logged_clean_up_ends_an_older_failure_of_an_undated_status(read, time, is_cleared):
    data = read(files={"session.txt": UNDATED_SESSION, "red/messages": CLEAN_UP.format(time)})
    [failure] = [each for each in failures(data) if each.rc == 1]
    assert is_cleaned_up(data, failure) is is_cleared
