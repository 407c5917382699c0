"""Ties the executor's line on a missing agent file, which names no resource, to the operation that failed.

Source: `services__execute_file()` in lib/services/services_linux.c of Pacemaker 1.1.11 to 3.0.
"""

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import Evidence, OcfRc, Source
from ha_report.cluster.time_tolerances import ONE_MOMENT, SIGN_TO_FAILURE
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.adjacent import logged_just_before
from ha_report.history.operations.folded_failures import failures_between, result_lines
from ha_report.history.operations.model import Failure

_NO_SUCH_FILE = lazy_compile(r"Cannot execute '(?P<path>/[^']*/(?:init|resource)\.d/[^']+)': No such file or directory")


def absent_agent_file(data: ClusterData, failure: Failure) -> tuple[str, Evidence] | None:
    """Return the path of the missing agent of `failure` with the line that names it; None if that is not clear.

    The line must be above the result, on the same node.  If the agent is not known, it must be the only such line, and
    no other resource may have been "not installed" there at that time.
    """
    path = agent_file(failure.agent)
    lines_by_path: dict[str, Evidence] = {}
    for result in result_lines(data, failure):
        for line in logged_just_before(data, Source(result.file, result.line)):
            host = data.fields_of(line.text).node
            is_local = host is None or short_host_name(host) == short_host_name(failure.node or host)
            if is_local and (match := _NO_SUCH_FILE.search(line.text)):
                lines_by_path.setdefault(match["path"], line)
    if path:
        return (path, lines_by_path[path]) if path in lines_by_path else None
    if failure.agent or len(lines_by_path) != 1 or _has_rival(data, failure):
        return None
    return lines_by_path.popitem()


def _has_rival(data: ClusterData, failure: Failure) -> bool:
    if failure.time_us is None:
        return False
    near = failures_between(data, failure.time_us - SIGN_TO_FAILURE, failure.time_us + ONE_MOMENT)
    others = (other for other in near if other.node == failure.node and other.resource != failure.resource)
    return any(other.rc in (OcfRc.NOT_INSTALLED, None) for other in others)


def agent_file(agent: str | None) -> str | None:
    """Return the path of the file of an OCF or LSB `agent`."""
    kind, _, name = (agent or "").partition(":")
    if kind == "ocf":
        return f"/usr/lib/ocf/resource.d/{name.replace(':', '/')}"
    return f"/etc/init.d/{name}" if kind == "lsb" else None
