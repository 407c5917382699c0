"""The postmortem, from the files of small incidents."""

import re
from collections import defaultdict
from pathlib import Path

import pytest

from ha_report import demo
from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.checks.run import faults_in
from ha_report.diagnosis.engine import findings_of
from ha_report.incident.finding import Claim
from ha_report.reading import read_incident
from reports.build_report import build_report
from reports.postmortem.as_markdown import render
from reports.postmortem.build_postmortem import terms_in
from reports.postmortem.sequence import MOST_LINES
from tests.reports.incidents import NO_ROUTE, VERSION, nic_none, quiet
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
        return build_report(incident, findings_of(incident), version=VERSION, checker=faults_in)


@pytest.fixture
def sections(tmp_path):
    """Returns the text under each heading of the postmortem on a log and a configuration."""

    def read(lines, configuration=CONFIGURATION):
        (tmp_path / "messages").write_text("".join(lines))
        (tmp_path / "crm_configure.txt").write_text(configuration)
        title, *pieces = re.split(r"^## (.*)\n", render(report_of(tmp_path)), flags=re.MULTILINE)
        return defaultdict(str, zip(pieces[::2], pieces[1::2], strict=True), title=title)

    return read


def postmortem_on(case):
    with folder_of(case) as folder:
        return render(report_of(folder))


def test_a_failover_has_its_downtime_its_sequence_and_no_invented_cause(sections):
    found = sections(FAILOVER)
    assert "| web | 02:10:00 | 02:11:05 | 6 s in 2 interruptions |" in found["Impact"]
    assert re.findall(r"\| (\d\S+) \|", found["Sequence of events"]) == ["02:10:00", "02:10:04", "02:11:00", "02:11:05"]
    assert found["Root cause"].strip().startswith("**To be completed: find the cause.")
    assert found["title"].startswith("# Draft: ")
    assert "No status" in found["Limits of the records"]


@pytest.mark.parametrize(("lines", "is_factor"), [(FAILOVER, True), (EXPIRED, False)])
def test_a_failed_check_of_the_audit_counts_only_where_the_history_shows_its_situation(sections, lines, is_factor):
    found = sections(lines)
    assert ("stonith-enabled=false" in found["Contributing factors"]) is is_factor
    assert ("Set up fencing" in found["Actions to prevent a repeat"]) is is_factor


@pytest.mark.parametrize(
    ("more", "is_factor"), [("", True), ("rsc_defaults options: resource-stickiness=100\n", False)]
)
def test_a_second_move_is_put_down_to_stickiness_only_if_that_would_have_prevented_it(sections, more, is_factor):
    found = sections(FAILOVER, f"{CONFIGURATION}location home web 50: node01\n{more}")
    assert ("web prefers node01" in found["Contributing factors"]) is is_factor
    assert ("`resource-stickiness`" in found["Actions to prevent a repeat"]) is is_factor


def test_a_failure_has_the_whole_message_and_the_earlier_failure(sections):
    found = sections(EXPIRED)
    assert "web could not start on node01: the TLS certificate of the server has expired" in found["Summary"]
    assert "verify error:num=10:certificate has expired`\n" in found["Root cause"]
    assert "web had already failed once, at 2026-11-23 02:01:00." in found["Contributing factors"]
    assert "02:01:00" not in found["Sequence of events"]
    assert "clear the failures" in found["Actions now"]


def test_a_service_that_was_disabled_while_it_was_down_did_not_run_again(sections):
    disabled = line("31:00", "node01", "Set 'web' option: id=web-meta set=web-meta name=target-role value=Stopped")
    found = sections((*EXPIRED, disabled), CONFIGURATION.replace("Dummy", "Dummy meta target-role=Stopped"))
    assert not re.search(r"\| 02:3\d:\d\d \| 02:3\d:\d\d \|", found["Impact"])
    assert "was down for" not in found["Summary"]


def test_a_split_is_not_said_to_have_left_the_services_alone(sections):
    found = sections([line("10:00", "node02", "Node node01 state is now lost"), line("10:00", "node02", "Quorum lost")])
    assert "no interruption" not in found["Impact"]
    assert "To be completed" in found["Impact"]


@pytest.mark.parametrize(
    ("case", "is_advised"),
    [
        ("various: standby is an error once no other node is left", True),
        ("rules/start-refused/positive-rule", False),
        ("standby: with one node in standby and one in maintenance not all nodes are in standby", False),
    ],
)
def test_an_alert_on_standby_is_advised_where_it_leaves_a_service_without_a_node(case, is_advised):
    assert ("Raise an alert when a node stays in standby" in postmortem_on(case)) is is_advised


@pytest.mark.parametrize(
    ("text", "terms"),
    [
        ("The cluster fenced node01, and lost quorum.", ["Fencing", "Quorum"]),
        ("r_standby ran `crm node standby` from /etc/agent/x on fence-node01.", []),
    ],
)
def test_a_term_is_explained_where_it_is_used_as_a_word(text, terms):
    assert [explanation.partition(":")[0] for explanation in terms_in(text)] == terms


@pytest.fixture(scope="module")
def nic():
    return report_of(demo.path("nic"))


def test_a_proven_cause_with_its_fix_is_no_draft(nic):
    text = render(nic)
    assert text.startswith("# Incident report")
    assert "To be completed" not in text
    assert "- Give node02 an interface" in text
    assert "Run `ha-report audit`" in text


def test_the_japanese_postmortem_has_the_same_lines_and_no_english_sentence(nic):
    english, japanese = render(nic), render(nic, "ja")
    assert len(japanese.splitlines()) == len(english.splitlines())
    assert [text for text in japanese.splitlines() if re.search(r"\b(?:the|was|not)\b", text) and text[0] != ">"] == []


def test_a_long_sequence_is_shortened_and_says_what_it_omits(sections):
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


def test_a_resource_with_the_name_of_a_term_needs_no_explanation():
    assert terms_in("tickets was down")
    assert terms_in("tickets was down", {"tickets"}) == []


def test_the_root_cause_is_the_error_from_which_the_headline_followed():
    text = render(report_of(Path(__file__).parents[1] / "data/units/back-before-the-token"))
    assert re.search(r"## Root cause\n\nspool could not stop on node01: .* This followed: node01 was back", text)
    assert "Other failures" not in text


def test_a_second_cause_that_the_headline_mentions_is_not_its_origin():
    title = "r_ip could not start on node01: the address is in use"
    first = NO_ROUTE._replace(cause=f"There is a second cause: {title}.", symptom="s", claim=Claim(faulty="eth1"))
    second = first._replace(title=title, node="node01", cause="", claim=Claim(faulty="192.168.200.50"))
    text = render(build_report(nic_none(), [first, second], version=VERSION))
    assert f"## Root cause\n\n{NO_ROUTE.title}." in text
    assert f"## Other failures at that time\n\n- {title}." in text


def test_an_action_that_continues_a_step_comes_with_that_step():
    remedy = (
        "Add the rule to the profile. To find the file:",
        Command("grep -l shop /etc/apparmor.d"),
        "Then load that file again:",
        Command("apparmor_parser -r FILE", "changes"),
    )
    finding = NO_ROUTE._replace(remedy=remedy, symptom="s", claim=Claim(faulty="/srv"))
    text = render(build_report(nic_none(), [finding], version=VERSION))
    assert re.search(r"## Actions now\n\n\S+ Add the rule .*\n\S+ Then load", text)
