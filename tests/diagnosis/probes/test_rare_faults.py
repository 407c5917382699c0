"""Mounts, routes, listeners and accounts explain an error, and what only resembles a cause does not."""

import pytest

from tests.diagnosis.causes.two_nodes import (
    HOSTS,
    LINK,
    PACKAGES,
    SOCKETS,
    examiner,
    mounts,
    paths,
    result,
)

pytestmark = pytest.mark.bulk


@pytest.fixture
def examine(tmp_path):
    return examiner(tmp_path)


STORAGE = "primitive fs Filesystem params device=/dev/sdb directory=/srv/tally fstype=xfs options=noatime,noexec\n"
NO_WAY, REFUSED = "connect to 198.51.100.7: Network is unreachable", "connect to 127.0.0.1:7420: Connection refused"
DEFAULT, DEAD_END = "default via 192.0.2.254 dev eth0\n", "unreachable 198.51.100.0/24\n"
OTHER_PORT = SOCKETS.replace("7420", "22")
# The message, what the bundle has, words of the title or the cause, and words of a step.
FACTS = {
    "noexec on the node": (
        "sh: 1: /opt/tally/run: Permission denied",
        {"disks": (mounts("rw"), mounts("rw,noexec"))},
        "/opt/tally/run is on /opt, which is mounted noexec",
        "mount /opt on node02 without noexec",
    ),
    "noexec in the cluster": (
        "/srv/tally/bin/tally: Permission denied",
        {"others": STORAGE},
        "is on /srv/tally, which is mounted noexec",
        "$ crm resource param fs set options noatime",
    ),
    "read-only mount": (
        "cannot write /opt/tally/db: Read-only file system",
        {"disks": (mounts("rw"), mounts("ro"))},
        "/opt is mounted read-only on node02",
        "Make /opt writable again on node02",
    ),
    "no mode on any node": (
        "/opt/bin/tally: Permission denied",
        {"paths": (paths("/opt/bin/tally -rw-r--r-- root"),) * 2},
        "/opt/bin/tally is not executable",
        "$ chmod a+x /opt/bin/tally",
    ),
    "dead end": (
        NO_WAY,
        {"ip_route": (DEFAULT + LINK, DEFAULT + LINK + DEAD_END)},
        "the route unreachable 198.51.100.0/24, which discards packets",
        "$ ip route del unreachable 198.51.100.0/24",
    ),
    "no route on any node": (NO_WAY, {"ip_route": (LINK, LINK)}, "No route of node02 leads to 198.51.100.7", "add a route to it"),
    "no address in the segment": (
        NO_WAY,
        {"ip_route": (LINK + "198.51.100.0/24 dev eth1 proto kernel scope link\n", LINK)},
        "node01 has a route to 198.51.100.0/24",
        "Set up an address in 198.51.100.0/24 on node02",
    ),
    "server on another address": (
        REFUSED,
        {"sockets": ("", SOCKETS.replace("0.0.0.0:7420", "192.0.2.2:7420"))},
        "nothing listens on 127.0.0.1:7420, as relay listens on 192.0.2.2 only",
        "Make relay listen on 127.0.0.1 in its configuration on node02",
    ),
}  # fmt: skip


@pytest.mark.parametrize(("said", "facts", "cause", "words"), FACTS.values(), ids=FACTS)
def test_the_facts_of_the_node_explain_an_error(examine, said, facts, cause, words):
    finding = examine(said, **facts)
    assert cause in f"{finding.title} {finding.cause}"
    assert any(words in step for step in finding.remedy)


