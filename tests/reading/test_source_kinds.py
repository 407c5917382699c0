"""Sources of every kind, opened and read."""

import gzip
import lzma
import subprocess
import sys
import tarfile

import pytest

from ha_report import demo
from tests.reading.sources import AGENT, RESULT, inputs, read

pytestmark = pytest.mark.bulk


def pack(folder, archive):
    with tarfile.open(archive, "w:bz2") as tar:
        tar.add(folder, folder.name)
    return archive


@pytest.fixture
def crm_report(tmp_path):
    folder = tmp_path / "pcmk-Mon"
    (folder / "node02").mkdir(parents=True)
    (folder / "node02" / "pacemaker.log.extract.txt").write_text(RESULT)
    return folder


def test_an_archive_inside_an_archive_is_read(tmp_path, crm_report):
    """sos holds the tarball that crm_report made."""
    sos = tmp_path / "sosreport-node02"
    (sos / "sos_commands" / "pacemaker").mkdir(parents=True)
    (sos / "sos_commands" / "host").mkdir(parents=True)
    (sos / "sos_commands" / "host" / "hostname").write_text("node02\n")
    pack(crm_report, sos / "sos_commands" / "pacemaker" / "crm_report.tar.bz2")
    data, problems = read(pack(sos, tmp_path / "sos.tar.bz2"))
    assert problems == []
    assert [failure.resource for failure in data.failed_operations] == ["r_ip"]
    inner = "sos_commands/pacemaker/crm_report.tar.bz2"
    assert inputs(data)[inner].skipped == f"an archive: its files follow as {inner}/"
    assert f"{inner}/node02/pacemaker.log.extract.txt" in inputs(data)
    assert "collected by sos report on node02" in data.notes[0]


def test_lines_without_a_host_get_their_node_from_the_layout(tmp_path):
    (tmp_path / "sos_commands" / "host").mkdir(parents=True)
    (tmp_path / "sos_commands" / "host" / "hostname").write_text("node07\n")
    (tmp_path / "ha-log").write_text(AGENT)
    data, _ = read(tmp_path)
    assert [event.node for event in data.event_rows] == ["node07"]


def test_lines_without_a_host_are_of_the_node_whose_folder_they_lie_in(tmp_path):
    for node in ("node01", "node02"):
        (tmp_path / node).mkdir()
        (tmp_path / node / "pacemaker.log").write_text(RESULT.replace("node02", node) + AGENT)
    data, _ = read(tmp_path)
    assert [event.node for event in data.event_rows if event.kind == "agent-error"] == ["node01", "node02"]


def test_a_date_output_beside_a_log_gives_its_year_and_zone(tmp_path):
    (tmp_path / "ha-log").write_text(RESULT)
    (tmp_path / "date.txt").write_text("Mon Nov 23 02:05:00 JST 2015\n")
    data, _ = read(tmp_path)
    assert data.failed_operations[0].time.isoformat() == "2015-11-22T17:01:35.575000+00:00"


def test_a_unix_timestamp_in_a_line_gives_the_zone_and_the_year(tmp_path):
    (tmp_path / "ha-log").write_text(
        "Nov 23 11:59:04 node02 crmd: [129]: WARN: update_failcount: Updating failcount for r_ip on node02 after failed start:"
        " rc=1 (update=INFINITY, time=1321927144)\n".replace("Nov 23 11", "Nov 22 11")
        + "Nov 22 11:59:03 node02 crmd: [129]: info: process_lrm_event: LRM operation r_ip_start_0 (call=3, rc=1, cib-update=48,"
        " confirmed=true) unknown error\n"
    )
    data, _ = read(tmp_path)
    assert data.failed_operations[0].time.isoformat() == "2011-11-22T01:59:03+00:00"


def test_logs_alone_give_the_nodes_and_the_dc(tmp_path):
    (tmp_path / "ha-log").write_text(
        "Nov 23 02:01:30 node01 crmd: [122]: info: update_dc: Set DC to node01 (3.0.1)\n"
        "Nov 23 02:01:35 node01 heartbeat: [99]: WARN: node node02: is dead\n"
    )
    data, _ = read(tmp_path)
    assert (data.cluster.dc, data.cluster.stack) == ("node01", "Heartbeat")
    assert [(node.name, node.state) for node in data.nodes] == [("node01", "online"), ("node02", "offline")]


def test_a_long_time_without_a_line_is_a_gap(tmp_path):
    minutes = [*range(60), *range(300, 360)]
    (tmp_path / "messages").write_text(
        "".join(f"Nov 23 {minute // 60:02}:{minute % 60:02}:00 node01 cron[1]: {'x' * 400}\n" for minute in minutes)
    )
    data, _ = read(tmp_path / "messages")
    [(begin, end)] = data.inputs[0].gaps_us
    assert 240 <= (end - begin) / 60_000_000 <= 265


