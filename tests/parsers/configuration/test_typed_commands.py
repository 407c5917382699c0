"""What a pasted session shows beside its status: the resources that it creates, and the networks of its hosts."""

import pytest

from ha_report.cluster.config.lookups import parameters_of
from ha_report.cluster.nodes.node_network import network_at
from parsers.configuration import typed_commands
from tests.support.cluster_data import data_of
from tests.support.excerpts import row, status

CREATE = "[root@red ~]# pcs resource create web ocf:heartbeat:IPaddr2 ip=192.0.2.9 op monitor interval=5s\n"
STATUS = "[root@red ~]# pcs status\n" + status(row("web", "Stopped", "ocf::heartbeat:IPaddr2"))
ROUTES = "198.51.100.0/24 dev eth0 proto kernel scope link src 198.51.100.2\n"


@pytest.mark.parametrize(
    ("text", "parameters"),
    [
        (CREATE, {"ip": "192.0.2.9"}),
        ("$ sudo pcs resource create web IPaddr2 --group g \\\n> ip=192.0.2.9 'nic=eth 1'", {"ip": "192.0.2.9", "nic": "eth 1"}),
        ("red:~ # crm configure primitive web IPaddr2 meta a=b params ip=192.0.2.9 op start timeout=9", {"ip": "192.0.2.9"}),
        (CREATE + "# pcs resource update web ip= nic=eth1", {"nic": "eth1"}),
        (CREATE + "# crm resource param web set ip 192.0.2.8", {"ip": "192.0.2.8"}),
        (CREATE + "# crm resource param web delete ip", {}),
        (CREATE + "# pcs resource update web nix=a\nError: invalid resource option 'nix'", {"ip": "192.0.2.9"}),
        (CREATE + "# pcs resource delete web", None),
        (CREATE.replace("ip=", "'ip="), None),
        (CREATE.replace("192.0.2.9", "$VIP"), None),
        (CREATE + "# pcs resource update web nic=`cat nic`", None),
    ],
)  # fmt: skip
def test_a_resource_is_as_the_last_accepted_command_leaves_it(text, parameters):
    resources = typed_commands.read(text.split("\n"), "paste").resources
    assert (resources[0].parameters if resources else None) == parameters


@pytest.mark.parametrize(
    ("text", "operations"),
    [
        (CREATE, [("monitor", 5000, None)]),
        (CREATE.replace("5s", "5s stop timeout=9 --group g meta a=b"), [("monitor", 5000, None), ("stop", 0, 9000)]),
        ("# crm configure primitive web IPaddr2 op start timeout=9 params ip=192.0.2.9", [("start", 0, 9000)]),
        (CREATE + "# pcs resource update web op monitor interval=7", [("monitor", 7000, None)]),
        (CREATE + "# pcs resource op add web stop timeout=9", [("monitor", 5000, None), ("stop", 0, 9000)]),
        (CREATE + "# pcs resource op remove web-monitor-interval-5s", []),
    ],
)
def test_a_typed_resource_has_its_operations(text, operations):
    [resource] = typed_commands.read(text.split("\n"), "paste").resources
    assert [(each.name, each.interval_ms, each.timeout_ms) for each in resource.operations] == operations


def test_a_configuration_that_is_shown_wins_over_typed_commands(tmp_path):
    (tmp_path / "paste").write_text(CREATE + STATUS)
    with data_of(tmp_path) as data:
        assert parameters_of(data, "web") == {"ip": "192.0.2.9"}
    (tmp_path / "crm.txt").write_text("primitive web IPaddr2 params nic=eth1\n")
    with data_of(tmp_path) as data:
        assert parameters_of(data, "web") == {"nic": "eth1"}


@pytest.mark.parametrize(
    ("prompt", "node"),
    [("[root@blue ~]# ip route", "blue"), ("[root@blue ~]# ip route | grep eth0", None), ("[me@desk ~]$ ip r", None)],
)
def test_a_whole_listing_belongs_to_the_node_in_its_prompt(tmp_path, prompt, node):
    (tmp_path / "paste").write_text(f"{STATUS}\n{prompt}\n{ROUTES}")
    with data_of(tmp_path) as data:
        assert [name for name in ("red", "blue", "desk") if network_at(data, name, None)] == [node] * bool(node)
