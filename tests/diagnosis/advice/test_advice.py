"""What the advice depends on: versions, tools and configuration of the cluster at hand."""

import pickle
import re
from dataclasses import replace

import pytest

from ha_report.diagnosis import advice
from ha_report.diagnosis.advice.command_template import template_of
from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.row_steps import Shell
from ha_report.results.step import commands_in
from ha_report.views.build_report import build_report
from tests.diagnosis.advice.all_commands import as_lines, command_lines
from tests.diagnosis.advice.clusters import OPERATIONS, RESOURCES, data_with
from tests.support.cluster_data import DATA, copied, data_of, diagnosed


def test_a_command_keeps_its_metadata_across_processes():
    command = template_of(Shell("fsck {device}", "interrupts")).fill(device="/dev/sdb1").on("node01")
    again = pickle.loads(pickle.dumps(command))  # noqa: S301 -- made here
    assert (again.line, again.effect, again.nodes, again.tool) == (
        "$ fsck /dev/sdb1",
        "interrupts",
        ("node01",),
        "system",
    )


def test_a_value_that_looks_like_a_name_in_braces_stays_as_it_is():
    assert template_of(Shell("ls {path}")).fill_or_none({"path": "{x|; reboot}"}).line == "$ ls '{x|; reboot}'"


def test_pcs_repeats_the_options_of_an_operation_which_it_would_reset():
    lines = as_lines(advice.set_timeout(data_with("2.1.5", "pcs"), "r_app", "monitor", 10, 60))
    assert lines[-1] == "$ pcs resource update r_app op monitor interval=10s timeout=60s on-fail=block"


@pytest.mark.parametrize(
    ("roles", "interval_s", "command"),
    [
        (("Master", "Slave"), 16, "$ pcs resource update r_app op monitor interval=16s timeout=60s role=Unpromoted"),
        (("Master", "Slave"), None, None),
        ((None, None), 15, "$ pcs resource update r_app op monitor interval=15s timeout=60s"),
        ((None, None), 16, None),
        ((None, None), 0, "$ pcs resource update r_app op monitor interval=15s timeout=60s"),
    ],
)
def test_of_several_monitors_pcs_changes_the_one_that_failed_or_none(roles, interval_s, command):
    monitors = [
        replace(OPERATIONS[0], interval_ms=interval, timeout_ms=10_000, on_fail=None, role=role)
        for interval, role in zip((15_000, 16_000), roles, strict=True)
    ]
    data = data_with("2.1.5", "pcs", (replace(RESOURCES[0], operations=tuple(monitors)),))
    lines = as_lines(advice.set_timeout(data, "r_app", "monitor", interval_s, 60))
    assert [line for line in lines if line.startswith("$ pcs")] == ([command] if command else [])


@pytest.mark.parametrize(
    ("version", "properties", "name"),
    [
        ("2.1.5", {}, "stonith-enabled"),
        ("3.0.2", {}, "fencing-enabled"),
        ("3.0.2", {"stonith_enabled": "false"}, "stonith-enabled"),
        ("3.0.2", {"stonith_enabled": "true", "fencing_enabled": "false"}, "fencing-enabled"),
    ],
)
def test_fencing_is_turned_on_by_the_property_that_counts(version, properties, name):
    data = data_with(version, "crmsh", **properties)
    assert as_lines(advice.turn_on_fencing(data))[-1] == f"$ crm configure property {name}=true"


def test_a_cluster_without_fence_device_gets_one_before_fencing_is_turned_on():
    with_device, without = data_with("2.1.5", "crmsh"), data_with("2.1.5", "crmsh", RESOURCES[:1])
    assert not any("list-installed" in line for line in as_lines(advice.turn_on_fencing(with_device)))
    assert any("list-installed" in line for line in as_lines(advice.turn_on_fencing(without)))


def test_failures_expire_after_the_longest_operation():
    slow = replace(RESOURCES[0], operations=(replace(OPERATIONS[1], timeout_ms=4 * 3_600_000),))
    hours = [
        int(
            re.search(
                r"(\d+)h$", advice.set_failure_timeout(data_with("2.1.5", "crmsh", (resource,)), "r_app")[0].text
            )[1]
        )
        for resource in (RESOURCES[0], slow)
    ]
    assert hours[0] >= 1
    assert hours[1] > 4