def test_an_even_log_has_no_gap_however_rare_its_lines(tmp_path):
    (tmp_path / "messages").write_text(
        "".join(
            f"Nov {day:2} {hour:02}:00:00 node01 cron[1]: {'x' * 5000}\n" for day in range(1, 9) for hour in (3, 15)
        )
    )
    data, _ = read(tmp_path / "messages")
    assert data.inputs[0].gaps_us == []


SUPPORTCONFIG = """\
#=============================================================================#
# SUSE Linux Enterprise Server                                                #
#==[ Command ]======================================#
# /bin/rpm -q pacemaker corosync
pacemaker-2.0.4+20200616.2deceaa3a-3.3.1.x86_64
corosync-2.4.5-10.17.1.x86_64

#==[ Command ]======================================#
# /usr/sbin/crm_mon -r -1
Cluster Summary:
  * Stack: corosync
  * Current DC: node01 (version 2.0.4-2deceaa3a) - partition with quorum
  * Last updated: Mon Nov 23 02:05:03 2020
  * 2 nodes configured

Node List:
  * Online: [ node01 node02 ]

Failed Resource Actions:
  * r_ip_start_0 on node02 'error' (1): call=6, status='complete', exitreason='[findif] failed', last-rc-change='2020-11-23 02:01:35Z', queued=0ms, exec=56ms

#==[ Configuration File ]===========================#
# /var/lib/pacemaker/cib/cib.xml
<cib crm_feature_set="3.3.0" epoch="7" num_updates="0" admin_epoch="0">
  <configuration>
    <resources>
      <primitive id="r_ip" class="ocf" provider="heartbeat" type="IPaddr2"/>
    </resources>
  </configuration>
</cib>
"""


def test_the_sections_of_a_supportconfig_file_are_read_one_by_one(tmp_path):
    (tmp_path / "basic-environment.txt").write_text("Linux node01 5.3.18-24.52-default #1 SMP x86_64\n")
    (tmp_path / "ha.txt").write_text(SUPPORTCONFIG)
    data, problems = read(tmp_path)
    assert problems == []
    [failure] = data.failed_operations
    assert (failure.agent, failure.sources[0].file) == ("ocf:heartbeat:IPaddr2", "ha.txt")
    assert SUPPORTCONFIG.split("\n")[failure.sources[0].line - 1].startswith("  * r_ip_start_0")
    assert "collected by supportconfig on node01" in data.notes[0]


def test_an_earlier_report_in_a_bundle_is_skipped(tmp_path):
    """It quotes the failures, and would make each of them two."""
    (tmp_path / "pacemaker.log").write_text(RESULT)
    (tmp_path / "report.json").write_text(
        '{\n"schema": "ha-report/1",\n"text": "r_ip_start_0 (node=n, call=6, rc=1, status=complete): e"}'
    )
    (tmp_path / "report.md").write_text("    r_ip_start_0 (node=n2, call=7, rc=1, status=complete): unknown error\n")
    data, _ = read(tmp_path)
    assert len(data.failed_operations) == 1
    assert {entry.skipped for entry in data.inputs} == {None, "written by ha-report"}


def test_json_is_no_log(tmp_path):
    (tmp_path / "pacemaker.log").write_text(RESULT)
    (tmp_path / "truth.json").write_text(
        '{"failed": ["r_ip2_start_0 (node=n, call=6, rc=1, status=complete): unknown error"]}'
    )
    assert len(read(tmp_path)[0].failed_operations) == 1


@pytest.mark.parametrize(
    ("host", "name"), [("node02", "node02.example.com"), ("node02.example.com", "node02"), ("NODE02", "node02")]
)
def test_a_host_that_syslog_spells_in_another_way_is_the_node_that_the_cluster_names(tmp_path, host, name):
    text = (
        f"Nov 23 02:01:35 {host} crmd[96]:   notice: Result of start operation for r_ip on {name}: 1 (unknown error) \n"
    )
    agent = f"Nov 23 02:01:35 {host} IPaddr2(r_ip)[158]: ERROR: [findif] failed\n"
    (tmp_path / "messages").write_text(agent + text)
    data, _ = read(tmp_path)
    assert {event.node for event in data.event_rows} == {name}
    assert [node.name for node in data.nodes] == [name]


def test_hosts_that_share_a_first_label_stay_apart(tmp_path):
    (tmp_path / "messages").write_text(
        "".join(
            f"Nov 23 02:01:35 db crmd[96]:   notice: Node db.{site} state is now member\n" for site in ("east", "west")
        )
    )
    assert {event.writer for event in read(tmp_path)[0].event_rows} == {"db"}


