"""The postmortem, from the files of small incidents."""

import re
from dataclasses import replace

import pytest

from ha_report import demo
from ha_report.answer import background
from ha_report.answer.build_answer import whole_answer
from ha_report.answer.subject import Choice, Subject
from ha_report.common.time_bounds import Bounds, at
from ha_report.common.times import SECOND, instant
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.lapse import Lapse
from ha_report.incidents.chronicle.details import MAX_DETAILED
from ha_report.incidents.chronicle.draft import MAX_ON_SCREEN
from ha_report.incidents.unnoticed_outages import outage_of_lapse
from ha_report.results.claim import Basis, Claim, Reasoning
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.views.build_report import build_report
from ha_report.views.postmortem.build_postmortem import postmortem_of
from ha_report.views.postmortem.internal_details import _without_sudo_line, without_user_names
from ha_report.views.postmortem.paragraphs import paragraph
from ha_report.wording.times import for_how_long
from reports.incident_list.entry_texts import downtime_text
from reports.postmortem.as_markdown import render, text_of
from reports.text.language import ENGLISH
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, logged, report_of, result
from tests.reports.sample_data import NO_ROUTE, VERSION, cluster_data, nic_none, quiet
from tests.support.cluster_data import data_of
from tests.support.outputs import FORM_LABELS, form_row, section
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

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


@pytest.fixture
def sections(tmp_path):
    """Returns the text under each heading and in each row of the postmortem on a log and a configuration."""

    def read(lines, configuration=CONFIGURATION):
        (tmp_path / "messages").write_text("".join(lines))
        (tmp_path / "crm_configure.txt").write_text(configuration)
        text = render(report_of(tmp_path))
        _, *pieces = re.split(r"^## (.*)\n", text, flags=re.MULTILINE)
        rows = {label: form_row(text, label) for label in FORM_LABELS}
        return dict(zip(pieces[::2], pieces[1::2], strict=True), all=text, **rows)

    return read


@pytest.fixture(scope="module")
def nic():
    return report_of(demo.path("nic"))


@pytest.mark.translations
def test_the_japanese_postmortem_has_the_same_lines_and_no_english_sentence(nic):
    english, japanese = render(nic), render(nic, "ja")
    assert len(japanese.splitlines()) == len(english.splitlines())
    assert [text for text in japanese.splitlines() if re.search(r"\b(?:the|was|not)\b", text)] == []


def test_without_an_incident_there_is_only_a_summary():
    assert re.findall("^## (.*)", render(build_report(quiet(), [], version=VERSION)), re.MULTILINE) == []


def test_a_failover_has_its_duration_what_was_done_and_no_invented_cause(sections):
    fenced = line(
        "10:02", "node02", "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK"
    )
    found = sections((*FAILOVER[:2], fenced, *FAILOVER[2:]))
    assert "web was down for at most 10.1 min" in found["Impact"]
    assert "writes" not in found["Impact"]
    assert "Why did node01 fail?" in found["Cause"]
    assert found["Repair"] == found["Still open"] == ""
    assert "node01 was fenced" in found["Timeline"]
    times = re.findall(r"\| (?:by )?(\d\S+) \|", found["Timeline"])
    assert list(dict.fromkeys(times)) == ["02:10:00", "02:10:02", "02:10:04", "02:11:00", "02:11:05"]
    assert "web moved from node01 to node02" in found["Timeline"]


def test_what_only_people_know_is_left_as_marked_gaps(sections):
    effect, follow_up = sections(FAILOVER)["For the team to complete"].strip().splitlines()
    assert effect.startswith(r"- **\[To be completed\]** What did users notice")
    assert "who will do what" in follow_up


def test_events_have_no_roles():
    report = report_of(demo.path("morning"))
    text = section(render(report), "Timeline")
    assert not [role for role in ("Trigger", "Fault", "Response", "Obstacle", "Repair", "Aftermath") if role in text]
    assert text.count("An administrator banned g_shop from node02") == 1


def test_a_warning_on_data_is_part_of_the_impact():
    warning = "Only node02 has the current data."
    report = build_report(nic_none(), [NO_ROUTE], version=VERSION)
    postmortem = postmortem_of(nic_none(), replace(report, answer=report.answer._replace(data_warnings=(warning,))))
    assert warning in postmortem.form[0].contents


