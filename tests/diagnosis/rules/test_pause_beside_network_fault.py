"""A short pause of a node has nothing to do with a network card that keeps a node from joining."""

import shutil

import pytest

from tests.support.cluster_data import diagnosed
from tests.support.outputs import printed
from tests.support.paths import ROOT

CARD_DOWN = ROOT / "tests/data/rules/cluster-network-setup/positive-interface-down"
PAUSE = "2026-11-23T14:19:30+00:00 {node} corosync[66]:   [TOTEM ] Process pause detected for 1260 ms, flushing membership messages.\n"
START = "2026-11-23T14:20:01+00:00 node02 corosync[156]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"
ALONE = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: node02 (version 2.1.5-a3f44794f94) - partition WITHOUT quorum
  * Last updated: Mon Nov 23 14:20:11 2026

Node List:
  * Online: [ node02 ]
  * OFFLINE: [ node01 ]
"""


@pytest.mark.parametrize("paused", ["node01", "node02"])
def test_the_card_leads_and_is_not_the_cause_of_the_pause(tmp_path, paused):
    shutil.copytree(CARD_DOWN, tmp_path, dirs_exist_ok=True)
    (tmp_path / paused / "corosync.log").write_text(PAUSE.format(node=paused))
    (tmp_path / "node02/messages").write_text(START)
    (tmp_path / "node02/crm_mon.txt").write_text(ALONE)
    state, headline, *_ = printed("show", tmp_path).split("\n\n")
    assert "not yet joined: node02" in state
    assert headline.startswith("eth0 of node02")
    (pause,) = (finding for finding in diagnosed(tmp_path) if "was frozen" in finding.title)
    assert pause.links.caused_by is None
