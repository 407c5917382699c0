"""Without a CIB there is no rehearsal, and the repairs of the causes are put in order."""

from dataclasses import replace

import pytest

from ha_report.diagnosis.advice import clean_up_step, cleanup
from ha_report.diagnosis.checks.fence_winner import delay_advice
from ha_report.facts.of_failures import failed_facts
from ha_report.knowledge.actions import Action, Verb
from ha_report.plan.planner import plan_of
from ha_report.plan.request import PlanRequest
from ha_report.results.claim import Basis, Claim, Reasoning, Topic
from ha_report.results.command import Command
from ha_report.results.finding import Finding, Links
from ha_report.results.step import Purpose, Step, commands_in, lines_of
from tests.support.timed_logs import logs

STATUS = [
    "Online: [ a b ]",
    "Full list of resources:",
    " db (ocf::heartbeat:Dummy): Started a",
    "Failed Actions:",
    *(f"* db_start_0 on {node} 'unknown error' (1): call=5, status=complete" for node in "ab"),
]


@pytest.fixture
def data(tmp_path):
    with logs(tmp_path, {"crm_mon.txt": STATUS}) as data:
        yield data


def change(word, node="a", verb=Verb.CHANGE_MACHINE):
    return Step.run(f"See to {word}:", Command(f"mend {word}", "system", Action(verb), "changes").on(node))


def failure(data, node, *steps, basis=Basis.CONFIRMED, purpose=Purpose.RESTORE):
    clean_up = clean_up_step(cleanup(data, "db", node)).with_purpose(purpose)
    failed = tuple(fact.id for fact in failed_facts(data).values() if fact.node == node)
    claim = Claim(outages=("db",), failures=failed, reasoning=Reasoning(basis=basis))
    return Finding(resource="db", node=node, steps=(*steps, clean_up), claim=claim)


def planned(data, *findings, others=()):
    numbered = [each.with_links(each.links._replace(number=number)) for number, each in enumerate((*findings, *others))]
    return plan_of(PlanRequest(data, None, numbered[: len(findings)], numbered[len(findings) :], ()))


def commands(data, *findings, others=()):
    """Return the purpose and the last word of each command."""
    plan = planned(data, *findings, others=others)
    assert not any(step.outcome for step in plan)
    return [f"{step.purpose.value} {command.text.split()[-1]}" for step in plan for command in step.commands]


def test_every_cause_is_removed_before_any_failure_is_cleared(data):
    findings = failure(data, "a", change("disk")), failure(data, "b", change("port"))
    assert commands(data, *findings) == ["restore disk", "restore port", "restore a", "restore b"]


@pytest.mark.parametrize(("node", "nodes"), [("a", ("a",)), ("b", ("a", "b"))])
def test_a_shared_step_appears_once_for_all_its_nodes(data, node, nodes):
    findings = failure(data, "a", change("disk")), failure(data, node, change("disk", node))
    assert [each.nodes for each in commands_in(planned(data, *findings)) if each.text.endswith("disk")] == [nodes]


def test_a_step_that_interrupts_is_done_on_one_node_after_the_other(data):
    restarts = {node: change("disk", node).with_commands(lambda each: each.with_effect("interrupts")) for node in "ab"}
    findings = (failure(data, node, step) for node, step in restarts.items())
    assert commands(data, *findings).count("restore disk") == 2


def test_a_full_disk_that_another_finding_reports_is_emptied_before_the_clean_up(data):
    full = Finding(node="a", steps=(change("disk"),))
    effect = failure(data, "a", basis=Basis.NONE).with_links(Links(caused_by=1))
    assert commands(data, effect, full) == ["restore disk", "restore a"]


def test_a_node_is_started_once_and_only_after_the_repair_of_what_keeps_it_out(data):
    start = change("cluster", verb=Verb.START_NODE).with_purpose(Purpose.RESTORE)
    absent = Finding(node="a", steps=(start,), claim=Claim(Topic.LOST_NODE))
    waiting = Finding(steps=(replace(start, sentence="Bring it back:"),), claim=Claim(Topic.HELD_BACK))
    damaged = Finding(node="a", steps=(change("authkey"),), claim=Claim(Topic.MESSAGE))
    assert commands(data, absent, waiting, damaged) == ["restore authkey", "restore cluster"]


def test_nobody_is_sent_to_look_for_a_cause_that_another_finding_names(data):
    search = failure(data, "a", Step.search("Read its log:", Command("tail db.log", "system")), basis=Basis.NONE)
    assert commands(data, search) == ["restore db.log", "restore a"]
    assert commands(data, search, failure(data, "b", change("disk"))) == ["restore disk", "restore a", "restore b"]


def test_a_clean_up_stays_behind_the_repair_of_a_later_finding(data):
    findings = failure(data, "a", purpose=Purpose.REPAIR), failure(data, "a", change("replica"), purpose=Purpose.REPAIR)
    assert commands(data, *findings) == ["repair replica", "repair a"]


def test_a_shared_clean_up_follows_the_last_repair_that_needs_it(data):
    first, expected = failure(data, "a", change("disk")), ["restore disk", "restore replica", "restore a"]
    assert commands(data, first, others=[failure(data, "a", change("replica"))]) == expected
    assert commands(data, first, failure(data, "a", change("replica"), purpose=Purpose.REPAIR)) == expected


def test_another_incident_adds_only_its_restoring_steps(data):
    other = failure(data, "b")
    other = other._replace(steps=(*other.steps, change("tuning")))
    assert commands(data, failure(data, "a"), others=[other]) == ["restore a", "restore b"]


def test_an_old_failure_of_a_running_resource_gets_no_step(data):
    assert commands(data, failure(data, "a"), others=[failure(data, "b", purpose=Purpose.REPAIR)]) == ["restore a"]


def test_a_check_is_printed_only_for_a_known_fault_that_the_plan_repairs(data):
    checks = (Step.run("It must have room:", Command("df /srv", "system")),)
    assert commands(data, failure(data, "a", change("disk"))._replace(checks=checks))[-1] == "verify /srv"
    assert commands(data, failure(data, "a")._replace(checks=checks)) == ["restore a"]


def test_two_nodes_without_a_delay_are_advised_a_random_one(tmp_path):
    configuration = [
        "node 1: node01",
        "node 2: node02",
        "primitive fence stonith:fence_ipmilan",
        "primitive web ocf:heartbeat:Dummy",
        "property stonith-enabled=true",
    ]
    with logs(tmp_path, {"crm.txt": configuration}) as data:
        sentence, *steps = lines_of(delay_advice(data))
    assert sentence.startswith("Add a random delay")
    assert "pcmk_delay_max" in " ".join(steps)
