"""A cluster that does not form: the cause leads, its repair is whole, and no node that is up and idle is fenced."""

import subprocess

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.results.step import commands_in
from tests.support.cluster_data import diagnosed

pytestmark = pytest.mark.bulk

ADDRESSES = {"oak": "192.0.2.1", "elm": "192.0.2.2", "ash": "192.0.2.3"}
HOSTS = "127.0.0.1 localhost\n" + "".join(f"{address} {node}\n" for node, address in ADDRESSES.items())
NO_DEVICE = "pacemaker-schedulerd[7]:  error: Resource start-up disabled since no STONITH resources have been defined"
CLOSED = "table inet f {\nchain i {\ntype filter hook input priority 0; policy drop;\nRULE\n}\n}\n"


def conf(*nodes, name="wood", cipher="aes256"):
    entries = "".join(
        f" node {{\n  ring0_addr: {node}\n  name: {node}\n  nodeid: {number}\n }}\n"
        for number, node in enumerate(nodes, 1)
    )
    totem = f"totem {{\n version: 2\n cluster_name: {name}\n crypto_cipher: {cipher}\n crypto_hash: sha256\n}}\n"
    return f"{totem}nodelist {{\n{entries}}}\n"


def status(online, missing=(), *, quorum=False, web="Stopped"):
    unclean = "".join(f"Node {node}: UNCLEAN (offline)\n" for node in missing)
    return f"""Stack: corosync
Current DC: {online[0]} (version 2.1.5) - partition {"with" if quorum else "WITHOUT"} quorum
Last updated: Mon May  4 10:00:00 2026

{unclean}Online: [ {" ".join(online)} ]

Full list of resources:

 web\t(ocf::heartbeat:apache):\t {web}
"""


def log(node, address=None):
    """Return the log of a node that started two seconds before its status."""
    messages = [
        "corosync[5]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up",
        f"corosync[5]:   [TOTEM ] Configured link number 0: local addr: {address or ADDRESSES[node]}, port=5405",
        NO_DEVICE,
    ]
    return "".join(f"2026-05-04T09:59:58.000000+00:00 {node} {message}\n" for message in messages)


def write(folder, nodes=("oak", "elm"), **changes):
    """Write the files of nodes that are each alone.  `changes` replaces files of a node; None leaves one out."""
    for node in nodes:
        files = {
            "corosync.conf": conf(*nodes),
            "hosts": HOSTS,
            "crm_mon.txt": status([node], [other for other in nodes if other != node]),
            "journal.log": log(node),
            "ip_addr.txt": f"2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500\n    inet {ADDRESSES[node]}/24 scope global eth0\n",
        }
        (folder / node).mkdir()
        for name, text in (files | changes.get(node, {})).items():
            if text is not None:
                (folder / node / name).write_text(text)
    return folder


def screen(folder, *options):
    result = CliRunner().invoke(main, ["show", *options, str(folder)], catch_exceptions=False, env={"TZ": "UTC"})
    return " ".join(result.stdout.split())


def in_order(text, *parts):
    positions = [text.find(part) for part in parts]
    return min(positions) >= 0 and positions == sorted(positions)


def on_loopback(node, hosts=None):
    return {"hosts": hosts or f"127.0.1.1 {node}\n{HOSTS}", "journal.log": log(node, "127.0.1.1")}


def own_cluster(name="node1", **files):
    return {"corosync.conf": conf(name, name="debian"), "crm_mon.txt": status([name], quorum=True), **files}


