"""Where the result of a command cannot be predicted, it is labelled as one that may interrupt a service."""

import json

import pytest

from ha_report.results.step import commands_in
from tests.audit.clusters import ban, bundle, cib
from tests.placement.cibs import ONLINE, started, state
from tests.support.cluster_data import planned
from tests.support.outputs import printed, unwrapped

STATUS = """\
Stack: corosync
Current DC: blue (version 2.1.5) - partition with quorum
Last updated: Mon May  4 10:00:00 2026

Online: [ blue red ]

Full list of resources:

 web\t(ocf::heartbeat:Dummy):\t {web}
 mail\t(ocf::heartbeat:Dummy):\t {mail}

Failed Resource Actions:
* web_{operation} on red 'error' (1): call=7, status='complete', last-rc-change='Mon May  4 09:58:00 2026', exec=12ms
"""
WHOLE_CONFIGURATION = """\
node 1: red
node 2: blue
primitive web Dummy
primitive mail Dummy
{constraint}property cib-bootstrap-options: stonith-enabled=false
"""
APART = '<rsc_colocation id="apart" rsc="app" with-rsc="db" score="-INFINITY"/>'


def clean_up(folder, web, mail, operation="start_0"):
    (folder / "crm_mon.txt").write_text(STATUS.format(web=web, mail=mail, operation=operation))
    [command] = (each for each in commands_in(planned(folder)) if "--cleanup" in each.text)
    return command.effect, command.is_effect_certain


def test_without_a_cib_a_clean_up_may_interrupt_what_runs(tmp_path):
    assert clean_up(tmp_path, "Stopped", "Started blue") == ("interrupts", False)
    for options in ([], ["--all"]):
        text = unwrapped(printed("show", tmp_path, *options))
        assert "may interrupt a service" in text
        assert "interrupts a service" not in text


def test_nothing_can_be_interrupted_while_nothing_runs(tmp_path):
    assert clean_up(tmp_path, "Stopped", "Stopped (disabled)") == ("changes", True)


def test_a_clean_up_where_the_resource_runs_moves_nothing(tmp_path):
    assert clean_up(tmp_path, "Started red", "Started blue", "monitor_10000") == ("changes", True)


@pytest.mark.parametrize(
    ("constraint", "effect"), [("", "changes"), ("colocation apart -inf: mail web\n", "interrupts")]
)
def test_a_whole_configuration_tells_which_resources_are_out_of_reach(tmp_path, constraint, effect):
    (tmp_path / "crm.txt").write_text(WHOLE_CONFIGURATION.format(constraint=constraint))
    assert clean_up(tmp_path, "Stopped", "Started blue")[0] == effect


@pytest.mark.parametrize("constraint", ["", APART])
def test_with_an_anti_colocation_no_step_promises_that_nothing_is_interrupted(tmp_path, constraint):
    resources = "".join(
        f'<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy"/>' for name in ("app", "db")
    )
    bans = "".join(ban(node, name=f"cli-ban-app-on-{node}") for node in ("node01", "node02"))
    states = [state("node01", ONLINE, started("db")), state("node02", ONLINE)]
    bundle(tmp_path, cib(resources, bans + constraint, states))
    step = planned(tmp_path)[0]
    assert "starts app" in step.outcome.sentence
    assert ("No running service is interrupted" in step.outcome.sentence) == (not constraint)
    assert ("the result can differ" in step.outcome.sentence) == bool(constraint)
    assert {command.effect for command in step.commands} == {"interrupts" if constraint else "changes"}


@pytest.mark.parametrize(("score", "label"), [("INFINITY", "interrupts"), ("-1", "changes")])
def test_why_labels_a_command_by_what_it_would_interrupt(tmp_path, score, label):
    preference = f'<rsc_location id="home" rsc="app" node="node02" score="{score}"/>'
    folder = bundle(tmp_path, cib(constraints=ban("node02", name="cli-ban-app-on-node02") + preference))
    [_, banned] = json.loads(printed("why", folder, "app", "--format", "json"))["nodes"]
    assert {entry["effect"] for entry in banned["reasons"][0]["remedy"] if "command" in entry} == {label}
    assert ("makes changes" in printed("why", folder, "app")) is (label == "changes")
