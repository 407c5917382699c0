"""What goes stale on a spare node is found by comparing it with the node where the service runs."""

import re

import pytest

from ha_report.incident.audit_result import Start
from tests.audit.clusters import addresses, cib, rehearsed, running, service, told
from tests.rules.two_nodes import mounts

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
    "file /etc/shop.d/x.conf, user shop, acl /etc/shop.key, host ledger:5432, "
    "certificate 9000000000 /etc/shop.crt, certified 77 /etc/shop.crt, key 77 /etc/shop.key"
)
LOG_MOUNT = "/dev/sda3 /var/log/shop ext4 rw 0 0\n"


def files_of(number):
    return {
        "needs.txt": "# ha-report: needs\n"
        + "".join(row.replace(" ", "\tapp\t", 1) + "\n" for row in NEEDS.split(", ")),
        "paths.txt": f"# ha-report: paths\n{PROGRAM}{CONFIG}{KEY}{CERTIFICATE}{LOGS}missing\t/etc/shop.d/x.conf\n",
        "service_config.txt": f"# ha-report: service-config\n==> /etc/shop.conf\nname = node0{number}\nworkers = 4\n\n",
        "agents.txt": "# ha-report: agents\nsystemd:shop installed\n",
        "accounts.txt": "# ha-report: accounts\nshop\tuid=900(shop) gid=800(shop) groups=800(shop),103(ssl-cert)\n",
        "sysctl.txt": "# ha-report: sysctl\nnet.ipv4.ip_nonlocal_bind = 1\nvm.swappiness = 10\nnet.ipv4.ip_unprivileged_port_start = 0\n",
        "versions.txt": "coreutils\t9.1-1\ncorosync\t3.1.7-1\npacemaker\t2.1.5-1\nresource-agents\t1:4.12.0-2\ntools\t2.0-1\n",
        "disks.txt": mounts("ro").replace("/opt", "/usr") + LOG_MOUNT,
        "security.txt": "# ha-report: security\nSELinux status: enabled\nCurrent mode: permissive\n"
        "apparmor module is loaded.\nshop (complain)\n/usr/bin/man (complain)\n",
        "syslog": f"2026-11-23T12:00:00+00:00 node0{number} pacemakerd[5]: notice: Starting Pacemaker 2.1.5\n",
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
    "a port of an unknown process": ([("sockets.txt", SOCKETS, SOCKETS + "tcp LISTEN 0 9 0.0.0.0:8080 0.0.0.0:*\n")], "at risk.*another process is using port 8080"),
    "a socket unit": ([("sockets.txt", SOCKETS, SOCKETS + LISTENER.format("systemd", 1))], "at risk.*systemd .pid 1. is using port 8080"),
    "no ACL": ([("needs.txt", "acl\tapp\t/etc/shop.key\n", "")], "at risk.*shop.key has an access control list on node01, but not"),
    "a closed port": ([("firewall.txt", "8080", "22")], "at risk.*no rule accepts 8080"),
    "no name": ([("hosts", "ledger", "other")], "at risk.*ledger is in /etc/hosts on node01"),
    "an old address": ([("hosts", "100.9", "100.8")], "at risk.*gives ledger the address 198.51.100.8 on node02"),
    "no route": ([("ip_route.txt", "198.51.100.0/24", "203.0.113.0/24")], "at risk.*node01 has a route to 198.51.100.0/24"),
    "a further line": ([EDITED, ("service_config.txt", "= 4", "= 4\ndebug = on")], 'at risk.*"debug = on" on node02, but not on node01'),
    "a key of another certificate": ([("needs.txt", "77 /etc/shop.key", "78 /etc/shop.key")], "at risk.*/etc/shop.crt does not match the key /etc/shop.key"),
    "an old certificate": ([("needs.txt", "9000000000", "1700000000")], "at risk.*/etc/shop.crt on node02 expired at 2023-11-14"),
    "a read-only mount": ([("disks.txt", "shop ext4 rw", "shop ext4 ro")], "at risk.*/var/log/shop is mounted with the option ro on node02, but not on node01"),
    "a noexec mount": ([("disks.txt", "ext4 ro", "ext4 ro,noexec")], "at risk.*/usr is mounted with the option noexec on node02"),
    "no mount": ([("disks.txt", LOG_MOUNT, "")], "at risk.*/var/log/shop is mounted on node01, but not on node02"),
    "no mount on a read-only root": ([("disks.txt", LOG_MOUNT, ""), ("disks.txt", "rw", "ro")], "at risk.*/var/log/shop is mounted on node01"),
    "a full disk": ([("disks.txt", "8G 12%", "0 100%")], "at risk.*df shows that / is full on node02"),
    "another MTU": ([("ip_addr.txt", "mtu 1500", "mtu 1400")], "at risk.*MTU of eth0 is 1400 on node02, and 1500 on node01"),
    "a rule against the port": ([("firewall.txt", "8080 accept", "8080 drop")], 'at risk.*has the rule ".*tcp dport 8080 drop"'),
    "a privileged port": ([("sysctl.txt", "start = 0", "start = 9000")], "at risk.*port_start is 9000 on node02"),
    "SELinux": ([("security.txt", "permissive", "enforcing")], "at risk.*SELinux is enforcing on node02, and permissive on node01"),
    "AppArmor": ([("security.txt", "shop (complain)", "shop (enforce)")], "at risk.*AppArmor shop is enforce on node02"),
}  # fmt: skip


