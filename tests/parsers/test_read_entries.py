"""What is known of each file of a bundle: its format, its node, its year, and why it was not read."""

import os
import time
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from ha_report.cluster.model.core import WRITTEN_BY_HA_REPORT, Evidence
from ha_report.commands.main import main
from parsers.file_kinds import recognise_file
from parsers.read import ReadOptions, read
from parsers.source_files import FoundFile
from tests.support.paths import ROOT

WRITTEN = datetime(2024, 11, 24, tzinfo=UTC)
ERROR = "Nov 23 02:01:35 node01 crmd[7]:   error: The moon is full\n"
CRON = "Nov 23 02:01:35 node01 cron[7]: (root) CMD (run-parts /etc/cron.hourly)\n"
LOST = "Nov 23 02:01:36 node01 crmd[7]:  notice: Node {} state is now lost | nodeid=2\n"
STATUS = "Stack: corosync\nLast updated: Sat Nov 23 02:01:35 2024\nOnline: [ node01 node02 ]\n"
MANIFEST = '{\n "schema": "ha-report-bundle/1",\n "nodes": []\n}\n'
NO_UNIT = "Unit booth.service could not be found.\n"
ADDRESSES = "2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500\n"
COROSYNC_CONF = "totem {\n  token: 3000\n}\n"
VERSIONS = "corosync\t3.1.7-1\n"
PROCESSES = "  PID TTY      STAT   TIME COMMAND\n 2158 ?        Ss     0:00 /usr/sbin/httpd\n"


@pytest.fixture
def readings_of(tmp_path):
    def readings_of_files(files, name=""):
        for file, content in files.items():
            path = tmp_path / "bundle" / file
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(content)
            os.utime(path, (WRITTEN.timestamp(),) * 2)
        return read([(tmp_path / "bundle", name)], None, UTC)

    return readings_of_files


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("2024-11-23T02:01:35+01:00 node01 crmd[7]:   error: The moon is full\n", "syslog-iso"),
        ("Sat Nov 23 02:01:35 CET 2024\n", "date"),
        ("pacemakerd[12]: Starting\n", "headless"),
        (f"{VERSIONS}pacemakerd[12]: Starting\n", "versions"),
        ("Dear colleague,\nall is well.\n", None),
    ],
)
def test_a_file_has_the_format_of_its_content(readings_of, text, expected):
    assert [entry.format for entry in readings_of({"file": text}).inputs] == [expected]


@pytest.mark.parametrize(
    ("file", "text", "node"),
    [
        pytest.param("var/log/messages", ERROR, "node01", id="the host of a log's lines"),
        pytest.param("node02/corosync.conf", COROSYNC_CONF, "node02", id="a directory named after a lost node"),
        pytest.param("node03/corosync.conf", COROSYNC_CONF, None, id="a directory named in another message"),
        pytest.param("etc/corosync.conf", COROSYNC_CONF, None, id="any other directory"),
        pytest.param("hosts/web/ip.txt", ADDRESSES, "web", id="the directory of a host's addresses"),
        pytest.param("ip.txt", ADDRESSES, None, id="addresses in no folder"),
    ],
)
def test_the_node_of_a_file_follows_from_its_lines_or_its_folder(readings_of, file, text, node):
    result = "Nov 23 02:01:37 node01 crmd[7]:  notice: Result of start operation for r_ip on node03: ok\n"
    readings = readings_of({"ha-log": LOST.format("node02") + result, file: text})
    assert {entry.path: entry.node for entry in readings.inputs} == {"ha-log": "node01", file: node}


@pytest.mark.parametrize(("marker", "node"), [("STOPPED", "node02"), ("RUNNING", "node02"), ("NOTES", None)])
def test_a_node_that_logged_nothing_is_known_by_the_marker_in_its_directory(readings_of, marker, node):
    readings = readings_of({"node01/ha-log": ERROR, f"node02/{marker}": "", "node02/corosync.conf": COROSYNC_CONF})
    assert {entry.path: entry.node for entry in readings.inputs}["node02/corosync.conf"] == node


def test_a_log_belongs_to_its_node_under_the_name_that_the_cluster_uses(readings_of):
    readings = readings_of({"ha-log": LOST.format("node01.example.com")})
    assert [entry.node for entry in readings.inputs] == ["node01.example.com"]
    assert [event.node for event in readings.events] == ["node01.example.com"]


def test_facts_belong_to_the_node_of_their_folder_also_if_only_a_status_names_it(readings_of):
    readings = readings_of({"crm_mon.txt": STATUS, "node02/corosync.conf": COROSYNC_CONF, "web/ip.txt": ADDRESSES})
    assert {facts.file: facts.node for facts in readings.facts} == {
        "node02/corosync.conf": "node02",
        "web/ip.txt": "web",
    }


@pytest.mark.parametrize(("name", "shown"), [("", "bundle"), ("sos.tar.xz", "sos.tar.xz")])
def test_the_note_on_the_collector_names_the_source(readings_of, name, shown):
    readings = readings_of({"sos_commands/host/hostname": "node01\n"}, name)
    assert readings.notes == [f"{shown}: collected by sos report on node01"]


def test_a_log_whose_lines_look_broken_is_named_in_a_note(readings_of):
    broken = "".join(f"{ERROR.strip()} and {'very ' * count}round\ntonight\n" for count in range(7, 12))
    assert readings_of({"ha-log": broken}).notes[:1] == [
        "ha-log: its lines look broken, so parts of messages may be missing. Provide the file they were copied from."
    ]
    assert not any(
        "look broken" in note for note in readings_of({"red/service_logs.txt": broken}).notes if "red/" in note
    )


