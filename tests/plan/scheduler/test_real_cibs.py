"""The tools accept the plans for the CIBs of Pacemaker's own tests, and its scheduler does what they promise."""

import pytest

from tests.plan.scheduler.judge import plan_for
from tests.plan.scheduler.real_cibs import cibs_in, settled_cluster, verdict_on, verdicts_on
from tests.support.exceptions import failed_cases, surprises
from tests.support.sample import Turn, Turns

pytestmark = [pytest.mark.commands, pytest.mark.sweeps]
SHARES = 4  # a release check takes one, with the CIBs that have ever failed


@pytest.mark.parametrize(
    "share", [pytest.param(share, marks=Turns(None, Turn(share, SHARES)).mark) for share in range(SHARES)]
)
def test_the_plans_hold_but_for_the_known_differences(scheduler_cases, share):
    all_cibs = cibs_in(scheduler_cases)
    names = {*sorted(all_cibs)[share::SHARES], *failed_cases("scheduler")}
    cibs = {name: all_cibs[name] for name in sorted(names)}
    verdicts = dict(verdicts_on(cibs))
    found = {name: [] if verdict == "ok" else [verdict] for name, verdict in verdicts.items()}
    assert [line for name in cibs for line in surprises("scheduler", name, found.get(name, []))] == []
    assert len(verdicts) >= 20


def test_the_judge_notices_a_command_that_changes_nothing_or_is_refused(scheduler_cases, tmp_path):
    cluster = settled_cluster(cibs_in(scheduler_cases)["group-unmanaged-stopped"], tmp_path)
    step = plan_for(cluster.path)[0]
    for text, kind in (("crm_resource --list", "stays"), ("crm_resource --locate --resource nothing", "refused")):
        commands = [{**step["commands"][0], "command": text, "shell": None}]
        assert verdict_on(cluster, [{**step, "commands": commands}]).startswith(kind)
