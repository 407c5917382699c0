"""Gives a bundle the blemishes of a cluster that has run for months, on resources that it adds for them.

One has a failure from weeks ago and the constraint of a move, one is disabled, and the monitor of a fence device times out
now and then.  The records and lines are those of Pacemaker 2.1.
"""

import bz2
import random
import re
from datetime import UTC, datetime, timedelta
from typing import NamedTuple
from xml.etree.ElementTree import ParseError, SubElement, fromstring, tostring

from benchmarks.census.noise import system_logs, times_in, with_lines

OLD, DISABLED, DEVICE = "yearbook", "retired", "bmc_annex"
AGENTS = {OLD: "ocf:pacemaker:Dummy", DISABLED: "ocf:pacemaker:Dummy", DEVICE: "stonith:fence_ipmilan"}
TIMEOUT = "Fence agent did not complete within 5s"
RESULTS = (
    f"error: Result of monitor operation for {DEVICE} on {{node}}: Timed Out after 5s ({TIMEOUT})",
    *(f"notice: Result of {task} operation for {DEVICE} on {{node}}: ok" for task in ("stop", "start", "monitor")),
)


class FailedMonitor(NamedTuple):
    resource: str
    time: datetime
    rc: int = 7
    result: str = "not running"
    status: int = 0
    reason: str = ""


def with_blemishes(files, seed, node, *, has_timeouts):
    """Return the files with the blemishes.  They are on `node`, which must run resources throughout."""
    chance = random.Random(seed)  # noqa: S311 - no secret
    logs = system_logs(files, node)
    begin, *_, end = times_in(files[logs[0]])
    long_ago = datetime.fromtimestamp(begin, UTC) - timedelta(days=chance.uniform(15, 60))
    failures, changed = [FailedMonitor(OLD, long_ago)], dict(files)
    if has_timeouts:
        times = [begin + (end - begin) * chance.uniform(*share) for share in ((0.4, 0.55), (0.6, 0.75))]
        lines = [
            (time + number / 10, f"pacemaker-controld[253]:  {result.format(node=node)}")
            for time in times
            for number, result in enumerate(RESULTS)
        ]
        changed |= {name: with_lines(files[name], lines) for name in logs}
        began = datetime.fromtimestamp(times[-1] - 5, UTC)
        failures.append(FailedMonitor(DEVICE, began, 1, "error", 2, TIMEOUT))
    for name, content in files.items():
        if name.endswith(".bz2") and "/pe-" in name:
            changed[name] = bz2.compress(_in_cib(bz2.decompress(content), node, failures[:1]), 1)
        elif name.endswith("/cib.xml") and b"</cib>" in content:
            changed[name] = _in_cib(content, node, failures)
        elif name.endswith("/crm_mon.xml") and b"</resources>" in content:
            changed[name] = _in_xml_status(content, node, failures)
        elif name.endswith("/crm_mon_rn.txt"):  # by node
            changed[name] = _in_text_status(files[name.replace("_rn.", ".")].decode(), node, failures).encode()
        elif re.search(r"/(crm_mon\w*|pcs_status|crm_simulate)\.txt", name):
            changed[name] = _in_text_status(content.decode(), node, failures).encode()
    return changed


def _add(parent, tag, **attributes):
    return SubElement(parent, tag, {name.replace("_", "-"): str(value) for name, value in attributes.items()})


def _child(parent, tag, **attributes):
    found = parent.find(tag)
    return _add(parent, tag, **attributes) if found is None else found


def _set(parent, tag, name, value):
    values = _child(parent, tag, id=f"{parent.get('id')}-{tag}")
    _add(values, "nvpair", id=f"{values.get('id')}-{name.replace('#', '.')}", name=name, value=value)


def _agent(resource):
    standard, *provider, name = AGENTS[resource].split(":")
    return {"class": standard, "type": name} | ({"provider": provider[0]} if provider else {})


def _in_cib(content, node, failures):
    try:
        cib = fromstring(content)  # noqa: S314 - our own bundles
    except ParseError:  # as after a full disk or a power loss
        return content
    added = {name: _add(cib.find("*/resources"), "primitive", id=name, **_agent(name)) for name in AGENTS}
    for name, primitive in added.items():
        _add(_add(primitive, "operations"), "op", id=f"{name}-monitor", name="monitor", interval="10s", timeout="5s")
    _set(added[DISABLED], "meta_attributes", "target-role", "Stopped")
    _set(added[DEVICE], "instance_attributes", "pcmk_host_list", "annex")  # it has no part in any fencing
    for name, rule in ((OLD, f"cli-prefer-{OLD}"), (DEVICE, f"place-{DEVICE}")):
        _add(cib.find("*/constraints"), "rsc_location", id=rule, rsc=name, role="Started", node=node, score="INFINITY")
    for state in cib.iterfind("status/node_state[lrm]"):
        _add_history(state, failures, is_host=state.get("uname") == node)
    return tostring(cib) + b"\n"