def test_logs_alone_show_where_resources_run(tmp_path):
    (tmp_path / "ha-log").write_text(
        "".join(
            f"Nov 23 02:01:{second} n1 crmd[9]:   notice: Result of {operation} operation for {resource} on {node}: 0 (ok) \n"
            for second, operation, resource, node in (
                (10, "start", "r_ip", "n1"), (11, "start", "r_fs", "n1"), (20, "stop", "r_ip", "n1"), (21, "start", "r_ip", "n2"),
                (22, "stop", "r_fs", "n1"),
            )
        )
    )  # fmt: skip
    found = {(resource.id, resource.role, resource.node) for resource in read(tmp_path)[0].resources}
    assert found == {("r_ip", "Started", "n2"), ("r_fs", None, None)}  # it may run on n2


@pytest.mark.parametrize("pack_log", [gzip.compress, lzma.compress])
def test_a_small_log_that_is_cut_off_is_read_as_far_as_it_goes(tmp_path, pack_log):
    noise = "".join(f"Nov 23 02:01:{second:02} node02 app[{second}]: {'%x' % 7**second}\n" for second in range(40, 60))
    packed = pack_log((RESULT + noise).encode())
    (tmp_path / "ha-log.packed").write_bytes(packed[: len(packed) * 9 // 10])
    data, problems = read(tmp_path / "ha-log.packed")
    assert [failure.resource for failure in data.failed_operations] == ["r_ip"]
    assert "not read to its end" in problems[0]


def test_a_cib_alone_has_the_times_of_its_failures(tmp_path):
    (tmp_path / "cib.xml").write_text(
        '<cib crm_feature_set="3.0.14"><configuration><nodes><node id="1" uname="node01"/></nodes></configuration>'
        '<status><node_state id="1" uname="node01"><lrm id="1"><lrm_resources><lrm_resource id="r_ip"><lrm_rsc_op id="r_ip_0"'
        ' operation="start" operation_key="r_ip_start_0" call-id="6" rc-code="1" op-status="0" interval="0"'
        ' last-rc-change="1795399295"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>'
    )
    data, _ = read(tmp_path)
    assert data.window_us == (1795399295_000_000,) * 2


def test_an_unresolved_node_name_is_not_a_node(tmp_path):
    """Pacemaker starts before corosync has told it the names."""
    said = "Apr 03 11:01:18 node01 pacemaker-fenced    [1944] (crm_update_peer_state_iter) \tnotice: Node {} state is now member | nodeid=1 previous=unknown source=x"
    (tmp_path / "pacemaker.log").write_text("".join(f"{said.format(name)}\n" for name in ("(null)", "node02")))
    data, _ = read(tmp_path)
    assert [node.name for node in data.nodes] == ["node01", "node02"]


@pytest.mark.parametrize(
    ("said", "role"),
    [
        ("monitor operation for r_ip on node02: ok | rc=0 call=7 key=r_ip_monitor_10000", "Started"),
        ("monitor operation for r_ip on node02: not running | rc=7 call=7 key=r_ip_monitor_10000", None),
        ("notify operation for r_ip on node02: ok | rc=0 call=7 key=r_ip_notify_0", None),
    ],
)
def test_only_some_results_imply_a_role(tmp_path, said, role):
    line = f"Nov 23 02:01:35.575 node02 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of {said}\n"
    (tmp_path / "pacemaker.log").write_text(line)
    data, _ = read(tmp_path)
    assert [resource.role for resource in data.resources if resource.role] == ([role] if role else [])


def test_a_file_that_ends_before_it_begins_covers_the_time_between(tmp_path):
    """Somebody pasted two excerpts, the later one first."""
    said = "node01 corosync[9]:   [QUORUM] This node is within the primary component and will provide service."
    (tmp_path / "messages").write_text(f"2026-11-23T02:00:00Z {said}\n2026-11-22T02:00:00Z {said}\n")
    data, _ = read(tmp_path)
    begin, end = data.window_us
    assert end - begin == 24 * 3600 * 1_000_000


WITHOUT_A_DISK = "import tempfile; tempfile.tempdir = '/proc/none'; from ha_report.__main__ import main; main()"


def test_a_directory_can_be_shown_without_a_writable_disk(tmp_path):
    """As an administrator does on a node whose disks went read-only; an archive needs room to be unpacked."""
    with tarfile.open(tmp_path / "nic.tar", "w") as archive:
        archive.add(demo.path("nic"), "nic")
    shown, refused = (
        subprocess.run(
            [sys.executable, "-c", WITHOUT_A_DISK, "show", source], check=False, capture_output=True, text=True
        )
        for source in (demo.path("nic"), tmp_path / "nic.tar")
    )
    assert shown.returncode == 0, shown.stderr
    assert "node02 has no interface in 192.168.200.0/24" in shown.stdout
    assert refused.returncode == 1
    assert "TMPDIR" in refused.stderr
