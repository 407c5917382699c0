"""A ban for failures ends with the typed clean-up that covers its resource and node, in whatever form."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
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


@pytest.mark.parametrize(("operation", "is_credited"), [("start", True), ("monitor", False)])
def test_only_a_clean_up_of_starts_ends_the_outage_after_failed_starts(tmp_path, operation, is_credited):
    log = start(1) + stop(50)
    for second, node in ((100, "red"), (104, "blue")):
        ban = f"Forcing web away from {node} after 1000000 failures (max=1000000)"
        log += result(second, "start", 1, node=node) + scheduler(second + 1, ban) + stop(second + 2, node=node)
    log += sudo(900, f"pcs resource cleanup web operation={operation}") + start(902)
    (tmp_path / "messages").write_text(log)
    (tmp_path / "crm.txt").write_text(CONFIGURATION)
    assert ("By hand: ann ran" in wide_list(tmp_path)) is is_credited
