"""The postmortem, from the files of small incidents."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from ha_report import demo
from ha_report.diagnosis.engine import findings_of
from ha_report.incident.changes.change import CHANGED, SETTING, Change
from ha_report.incident.model import Source
from ha_report.incident.story.step import Step
from ha_report.reading import read_incident
from ha_report.times import microseconds
from reports.build_report import build_report
from reports.postmortem.as_markdown import render
from reports.postmortem.sequence import MOST_LINES, sequence_rows
from reports.postmortem.subject import Subject
from tests.reports.incidents import BEGIN_US, NO_ROUTE, VERSION, nic_none, quiet
from tests.rules.small_cases import folder_of

CONFIGURATION = """\
node 1: node01
node 2: node02
primitive web ocf:heartbeat:Dummy op monitor interval=10s
property cib-bootstrap-options: stonith-enabled=false cluster-name=shop
"""


def line(clock, node, text, program="controld"):
    return f"2026-11-23T02:{clock}.000000+00:00 {node} pacemaker-{program}[9]:  notice: {text}\n"


def result(clock, operation, node, outcome="ok"):
    return line(clock, node, f"Result of {operation} operation for web on {node}: {outcome}")


FAILOVER = (
    result("00:00", "start", "node01"),
    line("10:00", "node02", "Node node01 state is now lost"),
    result("10:04", "start", "node02"),
    line("11:00", "node02", "Node node01 state is now member"),
    line("11:02", "node02", "Actions: Move       web   ( node02 -> node01 )", "schedulerd"),
    result("11:03", "stop", "node02"),
    result("11:05", "start", "node01"),
)
EXPIRED = (
    result("00:00", "start", "node01"),
    result("01:00", "monitor", "node01", "not running"),
    result("01:01", "stop", "node01"),
    result("01:02", "start", "node01"),
    "2026-11-23T02:30:00.000000+00:00 node01 web(web)[7]: ERROR: depth=0; verify error:num=10:certificate has expired\n",
    result("30:00", "monitor", "node01", "error"),
    result("30:01", "stop", "node01"),
    result("30:02", "start", "node01", "error"),
    line("30:03", "node01", "web cannot run on node01 due to reaching migration threshold (clean up resource to allow again)", "schedulerd"),
)  # fmt: skip


def report_of(source):
    with read_incident((str(source),), None, lambda *_: None) as (incident, _):
        return build_report(incident, findings_of(incident), version=VERSION)


@pytest.fixture
def sections(tmp_path):
    """Returns the text under each heading of the postmortem on a log and a configuration."""

    def read(lines, configuration=CONFIGURATION):
        (tmp_path / "messages").write_text("".join(lines))
        (tmp_path / "crm_configure.txt").write_text(configuration)
        _, *pieces = re.split(r"^## (.*)\n", render(report_of(tmp_path)), flags=re.MULTILINE)
        return dict(zip(pieces[::2], pieces[1::2], strict=True))

    return read


def test_a_failover_has_its_downtime_its_sequence_and_no_invented_cause(sections):
    found = sections(FAILOVER)
    assert "| web | 02:10:00 | 02:11:05 | 6 s in 2 interruptions |" in found["Impact"]
    assert re.findall(r"\| (\d\S+) \|", found["Sequence of events"]) == ["02:10:00", "02:10:04", "02:11:00", "02:11:05"]
    assert found["Root cause"].strip().startswith("The cause has not been identified.")
    assert "no status output was collected" in found["What the records do not show"]
    assert "Set up fencing" in found["Actions to prevent a repeat"]


@pytest.mark.parametrize(
    ("more", "is_factor"),
    [
        ("", True),
        ("rsc_defaults rsc-options: resource-stickiness=100\n", False),
        ("location cli-prefer-web web inf: node01\n", False),
    ],
)
def test_a_second_move_is_put_down_to_stickiness_only_if_that_would_have_prevented_it(sections, more, is_factor):
    found = sections(FAILOVER, CONFIGURATION + more)
    assert ("moved web back to node01" in found["Contributing factors"]) is is_factor
    assert ("Set `resource-stickiness` for web" in found["Actions to prevent a repeat"]) is is_factor


def test_a_failure_has_the_deciding_words_the_setting_and_the_earlier_warning(sections):
    found = sections(EXPIRED)
    assert "web could not start on node01: the TLS certificate of the server has expired" in found["Summary"]
    assert "\n> verify error:num=10:certificate has expired\n" in found["Root cause"]
    assert "`start-failure-is-fatal`" in found["Contributing factors"]
    assert "web had already failed once, at 2026-11-23 02:01:00." in found["Contributing factors"]
    assert "02:01:00" not in found["Sequence of events"]
    assert "clear the failures" in found["Actions now"]


@pytest.mark.parametrize(
    ("case", "is_advised"),
    [
        ("rules/start-refused/positive-ban", True),
        ("rules/start-refused/positive-clone-min", True),
        ("various: standby is an error once no other node is left", True),
        ("rules/start-refused/positive-rule", False),
        ("standby: with one node in standby and one in maintenance not all nodes are in standby", False),
    ],
)
def test_an_alert_on_standby_is_advised_where_it_leaves_a_service_without_a_node(case, is_advised):
    with folder_of(case) as folder:
        assert ("Raise an alert when a node stays in standby" in render(report_of(folder))) is is_advised


def test_a_resource_with_standby_in_its_name_is_no_node_in_standby():
    with folder_of("rules/start-refused/positive-rule") as folder:
        for path in filter(Path.is_file, folder.rglob("*")):
            path.write_text(path.read_text().replace("r_app", "r_standby"))
        postmortem = render(report_of(folder))
    assert "r_standby" in postmortem
    assert "Raise an alert when a node stays in standby" not in postmortem


def test_a_change_of_target_role_is_told_as_a_request():
    source = Source("log", 1)
    change = Change(BEGIN_US, SETTING, CHANGED, "web", "meta target-role", "Started", "Stopped", sources=(source,))
    report = replace(build_report(nic_none(), [NO_ROUTE], version=VERSION), changes=(change,))
    step = Step(microseconds(NO_ROUTE.time), None, "changed", {"change": change.sentence}, source)
    [(_, sentence)] = sequence_rows(Subject(nic_none(), report, [step]))
    assert sentence == "The cluster was told to stop web."


@pytest.fixture(scope="module")
def nic():
    return report_of(demo.path("nic"))


def test_the_japanese_postmortem_has_the_same_lines_and_no_english_sentence(nic):
    english, japanese = render(nic), render(nic, "ja")
    assert len(japanese.splitlines()) == len(english.splitlines())
    assert [text for text in japanese.splitlines() if re.search(r"\b(?:the|was|not)\b", text) and text[0] != ">"] == []


def test_a_long_sequence_keeps_a_dozen_lines_and_says_what_it_omits(sections):
    steps = ((0, "monitor", "not running"), (1, "stop", "ok"), (2, "start", "ok"))
    lines = [
        result(f"{minute}:0{second}", operation, "node01", outcome)
        for minute in range(10, 40)
        for second, operation, outcome in steps
    ]
    rows = sections(lines)["Sequence of events"].strip().splitlines()[2:]
    assert len(rows) == MOST_LINES
    assert sum("further events are omitted" in row for row in rows) == 1


def test_without_an_incident_there_is_only_a_summary():
    assert re.findall("^## (.*)", render(build_report(quiet(), [], version=VERSION)), re.MULTILINE) == ["Summary"]
