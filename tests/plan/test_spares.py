"""Getting the spare nodes back, from a status alone."""

import pytest

from tests.support.cluster_data import planned
from tests.support.outputs import printed, unwrapped

STATUS = """\
Cluster Summary:
  * Stack: corosync
  * Current DC: red (version 2.1.5) - partition with quorum
  * Last updated: Mon May  4 11:00:00 2026

Node List:
  * Online: [ blue red ]
{remote}
Full List of Resources:
{resources}
Migration Summary:
  * Node: blue:
{counts}
Failed Resource Actions:
{failures}"""
DIED_ON_RED = "  * {name} 5s-interval monitor on red returned 'not running' at Mon May  4 10:30:00 2026\n"


def screen(folder, names, state, *, has_remote=False):
    """Return the screen on resources that failed to start on blue, and are now in some state."""
    resources = [f"  * {name}\t(ocf:heartbeat:Dummy):\t {state}\n" for name in names]
    if has_remote:
        resources.append("  * far\t(ocf:pacemaker:remote):\t Started red\n")
    counts = [f"    * {name}: migration-threshold=1 fail-count=1000000\n" for name in names]
    failures = [f"  * {name} start on blue returned 'error' at Mon May  4 10:00:00 2026\n" for name in names]
    if state == "Stopped":
        counts += ["  * Node: red:\n", *(f"    * {name}: migration-threshold=1 fail-count=1\n" for name in names)]
        failures += [DIED_ON_RED.format(name=name) for name in names]
    status = STATUS.format(
        remote="  * RemoteOnline: [ far ]\n" if has_remote else "",
        resources="".join(resources),
        counts="".join(counts),
        failures="".join(failures),
    )
    (folder / "crm_mon.txt").write_text(status)
    return unwrapped(printed("show", folder))


def test_a_service_on_its_last_node_is_said_to_have_no_spare(tmp_path):
    assert "no node left to fail over to" in screen(tmp_path, ["web"], "Started red")


def test_a_remote_node_may_be_its_spare(tmp_path):
    assert "from red" not in screen(tmp_path, ["web"], "Started red", has_remote=True)


def test_the_bans_that_a_plan_does_not_spell_out_are_named(tmp_path):
    text = screen(tmp_path, [f"web{number}" for number in range(8)], "Stopped")
    assert "In the same way, repair and clean up web6 and web7." in text.partition("To get the spare back")[2]


def test_several_stopped_nodes_are_started_in_one_step(tmp_path):
    status = STATUS.format(
        remote="  * OFFLINE: [ elm oak ]\n",
        resources="  * web\t(ocf:heartbeat:Dummy):\t Started red\n",
        counts="",
        failures="",
    )
    (tmp_path / "paste.txt").write_text(f"# pcs cluster stop elm oak\n# crm_mon -1r\n{status}")
    [step] = planned(tmp_path)
    assert "elm and oak" in step.sentence
    assert [command.nodes for command in step.commands] == [("elm", "oak")]


@pytest.mark.parametrize(("stack", "script"), [("openais", "corosync"), ("Heartbeat", "heartbeat")])
def test_a_node_of_pacemaker_1_0_is_started_by_the_script_of_its_stack(tmp_path, stack, script):
    (tmp_path / "paste.txt").write_text(
        f"# ssh oak service {script} stop\n# crm_mon -1\nLast updated: Mon May  4 11:00:00 2026\nStack: {stack}\n"
        "Current DC: elm - partition with quorum\nVersion: 1.0.13-a83fae5\n\nOnline: [ elm ]\nOFFLINE: [ oak ]\n\n"
        " web\t(ocf::heartbeat:Dummy):\tStarted elm\n"
    )
    assert [command.text for step in planned(tmp_path) for command in step.commands] == [f"service {script} start"]
