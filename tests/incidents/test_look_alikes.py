"""Logs that resemble a well-known course of events, and differ in one point that matters."""

import pytest

from ha_report.common.times import SECOND, utc
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.build_account import account_of
from ha_report.incidents.account.model import LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course import course_of
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.fence_races import race_statements
from ha_report.incidents.nowhere_to_run import obstacles_during, why_nowhere
from ha_report.incidents.segments.model import clipped, downtime_of
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.service_downtime import service_outages
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.incidents.small_cluster import cluster, edit, fenced, links_of, lost
from tests.support.timed_logs import at, line

pytestmark = pytest.mark.bulk


@pytest.mark.parametrize(("action", "is_race"), [("reboot", True), ("on", False)])
def test_nodes_that_unfence_each_other_are_in_no_race(tmp_path, action, is_race):
    log = [
        *lost(600, "red", "blue"),
        said(601, "Requesting fencing (reboot) of node red"),
        said(601, f"Requesting fencing ({action}) of node blue", node="red"),
        fenced(605, "red", "blue"),
    ]
    with cluster(tmp_path, *log) as data:
        [incident] = incidents_of(data)
        assert bool([*race_statements(data, incident)]) is is_race


@pytest.mark.parametrize(("is_enabled", "role"), [("true", LinkRole.RESPONSE), ("false", LinkRole.FAULT)])
def test_a_node_lost_after_a_failed_stop_was_reset_by_the_cluster_only_if_fencing_is_on(tmp_path, is_enabled, role):
    log = [result(600, "monitor", "error"), result(602, "stop", "error"), *lost(608, "blue", "red")]
    with cluster(tmp_path, *log, settings=[f"property stonith-enabled={is_enabled}"]) as data:
        assert [link.role for link in links_of(data) if link.kind is FactKind.ABSENT][:1] == [role]


def test_the_silence_of_a_node_that_is_fenced_for_a_failed_stop_is_no_further_trouble(tmp_path):
    log = [result(600, "monitor", "error"), result(602, "stop", "error"), *lost(608, "blue", "red")]
    with cluster(tmp_path, *log, fenced(620, "blue", "red")) as data:
        assert FactKind.ABSENT in {fact.kind for fact in incidents_of(data)[0].troubles}
        kinds = [link.kind for link in links_of(data) if link.time.time_us]
    assert FactKind.FENCED in kinds
    assert FactKind.ABSENT not in kinds


@pytest.mark.parametrize(
    ("failure", "counts"),
    [
        pytest.param(result(595, "monitor", "Timed Out", "disk"), True, id="its disk"),
        pytest.param(result(595, "monitor", "Timed Out", "mail"), False, id="another service"),
        pytest.param(result(595, "monitor", "Timed Out", "disk", "red"), False, id="another node"),
        pytest.param(result(595, "reload", "Timed Out", "disk"), False, id="no health check"),
    ],
)
def test_an_outage_reaches_back_only_to_a_failed_check_of_a_part_on_its_node(tmp_path, failure, counts):
    log = [
        failure,
        plan(600, "Restart    shop ( blue )  due to required disk start"),
        said(600, "Requesting local execution of stop operation for shop on blue"),
        result(660, "monitor", name="disk"),
        result(661, "stop"),
        result(662, "start"),
    ]
    with cluster(tmp_path, *log) as data:
        [outage] = [each for incident in incidents_of(data) for each in incident.outages if each.service == "store"]
    assert (outage.begin.latest_us == at(595)) is counts


def test_a_hang_of_another_part_casts_no_doubt_on_the_next_restart(tmp_path):
    def hang(second, name):
        steps = (0, "monitor", "Timed Out"), (2, "stop", "ok"), (3, "start", "ok")
        return [result(second + delay, operation, outcome, name) for delay, operation, outcome in steps]

    with cluster(tmp_path, *hang(600, "disk"), *hang(643, "shop"), idle(2000)) as data:
        assert incidents_of(data)[-1].end_us == at(646)


@pytest.mark.parametrize(
    ("message", "seconds"),
    [
        ("corosync[5]: [MAIN  ] Corosync main process was not scheduled for 40000.0 ms (threshold is 800.0 ms).", 40),
        ("kernel: watchdog: BUG: soft lockup - CPU#1 stuck for 40s! [backup:77]", 0),
    ],
)
def test_a_paused_machine_served_nobody_but_one_with_a_stuck_cpu_may_have(tmp_path, message, seconds):
    with cluster(tmp_path, line(600, message, "blue"), idle(900)) as data:
        segments = clipped(resource_segments(data, "mail"), (at(100), at(800)))
        assert downtime_of(segments) == (0, seconds * SECOND)


