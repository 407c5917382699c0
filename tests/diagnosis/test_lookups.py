"""Small questions that rules ask: whether a bug shows, a node is up, a message is a consequence."""

from dataclasses import replace

import pytest

from ha_report.diagnosis.advice.fencing import is_online
from ha_report.diagnosis.rules.setup.known_issues import DETECTORS
from ha_report.knowledge.affected_versions import best_release, issues_of
from ha_report.knowledge.base import daemon_symptoms
from tests.support.cluster_data import data_of, diagnosed

REPEATED_REASON = """\
Failed Resource Actions:
* web_monitor_10000 on red 'unknown error' (1): call=12, status=complete, exitreason='Lost its state'
* web_start_0 on red 'unknown error' (1): call=14, status=complete, exitreason='Lost its state'
"""
NODES = """\
Stack: corosync
Current DC: red (version 2.1.5) - partition with quorum

Node blue: pending
Node green: UNCLEAN (offline)
Online: [ red ]
"""


def daemon_row(**changes):
    return replace(daemon_symptoms()[0], **changes)


def test_the_sign_of_a_repeated_exit_reason_is_the_later_failure(tmp_path):
    (tmp_path / "status.txt").write_text(REPEATED_REASON)
    with data_of(tmp_path) as data:
        assert [proof.line for proof in DETECTORS["K-8"](data)] == [3]


def test_a_node_that_is_pending_or_unclean_is_not_up(tmp_path):
    (tmp_path / "status.txt").write_text(NODES)
    with data_of(tmp_path) as data:
        assert [name for name in ("red", "blue", "green") if is_online(data, name)] == ["red"]


@pytest.mark.parametrize(
    ("title", "names"), [("{node} evicts {peer}", {"node", "peer", "nodeid"}), ("{node} hangs", {"node"})]
)
def test_messages_about_peers_are_distinguished_by_peer_number(title, names):
    assert daemon_row(title=title).title_names == names


@pytest.mark.parametrize(("cause", "expected"), [("sbd-header", True), ("sbd-lost", False), ("corosync-mtu", False)])
def test_a_message_follows_from_the_others_that_it_names_but_not_from_itself(cause, expected):
    assert daemon_row(id="sbd-lost", follows=("sbd-*",)).follows_from(daemon_row(id=cause)) is expected


def test_no_release_is_the_best_if_none_of_the_same_major_version_fixes_a_bug():
    unfixed = [issue for issue in issues_of("pacemaker", "2.1.9") if issue.id == "K-26"]
    assert best_release(unfixed, "2.1.9") is None


def test_a_flaw_that_only_a_later_major_version_fixes_asks_for_a_package_of_the_distribution(tmp_path):
    (tmp_path / "versions.txt").write_text("corosync\t2.4.6\n")
    (finding,) = diagnosed(tmp_path)
    assert finding.remedy[0].startswith("Look for a distribution package that has the fix")


def test_known_bugs_are_in_the_order_of_their_programs_whatever_the_list_of_packages_has(tmp_path):
    (tmp_path / "versions.txt").write_text("pacemaker\t2.1.5\ncorosync\t3.1.7\n")
    assert [finding.title.split()[0] for finding in diagnosed(tmp_path)] == ["corosync", "pacemaker"]
