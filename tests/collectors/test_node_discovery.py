"""Which nodes a cluster has, as its files tell it."""

import pytest

from collectors import cluster_members
from collectors.node import login_errors, ssh
from ha_report.errors import UserError

OUTPUTS = {
    "crm_node of Pacemaker 2": (cluster_members.nodes_in_crm_node, "1 node01 member\n2 node02 lost\n"),
    "crm_node with a node of unknown state": (cluster_members.nodes_in_crm_node, "1 node01 member\n2 node02 \n"),
    "crm_node of Pacemaker 1.0": (cluster_members.nodes_in_crm_node, "3232235777 node01\n3232235778 node02\n"),
    "CIB": (
        cluster_members.nodes_in_cib,
        (
            '<nodes><node id="1" uname="node01"/><node uname="node02" id="2"><instance_attributes id="x"/></node>'
            '<node id="r" type="remote" uname="remote01"/></nodes><node_state id="1" uname="node01"/>'
        ),
    ),
    "corosync.conf": (
        cluster_members.nodes_in_corosync_conf,
        "nodelist {\n  node {\n    ring0_addr: 10.0.0.1\n    name: node01\n  }\n  node {\n    ring0_addr: node02\n  }\n}\n",
    ),
    "cluster.conf": (
        cluster_members.nodes_in_cluster_conf,
        '<clusternodes><clusternode nodeid="1" name="node01"><fence/></clusternode><clusternode name="node02" nodeid="2"/>',
    ),
    "ha.cf": (cluster_members.nodes_in_ha_cf, "udpport 694\nnode node01\nnode\tnode02 # the other\n#node node03\n"),
    "hostcache": (
        cluster_members.nodes_in_hostcache,
        "node01\t4f5ad8a2-3ad4-4f42-a3ee-6d6a6e9a4e5b\t100\nnode02\t2f5ad8a2-3ad4-4f42-a3ee-6d6a6e9a4e5b\t100\n",
    ),
}


@pytest.mark.parametrize(("reader", "text"), OUTPUTS.values(), ids=OUTPUTS)
def test_the_nodes_are_read(reader, text):
    assert list(cluster_members.unique(reader(text))) == ["node01", "node02"]


@pytest.mark.parametrize("reader", cluster_members.READERS.values())
def test_empty_input_gives_no_node(reader):
    assert reader("") == []


@pytest.mark.parametrize("name", ["-x", "a b", "a;b", "a$b", "a\nb", "", "a'b", "../x", "a" * 300])
def test_a_name_that_could_do_harm_is_refused(name):
    with pytest.raises(UserError, match="not a valid node name"):
        ssh.check_name(name)


@pytest.mark.parametrize("name", ["node01", "NODE_1", "node01.example.com", "10.0.0.1", "fe80::1%eth0", "1"])
def test_names_and_addresses_are_taken(name):
    assert ssh.check_name(name) == name


@pytest.mark.parametrize(
    ("said", "words"),
    [
        ("ssh: connect to host a port 22: Connection timed out", "does not answer"),
        ("ssh: connect to host a port 22: No route to host", "does not answer"),
        ("ssh: Could not resolve hostname a: Name or service not known", "/etc/hosts"),
        ("Host key verification failed.", "compare the key"),
        ("kex_exchange_identification: Connection closed by remote host", "closed the connection at the login"),
        ("ssh_dispatch_run_fatal: Connection to a port 22: error in libcrypto", "DEFAULT:SHA1"),
        ("Bad server host key: Invalid key length", "RequiredRSASize"),
        ("Password change required but no TTY available.", "password has expired"),
        ("Could not chdir to home directory /home/ann: Permission denied\nsudo: not found", "sudo is not installed"),
        ("Idle sessions are timed out.\nConnection closed by 192.0.2.1 port 22", "closed the connection at the login"),
        ("Timeout, server a not responding.\r\n", "does not answer"),
        ("sudo-rs: interactive authentication is required", "add --ask-sudo-password"),
        ("sudo-rs: I'm sorry ann. I'm afraid I can't do that", "ALL=(root) /bin/sh"),
        ("something else\n", "something else"),
        ("", "exit status 255"),
    ],
)
def test_ssh_errors_are_explained(said, words):
    assert words in login_errors.explain_failure(said, 255, "a")


@pytest.mark.parametrize(
    ("names", "listed_in", "asked", "is_member"),
    [
        (("node1",), "corosync.conf", "ws", False),  # the sample of Debian's package
        (("node01", "node02"), "corosync.conf", "node01.example.com", True),
        (("10.0.0.1", "10.0.0.2"), "corosync.conf", "node01", True),
        (("127.0.0.1",), "corosync.conf", "node01", False),
        (("node01", "node02"), "crm_node.txt", "other", True),
        ((), None, "node01", False),
    ],
)
def test_a_machine_whose_configuration_names_others_alone_is_in_no_cluster(names, listed_in, asked, is_member):
    assert cluster_members.ClusterNodes(names, listed_in, asked).is_member == is_member
