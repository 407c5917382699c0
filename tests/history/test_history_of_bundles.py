"""What must hold for every bundle: its logs agree with its statuses, no file turns a state around, and all outputs agree."""

import random
from pathlib import Path

import pytest

from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.final_status import members_of
from ha_report.history.last_state import is_node_up
from ha_report.history.model import INACTIVE_STATES, RUNNING_STATES
from ha_report.history.periods import history_of
from ha_report.history.statuses import shown_resources, status_observations, statuses
from ha_report.incidents.present_state import present_state
from tests.history.bundles import CASES, OTHER_FOLDERS, built, readings_of
from tests.support.all_cases import FOLDERS, each_case, sampled_cases
from tests.support.outputs_agree import disagreements, full_report

IN_FLIGHT = 3 * SECOND  # a result takes a moment to reach the CIB, and a status has whole seconds
REMOVALS = 4  # files of each bundle that are left out, one at a time


def runs(state):
    return True if state in RUNNING_STATES else False if state in INACTIVE_STATES else None


def contradicts(history, resource, node, time_us, is_running):
    """Say whether a history has the opposite for all of the moments around a time."""
    near = [
        runs(period.state)
        for period in history.periods.get(resource, {}).get(node, ())
        if (period.begin_us or 0) <= time_us + IN_FLIGHT and (period.end_us or time_us) >= time_us - IN_FLIGHT
    ]
    first = history.periods.get(resource, {}).get(node, [None])[0]
    began_before = first is not None and (first.begin_us or 0) <= time_us - IN_FLIGHT
    return is_running is not None and began_before and set(near) == {not is_running}


def against_checkpoints(readings, whole):
    """Yield where the history from the logs alone contradicts a status or a scheduler input within their time."""
    documents = {snapshot.file for snapshot in readings.snapshots} | {file.file for file in readings.facts}
    logs = built(readings, lambda path: path not in documents)
    history, end_us = history_of(logs), logs.window_us[1] or 0
    for status in statuses(whole):
        for name, instances in shown_resources(status).items() if 0 < (status.time_us or 0) <= end_us else ():
            for shown in status_observations(status, name, instances):
                if contradicts(history, name, shown.node, status.time_us, runs(shown.state)):
                    yield f"{status.snapshot.file} has {name} {shown.state.value} on {shown.node}"


def started_later(whole, rest, resource):
    """Say whether a resource was still stopped when the other files end, wherever it runs in the end."""
    end_us, by_node = rest.window_us[1], history_of(whole).periods.get(resource, {})
    running = [periods for periods in by_node.values() if runs(periods[-1].state)]
    return bool(end_us and running) and all(
        (periods[-1].begin_us or 0) > end_us
        and any(runs(period.state) is False and (period.confirmed_us or 0) >= end_us for period in periods)
        for periods in running
    )


def turned_around(readings, whole, path):
    """Yield the states that become their opposite without a file, for the time at which the other files end."""
    rest = built(readings, lambda other: other != path)
    if (rest.window_us[1] or 0) < (whole.window_us[1] or 0) - 60 * SECOND:
        history, end_us = history_of(whole), rest.window_us[1] or 0
        for name in history_of(rest).periods:
            for node, period in history_of(rest).last(name).items():
                if contradicts(history, name, node, end_us, runs(period.state)):
                    yield f"without {path}, {name} is {period.state.value} on {node}"
        return
    # The status of one side of a partition shows the other side as offline, and nothing in it tells that from a shutdown.
    nodes = () if members_of(whole).is_split else history_of(rest).nodes
    for names, question in ((history_of(rest).periods, is_down), (nodes, is_node_up)):
        for name in names:
            if {question(whole, name), question(rest, name)} == {True, False} and not started_later(whole, rest, name):
                yield f"without {path}, {question.__name__} of {name} is {question(rest, name)}"


def is_down(data, name):
    return present_state(data).is_down(name)


def turned_by_removals(readings, whole, seed):
    with_states = sorted({event.file for event in readings.events} | {status.file for status in readings.snapshots})
    for path in random.Random(seed).sample(with_states, min(REMOVALS, len(with_states))):  # noqa: S311 - no secret
        yield from turned_around(readings, whole, path)


@pytest.mark.long
@each_case(CASES)
def test_logs_statuses_and_outputs_of_a_case_agree(case):
    assert list(against_checkpoints(case.readings, case.data)) == []
    if case.name.startswith("lab/captures-eras/"):  # the invariants compare the outputs of the others
        assert list(disagreements(case.data, case.report)) == []


@pytest.mark.long
@sampled_cases(CASES)
def test_removing_a_file_reverses_no_state(case):
    assert list(turned_by_removals(case.readings, case.data, FOLDERS.get(case.name, Path(case.name)).name)) == []


@pytest.mark.in_turns
@pytest.mark.long
@pytest.mark.parametrize("folder", OTHER_FOLDERS, ids=lambda folder: "/".join(folder.parts[-2:]))
def test_logs_statuses_and_outputs_of_another_bundle_agree(folder):
    with readings_of(folder) as readings:
        whole = built(readings)
        assert list(against_checkpoints(readings, whole)) == []
        assert list(turned_by_removals(readings, whole, folder.name)) == []
        assert list(disagreements(whole, full_report(whole, findings_of(whole)))) == []


@each_case(["field/whole/hbreport-xen-corosync-killed"])
def test_the_cib_of_a_node_whose_clock_is_behind_makes_nothing_run_twice(case):
    assert not facts_of(case.data, FactKind.RAN_TWICE)
