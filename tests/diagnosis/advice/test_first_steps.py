"""The first steps of a remedy: they can be done while the trouble lasts, and say on which machine."""

import re

import pytest

from ha_report.knowledge.actions import Place
from ha_report.results.step import commands_in, lines_of
from tests.audit.clusters import APP, ban, bundle, cib
from tests.placement.cibs import ONLINE, history, operation, started, state
from tests.support.cluster_data import DATA, copied, diagnosed, diagnosed_copy, planned

STATUS = """\
Stack: corosync
Current DC: blue (version 2.1.5) - partition with quorum
Last updated: Mon May  4 10:00:00 2026
2 nodes configured

Node red: standby{reason}
Online: [ blue ]

Full list of resources:

 web\t(ocf::heartbeat:apache):\t Stopped

Failed Resource Actions:
{failures}"""
FAILURE = (
    "* web_start_0 on {} 'error' (1): call=7, status='complete', last-rc-change='Mon May  4 09:58:00 2026', exec=12ms\n"
)


def first_step(folder):
    """Return the text of the first step of the plan."""
    return " ".join(lines_of(planned(folder)[:1]))


def commands(finding):
    return [(each.text, each.effect, each.place or each.nodes) for each in commands_in(finding.steps)]


def ends_standby(folder, reason="", failed_on=("blue",)):
    """Return whether the plan for a resource that is down ends the standby of the other node."""
    (folder / "crm_mon.txt").write_text(STATUS.format(reason=reason, failures="".join(map(FAILURE.format, failed_on))))
    first = diagnosed(folder)[0]
    assert (first.severity, first.resource) == ("error", "web")
    return "$ crm node online red" in first_step(folder)


def test_a_node_in_standby_can_take_over_unless_the_resource_failed_there_too(tmp_path):
    assert ends_standby(tmp_path)
    assert not ends_standby(tmp_path, failed_on=("red", "blue"))
    assert not ends_standby(tmp_path, reason=" (on-fail)")


def test_a_node_that_is_away_is_first_looked_for_from_another():
    first = diagnosed_copy(DATA / "node-lost" / "positive")[0]
    assert commands(first)[0] == ("ping -c 3 node02", "reads", ("node01",))


def test_one_side_of_a_split_brain_is_stopped_while_it_lasts():
    case = DATA / "split-brain" / "positive"
    with copied(case) as folder:
        for path in folder.glob("node*/*.log"):  # the nodes see each other again at 02:04:40
            lines = path.read_text().splitlines(keepends=True)
            path.write_text("".join(line for line in lines if not re.match(r"Nov 23 02:0(4:[45]|[5-9])", line)))
        for path in folder.glob("node*/crm_mon.txt"):
            path.unlink()
        with (folder / "node02" / "pacemaker.log").open(
            "a"
        ) as log:  # without a status, only this shows that it went on
            log.write("Nov 23 02:04:39.000 node02 pacemaker-controld  [95] (throttle_send_command) \tinfo: New load\n")
        lasting = diagnosed(folder)[0]
    assert "Split brain: node01 and node02 lost contact at 02:04:32" in lasting.title
    stop = ("systemctl stop pacemaker corosync", "interrupts", Place.UNKNOWN)
    assert stop in commands(lasting)[:2]  # the search in the network can take long, and comes later
    assert "interrupts" not in [effect for _, effect, _ in commands(diagnosed_copy(case)[0])]


@pytest.mark.parametrize(
    ("reason", "is_offered"),
    [
        ("Setup problem: couldn't find command: curl", True),
        ("verify error: certificate has expired", False),
        ("config: required parameter not set", False),
    ],
)
def test_the_end_of_a_standby_is_the_first_step_only_if_the_cause_is_not_there_too(tmp_path, reason, is_offered):
    failure = FAILURE.format("blue").replace("last-rc", f"exitreason='{reason}', last-rc")
    (tmp_path / "crm_mon.txt").write_text(STATUS.format(reason="", failures=failure))
    first = diagnosed(tmp_path)[0]
    assert first.symptom
    assert ("out of standby" in first_step(tmp_path)) is is_offered


@pytest.mark.parametrize("has_kernel_lines", [False, True])
def test_nobody_is_sent_to_kernel_messages_that_the_files_have(tmp_path, has_kernel_lines):
    died = "Nov 23 02:05:00 red pacemakerd[85]:  warning: pacemaker-controld[95] terminated with signal 9 (core=0)\n"
    kernel = "Nov 23 02:05:01 red kernel: audit: backlog limit exceeded\n"
    (tmp_path / "ha-log.txt").write_text(died + kernel * has_kernel_lines)
    steps = "\n".join(diagnosed(tmp_path)[0].remedy)
    assert ("what killed pacemaker-controld" in steps) != has_kernel_lines
    assert "core file" not in steps  # SIGKILL leaves none
    assert ("kernel" in steps) != has_kernel_lines


def test_a_failed_announcement_is_found_beside_another_error_of_the_same_second(tmp_path):
    head = "Nov 23 02:01:37 red IPaddr2(vip)[2240]: ERROR: "
    (tmp_path / "messages").write_text(
        f"{head}arping: socket: Operation not permitted\n{head}Could not send gratuitous arps: rc=2\n"
    )
    assert "ipaddr2-not-announced" in [finding.rule for finding in diagnosed(tmp_path)]


@pytest.mark.parametrize(("failed_on", "is_offered"), [(["node01"], True), (["node01", "node02"], False)])
def test_the_end_of_a_ban_is_offered_unless_the_start_failed_there_too(tmp_path, failed_on, is_offered):
    failed, count = history("app", operation("app", "start", rc=1)), {"fail-count-app#start_0": "INFINITY"}
    states = [state(node, ONLINE, failed, **count) for node in failed_on]
    bundle(tmp_path, cib(constraints=ban("node02", name="cli-ban-app-on-node02"), states=states))
    steps = first_step(tmp_path)
    assert ("stay off node02, lift that ban" in steps) is is_offered
    assert ("--clear" in steps) is is_offered


def test_a_way_around_the_cause_says_what_it_interrupts(tmp_path):
    group = f'<group id="shop"><primitive id="vip" class="ocf" provider="heartbeat" type="Dummy"/>{APP}</group>'
    failed, count = history("app", operation("app", "start", rc=1)), {"fail-count-app#start_0": "INFINITY"}
    states = [state("node01", ONLINE, started("vip"), failed, **count)]
    bundle(tmp_path, cib(group, ban("node02", "shop", "cli-ban-shop-on-node02"), states))
    assert first_step(tmp_path).startswith("This interrupts vip.")
