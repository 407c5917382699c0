"""What the outputs show of an incident follows from its facts, not from what happened at about the same time."""

import pytest

from ha_report.answer.subject import Question
from ha_report.common.times import microseconds
from ha_report.diagnosis.engine import findings_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.views.build_report import build_report
from reports.content.story_parts import shortened_story
from reports.markdown.ticket import render
from tests.support.excerpts import (
    agent,
    back,
    fenced,
    line,
    lost,
    result,
    row,
    seconds,
    start,
    status,
    stop,
)

RESTART = start(0), result(100, "monitor", 7), stop(101), start(106)
CRASH = start(500, "db", "blue"), lost(3000, "blue"), fenced(3005, "blue"), start(3010, "db")
RUNNING = row("web", "Started red"), row("db", "Started red", "ocf::heartbeat:pgsql")


def report_of(data, chosen=None):
    return build_report(data, findings_of(data, chosen), version="0", question=Question(chosen))


def test_an_unrelated_step_in_the_middle_of_an_incident_is_not_part_of_it(read):
    report = report_of(read(*sorted([*RESTART, start(103, "mail"), *CRASH])))
    incidents = {seconds(microseconds(step.time)): step.incidents for step in report.story}
    assert [incidents[second] for second in (100, 103, 106, 3005)] == [(1,), (), (1,), (2,)]
    [tab] = report.tabs
    assert {step.incidents for step in tab.story} == {(tab.entry.number,)}


@pytest.mark.parametrize(("number", "kept"), [(1, {"failed", "restarted"}), (2, {"fenced", "moved"})])
def test_the_shortest_story_keeps_the_account_of_the_headline_incident(read, number, kept):
    data = read(*RESTART, *CRASH, back(3050, "blue"))
    story = report_of(data, incidents_of(data)[number - 1]).story
    assert {step.incidents for step in story if step.is_essential} == {(number,)}
    assert kept <= {step.kind for part in shortened_story(story, 1) if not part.folded for step in part.steps}


def test_each_ticket_names_the_agent_of_its_own_incident(read):
    later = start(500, "db"), result(3000, "monitor", 7, "db"), stop(3001, "db"), start(3002, "db")
    report = report_of(read(*RESTART, *later, files={"crm_mon.txt": status(*RUNNING)}))
    tickets = {report.answer.incident: report.ticket} | {tab.entry.number: tab.ticket for tab in report.tabs}
    assert {number: [*dict(ticket.agents)] for number, ticket in tickets.items()} == {1: ["web"], 2: ["db"]}


def test_a_node_that_is_lost_and_fenced_left_once_and_interrupted_only_what_it_ran(read):
    timeline = report_of(read(*sorted([start(0), *CRASH, stop(3002)]))).timeline
    assert [(lane.name, names) for lane in timeline.nodes for _, names in lane.departures] == [("blue", ("db",))]


@pytest.mark.parametrize(("text", "is_kept"), [("Queue flushed", False), ("Queue is corrupt", True)])
def test_a_ticket_trims_routine_neighbours_but_no_complaint(read, text, is_kept):
    neighbour = line(99, "red", "pacemaker-execd", f"info: {text}")
    data = read(neighbour, agent(100, "ERROR: Backend is offline"), result(100, "start", 1))
    assert (text in render(report_of(data))) is is_kept


def test_starting_a_node_restores_no_service_while_all_are_running(read):
    files = {"crm_mon.txt": status(*RUNNING, nodes="Online: [ red ]\nOFFLINE: [ blue ]")}
    ticket = render(report_of(read(start(0), *CRASH, files=files)))
    assert "get the spare back**" in ticket
    assert "restore the service" not in ticket


def test_a_healthy_status_says_once_that_no_log_was_read(read):
    text = render(report_of(read(files={"crm_mon.txt": status(*RUNNING)})))
    assert (text.count("no cluster log was read"), text.count("no cluster messages")) == (1, 0)
