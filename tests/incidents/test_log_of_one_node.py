"""What the log of a node that was not the DC tells beside a status, and what belongs to other incidents."""

import pytest

from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.of_failures import failures_by_fact
from ha_report.history.remaining_effects import is_cleaned_up
from ha_report.incidents.all_incidents import incidents_of
from ha_report.knowledge.actions import Verb
from tests.diagnosis.causes.failed_restarts import sudo
from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import data_of
from tests.support.excerpts import (
    agent,
    back,
    controller,
    fenced,
    line,
    result,
    row,
    scheduler,
    stack_started,
    start,
    status,
    stop,
)
from tests.support.outputs import form_row, postmortem, screen

STANDBY = "Node blue: standby\nOnline: [ red ]"
TAKEN_PORT = "ERROR: cannot start: [Errno 98] Address already in use"


def requested(second, operation, resource="web"):
    return controller(second, "red", f"Requesting local execution of {operation} operation for {resource} on red")


def started(second, resource="web"):
    return requested(second - 1, "start", resource) + start(second, resource)


def stopped(second, resource="web"):
    return requested(second - 1, "stop", resource) + stop(second, resource)


def failed_start(second):
    return requested(second - 1, "start") + agent(second, TAKEN_PORT) + result(second, "start", 1) + stopped(second + 2)


def counted(second, operation, node):
    text = f"notice: Setting fail-count-web#{operation}_0[{node}]: (unset) -> INFINITY"
    return line(second, "red", "pacemaker-attrd", text)


def write(folder, log, *rows, second, nodes="Online: [ blue red ]"):
    (folder / "messages").write_text(log + line(second, "red", "cron", "tick"))
    (folder / "crm_mon.txt").write_text(status(*rows, second=second, nodes=nodes, dc="blue"))


@pytest.mark.parametrize(("fencing", "is_erased"), [(fenced(105, "blue"), True), ("", False)])
def test_a_fencing_erases_a_failed_stop_that_only_a_fail_count_shows(tmp_path, fencing, is_erased):
    (tmp_path / "messages").write_text(started(2, "db") + counted(100, "stop", "blue") + fencing)
    with data_of(tmp_path) as data:
        [fact] = facts_of(data, FactKind.FAILED)
        assert is_cleaned_up(data, failures_by_fact(data)[fact.id]) is is_erased


@pytest.mark.parametrize(("fencing", "ends_standby"), [(fenced(55, "blue"), True), ("", False)])
def test_an_old_failed_stop_that_a_fencing_has_erased_does_not_bar_the_way_back(tmp_path, fencing, ends_standby):
    old = started(4, "db") + counted(50, "stop", "blue") + fencing + back(90, "blue")
    log = old + failed_start(900) + counted(902, "start", "red")
    write(tmp_path, log, row("web", "Stopped"), row("db", "Started red"), second=905, nodes=STANDBY)
    with data_of(tmp_path) as data:
        first = Diagnosed(tmp_path, data).report.answer.plan[0]
    changes = [(action.verb, action.node, action.name) for action in first.actions]
    assert (changes == [(Verb.SET_NODE_ATTRIBUTE, "blue", "standby")]) is ends_standby


@pytest.mark.parametrize(("back_at", "is_noted"), [(600, True), (505, False)])
def test_a_long_unseen_stop_after_the_last_incident_gets_a_note(tmp_path, back_at, is_noted):
    incident = started(2) + result(100, "monitor", 7) + stopped(102) + started(104)
    log = started(1, "db") + incident + stopped(500, "db") + started(back_at, "db")
    write(tmp_path, log, row("web", "Started red"), row("db", "Started red"), second=700)
    with data_of(tmp_path) as data:
        case = Diagnosed(tmp_path, data)
        for text in (screen(case), postmortem(case)):
            assert ("db also stopped on red at 10:08:20" in text) is is_noted