def test_two_nodes_need_an_extra_vote_to_stop_a_partition_and_heartbeat_has_none():
    corosync, heartbeat = data_with("2.1.5", "crmsh"), data_with("1.0.12", "crmsh")
    lines = as_lines(advice.require_quorum(corosync))
    assert "two_node" in lines[0]
    assert lines[-1] == "$ crm configure property no-quorum-policy=stop"
    assert as_lines(advice.require_quorum(heartbeat)) == []


def test_a_timeout_is_never_advised_below_what_the_operation_had():
    with copied(DATA / "operation-timeout" / "positive") as folder:
        for path in (path for path in folder.rglob("*") if path.is_file()):
            path.write_bytes(re.sub(rb"\b(Timed Out after |timeout=|within )5s", rb"\g<1>200s", path.read_bytes()))
        [failed] = [finding for finding in diagnosed(folder) if finding.rule == "operation-timeout"]
        usually_slow = f"{failed.resource} start (call 1, PID 8) exited with status 0 (execution time 190.000s)"
        (folder / "earlier.log").write_text(
            f"{failed.time:%F}T00:00:01+00:00 {failed.node} pacemaker-execd[7]: notice: {usually_slow}\n"
        )
        [finding] = [finding for finding in diagnosed(folder) if finding.rule == "operation-timeout"]
    [advised] = [int(found[1]) for line in finding.remedy if (found := re.search(r"at least (\d+) s", line))]
    assert "200 s" in finding.title
    assert advised > 200


def test_a_resource_that_may_still_run_is_never_to_be_started_by_hand():
    with copied(DATA / "stop-failed" / "positive") as folder:
        [finding] = [finding for finding in diagnosed(folder) if finding.rule == "stop-failed"]
    assert "Do not start it anywhere by hand" in finding.remedy[0]


@pytest.mark.parametrize(
    ("pacemaker", "shells"),
    [
        ("1.1.23-1.el7_9.1-9acf116022", ("pcs",)),
        ("1.0.12", ("crm",)),
        ("2.1.5-a3f44794f94", ("crm", "pcs")),
    ],
)
def test_the_shell_is_that_of_the_distribution_where_no_file_has_it(pacemaker, shells):
    assert advice.shells(data_with(pacemaker, None)) == shells


def test_commands_reach_the_report_with_their_metadata():
    with copied(DATA / "fencing-failed" / "positive") as folder, data_of(folder) as data:
        report = build_report(data, findings_of(data), version="0")
    steps = [step for finding in pickle.loads(pickle.dumps(report.findings)) for step in finding.steps]  # noqa: S301 -- made here
    assert {("pacemaker", "powers off"), ("fence agent", "reads")} <= {
        (command.tool, command.effect) for command in commands_in(steps)
    }


@pytest.mark.parametrize(("pcs", "command"), [("0.9.148", "cluster"), ("0.9.152", "node")])
def test_ending_a_standby_uses_the_syntax_of_the_installed_pcs(pcs, command):
    data = data_with("1.1.15", "pcs", shell_version=pcs)
    assert command_lines(advice.node_command(data, "unstandby", "node01")) == [f"$ pcs {command} unstandby node01"]


@pytest.mark.parametrize(
    ("pacemaker", "shell", "command"),
    [
        ("2.1.5", "pcs", "$ pcs resource promotable r_alone notify=true"),
        ("2.1.5", None, "$ pcs resource promotable r_alone meta notify=true"),
        ("1.1.24", "pcs", "$ pcs resource master r_alone notify=true"),
        ("2.1.5", "crmsh", "$ crm configure clone r_alone-clone r_alone meta promotable=true notify=true"),
        ("1.1.24", "crmsh", "$ crm configure ms r_alone-clone r_alone meta notify=true"),
    ],
)
def test_a_resource_that_needs_a_promotable_clone_and_has_none_gets_one(pacemaker, shell, command):
    assert command in command_lines(advice.set_clone_meta(data_with(pacemaker, shell), "r_alone", "notify", "true"))
