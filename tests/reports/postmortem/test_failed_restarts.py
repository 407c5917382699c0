"""Planned work and recoveries that go wrong, in the banner, the list and the postmortem."""

import json

import pytest
from click.testing import CliRunner

from ha_report.cluster.model.state_causes import BanCause
from ha_report.commands.main import main
from ha_report.common.time_bounds import at
from ha_report.common.translation import Phrase
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import NodeBan
from ha_report.wording.statements import describe_end
from reports.findings.labelled_parts import short_title
from reports.postmortem.as_markdown import render
from tests.reports.postmortem.web_cluster import CONFIGURATION, line, logged, report_of, result
from tests.support.outputs import section

ROLE = "resources/primitive[@id='web']/meta_attributes[@id='web-meta_attributes']/nvpair[@id='web-meta_attributes-target-role']"
PE_INPUT = """<cib epoch="{epoch}" num_updates="0" admin_epoch="0" execution-date="{time}"><configuration><crm_config>
<cluster_property_set id="options"><nvpair id="mode" name="maintenance-mode" value="{value}"/></cluster_property_set>
</crm_config><nodes/><resources/><constraints/></configuration><status/></cib>"""
BARRED = "web cannot run on {} due to reaching migration threshold (clean up resource to allow again)"


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False)


def set_role(clock, epoch, value):
    texts = (
        f"Diff: --- 0.{epoch}.0 2",
        f"Diff: +++ 0.{epoch + 1}.0 (null)",
        f"+  /cib/configuration/{ROLE}:  @value={value}",
        f"Completed cib_apply_diff operation for section 'all': OK (rc=0, origin=node01/cibadmin/2, version=0.{epoch + 1}.0)",
    )
    return "".join(line(clock, "node01", text, "based") for text in texts)


def sudo(clock, command):
    return logged(clock, "node01", "sudo", f"mira : PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}")


def failed_start(clock, node):
    barred = line(clock, "node01", BARRED.format(node), "schedulerd")
    return result(clock, "start", node, "error") + barred + result(clock, "stop", node)


FAILED_RESTART = (
    set_role("10:00", 5, "Stopped"),
    result("10:00", "stop", "node01"),
    set_role("10:20", 6, "Started"),
    failed_start("10:21", "node02"),
    failed_start("10:30", "node01"),
)
REPAIRED = (*FAILED_RESTART, result("11:00", "start", "node01"))
CRASH = result("10:00", "monitor", "node01", "not running"), result("10:01", "stop", "node01")


@pytest.fixture
def source(tmp_path):
    def write(*lines):
        probe = result("00:00", "probe", "node02", "not running")
        (tmp_path / "messages").write_text("".join([probe, result("00:00", "start", "node01"), *lines]))
        (tmp_path / "crm_configure.txt").write_text(CONFIGURATION)
        return tmp_path

    return write


def test_reports_count_from_the_planned_stop_and_the_list_keeps_it_apart(source):
    path = source(*REPAIRED)
    shown, postmortem = " ".join(run("show", path).stdout.split()), render(report_of(path))
    assert "Was down: web, for 60 s (including a planned stop) around 02:10:00" in shown
    assert "40 s" not in shown
    assert "web was down for 40 s" in postmortem
    assert "web had been stopped on purpose at 02:10:00; that planned stop is not counted as downtime" in postmortem
    [total] = json.loads(run("list", path, "--format", "json").stdout)["services"]
    assert (total["planned_seconds"]["most"], total["seconds"]["most"]) == (20, 40)


def test_what_is_still_down_has_been_so_since_the_planned_stop(source):
    assert "web, since 02:10:00 (including a planned stop)" in run("show", source(*FAILED_RESTART)).stdout


def test_one_failure_on_each_node_is_listed_in_order_and_not_as_a_repeat(source):
    assert "failed to start on node02 and node01, last at" in render(report_of(source(*REPAIRED)))


