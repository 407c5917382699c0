"""What the facts make of operations whose own result is in no log, and of runs that began before the logs."""

import pytest

from ha_report.common.translation import Phrase
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import StopCause
from ha_report.history.transitions import decision_to_stop
from ha_report.wording.failure_reasons import with_fatal_signal
from tests.support.excerpts import (
    at,
    back,
    controller,
    corosync,
    fenced,
    line,
    lost,
    result,
    row,
    scheduler,
    seconds,
    split,
    start,
    status,
    stop,
)

LEADS = controller(0, "red", "State transition S_ELECTION -> S_INTEGRATION")
UNIT = {"crm.txt": "node 1: red\nnode 2: blue\nprimitive web systemd:web \\\n\top monitor interval=10s\n"}


def bounds(time):
    return tuple(map(seconds, time))


def systemd(second, text, node="red"):
    return line(second, node, "systemd", text).replace("[8]", "[1]")


@pytest.mark.parametrize(("unit", "end"), [("web", (22, 24)), ("webmail", (22, 30))])
def test_a_stop_without_a_result_ends_a_run_by_systemds_line_or_by_the_fencing(read, unit, end):
    request = controller(22, "blue", "Requesting local execution of stop operation for web on blue")
    last_lines = systemd(24, f"Stopped {unit}.service - Shop.", "blue"), stop(26, "vip", "blue")
    data = read(LEADS, start(1, node="blue"), split(20), request, *last_lines, fenced(30, "blue"), files=UNIT)
    [run] = facts_of(data, FactKind.RAN)
    assert bounds(run.end) == end


@pytest.mark.parametrize(
    ("second", "unit", "begin"), [(95, "web", (95, 95)), (40, "web", (89, 100)), (95, "mail", (89, 100))]
)
def test_a_crash_since_the_last_monitor_dates_the_outage_of_a_run_that_began_before_the_logs(read, second, unit, begin):
    crash = systemd(second, f"{unit}.service: Main process exited, code=dumped, status=6/ABRT")
    data = read(LEADS, crash, result(100, "monitor", 7), stop(101), start(103), files=UNIT)
    [outage], [failure] = facts_of(data, FactKind.DOWN), facts_of(data, FactKind.FAILED)
    assert (bounds(outage.begin), outage.follows) == (begin, failure.id)
    assert ("SIGABRT" in with_fatal_signal(data, Phrase(""), failure)) == (begin[0] == second)


@pytest.mark.parametrize(("state", "nodes"), [("Started red", ["red"]), ("Started unmanaged", []), ("Stopped", [])])
def test_the_scheduler_shows_where_an_undisturbed_resource_runs(read, state, nodes):
    data = read(LEADS, scheduler(5, f"Leave   web\t({state})"), result(9, "probe", 7, node="blue"))
    assert [run.node for run in facts_of(data, FactKind.RAN)] == nodes
    assert bool(facts_of(data, FactKind.UNSEEN)) != bool(nodes)


def test_downtime_before_an_unlogged_disabling_is_certain_only_until_the_last_start(read):
    files = {"crm_mon.txt": status(row("web", "Stopped (disabled)"), second=500)}
    data = read(LEADS, start(1), result(20, "monitor", 7), stop(21), result(50, "start", 1), stop(51), files=files)
    [outage] = (fact for fact in facts_of(data, FactKind.DOWN) if fact.stop_cause is StopCause.FAILURE)
    assert seconds(outage.end.earliest_us) == 50


def test_a_token_warning_without_a_timeout_shows_until_when_a_node_was_a_member(read):
    warning = corosync(200, "red", "[TOTEM ] Token has not been received in 4000 ms")
    [absence] = facts_of(read(LEADS, back(1, "blue"), warning, lost(207, "blue")), FactKind.ABSENT)
    assert bounds(absence.begin) == (195, 207)


def test_a_peers_fail_count_shows_a_failed_stop_although_the_resource_has_also_failed_here(read):
    counts = [
        line(second, "red", "pacemaker-attrd", f"notice: Setting fail-count-web#stop_0[{node}]: (unset) -> INFINITY")
        for second, node in ((20, "red"), (25, "blue"))
    ]
    assert [fact.node for fact in facts_of(read(result(20, "stop", 1), *counts), FactKind.FAILED)] == ["red", "blue"]


@pytest.mark.parametrize(("has_run", "changes"), [(False, [10]), (True, [])])
def test_a_plan_has_the_reasons_of_the_discarded_plan_before_it(read, has_run, changes):
    data = read(
        controller(10, "red", "Transition 3 aborted by rsc_location.pin 'create': Configuration change"),
        scheduler(10.1, "Calculated transition 4, saving inputs in /var/lib/pacemaker/pengine/pe-input-4.bz2"),
        *[controller(10.2, "red", "Initiating stop operation vip_stop_0 on blue")] * has_run,
        scheduler(10.3, "Actions: Move       web     ( red -> blue )"),
    )
    assert [*map(seconds, decision_to_stop(data, "web", at(11)).change_times)] == changes
