"""What services need on a node: from the shell's functions to the parsed facts."""

import os
import shutil
import time

import pytest

from collectors.node import shared_paths
from collectors.node.collected_items import ITEMS
from collectors.node.program import CollectionScope, follow_up_program
from collectors.redaction.mask_file import Redactor
from ha_report.logs.lines.named_things import _PATH
from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import KEY, NOBODY, Node, ago, facts, needs_root

pytestmark = pytest.mark.bulk


@pytest.fixture
def node(tmp_path):
    return Node(tmp_path)


def programs_alone(folder, kind):
    """Return a folder with the programs of coreutils or of busybox, and no others."""
    folder.mkdir()
    listed = "cat head tail tac tr wc sort cut stat id env date dd readlink sha256sum tee mv timeout chroot true test".split()
    for name in listed if kind == "coreutils" else [*listed, "grep"]:
        (folder / name).symlink_to(
            shutil.which(name if kind == "coreutils" else "busybox", path="/usr/bin:/bin:/usr/sbin")
        )
    return folder


@pytest.mark.parametrize(
    ("shell", "programs"),
    [
        (["dash"], "coreutils"),
        (["busybox", "ash"], "busybox"),
        pytest.param(["bash", "--posix"], "all", marks=pytest.mark.long),
    ],
    ids=["coreutils alone", "busybox", "bash"],
)
def test_paths_of_parameters_configurations_and_failures_come_with_their_folders(shell, programs, node):
    root = node.root
    configuration = node.write("srv/app/main.conf", "x" * 200, 0o2640)
    beside = node.write("srv/app/extra.inc", "")
    usual = node.write("etc/ledger/sites/one", "1")
    node.write("var/log/pacemaker.log", f"{ago(60)} ledger(r)[1]: ERROR: cannot open {root}/logged:12.\n")
    node.configure(config=configuration, options=f"-v --data={root}/gone/data", status=f'<lrm_rsc_op exit-reason="no {root}/said."/>')  # fmt: skip
    paths = node.paths(shell, path=None if programs == "all" else programs_alone(root / "bin", programs))
    status = configuration.stat()
    assert paths[str(configuration)][3:10] == (
        "file", configuration.owner(), configuration.group(), 0o2640, 200, int(status.st_mtime) * 10**6, int(status.st_ctime) * 10**6,
    )  # fmt: skip
    assert paths[str(configuration)].checksum
    assert (paths[f"{root}/srv"].kind, paths[str(beside)].size, paths[str(usual)].exists) == ("directory", 0, True)
    missing = {path.removeprefix(str(root)) for path, row in paths.items() if not row.exists}
    assert missing == {"/gone/data", "/gone", "/said", "/logged", "/usr/lib/ocf/resource.d/acme/ledger"} | {
        "/usr/lib/ocf/resource.d/acme", "/usr/lib/ocf/resource.d", "/usr/lib/ocf", "/usr/lib", "/usr",
    }  # fmt: skip


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_no_path_is_cut_and_then_called_missing(shell, node):
    root = node.root
    named = node.write("R&D/orders.conf", "x")
    node.write("my data/a.conf", "x")
    said = f"{root}/Q&A/gone.conf, {root}/my data/a.conf, {root}/app-$NAME.pid; {root}/run&&ls {root}/next#012"
    node.write("var/log/pacemaker.log", f"{ago(60)} ledger(r)[1]: ERROR: cannot open {said}\n")
    status = f'<lrm_rsc_op exit-reason="no &quot;{root}/B&amp;B&quot;"/>'
    node.configure('class="stonith" type="none"', status, config=str(named).replace("&", "&amp;"))
    paths = node.paths(shell)
    assert paths[str(named)].exists
    missing = {path.removeprefix(f"{root}/") for path, row in paths.items() if not row.exists}
    assert missing == {"Q&A/gone.conf", "Q&A", "B&B", "run", "next"}


def test_a_message_names_the_whole_path_with_an_ampersand():
    words = "cannot open /srv/R&D/orders.conf: cd /srv/a&&ls &quot;/srv/b&quot;"
    assert _PATH.findall(words) == ["/srv/R&D/orders.conf", "/srv/a", "/srv/b"]


