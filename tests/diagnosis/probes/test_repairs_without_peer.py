"""A confirmed fault gets its command even if no other node shows what is right.  tests/cures runs them on real agents."""

import pytest

from ha_report.results.step import commands_in
from tests.diagnosis.causes.two_nodes import PACKAGES, SOCKETS, mounts, paths
from tests.diagnosis.probes.lone_node import CLERK, changes, failure
from tests.support.excerpts import start, stop

DEBIAN = PACKAGES + "postgresql-15 15.8-0+deb12u1\n"
NO_CLERC = CLERK + "clerc\tmissing\n"
NO_TELLER = "# ha-report: accounts\nteller\tmissing\n"
FOLDER = "drwxr-xr-x root"
NO_FILE = "cannot open {}: No such file or directory"
NO_LOG = NO_FILE.format("/var/log/till/a.log"), {"paths": paths(f"/var/log {FOLDER}", "/var/log/till")}
NO_GATEWAY = "Error: Nexthop has invalid gateway."
BAD_OPTION = "mount: /srv/a: wrong fs type, bad option, bad superblock on /dev/sdb1, missing codepage"
NO_MODULE = (
    "Syntax error on line 1 of /etc/apache2/a.conf: Invalid command '{}', perhaps misspelled or defined by a module"
)
PORT_IN_USE = "nginx a=b", "bind() to 0.0.0.0:7420 failed (98: Address already in use)"
OPEN_KEY = "pgsql pgdata=/srv/pg", 'FATAL:  private key file "/etc/a.key" has group or world access'
NO_SYSTEMD = {"versions": "pacemaker 1.0.13\nheartbeat 3.0.5\n"}
ALL_OF_ROOT = "# ha-report: data-folders\n==> /srv/pg\n6\t-rw-------\tuid=0(root)\tgid=0(root)\n\n"


def network(flags="UP,LOWER_UP"):
    rows = (("eth0", "UP,LOWER_UP", "192.0.2.11"), ("eth1", flags, "198.51.100.11"))
    text = "".join(
        f"{number}: {name}: <BROADCAST,{state}> mtu 1500\n    inet {address}/24 scope global {name}\n"
        for number, (name, state, address) in enumerate(rows, 2)
    )
    return {"ip_addr": text}