def _add_history(state, failures, *, is_host):
    resources, since = _child(state.find("lrm"), "lrm_resources"), {each.resource: each.time for each in failures}
    histories = {name: _add(resources, "lrm_resource", id=name, **_agent(name)) for name in AGENTS}

    def record(name, slot, task, *, interval=0, call, rc=0, expected=0, status=0, reason="", later_s=0):
        key = f"1:1:{expected}:00000000-0000-4000-8000-000000000000"
        _add(
            histories[name], "lrm_rsc_op", id=f"{name}_{slot}", operation=task, interval=interval, call_id=call,
            transition_key=key, transition_magic=f"{status}:{rc};{key}", rc_code=rc, op_status=status,
            exit_reason=reason, last_rc_change=int(since.get(name, since[OLD]).timestamp()) + later_s,
            exec_time=5000 if status else 0,
        ).set("operation_key", f"{name}_{task}_{interval}")  # fmt: skip

    for name in AGENTS:
        if is_host and name != DISABLED:
            record(name, "last_0", "start", call=903, later_s=6)
            record(name, "monitor_10000", "monitor", interval=10000, call=904, later_s=6)
        else:
            record(name, "last_0", "monitor", call=900, rc=7, expected=7, later_s=-3600)
    for name, time, rc, _, status, reason in failures if is_host else ():
        record(name, "last_failure_0", "monitor", interval=10000, call=901, rc=rc, status=status, reason=reason)
        attributes = _child(state, "transient_attributes", id=state.get("id"))
        _set(attributes, "instance_attributes", f"fail-count-{name}#monitor_10000", 1)
        _set(attributes, "instance_attributes", f"last-failure-{name}#monitor_10000", int(time.timestamp()))


def _in_xml_status(content, node, failures):
    status = fromstring(content)  # noqa: S314 - our own bundles
    for counts in status.iter("resources_configured"):
        counts.set("number", str(int(counts.get("number")) + len(AGENTS)))
        counts.set("disabled", str(int(counts.get("disabled")) + 1))
    for name, agent in AGENTS.items():
        row = SubElement(status.find("resources"), "resource", id=name, resource_agent=agent, managed="true")
        if name == DISABLED:
            row.attrib.update(role="Stopped", target_role="Stopped", active="false", nodes_running_on="0")
        else:
            row.attrib.update(role="Started", active="true", nodes_running_on="1")
            _add(row, "node", name=node)
    for each in failures:
        _add(
            _child(status, "failures"), "failure", node=node, exitstatus=each.result, exitreason=each.reason,
            exitcode=each.rc, call=901, status="Timed Out" if each.status else "complete", task="monitor",
            last_rc_change=f"{each.time:%F %T}Z", interval=10000, exec=5000 if each.status else 0,
        ).set("op_key", f"{each.resource}_monitor_10000")  # fmt: skip
    return tostring(status) + b"\n"


def _in_text_status(text, node, failures):
    heading, failed_heading = "Full List of Resources:\n", "Failed Resource Actions:\n"
    if heading not in text:
        return text
    states = dict.fromkeys(AGENTS, f"Started {node}") | {DISABLED: "Stopped (disabled)"}
    text = text.replace(
        heading, heading + "".join(f"  * {name}\t({AGENTS[name]}):\t {states[name]}\n" for name in AGENTS)
    )
    text = re.sub(
        r"(\d+) resource instances? configured(?: \((\d+) DISABLED\))?",
        lambda old: f"{int(old[1]) + len(AGENTS)} resource instances configured ({int(old[2] or 0) + 1} DISABLED)",
        text,
    )
    if failed_heading not in text:
        text += f"\n{failed_heading}"
    return text.replace(failed_heading, failed_heading + "".join(_failed_action(each, node) for each in failures))


def _failed_action(failure, node):
    result = f"returned '{failure.result}' at {failure.time.ctime()}"
    if failure.status:
        result = f"could not be executed (Timed Out: {failure.reason}) at {failure.time.ctime()} after 5s"
    return f"  * {failure.resource} 10s-interval monitor on {node} {result}\n"
