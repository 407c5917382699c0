"""Troubles that are over are not reported as lasting, and those that last do not pass for calm."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.views.build_report import build_report
from tests.support.all_cases import each_case
from tests.support.cluster_data import data_of, set_date

STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: blue (version 2.1.9) - partition with quorum
  * Last updated: Tue Mar  3 10:30:00 2026 on blue
  * 2 nodes configured
  * {count} resource instances configured

Node List:
  * Online: [ blue red ]

{heading}:
  * web\t(ocf:heartbeat:apache):\t Started blue
{more}"""
HEALTHY = STATUS.format(count=1, heading="Full List of Resources", more="")
CIB = """<cib validate-with="pacemaker-3.9" epoch="{epoch}" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1"
 execution-date="{time}"><configuration><crm_config/>
<nodes><node id="1" uname="red">{attributes}</node></nodes>
<resources>{resources}</resources><constraints>{constraints}</constraints></configuration>
<status><node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources>{history}</lrm_resources></lrm></node_state></status></cib>
"""
WEB = '<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>'
STARTED = """<lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy"><lrm_rsc_op id="web_last_0"
 operation_key="web_start_0" transition-key="1:1:0:00000000-0000-0000-0000-000000000000"
 operation="start" call-id="5" rc-code="0" op-status="0" interval="0"/></lrm_resource>"""
TEN = 1_772_532_000  # 2026-03-03 10:00:00 UTC
CLEANED = ("red", "pacemaker-attrd", "notice: Setting fail-count-web#start_0[red]: INFINITY -> (unset)")


def log(*lines):
    """Return lines of syslog, one a minute from 10:00 on."""
    return "".join(
        f"2026-03-03T10:{minute:02}:00+00:00 {node} {program}[77]: {text}\n"
        for minute, (node, program, text) in enumerate(lines)
    )


def result(operation, node, outcome="ok"):
    return node, "pacemaker-controld", f"notice: Result of {operation} operation for web on {node}: {outcome}"


def cib(epoch=7, time=TEN, resources=WEB, history=STARTED, **more):
    parts = {"attributes": "", "constraints": "", **more}
    return CIB.format(epoch=epoch, time=time, resources=resources, history=history, **parts)


@pytest.fixture
def report_on(tmp_path):
    def report(**files):
        for name, text in files.items():
            (tmp_path / name).write_text(text)
        set_date(tmp_path)
        with data_of(tmp_path) as data:
            return build_report(data, findings_of(data), version="0")

    return report


def first_line(report):
    return "; ".join(part.full_text for part in report.state_lines)


FAILED_START = (
    result("start", "red", "error (no licence)"),
    ("red", "pacemaker-schedulerd", "warning: Forcing web away from red after 1000000 failures (max=1000000)"),
    result("stop", "red"),
)


@pytest.mark.parametrize("is_cleaned", [True, False])
def test_a_ban_lasts_until_the_fail_count_is_reset(report_on, is_cleaned):
    finding = report_on(messages=log(*FAILED_START, result("start", "blue"), *[CLEANED] * is_cleaned)).findings[0]
    assert ("web is banned from red" in finding.cause) is not is_cleaned
    assert any("--cleanup" in step for step in finding.remedy) is not is_cleaned
    assert finding.claim.over_us is None  # nothing shows that it can start on red


def test_a_failed_start_is_over_when_it_has_started_there_after_a_clean_up(report_on):
    finding = report_on(messages=log(*FAILED_START, CLEANED, result("start", "red"))).findings[0]
    assert finding.wording.outcome == "resolved by 10:04:00"


@pytest.mark.parametrize("is_stopped", [True, False])
def test_a_resource_may_still_run_only_until_it_is_stopped(report_on, is_stopped):
    lines = [result("monitor", "red", "error (no answer)"), *[result("stop", "red")] * is_stopped]
    remedy = report_on(messages=log(*lines)).findings[0].remedy
    assert any("may still be running" in step for step in remedy) is not is_stopped


def test_a_second_pacemakerd_beside_the_running_one_is_a_notice(report_on):
    second = ("blue", "pacemakerd", "error: Pacemaker is already active, aborting startup")
    finding = report_on(messages=log(result("start", "blue"), second), status=HEALTHY).findings[0]
    assert (finding.rule, finding.severity, finding.remedy) == ("daemon-error", "notice", ())
    assert "does not start" not in finding.title


@pytest.mark.parametrize("is_fenced", [True, False])
def test_a_node_is_not_to_be_fenced_again_after_a_later_success(report_on, is_fenced):
    entry = "  * reboot of green {}: delegate=red, client=pacemaker-controld.9, origin=red, completed='2026-03-0{} 09:00:00Z'\n"
    more = f"\nFailed Fencing Actions:\n{entry.format('failed', 1)}"
    more += f"\nFencing History:\n{entry.format('successful', 2)}" * is_fenced
    finding = report_on(status=HEALTHY + more).findings[0]
    assert ("resolved by" in str(finding.wording.outcome)) is is_fenced
    assert any("--reboot green" in step for step in finding.remedy) is not is_fenced


