"""Units, security modules and the other facts of a machine, from the bundles of each collector."""

from datetime import UTC

import pytest

from ha_report.cluster.nodes.node_differences import differences_of
from ha_report.cluster.nodes.node_system import denials_near
from ha_report.diagnosis.probes.service_config import line_number_text
from parsers.bundle_layouts import LAYOUTS, kind_of_section
from parsers.documents import read_document
from parsers.readers_by_format import SYSTEM_READERS
from tests.parsers.system.node_files import AT_US, CLUSTER, sections

SHOP = "Restart=always\nMainPID=7\nId=shop.service\nLoadState=loaded\nDropInPaths=\n"
ABSENT = "Restart=no\nId=booth.service\nLoadState=not-found\n"
SESTATUS = "SELinux status:                 enabled\nCurrent mode:                   permissive\n"
AA_STATUS = (
    "apparmor module is loaded.\n1 profiles are in enforce mode.\n   /usr/sbin/named\n"
    "1 processes are in enforce mode.\n   /usr/sbin/named (811)\n"
)
AUDIT = (
    f'type=AVC msg=audit({AT_US / 1e6:.3f}:7): avc:  granted  {{ read }} for  pid=8 name="a"\n'
    f'type=AVC msg=audit({AT_US / 1e6:.3f}:8): avc:  denied  {{ write }} for  pid=8 name="store.db"\n'
)
OWN = {
    "node01/units.txt": f"# ha-report: units\n{SHOP}\n{ABSENT}\n==> /etc/a.service\n[Service]\nRestart=no\n",
    "node01/security.txt": f"# ha-report: security\n{SESTATUS}apparmor module is loaded.\n/usr/sbin/named (enforce)\n",
    "node01/denials.txt": f"# ha-report: denials\n{AUDIT}",
}
SOS = {
    "hostname": "node01\n",
    "sos_commands/systemd/systemctl_show_service_--all": f"{SHOP}\n{ABSENT}",
    "sos_commands/selinux/sestatus": SESTATUS,
    "sos_commands/apparmor/apparmor_status": AA_STATUS,
    "var/log/audit/audit.log": AUDIT,
}
SUPPORTCONFIG = {
    "basic-environment.txt": sections(("/bin/uname -a", "Linux node01 5.14.21 #1 SMP x86_64\n")),
    "systemd.txt": sections(
        ("/bin/systemctl show 'shop.service' | sort", SHOP), ("/bin/systemctl show 'booth.service' | sort", ABSENT)
    ),
    "security-selinux.txt": sections(("/usr/sbin/sestatus", SESTATUS)),
    "security-apparmor.txt": sections(("/usr/sbin/aa-status", AA_STATUS)),
    "security-audit.txt": sections(("/var/log/audit/audit.log - Last 500 Lines", AUDIT)),
}


@pytest.mark.parametrize("files", [OWN, SOS, SUPPORTCONFIG], ids=["ha-report", "sos", "supportconfig"])
def test_each_collector_gives_the_same_facts(read, files):
    data, system = read(files)
    settings = {row.name: row.value for row in system.unit_settings}
    assert settings == {"shop.service Restart": "always", "shop.service DropInPaths": "-"}
    assert data.quotes.evidence(system.unit_settings[0].source).text == "Restart=always"
    modes = {row.name: row.value for row in system.security_modes}
    assert modes == {"SELinux": "permissive", "AppArmor": "enabled", "AppArmor /usr/sbin/named": "enforce"}
    assert [line.text for line in denials_near(data, "node01", AT_US)] == AUDIT.splitlines()[1:]
    assert denials_near(data, "node01", AT_US + 60 * 10**6) == []
    assert len(data.event_rows) == 1


def test_the_nodes_are_compared_by_settings_and_modes_but_not_by_state(read):
    changes = {"always": "no", "MainPID=7": "MainPID=8", "permissive": "enforcing"}
    other = {name.replace("01", "02"): text for name, text in OWN.items()}
    for old, new in changes.items():
        other = {name: text.replace(old, new) for name, text in other.items()}
    data, _ = read(OWN | other | {"node02/journal.log": CLUSTER.replace("node01", "node02")})
    assert [(row.name, [value.text for value in row.values]) for row in differences_of(data)] == [
        ("shop.service Restart", ["always", "no"]),
        ("SELinux", ["permissive", "enforcing"]),
    ]