def test_a_checksum_shows_a_difference_and_nothing_else(node):
    secret, copy = node.write("app/secret", "hunter2"), node.write("app/copy", "hunter2")
    node.configure(passwd_file=secret, other_file=copy, api_Secret="/Hunter/2")  # noqa: S106
    text = node.run("service_paths | titled paths")
    first = {row.path: row for row in facts(text).paths}
    assert KEY not in text
    assert "unter" not in text.replace(str(node.root), "")
    assert first[str(secret)].size is None

    def checksum(key):
        return facts(node.run(f"echo {secret} | statuses | titled paths", key=key)).paths[0].checksum

    assert first[str(secret)].checksum == checksum(KEY) != first[str(copy)].checksum
    assert checksum(KEY)[7:] != checksum("1" * 64)[7:]
    assert checksum("") is None
    secret.write_text("hunter3")
    assert first[str(secret)].checksum != checksum(KEY)
    assert Redactor().mask_text(text) == text


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_no_program_gets_the_key_as_an_argument_or_in_its_environment(shell, node):
    node.configure(config=node.write("app/main.conf", "x"))
    folder = programs_alone(node.root / "bin", "coreutils")
    for program in [*folder.iterdir(), folder / "printf", folder / "echo"]:
        program.unlink(missing_ok=True)
        real = shutil.which(program.name, path="/usr/bin:/usr/sbin")
        node.write(program, f'#!/bin/sh\n{{ echo "$0 $*"; export; }} >>{node.root}/calls\nexec {real} "$@"\n', 0o755)
    assert node.paths(shell, path=folder)[f"{node.root}/app/main.conf"].checksum
    assert KEY.encode() not in (node.root / "calls").read_bytes()


@needs_root
@pytest.mark.parametrize("switcher", ["setpriv", "none"])
def test_a_link_of_an_account_shows_nothing_of_what_only_root_may_see(switcher, node):
    hidden = node.write("private/hidden.conf", "x", 0o600)
    hidden.parent.chmod(0o700)
    own = node.write("etc/ledger/own.conf", "x")
    for name, target in {"file.conf": hidden, "folder": hidden.parent}.items():
        (own.parent / name).symlink_to(target)
    os.link(hidden, own.parent / "hard.conf")
    os.chown(own.parent, NOBODY.pw_uid, NOBODY.pw_gid)
    node.configure(a=own.parent / "file.conf", b=own.parent / "folder", c=own.parent / "folder/absent")
    text = node.run(f"switcher={switcher}; service_paths | titled paths")
    paths = {row.path: row for row in facts(text).paths}
    assert paths[str(own)].checksum
    assert paths[f"{own.parent}/hard.conf"].checksum is None
    assert paths.keys().isdisjoint([f"{own.parent}/file.conf", f"{own.parent}/folder/absent"])
    assert f"unknown\t{own.parent}/file.conf\n" in text
    assert "hidden.conf" not in text


