"""The postmortem, from the files of small incidents."""

import re
from collections import defaultdict

import pytest

from ha_report import demo
from ha_report.content.build_report import build_report
from ha_report.content.postmortem.blocks import MAX_ITEMS, bullets
from ha_report.history.time_bounds import Bounds
from ha_report.results.finding import Aspect, Basis, Claim, Part
from ha_report.wording.times import for_how_long
from reports.incident_list.account_rows import MAX_LINKS
from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, report_of, result
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none, quiet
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
    """Returns the text under each heading of the postmortem on a log and a configuration."""

    def read(lines, configuration=CONFIGURATION):
        (tmp_path / "messages").write_text("".join(lines))
        (tmp_path / "crm_configure.txt").write_text(configuration)
        title, *pieces = re.split(r"^## (.*)\n", render(report_of(tmp_path)), flags=re.MULTILINE)
        return defaultdict(str, zip(pieces[::2], pieces[1::2], strict=True), title=title)

    return read


@pytest.fixture(scope="module")
def nic():
    return report_of(demo.path("nic"))


def test_the_japanese_postmortem_has_the_same_lines_and_no_english_sentence(nic):
    english, japanese = render(nic), render(nic, "ja")
    assert len(japanese.splitlines()) == len(english.splitlines())
    assert [text for text in japanese.splitlines() if re.search(r"\b(?:the|was|not)\b", text) and text[0] != ">"] == []


def test_without_an_incident_there_is_only_a_summary():
    assert re.findall("^## (.*)", render(build_report(quiet(), [], version=VERSION)), re.MULTILINE) == ["Summary"]


def test_a_failover_has_its_duration_what_was_done_and_no_invented_cause(sections):
    fenced = line(
        "10:02", "node02", "Peer node01 was terminated (reboot) by node02 on behalf of pacemaker-controld.9: OK"
    )
    found = sections((*FAILOVER[:2], fenced, *FAILOVER[2:]))
    assert "Service was interrupted for" in found["Summary"]
    assert "web was down for" in found["Impact"]
    assert re.findall(r"\| (?:by )?(\d\S+) \|", found["Timeline"]) == ["02:10:00", "02:10:02", "02:10:04", "02:11:00"]
    assert "To fence a server is" in found["Timeline"]
    assert found["Cause"].strip().endswith("or lost power or its network. The records do not establish the cause.")
    assert "web moved from node01 to node02" in found["Timeline"]
    assert "What remains" not in found


NO_PROGRAM = [re.sub("depth=0.*", "Setup problem: couldn't find command: fuser", text) for text in EXPIRED]


def test_one_section_states_the_cause_and_no_section_an_earlier_incident(sections):
    found = sections(NO_PROGRAM)
    assert [heading for heading, text in found.items() if re.search("(?m)^(?!>).*fuser", text)] == ["Cause"]
    assert re.search("(?m)^> .*fuser", found["Cause"])
    assert not [text for text in found.values() if "02:01:0" in text]
    assert "the cause has yet to be corrected" in found["What remains"]


def test_a_split_is_not_said_to_have_left_the_services_alone(sections):
    found = sections([line("10:00", "node02", "Node node01 state is now lost"), line("10:00", "node02", "Quorum lost")])
    assert found["Impact"].strip() == "The records do not show whether users were affected."


def test_the_loss_of_an_idle_node_interrupts_no_service(sections, tmp_path):
    (tmp_path / "crm_mon.txt").write_text(
        "Last updated: Mon Nov 23 02:12:00 2026\nCurrent DC: node02 - partition with quorum\n"
        "2 nodes configured\n1 resource configured\n\nOnline: [ node02 ]\nOFFLINE: [ node01 ]\n\n"
        " web\t(ocf::heartbeat:Dummy):\tStarted node02\n"
    )
    found = sections([result("00:00", "start", "node02"), FAILOVER[1]])
    assert found["Impact"].strip() == "No service was interrupted."
    assert found["What remains"].strip() == "node01 is out of the cluster."


def test_a_customer_gets_no_step_of_the_remedy(nic):
    text = render(nic)
    assert nic.headline.finding.remedy
    assert [step for step in nic.headline.finding.remedy if step.removeprefix("$ ")[:25] in text] == []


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
    timeline = sections(lines, "")["Timeline"]
    assert "02:10:00 | Fault" in timeline
    assert f"the main {MAX_LINKS} of" in timeline


def test_the_summary_has_the_error_from_which_the_headline_followed():
    text = render(report_of(ROOT / "tests/data/units/back-before-the-token"))
    assert "spool failed to stop on node01" in text.partition("## Impact")[0]


def test_a_likely_cause_has_the_details_that_the_files_prove():
    proven = Part(Aspect.DIFFERS, "Only node01 has eth1.", NO_ROUTE.evidence[:1])
    finding = NO_ROUTE._replace(confidence="likely", parts=(Part(Aspect.CAUSE, "This often happens."), proven))
    cause = render(build_report(nic_none(), [finding], version=VERSION)).partition("## Cause")[2]
    assert cause.index(finding.title) < cause.index("most likely") < cause.index(proven.sentence)
    assert "often" not in cause


def test_a_symptom_that_only_restates_the_failure_is_not_given_as_the_cause():
    finding = NO_ROUTE._replace(claim=Claim(basis=Basis.NONE))
    assert "do not establish the cause" in render(build_report(nic_none(), [finding], version=VERSION))


