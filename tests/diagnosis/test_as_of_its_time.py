"""A failure is judged by the settings of its time; what has been repaired is over; the root leads."""

from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner

from benchmarks.growing import CONTROLLER, Cluster
from ha_report.commands.main import main
from ha_report.common.times import microseconds
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.results.step import commands_in
from tests.diagnosis.causes import two_nodes
from tests.support.cluster_data import data_of, diagnosed
from tests.support.outputs import unwrapped
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

STATUS = """\
Cluster Summary:
  * Current DC: red (version 2.1.7) - partition with quorum
  * Last updated: Mon Sep 14 03:21:55 2026

Node List:
  * Online: [ red blue ]

Full List of Resources:
  * data	(ocf:heartbeat:{agent}):	 Stopped

Failed Resource Actions:
  * data_start_0 on red 'error' (1): call=31, status='complete', last-rc-change='Mon Sep 14 03:21:20 2026', queued=0ms, exec=9ms

red kernel: block drbd0: Split-Brain detected but unresolved, dropping connection!
"""


class Edited(Cluster):
    """A cluster whose resource has a timeout and a parameter."""

    epoch, timeout, state = 5, "30s", "/run/old"
    threshold = 5

    def cib(self):
        parameter = (
            f'<instance_attributes id="p"><nvpair id="s" name="state" value="{self.state}"/></instance_attributes>'
        )
        parameter += f'<meta_attributes id="m"><nvpair id="t" name="migration-threshold" value="{self.threshold}"/></meta_attributes>'
        text = super().cib().replace(' epoch="5"', f' epoch="{self.epoch}"')
        text = text.replace("<operations>", f"{parameter}<operations>")
        return text.replace('interval="10s"', f'interval="10s" timeout="{self.timeout}"')


def results(cluster, *outcomes, resource="r_0", node="node01"):
    for operation, outcome in outcomes:
        cluster.now += timedelta(seconds=2)
        cluster.log(node, CONTROLLER, f" notice: Result of {operation} operation for {resource} on {node}: {outcome}")


def test_a_timeout_and_a_parameter_are_those_before_the_repair(tmp_path):
    cluster = Edited(tmp_path)
    cluster.schedule(1)
    results(cluster, ("monitor", "Timed Out"), ("stop", "ok"), ("start", "ok"))
    cluster.schedule(1)
    cluster.epoch, cluster.timeout, cluster.state = 6, "120s", "/run/new"
    cluster.schedule(1)
    cluster.write()
    with data_of(tmp_path) as data:
        finding = findings_of(data)[0]
        assert "timed out after 30 s" in finding.title
        assert "timeout=60" not in " ".join(finding.remedy), "that would undo the repair"
        assert parameters_at(data, "r_0", microseconds(finding.time)) == {"state": "/run/old"}
        assert parameters_at(data, "r_0", microseconds(cluster.now)) == {"state": "/run/new"}


@pytest.mark.parametrize(("then", "now"), [(1, 5), (5, 1)])
def test_a_failure_bans_by_the_threshold_of_its_time(tmp_path, then, now):
    cluster = Edited(tmp_path)
    cluster.threshold = then
    cluster.schedule(1)
    cluster.fail(1)
    cluster.schedule(1)
    cluster.epoch, cluster.threshold = 6, now
    cluster.schedule(1)
    cluster.write()
    with data_of(tmp_path) as data:
        assert bool(facts_of(data, FactKind.BANNED)) == (then == 1)


def test_a_fence_device_that_starts_again_at_once_had_no_wrong_password(tmp_path):
    cluster = Cluster(tmp_path)
    error = "ERROR: error executing ipmitool: Error: Unable to establish LAN session"
    cluster.log("node01", "external/ipmi(fence_a)[41]", error, 1500)
    results(cluster, ("monitor", "error"), ("stop", "ok"), ("start", "ok"), resource="fence_a")
    (tmp_path / "messages").write_text("".join(cluster.logs["node01"]))
    cause = diagnosed(tmp_path)[0].cause
    assert "temporary" in cause
    assert "password" not in cause


