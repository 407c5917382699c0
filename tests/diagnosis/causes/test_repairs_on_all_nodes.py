"""The repair for a known message is done on each node that still fails with that message."""

import pytest

from ha_report.results.step import commands_in
from tests.support.cluster_data import planned
from tests.support.excerpts import agent, result

CONFIGURATION = "node 1: red\nnode 2: blue\nprimitive web ocf:heartbeat:pgsql params pgdata=/srv/pg\n"
OPEN_DIRECTORY = 'FATAL:  data directory "/srv/pg" has invalid permissions'


def failed(second, node, said):
    return agent(second, f"ERROR: {said}", node=node, program="pgsql") + result(second, "start", 1, node=node)


@pytest.mark.parametrize(("said_on_blue", "nodes"), [(OPEN_DIRECTORY, {"red", "blue"}), ("it sulks", {"red"})])
def test_a_directory_is_closed_wherever_the_server_refuses_it(tmp_path, said_on_blue, nodes):
    (tmp_path / "crm_configure.txt").write_text(CONFIGURATION)
    (tmp_path / "messages").write_text(failed(60, "red", OPEN_DIRECTORY) + failed(62, "blue", said_on_blue))
    repairs = [command for command in commands_in(planned(tmp_path)) if command.text.startswith("chmod")]
    assert {node for command in repairs for node in command.nodes} == nodes