def test_the_number_of_paths_is_limited_and_the_list_says_so(node):
    node.configure(files=" ".join(f"{node.root}/{number}" for number in range(50)))
    lines = node.run("max_paths=10; service_paths").splitlines()
    assert (len(lines), lines[-1]) == (11, "# there are more paths than are looked at")


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_logs_named_by_a_failure_are_collected_only_from_services_in_var_log(shell, node):
    for name in ("var/log/app/boot.log", "var/log/auth.log", "var/log/audit/audit.log", "srv/outside.log", "var/log/old.log"):  # fmt: skip
        node.write(name, f"in {name}\n")
    (node.root / "var/log/out.log").symlink_to(node.root / "srv/outside.log")
    (node.root / "var/log/login.log").symlink_to("auth.log")
    node.write("var/log/app/customers.csv", "Ann,4111\n")
    (node.root / "var/log/export.log").symlink_to("app/customers.csv")
    names = "app/customers.csv export.log app/boot.log auth.log audit/audit.log out.log login.log ../../srv/outside.log".split()
    said = " ".join(f"{node.root}/var/log/{name}" for name in names)
    node.write(
        "var/log/pacemaker.log",
        f"{ago(9000)} r_start_0[1] error output [ {node.root}/var/log/old.log ]\n{ago(60)} r_start_0[2] error output [ {said} ]\n",
    )
    assert (
        node.run("named_logs /dev/null", shell) == f"==> {node.root}/var/log/app/boot.log\nin var/log/app/boot.log\n\n"
    )


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_packages_come_within_the_window_and_without_command_lines(shell, node):
    apt = "%Y-%m-%d  %H:%M:%S"
    node.write("var/log/dpkg.log.1", f"{ago(9000)} install old:all <none> 1\n{ago(90)} remove of-dpkg:all 1 <none>\n")
    node.write(
        "var/log/apt/history.log",
        f"\nStart-Date: {ago(9900, apt)}\nInstall: old:all (1)\n\n"
        # Its second line has no time, so it may have been written within the window.
        f"Start-Date: {ago(9000, apt)}\nInstall: last-before:all (1)\n\nStart-Date: {ago(80, apt)}\nCommandline: apt -o hunter2\n"
        "Requested-By: alice (1000)\nUpgrade: of-apt:all (1, 2)\n",
    )
    node.write("var/log/dnf.rpm.log", f"{ago(70, '%Y-%m-%dT%H:%M:%S+0000')} SUBDEBUG Erase: of-dnf-1-1.noarch\n")
    node.write("var/log/yum.log", f"{ago(60, '%b %d %H:%M:%S')} Erased: of-yum\n")
    node.write("var/log/zypp/history", f"{ago(55)}|command|root@n|'hunter2'|\n{ago(50)}|remove |of-zypp|1-1|noarch||\n")
    text = node.run("package_changes | titled package-log", shell)
    assert [(row.package, row.user) for row in facts(text).package_changes] == [
        ("of-dpkg", None), ("last-before", None), ("of-apt", "alice"), ("of-dnf", None), ("of-yum", None), ("of-zypp", None),
    ]  # fmt: skip
    assert "hunter2" not in text