def test_a_start_that_has_worked_since_needs_no_step(tmp_path):
    cluster = Cluster(tmp_path)
    results(cluster, ("stop", "ok"), ("start", "not installed"), ("stop", "ok"))
    cluster.log("node01", "pacemaker-attrd[94]", " notice: Setting fail-count-r_0#start_0[node01]: INFINITY -> (unset)")
    results(cluster, ("start", "ok"))
    cluster.write()
    finding = diagnosed(tmp_path)[0]
    assert finding.claim.over_us
    assert finding.remedy == ()


def test_a_split_brain_leads_only_the_failure_that_it_can_explain(tmp_path):
    for agent, position in (("Filesystem", 0), ("Dummy", 1)):
        (tmp_path / "paste.txt").write_text(STATUS.format(agent=agent))
        assert "split brain" in diagnosed(tmp_path)[position].title


class Repaired(Cluster):
    """A cluster whose CIB has some texts replaced, first in one way and after the repair in another."""

    edits = ()

    def cib(self):
        text = super().cib()
        for old, new in self.edits:
            assert old in text
            text = text.replace(old, new, 1)
        return text

    def repair(self, *edits):
        self.schedule(1)
        self.edits = [(' epoch="5"', ' epoch="6"'), *edits]
        self.schedule(1)
        self.write()


def settings(tag, name, value):
    return f'<{tag} id="set"><nvpair id="pair" name="{name}" value="{value}"/></{tag}>'


def fencing(value):
    return "<crm_config/>", f"<crm_config>{settings('cluster_property_set', 'stonith-enabled', value)}</crm_config>"


@pytest.mark.parametrize(("then", "now"), [(1, 5), (5, 1)])
def test_a_default_threshold_is_that_of_the_failures_time(tmp_path, then, now):
    def threshold(value):
        default = settings("meta_attributes", "migration-threshold", value)
        return "</configuration>", f"<rsc_defaults>{default}</rsc_defaults></configuration>"

    cluster = Repaired(tmp_path)
    cluster.edits = [threshold(then)]
    cluster.schedule(1)
    cluster.fail(1)
    cluster.repair(threshold(now))
    with data_of(tmp_path) as data:
        assert bool(facts_of(data, FactKind.BANNED)) == (then == 1)


@pytest.mark.parametrize(("then", "now"), [("false", "true"), ("true", "false")])
def test_a_lost_node_is_judged_by_whether_fencing_was_on_then(tmp_path, then, now):
    cluster = Repaired(tmp_path)
    cluster.edits = [fencing(then)]
    cluster.schedule(1)
    for state in ("lost", "member"):
        cluster.now += timedelta(minutes=1)
        cluster.log("node01", CONTROLLER, f" notice: Node node02 state is now {state}")
    cluster.repair(fencing(now))
    shown = " ".join(f"{finding.title} {finding.cause}" for finding in diagnosed(tmp_path))
    assert ("resources may have run on two nodes" in shown) == (then == "false")


@pytest.mark.parametrize("is_deleted", [False, True])
def test_the_second_resource_with_an_address_is_not_changed_once_it_is_deleted(tmp_path, is_deleted):
    address = settings("instance_attributes", "ip", "192.0.2.7")
    first = 'type="Dummy"><operations>', f'type="IPaddr2">{address}<operations>'
    twin = f'<primitive id="twin" class="ocf" provider="heartbeat" type="IPaddr2">{address}</primitive>'
    cluster = Repaired(tmp_path)
    cluster.edits = [first, ("</resources>", f"{twin}</resources>")]
    cluster.schedule(1)
    cluster.fail(1)
    cluster.repair(*([first] if is_deleted else cluster.edits))
    [finding] = [finding for finding in diagnosed(tmp_path) if finding.rule == "ipaddr2-duplicate-address"]
    assert ("ADDRESS" in " ".join(finding.remedy)) != is_deleted


