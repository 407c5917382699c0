"""From the files of a node to `system_of`."""

import pytest

from ha_report.cluster.model.core import InputFile
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.times import instant
from ha_report.errors import NothingToRead
from ha_report.reading.read_sources import read_cluster_data
from parsers.logs.log_file import read_blocks
from parsers.logs.parallel import join
from parsers.logs.parsed_log import ParsedLog
from parsers.system import sudo_lines
from tests.parsers.system.node_files import AT_US, CLUSTER, sections

SUDO = "Nov 23 02:01:35 node01 sudo[{pid}]:    {user} : {fields}PWD=/ ; USER=root ; COMMAND={command}\n"


def sudo(command, user="alice", fields="TTY=pts/0 ; ", pid=7):
    return SUDO.format(command=command, user=user, fields=fields, pid=pid)


def test_a_bundle_of_a_released_version_has_hosts_mounts_and_packages(read):
    _, system = read(
        {
            "node01/hosts": "127.0.0.1 localhost\n#192.0.2.9 old\n192.0.2.5 db.example.com db # moved\n",
            "node01/disks.txt": "$ df -h\nFilesystem Size Used Avail Use% Mounted on\n/dev/vda1 9G 1G 8G 11% /\n\n"
            "$ cat /proc/mounts\n/dev/vdb /srv/web\\040data xfs ro,noatime 0 0\n\n$ lsblk\nvda /x y\n",
            "node01/versions.txt": "coreutils\t9.1-1\nlibssl3:amd64\t3.0.11-1\npacemaker\t2.1.5-1\n",
        }
    )
    assert [row[:2] for row in system.hosts] == [("127.0.0.1", ("localhost",)), ("192.0.2.5", ("db.example.com", "db"))]
    assert system.mounts == (("/dev/vdb", "/srv/web data", "xfs", ("ro", "noatime"), ("node01/disks.txt", 6)),)
    assert ("libssl3", "3.0.11-1") in [row[:2] for row in system.packages]


def test_the_cluster_s_packages_alone_are_not_taken_for_all(read):
    assert read({"node01/sysinfo.txt": "pacemaker 2.1.5-1 amd64\nglibc 2.36-9 amd64\n"})[1].packages == ()


def test_sudo_s_lines_in_logs_are_commands_once_and_no_events(read):
    lines = (
        sudo("/usr/bin/systemctl stop nginx")
        + sudo("/usr/bin/sed -i s/a/hunter2/ /etc/hosts", fields="")
        + sudo("/usr/bin/rm /etc/passwd", user="mallory", fields="command not allowed ; TTY=pts/1 ; ")
    )
    data, system = read({"node01/syslog": lines, "node01/messages": lines})
    assert [row[:3] for row in system.sudo_commands] == [
        (AT_US, "alice", "/usr/bin/systemctl stop nginx"),
        (AT_US, "alice", "/usr/bin/sed -i ... /etc/hosts"),
    ]
    assert len(data.event_rows) == 1
    assert not any(entry.undecoded_count for entry in data.inputs)


def test_a_command_gets_its_year_in_a_log_whose_first_line_has_one(read):
    first = f"{instant(AT_US):%Y-%m-%dT%H:%M:%S} node01 shop: ready\n"
    _, system = read({"node01/syslog": first + sudo("/usr/sbin/reboot")})
    assert [command.time_us for command in system.sudo_commands] == [AT_US]


def test_a_service_that_runs_sudo_all_the_time_does_not_push_out_what_people_typed(read, monkeypatch):
    monkeypatch.setattr(sudo_lines, "MAX_COMMANDS", 10)
    flood = "".join(sudo("/usr/bin/probe", user="nagios", fields="", pid=pid) for pid in range(50))
    commands = read({"node01/syslog": sudo("/usr/sbin/reboot") + flood})[1].sudo_commands
    assert (len(commands), commands[0].command) == (10, "/usr/sbin/reboot")