def test_what_a_later_incident_keeps_down_is_not_in_the_summary_of_an_earlier_one(tmp_path):
    (tmp_path / "messages").write_text("".join(EXPIRED))
    (tmp_path / "crm_configure.txt").write_text(CONFIGURATION)
    report = report_of(tmp_path)
    [tab] = report.tabs
    assert "web may have been down" in report.postmortem.form[0].contents
    earlier = " ".join(row.contents for row in tab.postmortem.form)
    assert "web was down" in earlier
    assert "02:30:0" not in earlier


NO_PROGRAM = [re.sub("depth=0.*", "Setup problem: couldn't find command: fuser", text) for text in EXPIRED]
NO_PROGRAM.insert(7, NO_PROGRAM[4].replace("02:30:00", "02:30:02"))  # the start needs the program, too


def test_the_summary_states_the_cause_and_only_the_timeline_a_failure_that_is_still_on_record(sections):
    found = sections(NO_PROGRAM)
    assert "fuser" in found["Cause"]
    assert "fuser" not in found["Timeline"]
    assert {name for name, text in found.items() if "02:01:0" in text} == {"Timeline", "all"}


def test_the_loss_of_an_idle_node_has_no_downtime(sections, tmp_path):
    (tmp_path / "crm_mon.txt").write_text(
        "Last updated: Mon Nov 23 02:12:00 2026\nCurrent DC: node02 - partition with quorum\n"
        "2 nodes configured\n1 resource configured\n\nOnline: [ node02 ]\nOFFLINE: [ node01 ]\n\n"
        " web\t(ocf::heartbeat:Dummy):\tStarted node02\n"
    )
    found = sections([result("00:00", "start", "node02"), FAILOVER[1]])
    assert found["Impact"] == ""
    assert re.search("Node (down|lost): node01", found["Still open"])


def test_a_customer_gets_no_command_to_run(nic):
    commands = [step.removeprefix("$ ") for step in nic.headline.finding.remedy if step.startswith("$ ")]
    assert commands
    assert [command for command in commands if command in render(nic)] == []


def test_repeated_failures_are_one_row_of_the_timeline(sections):
    lines = [result("00:00", "start", "node01")]
    for minute in range(10, 40):
        here, there = ("node02", "node01") if minute % 2 else ("node01", "node02")
        lines += [result(f"{minute}:00", "monitor", here, "not running"), result(f"{minute}:01", "stop", here)]
        lines.append(result(f"{minute}:02", "start", there))
    timeline = sections(lines)["Timeline"]
    times = re.findall(r"\| (\d\S+) \|", timeline)
    assert (len(times), times[0], times[-1]) == (3, "02:10:00", "02:39:02")
    assert "30 times" in timeline


def test_a_long_timeline_keeps_its_fault_and_says_that_it_is_shortened(sections):
    lines = [result("00:00", "start", "node01"), result("10:00", "monitor", "node01", "not running")]
    lines += [
        result(f"{10 + number // 3}:{number % 3 * 20:02}", "start", "node01", "error").replace("web", f"app{number}")
        for number in range(1, 20)
    ]
    members = ["web", *(f"app{number}" for number in range(1, 20))]
    primitives = "".join(f"primitive {name} ocf:heartbeat:Dummy\n" for name in members)
    found = sections(lines, f"{primitives}group shop {' '.join(members)}\n")
    rows = re.findall(r"(?m)^\| \d.*", found["Timeline"])
    assert re.match(r"\| 02:10:00 \|.* A health check found web", rows[0])
    assert MAX_DETAILED <= len(rows) <= MAX_DETAILED + MAX_ON_SCREEN
    assert f"the main {len(rows)} of" in found["all"]


def test_the_summary_has_the_error_from_which_the_headline_followed():
    text = render(report_of(ROOT / "tests/data/units/back-before-the-token"))
    assert "spool could not stop on node01" in form_row(text, "Cause")


@pytest.mark.parametrize(
    ("confidence", "doubt", "is_explained"),
    [("certain", "", True), ("likely", " (likely)", True), ("possible", " (unconfirmed)", False)],
)
def test_a_cause_says_how_sure_it_is_and_a_guess_leaves_a_gap(confidence, doubt, is_explained):
    finding = NO_ROUTE._replace(confidence=confidence)
    text = render(build_report(quiet(), [finding], version=VERSION))
    assert f"| Cause | {finding.title}{doubt}." in text
    assert ("What was the underlying cause?" in text) is not is_explained


