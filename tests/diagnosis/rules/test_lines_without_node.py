"""A line that does not say which node wrote it leaves no gap in a sentence."""

import pytest

from tests.support.cluster_data import diagnosed


def test_a_loopback_address_is_that_of_some_node(tmp_path):
    (tmp_path / "members.txt").write_text("[root@red ~]# crm_node -p\nred \n\n[root@blue ~]# crm_node -p\nblue \n")
    (tmp_path / "paste.txt").write_text(
        "May 04 10:00:00 corosync [TOTEM ] The network interface [127.0.0.1] is now up.\n"
    )
    finding = next(finding for finding in diagnosed(tmp_path) if "separate clusters" in finding.title)
    assert "corosync on a node uses the loopback address 127.0.0.1" in finding.title
    assert "corosync on a node uses a loopback address" in finding.cause
    assert finding.remedy[0].startswith("On blue and red, correct the node's own address")


@pytest.mark.parametrize(("dc", "titles"), [("red ", ["The clock on blue is 20 s ahead of the one on red"]), ("", [])])
def test_only_the_clocks_of_known_nodes_are_compared(tmp_path, dc, titles):
    requests = starts = ""
    for minute, name in enumerate(("web", "db")):
        requests += f"May 04 10:0{minute}:00 {dc}crmd[8]: notice: Initiating start operation {name}_start_0 on blue\n"
        start = f"Requesting local execution of start operation for {name} on blue"
        starts += f"May 04 10:0{minute}:20 blue crmd[8]: notice: {start}\n"
    (tmp_path / "requests.txt").write_text(requests)
    (tmp_path / "starts.txt").write_text(starts)
    assert [finding.title for finding in diagnosed(tmp_path) if finding.rule == "clock-skew"] == titles