# By the first command that changes anything: the agent with its parameters, its message, and the node's files.
REPAIRS = {
    "mkdir -p /var/log/till": ("nginx configfile=/etc/a.conf", *NO_LOG),
    "-m 750 /var/log/till": ("apache a=b", "(2)No such file or directory: AH00091: apache2: could not open error log file /var/log/till/a.log.", {}),
    "750 /var/log/till": ("apache a=b", *NO_LOG),
    "-p /var/log/till": ("Dummy fake=1", *NO_LOG),
    "install -d -o clerk /var/log/till": ("anything user=clerk", NO_LOG[0], {**NO_LOG[1], "accounts": CLERK}),
    "mkdir -p /var/lib/till": ("nginx a=b", 'mkdir() "/var/lib/till/body" failed (2: No such file or directory)', {"paths": paths("/var/lib/till")}),
    "configfile /etc/till/till.conf": ("nginx configfile=/etc/till/tlil.conf", NO_FILE.format("/etc/till/tlil.conf"), {"paths": paths("/etc/till/tlil.conf", "/etc/till/till.conf -rw-r--r-- root")}),
    "pgdata PATH": ("pgsql pgdata=/srv/pq", "Configuration file /srv/pq/postgresql.conf doesn't exist", {"paths": paths("/srv/pq")}),
    "pgctl /usr/lib/postgresql/15/bin/pg_ctl": ("pgsql pgdata=/srv/pg", "Setup problem: couldn't find command: /usr/bin/pg_ctl", {"paths": paths("/usr/bin/pg_ctl"), "versions": DEBIAN}),
    "apt-get install socat": ("anything binfile=/usr/bin/socat", "it could not be started", {"paths": paths("/usr/bin/socat"), "versions": DEBIAN}),
    "chown root:clerk /opt/till/run": ("anything binfile=/opt/till/run user=clerk", "it could not be started", {"paths": paths("/opt/till/run -rwx------ root"), "accounts": CLERK}),
    "chown -R -h --from=root clerk /srv/pg": ("pgsql pgdata=/srv/pg pgdba=clerk", "Directory /srv/pg is not writable by clerk", {"paths": paths("/srv/pg drwx------ root"), "accounts": CLERK, "data_folders": ALL_OF_ROOT}),
    "chmod 700 /srv/pg": ("pgsql pgdata=/srv/pg", 'FATAL:  data directory "/srv/pg" has group or world access', {}),
    "chmod g-w,o= /srv/pg": ("pgsql pgdata=/srv/pg", 'FATAL:  data directory "/srv/pg" has invalid permissions', {}),
    "mv -T --backup=numbered /etc/nginx/sites-enabled/a": ("nginx a=b", NO_FILE.format("/etc/nginx/sites-enabled/a"), {"paths": paths("/etc/nginx/sites-enabled/a"), "culprits": "# ha-report: culprits\n==> links\n/etc/nginx/sites-enabled/a\t/srv/a\n"}),
    "pgdba clerk": ("pgsql pgdba=clerc", "User clerc doesn't exist", {"accounts": NO_CLERC}),
    "useradd --system --uid 9 teller": ("pgsql pgdba=teller pgdata=/srv/pg", "User teller doesn't exist", {"accounts": NO_TELLER, "paths": paths("/srv/pg drwx------ UNKNOWN")}),
    "fstype ext4": ("Filesystem fstype=etx4", "Couldn't find filesystem etx4 in /proc/filesystems", {}),
    "options rw,noatime": ("Filesystem fstype=ext4 options=rw,noatme", BAD_OPTION, {}),
    "device DEVICE": ("Filesystem device=/dev/sdb2", "Couldn't find device [/dev/sdb2]. Expected /dev/??? to exist", {}),
    "umount /srv/web": ("Filesystem directory=/srv", "There is one or more mounts mounted under /srv.", {"disks": mounts("rw").replace("/opt", "/srv/web")}),
    "action VALUE": ("portblock action=drop", "usage: portblock", {}),
    "a2enmod rewrite": ("apache a=b", NO_MODULE.format("RewriteEngine"), {}),
    "ip link set eth1 up": ("Route gateway=198.51.100.1", NO_GATEWAY, network("MULTICAST")),
    "gateway 198.51.100.1": ("Route gateway=198.51.10.1", NO_GATEWAY, network()),
    "web delete device": ("Route gateway=198.51.100.1 device=eth0", NO_GATEWAY, network()),
    "delete device": ("Route gateway=198.51.100.1 device=eth7", "Network device eth7 appears not to be available on this system.", network()),
    "destination 203.0.113.0/24": ("Route destination=203.0.113.7/24", "Error: Invalid prefix for given prefix length.", {}),
}  # fmt: skip


@pytest.mark.parametrize("command", REPAIRS)
def test_a_fault_gets_its_command(tmp_path, command):
    finding = failure(tmp_path, *REPAIRS[command])
    assert command in "".join(changes(finding)[:1]), finding.remedy


@pytest.mark.parametrize("command", ["pgdata PATH", "device DEVICE", "configfile /etc/till/till.conf"])
def test_a_value_with_which_the_resource_has_run_is_not_doubted(tmp_path, command):
    assert changes(failure(tmp_path, *REPAIRS[command], earlier=start(0) + stop(30))) == []


@pytest.mark.parametrize(
    ("owner", "group", "commands"),
    [
        ("postgres", "postgres", ["chmod 600 /etc/a.key"]),
        ("postgres", "root", ["chmod 600 /etc/a.key"]),
        ("root", "tls", ["chmod g-wx,o= /etc/a.key"]),
        ("root", "root", []),
        ("postgres", "tls", []),
    ],
)
def test_a_key_is_closed_only_if_that_locks_out_neither_its_server_nor_its_group(tmp_path, owner, group, commands):
    listed = paths("/etc/a.key -rw-r--r-- OWNER").replace("OWNER", owner, 1).replace("OWNER", group)
    assert changes(failure(tmp_path, *OPEN_KEY, {"paths": listed})) == commands


def test_a_key_whose_owner_is_not_known_is_closed_only_if_that_is_not_root(tmp_path):
    assert changes(failure(tmp_path, *OPEN_KEY, {})) == ["stat -Lc %u /etc/a.key | grep -qvx 0 && chmod 600 /etc/a.key"]


@pytest.mark.parametrize(("directive", "commands"), [("SSLEngine", ["a2enmod ssl"]), ("SSLProtocol", [])])
def test_tls_is_switched_on_only_for_a_site_that_serves_it(tmp_path, directive, commands):
    assert changes(failure(tmp_path, "apache a=b", NO_MODULE.format(directive), {})) == commands


