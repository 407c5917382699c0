"""Runs an agent as Pacemaker 2.1 would, and writes the logs and the CIB that Pacemaker would keep of it."""

import re
import socket
import subprocess
import time
from pathlib import Path
from typing import NamedTuple
from xml.sax.saxutils import quoteattr

from tests.cures.sandbox import CIB, ENVIRONMENT, TIMED_OUT, BrokenTrialError, run

DETAIL_LOG, SYSTEM_LOG = Path("/var/log/pacemaker/pacemaker.log"), Path("/var/log/messages")
_RSYSLOG_CONF = f'module(load="imuxsock")\n*.info {SYSTEM_LOG};RSYSLOG_TraditionalFileFormat\n'
_PRIORITIES = {"error": 27, "notice": 29}  # of the facility daemon; Pacemaker sends syslog nothing below notice
_RESULTS = (
    "ok", "error", "invalid parameter", "unimplemented feature", "insufficient privileges", "not installed",
    "not configured", "not running",
)  # fmt: skip
_DONE, _TIMEOUT, _NOT_INSTALLED = 0, 2, 7
_CANNOT_RUN = {126: (_DONE, 4), 127: (_NOT_INSTALLED, 5)}  # by the shell's status: not executable, missing
_MONITOR_INTERVAL_MS = 10000
_MAX_REASON = 128


class NoLogs:
    """For the runs that nobody diagnoses."""

    environment = {"HA_LOGFILE": "/dev/null"}  # noqa: RUF012 - never changed

    def write(self, daemon, function, level, text):
        pass