SUDO = {
    "/usr/bin/systemctl stop ledger": "/usr/bin/systemctl stop ledger",
    "/usr/bin/apt-get -y install php8.2-fpm": "/usr/bin/apt-get -y install php8.2-fpm",
    "/usr/sbin/ip addr del 10.0.0.5/24 dev eth1": "/usr/sbin/ip addr del 10.0.0.5/24 dev eth1",
    "/usr/bin/nice -n 10 systemctl stop ledger": "/usr/bin/nice -n 10 systemctl stop ledger",
    "/usr/bin/nice -n -5 shop hunter2": "/usr/bin/nice -n -5 shop ...",
    "/usr/bin/pg_ctl -D /srv/ledger stop -o hunter2": "/usr/bin/pg_ctl -D /srv/ledger stop -o ...",
    "/usr/bin/pg_dump -d stop hunter2": "/usr/bin/pg_dump ...",
    "/usr/bin/kill -KILL 4711": "/usr/bin/kill -KILL 4711",
    "/usr/sbin/crm resource stop rsc_DB1": "/usr/sbin/crm resource stop rsc_DB1",
    "/usr/sbin/pcs resource update r passwd=hunter2 port=80": "/usr/sbin/pcs resource update r passwd=... port=80",
    "/usr/sbin/pcs host auth node01 -p hunter2": "/usr/sbin/pcs host auth ...",
    "/usr/sbin/crm_resource -r r -p passwd -v hunter2": "/usr/sbin/crm_resource -r r -p passwd ...",
    "/usr/sbin/ip xfrm state add enc aes 0xfeed hunter2": "/usr/sbin/ip xfrm ...",
    "/usr/bin/zypper ar https://example.com/x?hunter2 repo": "/usr/bin/zypper ar ... repo",
    '/usr/sbin/cibadmin --modify --xml-text <nvpair value="hunter2"/>': "/usr/sbin/cibadmin --modify --xml-text ...",
    "/usr/bin/mount -o user=a,pass=hunter2 /srv/ledger": "/usr/bin/mount -o user=... /srv/ledger",
    "/bin/bash --login -c 'sapcontrol -nr 00 -function Stop'": "/bin/bash --login -c sapcontrol -nr 00 -function Stop",
    "/bin/sh -c 'systemctl stop ledger;unlock hunter2'": "/bin/sh -c systemctl stop ledger ...",
    "/bin/sh -c 'CODE=hunter2 shop'": "/bin/sh ...",
    "/bin/sh unlock -c hunter2": "/bin/sh ...",
    "/usr/bin/sapcontrol -user ann hunter2": "/usr/bin/sapcontrol ...",
    "/bin/sapcontrol -function CreatePSECredential a.pse hunter2": "/bin/sapcontrol -function CreatePSECredential ...",
    "/usr/bin/nmcli connection down bond0": "/usr/bin/nmcli connection down bond0",
    "/usr/bin/nmcli c mod air wifi-sec.psk hunter2": "/usr/bin/nmcli c mod air wifi-sec.psk ...",
    "/opt/ctl failover rsc_DB1 hunter2 stop": "/opt/ctl failover rsc_DB1 ...",
    "/opt/bin/ledger --stop": "/opt/bin/ledger --stop",
    "/opt/bin/ledger restart --as admin hunter2 -phunter2": "/opt/bin/ledger restart --as ...",
    "/usr/bin/chown root /srv/ledger/data": "/usr/bin/chown root /srv/ledger/data",
    "/usr/bin/chown root /home/bob/hunter2": "/usr/bin/chown ...",
    "/usr/bin/sed -i s/a/hunter2/ /etc/hosts *": "/usr/bin/sed ... /etc/hosts ...",
}


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_sudo_s_commands_keep_only_the_arguments_that_concern_the_cluster(shell, node):
    node.configure(directory="/srv/ledger", status='<primitive id="rsc_DB1" class="lsb" type="db"/>')
    line = "{} node01 sudo:    alice : {}TTY=pts/0 ; PWD=/hunter2 ; USER=root ; ENV=A=hunter2 ; COMMAND={}\n".format
    now, earlier = (ago(seconds, "%Y-%m-%dT%H:%M:%S+00:00") for seconds in (60, 9000))
    lines = [line(earlier, "", "/sbin/reboot"), *(line(now, "", command) for command in SUDO)]
    node.write("var/log/auth.log", "".join([*lines, line(now, "command not allowed ; ", "/sbin/halt")]))
    text = node.run("sudo_commands | titled sudo", shell)
    assert [line.partition("COMMAND=")[2] for line in text.splitlines()[1:]] == list(SUDO.values())
    assert [row.user for row in facts(text).sudo_commands] == ["alice"] * len(SUDO)
    assert "hunter2" not in text


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_monitoring_does_not_push_an_administrator_s_commands_out_of_sudo_s(shell, node):
    def line(age_s, command):
        return f"{ago(age_s, '%Y-%m-%dT%H:%M:%S+00:00')} node01 sudo: bot : PWD=/ ; USER=root ; COMMAND={command}\n"

    rare = ["/usr/bin/systemctl stop ledger", "/usr/sbin/crm_resource -r r --move", "/usr/bin/systemctl stop ledger"]
    noise = ["/usr/sbin/crm_mon -1", "/usr/sbin/crm_resource -r r"] * 1100
    lines = [line(9000, "/sbin/reboot"), *(line(600, command) for command in rare), *(line(60, each) for each in noise)]
    node.write("var/log/auth.log", "".join([*lines, *[line(-900, "/sbin/after the window")] * 2200]))
    os.utime(node.root / "var/log/auth.log", (time.time() + 900,) * 2)
    commands = [line.partition("COMMAND=")[2] for line in node.run("sudo_commands", shell).splitlines()]
    assert commands[:3] == rare
    assert set(commands[3:]) == set(noise)


def test_accounts_are_those_that_resources_run_under(node):
    node.configure(user="nobody", owner="no-such-account", repuser="replicator", monitor_user="probe")
    found = {row.name: row for row in facts(node.run("accounts | titled accounts")).accounts}
    assert found.keys() == {"hacluster", "nobody", "no-such-account"}
    assert (found["nobody"].uid, found["no-such-account"].exists) == (NOBODY.pw_uid, False)


