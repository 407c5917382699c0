"""The table of differences between the nodes labels each kind of row."""

from ha_report.cluster.nodes.node_differences import differences_of
from reports.content.differences_table import differences_table
from tests.diagnosis.causes.two_nodes import PACKAGES, paths
from tests.support.cluster_data import data_of
from tests.support.excerpts import start

# The text of each file on red, and what is replaced in it on blue.
FILES = {
    "paths.txt": (paths("/etc/shop.conf -rw-r--r-- root a-1111"), "1111", "2222"),
    "accounts.txt": ("# ha-report: accounts\nshop\tuid=900(shop) gid=800(shop) groups=800(shop)\n", "900", "901"),
    "agents.txt": ("# ha-report: agents\nsystemd:shop installed\n", "installed", "missing"),
    "sysctl.txt": ("# ha-report: sysctl\nnet.ipv4.ip_nonlocal_bind = 1\n", "= 1", "= 0"),
    "etc/lvm/lvm.conf": ('global {\n\tsystem_id_source = "uname"\n}\n', "uname", "none"),
    "etc/fstab": ("/dev/sdb1 /srv ext4 noauto 0 0\n", "noauto", "defaults"),
    "sos_commands/systemd/systemctl_list-unit-files": (
        "UNIT FILE      STATE\nshop.service   disabled\n",
        "disabled",
        "enabled",
    ),
    "units.txt": ("# ha-report: units\nRestart=always\nId=shop.service\nLoadState=loaded\n", "always", "no"),
    "security.txt": (
        "# ha-report: security\nSELinux status: enabled\nCurrent mode: permissive\n",
        "permissive",
        "enforcing",
    ),
    "versions.txt": (f"{PACKAGES}Kernel release: 6.9.1\n", "9.1", "9.4"),
}


def test_each_difference_has_a_label_and_the_value_on_each_node(tmp_path):
    for node in ("red", "blue"):
        for folder in ("etc/lvm", "sos_commands/systemd"):
            (tmp_path / node / folder).mkdir(parents=True)
        (tmp_path / node / "hostname").write_text(f"{node}\n")
        (tmp_path / node / "messages").write_text(start(0, node=node))
        for name, (text, old, new) in FILES.items():
            (tmp_path / node / name).write_text(text if node == "red" else text.replace(old, new))
    with data_of(tmp_path) as data:
        table = differences_table(differences_of(data))
    assert table.nodes == ("blue", "red")
    assert [f"{row.label} {row.name}: {row.values[0].text}, {row.values[1].text}" for row in table.rows] == [
        "content of a file /etc/shop.conf: checksum 2222, checksum 1111",
        "account shop: uid 901, uid 900",
        "agent systemd:shop: missing, present",
        "kernel setting net.ipv4.ip_nonlocal_bind: 0, 1",
        "setting in lvm.conf global/system_id_source: none, uname",
        "entry in /etc/fstab /srv: ext4 defaults, ext4 noauto",
        "unit shop.service: enabled, disabled",
        "setting of a unit shop.service Restart: no, always",
        "security module SELinux: enforcing, permissive",
        "operating system kernel: 6.9.4, 6.9.1",
        "package coreutils: 9.4-1, 9.1-1",
    ]