def test_a_command_keeps_its_line_number_if_a_log_is_read_in_parts():
    first, second = ParsedLog(InputFile("syslog")), ParsedLog(InputFile("syslog"))
    for part in (first, second):
        read_blocks([(CLUSTER + sudo("/usr/sbin/reboot")).encode()], part)
    join(first, second)
    assert [number for number, _ in first.sudo_lines] == [2, 4]


def test_apt_gives_the_user_and_dpkg_the_time_of_one_change(read):
    data, system = read(
        {
            "node01/dpkg.log": "2024-11-23 02:01:35 remove nginx:amd64 1.22-1 <none>\n",
            "node01/history.log": "\nStart-Date: 2024-11-23  02:01:30\nRequested-By: alice (1000)\nRemove: nginx:amd64 (1.22-1)\n",
        }
    )
    assert system.package_changes == ((AT_US, "removed", "nginx", "1.22-1", None, ("node01/dpkg.log", 1), "alice"),)
    assert [entry.path for entry in data.inputs if entry.is_log] == ["node01/journal.log"]


def test_a_log_of_packages_alone_is_nothing_to_report_on(tmp_path):
    (tmp_path / "dpkg.log").write_text("2024-11-23 02:01:35 remove nginx:amd64 1.22-1 <none>\n")
    with pytest.raises(NothingToRead), read_cluster_data([str(tmp_path)], None, lambda _: None):
        pass


def test_checksums_of_a_node_that_was_collected_later_are_not_compared(read):
    line = "# ha-report: paths\n-rw-r-----\tuid=7(UNKNOWN)\tgid=0(root)\t1\t2\t-\t{}-0123\t/etc/key\n".format
    keys = {"node01": "aa", "node02": "aa", "node03": "bb"}
    files = {f"{node}/paths.txt": line(key) for node, key in keys.items()}
    files |= {f"{node}/journal.log": CLUSTER.replace("node01", node) for node in keys}
    files |= {"manifest.json": "{}", "node01/permissions.txt": "-rw-r----- 1 7 root 9 Nov 23 02:01 /etc/key\n"}
    data, system = read(files)
    assert [row[3:7] for row in system.paths] == [("file", "7", "root", 0o640)]
    assert [system_of(data, node).paths[0].checksum for node in keys] == ["aa-0123", "aa-0123", None]


FSTAB = "# static\nUUID=0a1b /srv/my\\040data xfs noauto,ro 0 0\n/dev/vdb2 swap swap\n"
SYSCTL = "kernel.random.uuid = 0a1b\nnet.ipv4.tcp_fastopen_key = 0a1b\nnet.ipv4.ip_local_port_range = 32768\t60999\n"
LVM = 'global {\n\t# use_lvmlockd = 1\n\tsystem_id_source = "uname"\n}\nactivation {\n volume_list = [ "root", # [x]\n "@a" ]\n}\n'
UNITS = "UNIT FILE      STATE    PRESET\nnginx.service  enabled  disabled\n\n1 unit files listed.\n"
HOSTS = "192.0.2.5 db\n"
RPMS = "coreutils-8.32-34.el9.x86_64      Sat Nov 23 02:01:35 2024\n"
SOS = {
    "sos_commands/host/hostname": "node01\n",
    "etc/hosts": HOSTS,
    "etc/fstab": FSTAB,
    "etc/lvm/lvm.conf": LVM,
    "sos_commands/filesys/mount_-l": "/dev/vda1 on / type xfs (rw,noatime) [root]\n",
    "sos_commands/kernel/sysctl_-a": SYSCTL,
    "sos_commands/systemd/systemctl_list-unit-files": UNITS,
    "installed-rpms": RPMS,
    "var/log/dnf.rpm.log": "2024-11-23T02:01:35+0900 SUBDEBUG Erase: nginx-1.22-1.x86_64\n",
    "var/log/secure": sudo("/usr/sbin/reboot") + "Nov 23 02:01:36 node01 sshd[8]: error: Connection closed\n",
    "sos_commands/logs/ls_-alZRs_.var.log": "/var/log:\ntotal 8\n 4 drwxr-xr-t. 2 root adm system_u:object_r:var_log_t:s0 4096 Nov  3 02:01 .\n"
    " 4 -rw-r-----. 1 web adm ?  12 Nov  3  2023 my app.log\n 0 lrwxrwxrwx. 1 root root ? 4 Nov  3 02:01 last -> boot\n",
}