@pytest.mark.commands  # for Debian's agents
@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_meta_data_of_real_agents_is_read(shell, node):
    agents = ['class="ocf" provider="heartbeat" type="IPaddr2"', 'class="stonith" type="fence_ipmilan"', 'class="lsb" type="absent"']  # fmt: skip
    node.write("work/cib.xml", "".join(f'<primitive id="r" {agent}/>\n' for agent in agents))
    text = node.run("agents | titled agents", shell, real=["/usr/lib/ocf/resource.d"])
    absent, address, fencing = facts(text).agents
    assert (absent.name, absent.installed, absent.parameters) == ("lsb:absent", False, None)
    assert address.parameters[0] == ("ip", True, True, None)
    assert ("monitor", 20_000, 10_000, None) in address.actions
    assert "passwd" in [row.name for row in fencing.parameters if not row.required]
    assert not any(row.required for row in fencing.parameters)
    assert Redactor().mask_text(text) == text


@needs_root
@pytest.mark.parametrize(("switcher", "expected"), [("setpriv", "65534\n"), ("chroot", "65534\n"), ("none", "")])
def test_an_agent_is_never_run_as_root(switcher, expected, node):
    agent = """/bin/sh -c 'echo "<action $(id -u)>"'"""
    assert node.run(f"switcher={switcher}; meta_data {agent} | tr -cd '0-9\\n'") == expected


def test_a_unit_gives_its_state_its_program_and_its_account(node):
    program = node.write("opt/ledgerd", "x", 0o755)
    (node.root / "run/systemd/system").mkdir(parents=True)
    node.write("work/cib.xml", "".join(f'<primitive class="systemd" type="{unit}"/>\n' for unit in ("ledger", "gone")))
    systemctl = f"""systemctl() {{ for unit; do case $unit in
        gone.service) echo LoadState=not-found; echo ;;
        ledger.service) echo LoadState=loaded; echo User=nobody; echo 'ExecStart={{ path={program} ; argv[]={program} -f }}' ;; esac; done
        echo >>{node.root}/calls; }}"""
    agents, accounts, paths = (
        facts(node.run(f"{systemctl}; {code} | titled {code.removeprefix('service_')}"))
        for code in ("agents", "accounts", "service_paths")
    )
    assert [row[:2] for row in agents.agents] == [("systemd:gone", False), ("systemd:ledger", True)]
    assert "nobody" in [row.name for row in accounts.accounts]
    assert (str(program), 0o755) in [(row.path, row.mode) for row in paths.paths]
    assert (node.root / "calls").read_text() == "\n"  # one for all units


def test_a_node_is_asked_for_the_paths_that_only_others_have_listed(tmp_path, run):
    odd = f"{tmp_path}/it's $(touch {tmp_path}/ran) `x`"
    lists = {"a": f"# ha-report: paths\nmissing\t{odd}\nunknown\t/etc\nmissing\t/srv/******\n", "b": "unknown\t/etc\n"}
    asked = shared_paths.unexamined_paths(
        {node: shared_paths.paths_in([text.encode()]) for node, text in lists.items()}
    )
    assert asked == {"b": [odd]}
    now = int(time.time())
    came, _ = run(["dash"], follow_up_program(CollectionScope(now, now, now), asked["b"], KEY))
    assert came["out", "paths.txt"].startswith(f"missing\t{odd}\n".encode())
    assert not (tmp_path / "ran").exists()


def test_a_log_that_a_configuration_names_is_collected_unless_it_came_already(node):
    usual, other = (node.write(f"var/log/{name}.log", f"line of {name}\n") for name in ("usual", "other"))
    node.write("work/service_logs.txt", f"==> {usual}\nline of usual\n")
    text = node.run(f"configured_paths() {{ one_per_line {usual} {other}; }}; {ITEMS['more_service_logs.txt'].command}")
    assert text == f"==> {other}\nline of other\n\n"
