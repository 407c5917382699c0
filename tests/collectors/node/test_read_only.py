"""The program that runs on a node changes nothing there: stand-ins on its path write down how they were called."""

import shutil
import subprocess
import sys
import time

import pytest

from collectors.node import collected_items, program
from collectors.node.program import CollectionScope, assemble_program
from tests.collectors.collecting import ALL_SHELLS

pytestmark = pytest.mark.bulk

NOW = int(time.time())
COMMANDS = {item.file: item.command for rows in collected_items.PHASES.values() for item in rows}
RECORDS = '#!/bin/sh\necho "${0##*/} $* PROC_ROOT=$PROC_ROOT" >>"$CALLS"\n'


@pytest.fixture
def node(tmp_path, env):
    """Return a function that runs shell code among the program's functions, on a path that begins with `programs`.

    It gives the output, and the calls of the programs.
    """
    (tmp_path / "bin").mkdir()
    calls = tmp_path / "calls"
    env = env | {"PATH": f"{tmp_path / 'bin'}:{env['PATH']}", "CALLS": str(calls)}

    def run(shell, code, programs):
        calls.write_text("")
        for name, text in programs.items():
            (tmp_path / "bin" / name).write_text(text)
            (tmp_path / "bin" / name).chmod(0o755)
        script = assemble_program(CollectionScope(0, NOW, NOW), {}, []).replace("\nmain\n", f"\n{code}\n")
        done = subprocess.run([*shell, "-s"], input=script, capture_output=True, text=True, check=False, env=env)
        return done.stdout, calls.read_text().splitlines()

    return run


def test_every_item_says_what_it_may_touch():
    rows = [item for rows in (*collected_items.PHASES.values(), collected_items.DISCOVERY) for item in rows]
    assert [item.file for item in rows if not item.touches] == []


@pytest.mark.parametrize("loaded", [True, False])
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_programs_that_load_kernel_modules_run_only_where_these_are_loaded(shell, loaded, node):
    asked = "\n".join(f"({COMMANDS[file]})" for file in ("firewall.txt", "disks.txt", "ocfs2.txt", "sockets.txt"))
    programs = dict.fromkeys(["nft", "multipath", "mounted.ocfs2", "ss"], RECORDS)
    _, calls = node(shell, f"monolithic() {{ false; }}\nloaded() {{ {str(loaded).lower()}; }}\n{asked}", programs)
    sockets = "ss -a -n -p -t -u PROC_ROOT="
    if loaded:
        assert [call.split()[0] for call in calls] == ["nft", "multipath", "mounted.ocfs2", "ss"]
        assert sockets in calls
    else:
        assert calls == [f"{sockets}/proc"]  # so it reads files


def test_a_kernel_without_modules_is_asked_for_its_firewall(node):
    _, calls = node(["dash"], "loaded() { false; }\nmonolithic() { true; }\nfirewall", {"nft": RECORDS})
    assert calls == ["nft list ruleset PROC_ROOT="]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_lvm_takes_no_lock_and_repairs_nothing_however_old_it_is(shell, node):
    old = f"{RECORDS}case $* in *--nolocking*) exit 3 ;; esac\necho 'VG data'\n"
    output, calls = node(shell, COMMANDS["disks.txt"], {"pvs": f"{RECORDS}exit 5\n", "vgs": old, "lvs": RECORDS})
    assert [call.split()[0] for call in calls] == ["pvs", "vgs", "vgs", "lvs"]
    assert all("metadata_read_only=1" in call for call in calls)
    assert all("--nolocking" in call or "locking_type=0" in call for call in calls)
    assert "$ vgs\nVG data\n" in output


@pytest.mark.parametrize("has_devices_file", [True, False])
def test_lvm_runs_in_test_mode_where_it_could_rewrite_its_devices_file(has_devices_file, node, tmp_path):
    (tmp_path / "devices").mkdir()
    if has_devices_file:
        (tmp_path / "devices/system.devices").touch()
    _, calls = node(["dash"], f"LVM_SYSTEM_DIR={tmp_path}; lvm_reports", dict.fromkeys(["pvs", "vgs", "lvs"], RECORDS))
    assert ["--test" in call.split() for call in calls] == [has_devices_file] * 3


