"""What keeps a summary fit for a manager: plain causes, no invented onset, and the side effects of fencing."""

from dataclasses import replace

import pytest

from ha_report.cluster.model.changes import CHANGED, SETTING, Change
from ha_report.common.times import SECOND
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import HoldCause
from ha_report.history.time_bounds import at
from ha_report.incidents.account.model import AccountLink, LinkRole
from ha_report.knowledge.cause_kinds import (
    KINDS,
    PLAIN_ID_PARTS,
    STOPPED_SERVICE_RULE,
    TECHNICAL_RULES,
    UNANSWERED_COMMANDS_RULE,
)
from ha_report.results.finding import Aspect, Claim, Finding, Gist, Part, StateAtEnd, Topic
from ha_report.views.build_report import build_report
from ha_report.views.postmortem import actions, maintenance
from ha_report.views.postmortem.cause import cause_section, cause_sentence
from ha_report.views.postmortem.ending import open_items
from ha_report.views.postmortem.for_managers import summary_words
from ha_report.views.postmortem.review import review_of
from ha_report.views.postmortem.timeline import _in_plain_words
from ha_report.wording.statements import statement_of
from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, logged, report_of, result
from tests.reports.sample_data import NO_ROUTE, VERSION, quiet
from tests.support.all_cases import each_case
from tests.support.cluster_data import data_of
from tests.support.outputs import section
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

FAILURE, DETAIL = "web could not start", "web could not start: its frob was 7"
STATUS = """\
Last updated: Mon Nov 23 02:12:00 2026
Current DC: node01 - partition with quorum
2 nodes configured
1 resource configured

{nodes}

 web\t(ocf::heartbeat:Dummy):\tStopped
"""


def finding_on(symptom, failure=FAILURE, **fields):
    gist = Gist(DETAIL, failure=failure)
    return NO_ROUTE._replace(rule="start-failed", title=DETAIL, symptom=symptom, gist=gist)._replace(**fields)


def postmortem_on(folder, lines, configuration=CONFIGURATION):
    (folder / "messages").write_text("".join(lines))
    (folder / "crm_configure.txt").write_text(configuration)
    return render(report_of(folder))


@pytest.mark.parametrize(
    ("finding", "words"),
    [
        (finding_on("lvm-in-use"), f"{FAILURE}, because of a problem with the storage or its settings"),
        (finding_on("corosync-mtu", None), "There was a problem with the network or its settings"),
        (finding_on("sap-instance-name"), FAILURE),
        (finding_on("sap-instance-name", None), None),
        (finding_on(None, None, rule="cluster-network-setup"), None),
        (finding_on(None, None, rule="network-link-lost"), None),  # a frozen node loses contact, too
        (
            finding_on(None, rule="node-rebooted", node="node01", claim=Claim(Topic.LOST_NODE)),
            "node01 dropped out of the cluster",
        ),
        (finding_on("agent-no-space"), DETAIL),
    ],
)
def test_only_an_everyday_cause_keeps_its_own_words(finding, words):
    assert summary_words(finding) == words


def test_a_setting_that_holds_a_service_back_is_not_spelled_out():
    why = Phrase("{setting} is 1", setting="clone-max")
    finding = Finding(title=Phrase("{title}: {why}", title="web is not started", why=why), claim=Claim(Topic.HELD_BACK))
    assert summary_words(finding) == "web is not started, because of a problem with the cluster's settings"


@pytest.mark.parametrize(
    ("symptom", "has_gap", "proposal"),
    [
        ("lvm-in-use", False, "Monitor the storage"),
        ("sap-instance-name", True, "What will be done to prevent a repeat"),
    ],
)
def test_a_technical_cause_moves_to_its_section_and_gets_a_follow_up_or_a_gap(symptom, has_gap, proposal):
    text = render(build_report(quiet(), [finding_on(symptom, confidence="certain")], version=VERSION))
    assert "frob" not in section(text, "Summary")
    assert ("in plain words?" in section(text, "Summary")) is has_gap
    assert f"In detail: {DETAIL}" in section(text, "Cause")
    assert proposal in section(text, "Follow-up actions")


def test_each_kind_is_for_symptoms_and_rules_that_exist():
    ids = [f"-{name}-" for name in (ROOT / "tests/data/released_ids.txt").read_text().split()]
    parts = " ".join([*(kind.id_parts for kind in KINDS), PLAIN_ID_PARTS, *TECHNICAL_RULES]).split()
    parts += STOPPED_SERVICE_RULE, UNANSWERED_COMMANDS_RULE
    assert [part for part in parts if not any(f"-{part}-" in name for name in ids)] == []
    assert len({(str(kind.subject), str(kind.safeguard)) for kind in KINDS}) == len(KINDS)