def test_each_restart_of_a_daemon_counts_though_they_are_in_one_second(report_on):
    again = log(("red", "pacemakerd", "notice: Respawning pacemaker-based subdaemon after unexpected exit"))
    end = log(("red", "pacemakerd", "error: Child respawn count exceeded by pacemaker-based"))
    [finding] = [each for each in report_on(messages=again * 5 + end).findings if each.rule == "daemon-died"]
    assert "died 5 times" in finding.title
    assert "was restarted." not in finding.cause


@pytest.mark.parametrize(("epoch", "is_down"), [(6, True), (8, False)])
def test_a_resource_is_down_if_an_older_configuration_lacks_it_and_not_if_it_was_deleted(report_on, epoch, is_down):
    files = {"pe-input-1": cib(), "pe-input-2": cib(epoch, TEN + 120, "", "")}
    report = report_on(messages=log(result("start", "red"), result("stop", "red")), **files)
    assert ("Down now: web" in first_line(report)) is is_down
    assert any("older configuration" in finding.title for finding in report.findings) is is_down


def test_a_resource_that_only_the_failed_actions_name_is_down_whatever_its_name_suggests(report_on):
    failed = "  * fence_start_0 on red 'error' (1): call=5, status='Timed Out', last-rc-change='2026-03-03 10:00:00Z'\n"
    status = STATUS.format(count=2, heading="Active Resources", more=f"\nFailed Resource Actions:\n{failed}")
    assert first_line(report_on(status=status)).startswith("Down now: fence")


ONLY_ACTIVE = STATUS.format(count=2, heading="Active Resources", more="")


@pytest.mark.parametrize(
    ("status", "history", "is_down"),
    [
        pytest.param(ONLY_ACTIVE, STARTED, True, id="stopped in the CIB"),
        pytest.param(ONLY_ACTIVE.replace("2 resource", "3 resource"), STARTED, False, id="one added since"),
        pytest.param(ONLY_ACTIVE.replace("2 resource", "1 resource"), STARTED, False, id="deleted since"),
        pytest.param(ONLY_ACTIVE.replace("* web", "* shop"), STARTED, False, id="one replaced since"),
        pytest.param(
            ONLY_ACTIVE.replace("instances configured", "instances configured (1 DISABLED)"),
            STARTED,
            False,
            id="disabled since",
        ),
        pytest.param(ONLY_ACTIVE, STARTED + STARTED.replace("web", "mail"), False, id="started in the CIB"),
    ],
)
def test_a_cib_names_the_resource_that_a_status_of_active_ones_leaves_out(report_on, status, history, is_down):
    report = report_on(status=status, cib=cib(resources=WEB + WEB.replace("web", "mail"), history=history))
    assert ("Down now: mail" in first_line(report)) is is_down


def test_a_scheduler_input_does_not_hide_what_the_cib_shows_as_stopped(report_on):
    resources = WEB + WEB.replace("web", "mail")
    earlier = cib(time=TEN - 600, resources=resources, history=STARTED + STARTED.replace("web", "mail"))
    undated = cib(resources=resources).replace(f'execution-date="{TEN}"', "")
    report = report_on(status=ONLY_ACTIVE, cib=undated, **{"pe-input-1": earlier})
    assert "Down now: mail" in first_line(report)


def test_a_constraint_left_by_a_move_is_something_to_do(report_on):
    pin = '<rsc_location id="cli-prefer-web" rsc="web" node="red" score="INFINITY"/>'
    report = report_on(cib=cib(constraints=pin))
    assert report.state_lines[0].short_text == "Nothing is down"
    assert report.headline.reminder.resource == "web"


def test_a_preference_left_by_a_move_keeps_nothing_down(report_on):
    pin = '<rsc_location id="cli-prefer-web" rsc="web" node="red" score="INFINITY"/>'
    report = report_on(cib=cib(constraints=pin), status=HEALTHY.replace("Started blue", "Stopped"))
    assert first_line(report).startswith("Down")
    assert [each.claim.outages for each in report.findings if "is pinned" in each.title] == [()]


def test_a_node_in_maintenance_is_not_in_standby_and_nobody_watches_its_resources(report_on):
    mode = '<instance_attributes id="a"><nvpair id="m" name="maintenance" value="on"/></instance_attributes>'
    report = report_on(cib=cib(attributes=mode))
    assert report.state_lines[0].short_text == "Nothing is reported down"
    assert any("red in maintenance" in line.full_text for line in report.state_lines)


def present_obstacles_under_failures(case):
    return [part.sentence for finding in case.report.findings for part in finding.wording.parts if part.states_hold]


@each_case(["field/clusters/qnetd-blocked-then-node-lost"])
def test_a_later_loss_of_quorum_is_not_the_meaning_of_a_failure_that_was_over(case):
    assert any(finding.resource == "node04" and finding.claim.failures for finding in case.report.findings)
    assert present_obstacles_under_failures(case) == []


@each_case(["field/excused/peers-ignore-each-other"])
def test_a_failure_that_lasts_has_the_ban_that_prevents_a_failover(case):
    assert any("ban-r_app-node02" in sentence for sentence in present_obstacles_under_failures(case))