def test_a_directory_for_data_is_never_created(tmp_path):
    said = "could not create /srv/books/ledger: No such file or directory"
    finding = failure(tmp_path, "anything user=clerk", said, {"paths": paths("/srv/books"), "accounts": CLERK})
    assert "/srv/books is missing" in finding.title
    assert changes(finding) == []


def test_nor_is_it_created_for_a_log_that_lies_among_the_data(tmp_path):
    files = {"paths": paths("/srv/books"), "accounts": CLERK}
    finding = failure(tmp_path, "mysql user=clerk datadir=/srv/books", NO_FILE.format("/srv/books/a.log"), files)
    assert "/srv/books is missing" in finding.title
    assert not any(text.startswith(("install", "mkdir")) for text in changes(finding))


def test_what_the_system_mounts_is_not_unmounted(tmp_path):
    files = {"disks": mounts("rw").replace("/opt", "/var/log")}
    finding = failure(tmp_path, "Filesystem directory=/var", "There is one or more mounts mounted under /var.", files)
    assert (finding.symptom, changes(finding)) == ("filesystem-mount-below", [])


def test_a_missing_default_account_is_not_offered_as_its_own_replacement(tmp_path):
    finding = failure(tmp_path, "pgsql pgdata=/srv/pg", "User postgres doesn't exist", {})
    assert (finding.symptom, changes(finding)) == ("pgsql-no-user", [])


@pytest.mark.parametrize(
    ("kind", "said"),
    [
        ("Filesystem fstype=ntfs", "Couldn't find filesystem ntfs in /proc/filesystems"),
        ("portblock action=block protocol=sctp", "iptables: No chain/target/match by that name."),
    ],
)
def test_a_rare_value_that_can_work_is_not_called_wrong(tmp_path, kind, said):
    title = failure(tmp_path, kind, said, {"paths": paths("/srv/a")}).title
    assert "misspelling" not in title
    assert "not valid" not in title


def test_a_guessed_destination_cannot_be_pasted_by_accident(tmp_path):
    finding = failure(tmp_path, *REPAIRS["destination 203.0.113.0/24"])
    assert next(iter(commands_in(finding.steps))).blanks == ("203.0.113.0/24",)


def test_a_misspelt_directive_enables_no_module(tmp_path):
    assert changes(failure(tmp_path, "apache a=b", NO_MODULE.format("RewriteEngin"), {})) == []


def test_a_listener_without_a_name_is_only_looked_for(tmp_path):
    finding = failure(tmp_path, *PORT_IN_USE, {**NO_SYSTEMD, "sockets": SOCKETS.partition(" users")[0] + "\n"})
    assert "To identify it" in finding.remedy[0]
    assert changes(finding) == []


@pytest.mark.parametrize(
    "sockets",
    [SOCKETS, SOCKETS.replace("relay", "nginx")],
    ids=["a stranger", "the same program"],
)
def test_the_holder_of_a_port_is_named_and_not_killed(tmp_path, sockets):
    finding = failure(tmp_path, *PORT_IN_USE, {**NO_SYSTEMD, "sockets": sockets})
    assert "(pid 77)" in finding.remedy[0]
    assert changes(finding) == []


def test_no_local_account_hides_one_of_a_directory_service(tmp_path):
    kind, said, files = REPAIRS["useradd --system --uid 9 teller"]
    finding = failure(tmp_path, kind, said, {**files, "accounts": NO_TELLER + "directory-service\n"})
    assert "directory service" in finding.remedy[0]
    assert not any("useradd" in text for text in changes(finding))


def test_an_account_whose_uid_is_unknown_is_not_created(tmp_path):
    finding = failure(tmp_path, "anything user=teller", "user teller does not exist", {"accounts": NO_TELLER})
    assert "directory service" in finding.remedy[0]
    assert not any("useradd" in text for text in changes(finding))


def test_the_data_of_another_account_is_not_taken_from_it(tmp_path):
    kind, said, files = REPAIRS["chown -R -h --from=root clerk /srv/pg"]
    files = {name: text.replace("root", "postgres") for name, text in files.items() if name != "accounts"}
    found = changes(failure(tmp_path, kind, said, {**files, "accounts": CLERK}))
    assert "pgdba postgres" in found[0]
    assert not any("chown" in text for text in found)