def test_the_trigger_is_told_without_the_account_of_the_employee():
    text = render(report_of(demo.path("outage")))
    assert "oncall" not in text
    assert text.count("An administrator changed the owner of /var/lib/shop") == 1


def test_rounding_keeps_a_bound_true():
    assert for_how_long(Bounds(170_000_000, None)) == "for at least 2.8 min"
    assert for_how_long(Bounds(0, 130_000_000)) == "for at most 2.2 min"


def test_the_cause_opens_with_the_title(sections):
    assert sections(NO_PROGRAM[:6])["Cause"].lstrip().startswith("web failed its monitor on node01")


def test_a_clean_up_that_did_not_help_reads_as_a_failed_retry(sections):
    retry = (
        line("31:00", "node01", "Removing resource web from executor for tengine"),
        result("31:02", "start", "node01", "error"),
    )
    assert "cleaned up, but web failed again" in sections((*EXPIRED, *retry))["Timeline"]


def test_a_ticket_in_the_timeline_is_explained(sections):
    revoked = (
        "Diff: --- 0.5.1 2",
        "Diff: +++ 0.5.2 (null)",
        "+  /cib/status/tickets/ticket_state[@id='east']:  @granted=false",
        "Completed cib_modify operation for section status: OK (rc=0, origin=node01/crm_ticket/4, version=0.5.2)",
    )
    lines = [result("00:00", "start", "node01"), *(line("10:00", "node01", text, "based") for text in revoked)]
    lines.append(result("10:01", "stop", "node01", "error"))
    timeline = sections(lines, f"{CONFIGURATION}rsc_ticket web-east east: web\n")["Timeline"]
    assert "The ticket east was revoked" in timeline
    assert "A ticket is the permission for one site to run a service." in timeline


def test_a_long_list_counts_the_entries_that_it_omits():
    sentences = [f"web{number} was down." for number in range(MAX_ITEMS + 3)]
    [block] = bullets(sentences)
    assert [text for (text,) in block.rows] == [*sentences[: MAX_ITEMS - 1], "4 more entries are omitted."]


def test_an_outage_of_unknown_length_is_told_by_its_end(sections):
    found = sections(
        [
            result("10:00", "start", "node01", "error"),
            result("10:00", "stop", "node01"),
            result("10:01", "start", "node02").replace("01.000000", "00.500000"),
        ]
    )
    assert "Service became available at 02:10:00" in found["Summary"]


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
    assert (
        found["Cause"].index("wget") < found["Cause"].index("held the recovery up") < found["Cause"].index("web.conf")
    )
    assert "web can start on every server" in found["To prevent a repeat"]


def test_lost_contact_is_a_fact_and_the_network_its_likely_cause():
    text = render(report_of(ROOT / "tests/data/cluster_faults/fence-race.tar.xz"))
    assert "kept running, so the fault is most likely in the network" in text
    assert "the records do not prove it" not in text


STARTED = result("00:00", "start", "node01")
RESTARTED = result("10:01", "stop", "node01"), result("10:02", "start", "node01")


def test_the_time_that_the_failed_monitor_took_counts_as_downtime(sections, tmp_path):
    (tmp_path / "crm_mon.txt").write_text(
        "Cluster Summary:\n  * Last updated: Mon Nov 23 02:15:00 2026\n\nNode List:\n  * Online: [ node01 node02 ]\n\n"
        "Full List of Resources:\n  * web\t(ocf:heartbeat:Dummy):\t Started node01\n\nFailed Resource Actions:\n"
        "  * web_monitor_10000 on node01 'error' (1): call=7, status='complete',"
        " last-rc-change='Mon Nov 23 02:10:00 2026', queued=0ms, exec=18000ms\n"
    )
    told = sections([STARTED, result("10:00", "monitor", "node01", "error"), *RESTARTED])
    assert "between 02:09:32 and 02:10:00" in told["Impact"]
    assert "The check that failed took 18 s." in told["Recovery"]


def test_a_monitor_that_was_slow_when_it_succeeded_is_taken_to_be_slow(sections):
    request = line("00:01", "node01", "Initiating monitor operation web_monitor_10000 locally on node01")
    monitors = result("00:09", "monitor", "node01"), result("10:00", "monitor", "node01", "error")
    assert "between 02:09:34 and 02:10:00" in sections([STARTED, request, *monitors, *RESTARTED])["Impact"]


def test_a_timeout_counts_although_the_result_calls_it_an_error(sections):
    ended = "web monitor (call 7, PID 44) could not be executed: Timed Out (execution time 40.001s)"
    lines = [
        STARTED,
        line("10:00", "node01", ended, "execd"),
        result("10:00", "monitor", "node01", "error"),
        *RESTARTED,
    ]
    told = sections(lines, CONFIGURATION.replace("interval=10s", "interval=10s timeout=40s"))
    assert "between 02:09:09 and 02:10:00" in told["Impact"]


def test_a_range_is_rounded_as_in_the_list():
    assert for_how_long(Bounds(14_000_000, 125_000_000)) == "for 14 s to 2.1 min"


def test_a_service_that_failed_to_start_everywhere_has_no_server_left(sections):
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
    told = sections([STARTED, *failed, *starts, *bans])
    assert "The cluster found no server to take over web." in told["Recovery"]
