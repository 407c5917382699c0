"""Events of agents' lines, and of the operations that they may belong to."""

from ha_report.cluster.model.core import Event
from ha_report.history.operations.assign_agent_lines import attribute_agent_lines

SECOND = 1_000_000
BASE = dict.fromkeys(Event._fields) | {
    "writer": "n1",
    "node": "n1",
    "time_us": 100 * SECOND,
    "text": "",
    "file": "n1/ha-log",
    "line": 1,
}
AGENTS = {"r_ip": "ocf:heartbeat:IPaddr2", "r_ip2": "ocf:heartbeat:IPaddr2", "r_fs": "ocf:heartbeat:Filesystem"}
ERROR = {"kind": "agent-error", "program": "IPaddr2"}


def run(line, operation, **more):
    return {"kind": "operation-started", "resource": "r_ip", "operation": operation, "call": line, "line": line} | more


def of_agent(*changes):
    """Return resource, operation and call of the agent's line among the events."""
    events = attribute_agent_lines([Event(**BASE | change) for change in changes], AGENTS)
    [error] = [event for event in events if event.kind == "agent-error"]
    return error.resource, error.operation, error.call
