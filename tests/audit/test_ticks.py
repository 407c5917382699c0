"""A cell of the matrix is green only if its failure was rehearsed, and no problem stands against it."""

import pytest

from ha_report.audit.accepted_deviations import Deviation
from ha_report.audit.audit import audit_of
from ha_report.audit.objections import with_objections
from ha_report.audit.present_outages import scenarios_with_outages
from ha_report.audit.rehearsal import rehearsal_of
from ha_report.commands import options
from ha_report.reading.read_sources import read_cluster_data
from ha_report.results.audit import (
    AuditedService,
    OutageState,
    Problem,
    Rehearsal,
    Scenario,
    ServiceImpact,
    ServiceOutcome,
)
from ha_report.results.check_result import CheckLevel
from reports.audit import page, sentences, terminal
from reports.audit.page import Sign
from tests.audit.clusters import APP, audited, bundle, cib, corosync_conf, device, running, service
from tests.placement.elements import element
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk

TWO_NODES = {"node01/corosync.conf": corosync_conf()}
ON_BOTH = [running("app", "fs"), running("app", "fs", node="node02")]


def clones(fstype="nfs", states=ON_BOTH, force_clones="false", **more):
    mount = service("fs", "Filesystem", device="/dev/sdb", directory="/srv", fstype=fstype, force_clones=force_clones)
    return cib(element("clone", APP, id="c") + element("clone", mount, id="mounts"), states=states, **more)


def loss_signs(audit):
    return {row.service.name: {cell.sign for cell in row.losses} for row in page.service_rows(audit)}


def test_a_sound_clone_is_green(tmp_path):
    assert loss_signs(audited(tmp_path, clones(), TWO_NODES)) == {"c": {Sign.CHECKED}, "mounts": {Sign.CHECKED}}


def test_a_problem_takes_the_ticks_of_its_own_service_only_and_is_linked(tmp_path):
    audit = audited(tmp_path, clones("btrfs"), TWO_NODES)
    assert loss_signs(audit) == {"c": {Sign.CHECKED}, "mounts": {Sign.WILL_FAIL}}
    cell = page.service_rows(audit)[0].losses[0]
    assert audit.problems[cell.problem - 1].rule == "cloned-file-system"
    for everything in (False, True):
        screen = " ".join(" ".join(terminal.lines(audit, options.terminal("en"), everything=everything)).split())
        assert "mounts cannot be counted on (will fail: see [cloned-file-system])." in screen
        assert "c continues on node02." in screen
        assert "mounts continues" not in screen


def test_a_clone_that_is_only_at_risk_continues(tmp_path):
    audit = audited(tmp_path, clones("btrfs", force_clones="true"), TWO_NODES)
    cell = page.service_rows(audit)[0].losses[0]
    assert (cell.sign, cell.text) == (Sign.AT_RISK, "continues on node02")


def test_a_problem_rules_a_clone_out_only_where_it_will_fail_and_precedes_a_risk(tmp_path):
    risk = Problem("monitors", CheckLevel.AT_RISK, "", "", resources=("app",))
    fatal = Problem("cloned-file-system", CheckLevel.WILL_FAIL, "", "", resources=("app",), nodes=("node02",))
    with read_cluster_data([bundle(tmp_path, clones(), TWO_NODES)], None, lambda _line: None) as (data, _):
        losses = with_objections(data, rehearsal_of(data, with_resources=False).scenarios, [risk, fatal], ())
    assert [sentences.outcome_sentence(impact) for loss in losses for impact in loss.impacts if impact.objection] == [
        "c cannot be counted on (will fail: see [cloned-file-system]).",
        "c continues on node01 (at risk: see [monitors]).",
    ]


def test_a_clone_continues_at_risk_if_one_of_its_remaining_nodes_is_sound(tmp_path):
    fatal = Problem("cloned-file-system", CheckLevel.WILL_FAIL, "", "", resources=("app",), nodes=("node02",))
    loss = Scenario("node01", (ServiceImpact("c", ServiceOutcome.CONTINUES, ("node02", "node03")),))
    with read_cluster_data([bundle(tmp_path, clones(), TWO_NODES)], None, lambda _line: None) as (data, _):
        [judged] = with_objections(data, [loss], [fatal], ())
    assert (judged.impacts[0].ending, judged.impacts[0].level) == (ServiceOutcome.CONTINUES, CheckLevel.AT_RISK)


@pytest.mark.parametrize(
    ("outage", "text"),
    [
        (OutageState.DOWN, "is out of service already"),
        (OutageState.NOT_PROMOTED, "is out of service already"),
        (OutageState.FAILS_CLIENTS, "continues on node02"),  # it may be the lost instance that fails them
        (None, "continues on node02"),
    ],
)
def test_a_clone_that_is_down_does_not_continue(outage, text):
    loss = Scenario("node01", (ServiceImpact("c", ServiceOutcome.CONTINUES, ("node02",)),))
    services = AuditedService("c", ("node01", "node02"), outage=outage), AuditedService("web", (), (), OutageState.DOWN)
    [scenario] = scenarios_with_outages(Rehearsal(services, (loss,)))
    assert sentences.outcome_text(scenario.impacts[0]) == text


def test_an_accepted_problem_gives_no_tick_back(tmp_path):
    audit = audited(tmp_path, clones("btrfs"), TWO_NODES, [Deviation("cloned-file-system", "a trial")])
    assert loss_signs(audit)["mounts"] == {Sign.INTENDED}
    assert "mounts continues" not in " ".join(terminal.lines(audit, options.terminal("en"), everything=True))


@pytest.mark.parametrize(
    ("text", "files"),
    [(clones(states=None), TWO_NODES), (clones(), {}), (clones(devices=device(pcmk_host_list="node03")), TWO_NODES)],
    ids=["assumed status", "quorum not known", "no fencing"],
)
def test_what_rests_on_a_doubt_is_not_green(text, files, tmp_path):
    assert all(Sign.CHECKED not in signs for signs in loss_signs(audited(tmp_path, text, files)).values())


def test_quorum_is_not_green_against_a_problem_with_the_votes(tmp_path):
    audit = audited(tmp_path, cib(count=3), {"node01/corosync.conf": corosync_conf("two_node: 1", 3)})
    cell = page.precondition_cell(audit.scenarios[0].quorum, needs_trial=False)
    assert (cell.sign, audit.problems[cell.problem - 1].rule) == (Sign.AT_RISK, "two-node")


@each_case(["field/audit/supportconfig-drbd", "field/audit/cloned-btrfs"])
def test_storage_that_cannot_fail_over_is_neither_green_nor_unaffected(case):
    [row] = page.service_rows(audit_of(case.data))
    assert {cell.sign for cell in row.losses} == {Sign.WILL_FAIL}
    assert row.resource_failure.sign in (Sign.WILL_FAIL, Sign.NOT_TRIED)
    assert not any("continues" in cell.text for cell in (*row.losses, row.resource_failure))


@each_case(["field/audit/supportconfig-drbd"])
def test_a_broken_replication_stands_against_the_resource_of_its_device(case):
    others = [Deviation("drbd-fencing", "known"), Deviation("drbd-protocol", "known")]
    problems = audit_of(case.data, others).problems
    scenarios = with_objections(case.data, rehearsal_of(case.data).scenarios, problems, ())
    assert {impact.objection.rule for scenario in scenarios for impact in scenario.impacts} == {"drbd-state"}
