"""Of the bundles of sos and supportconfig only what is about the cluster is opened, and the rest is counted."""

import io
import json
import tarfile
import zipfile
from datetime import timedelta

import pytest
from click.testing import CliRunner

from collectors.archives.limits import UnpackLimits
from collectors.archives.unpack import unpack
from ha_report.cluster.config.lookups import configurations, sbd_settings
from ha_report.commands.analyze import analyze
from ha_report.diagnosis.engine import findings_of
from ha_report.reading.read_sources import read_cluster_data
from parsers.source_files import MemberChoice
from tests.reading.sos_report import DECOY, LOG, SOS, TOP, read_packed, tar_with
from tests.reading.sources import AGENT, RESULT, failed, inputs, read, write
from tests.support.archives import link, member, tar_of


def zip_with(files):
    written = io.BytesIO()
    with zipfile.ZipFile(written, "w") as archive:
        for name, text in files.items():
            archive.writestr(f"{TOP}/{name}", text)
    return written.getvalue()


PACKED = {
    "as sos packs": tar_with(SOS),
    "by GNU tar": tar_with(SOS, tar_format=tarfile.GNU_FORMAT),
    "renamed": tar_with(SOS, "case17"),
    "from inside": tar_with(SOS, "."),
    "zip": zip_with(SOS),
}


@pytest.mark.parametrize("form", ["folder", *PACKED])
def test_a_sosreport_s_cluster_files_are_read_and_the_others_counted(tmp_path, form):
    data, problems = read(write(tmp_path / "case", SOS)) if form == "folder" else read_packed(tmp_path, PACKED[form])
    assert (failed(data), problems) == (["r_ip"], [])
    assert {path: entry.format for path, entry in inputs(data).items()} == {
        "sos_commands/host/hostname": None,
        "sos_commands/networking/ip_-o_addr": "ip-addr",
        LOG: "pacemaker-2",
    }
    assert (
        "case: 5 files are not about the cluster and were not opened: proc/ (2), etc/ (1), sys/ (1), var/ (1)."
        in data.notes[-1]
    )


@pytest.mark.parametrize("form", ["as sos packs", "by GNU tar", "zip"])
def test_unrelated_members_are_not_unpacked(tmp_path, form):
    (tmp_path / "archive").write_bytes(PACKED[form])
    done = unpack(tmp_path / "archive", tmp_path / "into", wants=MemberChoice().wants)
    assert (len(done.members), done.damage) == (3, None)


def test_unrelated_members_have_a_limit_of_their_own(tmp_path):
    def damage(count):
        (tmp_path / "archive").write_bytes(tar_with({f"sys/{number}": "" for number in range(count)} | {LOG: RESULT}))
        return unpack(tmp_path / "archive", tmp_path / str(count), UnpackLimits(members=2), MemberChoice().wants).damage

    assert damage(20) is None
    assert "more than 20 members" in damage(30)


@pytest.mark.parametrize(
    "damaged", [lambda written, at: written[: at + 600], lambda written, at: written[:at] + b"?" + written[at + 1 :]]
)
def test_damage_among_unrelated_members_is_named(tmp_path, damaged):
    written = tar_with({LOG: RESULT, **SOS}, tar_format=tarfile.GNU_FORMAT)
    data, problems = read_packed(tmp_path, damaged(written, written.index(f"{TOP}/sys/".encode())))
    assert failed(data) == ["r_ip"]
    assert "3 files could be read" in problems[0]


def test_an_archive_that_only_looks_like_a_sosreport_is_read_whole(tmp_path):
    data, _ = read_packed(tmp_path, tar_with({"proc/1/cmdline": "init\n", "home/me/notes": RESULT}))
    assert failed(data) == ["r_ip"]
    assert not any("not opened" in note for note in data.notes)


@pytest.mark.parametrize(
    "to_log", [link(f"{TOP}/{LOG}", "../../../srv/log"), link(f"{TOP}/{LOG}", f"{TOP}/srv/log", tarfile.LNKTYPE)]
)
def test_a_link_to_an_unrelated_member_is_followed(tmp_path, to_log):
    data, _ = read_packed(
        tmp_path, tar_with({"sos_commands/host/hostname": "node02\n", "srv/log": RESULT}, TOP, to_log)
    )
    assert failed(data) == ["r_ip"]


@pytest.mark.parametrize(
    "path",
    [
        "added by the support desk.txt",
        "var/log/local0",
        "var/log/messages-20261122",
        "var/log/cluster/corosync.log",
        "data/log/pacemaker.log",
        "sos_strings/logs/var.log.messages.tailed",
        "sos_commands/logs/journalctl_--no-pager_--boot",
        "sos_commands/pacemaker/crm_report/node02/journal.log",
    ],
)
def test_a_log_is_found_wherever_sos_or_a_person_puts_it(tmp_path, path):
    assert failed(read(write(tmp_path, {"sos_commands/host/hostname": "node02\n", path: RESULT}))[0]) == ["r_ip"]


def test_an_unrelated_file_is_read_if_it_is_given_by_itself(tmp_path):
    write(tmp_path, SOS)
    assert sorted(failed(read(tmp_path, tmp_path / "sys/kernel/notes")[0])) == ["r_decoy", "r_ip"]


def test_each_sosreport_in_a_folder_has_its_own_node(tmp_path):
    for node in ("node01", "node02"):
        files = {"sos_commands/host/hostname": f"{node}\n", "sos_reports/manifest.json": "{}", "var/log/ha-log": AGENT}
        write(tmp_path / f"sosreport-{node}", files)
    assert sorted(event.node for event in read(tmp_path)[0].event_rows) == ["node01", "node02"]