@pytest.mark.parametrize(("end", "is_starting"), [(610, True), (5000, False)])
def test_a_start_without_a_result_is_still_running_only_if_the_logs_end_soon(tmp_path, end, is_starting):
    log = [result(600, "monitor", "error", "mail"), result(602, "stop", name="mail")]
    log += [said(603, "Requesting local execution of start operation for mail on blue"), idle(end)]
    with cluster(tmp_path, *log) as data:
        phases = dict(course_of(data, incidents_of(data)[0]).phases)
    assert (PhaseKind.STARTING in phases) is is_starting


@pytest.mark.parametrize(
    ("between", "outages"),
    [
        pytest.param([], 1, id="orderly"),
        pytest.param([result(700.5, "start", "error", "db", "red")], 2, id="with a failure"),
    ],
)
def test_a_database_that_is_demoted_disabled_and_promoted_again_has_one_outage(tmp_path, between, outages):
    def role(second, value):
        path = "/cib/configuration/resources/clone[@id='db-clone']/meta_attributes[@id='db-clone-meta_attributes']"
        return edit(second, f"+  {path}/nvpair[@id='db-clone-meta_attributes-target-role']:  @value={value}")

    settings = ["primitive db ocf:heartbeat:pgsql", "clone db-clone db meta promotable=true"]
    log = [result(0, "start", name="db"), result(1, "promote", name="db"), idle(2), *role(599, "Stopped")]
    log += [result(600, "demote", name="db"), result(601, "stop", name="db"), *between, *role(699, "Started")]
    log += [result(1, "start", name="db", node="red"), result(601, "stop", name="db", node="red")]
    log += [result(700, "start", name="db"), result(701, "promote", name="db"), idle(900)]
    with cluster(tmp_path, *log, settings=settings) as data:
        assert any(fact.is_intended for fact in facts_of(data, FactKind.DOWN))
        assert len([each for each in service_outages(data) if each.facts[0].resource == "db"]) == outages


def test_an_error_from_before_an_incident_gives_its_link_no_time(tmp_path):
    log = [result(600, "monitor", "error", "mail"), result(601, "stop", name="mail"), result(602, "start", name="mail")]
    with cluster(tmp_path, *log) as data:
        [incident] = incidents_of(data)

        def time_of_link(second):
            error = Finding(wording=FindingWording(title="The disk is full"), time=utc(at(second)))
            links = account_of(data, incident, [error], course_of(data, incident)).links
            return next(link.time.time_us for link in links if link.title == error.title)

        assert (time_of_link(100), time_of_link(601)) == (None, at(601))


@pytest.mark.parametrize(
    ("incomplete", "ending", "is_blamed"), [(0, "Complete", True), (2, "Complete", False), (0, "Stopped", False)]
)
def test_a_change_left_a_service_stopped_only_if_its_transition_ran_to_its_end(tmp_path, incomplete, ending, is_blamed):
    rule = (
        '++ /cib/configuration/constraints:  <rsc_colocation id="apart" rsc="mail" with-rsc="shop" score="-INFINITY"/>'
    )
    texts = "Diff: --- 0.7.0 2", "Diff: +++ 0.8.0 (null)", "+  /cib:  @epoch=8", rule
    log = [line(599 + turn / 1000, f"pacemaker-based[7]:  info: {text}", "blue") for turn, text in enumerate(texts)]
    counts = (
        f"Complete=2, Pending=0, Fired=0, Skipped=0, Incomplete={incomplete}, Source=/var/lib/pacemaker/pe-input-9.bz2"
    )
    log += [plan(599.5, "Stop       mail ( blue )  due to node availability"), result(600, "stop", name="mail")]
    log += [said(601, f"Transition 9 ({counts}): {ending}"), idle(602), result(2000, "start", name="mail")]
    with cluster(tmp_path, *log) as data:
        [outage] = service_outages(data)
        reasons = why_nowhere(data, outage, (at(600), at(2000)))
    assert any("left mail stopped after a change" in reason.text for reason in reasons) is is_blamed


def test_a_ban_of_unknown_age_in_todays_configuration_explains_no_past_outage(tmp_path):
    def fail_count(second, change):
        return said(second, f"Setting fail-count-mail#start_0[blue]: {change}", "attrd")

    log = [
        result(590, "monitor", "error", "mail"),
        result(591, "stop", name="mail"),
        result(592, "start", "error", "mail"),
    ]
    log += [
        fail_count(592, "(unset) -> INFINITY"),
        result(600, "stop", name="mail"),
        fail_count(1999, "INFINITY -> (unset)"),
    ]
    log += [result(2000, "start", name="mail"), idle(4000)]
    with cluster(tmp_path, *log, settings=["location cli-ban-mail-on-red mail -inf: red"]) as data:
        [outage] = service_outages(data)
        assert {fact.node for fact in facts_of(data, FactKind.BANNED)} == {"blue", "red"}
        assert obstacles_during(data, outage, (at(600), at(2000))) == []
