"""A file is overwritten, or a tree given to another owner, only if that destroys nothing of the node's own."""

from contextlib import contextmanager

import pytest

from ha_report.cluster.model.node_system import ConfigLine
from ha_report.cluster.nodes.service_config_differences import differing_lines
from ha_report.diagnosis.probes.file_repairs import commands_to_replace_value, is_cured_by_copy
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.owned_trees import tree_to_give_back
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.folded_failures import failures_at
from tests.diagnosis.advice.clusters import HERE
from tests.diagnosis.advice.small_clusters import cluster_of, interface
from tests.diagnosis.causes.two_nodes import paths
from tests.support.excerpts import line, result, start, stop

BLUE_ADDRESS = {"blue/ip_addr.txt": interface("eth0", "192.0.2.2/24") + interface("lo", "127.0.0.1/8")}
TREE = ("/srv/shop", "/srv/shop/data", "/srv/shop/data/a", "/srv/shop/data/b")


@contextmanager
def inquiry_on(files, earlier="", resources="primitive web apache"):
    """Give the inquiry into web, which ran on blue and fails on red."""
    logs = {
        "blue/messages": start(1, node="blue") + stop(2, node="blue"),
        "red/messages": earlier + result(100, "start", 1),
    }
    with cluster_of(logs | files, resources) as data:
        yield Inquiry(data, trouble_of_failure(data, failures_at(data, "web", "red")[0]), "red", ("blue",))


@pytest.mark.parametrize(
    ("own", "on_peer", "facts", "is_copied"),
    [
        ("mode fast\nport 80", "mode safe\nport 80", {}, True),
        ("mode fast\nport 80", "port 80", {}, True),
        ("mode fast\nname red", "mode safe\nname blue", {}, False),
        ("name rde", "name blue", {}, False),
        ("bind 192.0.2.9", "bind 192.0.2.2", BLUE_ADDRESS, False),
        ("bind 192.0.2.9", "bind 192.0.2.50", BLUE_ADDRESS, True),
        ("bind 192.0.2.9", "bind 192.0.2.50", {}, False),
        ("bind 192.0.2.9", "bind 127.0.0.1", BLUE_ADDRESS, True),
    ],
)
def test_a_peers_file_is_not_copied_if_it_has_that_peers_name_or_address(own, on_peer, facts, is_copied):
    files = {
        f"{node}/service_config.txt": f"# ha-report: service-config\n==> /etc/shop.conf\n{text}\n\n"
        for node, text in (("red", own), ("blue", on_peer))
    }
    with inquiry_on(files | facts) as inquiry:
        (difference,) = differing_lines(inquiry.data, "red", "blue")
        assert is_cured_by_copy(inquiry, "blue", difference) is is_copied


@pytest.mark.parametrize(
    ("number", "text", "new", "is_edited"),
    [
        (3, "bind 10.0.0.1", "10.0.0.2", True),
        (0, "bind 10.0.0.1", "10.0.0.2", False),
        (3, "bind 10.0.0.10 10.0.0.1", "10.0.0.2", False),
        (3, "bind 10.0.0.1", "a&b", False),
    ],
)
def test_a_value_is_replaced_only_if_nothing_else_can_be_hit(number, text, new, is_edited):
    commands = commands_to_replace_value(ConfigLine("/etc/shop.conf", number, text, HERE), "10.0.0.1", new)
    assert [r"3s|10\.0\.0\.1|10.0.0.2|" in command.text for command in commands] == [True] * is_edited


def tree(owners):
    """Return paths.txt for the two directories and two files of TREE; an owner "-" leaves one out."""
    modes = ("drwx------",) * 2 + ("-rw-------",) * 2
    rows = zip(TREE, modes, owners.split(), strict=True)
    return paths(*(f"{path} {mode} {owner}" for path, mode, owner in rows if owner != "-"))


@pytest.mark.parametrize(
    ("own", "on_peer", "asked", "typed", "top"),
    [
        ("ann ann ann ann", "clerk clerk clerk clerk", 2, "", "/srv/shop"),
        ("clerk ann ann ann", "clerk clerk clerk clerk", 2, "", "/srv/shop/data"),
        ("clerk ann ann ann", "clerk clerk clerk clerk", 1, "", "/srv/shop/data"),
        ("ann ann ann ann", "ann clerk clerk clerk", 2, "", "/srv/shop/data"),
        ("ann ann ann ann", "- clerk clerk clerk", 2, "", "/srv/shop/data"),
        ("clerk clerk ann ann", "clerk clerk clerk clerk", 2, "", None),
        ("ann ann ann ann", "clerk clerk clerk backup", 2, "", None),
        ("ann ann ann ann", "root root root root", 2, "", None),
        ("ann ann ann ann", "ann ann ann ann", 2, "", None),
        ("clerk ann clerk clerk", "clerk clerk clerk clerk", 1, "", None),
        ("clerk ann - -", "clerk clerk clerk clerk", 1, "", None),
        ("clerk ann - -", "clerk clerk clerk clerk", 1, "chown -R ann /srv/shop/data", "/srv/shop/data"),
        ("clerk ann - -", "clerk clerk clerk clerk", 1, "chown ann /srv/shop/data", None),
        ("clerk ann - -", "clerk clerk clerk clerk", 1, "chown -R ann /srv/other", None),
        ("clerk ann - -", "clerk clerk - -", 1, "chown -R ann /srv/shop/data", None),
    ],
)
def test_a_tree_is_given_back_only_as_far_as_the_peer_shows_one_owner_and_the_fault_reaches(
    own, on_peer, asked, typed, top
):
    earlier = line(40, "red", "sudo", f" ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/{typed}") if typed else ""
    with inquiry_on({"red/paths.txt": tree(own), "blue/paths.txt": tree(on_peer)}, earlier) as inquiry:
        status, good = (inquiry.status(TREE[asked], node) for node in ("red", "blue"))
        assert tree_to_give_back(inquiry, status, "blue", good) == top


def test_a_tree_ends_below_a_directory_of_the_system():
    files = {
        f"{node}/paths.txt": paths(
            f"/srv drwxr-xr-x {owner}", f"/srv/shop drwx------ {owner}", f"/srv/shop/a -rw------- {owner}"
        )
        for node, owner in (("red", "ann"), ("blue", "clerk"))
    }
    with inquiry_on(files) as inquiry:
        status, good = (inquiry.status("/srv/shop/a", node) for node in ("red", "blue"))
        assert tree_to_give_back(inquiry, status, "blue", good) == "/srv/shop"
