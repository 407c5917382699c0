"""The times and the facts of the state lines."""

import pytest

from ha_report.common.times import SECOND
from ha_report.incidents.present_state import present_state
from ha_report.views.build_report import build_report
from tests.facts.fact_references import without_facts
from tests.support.excerpts import lost, result, row, split, start, status, stop


def state_lines(data):
    return {part.full_text: part.facts for part in build_report(data, [], version="0").state_lines}


def stopped(*names):
    return {"crm_mon.txt": status(*(row(name, "Stopped") for name in names), second=300, nodes="Online: [ red ]")}


def test_what_is_down_has_its_time_and_its_fact(read):
    assert state_lines(read(start(0), stop(100), files=stopped("web")))["Down now: web, since 10:01:40"] == ("down-1",)


def test_services_that_stopped_apart_have_a_time_each(read):
    data = read(start(0), start(1, "db"), stop(100), stop(200, "db"), files=stopped("web", "db"))
    assert "Down now: web since 10:01:40, db since 10:03:20" in state_lines(data)


def test_one_time_does_not_stand_for_a_long_list(read):
    data = read(start(0), stop(100), files=stopped("web", "a", "b", "c"))
    assert "Down now: web, a, b and 1 more, some since 10:01:40" in state_lines(data)


def test_a_status_alone_does_not_show_since_when(read):
    assert "Down now: web" in state_lines(read(files=stopped("web")))


def test_what_may_never_have_run_has_been_down_since_its_failure_and_did_not_go_down(read):
    data = read(result(100, "start", 1), stop(100), files=stopped("web"))
    assert "Down now: web, since 10:01:40 or earlier" in state_lines(data)
    assert [step.kind for step in build_report(data, [], version="0").story] == ["failed"]


def test_a_lost_node_has_the_time_of_its_absence(read):
    [(text, facts), *_] = state_lines(read(lost(100, "blue"))).items()
    assert (text, facts) == ("Node lost: blue, since 10:01:40 or earlier", ("absent-1",))


def test_what_runs_again_has_the_length_and_time_of_its_outage(read):
    assert "Was down: web, for 4 s around 10:01:40" in state_lines(read(start(0), stop(100), start(104)))


def test_a_sentence_with_no_fact_or_an_unknown_one_is_caught(read):
    report = build_report(read(start(0), stop(100), start(104)), [], version="0")
    assert without_facts(report) == []
    report.story = report.story[0]._replace(facts=()), report.story[1]._replace(facts=("moved-9",))
    assert without_facts(report) == [f"story: {step.sentence}" for step in report.story]


def test_one_length_does_not_stand_for_several_interruptions(read):
    data = read(start(0), stop(100), start(109), stop(200), start(204))
    assert "Was down: web, twice, for 13 s in all, longest around 10:01:40" in state_lines(data)


def test_a_member_that_is_unclean_is_to_be_fenced_and_not_lost(read):
    nodes = "Node blue: UNCLEAN (online)\nOnline: [ red ]"
    lines = state_lines(read(files={"crm_mon.txt": status(row("web", "FAILED blue"), nodes=nodes)}))
    assert [line for line in lines if line.startswith("Node")] == ["Node to be fenced: blue"]


def test_neither_of_two_equal_sides_of_a_split_is_called_lost(read):
    lines = state_lines(read(start(0), split(100), start(110, node="blue"), start(120, "db")))
    assert [line for line in lines if line.startswith("Node")] == ["Nodes in separate partitions: blue and red"]


@pytest.mark.parametrize(("has_failed", "since"), [(False, 900), (True, 99)])
def test_a_doubt_dates_from_the_loss_of_a_node_unless_the_service_had_failed_before(read, has_failed, since):
    """The log of blue, which took web over, is missing."""
    failure = [result(99, "monitor", 1)] if has_failed else []
    shown = status(
        row("web", "Started blue (UNCLEAN)"), second=910, nodes="Node blue: UNCLEAN (offline)\nOnline: [ red ]"
    )
    data = read(start(0), *failure, stop(100), lost(900, "blue"), files={"crm_mon.txt": shown})

    [outage] = present_state(data).outages
    assert outage.since_us == data.window_us[0] + since * SECOND
    assert ("May be down: web, since 10:15:00 or earlier" in state_lines(data)) is not has_failed
    assert any(line.startswith("May be down: web, since") for line in state_lines(data))
