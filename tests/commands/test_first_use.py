"""What a new user reads after pasting a status: each sentence fits that input."""

from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.commands.progress import CommandProgress

FAILURE = (
    "data_fs start on {} returned 'not installed' (Couldn't find device [/dev/vg0/data]. Expected /dev/??? to exist)"
)
STATUS = f"""Cluster Summary:
  * Current DC: db1 (version 2.1.7-5.el9_4-0f7f88312) - partition with quorum
  * Last updated: Tue Jan  5 10:12:00 2027 on db1
  * 2 nodes configured
  * 1 resource instance configured

Node List:
  * Online: [ db1 db2 ]

Full List of Resources:
  * data_fs	(ocf:heartbeat:Filesystem):	 Stopped

Failed Resource Actions:
  * {FAILURE.format("db1")} at Tue Jan  5 10:10:03 2027 after 40ms
  * {FAILURE.format("db2")} at Tue Jan  5 10:10:05 2027 after 40ms
"""


@pytest.fixture(autouse=True)
def _status(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("status.txt").write_text(STATUS)


def printed(*words, **options):
    return " ".join(CliRunner().invoke(main, words, catch_exceptions=False, **options).stdout.split())


def test_a_failure_on_two_nodes_names_and_checks_both():
    text = printed("show", "status.txt")
    assert "/dev/vg0/data does not exist on db1 and db2" in text
    assert "[on db1 and db2, reads only] $ lsblk" in text


def test_the_warning_on_the_page_names_only_what_the_input_had():
    assert "The page contains the cluster's status and quoted lines." in printed("analyze", "status.txt", "-o", "one")
    of_bundle = printed("analyze", "sample:nic", "-o", "two")
    assert "configuration files" in of_bundle
    assert "cluster and system logs" in of_bundle


def test_share_counts_other_words_only_if_there_are_some_and_keeps_the_build():
    assert "Hosts, logins and addresses have stand-ins." in printed("share", "status.txt")
    assert "2.1.7-5.el9_4-0f7f88312" in Path("bug-report.txt").read_text()


def test_the_bar_of_share_advances_with_each_stage():
    percents = []

    class Recorded(CommandProgress):
        def begin(self, _label, percent):
            percents.append(percent)

    printed("share", "status.txt", obj=Recorded())
    assert percents == sorted(set(percents))
    assert len(percents) >= 5


def test_why_names_the_action_before_it_warns_of_it():
    text = printed("why", "sample:nic", "r_ip", "node02")
    assert "Clear the failures of r_ip on node02. This interrupts r_ip." in text


def test_a_failed_action_that_is_typed_from_memory_is_understood():
    Path("typed.txt").write_text("Failed Actions:\ndata_fs start failed on node02: not installed\n")
    text = printed("show", "typed.txt")
    assert "data_fs could not start on node02" in text
