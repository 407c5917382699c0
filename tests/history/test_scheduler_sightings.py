"""The scheduler's word on where a failed resource runs counts, unless something later or better contradicts it."""

import pytest

from tests.reports.html.logged import write_bundle
from tests.support.outputs import printed, unwrapped


def scheduler(clock, text):
    return f"Feb  7 {clock} node02 pengine: [2215]: {text}\n"


def reminder(clock, state):
    return scheduler(clock, "WARN: unpack_rsc_op: Processing failed op vip_start_0 on node01: unknown error (1)") + (
        scheduler(clock, f"notice: native_print: vip\t(ocf::heartbeat:IPaddr2):\t{state}")
    )


def screen_of(folder, *log):
    return unwrapped(printed("show", write_bundle(folder, {"ha-log": "".join(log)})))


@pytest.mark.parametrize(
    "last",
    [
        reminder("11:15:05", "Started node02"),
        scheduler("11:15:05", "notice: LogActions: Leave resource vip\t(Started node02)"),
    ],
    ids=["listed", "left-alone"],
)
def test_a_resource_that_the_scheduler_last_saw_started_is_not_called_down(tmp_path, last):
    screen = screen_of(tmp_path, reminder("11:00:05", "Started node02"), last)
    assert "runs on node02" in screen
    assert "be down" not in screen


@pytest.mark.parametrize("state", ["Stopped", "Started node02 FAILED", "Started node02 (unmanaged)", "Started node01"])
def test_a_last_listing_with_a_doubt_shows_no_run(tmp_path, state):
    assert "runs on" not in screen_of(tmp_path, reminder("11:00:05", "Started node02"), reminder("11:15:05", state))


def test_a_listing_before_a_planned_stop_shows_no_run(tmp_path):
    stop = scheduler("11:00:05", "notice: LogActions: Stop resource vip\t(node02)")
    assert "runs on" not in screen_of(tmp_path, reminder("11:00:05", "Started node02"), stop)