FAULTS = {
    "loopback": (
        {"oak": on_loopback("oak"), "elm": on_loopback("elm")},
        ["corosync on elm uses the loopback address", "In /etc/hosts on elm and oak", "Stop the cluster on elm and oak", "Start it again"],
    ),
    "loopback, corrected without a restart": (
        {"elm": on_loopback("elm", HOSTS)},
        ["corosync on elm uses the loopback address", "1. Stop the cluster on elm.", "Start it again on elm"],
    ),
    "loopback, and a peer that is not started yet": (
        {"oak": on_loopback("oak"), "elm": on_loopback("elm") | {"crm_mon.txt": None, "journal.log": None, "STOPPED": "now\n"}},
        ["corosync on oak uses the loopback address", "In /etc/hosts on elm and oak", "Stop the cluster"],
    ),
    "an old address": (
        {"oak": {"hosts": HOSTS.replace("192.0.2.2", "192.0.2.99")}},
        ["/etc/hosts on oak maps elm to 192.0.2.99", "printf '\\n%s\\n' '192.0.2.2 elm' >>/etc/hosts", "Stop the cluster on oak", "Start it again"],
    ),
    "the sample configuration": (
        {"elm": own_cluster()},
        ["In a cluster of its own: elm", "1 of 2 nodes", "cluster_name is debian on elm and wood on oak", "Stop the cluster on elm",
         "scp -p oak:/etc/corosync/corosync.conf", "scp -p oak:/etc/corosync/authkey", "mv /var/lib/pacemaker/cib/cib*", "systemctl start"],
    ),
    "the sample configuration, and Debian's line in /etc/hosts": (
        {"elm": own_cluster(hosts=f"127.0.1.1 elm\n{HOSTS}")},
        ["cluster_name is debian on elm and wood on oak", "Stop the cluster on elm", "scp -p", "In /etc/hosts on elm", "Start it again on elm"],
    ),
    "another cipher and loopback": (
        {"oak": on_loopback("oak") | {"corosync.conf": conf("oak", "elm", cipher="aes128")}},
        ["corosync on oak uses the loopback address", "scp -p", "In /etc/hosts on oak", "Start it again on oak"],
    ),
    "a list with only itself": (
        {"oak": own_cluster("oak")},
        ["In a cluster of its own: oak", "corosync.conf differs", "scp -p elm:/etc/corosync/corosync.conf"],
    ),
    "a file that was copied without a restart": (
        {"elm": own_cluster() | {"corosync.conf": conf("oak", "elm")}},
        ["corosync on elm still runs with an earlier corosync.conf", "Stop the cluster on elm", "mv /var/lib", "systemctl start"],
    ),
    "another cipher": (
        {"oak": {"corosync.conf": conf("oak", "elm", cipher="aes128")}},
        ["crypto_cipher is aes256 on elm and aes128 on oak", "If the corosync.conf of elm is the right one, stop the cluster on oak", "scp"],
    ),
    "two firewalls": (
        {node: {"firewall.txt": CLOSED.replace("RULE", "tcp dport 5405 accept")} for node in ("oak", "elm")},
        ["The firewalls of elm and oak do not open corosync's port 5405/udp", "[on elm, makes changes] $ nft insert rule inet f i 'ip saddr 192.0.2.1 udp",
         "[on oak, makes changes] $ nft insert rule inet f i 'ip saddr 192.0.2.2 udp"],
    ),
    "loopback and a firewall": (
        {"oak": on_loopback("oak"), "elm": {"firewall.txt": CLOSED}},
        ["corosync on oak uses the loopback address", "Open 5405/udp in the firewall of elm", "In /etc/hosts on oak", "Start it again on oak"],
    ),
    "a rule that no command can precede": (
        {"elm": {"firewall.txt": CLOSED.replace("RULE", "udp dport 5405 drop").replace("chain i", "chain i;j")}},
        ["A firewall rule on elm blocks corosync traffic", "Accept the other nodes ahead of that rule", "nft list ruleset"],
    ),
    "a rule": (
        {"elm": {"firewall.txt": "*filter\n:OUTPUT ACCEPT [0:0]\n-A OUTPUT -p udp -j DROP\nCOMMIT\n"}},
        ["A firewall rule on elm blocks corosync traffic", "iptables -t filter -I OUTPUT -d 192.0.2.1 -p udp --dport 5405 -j ACCEPT"],
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", FAULTS)
def test_the_cause_leads_and_its_repair_is_whole(tmp_path, name):
    changes, expected = FAULTS[name]
    text = screen(write(tmp_path, **changes))
    assert in_order(text, *expected), text
    headline = text.partition(" UTC ")[2].partition(" (")[0]
    assert any(part in headline for part in expected), text
    assert "no fence device" in text
    for idle in ("stonith_admin --confirm", "stonith_admin --reboot", "lost contact", "check which links", "Power "):
        assert idle not in text


def test_the_finding_that_explains_the_outage_repairs_every_node(tmp_path):
    rule = {"firewall.txt": CLOSED.replace("RULE", "udp dport 5405 drop")}
    findings = diagnosed(write(tmp_path, oak=rule, elm=rule))
    [cause] = {each.links.caused_by for each in findings if each.rule == "network-link-lost"}
    steps = next(each.steps for each in findings if each.number == cause)
    assert {command.nodes for command in commands_in(steps)} == {("oak",), ("elm",)}


def test_nodes_that_start_one_after_the_other_do_not_have_different_clocks(tmp_path):
    def own_log(node, number):
        """Each elects itself, and makes the same changes to the same CIB."""
        messages = [
            f"corosync[5]:   [TOTEM ] A new membership ({number}.5) was formed. Members joined: {number}",
            *(f"pacemaker-based[6]:  info: +  /cib:  @epoch={epoch}" for epoch in (3, 4)),
        ]
        times = (f"2026-05-04T09:5{minute}:{number}0.000000+00:00" for minute in range(3))
        return {"journal.log": "".join(f"{time} {node} {text}\n" for time, text in zip(times, messages, strict=True))}

    assert "clocks" not in screen(write(tmp_path, oak=own_log("oak", 1), elm=own_log("elm", 2)))


def test_nodes_that_have_just_started_are_not_fenced_nor_said_to_be_split(tmp_path):
    replies = {"firewall.txt": CLOSED.replace("RULE", "ct state established accept")}  # enough for corosync
    text = screen(write(tmp_path, elm=replies), "--all")
    assert "Starting, not yet joined" in text
    assert "stonith_admin --confirm" not in text
    assert "stonith_admin --reboot" not in text


@pytest.mark.parametrize(
    ("elm", "is_offered"),
    [
        ({"crm_mon.txt": None, "journal.log": None}, True),
        ({"crm_mon.txt": None, "journal.log": None, "STOPPED": "now\n"}, False),
    ],
    ids=["silent", "stopped"],
)
def test_only_a_node_that_does_not_answer_is_fenced(tmp_path, elm, is_offered):
    findings = diagnosed(write(tmp_path, elm=elm))
    commands = [command.text for finding in findings for command in commands_in(finding.steps)]
    assert ("stonith_admin --confirm elm" in commands) is is_offered


def test_a_third_node_in_a_cluster_of_its_own_does_not_hide_the_other_two(tmp_path):
    pair = {"crm_mon.txt": status(["elm", "ash"], ["oak"], quorum=True, web="Started elm")}
    text = screen(write(tmp_path, tuple(ADDRESSES), elm=pair, ash=pair, oak=own_cluster()))
    assert in_order(text, "In a cluster of its own: oak", "2 of 3 nodes online", "wood on ash and elm", "On oak, copy")
    assert "stonith_admin" not in text


def test_a_majority_that_waits_for_an_idle_node_is_restored_by_letting_it_in(tmp_path):
    pair = {"crm_mon.txt": status(["elm", "ash"], ["oak"], quorum=True)}
    text = screen(write(tmp_path, tuple(ADDRESSES), elm=pair, ash=pair, oak={"firewall.txt": CLOSED}))
    assert in_order(text, "The firewall of oak", "1. Open 5405/udp", "{ 192.0.2.2, 192.0.2.3 }"), text
    assert "stonith_admin" not in text


def test_a_node_that_has_lost_its_address_costs_the_others_neither_their_hosts_file_nor_a_restart(tmp_path):
    pair = {"crm_mon.txt": status(["elm", "ash"], ["oak"], quorum=True, web="Started elm")}
    lost = {"ip_addr.txt": "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536\n    inet 127.0.0.1/8 scope host lo\n"}
    text = screen(write(tmp_path, tuple(ADDRESSES), elm=pair, ash=pair, oak=lost))
    assert in_order(text, "1. Give oak the address 192.0.2.1", "Stop the cluster on oak", "Start it again on oak"), text
    assert "sed " not in text


def test_localhost_in_corosync_conf_is_not_taken_out_of_the_hosts_file(tmp_path):
    files = {"corosync.conf": conf("oak", "elm").replace("ring0_addr: elm", "ring0_addr: localhost")}
    text = screen(write(tmp_path, oak=files, elm=files | {"journal.log": log("elm", "127.0.0.1")}))
    assert "correct the node's own address in /etc/hosts or in corosync.conf" in text
    assert "sed " not in text


def test_a_running_cluster_learns_of_a_new_node_without_a_restart(tmp_path):
    pair = {"crm_mon.txt": status(["elm", "ash"], quorum=True, web="Started elm"), "corosync.conf": conf("elm", "ash")}
    peers = "".join(f"\t\tnodeid: {number}:\tdisconnected\n" for number in (1, 2))
    links = f"Local node ID 3, transport knet\nLINK ID 0 udp\n\taddr\t= 192.0.2.1\n\tstatus:\n{peers}"
    text = screen(write(tmp_path, ("elm", "ash", "oak"), elm=pair, ash=pair, oak={"links.txt": links}))
    assert in_order(text, "corosync.conf differs", "copy its corosync.conf to ash and elm", "corosync-cfgtool -R")
    assert "systemctl stop" not in text


def test_several_nodes_get_the_file_of_the_one_that_lists_them_all(tmp_path):
    text = screen(write(tmp_path, tuple(ADDRESSES), elm=own_cluster(), ash=own_cluster()))
    assert "On ash and elm, copy corosync.conf and authkey from oak" in text


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("127.0.1.1\telm.example.org elm\n192.0.2.2 elm\n", "# 127.0.1.1\telm.example.org elm\n192.0.2.2 elm\n"),
        ("127.0.0.1 elm localhost elm2\n", "127.0.0.1 localhost elm2\n192.0.2.2 elm\n"),
        ("127.0.0.1 localhost elm\n::1 localhost elm\n", "127.0.0.1 localhost\n::1 localhost\n192.0.2.2 elm\n"),
    ],
)
def test_the_commands_leave_the_name_with_its_real_address_and_keep_localhost(tmp_path, before, after):
    findings = diagnosed(write(tmp_path, elm=on_loopback("elm", f"::1 ip6-localhost\n{before}")))
    edits = [each.text for finding in findings for each in commands_in(finding.steps) if "/etc/hosts" in each.text]
    subprocess.run(["sh", "-ec", "\n".join(edits).replace("/etc/hosts", "hosts")], cwd=tmp_path / "elm", check=True)
    assert (tmp_path / "elm/hosts").read_text().replace("\n\n", "\n") == f"::1 ip6-localhost\n{after}"
