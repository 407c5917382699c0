"""What the files of two nodes show to be in the way on the spare, without any recorded needs."""

import re

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.results.audit import StartPrediction
from ha_report.results.step import lines_of
from tests.audit.clusters import addresses, cib, problem_texts, rehearsed, running, service
from tests.diagnosis.causes.two_nodes import mounts

pytestmark = pytest.mark.bulk

UNIT = service(agent="shop", server="ledger:5432").replace('class="ocf" provider="heartbeat"', 'class="systemd"')
GROUP = f'<group id="g">{service("fs", "Filesystem", directory="/srv/data")}{service("ip", "IPaddr2", ip="192.0.2.50")}{UNIT}</group>'
CIB = cib(GROUP, states=[running("fs", "ip", "app")])
SOCKETS = "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\n"
LISTENER = 'tcp LISTEN 0 9 0.0.0.0:8080 0.0.0.0:* users:(("{}",pid={},fd=3))\n'


def path(name, mode="-rw-r--r--", owner="root", checksum="1"):
    return f"{mode}\tuid=0({owner})\tgid=0({owner})\t1\t1\t500\ta-{checksum}\t{name}\n"


def files_of(number):
    return {
        "agents.txt": "# ha-report: agents\nsystemd:shop installed\n",
        "accounts.txt": "# ha-report: accounts\nshop\tuid=900(shop) gid=800(shop) groups=800(shop),103(ssl-cert)\n",
        "sysctl.txt": "# ha-report: sysctl\nnet.ipv4.ip_nonlocal_bind = 1\nvm.swappiness = 10\nnet.ipv4.ip_unprivileged_port_start = 0\n",
        "versions.txt": "coreutils\t9.1-1\ncorosync\t3.1.7-1\npacemaker\t2.1.5-1\nresource-agents\t1:4.12.0-2\ntools\t2.0-1\n",
        "disks.txt": mounts("ro").replace("/opt", "/usr"),
        "security.txt": "# ha-report: security\nSELinux status: enabled\nCurrent mode: permissive\n"
        "apparmor module is loaded.\nshop (complain)\n/usr/bin/man (complain)\n",
        "syslog": f"2026-11-23T12:00:00+00:00 node0{number} pacemakerd[5]: notice: Starting Pacemaker 2.1.5\n",
        "units.txt": "# ha-report: units\nId=shop.service\nLoadState=loaded\nUser=shop\n",
        "hosts": "127.0.0.1 localhost\n198.51.100.9 ledger\n",
        "ip_addr.txt": addresses(eth0=f"192.0.2.{number}/24"),
        "ip_route.txt": "192.0.2.0/24 dev eth0 proto kernel scope link\n198.51.100.0/24 via 192.0.2.254 dev eth0\n",
        "firewall.txt": "table inet filter {\n chain input {\n  type filter hook input priority filter; policy drop;\n  tcp dport 8080 accept\n }\n}\n",
        "sockets.txt": SOCKETS,
    }


HOME = files_of(1) | {"sockets.txt": SOCKETS + LISTENER.format("shop", 7)}
STALE = {
    "another uid": ([("accounts.txt", "uid=900", "uid=901")], "at risk.*user ID 901 on node02, and 900"),
    "another gid": ([("accounts.txt", "gid=800", "gid=801")], "at risk.*group ID 801 on node02, and 800"),
    "no carrier": ([("ip_addr.txt", "UP,LOWER_UP", "UP,NO-CARRIER")], "at risk.*eth0 of node02 has no carrier"),
    "a port of an unknown process": ([("sockets.txt", SOCKETS, SOCKETS + "tcp LISTEN 0 9 0.0.0.0:8080 0.0.0.0:*\n")], "at risk.*another process is using port 8080"),
    "a socket unit": ([("sockets.txt", SOCKETS, SOCKETS + LISTENER.format("systemd", 1))], "at risk.*systemd .pid 1. is using port 8080"),
    "a closed port": ([("firewall.txt", "8080", "22")], "at risk.*firewall of node02 blocks port 8080/tcp of app"),
    "no name": ([("hosts", "ledger", "other")], "at risk.*ledger is in /etc/hosts on node01"),
    "no route": ([("ip_route.txt", "198.51.100.0/24", "203.0.113.0/24")], "at risk.*node01 has a route to 198.51.100.0/24"),
    "another MTU": ([("ip_addr.txt", "mtu 1500", "mtu 1400")], "at risk.*MTU of eth0 is 1400 on node02, and 1500 on node01"),
    "a rule against the port": ([("firewall.txt", "8080 accept", "8080 drop")], "at risk.*firewall of node02 blocks port 8080/tcp of app"),
    "SELinux": ([("security.txt", "permissive", "enforcing")], "at risk.*SELinux is enforcing on node02, and permissive on node01"),
    "AppArmor": ([("security.txt", "shop (complain)", "shop (enforce)")], "at risk.*AppArmor shop is enforce on node02"),
}  # fmt: skip


