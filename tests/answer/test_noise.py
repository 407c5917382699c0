"""What the first screen leaves out, because it concerns nothing in the incident or is told already."""

import pytest

from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk

CONFIGURATION = """primitive fs Filesystem params device="/dev/sdb" directory="/srv/db" fstype=xfs
primitive web systemd:portal
property stonith-enabled=true
"""
STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5-a3f44794f94) - partition with quorum
  * Last updated: Mon May  4 10:05:00 2026

Node List:
  * Online: [ blue red ]

Full List of Resources:
  * web\t(systemd:portal):\t Started blue
  * fs\t(ocf:heartbeat:Filesystem):\t Stopped
"""
TIMED_OUT = "Timed Out after 20s"


def screen(folder, before, outcome=TIMED_OUT, after="cron[3]: tick", group=""):
    """Return the screen on a start of fs that ends with `outcome`, after the message `before`."""
    controller = "pacemaker-controld[9]:  notice: "
    rows = [
        ("10:00:00", f"{controller}Requesting local execution of start operation for fs on red"),
        ("10:00:05", before),
        ("10:00:20", f"{controller}Result of start operation for fs on red: {outcome}"),
        ("10:00:20", after),
        ("10:00:21", f"{controller}Result of stop operation for fs on red: ok"),
    ]
    (folder / "ha-log").write_text("".join(f"May  4 {time} red {text}\n" for time, text in rows))
    (folder / "crm.txt").write_text(CONFIGURATION + group)
    (folder / "crm_mon.txt").write_text(STATUS)
    return unwrapped(printed("show", folder))


@pytest.mark.parametrize(
    ("command", "has_row"),
    [
        ("rmdir /srv/www", False),
        ("rmdir /srv/db/old", True),
        ("chmod 700 /srv", True),
        ("mv /etc/fstab /etc/fstab.old", True),
        ("systemctl enable corosync pacemaker", False),
        ("systemctl disable --now iscsid", True),
        ("systemctl start pacemaker", False),
        ("rm /etc/shop/web.ini", False),
        ("crm_resource --cleanup --resource web", False),
        ("systemctl stop portal", False),
        ("systemctl stop multipathd", True),
    ],
)
def test_a_command_gets_no_row_if_it_is_plainly_about_something_else(tmp_path, command, has_row):
    sudo = f"sudo[5]:   ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}"
    assert (f"ann ran sudo {command.split()[0]}" in screen(tmp_path, sudo)) == has_row


def test_a_command_on_another_member_of_the_group_keeps_its_row(tmp_path):
    sudo = "sudo[5]:   ann : PWD=/ ; USER=root ; COMMAND=/usr/sbin/crm_resource --cleanup --resource web"
    assert "ann ran sudo crm_resource" in screen(tmp_path, sudo, group="group site web fs\n")


@pytest.mark.parametrize(
    ("message", "words"),
    [
        ("pacemaker-controld[9]:  notice: High CPU load detected: 8.410000", "reported a high CPU load of 8.4"),
        ("kernel: INFO: task mount:77 blocked for more than 120 seconds.", "task mount:77 blocked for more than 120"),
    ],
)
def test_a_load_is_told_with_its_figure(tmp_path, message, words):
    text = screen(tmp_path, message)
    assert words in text
    assert "under load" not in text


def test_a_ban_from_all_nodes_has_one_row(tmp_path):
    ban = "pacemaker-schedulerd[8]:  error: Preventing fs from restarting anywhere because of fatal failure (not configured)"
    text = screen(tmp_path, "cron[3]: tick", "not configured", ban)
    assert text.count("fs is banned from") == 1
    assert "fs is banned from all nodes" in text
