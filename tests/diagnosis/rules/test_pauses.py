"""Pauses of corosync, and the timeout that they are measured against."""

from ha_report.cluster.nodes.token_timeout import token_timeout
from tests.support.cluster_data import data_of, diagnosed

PAUSE = "May  4 10:{}:00 red corosync[900]: [TOTEM ] Process pause detected for {} ms, flushing membership messages.\n"


def test_pauses_without_a_loss_are_counted(tmp_path):
    (tmp_path / "messages").write_text(PAUSE.format(10, 2000) + PAUSE.format(12, 9000))
    assert diagnosed(tmp_path)[0].title.endswith(", the longest of 2 pauses")


def test_the_timeout_grows_with_a_third_node(tmp_path):
    nodes = "".join(f"node {{\nring0_addr: node{number}\nnodeid: {number}\n}}\n" for number in (1, 2, 3))
    (tmp_path / "corosync.conf").write_text(f"totem {{\nversion: 2\ntoken: 3000\n}}\nnodelist {{\n{nodes}}}\n")
    with data_of(tmp_path) as data:
        assert "3 s of silence, plus token_coefficient for each node" in token_timeout(data, None).sentence
