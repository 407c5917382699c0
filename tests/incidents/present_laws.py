"""The present outranks the past: laws that a bundle's own CIB and Pacemaker's scheduler judge.  Each yields its breaches."""

import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import CLOCK_SKEW, ROUNDING, SETTLED
from ha_report.facts.model import FactKind, order_of
from ha_report.facts.specifics import StopCause
from ha_report.history.stop_causes import shutdown_request_us
from ha_report.incidents.all_incidents import incidents_of, planned_work_of
from ha_report.incidents.claim_subjects import explained_failures
from ha_report.incidents.client_services import service_name
from ha_report.incidents.present_state import present_state
from ha_report.placement.cib_at_time import latest_state, scheduler_inputs, time_of

NEWEST_FEATURE_SET = [3, 16, 1]  # that the scheduler of Pacemaker 2.1.5 takes
SCORE = re.compile(r"(?m)^\w+: (\S+) allocation score on (\S+): (\S+)")


def copy_of(element):
    copy = ET.Element(element.tag, {name: str(value) for name, value in element.attrib.items()})
    copy.extend(map(copy_of, element.children))
    return copy


def current_cib(data):
    """Return the CIB that was collected with a bundle, or a scheduler input that is newer still."""
    state = latest_state(data)
    if state is None or (state.time_us is not None and len(data.inputs) > 1):
        return None
    roots = [state.root, *(data.cibs[file]() for _, file in scheduler_inputs(data)[-1:])]
    cibs = [copy_of(root) for root in roots if root is not None]
    return max(cibs, key=lambda cib: [int(cib.get(name, 0)) for name in ("admin_epoch", "epoch", "num_updates")])


def with_membership_in_words(cib):
    """Later versions record since when a node is a member, which Pacemaker 2.1.5 would take for a lost node."""
    for node in cib.iter("node_state"):
        for name, up, down in (("in_ccm", "true", "false"), ("crmd", "online", "offline")):
            if node.get(name, "").isdecimal():
                node.set(name, up if int(node.get(name)) else down)
    return cib


def scores_of(data, cib):
    """Return the resource, node and score of each line of crm_simulate.  Validation would refuse other versions' CIBs."""
    if not shutil.which("crm_simulate"):
        pytest.skip("crm_simulate is not installed")
    cib.set("validate-with", "none")
    feature_set = [int(part) for part in cib.get("crm_feature_set", "3.0.1").split(".")]
    cib.set("crm_feature_set", ".".join(map(str, min(feature_set, NEWEST_FEATURE_SET))))
    now = time_of(data, latest_state(data))
    with tempfile.TemporaryDirectory() as folder:
        ET.ElementTree(with_membership_in_words(cib)).write(path := Path(folder, "cib.xml"))
        command = ["crm_simulate", "--quiet", "--show-scores", "--xml-file", path]
        command += ["--set-datetime", f"{now:%Y-%m-%d %H:%M:%S %z}"] if now else []
        environment = os.environ | {"CIB_shadow_dir": folder}
        return SCORE.findall(
            subprocess.run(command, capture_output=True, text=True, check=True, env=environment).stdout
        )


def bans(case, cib):
    """A ban that is said to hold is one that the scheduler applies.  It clears the failures of a masked resource."""
    masked = {each.get("id") for each in cib.iter("primitive") if b"****" in ET.tostring(each)}
    stated = [ban for ban in present_state(case.data).facts(FactKind.BANNED) if ban.resource not in masked]
    scores = scores_of(case.data, cib) if stated else []
    for ban in stated:
        last = {row[:2]: row[2] for row in scores if base_name(row[0]) == ban.resource and ban.node in (None, row[1])}
        if any(not score.startswith("-") for score in last.values()):
            yield f"{ban.resource} is not banned from {ban.node}"


def last_operations(cib):
    """Yield each node's state with a resource and its latest finished operation."""
    for node in cib.iter("node_state"):
        for resource in node.iter("lrm_resource"):
            done = [each for each in resource if each.get("call-id", "").isdecimal()]
            if done:
                yield node, base_name(resource.get("id")), max(done, key=lambda each: int(each.get("call-id")))


def primaries(case, cib):
    """A service whose only primary is lost is not "still running"."""
    promoted = {
        (name, node.get("in_ccm") not in ("false", "0"))
        for node, name, last in last_operations(cib)
        if (last.get("operation"), last.get("rc-code")) in (("promote", "0"), ("monitor", "8"))
    }
    lost = {service_name(case.data, name) for name, _ in promoted if (name, True) not in promoted}
    for line in case.report.answer.risk_lines if lost else ():
        if line.label == "Still running" and not lost.isdisjoint(re.split(", | and ", line.text)):
            yield line.full_text


def attempts(case, cib):
    """The headline for a resource that is down is not on an attempt that a later one with another result has replaced."""
    failed = {
        (base_name(resource.get("id")), node.get("uname")): each
        for node in cib.iter("node_state")
        for resource in node.iter("lrm_resource")
        for each in resource
        if each.get("id", "").endswith("_last_failure_0")
    }
    for block in case.report.answer.blocks if failed and present_state(case.data).down else ():
        finding = block.headline.finding
        if finding is None or finding.resource not in block.resources:
            continue
        told = explained_failures(case.data, finding)
        if told and all(is_replaced(each, failed.get((each.resource, each.node))) for each in told):
            yield f"{finding.title!r} is on an earlier attempt"
        ended = failed.get((finding.resource, finding.node))
        has_failed_start = ended is not None and ended.get("operation") == "start"
        if finding.rule == "start-pending" and has_failed_start and seconds_of(ended) >= finding.time.timestamp() - 1:
            yield f"{finding.title!r}, but that start has failed"


def seconds_of(record):
    return int(record.get("last-rc-change", 0))


def is_replaced(failure, record):
    last = failure.operations[-1].time
    if record is None or last is None or failure.rc is None:
        return False
    is_retry = failure.is_probe or record.get("operation") == failure.operation
    return is_retry and seconds_of(record) > last.timestamp() + 1 and record.get("rc-code") != str(failure.rc)


def causes(case, _cib):
    """No request or first trouble lies after the outage that it is said to have caused."""
    for each in (*incidents_of(case.data), *planned_work_of(case.data)):
        cause = each.request or next(iter(each.troubles), None)
        if not (cause and cause.time_us and each.outages) or cause.kind is FactKind.FAILED:  # a monitor notices late
            continue
        first, begin_us = each.outages[0].facts[0], cause.begin.earliest_us or 0
        if each.request and cause.kind is FactKind.ABSENT:  # a node stops its resources before it leaves
            begin_us = shutdown_request_us(case.data, cause.node, cause.time_us) or begin_us - SETTLED
        elif cause.kind is FactKind.ABSENT and first.follows != cause.id and cause.node != first.node:
            begin_us = begin_us or cause.time_us  # nothing shows that this other node was away any earlier
        has_lost_node = first.stop_cause is StopCause.LOST_NODE
        if (each.request or has_lost_node) and begin_us > order_of(first) + (CLOCK_SKEW if each.request else ROUNDING):
            yield f"{cause.id} lies after {first.id}"


def breaches(case):
    cib = current_cib(case.data) if case.data else None
    laws = () if cib is None else (bans, primaries, attempts, causes)
    return [f"{law.__name__}: {breach}" for law in laws for breach in law(case, cib)]
