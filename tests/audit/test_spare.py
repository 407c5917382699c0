"""What goes stale on a spare node is found by comparing it with the node where the service runs."""

import re

import pytest

from ha_report.incident.audit_result import Start
from tests.audit.clusters import addresses, cib, rehearsed, running, service, told

UNIT = service(agent="shop").replace('class="ocf" provider="heartbeat"', 'class="systemd"')
GROUP = f'<group id="g">{service("fs", "Filesystem", directory="/srv/data")}{service("ip", "IPaddr2", ip="192.0.2.50")}{UNIT}</group>'
CIB = cib(GROUP, states=[running("fs", "ip", "app")])
SOCKETS = "Netid State Recv-Q Send-Q Local Address:Port Peer Address:Port Process\n"
LISTENER = 'tcp LISTEN 0 9 0.0.0.0:8080 0.0.0.0:* users:(("{}",pid={},fd=3))\n'


def path(name, mode="-rw-r--r--", owner="root", checksum="1"):
    return f"{mode}\tuid=0({owner})\tgid=0({owner})\t1\t1\t500\ta-{checksum}\t{name}\n"


PROGRAM, CONFIG = path("/usr/bin/shop", "-rwxr-xr-x"), path("/etc/shop.conf")
KEY, LOGS = path("/etc/shop.key", owner="shop"), path("/var/log/shop", "drwxr-xr-x", "shop")
CERTIFICATE = path("/etc/shop.crt", checksum="c")
NEEDS = (
    "program /usr/bin/shop, file /etc/shop.conf, file /etc/shop.key, file /etc/shop.crt, file /var/log/shop, "
    "file /etc/shop.d/x.conf, user shop, acl /etc/shop.key, host ledger:5432"
)


def files_of(number):
    return {
        "needs.txt": "# ha-report: needs\n"
        + "".join(row.replace(" ", "\tapp\t", 1) + "\n" for row in NEEDS.split(", ")),
        "paths.txt": f"# ha-report: paths\n{PROGRAM}{CONFIG}{KEY}{CERTIFICATE}{LOGS}missing\t/etc/shop.d/x.conf\n",
        "service_config.txt": f"# ha-report: service-config\n==> /etc/shop.conf\nname = node0{number}\nworkers = 4\n\n",
        "agents.txt": "# ha-report: agents\nsystemd:shop installed\n",
        "accounts.txt": "# ha-report: accounts\nshop\tuid=900(shop) gid=800(shop) groups=800(shop),103(ssl-cert)\n",
        "sysctl.txt": "# ha-report: sysctl\nnet.ipv4.ip_nonlocal_bind = 1\nvm.swappiness = 10\n",
        "units.txt": "# ha-report: units\nId=shop.service\nLoadState=loaded\nProtectSystem=no\n",
        "hosts": "127.0.0.1 localhost\n198.51.100.9 ledger\n",
        "ip_addr.txt": addresses(eth0=f"192.0.2.{number}/24"),
        "ip_route.txt": "192.0.2.0/24 dev eth0 proto kernel scope link\n198.51.100.0/24 via 192.0.2.254 dev eth0\n",
        "firewall.txt": "table inet filter {\n chain input {\n  type filter hook input priority filter; policy drop;\n  tcp dport 8080 accept\n }\n}\n",
        "sockets.txt": SOCKETS,
    }


