"""Claims that the end of the files shows to be over or harmless."""

from dataclasses import replace

import pytest

from ha_report.cluster.model.core import Evidence
from ha_report.diagnosis.claims.resolved import as_notice_if_harmless, with_recovery_time, without_needless_repair
from ha_report.results.claim import Claim, Depth, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Step
from tests.support.timed_logs import CONTROLLER, MIDNIGHT, failed, line, logs, started

FENCE_DEVICE = {"crm_configure.txt": ["node 1: node01", "primitive shop stonith:fence_ipmilan"]}
NOT_RUNNING = line(300, f"{CONTROLLER} Result of monitor operation for shop on node01: not running")


QUORATE = ["Quorum information", "Quorum provider:  corosync_votequorum", "Quorate:          Yes"]
RUNNING = {
    "crm_mon.txt": ["Online: [ node01 ]", "Full List of Resources:", "  * shop (ocf:heartbeat:Dummy): Started node01"]
}
STOPPED_BY_SCHEDULE = {
    "cib.xml": [
        '<cib have-quorum="1" dc-uuid="1" cib-last-written="Mon Nov 23 00:00:01 2026"><configuration><crm_config>',
        '<cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set>',
        '</crm_config><nodes><node id="1" uname="node01"/></nodes>',
        '<resources><primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/></resources>',
        '<constraints><rsc_location id="closed" rsc="shop"><rule id="r" score="-INFINITY">',
        '<date_expression id="d" operation="date_spec"><date_spec id="night" hours="0-5"/></date_expression>',
        "</rule></rsc_location></constraints></configuration>",
        '<status><node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member">',
        '<lrm id="1"><lrm_resources><lrm_resource id="shop" class="ocf" provider="heartbeat" type="Dummy">',
        '<lrm_rsc_op id="shop_last_0" operation="monitor" call-id="5" rc-code="7" op-status="0" interval="0"',
        ' transition-key="2:0:7:x" transition-magic="0:7;2:0:7:x"/>',
        "</lrm_resource></lrm_resources></lrm></node_state></status></cib>",
    ]
}


def as_in_a_bundle(data):
    return replace(data, collected=frozenset(entry.path for entry in data.inputs))


@pytest.mark.parametrize(
    ("later", "is_temporary"),
    [
        (started(102), True),
        (started(3000), False),
        ([*started(102), failed(130), *started(132)], True),
        ([*started(102), NOT_RUNNING], True),
    ],
    ids=["started at once", "started much later", "failed twice", "failed again"],
)
def test_a_fence_device_that_starts_again_at_once_had_a_temporary_fault(tmp_path, later, is_temporary):
    steps = (Step("Clean up."),)
    with logs(tmp_path, FENCE_DEVICE | {"messages": [*started(0), failed(100), *later]}) as data:
        finding = without_needless_repair(data, Finding(steps=steps, claim=Claim(facts=("failed-1",))))
    assert ("temporary" in finding.cause, finding.steps) == (is_temporary, steps)


def with_device_votes(data, votes):
    [file] = data.facts
    return replace(data, facts=[file._replace(facts=replace(file.facts, device_votes=votes))])


def end_of_qdevice_error(tmp_path, text, symptom, device_votes, over_us=None):
    log = [line(5, f"corosync-qdevice[7]: {text}"), *started(100)]
    finding = Finding(node="node01", symptom=symptom, claim=Claim(Topic.MESSAGE, over_us=over_us))
    with logs(tmp_path, {"messages": log, "corosync-quorumtool.txt": QUORATE}) as data:
        return with_recovery_time(with_device_votes(as_in_a_bundle(data), device_votes), finding).claim.over_us


@pytest.mark.parametrize(("device_votes", "is_over"), [(1, True), (0, False), (None, False)])
def test_a_quorum_server_is_reachable_again_if_its_device_votes(tmp_path, device_votes, is_over):
    over_us = end_of_qdevice_error(tmp_path, "Connect timeout", "qdevice-unreachable", device_votes)
    assert (over_us is not None) is is_over


def test_a_vote_does_not_end_other_errors_of_the_quorum_device(tmp_path):
    assert end_of_qdevice_error(tmp_path, "Server certificate is expired.", "qdevice-certificate-expired", 1) is None


def test_a_known_end_is_not_replaced_by_the_end_of_the_files(tmp_path):
    assert end_of_qdevice_error(tmp_path, "Connect timeout", "qdevice-unreachable", 1, over_us=7) == 7


@pytest.mark.parametrize(
    ("state", "later", "severity"),
    [(RUNNING, started(100), "notice"), (STOPPED_BY_SCHEDULE, [], "notice"), (RUNNING, [], "error")],
    ids=["worked afterwards", "nothing is meant to run", "the status may be older"],
)
def test_an_unknown_error_is_noise_if_the_cluster_is_healthy_after_it(tmp_path, state, later, severity):
    error = line(5, "pacemaker-based[9]:  error: Something odd")
    with logs(tmp_path, {"messages": [error, *later]} | state) as data:
        log = next(entry.path for entry in data.inputs if entry.path.endswith("messages"))
        time = MIDNIGHT.replace(second=5)
        finding = Finding(time=time, evidence=(Evidence(log, 1, error),), claim=Claim(depth=Depth.QUOTATION))
        assert as_notice_if_harmless(as_in_a_bundle(data), finding).severity == severity