@pytest.mark.parametrize("name", ["boots", "crash", "bonds", "sar", "jobs", "data-folders", "service-config"])
def test_what_is_collected_for_people_is_known_and_makes_no_events(read, name):
    text = f"# ha-report: {name}\n<html>&lt;a&gt; &lt;b&gt;\n\x1b[31m{CLUSTER.replace('notice', 'error')}"
    data, _ = read({"node01/file.txt": text})
    entry = data.inputs[0]
    assert (entry.format, entry.skipped, entry.events) == (f"system-{name}", None, 0)


@pytest.mark.parametrize(
    ("path", "name"),
    [
        ("var/crash/127.0.0.1-2026-11-23-02:01:45/vmcore-dmesg.txt", "crash"),
        ("sys/fs/pstore/dmesg-efi-1", "crash"),
        ("var/lib/systemd/pstore/1795399291/001/dmesg.txt", "crash"),
        ("proc/net/bonding/bond0", "bonds"),
        ("sos_commands/systemd/journalctl_--list-boots", "boots"),
        ("sos_commands/sar/sar23", "sar"),
        ("var/log/cron", "jobs"),
        ("etc/systemd/system/shop.service.d/limits.conf", "units"),
        ("etc/nginx/conf.d/shop.conf", "copied-config"),
        ("etc/my.cnf", "copied-config"),
        ("var/log/secure-20261123", "sudo-log"),
        ("var/log/auth.log.2.gz", "sudo-log"),
    ],
)
def test_these_files_of_a_sosreport_are_opened(path, name):
    (sos,) = (row for row in LAYOUTS if row.name == "sos report")
    assert sos.kind_of(path) == f"system-{name}"
    assert sos.kind_of(path) in SYSTEM_READERS


def test_supportconfig_has_the_configuration_of_drbd():
    text = sections(("/etc/drbd.d/r0.res", "resource r0 {\n net { protocol A; }\n}\n"))
    (facts,) = read_document(text.encode(), None, "drbd.txt", UTC).facts
    assert facts.drbd_resources[0].options[0][:2] == ("protocol", "A")


def test_the_hundreds_of_units_in_a_supportconfig_are_all_read():
    parts = [
        (f"/bin/systemctl show 'u{n}.service' | sort", SHOP.replace("shop", f"u{n}") + "A=b\n" * 300)
        for n in range(300)
    ]
    document = read_document(sections(*parts).encode(), "sections", "systemd.txt", UTC)
    assert (document.damage, len(document.facts[0].unit_settings)) == (None, 600)


HAPROXY = "# balancer\n\nfrontend  shop\n    bind 192.0.2.9:80  # moved\n"
BOOTS = "reboot   system boot  5.14.21   Sat Nov 23 01:38:53 2024   still running\n"
DUMP = "/var/crash/2024-11-23-01:37/vmcore-dmesg.txt"
PANIC = "[ 12.3] Kernel panic - not syncing: sysrq triggered crash\n"


def test_a_configuration_that_sos_copied_keeps_the_numbers_of_its_lines(read):
    _, system = read(SOS | {"etc/haproxy/haproxy.cfg": HAPROXY})
    (file,) = system.config_files
    assert file.path == "/etc/haproxy/haproxy.cfg"
    assert [(line.number, line.text) for line in file.lines] == [(3, "frontend shop"), (4, "bind 192.0.2.9:80")]


def test_the_numbers_of_lines_in_a_supportconfig_are_not_those_of_the_file(read):
    data, system = read(SUPPORTCONFIG | {"haproxy.txt": sections(("/etc/haproxy/haproxy.cfg", HAPROXY))})
    (file,) = system.config_files
    assert (file.path, [line.number for line in file.lines]) == ("/etc/haproxy/haproxy.cfg", [0, 0])
    assert line_number_text(file.lines[1]) == "2 (not counting comments and empty lines)"
    assert "bind 192.0.2.9:80" in data.quotes.evidence(file.lines[1].source).text


def test_a_supportconfig_has_the_boots_and_the_panics(read):
    boot = sections(('/usr/bin/last -wxF | grep -E "reboot"', BOOTS), ("/usr/bin/journalctl --boot 0", CLUSTER))
    _, system = read(SUPPORTCONFIG | {"boot.txt": boot, "crash.txt": sections((DUMP, PANIC))})
    ((boot,), (panic,)) = system.boots, system.panics
    assert panic.reason == "sysrq triggered crash"
    assert boot.first_us - panic.saved_us == 113 * 10**6


@pytest.mark.parametrize(
    ("title", "name"),
    [("/proc/net/bonding/bond0", "bonds"), ("/bin/systemctl --no-pager list-timers --all", "jobs")],
)
def test_these_sections_of_a_supportconfig_are_known(title, name):
    assert kind_of_section(f"# {title}") == f"system-{name}"