def test_of_sos_collect_the_sosreports_are_read_and_not_its_own_log(tmp_path):
    top = "sos-collector-2026-11-23-abcde"
    written = tar_of(member(f"{top}/sos_logs/sos.log", DECOY.encode()), member(f"{top}/{TOP}.tar", tar_with(SOS)))
    data, problems = read_packed(tmp_path, written)
    assert (failed(data), problems) == (["r_ip"], [])
    assert [note.partition(": ")[2] for note in data.notes[:2]] == [
        "collected by sos collect",
        "collected by sos report on node02",
    ]


def test_the_script_of_crm_report_is_not_read_as_a_log(tmp_path):
    data, _ = read(write(tmp_path, {"report.summary": "", "collector": DECOY, "node02/my-own.log": RESULT}))
    assert failed(data) == ["r_ip"]
    assert "not opened: collector." in data.notes[-1]


def test_the_zone_of_a_sosreport_is_not_that_of_date_in_utc_or_of_the_kernels_build(tmp_path):
    dates = {
        "sos_commands/date/date": "Mon Nov 23 03:00:00 JST 2026\n",
        "sos_commands/date/date_--utc": "Sun Nov 22 18:00:00 UTC 2026\n",
        "uname": "Linux node02 5.4.0 #1 SMP Thu Feb 3 13:50:55 UTC 2022 x86_64\n",
    }
    assert read(write(tmp_path, SOS | dates))[0].zone.utcoffset(None) == timedelta(hours=9)


def test_report_json_says_what_was_not_opened(tmp_path):
    CliRunner().invoke(analyze, [str(write(tmp_path / "case", SOS)), "-q", "-o", str(tmp_path / "report")])
    notes = json.loads((tmp_path / "report/report.json").read_text())["notes"]
    assert any("5 files are not about the cluster" in note for note in notes)


def section(kind, title, text=""):
    return f"#==[ {kind} ]======================================#\n# {title}\n{text}\n"


def cib(resource):
    primitive = f'<primitive id="{resource}" class="ocf" provider="heartbeat" type="IPaddr2"/>'
    return f'<cib epoch="7">\n<configuration><resources>{primitive}</resources></configuration>\n</cib>\n'


SUPPORTCONFIG = {
    "basic-environment.txt": "Support Utilities - Supportconfig\n" * 15
    + section("Command", "/bin/date", "Mon Nov 23 03:00:00 JST 2026\n")
    + section("Command", "/bin/uname -a", "Linux node02 5.14.21 #1 SMP Tue Dec 5 10:06:35 UTC 2023 x86_64\n"),
    "basic-health-check.txt": section(
        "Command",
        "/usr/bin/df -hT",
        "Filesystem Type Size Used Avail Use% Mounted on\n/dev/sda2 xfs 9G 9G 0 100% /var\n",
    ),
    "network.txt": section("Configuration File", "/etc/nsswitch.conf", "group: files\n"),
    "ha.txt": section("Configuration File", "/etc/sysconfig/sbd", "SBD_STARTMODE=clean\n")
    + section("Command", "/usr/sbin/cibadmin -Q", cib("r_ip"))
    + section("Configuration File", "/var/lib/pacemaker/cib/cib-3.raw", cib("r_deleted"))
    + section("Log File", "/var/log/ha-log - File not found")
    + section("Log File", "/var/log/pacemaker/pacemaker.log - Last 500 Lines", RESULT),
    "messages.txt": section("Log File", "/var/log/messages", AGENT),
    "y2log.txt": section("Log File", "/var/log/YaST2/y2log", DECOY),
}


def test_of_a_supportconfig_the_sections_about_the_cluster_are_read(tmp_path):
    data, problems = read_packed(tmp_path, tar_with(SUPPORTCONFIG, "scc_node02_261123_0300"))
    assert (failed(data), problems) == (["r_ip"], [])
    assert [[resource.id for resource in found.resources] for found in configurations(data)] == [["r_ip"]]
    assert sbd_settings(data)["SBD_STARTMODE"].value == "clean"
    [disks] = [file.facts for file in data.facts if file.file == "basic-health-check.txt"]
    assert [row[:3] for row in disks.file_systems] == [("/var", 100, False)]
    assert (inputs(data)["messages.txt"].events, data.zone.utcoffset(None)) == (1, timedelta(hours=9))
    assert "1 file is not about the cluster and was not opened: y2log.txt." in data.notes[-1]


@pytest.mark.parametrize(
    ("message", "counts"),
    [
        ("Unit cups.service not found.", False),
        ("Unit pacemaker.service could not be found.", True),
        ("Failed to start corosync.service: Unit cups.service not found.", True),
        ("Unit nginx.service not found.", True),
    ],
)
@pytest.mark.parametrize("other_lines", [0, 500])
def test_a_missing_unit_is_a_finding_only_if_the_cluster_uses_it(tmp_path, message, counts, other_lines):
    log = "Nov 23 02:01:30 node02 cron[7]: tick\n" * other_lines + f"Nov 23 02:01:35 node02 systemd[1]: {message}\n"
    write(tmp_path, {"messages": log, "crm.txt": "primitive web systemd:nginx \\\n\top monitor interval=10s\n"})
    with read_cluster_data([str(tmp_path)], None, lambda _: None) as (data, _):
        assert any(finding.severity != "notice" for finding in findings_of(data)) == counts