@pytest.mark.parametrize(
    ("text", "foreign"),
    [
        pytest.param(CRON, True, id="only cron"),
        pytest.param(CRON + ERROR, False, id="an error of the cluster"),
        pytest.param(CRON.replace("cron[", "crmd["), False, id="a daemon without an event"),
        pytest.param("Dear colleague,\nall is well.\n", False, id="no log"),
        pytest.param(CRON + STATUS, False, id="a status below it"),
    ],
)
def test_a_log_is_foreign_if_no_program_of_a_cluster_wrote_to_it(readings_of, text, foreign):
    assert readings_of({"file": text}).foreign == ({"file"} if foreign else set())


def test_an_earlier_report_is_skipped_but_another_file_of_the_same_name_is_read(readings_of):
    report = {"old/report.json": '{"schema": "ha-report/1"}', "old/report.md": ERROR}
    readings = readings_of(report | {"notes/report.md": ERROR})
    assert [entry.path for entry in readings.inputs if entry.skipped == WRITTEN_BY_HA_REPORT] == list(report)
    assert [event.file for event in readings.events] == ["notes/report.md"]


def test_a_report_whose_json_contains_lines_of_a_log_is_skipped(tmp_path):
    CliRunner().invoke(main, ["analyze", str(ROOT / "ha_report/demo/nic"), "-o", str(tmp_path / "old")])
    readings = read([(tmp_path / "old", "")], None, UTC, ReadOptions(scratch=tmp_path / "scratch"))
    assert [entry.skipped for entry in readings.inputs] == [WRITTEN_BY_HA_REPORT] * 5
    assert readings.events == []


def test_what_is_left_of_a_report_in_our_own_bundle_is_skipped(readings_of):
    assert readings_of({"manifest.json": MANIFEST, "report.md": ERROR}).events == []


@pytest.mark.parametrize(
    ("marker", "output"),
    [
        ("manifest.json", "node01/services.txt"),
        ("manifest.json", "node01/pacemaker.env"),
        ("node01/crm.conf", "node01/sysstats.txt"),
        ("hostname", "sos_commands/corosync/corosync-cmapctl"),
    ],
)
def test_the_answer_to_a_command_of_a_collector_is_no_event(readings_of, marker, output):
    readings = readings_of({marker: MANIFEST, output: NO_UNIT + ERROR, "added.log": NO_UNIT})
    assert [(event.file, event.line) for event in readings.events] == [("added.log", 1), (output, 2)]


@pytest.mark.parametrize("name", ["dmesg.txt", "crm_verify.txt", "ha-log.txt"])
def test_an_output_of_messages_keeps_those_without_a_time(readings_of, name):
    assert len(readings_of({"manifest.json": MANIFEST, f"node01/{name}": NO_UNIT}).events) == 1


def test_a_line_that_an_output_quotes_from_a_log_counts_once(readings_of):
    journal = ERROR.replace("Nov 23 02:01:35", "2024-11-23T02:01:35.250000+00:00")
    quoted = ERROR + LOST.format("node02")
    readings = readings_of({"manifest.json": MANIFEST, "node01/journal.log": journal, "node01/services.txt": quoted})
    lines = [(event.file, event.line) for event in readings.events]
    assert lines == [("node01/journal.log", 1), ("node01/services.txt", 2)]


def test_a_skipped_file_does_not_count_for_the_zone_of_the_report(readings_of):
    assert readings_of({"ha-log": ERROR, "empty": ""}).offsets == {timedelta(0): 2}  # the log and its event


def test_a_date_of_another_day_in_a_message_does_not_give_a_log_its_year(readings_of):
    [event] = readings_of({"ha-log": ERROR.replace("is full", "was full on Tue Oct 27 02:01:35 2015")}).events
    assert datetime.fromtimestamp(event.time_us / 1e6, UTC).year == WRITTEN.year


def test_the_age_of_a_file_is_in_the_wall_clock_time_of_this_machine(tmp_path):
    path = tmp_path / "ha-log"
    path.write_text(ERROR)
    os.utime(path, (WRITTEN.timestamp(),) * 2)
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("TZ", "JST-9")
            time.tzset()
            modified_us = recognise_file(FoundFile(path, "ha-log"), None).modified_us()
    finally:
        time.tzset()
    assert modified_us == (WRITTEN + timedelta(hours=9)).timestamp() * 1e6


@pytest.mark.parametrize(
    "text",
    [PROCESSES, f"{VERSIONS}\n{PROCESSES}", ERROR + PROCESSES],
    ids=["alone", "below another output", "in a log"],
)
def test_a_list_of_processes_is_read_once_wherever_it_stands(readings_of, text):
    found = [
        process for entry in readings_of({"file": text}).facts for process in getattr(entry.facts, "processes", ())
    ]
    assert [(process.name, process.pid) for process in found] == [("httpd", 2158)]


def test_a_line_of_a_log_is_not_taken_for_a_configuration(readings_of):
    assert readings_of({"ha-log": f"{ERROR}order of the day: none\n"}).facts == []


def test_a_line_of_a_status_that_is_not_understood_is_quoted(readings_of):
    [entry] = readings_of({"crm_mon.txt": f"{STATUS}  what nobody knows\nOFFLINE: [ node03 ]\n"}).inputs
    assert entry.undecoded == [Evidence("crm_mon.txt", 4, "what nobody knows")]


def test_a_cib_that_ends_early_is_reported_as_damaged(readings_of):
    [entry] = readings_of({"cib.xml": '<cib epoch="1">\n<configuration>\n<nodes>\n<node id="1" una'}).inputs
    assert entry.skipped.startswith("not read to its end: ")
