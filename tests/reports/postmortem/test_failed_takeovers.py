"""The log of the spare shows only that a service failed to start there.  That is an interruption, and the latest."""

import pytest

from tests.reports.postmortem.shop_cluster import postmortem
from tests.support.excerpts import result, start, stop
from tests.support.outputs import form_row

STATUS = """\
Last updated: Mon May  4 11:00:00 2026
Current DC: blue (version 2.1.5) - partition with quorum
Online: [ blue red ]

 web\t(ocf::heartbeat:apache):\tStarted red
 shop\t(ocf::heartbeat:Dummy):\tStarted blue
"""


def files(folder, *, has_run_before):
    earlier_outage = start(2) + result(600, "monitor", 7) + stop(601) + start(640)
    earlier_run = start(3, "shop") + stop(20, "shop")
    failure = result(2000, "start", 1, "shop") + stop(2001, "shop")
    log = earlier_outage + earlier_run * has_run_before + failure
    (folder / "messages").write_text("".join(sorted(log.splitlines(keepends=True))))
    (folder / "crm_mon.txt").write_text(STATUS)
    return folder


@pytest.mark.parametrize("has_run_before", [True, False])
def test_a_failed_takeover_outranks_an_earlier_outage(tmp_path, has_run_before):
    text = postmortem(files(tmp_path, has_run_before=has_run_before))
    assert ("shop" in text.splitlines()[0]) is has_run_before
    assert ("shop was down." in form_row(text, "Impact")) is has_run_before