class Logs:
    """The detail log, and the system log that a real rsyslogd writes."""

    environment = {"HA_LOGFILE": str(DETAIL_LOG), "HA_LOGFACILITY": "daemon"}  # noqa: RUF012 - never changed

    def __init__(self):
        Path("/etc/rsyslog.conf").write_text(_RSYSLOG_CONF)
        subprocess.Popen(["rsyslogd", "-n"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _wait_for(Path("/dev/log").exists)

    def write(self, daemon, function, level, text):
        now = time.time()
        stamp = time.strftime("%b %d %T", time.gmtime(now))
        with DETAIL_LOG.open("a") as file:
            header = f"{stamp}.{int(now % 1 * 1000):03} node1 pacemaker-{daemon:9} [90]"
            file.write(f"{header} ({function}) \t{level}: {text}\n")
        if level in _PRIORITIES:
            _send(f"<{_PRIORITIES[level]}>pacemaker-{daemon}[90]:  {level}: {text.partition(' | ')[0]}")

    def flush(self):
        _send("<46>rsyslogd: -- MARK --")
        _wait_for(lambda: SYSTEM_LOG.exists() and b"-- MARK --" in SYSTEM_LOG.read_bytes())


def _send(message):
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as log:
        log.sendto(message.encode(), "/dev/log")


def _wait_for(condition):
    deadline = time.monotonic() + 60
    while not condition():
        if time.monotonic() > deadline:
            raise BrokenTrialError("rsyslogd does not work")
        time.sleep(0.01)


class Operation(NamedTuple):
    action: str
    call: int
    rc: int
    status: int  # of its execution
    reason: str
    began: float
    took_ms: int

    @property
    def interval_ms(self):
        return _MONITOR_INTERVAL_MS if self.action == "monitor" else 0

    @property
    def key(self):
        return f"r1_{self.action}_{self.interval_ms}"

    def as_xml(self, name):
        transition, status = f"1:{self.call}:0:00000000-0000-4000-8000-000000000000", self.status
        return (
            f'<lrm_rsc_op id="{name}" operation_key="{self.key}" operation="{self.action}" crm_feature_set="3.16.1"'
            f' transition-key="{transition}" transition-magic="{status}:{self.rc};{transition}" on_node="node1"'
            f' exit-reason={quoteattr(self.reason)} call-id="{self.call}" rc-code="{self.rc}" op-status="{status}"'
            f' interval="{self.interval_ms}" last-rc-change="{int(self.began)}" exec-time="{self.took_ms}" queue-time="0"/>'
        )


class Resource:
    """The resource r1 on node1."""

    def __init__(self, trial):
        self.provider, _, self.type = (trial.agent if ":" in trial.agent else f"heartbeat:{trial.agent}").partition(":")
        self.params, self.meta, self.timeout_s = dict(trial.params), dict(trial.meta), trial.timeout
        self.logs, self.operations = NoLogs(), []

    def do(self, action):
        """Run an action of the agent, and record it."""
        request = f"Requesting local execution of {action} operation for r1 on node1"
        self.logs.write("controld", "do_lrm_rsc_op", "notice", request)
        began, agent = time.time(), f"/usr/lib/ocf/resource.d/{self.provider}/{self.type}"
        result = run([agent, action], self._environment(action), self.timeout_s)
        rc, reason = result.status, ["", *re.findall("ocf-exit-reason:(.*)", result.errors)][-1][:_MAX_REASON]
        status = _DONE
        if rc == TIMED_OUT:
            status, rc, reason = _TIMEOUT, 1, f"Resource agent did not complete within {self.timeout_s}s"
        elif result.errors.startswith("timeout: failed to run"):
            (status, rc), reason = _CANNOT_RUN[rc], result.errors.strip().rpartition(": ")[2]
            result = result._replace(errors="")
        took_ms = int((time.time() - began) * 1000)
        self.operations.append(Operation(action, len(self.operations) + 5, rc, status, reason, began, took_ms))
        self._log_result(self.operations[-1], result)
        return result

    def _environment(self, action):
        meta = self.meta | {
            "timeout": self.timeout_s * 1000,
            "interval": _MONITOR_INTERVAL_MS if action == "monitor" else 0,
            "on_node": "node1",
        }
        values = self.params | {f"CRM_meta_{name.replace('-', '_')}": value for name, value in meta.items()}
        return {
            **ENVIRONMENT,
            **self.logs.environment,
            **{f"OCF_RESKEY_{name}": str(value) for name, value in values.items() if value != ""},
            "OCF_ROOT": "/usr/lib/ocf",
            "OCF_RESOURCE_INSTANCE": "r1",
            "OCF_RESOURCE_TYPE": self.type,
        }

    def _log_result(self, operation, result):
        key, call = operation.key, operation.call
        for line in result.errors.splitlines():
            self.logs.write("execd", "log_op_output", "info", f"{key}[{call}00] error output [ {line} ]")
        level, rc = "notice", f" rc={operation.rc}"
        words = _RESULTS[operation.rc] if operation.rc < len(_RESULTS) else "unknown"
        if operation.status == _NOT_INSTALLED:
            level, rc, words = "error", "", "Not installed"
        elif operation.status == _TIMEOUT:
            level, rc, words = "error", "", f"Timed Out after {self.timeout_s}s"
        reason = f" ({operation.reason})" if operation.reason else ""
        details = f"CIB update {call}, graph action confirmed; call={call} key={key}{rc}"
        text = f"Result of {operation.action} operation for r1 on node1: {words}{reason} | {details}"
        self.logs.write("controld", "log_executor_event", level, text)
        if operation.rc and (output := (result.output + result.errors).replace("\n", r"\n")):
            self.logs.write("controld", "log_executor_event", "notice", f"{key}@node1 output [ {output} ]")

    def write_cib(self):
        """Write the CIB as it is after the recorded operations."""
        failed = [operation for operation in self.operations if operation.rc]
        last = next(operation for operation in reversed(self.operations) if not operation.interval_ms)
        history = last.as_xml("r1_last_0") + failed[-1].as_xml("r1_last_failure_0")
        if self.operations[-1].interval_ms:
            history += self.operations[-1].as_xml(self.operations[-1].key)
        counts = {}
        for each in failed:
            counts[f"fail-count-r1#{each.action}_{each.interval_ms}"] = "1" if each.interval_ms else "INFINITY"
            counts[f"last-failure-r1#{each.action}_{each.interval_ms}"] = str(int(each.began))
        options = {"stonith-enabled": "false", "dc-version": "2.1.5-a3f44794f94", "cluster-infrastructure": "corosync"}
        agent = f'id="r1" class="ocf" provider="{self.provider}" type="{self.type}"'
        primitive = f"""<primitive {agent}>
<instance_attributes id="r1-params">{_pairs(self.params)}</instance_attributes>
<operations><op id="r1-monitor" name="monitor" interval="10s" timeout="{self.timeout_s}s"/>
<op id="r1-start" name="start" interval="0" timeout="{self.timeout_s}s"/></operations></primitive>"""
        if meta := _pairs(self.meta):
            attributes = f'<meta_attributes id="r1-meta">{meta}</meta_attributes>'
            primitive = f'<clone id="r1-clone">{attributes}{primitive}</clone>'
        CIB.write_text(f"""\
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="9" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">{_pairs(options)}</cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/></nodes><resources>{primitive}</resources><constraints/></configuration>
<status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="1"><lrm_resources><lrm_resource {agent}>{history}</lrm_resource></lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-1">{_pairs(counts)}</instance_attributes></transient_attributes>
</node_state></status></cib>
""")


def _pairs(values):
    return "".join(
        f'\n<nvpair id="pair-{name.replace("#", ".")}" name="{name}" value={quoteattr(value)}/>'
        for name, value in values.items()
        if value != ""
    )