HOME = files_of(1)
HOME |= {"sockets.txt": SOCKETS + LISTENER.format("shop", 7), "needs.txt": HOME["needs.txt"] + "process\tapp\t7 shop\n"}
EDITED = ("paths.txt", CONFIG, path("/etc/shop.conf", checksum="2"))
OTHER_KEY = ("paths.txt", KEY, path("/etc/shop.key", owner="shop", checksum="2"))
STALE = {
    "no program": ([("paths.txt", PROGRAM, "missing\t/usr/bin/shop\n")], "will fail.*node01 has /usr/bin/shop"),
    "not executable": ([("paths.txt", "-rwxr-xr-x", "-rw-r--r--")], "will fail.*/usr/bin/shop is root:root 644"),
    "no log folder": ([("paths.txt", LOGS, "missing\t/var/log/shop\n")], "at risk.*node01 has /var/log/shop"),
    "another owner": ([("paths.txt", LOGS, path("/var/log/shop", "drwxr-xr-x"))], "at risk.*/var/log/shop is root:root"),
    "another line": ([EDITED, ("service_config.txt", "= 4", "= 0")], 'at risk.*"workers = 0" on node02, and "workers = 4"'),
    "a further file": ([("paths.txt", "missing\t/etc/shop.d/x.conf\n", path("/etc/shop.d/x.conf"))], "at risk.*node02 has /etc/shop.d/x.conf"),
    "half of a pair": ([OTHER_KEY], "at risk.*/etc/shop.key differs"),
    "a lock": ([("needs.txt", "user\t", "file\tapp\t/var/lib/shop.lock\nuser\t"), ("paths.txt", LOGS, LOGS + path("/var/lib/shop.lock"))], "at risk.*has the lock file"),
    "no group of the unit": ([("needs.txt", "user\t", "no-group\tapp\tweb\nuser\t")], "at risk.*group web, which node02 lacks"),
    "no library": ([("needs.txt", "user\t", "no-library\tapp\tlibz.so.1\nuser\t")], "at risk.*needs the library libz.so.1"),
    "a masked dependency": ([("needs.txt", "user\t", "dependency\tapp\tdb.service masked\nuser\t")], "will fail.*requires db.service"),
    "another uid": ([("accounts.txt", "uid=900", "uid=901")], "at risk.*user ID 901 on node02, and 900"),
    "another gid": ([("accounts.txt", "gid=800", "gid=801")], "at risk.*group ID 801 on node02, and 800"),
    "no group": ([("accounts.txt", ",103(ssl-cert)", "")], "at risk.*in the group ssl-cert on node01, but not"),
    "a sysctl": ([("sysctl.txt", "bind = 1", "bind = 0")], "at risk.*ip_nonlocal_bind is 0 on node02"),
    "a sandbox": ([("units.txt", "=no", "=strict")], "at risk.*ProtectSystem is strict on node02"),
    "no carrier": ([("ip_addr.txt", "UP,LOWER_UP", "UP,NO-CARRIER")], "at risk.*eth0 of node02 has no carrier"),
    "a port in use": ([("sockets.txt", SOCKETS, SOCKETS + LISTENER.format("java", 9))], "will fail.*java .pid 9. is using port 8080"),
    "a socket unit": ([("sockets.txt", SOCKETS, SOCKETS + LISTENER.format("systemd", 1))], "at risk.*systemd .pid 1. is using port 8080"),
    "no ACL": ([("needs.txt", "acl\tapp\t/etc/shop.key\n", "")], "at risk.*shop.key has an access control list on node01, but not"),
    "a closed port": ([("firewall.txt", "8080", "22")], "at risk.*no rule accepts 8080"),
    "no name": ([("hosts", "ledger", "other")], "at risk.*ledger is in /etc/hosts on node01"),
    "an old address": ([("hosts", "100.9", "100.8")], "at risk.*gives ledger the address 198.51.100.8 on node02"),
    "no route": ([("ip_route.txt", "198.51.100.0/24", "203.0.113.0/24")], "at risk.*node01 has a route to 198.51.100.0/24"),
}  # fmt: skip


def rehearsal_with(folder, *changes):
    spare = files_of(2)
    for name, old, new in changes:
        assert old in spare[name]
        spare[name] = spare[name].replace(old, new)
    files = {
        f"{node}/{name}": text for node, own in (("node01", HOME), ("node02", spare)) for name, text in own.items()
    }
    return rehearsed(folder, CIB, files)


@pytest.mark.parametrize("name", STALE)
def test_what_is_stale_on_the_spare_is_named(name, tmp_path):
    changes, expected = STALE[name]
    found = told(rehearsal_with(tmp_path, *changes))
    assert [bool(re.match(expected, problem)) for problem in found] == [True], found


@pytest.mark.parametrize(("address", "is_named"), [("192.0.2.1", True), ("192.0.2.50", False)])
def test_a_configuration_that_listens_on_an_address_of_one_node_is_named(address, is_named, tmp_path):
    nodes = {"node01": HOME | {"sockets.txt": HOME["sockets.txt"].replace("0.0.0.0:8080", f"{address}:8080")}}
    files = {
        f"{node}/{name}": text.replace("workers = 4", f"listen = {address}")
        for node, own in (nodes | {"node02": files_of(2)}).items()
        for name, text in own.items()
    }
    found = told(rehearsed(tmp_path, CIB, files))
    assert ["which only node01 has" in problem for problem in found] == [True] * is_named


def test_a_route_that_the_cluster_sets_is_not_missing(tmp_path):
    group = GROUP.replace(UNIT, service("way", "Route", destination="198.51.100.0/24") + UNIT)
    spare = files_of(2) | {"ip_route.txt": "192.0.2.0/24 dev eth0 proto kernel scope link\n"}
    files = {
        f"{node}/{name}": text for node, own in (("node01", HOME), ("node02", spare)) for name, text in own.items()
    }
    assert told(rehearsed(tmp_path, cib(group, states=[running("fs", "ip", "way", "app")]), files)) == []


def test_what_differs_on_purpose_is_no_problem(tmp_path):
    own_pair = OTHER_KEY, ("paths.txt", "a-c", "a-d")
    tuning = ("sysctl.txt", "swappiness = 10", "swappiness = 60")
    elsewhere = ("sockets.txt", SOCKETS, SOCKETS + LISTENER.format("java", 9).replace("8080", "8081"))
    found = rehearsal_with(tmp_path, EDITED, *own_pair, tuning, elsewhere)
    assert (told(found), found.scenarios[0].fates[0].start) == ([], Start.NO_OBSTACLE)
