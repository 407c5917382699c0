"""From the files of a node to `system_of`."""

from datetime import datetime, timezone

import pytest

from ha_report.incident.nodes.node_system import system_of
from ha_report.reading import read_incident
from parsers.system import sudo_lines

CLUSTER = "2024-11-23T02:00:00+09:00 node01 pacemaker-controld[9]:  notice: Node node01 state is now member\n"
SUDO = "Nov 23 02:01:35 node01 sudo[{pid}]:    {user} : {fields}PWD=/ ; USER=root ; COMMAND={command}\n"
AT_US = datetime(2024, 11, 22, 17, 1, 35, tzinfo=timezone.utc).timestamp() * 10**6


def sudo(command, user="alice", fields="TTY=pts/0 ; ", pid=7):
    return SUDO.format(command=command, user=user, fields=fields, pid=pid)


@pytest.fixture
def read(tmp_path):
    def read(files):
        for name, text in {"node01/journal.log": CLUSTER, **files}.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        with read_incident([str(tmp_path)], None, lambda _: None) as (incident, problems):
            assert problems == []
            return incident, system_of(incident, "node01")

    return read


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
    incident, system = read({"node01/syslog": lines, "node01/messages": lines})
    assert [row[:3] for row in system.sudo_commands] == [
        (AT_US, "alice", "/usr/bin/systemctl stop nginx"),
        (AT_US, "alice", "/usr/bin/sed ... /etc/hosts"),
    ]
    assert len(incident.event_rows) == 1
    assert not any(entry.undecoded_count for entry in incident.inputs)


def test_a_service_that_runs_sudo_all_the_time_does_not_push_out_what_people_typed(read, monkeypatch):
    monkeypatch.setattr(sudo_lines, "MOST", 10)
    flood = "".join(sudo("/usr/bin/probe", user="nagios", fields="", pid=pid) for pid in range(50))
    commands = read({"node01/syslog": sudo("/usr/sbin/reboot") + flood})[1].sudo_commands
    assert (len(commands), commands[0].command) == (10, "/usr/sbin/reboot")


def test_apt_gives_the_user_and_dpkg_the_time_of_one_change(read):
    incident, system = read(
        {
            "node01/dpkg.log": "2024-11-23 02:01:35 remove nginx:amd64 1.22-1 <none>\n",
            "node01/history.log": "\nStart-Date: 2024-11-23  02:01:30\nRequested-By: alice (1000)\nRemove: nginx:amd64 (1.22-1)\n",
        }
    )
    assert system.package_changes == ((AT_US, "removed", "nginx", "1.22-1", None, ("node01/dpkg.log", 1), "alice"),)
    assert [entry.path for entry in incident.inputs if entry.is_log] == ["node01/journal.log"]