def test_a_service_that_was_never_seen_running_did_not_go_down(tmp_path):
    (tmp_path / "crm_mon.txt").write_text(STATUS.format(nodes="Online: [ node01 node02 ]"))
    probes = [result("09:59", "probe", node, "not running") for node in ("node01", "node02")]
    failure = [result("10:00", "start", "node01", "error"), result("10:01", "stop", "node01")]
    text = postmortem_on(tmp_path, [*probes, *failure])
    assert "web was not running when the records were taken on 23 November 2026" in section(text, "Summary")
    assert "and had been down for at least" in section(text, "Summary")
    assert "Had it been running before" in section(text, "Summary")
    assert "web was not running when the records were taken" in section(text, "Timeline")
    assert [words for words in ("went down", "began", "service return") if words in text] == []


@pytest.mark.parametrize(("node", "words"), [("node01", "back, but without the other nodes"), ("node02", "rejoined")])
def test_a_node_that_returns_to_no_other_has_not_rejoined(tmp_path, node, words):
    (tmp_path / "crm_mon.txt").write_text(STATUS.format(nodes="Online: [ node01 ]\nOFFLINE: [ node02 ]"))
    (tmp_path / "messages").write_text(line("10:00", "node01", "Node node02 state is now lost"))
    with data_of(tmp_path) as data:
        review = review_of(data, build_report(data, [], version=VERSION))
        rejoined = statement_of(Phrase("{node} rejoined", node=node), ())
        link = AccountLink(LinkRole.RESPONSE, at(review.end_us), rejoined, FactKind.ABSENT, node, is_about_end=True)
        assert words in _in_plain_words(review, link).statement.text


def test_fencing_after_a_failed_stop_names_the_other_services_that_it_took_down(tmp_path):
    def for_both(clock, node):
        return [result(clock, "start", node), result(clock, "start", node).replace("web", "mail")]

    lines = [
        *for_both("00:00", "node01"),
        result("10:00", "stop", "node01", "error"),
        line("10:02", "node02", "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK"),
        line("10:02", "node02", "Node node01 state is now lost"),
        *for_both("10:05", "node02"),
    ]
    text = postmortem_on(tmp_path, lines, CONFIGURATION + "primitive mail ocf:heartbeat:Dummy\n")
    assert "the cluster then fenced node01, which also took down mail." in section(text, "Summary")


def test_the_move_whose_start_failed_is_in_the_summary(tmp_path):
    move = '<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="node02" score="INFINITY"/>'
    diff = (
        "Diff: --- 0.5.0 2",
        "Diff: +++ 0.6.0 (null)",
        "+  /cib:  @epoch=6, @num_updates=0",
        f"++ /cib/configuration/constraints:  {move}",
    )
    applied = (
        "Completed cib_apply_diff operation for section 'all': OK (rc=0, origin=node01/crm_resource/2, version=0.6.0)"
    )
    lines = [
        result("00:00", "start", "node01"),
        result("00:00", "probe", "node02", "not running"),
        *(logged("10:00", "node01", "pacemaker-based", f" info: {text}") for text in (*diff, applied)),
        line("10:00", "node01", "Actions: Move       web   ( node01 -> node02 )", "schedulerd"),
        result("10:01", "stop", "node01"),
        result("10:02", "start", "node02", "error"),
        result("10:03", "stop", "node02"),
        result("10:05", "start", "node01"),
    ]
    text = postmortem_on(tmp_path, lines)
    summary = section(text, "Summary")
    assert "| 02:10:01 | The outage of web began. |" in section(text, "Timeline")
    assert "that web can move to another node" in section(text, "Follow-up actions")
    assert "After " in summary
    assert "move web to node02" in summary


@pytest.mark.parametrize(
    ("command", "words"),
    [
        ("/usr/bin/pkill web", "After an administrator ran a command, web"),
        ("/usr/bin/systemctl stop web", "After an administrator ran a stop command, web stopped running on node01."),
    ],
)
def test_a_command_is_left_to_the_timeline(tmp_path, command, words):
    lines = [
        result("00:00", "start", "node01"),
        logged("00:58", "node01", "sudo", f"mira : PWD=/ ; USER=root ; COMMAND={command}"),
        result("01:00", "monitor", "node01", "not running"),
        result("01:01", "stop", "node01"),
        result("01:02", "start", "node01"),
    ]
    text = postmortem_on(tmp_path, lines)
    assert words in section(text, "Summary")
    assert command.removeprefix("/usr/bin/") in section(text, "Timeline")
    assert "ha-report found" not in text


def test_the_value_of_a_setting_is_left_to_the_timeline(review, monkeypatch):
    change = Change(1, SETTING, CHANGED, "web", "utilization memory", "8", "120", user="mira")
    monkeypatch.setattr(actions, "change_in", lambda *_: change)
    link = AccountLink(LinkRole.TRIGGER, at(1), statement_of(change.what, ()), FactKind.CHANGED)
    assert actions.trigger_clause(review, link) == "mira changed a setting of web"


def test_a_return_code_is_under_cause(tmp_path):
    text = postmortem_on(tmp_path, [result("10:02", "start", "node01", "error"), result("10:03", "stop", "node01")])
    assert "web could not start on node01." in section(text, "Summary")
    assert "its agent returned 1" in section(text, "Cause")


