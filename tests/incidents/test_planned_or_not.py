"""Which request lies behind a stop, and when a stop on request becomes an incident."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.interventions import trigger_links
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.planned_work import planned_periods, request_before
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.incidents.small_cluster import CONFIGURATION, cluster, edit, lost, standby
from tests.support.timed_logs import at, logs

pytestmark = pytest.mark.bulk

PREFERENCE = '++ /cib/configuration/constraints:  <rsc_location id="prefer" rsc="mail" node="red" score="100"/>'
SHUTDOWN = [
    said(600, "Scheduling shutdown of node blue", "schedulerd"),
    plan(600, "Move       mail ( blue -> red )"),
    result(601, "stop", name="mail"),
    result(602, "start", name="mail", node="red"),
    said(605, "do_shutdown of peer blue is complete", node="red"),
    said(605, "Node blue state is now lost", node="red"),
]


def request_behind_stop(data):
    [stop] = [fact for fact in facts_of(data, FactKind.DOWN) if fact.resource == "mail"]
    return request_before(data, stop)


@pytest.mark.parametrize(
    ("before", "kind"),
    [
        pytest.param(standby(598, "blue"), FactKind.STANDBY, id="its standby"),
        pytest.param(standby(598, "red"), FactKind.ABSENT, id="the standby of another node"),
        pytest.param([result(598, "monitor", "error", "probe")], FactKind.ABSENT, id="a standby by on-fail"),
    ],
)
def test_a_stop_during_a_shutdown_is_put_down_to_a_standby_that_somebody_had_asked_for(tmp_path, before, kind):
    settings = ["primitive probe ocf:heartbeat:Dummy op monitor interval=15s on-fail=standby"]
    with cluster(tmp_path, *before, *SHUTDOWN, settings=settings) as data:
        assert facts_of(data, FactKind.STANDBY)
        assert request_behind_stop(data).kind is kind


def test_a_standby_of_unknown_age_is_not_the_request_behind_a_stop(tmp_path):
    status = ["Node List:", "  * Node blue: standby", "  * Online: [ red ]"]
    log = [result(0, "start", name="mail"), *SHUTDOWN]
    with logs(tmp_path, {"messages": log, "crm_configure.txt": CONFIGURATION, "crm_mon.txt": status}) as data:
        assert facts_of(data, FactKind.STANDBY)
        assert request_behind_stop(data).kind is FactKind.ABSENT


def test_a_standby_and_a_shutdown_are_planned_periods_but_a_crash_is_none(tmp_path):
    with cluster(tmp_path, *standby(300, "red"), *SHUTDOWN, *lost(2000, "red", "green")) as data:
        periods = [(fact.kind, fact.node) for fact in planned_periods(data)]
    assert periods == [(FactKind.STANDBY, "red"), (FactKind.ABSENT, "blue")]


@pytest.mark.parametrize(("start_requested", "is_planned"), [(602, True), (660, True), (899, False)])
def test_without_the_dcs_log_only_a_long_pause_after_a_change_is_an_incident(tmp_path, start_requested, is_planned):
    log = [
        *edit(599, PREFERENCE),
        said(600, "Requesting local execution of stop operation for mail on blue"),
        result(601, "stop", name="mail"),
        said(start_requested, "Requesting local execution of start operation for mail on red", node="red"),
        result(900, "start", name="mail", node="red"),
    ]
    with cluster(tmp_path, *log) as data:
        assert (len(planned_work_of(data)), len(incidents_of(data))) == ((1, 0) if is_planned else (0, 1))


def test_a_move_back_is_put_down_to_the_end_of_a_standby_that_a_faster_clock_logged(tmp_path):
    log = [*standby(100, "red"), *standby(600, "red", "off")]
    log += [result(600, "stop", name="mail"), result(603, "start", name="mail", node="red")]
    with cluster(tmp_path, *log) as data:
        work = planned_work_of(data)[-1]
        late = work.request._replace(end=work.request.end._replace(latest_us=at(601.5)))
        [link] = trigger_links(data, work._replace(request=late), None)
    assert (link.kind, link.is_about_end) == (FactKind.STANDBY, True)


def test_a_failed_stop_without_a_time_is_not_put_down_to_a_standby(tmp_path):
    status = [
        "Online: [ blue red ]",
        "Full List of Resources:",
        "  * mail\t(ocf:heartbeat:Dummy):\t FAILED blue (blocked)",
        "Failed Resource Actions:",
        "  * mail_stop_0 on blue 'error' (1): call=9, status='complete'",
    ]
    log = [result(0, "start", name="mail"), *standby(5, "blue"), idle(900)]
    with logs(tmp_path, {"messages": log, "crm_configure.txt": CONFIGURATION, "status.txt": status}) as data:
        [incident] = incidents_of(data)
    assert incident.troubles[0].time_us is None
    assert incident.request is None
