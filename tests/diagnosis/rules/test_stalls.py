"""A machine that was frozen is the cause of what the cluster did meanwhile, and a healthy node gets no blame for it."""

import pytest

from tests.diagnosis.rules.stall_lines import FENCED, LOST, NOT_SCHEDULED, STALL
from tests.support.cluster_data import diagnosed


def first(folder, **logs):
    for node, lines in logs.items():
        (folder / f"{node}.log").write_text("".join(f"{line}\n" for line in lines))
    return diagnosed(folder)[0]


@pytest.mark.parametrize(
    ("stall", "length"),
    [
        (NOT_SCHEDULED, "14 s"),
        (STALL.format("kernel: BUG: soft lockup - CPU#1 stuck for 67s! [events/1:23]"), "67 s"),
        (STALL.format("corosync[1200]:   [TOTEM ] Process pause detected for 9000 ms, flushing membership messages."), "9 s"),
        (STALL.format("heartbeat: [1200]: WARN: Late heartbeat: Node node02: interval 67320 ms"), "67 s"),
    ],
)  # fmt: skip
def test_a_stalled_node_wrongly_considers_a_healthy_one_lost(tmp_path, stall, length):
    finding = first(tmp_path, node02=[stall, LOST, FENCED])
    assert finding.title == (
        f"node01 was lost at or before 10:11:03: node02, which reported the loss, was frozen for about {length}"
    )
    assert "node01 was fenced by node02" in finding.cause
    assert "node01, which may have been healthy" in finding.cause


@pytest.mark.parametrize(
    "other",
    [
        STALL.format("heartbeat: [1200]: WARN: Late heartbeat: Node node01: interval 67320 ms"),
        NOT_SCHEDULED.replace("14321.5", "801.5"),
        NOT_SCHEDULED.replace("10:11:01", "10:01:01"),
        NOT_SCHEDULED.replace("node02", "node03"),
    ],
)
def test_a_short_an_old_or_another_stall_explains_no_loss(tmp_path, other):
    assert "was frozen" not in first(tmp_path, node02=[other, LOST, FENCED]).title


def test_a_stall_does_not_explain_the_loss_of_a_node_that_joined_after_it(tmp_path):
    joined = "Feb 20 10:11:02 node02 crmd[1300]:  notice: Node node01 state is now member"
    late = [line.replace("10:11:0", "10:11:3") for line in (LOST, FENCED)]
    assert "was frozen" in first(tmp_path, node02=[NOT_SCHEDULED, *late]).title
    assert "was frozen" not in first(tmp_path, node02=[NOT_SCHEDULED, joined, *late]).title


def test_a_stall_explains_the_loss_of_the_stalled_node(tmp_path):
    stuck = "Feb 20 10:10:55 node01 kernel: watchdog: BUG: soft lockup - CPU#0 stuck for 22s! [kworker/0:1:77]"
    finding = first(tmp_path, node01=[stuck], node02=[LOST, FENCED])
    assert finding.title == "node01 was lost at or before 10:11:03: it was frozen for about 22 s"


def test_a_split_caused_by_a_stall_gets_no_network_advice(tmp_path):
    member = "Feb 20 10:{} {} crmd[1300]:  notice: Node {} state is now {}"
    finding = first(
        tmp_path,
        node01=[
            member.format("10:01", "node01", "node02", "member"),
            member.format("10:53", "node01", "node02", "lost"),
            member.format("11:10", "node01", "node02", "member"),
        ],
        node02=[
            member.format("10:01", "node02", "node01", "member"),
            NOT_SCHEDULED,
            member.format("11:01", "node02", "node01", "lost"),
            member.format("11:10", "node02", "node01", "member"),
        ],
    )
    assert finding.title.endswith("10:10:53: node02 was frozen for about 14 s")
    assert finding.remedy[0].startswith("Find out why node02 was frozen")