# The message, what the bundle has, and words that would be wrong.
NEAR_MISSES = {
    "a sandbox beside a read-only mount": (
        "cannot write /opt/tally/db: Read-only file system", {"disks": (mounts("rw"), mounts("ro"))}, "ProtectSystem=",
    ),
    "a file that is read": ("cannot open /srv/tally/db: Permission denied", {"others": STORAGE}, "noexec"),
    "a log that a script writes": ("run: line 3: /srv/tally/run.log: Permission denied", {"others": STORAGE}, "noexec"),
    "a dead end behind a route": (
        NO_WAY, {"ip_route": (LINK + "198.51.100.0/24 via 192.0.2.250 dev eth0\n" + DEAD_END,) * 2}, "discards",
    ),
    "the last resort of IPv6": (
        NO_WAY, {"ip_route": (LINK + "unreachable default dev lo table unspec proto kernel metric 4294967295\n",) * 2}, "discards",
    ),
    "a default route": (NO_WAY, {"ip_route": (DEFAULT + LINK,) * 2}, "No route of"),
    "the manual of the service": ("giving up", {"versions": (PACKAGES + "tally-doc 1.0\n", PACKAGES)}, "tally-doc"),
    "a client of its own port": (REFUSED, {"sockets": ("", SOCKETS.replace("relay", "tallyd").replace("0.0.0.0:7420", "192.0.2.2:7420"))}, "listens on 192.0.2.2 only"),
    "its own server": (REFUSED, {"sockets": (SOCKETS.replace("relay", "tallyd"), OTHER_PORT)}, "start at boot"),
    "a server of the cluster": (
        REFUSED,
        {"sockets": (SOCKETS, OTHER_PORT), "others": "primitive a systemd:relay@a\nprimitive b systemd:relay@b\n"},
        "start at boot",
    ),
    "a socket unit": (REFUSED, {"sockets": (SOCKETS.replace('"relay",pid=77', '"systemd",pid=1'), OTHER_PORT)}, "Start systemd"),
    "a server that started long before": (
        REFUSED,
        {"sockets": ("", SOCKETS), "others": "primitive relay systemd:relay\n", "more_log": ("", result(2, "node02", "start", "ok").replace("books", "relay"))},
        "it started before",
    ),
    "a key of each node": ("giving up", {"paths": [paths(f"/etc/tally/a.key -rw------- root a-{each}") for each in (1, 2)]}, "differs"),
    "the name of an exception": (
        "java.net.UnknownHostException: vault.shop.example: Name or service not known",
        {"hosts": (HOSTS, HOSTS)},
        "the name java.net",
    ),
}  # fmt: skip


@pytest.mark.parametrize(("said", "facts", "words"), NEAR_MISSES.values(), ids=NEAR_MISSES)
def test_a_fact_that_only_resembles_the_cause_is_not_blamed(examine, said, facts, words):
    finding = examine(said, **facts)
    assert words not in " ".join((finding.title, finding.cause, *finding.remedy))


def test_files_on_shared_storage_are_not_given_to_an_account_with_another_number(examine):
    entries = "# ha-report: data-folders\n==> /srv/tally\nitself\tdrwxr-xr-x\tuid=9(clerk)\tgid=9(clerk)\n4\t-rw-------\tuid=8(UNKNOWN)\tgid=8(UNKNOWN)\n"
    finding = examine(
        "cannot open /srv/tally/db: Permission denied",
        "user=clerk",
        others=STORAGE,
        accounts=[f"# ha-report: accounts\nclerk\tuid={uid}(clerk) gid=9(clerk)\n" for uid in (8, 9)],
        paths=("", paths("/srv/tally drwxr-xr-x clerk")),
        disks=("", mounts("rw").replace("/opt", "/srv/tally")),
        data_folders=("", entries),
    )
    assert "clerk has another user ID on this node" in finding.title
    assert "clerk has the user ID 9 on node02, and 8 on node01" in finding.cause
    assert not any("chown" in step for step in finding.remedy)


@pytest.mark.parametrize("order", ["books relay", "relay books"])
def test_a_client_in_one_group_with_its_server_is_not_said_to_lack_an_order(examine, order):
    started = result(6, "node02", "start", "ok").replace("books", "relay")
    others = f"primitive relay systemd:relay\ngroup both {order}\n"
    finding = examine(REFUSED, more_log=("", started), others=others, sockets=("", SOCKETS))
    assert "before" not in finding.title
