"""The first finding is on what users miss: a broken fence device comes after it, unless it is what keeps the service down."""

import pytest

from tests.support.cluster_data import diagnosed

STATUS = """\
Stack: corosync
Current DC: red (version 1.1.24-3.el7) - partition with quorum
Last updated: Mon May  4 10:00:00 2026

{nodes}

Full list of resources:

 f_blue	(stonith:fence_ipmilan):	Stopped
 Master/Slave Set: db-clone [db]
     {instances}

Failed Resource Actions:
* f_blue_start_0 on red 'unknown error' (1): call=25, status=Error, exitreason='',
    last-rc-change='Mon May  4 09:58:00 2026', queued=0ms, exec=2117ms
* db_monitor_3000 on blue 'unknown error' (1): call=24, status=complete, exitreason='',
    last-rc-change='Mon May  4 09:40:00 2026', queued=0ms, exec=252ms
"""
UP = "Online: [ red blue ]"
UNCLEAN = "Node blue: UNCLEAN (offline)\nOnline: [ red ]"


@pytest.mark.parametrize(
    ("nodes", "instances", "words"),
    [
        (UP, "Slaves: [ red ]\n     Stopped: [ blue ]", "db failed its monitor on blue"),
        (
            UNCLEAN,
            "db\t(ocf::heartbeat:pgsql):\tMaster blue (UNCLEAN)\n     Slaves: [ red ]",
            "blue is UNCLEAN (offline)",
        ),
        (UP, "Masters: [ red ]\n     Slaves: [ blue ]", "The fence device f_blue could not start on red"),
    ],
    ids=["no primary", "fencing keeps it down", "primary"],
)
def test_a_broken_fence_device_leads_only_if_no_service_is_impaired(tmp_path, nodes, instances, words):
    (tmp_path / "status.txt").write_text(STATUS.format(nodes=nodes, instances=instances))
    assert diagnosed(tmp_path)[0].title.startswith(words)