def test_a_symptom_that_only_restates_the_failure_is_not_given_as_the_cause():
    finding = NO_ROUTE._replace(claim=Claim(reasoning=Reasoning(basis=Basis.NONE)))
    text = render(build_report(quiet(), [finding], version=VERSION))
    assert rf"{finding.title}. **\[To be completed\]** What was the underlying cause?" in text
    assert finding.cause[:30] not in text


def test_the_trigger_omits_the_employee_s_user_name():
    text = render(report_of(demo.path("outage")))
    assert "oncall" not in text
    assert "An administrator changed the owner of /var/lib/shop" in form_row(text, "Cause")


def test_rounding_keeps_a_bound_true():
    assert for_how_long(Bounds(170_000_000, None)) == "for at least 2.8 min"
    assert for_how_long(Bounds(0, 130_000_000)) == "for at most 2.2 min"


def test_a_clean_up_that_did_not_help_reads_as_a_failed_retry(sections):
    retry = (
        line("31:00", "node01", "Removing resource web from executor for tengine"),
        result("31:02", "start", "node01", "error"),
    )
    assert "cleaned up, but web failed again" in sections((*EXPIRED, *retry))["Timeline"]


def test_a_long_list_counts_the_entries_that_it_omits():
    text = paragraph(f"web{number} was down" for number in range(15))
    assert text.endswith("web10 was down. 4 more entries are omitted.")


def test_the_cause_of_the_first_failure_comes_before_that_of_a_later_one(sections):
    def error(time, node, text):
        return line(time, node, text).replace("pacemaker-controld", "apache(web)").replace("notice:", "ERROR:")

    found = sections(
        [
            result("00:00", "start", "node01"),
            error("10:00", "node01", "Setup problem: couldn't find command: wget"),
            result("10:00", "monitor", "node01", "not installed"),
            result("10:01", "stop", "node01"),
            error("10:03", "node02", "Configuration file /etc/web.conf not found!"),
            result("10:03", "start", "node02", "not installed"),
            result("10:04", "stop", "node02"),
        ]
    )
    summary = found["Cause"]
    assert summary.index("wget") < summary.index("web.conf")


def test_lost_contact_is_a_fact_and_the_network_its_likely_cause():
    text = render(report_of(ROOT / "tests/data/cluster_faults/fence-race.tar.xz"))
    assert "kept running, so the fault is most likely in the network" in text


def test_a_range_is_rounded_as_in_the_list():
    assert for_how_long(Bounds(14_000_000, 125_000_000)) == "for 14 s to 2.1 min"


def test_the_cluster_gives_up_on_a_service_that_failed_to_start_everywhere(sections):
    failed = result("10:00", "monitor", "node01", "error"), result("10:01", "stop", "node01")
    starts = [
        *(result("10:02", "start", "node01", "error"), result("10:03", "stop", "node01")),
        *(result("10:04", "start", "node02", "error"), result("10:05", "stop", "node02")),
    ]
    ban = "web cannot run on {} due to reaching migration threshold (clean up resource to allow again)"
    bans = [
        line(clock, node, ban.format(node), "schedulerd")
        for clock in ("10:06", "25:06")
        for node in ("node01", "node02")
    ]
    shown = sections([result("00:00", "start", "node01"), *failed, *starts, *bans])
    assert "web is banned from node01 and node02" in shown["Still open"]


def test_a_home_directory_does_not_give_a_name_away(sections):
    stopped = logged(
        "00:58", "node01", "sudo", "mira : PWD=/ ; USER=root ; COMMAND=/usr/bin/pkill -F /home/mira/web.pid web"
    )
    text = "".join(sections([EXPIRED[0], stopped, *EXPIRED[1:4]]).values())
    assert "/home/…/web.pid" in text
    assert "mira" not in text


def test_a_file_that_could_not_be_read_is_noted(sections, tmp_path):
    (tmp_path / "cib.xml").write_text('<cib epoch="3"><configuration><nodes><node id="1" uname="no')
    assert "could not be read to the end" in sections(FAILOVER)["all"]


def test_what_is_still_open_leaves_out_what_runs(sections, tmp_path):
    (tmp_path / "crm_mon.txt").write_text(
        "Last updated: Mon Nov 23 02:12:00 2026\nCurrent DC: node02 - partition with quorum\n"
        "2 nodes configured\n2 resources configured\n\nOnline: [ node02 ]\nOFFLINE: [ node01 ]\n\n"
        " web\t(ocf::heartbeat:Dummy):\tStarted node02\n mail\t(ocf::heartbeat:Dummy):\tStarted node02\n"
    )
    state = sections(FAILOVER[:3])["Still open"]
    assert "node01" in state
    assert "Still running" not in state


