"""Which times count as a service's downtime, and what they are put down to."""

import pytest

from ha_report.answer.past_outages import recovered_lines
from ha_report.cluster.model.state_causes import BanCause
from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import Fact, FactKind
from ha_report.facts.specifics import NodeBan, StopCause
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.course_model import PhaseKind
from ha_report.incidents.nowhere_to_run import _had_begun, why_nowhere
from ha_report.incidents.outage_phases import noticed_trouble, phases_of
from ha_report.incidents.resource_downtime import downtime_rows
from ha_report.incidents.segments.model import clipped, downtime_of
from ha_report.incidents.segments.of_resources import resource_segments
from ha_report.incidents.service_downtime import service_outages
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.incidents.small_cluster import CONFIGURATION, cluster, edit, lost, recovery, standby
from tests.support.timed_logs import at, logs

pytestmark = pytest.mark.bulk

DATABASE = ["primitive db ocf:heartbeat:pgsql", "clone db-clone db meta promotable=true"]


def target_role(second, value, kind="primitive", name="mail"):
    path = f"/cib/configuration/resources/{kind}[@id='{name}']/meta_attributes[@id='{name}-meta_attributes']"
    return edit(second, f"+  {path}/nvpair[@id='{name}-meta_attributes-target-role']:  @value={value}")


def with_first_fact(outage, **fields):
    return outage._replace(facts=(outage.facts[0]._replace(**fields), *outage.facts[1:]))


def test_the_time_in_which_a_resource_was_disabled_is_no_downtime(tmp_path):
    log = [*target_role(599, "Stopped"), result(600, "stop", name="mail")]
    log += [*target_role(699, "Started"), result(699, "start", name="mail"), *recovery(2000, "shop")]
    log += [said(second, "State transition S_IDLE -> S_POLICY_ENGINE", node="red") for second in (0, 599, 699, 2000)]
    with cluster(tmp_path, *log) as data:
        assert any(fact.is_intended for fact in facts_of(data, FactKind.DOWN))
        assert [row.begin_us for row in downtime_rows(data) if row.begin_us < at(650)] == []
        assert downtime_rows(data)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        pytest.param([("demote", 590), ("promote", 600)], [], id="just before"),
        pytest.param([], [("demote", 700), ("promote", 710)], id="just after"),
    ],
)
def test_an_orderly_switch_next_to_the_time_in_which_a_database_was_disabled_does_not_hide_that(
    tmp_path, before, after
):
    disabled = [("demote", 600), ("stop", 600), ("start", 700), ("promote", 700)]
    steps = [("start", 0), ("promote", 1), *before, *disabled, *after]
    log = [result(second, operation, name="db") for operation, second in steps]
    log += [result(1, "start", name="db", node="red"), result(599, "stop", name="db", node="red")]
    log += [*target_role(598, "Stopped", "clone", "db-clone"), *target_role(699, "Started", "clone", "db-clone")]
    log += [result(650, "monitor", "error", "mail"), idle(900)]
    log.sort(key=lambda row: row.split()[0])
    with logs(tmp_path, {"messages": log, "crm_configure.txt": [*CONFIGURATION, *DATABASE]}) as data:
        assert len(facts_of(data, FactKind.NOT_PROMOTED)) == 2
        assert any(outage.facts[0].is_intended for outage in service_outages(data))


def test_an_old_failed_check_that_kept_recurring_does_not_date_an_outage(tmp_path):
    log = [result(second, "monitor", "Timed Out", "disk") for second in range(400, 600, 15)]
    log += [
        plan(600, "Restart    shop ( blue )  due to required disk start"),
        said(600, "Requesting local execution of stop operation for shop on blue"),
        result(660, "monitor", name="disk"),
        result(661, "stop"),
        result(662, "start"),
    ]
    with cluster(tmp_path, *log) as data:
        [outage] = [each for each in service_outages(data) if each.facts[0].resource == "shop"]
    assert outage.begin.earliest_us == at(600)


def test_a_pause_without_a_time_takes_nothing_from_a_services_uptime(tmp_path):
    pause = "[MAIN  ] Corosync main process was not scheduled for 40000.0 ms (threshold is 800.0 ms)."
    files = {"messages": [result(0, "start", name="mail"), idle(900)], "blue/corosync.log": [pause]}
    with logs(tmp_path, files | {"crm_configure.txt": CONFIGURATION}) as data:
        [stall] = facts_of(data, FactKind.STALLED)
        assert (stall.node, stall.time_us) == ("blue", None)
        assert downtime_of(clipped(resource_segments(data, "mail"), (at(100), at(800)))) == (0, 0)


@pytest.mark.parametrize(("logs_end", "has_phases"), [(610, True), (5000, False)])
def test_an_outage_of_unknown_end_has_phases_only_if_the_logs_end_during_its_start(tmp_path, logs_end, has_phases):
    with cluster(tmp_path, *recovery(600), idle(logs_end)) as data:
        [incident] = incidents_of(data)
        unanswered = incident.main_outage._replace(end=Bounds(at(602), None))
        assert bool(phases_of(data, incident, unanswered)) is has_phases


