"""A ban for failures ends with the typed clean-up that covers its resource and node, in whatever form."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.settings.failures import failure_fold
from ha_report.history.settings.model import Kind, SettingKey
from ha_report.incidents.account.commands import clearing_command
from tests.diagnosis.causes.failed_restarts import sudo
from tests.support.cluster_data import data_of
from tests.support.excerpts import result, scheduler, start, stop
from tests.support.outputs import wide_list

CONFIGURATION = """\
node 1: red
node 2: blue
primitive web ocf:heartbeat:Dummy op monitor interval=10s
primitive db ocf:heartbeat:Dummy op monitor interval=10s
group shop web
"""


@pytest.mark.parametrize(
    ("command", "clears"),
    [
        ("pcs resource cleanup web", True),
        ("crm_resource --cleanup --resource=web", True),
        ("pcs resource cleanup shop", True),
        ("pcs resource cleanup", True),
        ("crm resource refresh web", True),
        ("pcs resource cleanup db", False),
        ("crm_resource --cleanup --resource web --node blue", False),
        ("crm_resource --cleanup --resource web --operation monitor --interval 10s", True),
        ("crm_resource --cleanup --resource web --operation monitor", False),
        ("crm_resource --cleanup --resource web --operation monitor --interval 20s", False),
        ("crm_resource --cleanup --operation monitor", True),
        ("pcs resource cleanup web operation=monitor", False),
        ("pcs resource cleanup web operation=monitor interval=10", True),
        ("pcs resource cleanup web interval=20s", True),
        ("crm_failcount -D -r web -N red -n monitor", False),
        ("crm_failcount -D -r web -N red -n monitor -I 10000ms", True),
        ("crm_resource --cleanup --resource web --operation start", False),
        ("pcs resource cleanup web operation=start", False),
        ("crm_resource --refresh --resource web --operation start", True),
    ],
)
def test_a_clean_up_ends_the_bans_that_it_covers(tmp_path, command, clears):
    failure = result(100, "monitor", 7) + scheduler(101, "Forcing web away from red after 1 failures (max=1)")
    (tmp_path / "messages").write_text(start(1) + failure + stop(102) + sudo(900, command) + start(901))
    (tmp_path / "crm.txt").write_text(CONFIGURATION)
    with data_of(tmp_path) as data:
        [ban] = facts_of(data, FactKind.BANNED)
        assert (clearing_command(data, ban) is not None) is clears


@pytest.mark.parametrize(
    ("operation", "is_credited"), [("start", True), ("monitor", False), ("start interval=10s", False)]
)
def test_only_a_clean_up_of_starts_ends_the_outage_after_failed_starts(tmp_path, operation, is_credited):
    log = start(1) + stop(50)
    for second, node in ((100, "red"), (104, "blue")):
        ban = f"Forcing web away from {node} after 1000000 failures (max=1000000)"
        log += result(second, "start", 1, node=node) + scheduler(second + 1, ban) + stop(second + 2, node=node)
    log += sudo(900, f"pcs resource cleanup web operation={operation}") + start(902)
    (tmp_path / "messages").write_text(log)
    (tmp_path / "crm.txt").write_text(CONFIGURATION)
    assert ("By hand: ann ran" in wide_list(tmp_path)) is is_credited


SESSION = """\
[root@red ~]# crm_mon -1
Stack: corosync
Current DC: red (version 2.0.1) - partition with quorum
Last updated: Mon May  4 10:05:00 2026

Online: [ blue red ]

 web\t(ocf::heartbeat:Dummy):\tStarted blue

Failed Resource Actions:
* web_monitor_{interval_ms} on red 'unknown error' (1): call=9, status=complete, exitreason='',
    last-rc-change='Mon May  4 10:01:40 2026', queued=0ms, exec=0ms
[root@red ~]# crm_resource {options}
"""


@pytest.mark.parametrize(
    ("interval_ms", "options", "stays"),
    [
        (10000, "-C -r web -n monitor", True),
        (10000, "-C -r web -N red -n monitor", True),
        (10000, "-C -r web -n monitor -I 10s", False),
        (10000, "-R -r web -n start", False),
        (0, "-C -r web -n monitor", False),
        (0, "-C -r web -n monitor -I 10s", True),
    ],
)
def test_a_pasted_clean_up_erases_only_the_failures_with_its_interval(tmp_path, interval_ms, options, stays):
    (tmp_path / "session.txt").write_text(SESSION.format(interval_ms=interval_ms, options=options))
    with data_of(tmp_path) as data:
        assert failure_fold(data).settings[SettingKey(Kind.FAILURE, "web", "red", "monitor")].value is stays


@pytest.mark.parametrize(
    ("other", "options", "stays"),
    [
        ("start", "-C -r web -n monitor -I 10s", True),  # its fail count still bans web
        ("start", "-C -n monitor -I 10s", False),
        ("start", "-C -n monitor -I 20s", True),
        ("start", "-C -N blue -n monitor -I 10s", True),
        ("migrate_to", "-C -r web -n monitor -I 10s", False),
        ("migrate_to", "-C -r web -n monitor", True),
    ],
)
def test_a_clean_up_of_one_failure_ends_the_others_that_keep_no_fail_count(tmp_path, other, options, stays):
    *status, command = SESSION.format(interval_ms=10000, options=options).splitlines(keepends=True)
    second_failure = "".join(status[-2:]).replace("monitor_10000", f"{other}_0").replace("call=9", "call=12")
    (tmp_path / "session.txt").write_text("".join([*status, second_failure, command]))
    with data_of(tmp_path) as data:
        assert failure_fold(data).settings[SettingKey(Kind.FAILURE, "web", "red", other)].value is stays
