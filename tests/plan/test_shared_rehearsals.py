"""A change is rehearsed once, however many plans try it."""

from unittest import mock

from benchmarks.growing import Cluster
from ha_report.incidents.current_cib import current_cib
from ha_report.knowledge.actions import Action, Verb
from ha_report.placement.rehearsal import settled_cluster
from tests.plan.scheduler.judge import plan_for

CIB = """<cib epoch="1" have-quorum="1" dc-uuid="1"><configuration>
<nodes><node id="1" uname="red"/></nodes>
<resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources></configuration>
<status><node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>
"""
STOP, START = (Action(Verb.SET_META, "web", name="target-role", value=role) for role in ("Stopped", "Started"))


def test_the_scheduler_does_not_run_again_for_the_same_steps(read):
    state = current_cib(read(files={"cib.xml": CIB}))
    restarted = state.after([STOP]).after([START])
    with mock.patch.object(settled_cluster, "scheduled", side_effect=AssertionError):
        assert state.after([STOP]).after([START]).result is restarted.result
    assert state.after([START]).result is not restarted.result


def test_a_large_cluster_keeps_few_states(read, monkeypatch):
    monkeypatch.setattr(settled_cluster, "_MAX_KEPT_SCORES", 0)
    state = current_cib(read(files={"cib.xml": CIB}))
    assert len(state.after([STOP]).after([START]).after([STOP]).rehearsed) == 1


def test_the_cluster_acts_between_the_commands_of_a_step(read):
    state = current_cib(read(files={"cib.xml": CIB}))
    assert state.after_each([STOP, START]).result is state.after([STOP]).after([START]).result


def test_a_large_cluster_gets_the_same_plan_from_one_run_of_the_scheduler_for_each_service(tmp_path, monkeypatch):
    cluster = Cluster(tmp_path, nodes=4, resources=8)
    cluster.fail_everywhere(3)
    cluster.write()
    plan = plan_for(tmp_path / "node01/cib.xml")
    started = [each["resource"] for step in plan if step["outcome"] for each in step["outcome"]["transitions"]]
    assert sorted(started) == cluster.unstartable

    monkeypatch.setattr(settled_cluster, "_LARGE_CLUSTER", 1)
    with mock.patch.object(settled_cluster, "scheduled", wraps=settled_cluster.scheduled) as scheduler:
        assert plan_for(tmp_path / "node01/cib.xml") == plan
    assert scheduler.call_count <= len(started) + 1  # one settles the starting state
