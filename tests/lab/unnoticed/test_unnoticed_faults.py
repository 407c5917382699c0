"""`status` names a fault that Pacemaker does not see, and the commands of its plan end it."""

import json
import re
from contextlib import closing

import pytest

from tests.lab.plans.driver import Driver
from tests.lab.plans.labs import Labs
from tests.lab.unnoticed.asking import ha_report, status
from tests.lab.unnoticed.faults import FAULTS
from tests.support.outputs import unwrapped

pytestmark = pytest.mark.cluster

IN_CI = ("start-waits-for-lock", "redis-at-maxmemory")


@pytest.fixture(scope="module")
def labs():
    with closing(Labs()) as labs:
        yield labs


def parameter(fault):
    name = fault.scenario.name
    return pytest.param(*fault, id=name, marks=() if name in IN_CI else pytest.mark.sweeps)


@pytest.mark.parametrize(("scenario", "patterns"), list(map(parameter, FAULTS)))
def test_the_culprit_is_named_and_the_plan_ends_the_fault(scenario, patterns, labs, tmp_path_factory):
    cluster, folder = labs.staged(scenario), tmp_path_factory.mktemp(scenario.name, numbered=False)
    reader, bundle = Driver(cluster, scenario, "pcs", folder), folder / "bundle.tar.xz"
    screen = status(cluster, "--save", bundle)
    reader.note(screen)
    assert "Nothing is down" not in screen
    assert [pattern for pattern in patterns if not re.search(pattern, unwrapped(screen))] == [], screen
    assert not scenario.answers(cluster)

    plan = json.loads(ha_report("show", "--format", "json", bundle))["plan"]  # that of `status` would ask no database
    assert any(command["command"] in screen for command in plan[0]["commands"]), screen
    assert list(reader.flaws_of(plan)) == [], (folder / "transcript.txt").read_text()