def test_systemd_is_asked_only_about_units_that_matter(node, tmp_path):
    (tmp_path / "cib.xml").write_text('<primitive id="a" class="systemd" type="ledger@eu"/>\n')
    (tmp_path / "units").mkdir()
    (tmp_path / "units/sbd.service").touch()
    functions = (program.HERE / "read_only.sh").read_text().replace("/etc/systemd/system", f"{tmp_path}/units")
    for folder in ("/usr/lib/systemd/system", "/lib/systemd/system", "/etc/init.d"):
        functions = functions.replace(folder, "/none")
    _, calls = node(["dash"], f"{functions}\nwork={tmp_path}; cluster_services; unit_files", {"systemctl": RECORDS})
    assert calls[0].startswith("systemctl --no-pager --full --lines=0 status sbd PROC")
    assert {"list-unit-files", "pacemaker*", "ledger*"} <= set(calls[-1].split())


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_watchdog_is_read_and_never_opened(shell, node, tmp_path):
    """To open /dev/watchdog0 starts it, and a node whose watchdog cannot be stopped then resets."""
    watchdog = tmp_path / "class/watchdog0"
    watchdog.mkdir(parents=True)
    for name, value in {"identity": "iTCO_wdt", "state": "inactive", "timeout": "30", "nowayout": "1"}.items():
        (watchdog / name).write_text(f"{value}\n")
    functions = (program.HERE / "read_only.sh").read_text().replace("/sys/class/watchdog", str(watchdog.parent))
    output, calls = node(shell, f"{functions}\n{COMMANDS['sbd.txt']}", {"sbd": RECORDS})
    assert output.splitlines()[:4] == [
        "/dev/watchdog0 identity: iTCO_wdt", "/dev/watchdog0 state: inactive",
        "/dev/watchdog0 timeout: 30", "/dev/watchdog0 nowayout: 1",
    ]  # fmt: skip
    assert not [call for call in calls if "watchdog" in call]


CIB = """<cib><configuration><resources>
<primitive id="web" class="ocf" provider="heartbeat" type="nginx">
<primitive id="lb" class="systemd" type="haproxy"/>
<primitive id="app" class="ocf" provider="acme" type="engine">
<nvpair id="l" name="logfile" value="{folder}/engine.log"/>
<nvpair id="k" name="keyfile" value="{folder}/engine.key"/>
"""


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_last_lines_of_the_logs_of_managed_services_come_with_the_tests_that_only_read(shell, node, tmp_path):
    """nginx -t would create logs and a PID file."""
    (tmp_path / "nginx").mkdir()
    (tmp_path / "nginx/error.log").write_text("".join(f"line {number}\n" for number in range(300)))
    for name in ("engine.log", "engine.key"):
        (tmp_path / name).write_text(f"of {name}\n")
    (tmp_path / "cib.xml").write_text(CIB.format(folder=tmp_path))
    functions = program.usual_logs_function().replace("/var/log", str(tmp_path))
    programs = dict.fromkeys(["nginx", "haproxy", "systemctl"], RECORDS)
    output, calls = node(shell, f"{functions}\nservice_logs {tmp_path}/cib.xml", programs)
    assert f"==> {tmp_path}/nginx/error.log\nline 100\n" in output
    assert "line 299\n" in output
    assert "of engine.log" in output
    assert "of engine.key" not in output
    assert [call.split(" PROC")[0] for call in calls] == [
        "haproxy -c -f /etc/haproxy/haproxy.cfg",
        "systemctl --no-pager --full --lines=100 status haproxy",
    ]


USERS = {
    "root": ("uid=0(root) gid=0(root) groups=0(root)", True),
    "stranger": ("uid=1001(eve) gid=1001(eve) groups=1001(eve)", False),
    "listed by name": ("uid=1002(ann) gid=100(users) groups=100(users)", True),
    "listed by number": ("uid=1003(bob) gid=100(users) groups=100(users)", True),
    "of a listed group": ("uid=1004(tom) gid=90(haclient) groups=90(haclient)", True),
}


@pytest.mark.parametrize("user", USERS)
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_corosync_is_queried_only_as_a_permitted_user(shell, user, node, tmp_path):
    configuration = tmp_path / "uidgid"
    configuration.write_text("uidgid {\n    uid: ann\n    gid: haclient\n}\nuidgid {\n\tuid: 1003\n}\n")
    who, answered = USERS[user]
    functions = (program.HERE / "read_only.sh").read_text().replace("/etc/corosync/corosync.conf", str(configuration))
    programs = {"corosync-quorumtool": RECORDS, "id": f"#!/bin/sh\necho '{who}'\n"}
    _, calls = node(shell, f"{functions}\n({COMMANDS['quorum.txt']})", programs)
    assert bool(calls) == answered