def test_a_clean_up_is_not_told_as_the_doing_of_the_cluster(tmp_path):
    cleared = line(200, "red", "pacemaker-attrd", "notice: Setting fail-count-web#start_0[red]: INFINITY -> (unset)")
    log = failed_start(100) + counted(103, "start", "red") + cleared + started(300)
    write(tmp_path, log, row("web", "Started red"), second=400)
    with data_of(tmp_path) as data:
        text = postmortem(Diagnosed(tmp_path, data))
    assert "cleared or expired" in text
    assert "cleared or expired" not in form_row(text, "Cause")


@pytest.mark.parametrize(("failed_at", "count"), [(900, 2), (125, 1)])
def test_the_loss_of_a_node_explains_a_failed_start_only_soon_after_its_return(tmp_path, failed_at, count):
    reboot = stack_started(110, "red") + back(112, "blue") + result(114, "probe", 7)
    log = started(2) + result(60, "monitor") + reboot + failed_start(failed_at) + counted(failed_at + 2, "start", "red")
    write(tmp_path, log, row("web", "Stopped"), second=failed_at + 5, nodes=STANDBY)
    with data_of(tmp_path) as data:
        assert len(incidents_of(data)) == count


def test_only_the_node_without_a_later_start_is_left_open(tmp_path):
    fault = started(2) + result(100, "monitor", 7) + stopped(102) + result(104, "start", 1) + stopped(106)
    on_blue = result(108, "start", 1, node="blue") + stop(109, node="blue")
    erased = "notice: Setting fail-count-web#start_0[{}]: INFINITY -> (unset)"
    cleared = "".join(line(200, "red", "pacemaker-attrd", erased.format(node)) for node in ("red", "blue"))
    write(tmp_path, fault + on_blue + cleared + started(203), row("web", "Started red"), second=300)
    with data_of(tmp_path) as data:
        still_open = form_row(postmortem(Diagnosed(tmp_path, data)), "Still open")
    assert "web may still fail on blue" in still_open
    assert "could not start" not in still_open


@pytest.mark.parametrize(("disabled", "is_noted"), [("db", False), ("mail", True)])
def test_a_stop_that_somebody_asked_for_gets_no_note(tmp_path, disabled, is_noted):
    incident = started(2) + result(100, "monitor", 7) + stopped(102) + started(104)
    pause = sudo(498, f"pcs resource disable {disabled}") + stopped(500, "db") + started(600, "db")
    write(
        tmp_path, started(1, "db") + incident + pause, row("web", "Started red"), row("db", "Started red"), second=700
    )
    with data_of(tmp_path) as data:
        assert ("db also stopped" in screen(Diagnosed(tmp_path, data))) is is_noted


def cleared(second, node):
    return line(
        second, "red", "pacemaker-attrd", f"notice: Setting fail-count-web#start_0[{node}]: INFINITY -> (unset)"
    )


def ends_of_bans(folder):
    with data_of(folder) as data:
        rows = postmortem(Diagnosed(folder, data)).splitlines()
    return [each for each in rows if "cleared or expired" in each]


def test_the_clean_up_of_a_fatal_error_is_told_once(tmp_path):
    fatal = controller(100, "red", "Result of start operation for web on red: 6 (not configured)")
    fatal += scheduler(100, "Preventing web from restarting anywhere because of fatal failure (not configured)")
    fatal += counted(100, "start", "red") + stopped(102)
    write(tmp_path, fatal + cleared(200, "red") + started(300), row("web", "Started red"), second=400)
    assert len(ends_of_bans(tmp_path)) == 1


def test_each_of_two_clean_ups_on_all_nodes_is_told_once(tmp_path):
    log = ""
    for second, cleared_at in ((100, 200), (202, 208)):
        for delay, node in enumerate(("red", "blue")):
            log += result(second + delay, "start", 1, node=node) + counted(second + delay, "start", node)
            log += stop(second + delay + 1, node=node)
        log += cleared(cleared_at, "red") + cleared(cleared_at + 1, "blue")
    write(tmp_path, log + started(300), row("web", "Started red"), second=400)
    assert ["on blue and red" in each for each in ends_of_bans(tmp_path)] == [True, True]
