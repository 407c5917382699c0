"""The plan of `status`, followed to the letter, ends each failure of the labs and does no harm."""

import os
import zlib
from contextlib import closing

import pytest

from tests.lab.plans import driver, of_first_day, of_halab, of_histories, of_kinds, of_recipes, of_unitlab
from tests.lab.plans.cluster import Cluster
from tests.lab.plans.driver import Driver
from tests.lab.plans.labs import Labs
from tests.support.sample import in_some_releases

pytestmark = pytest.mark.cluster

SCENARIOS = {
    each.name: each
    for source in (of_halab, of_unitlab, of_histories, of_kinds, of_recipes, of_first_day)
    for each in source.SCENARIOS
}
IN_CI = ("halab-nic-missing",)


@pytest.fixture(scope="module")
def labs():
    with closing(Labs()) as labs:
        yield labs


def shell_for(name):
    return os.environ.get("HALAB_SHELL") or ("crm", "pcs")[zlib.crc32(name.encode()) % 2]


def marks_of(name):
    """The scenarios take longer than all other live tests, so both processes with clusters get a share."""
    if name in IN_CI:
        return ()
    is_of_a_lab = name.startswith(("halab", "unitlab"))
    group = "other clusters" if is_of_a_lab else "cluster of two"
    return in_some_releases(name, "plan", one_in=6), pytest.mark.xdist_group(group)


def plan_of(*commands):
    """Return a plan with a step for each pair of a command and its effect."""
    common = {"placeholders": [], "shell": None, "nodes": [], "place": "any node", "action": {"verb": "change cluster"}}
    step = {"purpose": "restore", "kind": "task", "text": "", "outcome": None}
    return [
        step | {"number": number, "commands": [common | {"command": text, "effect": effect}]}
        for number, (text, effect) in enumerate(commands, 1)
    ]


@pytest.mark.parametrize("script", ["halab", "unitlab"])
def test_each_failure_of_a_lab_is_a_scenario(script, tmp_path):
    listed = {f"{script}-{line.split()[0]}" for line in Cluster(script, tmp_path).attempt("fail").output.splitlines()}
    assert listed == {name for name in SCENARIOS if name.startswith(script)}


@pytest.mark.sweeps
def test_the_driver_notices_a_failed_command_a_silent_restart_and_an_outage(labs, tmp_path, monkeypatch):
    monkeypatch.setattr(driver, "RECOVERY_S", 0)
    scenario = SCENARIOS["halab-standby"]
    plan = plan_of(
        ("test -e /etc/absent", "reads"),
        ("exit 127", "reads"),
        ("false", "changes"),
        ("crm_resource --restart --resource r_app", "changes"),
        ("crm_standby --node node01 --update on", "interrupts"),
    )
    assert list(Driver(labs.staged(scenario), scenario, "crm", tmp_path).flaws_of(plan)) == [
        "step 2: `exit 127` ended with status 127 on node01: ",
        "step 3: `false` ended with status 1 on node01: ",
        "step 4: it interrupted g_svc without saying so",
        "the service does not answer after the last step",
    ]


@pytest.mark.parametrize("name", [pytest.param(name, marks=marks_of(name)) for name in SCENARIOS])
def test_the_plan_works(name, labs, tmp_path_factory):
    scenario, folder = SCENARIOS[name], tmp_path_factory.mktemp(name, numbered=False)
    reader = Driver(labs.staged(scenario), scenario, shell_for(name), folder)
    flaws = list(reader.flaws_of(reader.ask()))
    reader.note("\n".join([f"{len(flaws)} flaws", *flaws]))
    assert not flaws, f"{(folder / 'transcript.txt').read_text()}The bundle and the plan are in {folder}."


@pytest.mark.sweeps
def test_the_driver_notices_rows_that_a_rejoin_overwrites(labs, tmp_path):
    scenario = SCENARIOS["stale-redis"]
    cluster = labs.staged(scenario)
    scenario.repair(cluster)
    assert scenario.lost_rows(cluster) == set()
    plan = plan_of(("for node in node01 node02 node03; do crm_standby --node $node --delete; done", "destroys"))
    [flaw] = Driver(cluster, scenario, "crm", tmp_path).flaws_of(plan)
    assert "acknowledged rows are in no copy" in flaw