RPM = f"""#!{sys.executable}
import os, signal, time
calls = open(os.environ["CALLS"], "a", buffering=1)
signal.signal(signal.SIGTERM, lambda *_: (print("closed", file=calls), os._exit(0)))
print("begun", file=calls)
time.sleep(60)
"""


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_rpm_that_takes_too_long_may_close_its_database(shell, node):
    """Killed at once, it leaves locks behind."""
    wait_for_rpm = 'while [ ! -s "$CALLS" ]; do sleep 0.1; done'
    _, calls = node(shell, f"(rpm -qa | cat) & {wait_for_rpm}; kill_family $!", {"rpm": RPM})
    assert calls == ["begun", "closed"]


SERVICES = """<primitive id="lb" class="ocf" provider="acme" type="haproxy">
<nvpair id="a" name="conffile" value="/srv/my lb/$(id).cfg"/>
<primitive id="lb2" class="ocf" provider="acme" type="haproxy">
<nvpair id="b" name="conffile" value="/srv/second.cfg"/>
<primitive id="dns" class="ocf" provider="heartbeat" type="named">
<nvpair id="c" name="named_config" value="/etc/dns.conf"/>
<nvpair id="d" name="named_rootdir" value="/srv/jail"/>
<primitive id="dhcp" class="ocf" provider="heartbeat" type="dhcpd">
<nvpair id="e" name="config" value="/srv/dhcpd.conf"/>
<primitive id="web" class="ocf" provider="heartbeat" type="apache">
<nvpair id="f" name="configfile" value="/srv/httpd.conf"/>
<primitive id="web2" class="systemd" type="httpd"/>
"""


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_configuration_that_is_tested_is_that_of_the_resource(shell, node, tmp_path):
    (tmp_path / "cib.xml").write_text(SERVICES)
    programs = dict.fromkeys(["haproxy", "named-checkconf", "dhcpd", "httpd"], RECORDS) | {"systemctl": "#!/bin/sh\n"}
    _, calls = node(shell, f"service_logs {tmp_path}/cib.xml", programs)
    assert [call.split(" PROC")[0] for call in calls] == [
        "haproxy -c -f /srv/my lb/$(id).cfg",
        "haproxy -c -f /srv/second.cfg",
        "named-checkconf -t /srv/jail /etc/dns.conf",
        "dhcpd -t -cf /srv/dhcpd.conf",
        "httpd -t -f /srv/httpd.conf",
        "httpd -t",
    ]


@pytest.mark.parametrize(
    "setting",
    [
        'SBD_DEVICE="/dev/a;/dev/b"\n',
        "SBD_DEVICE='/dev/a; /dev/b;'\n",
        "SBD_DEVICE=/dev/a;/dev/b",
        '#SBD_DEVICE=""\nSBD_DEVICE=/dev/old\n  SBD_DEVICE="/dev/a;/dev/b" # two\nSBD_OPTS=\n',
    ],
)
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_all_sbd_disks_are_read_however_they_are_quoted(shell, setting, node, tmp_path):
    (tmp_path / "sbd").write_text(setting)
    command = COMMANDS["sbd.txt"].replace("/etc/default/sbd", f"{tmp_path}/sbd").replace("/etc/sysconfig", "/none")
    _, calls = node(shell, f"as_root() {{ :; }}\n{command}", {"sbd": RECORDS})
    assert [call.split(" PROC")[0] for call in calls] == [
        f"sbd -d /dev/{disk} {what}" for disk in "ab" for what in ("dump", "list")
    ]


@pytest.mark.skipif(not shutil.which("dpkg-query"), reason="dpkg-query lists the packages of Debian")
def test_a_removed_package_is_not_among_the_versions(node, tmp_path):
    states = {"corosync": "install ok installed", "heartbeat": "deinstall ok config-files", "pcs": "hold ok installed"}
    (tmp_path / "status").write_text(
        "".join(
            f"Package: {name}\nStatus: {state}\nArchitecture: all\nVersion: 1:3.0-1\nMaintainer: x\nDescription: x\n\n"
            for name, state in states.items()
        )
    )
    output, _ = node(["dash"], f"export DPKG_ADMINDIR={tmp_path}\n{COMMANDS['versions.txt']}", {})
    assert output == "corosync\t1:3.0-1\npcs\t1:3.0-1\n"


def test_qb_blackbox_is_listed_with_the_files_that_it_creates():
    """qb_rb_create_from_file in libqb's lib/ringbuffer.c."""
    [item] = [item for item in collected_items.EXTRAS if "qb-blackbox" in item.command]
    assert "qb-create_from_file" in item.touches