@pytest.mark.parametrize(
    ("text", "described"),
    [
        ("mira : TTY=pts/0 ; PWD=/home/mira ; USER=root ; COMMAND=/usr/bin/reboot", "[a request to run reboot]"),
        ("pam_unix(sudo:session): session opened for user root by mira(uid=1000)", "[a use of sudo]"),
    ],
)
def test_a_line_of_sudo_is_described_without_the_person(text, described):
    assert _without_sudo_line(text) == described


def test_maintenance_has_no_downtime_but_is_not_monitored(nic):
    entry = nic.main_incident._replace(downtimes=(), is_maintenance=True)
    assert downtime_text(entry) == "not monitored"


def postmortem_on(data, report, trouble):
    """Return the postmortem of the answer on a `trouble` outside all incidents."""
    answer = whole_answer(data, Choice(Subject(None, [trouble])), report.findings, report.state)
    return postmortem_of(data, replace(report, answer=answer))


def test_an_outage_just_before_a_lasting_trouble_on_its_node_is_the_subject(tmp_path):
    (tmp_path / "messages").write_text("".join(EXPIRED[:4]))
    (tmp_path / "crm_configure.txt").write_text(CONFIGURATION)
    with data_of(tmp_path) as data:
        report = build_report(data, findings_of(data), version=VERSION)

        def on_trouble(node, seconds_later):
            time = instant(report.main_incident.end_us + seconds_later * SECOND)
            trouble = Finding(wording=FindingWording(title="web keeps reporting errors"), node=node, time=time)
            return text_of(postmortem_on(data, report, trouble), ENGLISH)

        text = on_trouble("node01", 15)
        assert "web was down" in form_row(text, "Impact")
        assert "web keeps reporting errors" in form_row(text, "Still open")
        assert "was down" not in on_trouble("node02", 15) + on_trouble("node01", 600)


@pytest.mark.parametrize(
    ("is_certain", "impact", "event"),
    [(True, "web was down", "web was failing"), (False, "web may have been down", "web may have been failing")],
)
def test_an_outage_that_the_cluster_did_not_notice_has_its_length_and_its_events(
    tmp_path, monkeypatch, is_certain, impact, event
):
    (tmp_path / "messages").write_text("".join(EXPIRED[:4]))
    (tmp_path / "crm_configure.txt").write_text(CONFIGURATION)
    with data_of(tmp_path) as data:
        report = build_report(data, findings_of(data), version=VERSION)
        begin_us = report.main_incident.end_us
        lapse = Lapse("web", at(begin_us), at(begin_us + 40 * SECOND), is_certain, "web refused its clients")
        row = outage_of_lapse(data, lapse)._replace(length=at(40 * SECOND), elapsed=at(40 * SECOND))
        report = replace(report, overview=report.overview._replace(unnoticed=(row,)))
        monkeypatch.setattr(background, "unnoticed_outages", lambda _data: [row])
        monkeypatch.setattr(background, "unnoticed_downtime", lambda _data, _period: (row,))

        def on_trouble_of(resource):
            trouble = Finding(
                wording=FindingWording(title="It refused clients"),
                resource=resource,
                claim=Claim(over_us=lapse.end.time_us),
            )
            return text_of(postmortem_on(data, report, trouble), ENGLISH)

        text = on_trouble_of("web")
        assert f"{impact} for 40 s" in form_row(text, "Impact")
        assert "did not notice" in form_row(text, "Cause")
        assert event in section(text, "Timeline")
        assert "40 s" not in on_trouble_of("mail")
        of_incident = build_report(data, findings_of(data), version=VERSION).postmortem
        assert "Unnoticed by the cluster: web refused" in of_incident.form[0].contents


def test_without_logs_the_form_has_only_the_cause():
    report = build_report(cluster_data(), [NO_ROUTE._replace(time=None)], version=VERSION)
    assert [row.label for row in report.postmortem.form] == ["Cause"]


def test_root_is_an_account_and_no_person_also_inside_a_sentence():
    text = Phrase("It stopped after {what}", what=Phrase("{user} ran it", user="root"))
    assert without_user_names(quiet(), text) == "It stopped after the root account ran it"
