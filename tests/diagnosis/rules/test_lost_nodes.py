"""Nodes that went away: named by whatever line tells of it, and no more said than the lines settle."""

import pytest

from tests.support import excerpts
from tests.support.cluster_data import diagnosed

COROSYNC = "May  4 {time} red corosync[7]:  {text}\n"
LEFT = ("10:00:40", "[TOTEM ] A new membership (1.2f) was formed. Members left: 2")
UNCLEAN = ("10:00:40", "[TOTEM ] Failed to receive the leave message. failed: 2")
LINK = ("10:00:02", "[KNET  ] link: host: 2 link: 0 is down")
NO_LINK = ("10:00:02", "[KNET  ] host: host: 2 has no active links")
FAILED = ("10:00:35", "[TOTEM ] A processor failed, forming new configuration.")
NO_QUORUM = ("10:00:41", "[QUORUM] This node is within the non-primary component and will NOT provide any services.")


def findings(folder, *lines):
    (folder / "corosync.log").write_text("".join(COROSYNC.format(time=time, text=text) for time, text in lines))
    return diagnosed(folder)


def everything(found):
    return " ".join(f"{finding.title} {finding.cause}" for finding in found)


@pytest.mark.parametrize("lines", [(UNCLEAN,), (FAILED, LEFT), (LINK, NO_LINK, LEFT)])
def test_corosync_alone_names_a_lost_node_by_its_id(tmp_path, lines):
    first = findings(tmp_path, *lines)[0]
    assert (first.rule, first.severity, first.node) == ("node-lost", "error", None)
    assert first.title.startswith("node 2 was lost at or before 10:00:")
    assert f"{first.time:%T}" == "10:00:40"


def test_the_proof_of_a_loss_is_the_link_that_stayed_down(tmp_path):
    up = ("10:00:04", "[KNET  ] rx: host: 2 link: 0 is up")
    again = ("10:00:38", NO_LINK[1])
    [first, *_] = findings(tmp_path, NO_LINK, up, again, UNCLEAN)
    assert [line.line for line in first.evidence if "no active links" in line.text] == [3]


def test_a_node_that_left_with_a_message_was_not_lost(tmp_path):
    [first] = findings(tmp_path, LEFT)
    assert (first.severity, first.title) == ("notice", "node 2 left the cluster at 10:00:40")


def test_a_node_without_quorum_is_not_sure_that_the_other_is_down(tmp_path):
    first = findings(tmp_path, LINK, NO_LINK, LEFT, NO_QUORUM)[0]
    assert first.title == "red lost contact with node 2 at or before 10:00:40; red lost quorum"
    assert "If node 2 is only cut off, it may still be running" in first.cause


def test_pacemaker_supplies_the_name_for_the_id_that_corosync_lost(tmp_path):
    (tmp_path / "pacemaker.log").write_text(
        "May  4 10:00:41 red pacemaker-controld[9]:  notice: Node blue state is now lost\n"
    )
    lost = [finding.title for finding in findings(tmp_path, UNCLEAN, LEFT) if finding.rule == "node-lost"]
    assert lost == ["blue was lost at or before 10:00:41: it crashed, froze, or lost power or its network"]


def test_a_link_that_came_back_lost_no_node_and_is_named(tmp_path):
    up = ("10:00:04", "[KNET  ] rx: host: 2 link: 0 is up")
    [first] = findings(tmp_path, LINK, up)
    assert (first.rule, first.severity) == ("network-link-lost", "warning")
    assert first.title.startswith("Link 0 between red and node 2 went down")


def test_a_node_that_is_merely_shown_offline_is_not_said_to_be_shut_down(tmp_path):
    (tmp_path / "status.txt").write_text(
        "Stack: corosync\nCurrent DC: red (version 2.1.5) - partition with quorum\n"
        "Last updated: Mon May  4 10:00:00 2026\n2 nodes configured\n\nOnline: [ red ]\nOFFLINE: [ blue ]\n"
    )
    [first, *_] = [finding for finding in diagnosed(tmp_path) if finding.node == "blue"]
    assert first.title == "blue is offline"
    assert "shut down" not in first.cause