def rehearsal_with(folder, *changes, home=HOME):
    spare = files_of(2)
    for name, old, new in changes:
        assert old in spare[name]
        spare[name] = spare[name].replace(old, new)
    files = {
        f"{node}/{name}": text for node, own in (("node01", home), ("node02", spare)) for name, text in own.items()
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
    low_ports = ("sysctl.txt", "start = 0", "start = 1024")
    other_profile = ("security.txt", "man (complain)", "man (enforce)")
    own_address = ("hosts", "198.51.100.9", "192.0.2.2")
    found = rehearsal_with(tmp_path, EDITED, *own_pair, tuning, elsewhere, low_ports, other_profile, own_address)
    assert (told(found), found.scenarios[0].fates[0].start) == ([], Start.NO_OBSTACLE)


@pytest.mark.parametrize(("mode", "has_denials"), [("permissive", True), ("disabled", False)])
def test_denials_are_looked_for_only_where_they_are_logged(tmp_path, mode, has_denials):
    home = HOME | {"security.txt": HOME["security.txt"].replace("permissive", mode)}
    (problem,) = rehearsal_with(tmp_path, *STALE["SELinux"][0], home=home).problems
    assert ("Look for denials on node01" in " ".join(problem.fix)) is has_denials


def test_a_missing_program_may_be_of_the_one_package_that_is_missing(tmp_path):
    found = told(rehearsal_with(tmp_path, *STALE["no program"][0], ("versions.txt", "tools\t2.0-1\n", "")))
    assert "a package that node01 has and node02 does not: tools" in " ".join(found)


@pytest.mark.parametrize("name", ["/etc/shop.d/node01.conf", "/run/shop.pid", "/var/log/shop/a.log"])
def test_a_file_of_one_node_or_that_the_service_makes_is_not_missing(tmp_path, name):
    more = {"needs.txt": f"file\tapp\t{name}\n", "paths.txt": path(name)}
    home = HOME | {file: HOME[file] + text for file, text in more.items()}
    assert told(rehearsal_with(tmp_path, ("paths.txt", LOGS, f"{LOGS}missing\t{name}\n"), home=home)) == []


@pytest.mark.parametrize(("written", "is_named"), [(1, True), (1795435300, False)])
def test_data_is_missing_only_if_it_is_older_than_the_start(tmp_path, written, is_named):
    name = "/var/lib/shop/index"
    more = {
        "needs.txt": f"file\tapp\t{name}\n",
        "paths.txt": path(name).replace("\t1\t1\t", f"\t{written}\t{written}\t"),
    }
    more["syslog"] = (
        "2026-11-23T12:00:01+00:00 node01 pacemaker-controld[9]: notice: Result of start operation for app on node01: ok\n"
    )
    home = HOME | {file: HOME[file] + text for file, text in more.items()}
    found = told(rehearsal_with(tmp_path, ("paths.txt", LOGS, f"{LOGS}missing\t{name}\n"), home=home))
    assert [f"node01 has {name}" in problem for problem in found] == [True] * is_named


@pytest.mark.parametrize(("mode", "is_named"), [("-rw-------", True), ("-rw-rw-r--", False)])
def test_without_a_known_account_only_a_narrower_mode_is_named(tmp_path, mode, is_named):
    changes = ("accounts.txt", "shop\t", "other\t"), ("paths.txt", CONFIG, path("/etc/shop.conf", mode))
    found = told(rehearsal_with(tmp_path, *changes))
    assert ["/etc/shop.conf is root:root 600 on node02" in problem for problem in found] == [True] * is_named


def test_a_disk_that_the_spare_lacks_is_attached_and_not_copied(tmp_path):
    files = {
        "node01/paths.txt": "# ha-report: paths\n" + path("/dev/sdb", "brw-rw----"),
        "node02/paths.txt": "# ha-report: paths\nmissing\t/dev/sdb\n",
    }
    text = cib(service("app", "Filesystem", device="/dev/sdb", directory="/srv/data"))
    (problem,) = rehearsed(tmp_path, text, files).problems
    assert problem.fix[0] == "Attach the disk to node02, under the name /dev/sdb."