@pytest.mark.parametrize(
    ("subject", "seconds", "is_told"),
    [
        ("web", (-10, 90), True),
        ("node01", (-10, 90), True),
        ("web", (-10, 5), False),
        ("web", (30, 90), False),
        ("db", (-10, 90), False),
        ("node02", (-10, 90), False),
    ],
)
def test_maintenance_that_explains_most_of_an_outage_is_in_the_summary(
    tmp_path, monkeypatch, subject, seconds, is_told
):
    def holds(_data, span, *_kinds):
        begin, end = (at(span[0] + each * SECOND) for each in seconds)
        if subject.startswith("node"):
            return [Fact(FactKind.MAINTENANCE, begin, end, node=subject)]
        return [Fact(FactKind.HELD, begin, end, subject, specifics=HoldCause.UNMANAGED)]

    monkeypatch.setattr(maintenance, "facts_during", holds)
    lines = [
        result("00:00", "start", "node01"),
        result("00:00", "probe", "node02", "not running"),
        result("10:00", "monitor", "node01", "not running"),
        result("11:31", "stop", "node01"),
        result("11:32", "start", "node01"),
    ]
    text = postmortem_on(tmp_path, lines)
    assert ("the cluster did not step in for " in section(text, "Summary")) is is_told
    assert ("for at least 90 s, as the service was in maintenance" in text) is is_told
    assert ("left unmanaged" in section(text, "Follow-up actions")) is is_told


def test_a_cluster_without_quorum_is_not_said_to_have_had_no_outage(tmp_path):
    status = STATUS.format(nodes="Online: [ node01 ]\nOFFLINE: [ node02 ]").replace("with quorum", "WITHOUT quorum")
    (tmp_path / "crm_mon.txt").write_text(status.replace("1 resource", "0 resources").partition(" web")[0])
    text = postmortem_on(tmp_path, [line("10:00", "node01", "Node node02 state is now lost")], "")
    assert "had no quorum on 23 November 2026, and so could not start services" in section(text, "Summary")


def test_a_service_that_runs_on_without_quorum_had_no_outage(tmp_path):
    status = STATUS.format(nodes="Online: [ node01 ]\nOFFLINE: [ node02 ]").replace("with quorum", "WITHOUT quorum")
    (tmp_path / "crm_mon.txt").write_text(status.replace("Stopped", "Started node01"))
    lines = [result("00:00", "start", "node01"), line("10:00", "node01", "Node node02 state is now lost")]
    text = postmortem_on(tmp_path, lines, CONFIGURATION.replace("cluster-name=shop", "no-quorum-policy=freeze"))
    assert "recorded no outage" in section(text, "Summary")
    assert "could not start services" not in text


@each_case(["busy_night/07-two-faults"])
def test_a_cause_that_two_failures_share_is_told_once_and_gets_its_safeguard(case):
    text = render(case.report)
    assert section(text, "Summary").count("denied intranet access") == 1
    assert "the service's account keeps its access" in section(text, "Follow-up actions")


@pytest.mark.parametrize(("severity", "is_explained"), [("warning", True), ("error", False)])
def test_a_fault_that_no_outage_shows_has_its_meaning_explained(review, severity, is_explained):
    meaning = Part(Aspect.CAUSE, "Clients in other networks get no answer.")
    fault = review.fault._replace(severity=severity, parts=(meaning,), claim=Claim(Topic.FAULT))
    assert (f"Explanation: {meaning.sentence}" in str(cause_section(replace(review, fault=fault)))) is is_explained


@pytest.fixture
def review():
    return review_of(quiet(), build_report(quiet(), [finding_on("agent-no-space")], version=VERSION))


def test_a_later_trouble_without_plain_words_is_a_gap_and_its_detail_is_under_cause(review):
    later = finding_on("sap-instance-name", None, title="the frob is locked", gist=Gist("the frob is locked"))
    review = replace(review, setbacks=(later,))
    text, question = cause_sentence(review)
    assert "then" not in text
    assert "What else went wrong, in plain words?" in question
    assert "Also in the way: the frob is locked" in str(cause_section(review))


def test_a_warning_that_lasts_qualifies_the_lack_of_an_outage():
    finding = NO_ROUTE._replace(claim=Claim(at_end=StateAtEnd(is_live_warning=True)))
    assert "but a service was not working properly" in render(build_report(quiet(), [finding], version=VERSION))


def test_commands_that_timed_out_are_told_without_the_names_of_daemons(review):
    hung = Finding(rule=UNANSWERED_COMMANDS_RULE, title="pacemaker-based is not responding", node="node02")
    assert next(open_items(replace(review, aftermath=(hung,)))).text == (
        "The cluster software on node02 was not responding"
    )


@each_case(["field/small/authkey-gone-on-all-nodes"])
def test_logs_that_show_no_resource_do_not_vouch_for_the_services(case):
    assert "do not show whether a service was interrupted" in section(render(case.report), "Summary")


def test_a_program_that_systemd_cannot_run_is_no_fault_of_its_configuration(review):
    text, _ = cause_sentence(replace(review, fault=finding_on("service-unit-wrong")))
    assert "configuration" not in text
