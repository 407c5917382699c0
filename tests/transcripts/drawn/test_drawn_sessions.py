"""On drawn sessions, the state is true, no step is void, and a plan that has been followed is not printed again."""

import re
import subprocess

import pytest

from tests.transcripts.drawn.cluster import as_cib
from tests.transcripts.drawn.judge import false_states, flaws_of, report_on, void_steps
from tests.transcripts.drawn.session import COMMANDS, Session
from tests.transcripts.drawn.statuses import VERSIONS

pytestmark = pytest.mark.bulk
QUICK_SEEDS = (*range(1, 41), 67)  # 67 is the first that enables a resource
FURTHER_SEEDS = [seed for seed in range(1, 201) if seed not in QUICK_SEEDS]


@pytest.mark.parametrize(
    "seed", [*QUICK_SEEDS, *(pytest.param(seed, marks=pytest.mark.sweeps) for seed in FURTHER_SEEDS)]
)
def test_the_report_is_true_and_each_step_changes_something_once(seed, tmp_path):
    assert flaws_of(seed, tmp_path) == []


def test_the_quick_seeds_have_every_move_and_every_version():
    sessions = [Session(seed) for seed in QUICK_SEEDS]
    faults = {"crash", "failed monitor", "failed start", "failed stop"}
    assert {move for session in sessions for move in session.moves} == {*COMMANDS, *faults}
    assert {session.version for session in sessions} == set(VERSIONS)


def test_the_judge_notices_a_report_on_another_state(tmp_path):
    session = Session(1)
    session.cluster = cluster = type(session.cluster)(("elm", "oak"), False, False, False, standby={"elm", "oak"})
    cluster.settle()
    session.text, session.has_last_status = "", True
    session.show_status()
    report = report_on(session, tmp_path / "paste.txt")
    assert "vip stays down" in void_steps(session, [])
    cluster.standby.clear()
    cluster.settle()
    assert "vip is not down" in false_states(session, report)
    assert any(flaw.endswith("changes nothing") for flaw in void_steps(session, report["plan"]))


@pytest.mark.commands
def test_the_model_runs_what_pacemakers_scheduler_would(tmp_path):
    clusters = {seed: Session(seed).cluster for seed in QUICK_SEEDS}
    for seed, cluster in clusters.items():
        is_frozen = cluster.maintenance or cluster.unmanaged or cluster.unclean or cluster.blocked_on("mail")
        if not is_frozen:
            (tmp_path / "cib.xml").write_text(as_cib(cluster))
            command = ["crm_simulate", "--simulate", "--xml-file", tmp_path / "cib.xml"]
            output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
            started = set(re.findall(r"Resource action: (\w+)\S*\s+start on", output))
            assert started == set(filter(cluster.runs, cluster.primitives)), seed
