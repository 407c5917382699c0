"""A cell of the matrix is green only if its failure was rehearsed, and no problem stands against it."""

import pytest

from ha_report.audit.accepted_deviations import Deviation
from ha_report.audit.audit import audit_of
from ha_report.commands import options
from reports.audit import page, terminal
from reports.audit.page import Sign
from tests.audit.clusters import APP, audited, cib, corosync_conf, device, running, service
from tests.placement.elements import element
from tests.support.all_cases import each_case

pytestmark = pytest.mark.bulk

TWO_NODES = {"node01/corosync.conf": corosync_conf()}
ON_BOTH = [running("app", "fs"), running("app", "fs", node="node02")]


def clones(fstype="nfs", states=ON_BOTH, **more):
    mount = service("fs", "Filesystem", device="/dev/sdb", directory="/srv", fstype=fstype)
    return cib(element("clone", APP, id="c") + element("clone", mount, id="mounts"), states=states, **more)


def loss_signs(audit):
    return {row.service.name: {cell.sign for cell in row.losses} for row in page.service_rows(audit)}


def test_a_sound_clone_is_green(tmp_path):
    assert loss_signs(audited(tmp_path, clones(), TWO_NODES)) == {"c": {Sign.CHECKED}, "mounts": {Sign.CHECKED}}


def test_a_problem_takes_the_ticks_of_its_own_service_only_and_is_linked(tmp_path):
    audit = audited(tmp_path, clones("btrfs"), TWO_NODES)
    assert loss_signs(audit) == {"c": {Sign.CHECKED}, "mounts": {Sign.AT_RISK}}
    cell = page.service_rows(audit)[0].losses[0]
    assert audit.problems[cell.problem - 1].rule == "cloned-file-system"
    for everything in (False, True):
        screen = " ".join(" ".join(terminal.lines(audit, options.terminal("en"), everything=everything)).split())
        assert "mounts continues on node02 (at risk: see [cloned-file-system])." in screen


def test_an_accepted_problem_gives_no_tick_back(tmp_path):
    audit = audited(tmp_path, clones("btrfs"), TWO_NODES, [Deviation("cloned-file-system", "a trial")])
    assert loss_signs(audit)["mounts"] == {Sign.INTENDED}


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
    assert {cell.sign for cell in row.losses} == {Sign.AT_RISK}
    assert row.resource_failure.sign in (Sign.AT_RISK, Sign.NOT_TRIED)


@each_case(["field/audit/supportconfig-drbd"])
def test_a_broken_replication_stands_against_the_resource_of_its_device(case):
    others = [Deviation("drbd-fencing", "known"), Deviation("drbd-protocol", "known")]
    scenarios = audit_of(case.data, others).scenarios
    assert {impact.objection.rule for scenario in scenarios for impact in scenario.impacts} == {"drbd-state"}