SUPPORTCONFIG = {
    "basic-environment.txt": sections(("/bin/uname -a", "Linux node01 5.14.21 #1 SMP x86_64\n")),
    "network.txt": sections(("/etc/hosts", HOSTS)),
    "fs-diskio.txt": sections(("/etc/fstab", FSTAB), ("/proc/mounts", "/dev/vda1 / xfs rw,noatime 0 0\n")),
    "lvm.txt": sections(("/etc/lvm/lvm.conf", LVM)),
    "env.txt": sections(("/etc/sysctl.conf", "vm.swappiness = 1\n"), ("/sbin/sysctl -a", SYSCTL)),
    "systemd.txt": sections(("/bin/systemctl --no-pager list-unit-files", UNITS)),
    "rpm.txt": sections(("/bin/rpm -qa --last", RPMS)),
    "updates.txt": sections(
        ("/var/log/zypp/history - Last 500 Lines", "2024-11-23 02:01:35|remove |nginx|1.22-1|x86_64||\n")
    ),
    "messages.txt": sections(("/var/log/messages", sudo("/usr/sbin/reboot"))),
    "pam.txt": sections(
        ("/etc/passwd", "web:x:30:8:Web:/srv:/bin/false\n"), ("/etc/group", "www:x:8:\ncerts:x:9:db,web\n")
    ),
}


@pytest.mark.parametrize("files", [SOS, SUPPORTCONFIG], ids=["sos", "supportconfig"])
def test_the_bundles_of_vendors_have_the_same_facts(read, files):
    data, system = read(files)
    assert [row[:2] for row in system.hosts] == [("192.0.2.5", ("db",))]
    assert [row[1:4] for row in system.fstab] == [
        ("/srv/my data", "xfs", ("noauto", "ro")),
        ("swap", "swap", ("defaults",)),
    ]
    assert [row[:4] for row in system.mounts] == [("/dev/vda1", "/", "xfs", ("rw", "noatime"))]
    assert [row[:2] for row in system.sysctls] == [("net.ipv4.ip_local_port_range", "32768 60999")]
    assert [row[:2] for row in system.lvm_settings] == [
        ("global/system_id_source", "uname"),
        ("activation/volume_list", '["root", "@a"]'),
    ]
    assert "volume_list" in data.quotes.evidence(system.lvm_settings[1].source).text
    assert [row[:2] for row in system.unit_files] == [("nginx.service", "enabled")]
    assert [row[:2] for row in system.packages] == [("coreutils", "8.32-34.el9")]
    assert [row[:4] for row in system.package_changes] == [(AT_US, "removed", "nginx", "1.22-1")]
    assert [row[:3] for row in system.sudo_commands] == [(AT_US, "alice", "/usr/sbin/reboot")]
    assert (len(data.event_rows), sum(entry.undecoded_count for entry in data.inputs)) == (1, 0)


def test_sos_lists_paths(read):
    assert [(row.path, *row[3:7]) for row in read(SOS)[1].paths] == [
        ("/var/log", "directory", "root", "adm", 0o1755),
        ("/var/log/my app.log", "file", "web", "adm", 0o640),
    ]


def test_supportconfig_has_accounts(read):
    assert [(row.name, row.uid, row.groups) for row in read(SUPPORTCONFIG)[1].accounts] == [
        ("web", 30, ("www", "certs"))
    ]
