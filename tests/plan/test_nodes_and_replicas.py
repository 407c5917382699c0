"""The plans for fencing, quorum and replicated databases repair before they retry, and say each thing once."""

from ha_report.diagnosis.advice.missing_votes import steps_to_regain_quorum
from ha_report.knowledge.actions import Verb
from ha_report.knowledge.base import built_in_symptoms
from ha_report.plan.procedures import started_nodes
from ha_report.results.step import Purpose, StepKind
from tests.support.all_cases import each_case
from tests.support.timed_logs import logs


def test_every_row_on_a_fence_agent_does_more_than_search():
    rows = [row for row in built_in_symptoms() if row.id.startswith("fence-") and not row.programs]
    assert rows
    assert [row.id for row in rows if all(step.role != "task" for step in row.remedy)] == []


@each_case(["rules/fencing-failed/positive"])
def test_a_fence_device_is_repaired_before_it_is_used_again(case):
    repair, retry, *_ = (step for step in case.report.answer.plan if step.kind is StepKind.TASK)
    assert "password of st_halab" in repair.sentence
    assert [action.verb for action in retry.actions] == [Verb.FENCE]


@each_case(["field/clusters/qnetd-blocked-then-node-lost"])
def test_quorum_is_sought_from_the_voters_and_not_from_a_remote_node(case):
    plan = case.report.answer.plan
    assert started_nodes(plan) == {"node02"}
    assert any("open TCP port 5403" in step.sentence for step in plan)
    assert not any("no longer exist" in step.sentence for step in plan)


@each_case(["databases/pgsql-crash-with-stale-standby"])
def test_one_caution_on_the_only_copy_precedes_the_removal_of_its_lock(case):
    caution, unlock, *others = case.report.answer.plan
    assert caution.sentence.startswith("node01 has the only current data")
    assert unlock.sentence.startswith("If no other node has been promoted")
    assert [command.effect for command in unlock.commands] == ["destroys"]
    assert not any(step.kind is StepKind.CAUTION or step.purpose is Purpose.VERIFY for step in others)


@each_case(["field/replicated/galera-backup-desync"])
def test_the_job_that_began_with_a_pause_is_ended(case):
    text = " ".join(step.sentence for step in case.report.answer.plan)
    assert "end db-backup.service on node03" in text
    assert "wsrep_desync=OFF" in text


@each_case(["field/whole/partition-two-and-two"])
def test_nodes_that_run_beyond_a_split_are_not_to_be_powered_on(case):
    text = " ".join(step.sentence for step in case.report.answer.plan)
    assert "Repair the network" in text
    assert "Power" not in text


def test_nodes_that_no_file_names_may_be_off(tmp_path):
    status = ["Current DC: elm - partition WITHOUT quorum", "Online: [ elm ]"]
    with logs(tmp_path, {"crm_mon.txt": status}) as data:
        [step] = steps_to_regain_quorum(data, [], None)
    assert step.sentence.startswith("Power the missing nodes on")