def test_a_constraint_that_left_no_node_for_a_while_is_an_incident(tmp_path):
    rule = '<rule id="rule" score="-INFINITY"><expression id="test" attribute="ready" operation="not_defined"/></rule>'
    constraint = f'<constraints><rsc_location id="needs_ready" rsc="r_0">{rule}</rsc_location></constraints>'
    cluster = Repaired(tmp_path)
    cluster.edits = [fencing("false")]
    cluster.schedule(1)
    cluster.edits += [(' epoch="5"', ' epoch="6"'), ("<constraints/>", constraint)]
    cluster.schedule(1)
    cluster.now += timedelta(seconds=10)  # a slow stop
    results(cluster, ("stop", "ok"))
    cluster.places["r_0"], cluster.edits = None, [fencing("false"), (' epoch="5"', ' epoch="7"')]
    cluster.schedule(1)
    results(cluster, ("start", "ok"))
    cluster.places["r_0"] = "node01"
    cluster.write()
    report = tmp_path / "report"
    assert "r_0 had nowhere to run" in unwrapped(CliRunner().invoke(main, ["list", str(tmp_path)]).stdout)
    CliRunner().invoke(main, ["analyze", str(tmp_path), "--incident", "1", "--logs", "none", "-o", str(report)])
    postmortem = (report / "postmortem.md").read_text()
    assert "r_0 had nowhere to run" in postmortem
    assert "r_0 started again" in postmortem
    assert " after someone added " in postmortem.splitlines()[0]


@pytest.mark.parametrize("is_back", [False, True])
def test_a_node_that_was_fenced_for_a_failed_stop_is_started_unless_it_is_back(tmp_path, is_back):
    log = (ROOT / "tests/data/field/small/stop-failed-fenced-still-running/in/messages").read_text()
    if is_back:
        log += "2026-03-03T10:12:00+00:00 beta pacemaker-controld[905]: notice: Node alpha state is now member\n"
    (tmp_path / "messages").write_text(log)
    commands = commands_in(diagnosed(tmp_path)[0].steps)
    started = [node for each in commands if "systemctl start" in each.text for node in each.nodes]
    assert started == ([] if is_back else ["alpha"])


def test_a_single_lapse_of_a_fence_device_leaves_no_cause_to_fix(tmp_path):
    cluster = Cluster(tmp_path / "unwritten", resources=0)
    cluster.now += timedelta(minutes=5)
    said = "ERROR: error executing ipmitool: Error: Unable to establish IPMI v2 / RMCP+ session"
    cluster.log("node01", "external/ipmi(fence_b)[411]", said, 1500)
    results(cluster, ("monitor", "error"), ("stop", "ok"), ("start", "ok"), ("monitor", "ok"), resource="fence_b")
    (tmp_path / "messages").write_text("".join(cluster.logs["node01"]))
    finding = diagnosed(tmp_path / "messages")[0]
    assert "the fault was temporary" in finding.cause
    assert [step.is_clean_up for step in finding.steps] == [True]


@pytest.mark.parametrize("has_started_since", [False, True])
def test_what_is_missing_now_does_not_explain_a_failure_that_was_over(tmp_path, has_started_since):
    later = two_nodes.result(20, "node02", "start", "ok") if has_started_since else ""
    key = "/etc/tally/seal.key"
    files = two_nodes.paths(f"{key} -rw------- root"), two_nodes.paths(key)
    finding = two_nodes.examiner(tmp_path)(two_nodes.UNKNOWN_WORDS.format(key), more_log=("", later), paths=files)
    assert (f"{key} is missing" in finding.title) != has_started_since


@pytest.mark.parametrize(("minute", "is_blamed"), [(3, True), (30, False)])
def test_a_file_explains_a_failure_only_if_it_was_changed_before(tmp_path, minute, is_blamed):
    key, changed = "/etc/tally/seal.key", int(datetime(2026, 11, 23, 2, minute, tzinfo=UTC).timestamp())
    wrong = two_nodes.paths(f"{key} -rw------- root").replace("\t1\t1\t", f"\t{changed}\t{changed}\t")
    files = two_nodes.paths(f"{key} -rw------- clerk"), wrong
    finding = two_nodes.examiner(tmp_path)(two_nodes.UNKNOWN_WORDS.format(key), paths=files)
    assert ("after seal.key was changed" in finding.title) == is_blamed
