"""What sos and supportconfig hold on units, denials, packages and firewalls reaches the diagnosis."""

import pytest

from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.unit_setup import unit_on
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.history.operations.cron_and_timer_jobs import jobs_before
from ha_report.history.operations.folded_failures import failures
from ha_report.reading.read_sources import read_cluster_data
from tests.reading.sos_report import SOS, TOP, read_packed, tar_with
from tests.reading.sources import read, write
from tests.support.archives import link

UNIT, DROP_IN = "[Service]\nUser=shop\nProtectSystem=full\n", "[Service]\nProtectSystem=strict\n"
DROP_IN_PATH = "/etc/systemd/system/shop.service.d/site.conf"
ZONES = "sos_commands/firewalld/firewall-cmd_--list-all-zones"
APART = {
    "sos_commands/host/hostname": "node02\n",
    "etc/corosync/corosync.conf": "totem {\n    version: 2\n}\n",
    "sos_commands/pacemaker/crm_mon_-1": "Current DC: node02 - partition WITHOUT quorum\nOnline: [ node02 ]\nOFFLINE: [ node01 ]\n",
}
CLOSED = {ZONES: "public (active)\n  target: default\n  services: ssh\n"}


def section(title, text):
    return f"#==[ Command ]======================================#\n# {title}\n{text}\n"


def supportconfig(folder, files):
    host = section("/bin/date", "Mon Nov 23 12:00:00 CET 2026") + section("/bin/uname -a", "Linux node02 6.4.0")
    return read(write(folder, {"basic-environment.txt": host} | files))[0]


def settings_of_shop(data):
    unit = unit_on(data, "node02", "shop.service")
    return [line.value for line in unit.lines], unit.get("ProtectSystem").path


def test_sos_has_the_files_of_a_unit_that_is_not_loaded_and_has_an_alias(tmp_path):
    files = SOS | {"usr/lib/systemd/system/shop.service": UNIT, DROP_IN_PATH[1:]: DROP_IN}
    alias = link(f"{TOP}/etc/systemd/system/a.service", "../../../usr/lib/systemd/system/shop.service")
    data = read_packed(tmp_path, tar_with(files, TOP, alias))[0]
    assert settings_of_shop(data) == (["shop", "full", "strict"], DROP_IN_PATH)


def test_supportconfig_has_a_unit_in_one_file_and_its_drop_ins_in_another(tmp_path):
    printed = section("/bin/systemctl cat 'shop.service'", f"# /usr/lib/systemd/system/shop.service\n{UNIT}")
    etc = section(DROP_IN_PATH, DROP_IN) + section("/etc/other.conf", "User=other")
    data = supportconfig(tmp_path, {"systemd.txt": printed * 2, "etc.txt": etc})
    assert settings_of_shop(data) == (["shop", "full", "strict"], DROP_IN_PATH)


def test_ausearch_dates_a_denial_in_the_zone_of_the_node(tmp_path):
    record = "type=AVC msg=audit(11/23/26 01:00:07.000:31) : avc:  denied  { read } for  pid=7 comm=shop"
    data = supportconfig(tmp_path, {"security-selinux.txt": section("/sbin/ausearch -m AVC -i", record)})
    assert [row.time_us // SECOND % 86_400 for row in system_of(data, "node02").denials] == [7]


def test_a_rotated_package_log_is_read(tmp_path):
    files = SOS | {"var/log/dnf.rpm.log.3": "2026-11-22T02:01:35+0000 SUBDEBUG Installed: shop-1.2-1.el9.x86_64\n"}
    assert [row.package for row in system_of(read(write(tmp_path, files))[0], "node02").package_changes] == ["shop"]


@pytest.mark.parametrize(
    ("files", "step"),
    [
        (CLOSED, "firewall-cmd --permanent --zone=public --add-service=high-availability"),
        (
            {"sos_commands/firewall_tables/iptables_-vnxL": "Chain INPUT (policy DROP 0 packets, 0 bytes)\n"},
            "-p udp --dport 5405 -j ACCEPT",
        ),
        ({ZONES: CLOSED[ZONES].replace("ssh", "high-availability")}, None),
        (
            CLOSED
            | {
                "var/log/messages": "Nov 23 02:00:00 node02 pacemaker-controld[9]: notice: Node node01 state is now lost\n"
            },
            None,
        ),
    ],
)
def test_a_closed_port_is_blamed_unless_the_nodes_have_had_contact(tmp_path, files, step):
    findings = findings_of(read(write(tmp_path, APART | files))[0])
    remedy = " ".join(
        line for finding in findings if finding.rule == "cluster-network-setup" for line in finding.remedy
    )
    assert step in remedy if step else not remedy


def test_the_job_of_a_timer_is_found_by_its_description(tmp_path):
    lines = (
        "systemd[1]: Starting Rotate log files...",
        "systemd[1]: Starting Something else...",
        "pacemaker-controld[9]: notice: Result of monitor operation for shop on node02: not running",
    )
    files = {
        "sos_commands/host/hostname": "node02\n",
        "sos_commands/systemd/systemctl_list-timers_--all": "n/a n/a logrotate.timer logrotate.service\n",
        "usr/lib/systemd/system/logrotate.service": "[Unit]\nDescription=Rotate log files\n",
        "var/log/messages": "".join(f"Nov 23 02:00:0{second} node02 {text}\n" for second, text in enumerate(lines)),
    }
    with read_cluster_data([str(write(tmp_path, files))], None, print) as (data, _):
        assert [job.name for job in jobs_before(data, failures(data)[0])[0]] == ["Rotate log files"]


def test_a_node_keeps_its_name_where_crm_report_lists_its_address(tmp_path):
    members = "Quorum information\n    Nodeid      Votes Name\n         1          1 {}\n"
    files = {
        "sos_commands/corosync/corosync-quorumtool_-s": members.format("node01"),
        "sos_commands/pacemaker/crm_report/node02/corosync.quorum": members.format("192.0.2.1"),
        "var/log/messages": "Nov 23 02:00:00 node02 corosync[9]:   [KNET  ] link: host: 1 link: 0 is down\n",
    }
    assert "node01" in findings_of(read(write(tmp_path, files))[0])[0].title