def test_the_last_link_to_a_node_is_enough_to_name_it(tmp_path):
    [first] = findings(tmp_path, NO_LINK)
    assert (first.severity, first.title) == ("error", "red lost its last link to node 2")


PACEMAKER = "May  4 10:00:{second} red {text}\n"
LOST = (41, "pacemaker-controld[9]:  notice: Node blue state is now lost")
FENCED = (
    49,
    "pacemaker-fenced[8]:  notice: Operation 'reboot' targeting blue by red for pacemaker-controld.9@red: OK (complete)",
)
NOT_FENCED = (49, FENCED[1].replace("OK (complete)", "Error occurred (complete)"))


@pytest.mark.parametrize(
    ("lines", "said", "may_run"),
    [
        ((LOST,), "blue is out of the cluster.", True),
        ((LOST, NOT_FENCED), "The fencing of blue has not", True),
        ((LOST, FENCED), "blue was fenced by red at 10:00:49.", False),
    ],
)
def test_a_lost_node_may_still_run_its_resources_unless_it_was_fenced(tmp_path, lines, said, may_run):
    (tmp_path / "pacemaker.log").write_text(
        "".join(PACEMAKER.format(second=second, text=text) for second, text in lines)
    )
    [lost] = [finding for finding in findings(tmp_path, UNCLEAN, LEFT) if finding.rule == "node-lost"]
    assert said in lost.cause
    assert ("it may still be running its resources" in lost.cause) == may_run
    assert any("stop the cluster there immediately" in step for step in lost.remedy) == may_run


@pytest.mark.parametrize(("second", "is_of_the_loss"), [(30, True), (70, False), (3000, False)])
def test_a_fencing_after_a_node_was_back_is_not_that_of_its_loss(tmp_path, second, is_of_the_loss):
    lines = {10: excerpts.lost(10, "blue"), 60: excerpts.back(60, "blue"), second: excerpts.fenced(second, "blue")}
    (tmp_path / "syslog").write_text("".join(lines[time] for time in sorted(lines)))
    loss = min((each for each in diagnosed(tmp_path) if each.rule == "node-lost"), key=lambda each: each.time)
    assert ("blue was fenced by red" in loss.cause) is is_of_the_loss


def test_each_link_has_its_own_finding_and_one_that_is_still_down_leads(tmp_path):
    second = ("10:00:01", "[KNET  ] link: host: 2 link: 1 is down")
    back = ("10:00:09", "[KNET  ] rx: host: 2 link: 1 is up")
    found = findings(tmp_path, second, LINK, back)
    assert [(each.title[:6], each.claim.over_us is None) for each in found] == [("Link 0", True), ("Link 1", False)]


@pytest.mark.parametrize(
    ("status_time", "is_fenced", "is_over"),
    [("10:09:00", False, True), ("10:02:00", False, False), ("10:02:00", True, True)],
)
def test_a_lost_link_is_over_if_a_later_status_has_both_nodes(tmp_path, status_time, is_fenced, is_over):
    fencing = "\nFencing History:\n* reboot of blue successful: delegate=red, client=pacemaker-controld.9, origin=red, completed='2026-05-04 10:00:30Z'\n"
    (tmp_path / "corosync.conf").write_text(
        "totem {\n version: 2\n}\nnodelist {\n node {\n name: red\n nodeid: 1\n }\n node {\n name: blue\n nodeid: 2\n }\n}\n"
    )
    (tmp_path / "status.txt").write_text(
        "Stack: corosync\nCurrent DC: red (version 2.1.5) - partition with quorum\n"
        f"Last updated: Mon May  4 {status_time} 2026\n2 nodes configured\n\nOnline: [ red blue ]\n"
        + (fencing if is_fenced else "")
    )
    (tmp_path / "messages").write_text(f"2026-05-04T10:00:02+0000 red corosync[7]:  {NO_LINK[1]}\n")
    [finding] = [finding for finding in diagnosed(tmp_path) if "last link to blue" in finding.title]
    assert (finding.claim.over_us is not None) is is_over
    assert any("Check whether blue is running" in step for step in finding.remedy) is not is_over