def test_the_downtime_in_maintenance_mode_is_not_known(source):
    path = source(result("30:00", "monitor", "node01"))
    for epoch, value in enumerate(("false", "true", "false"), 1):
        (path / f"pe-input-{epoch}.xml").write_text(
            PE_INPUT.format(epoch=epoch, time=1795399200 + 100 * epoch, value=value)
        )
    assert "maintenance mode" in run("list", path).stdout
    [total] = json.loads(run("list", path, "--format", "json").stdout)["services"]
    assert total["planned_seconds"]["most"] is None


def test_what_kept_the_service_down_follows_the_first_cause(source):
    path = source(
        logged("10:00", "node01", "Dummy(web)", "ERROR: Setup problem: couldn't find command: wget"),
        result("10:00", "monitor", "node01", "not installed"),
        result("10:01", "stop", "node01"),
        line("10:18", "node01", "Requesting local execution of start operation for web on node01"),
        logged("10:20", "node01", "Dummy(web)", "ERROR: cannot load the tariff: its checksum is wrong"),
        failed_start("10:20", "node01"),
    )
    row, postmortem = run("list", path).stdout, render(report_of(path))
    assert row.index("wget") < row.index("Also blocking") < row.index("checksum")
    assert postmortem.index("wget") < postmortem.index("checksum")


def test_a_clean_up_and_its_command_are_one_repair(source):
    path = source(
        *CRASH,
        failed_start("10:03", "node01"),
        failed_start("10:06", "node02"),
        sudo("12:00", "crm resource cleanup web"),
        line("12:02", "node01", "Removing resource web from executor for tengine"),
        result("12:04", "start", "node01"),
    )
    assert section(render(report_of(path)), "Timeline").count("clean") == 1


@pytest.mark.parametrize("error", ["98: Address already in use", "99: Cannot assign requested address"])
def test_a_row_keeps_the_error_in_the_middle_of_a_message(error):
    message = f"bind to 192.0.2.51:3210 failed ({error} (while attempting to bind on address ('192.0.2.51', 3210)))"
    assert short_title(Phrase("{label}: {text}", label="web", text=message), 60).endswith(f"failed ({error} …)")


@pytest.mark.parametrize(
    ("cause", "said"),
    [(BanCause.CONSTRAINT, "The ban of web"), (BanCause.FAILURES, "The failures of web on")],
)
def test_only_a_constraint_ends_as_a_ban(cause, said):
    assert describe_end(
        [Fact(FactKind.BANNED, at(1), at(2), "web", "node01", specifics=NodeBan(cause))]
    ).text.startswith(said)


def test_a_quiet_period_names_its_latest_planned_work_and_has_no_gap(source):
    lines = []
    for number in range(8):
        minute, epoch = 10 + 7 * number, 5 + 2 * number
        lines += [set_role(f"{minute}:00", epoch, "Stopped"), result(f"{minute}:01", "stop", "node01")]
        lines += [set_role(f"{minute}:10", epoch + 1, "Started"), result(f"{minute}:11", "start", "node01")]
    text = render(report_of(source(*lines)))
    summary, planned = text.split("## Planned work")
    assert "Interrupted on request: web, 8 times" in summary
    assert ("| 02:10:01 |" in planned, "| 02:59:01 |" in planned) == (False, True)
    assert "These are the latest events." in planned
    assert "To be completed" not in text


@pytest.mark.parametrize(
    ("clock", "user", "is_shown"), [("11:40", "mira", True), ("11:40", "backup", False), ("13:00", "mira", False)]
)
def test_what_the_person_who_ended_an_outage_ran_during_it_is_shown(source, clock, user, is_shown):
    repair = [
        sudo(clock, "a2enmod headers").replace("mira", user),
        sudo("12:00", "crm resource cleanup web"),
        line("12:02", "node01", "Removing resource web from executor for tengine"),
        result("12:04", "start", "node01"),
    ]
    path = source(*CRASH, failed_start("10:03", "node01"), failed_start("10:06", "node02"), *sorted(repair))
    report = report_of(path)
    assert ("a2enmod" in section(render(report), "Timeline")) is is_shown
    assert any("a2enmod" in link.statement.text for link in report.answer.events) is is_shown
    assert "a2enmod" not in report.main_incident.recovery.text