def test_an_outage_of_unknown_length_is_dated_by_its_beginning(tmp_path):
    with cluster(tmp_path, *recovery(600)) as data:
        [incident] = incidents_of(data)

        def text(length):
            outage = incident.main_outage._replace(length=length)
            earlier = incident._replace(begin=Bounds(at(500), at(500)), outages=(outage,))
            return next(recovered_lines(data, earlier, is_healthy=True)).text

        assert "until" in text(incident.main_outage.length)
        assert "around" in text(Bounds())


def test_a_lost_node_without_a_time_is_not_what_the_cluster_took_long_to_notice(tmp_path):
    with cluster(tmp_path, *lost(600, "blue", "red"), result(620, "start", name="mail", node="red")) as data:
        [incident] = incidents_of(data)
        [outage] = [each for each in incident.outages if each.service == "mail"]
    loss = noticed_trouble(incident, outage)
    assert loss.kind is FactKind.ABSENT
    assert noticed_trouble(incident._replace(troubles=(loss._replace(begin=Bounds()),)), outage) is None


@pytest.mark.parametrize(("second", "was_noticed"), [(601.5, True), (700, False)])
def test_a_check_that_failed_after_an_outage_did_not_notice_it(tmp_path, second, was_noticed):
    with cluster(tmp_path, *recovery(600)) as data:
        [incident] = incidents_of(data)
    time = Bounds(at(second), at(second))
    later = incident._replace(troubles=(incident.troubles[0]._replace(begin=time, end=time),))
    assert bool(noticed_trouble(later, incident.main_outage)) is was_noticed


@pytest.mark.parametrize(
    ("fields", "is_blamed"),
    [
        pytest.param({}, True, id="stopped by the scheduler"),
        pytest.param({"kind": FactKind.UNSEEN}, False, id="only out of sight"),
        pytest.param({"follows": "absent-1"}, False, id="a node was lost meanwhile"),
        pytest.param({"specifics": StopCause.DEPENDENCY}, False, id="it followed another resource"),
    ],
)
def test_a_change_is_said_to_leave_a_service_stopped_only_if_nothing_else_stopped_it(tmp_path, fields, is_blamed):
    rule = '<rsc_colocation id="apart" rsc="mail" with-rsc="shop" score="-INFINITY"/>'
    counts = "Complete=2, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=/var/lib/pacemaker/pe-input-9.bz2"
    log = [*edit(599, f"++ /cib/configuration/constraints:  {rule}")]
    log += [plan(599.5, "Stop       mail ( blue )  due to node availability"), result(600, "stop", name="mail")]
    log += [said(601, f"Transition 9 ({counts}): Complete"), idle(602), result(2000, "start", name="mail")]
    with cluster(tmp_path, *log) as data:
        [outage] = service_outages(data)
        reasons = why_nowhere(data, with_first_fact(outage, **fields), (at(600), at(2000)))
    assert any("left mail stopped after a change" in reason.text for reason in reasons) is is_blamed


@pytest.mark.parametrize(("kind", "is_stranded"), [(FactKind.DOWN, True), (FactKind.UNSEEN, False)])
def test_a_service_that_was_only_out_of_sight_is_not_said_to_have_had_nowhere_to_run(tmp_path, kind, is_stranded):
    log = [*standby(100, "red"), *standby(599, "blue"), *standby(1999, "blue", "off")]
    log += [*recovery(600)[:2], result(2000, "start", name="mail")]
    with cluster(tmp_path, *log) as data:
        [incident] = [each for each in incidents_of(data) if each.troubles]
        phases = phases_of(data, incident, with_first_fact(incident.main_outage, kind=kind))
    assert (PhaseKind.NOWHERE_TO_RUN in {phase.kind for phase in phases}) is is_stranded


@pytest.mark.parametrize(
    ("cause", "end", "had_begun"),
    [
        pytest.param(BanCause.CONSTRAINT, Bounds(at(2000), at(2000)), True, id="a constraint that was then removed"),
        pytest.param(BanCause.CONSTRAINT, None, False, id="a constraint that may be new"),
        pytest.param(BanCause.FAILURES, Bounds(at(2000), at(2000)), False, id="failures that may have come later"),
    ],
)
def test_a_ban_without_a_time_counts_as_older_than_the_logs_only_if_they_show_just_its_removal(cause, end, had_begun):
    ban = Fact(FactKind.BANNED, Bounds(), end, "mail", "blue", specifics=NodeBan(cause))
    assert _had_begun(ban, at(1000)) is had_begun


@pytest.mark.parametrize(("reason", "counts"), [("required disk start", True), ("node availability", False)])
def test_the_first_logged_stop_of_a_clone_is_an_outage_if_it_had_to_wait_for_another_resource(tmp_path, reason, counts):
    log = []
    for number, node in enumerate(["blue", "red"]):
        log += [plan(600, f"Stop       mail:{number} ( {node} )  due to {reason}")]
        log += [result(601, "stop", name="mail", node=node), result(700, "start", name="mail", node=node)]
    with logs(tmp_path, {"messages": sorted(log), "crm_configure.txt": [*CONFIGURATION, "clone mails mail"]}) as data:
        assert bool(service_outages(data)) is counts
