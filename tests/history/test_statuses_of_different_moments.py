"""Statuses of different moments or sides: what they prove about splits, departures and returns."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.conflicting_memberships import separated_nodes
from ha_report.history.final_status import members_of
from ha_report.views.build_summary import build_summary
from tests.support.excerpts import back, corosync, line, lost, row, stack_started, stack_stopped, status

ON_RED = row("web", "Started red")
RED_ALONE = "Online: [ red ]\nOFFLINE: [ blue ]"
BLUE_ALONE = "Online: [ blue ]\nOFFLINE: [ red ]"


def leading(data):
    return build_summary(data, findings_of(data), version="1").answer.leading_finding


def without_quorum(text):
    return text.replace("with quorum", "WITHOUT quorum")


@pytest.mark.parametrize(("on_blue", "is_split"), [("Online: [ blue red ]", False), (BLUE_ALONE, True)])
@pytest.mark.parametrize("delay_s", [0, 2])
def test_a_node_that_joins_between_two_statuses_is_not_split_off(read, on_blue, is_split, delay_s):
    files = {
        "red/status.txt": status(ON_RED, second=100, nodes=RED_ALONE),
        "blue/status.txt": status(ON_RED, second=100 + delay_s, nodes=on_blue, dc="blue" if is_split else "red"),
    }
    data = read(back(0, "red"), back(0, "blue", "blue"), files=files)
    assert (separated_nodes(data) is not None) is is_split
    assert any(finding.rule == "split-brain" for finding in findings_of(data)) is is_split


@pytest.mark.parametrize(
    ("on_red", "down"),
    [("Online: [ green red ]\nOFFLINE: [ blue ]", []), ("Online: [ red ]\nOFFLINE: [ blue green ]", ["green"])],
)
def test_a_side_of_a_split_speaks_for_its_own_members(read, on_red, down):
    files = {
        "red/status.txt": status(ON_RED, second=100, nodes=on_red),
        "blue/status.txt": without_quorum(
            status(second=120, nodes="Online: [ blue ]\nOFFLINE: [ green red ]", dc="blue")
        ),
    }
    data = read(back(0, "red"), back(0, "blue", "blue"), files=files)
    assert [node.name for node in members_of(data).down] == down


def test_the_node_that_left_between_two_pasted_statuses_leads_before_one_that_was_offline_all_along(read):
    before = status(row("web", "Started green"), second=100, nodes="Online: [ green red ]\nOFFLINE: [ blue ]")
    after = status(ON_RED, second=400, nodes="Online: [ red ]\nOFFLINE: [ blue green ]")
    data = read(files={"paste.txt": f"{before}\nWe then switched it off.\n\n{after}"})
    assert leading(data).node == "green"
    assert {finding.node: finding.severity for finding in findings_of(data) if finding.rule == "node-lost"} == {
        "green": "warning",
        "blue": "notice",
    }
    assert [run.node for run in facts_of(data, FactKind.RAN)] == ["green", "red"]


def test_a_node_that_was_offline_all_along_leads_if_no_other_has_left(read):
    paste = "\n".join(status(ON_RED, second=second, nodes=RED_ALONE) for second in (100, 400))
    finding = leading(read(files={"paste.txt": paste}))
    assert (finding.node, finding.severity) == ("blue", "warning")


def conf(blue_address):
    nodes = (("red", 1, "192.0.2.1"), ("blue", 2, blue_address))
    rows = "".join(f"node {{\nname: {name}\nnodeid: {number}\nring0_addr: {ip}\n}}\n" for name, number, ip in nodes)
    return f"totem {{\nversion: 2\ncluster_name: shop\n}}\nnodelist {{\n{rows}}}\n"


@pytest.mark.parametrize(("own_address", "is_split"), [("192.0.2.2", False), ("192.0.2.12", True)])
def test_a_node_that_has_restarted_alone_has_not_rejoined_and_cannot_if_it_has_another_address(
    read, own_address, is_split
):
    waiting = corosync(101, "blue", "[VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2")
    files = {
        "red/messages": back(0, "blue") + lost(91, "blue") + line(92, "red", "backup", "done"),
        "blue/messages": back(0, "red", "blue") + stack_stopped(90, "blue") + stack_started(100, "blue") + waiting,
        "red/status.txt": status(ON_RED, second=103, nodes=RED_ALONE),
        "blue/status.txt": without_quorum(status(row("web", "Stopped"), second=103, nodes=BLUE_ALONE, dc="blue")),
        "red/corosync.conf": conf("192.0.2.2"),
        "blue/corosync.conf": conf(own_address),
    }
    data = read(files=files)
    [absence] = [fact for fact in facts_of(data, FactKind.ABSENT) if fact.node == "blue"]
    assert absence.lasts or absence.specifics.is_back_alone
    assert members_of(data).is_split is is_split