def rehearsal_with(folder, *changes, home=HOME, text=CIB):
    spare = files_of(2)
    for name, old, new in changes:
        assert old in spare[name]
        spare[name] = spare[name].replace(old, new)
    files = {
        f"{node}/{name}": text for node, own in (("node01", home), ("node02", spare)) for name, text in own.items()
    }
    return rehearsed(folder, text, files)


@pytest.mark.parametrize("name", STALE)
def test_what_is_stale_on_the_spare_is_named(name, tmp_path):
    changes, expected = STALE[name]
    found = problem_texts(rehearsal_with(tmp_path, *changes))
    assert [bool(re.match(expected, problem)) for problem in found] == [True], found


@pytest.mark.parametrize(
    ("new", "said"), [("22 accept", "no rule accepts 8080"), ("8080 drop", 'has the rule "tcp dport 8080 drop"')]
)
def test_the_port_of_a_service_without_an_address_is_compared_too(new, said, tmp_path):
    alone = cib(UNIT, states=[running("app")])
    [problem] = problem_texts(rehearsal_with(tmp_path, ("firewall.txt", "8080 accept", new), text=alone))
    assert said in problem


def test_a_route_that_the_cluster_sets_is_not_missing(tmp_path):
    group = GROUP.replace(UNIT, service("way", "Route", destination="198.51.100.0/24") + UNIT)
    spare = files_of(2) | {"ip_route.txt": "192.0.2.0/24 dev eth0 proto kernel scope link\n"}
    files = {
        f"{node}/{name}": text for node, own in (("node01", HOME), ("node02", spare)) for name, text in own.items()
    }
    assert problem_texts(rehearsed(tmp_path, cib(group, states=[running("fs", "ip", "way", "app")]), files)) == []


def test_what_differs_on_purpose_is_no_problem(tmp_path):
    tuning = ("sysctl.txt", "swappiness = 10", "swappiness = 60")
    elsewhere = ("sockets.txt", SOCKETS, SOCKETS + LISTENER.format("java", 9).replace("8080", "8081"))
    low_ports = ("sysctl.txt", "start = 0", "start = 1024")
    other_profile = ("security.txt", "man (complain)", "man (enforce)")
    own_address = ("hosts", "198.51.100.9", "192.0.2.2")
    found = rehearsal_with(tmp_path, tuning, elsewhere, low_ports, other_profile, own_address)
    assert (problem_texts(found), found.scenarios[0].impacts[0].start) == ([], StartPrediction.NOT_KNOWN)


@pytest.mark.parametrize(("mode", "has_denials"), [("permissive", True), ("disabled", False)])
def test_denials_are_looked_for_only_where_they_are_logged(tmp_path, mode, has_denials):
    home = HOME | {"security.txt": HOME["security.txt"].replace("permissive", mode)}
    (problem,) = rehearsal_with(tmp_path, *STALE["SELinux"][0], home=home).problems
    assert ("Look for denials on node01" in " ".join(lines_of(problem.fix))) is has_denials


def test_a_disk_that_the_spare_lacks_is_attached_and_not_copied(tmp_path):
    files = {
        "node01/paths.txt": "# ha-report: paths\n" + path("/dev/sdb", "brw-rw----"),
        "node02/paths.txt": "# ha-report: paths\nmissing\t/dev/sdb\n",
    }
    text = cib(service("app", "Filesystem", device="/dev/sdb", directory="/srv/data"))
    (problem,) = rehearsed(tmp_path, text, files).problems
    assert lines_of(problem.fix)[0] == "Attach the disk to node02, under the name /dev/sdb."


def test_why_says_that_a_start_may_fail_where_that_is_not_certain(tmp_path):
    rehearsal_with(tmp_path, *STALE["no name"][0])
    (tmp_path / "node01/cib.xml").write_text(cib(UNIT, states=[running("app")]))
    output = CliRunner().invoke(main, ["why", str(tmp_path), "app", "node02"]).stdout
    assert "The start of app there may fail" in " ".join(output.split())
