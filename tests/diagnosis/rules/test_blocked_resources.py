"""What is blocked after a failure waits for a clean-up, and other resources wait for it."""

import pytest

from tests.support.cluster_data import diagnosed

STATUS = """\
Stack: corosync
Current DC: red (version 1.1.24-3.el7) - partition with quorum
Last updated: Mon May  4 10:00:00 2026

Online: [ red blue ]

Full list of resources:

 disk	(ocf::heartbeat:anything):	FAILED red{blocked}
 web	(ocf::heartbeat:apache):	Stopped
"""
ACTION = """
Failed Resource Actions:
* disk_monitor_10000 on red 'unknown error' (1): call=24, status=complete, exitreason='',
    last-rc-change='Mon May  4 09:59:40 2026', queued=0ms, exec=252ms
"""
ORDER = "node 1: red\nnode 2: blue\nprimitive disk anything\nprimitive web apache\norder first Mandatory: disk web\n"
BLOCKED = "blocked on red until a clean-up"


def first(folder, status, configuration=""):
    (folder / "status.txt").write_text(status)
    (folder / "crm.txt").write_text(configuration)
    return diagnosed(folder)[0]


@pytest.mark.parametrize("action", ["", ACTION], ids=["status alone", "failed monitor"])
@pytest.mark.parametrize("blocked", ["", " (blocked)"])
def test_only_a_blocked_resource_is_said_to_wait_for_a_clean_up(tmp_path, action, blocked):
    finding = first(tmp_path, STATUS.format(blocked=blocked) + action)
    assert finding.resource == "disk"
    assert (BLOCKED in finding.cause) == bool(blocked)
    assert not blocked or "$ crm_resource --cleanup --resource disk --node red" in finding.remedy


@pytest.mark.parametrize("configuration", [ORDER, ""], ids=["order known", "order unknown"])
def test_only_what_is_known_to_need_it_is_named(tmp_path, configuration):
    cause = first(tmp_path, STATUS.format(blocked=" (blocked)"), configuration).cause
    assert ("web is not running anywhere." in cause) is bool(configuration)
