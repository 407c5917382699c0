"""Finds the traces (set -x) that shell agents write with trace_ra.  A trace is read as a whole file, not as a log.

Source: ocf_default_trace_dest() in ocf-shellfuncs of resource-agents.
"""

from datetime import datetime

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT, ROUNDING
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import instant
from ha_report.history.operations.model import Failure

# The time is the node's own.  Some archives and file systems replace its colons.
_NAME = lazy_compile(
    r"(?:^|/)(?P<resource>[^/]+)\.(?P<operation>[a-z_-]+)\.(?P<day>\d{4}-\d\d-\d\d)\.(?P<time>\d\d[:_-]\d\d[:_-]\d\d)$"
)


def is_agent_trace(path: str) -> bool:
    """Say whether `path` has the name of an agent's trace: RESOURCE.OPERATION.DATE.TIME."""
    return _NAME.search(path) is not None


def trace_of(data: ClusterData, failure: Failure) -> str | None:
    """Return the path of the trace for `failure`: that operation's last one to begin shortly before the result."""
    if failure.time_us is None:
        return None
    earliest, latest = (
        _as_in_name(instant(time_us).astimezone(data.zone))
        for time_us in (failure.time_us - CAUSE_TO_EFFECT, failure.time_us + ROUNDING)
    )
    traces = {}
    for entry in data.inputs:
        name = _NAME.search(entry.path)
        if name is None or entry.node not in (failure.node, None):
            continue
        began = "".join(filter(str.isdigit, name["day"] + name["time"]))
        is_of_operation = (base_name(name["resource"]), name["operation"]) == (failure.resource, failure.operation)
        if is_of_operation and earliest <= began <= latest:
            traces[began] = entry.path
    return traces[max(traces)] if traces else None


def _as_in_name(time: datetime) -> str:
    return time.strftime("%Y%m%d%H%M%S")
