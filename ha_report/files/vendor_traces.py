"""Where SAP, HANA, Oracle and Db2 keep their traces.  The collector collects these, and the reader recognises them.

Sources: "Developer Traces" of the SAP Library; FILES in susChkSrv.py(7) and susHanaSR.py(7); "Understanding Automatic
Diagnostic Repository" of Oracle's Net Services Administrator's Guide; "Interpretation of diagnostic log file entries"
of Db2; the parameters of the agents in resource-agents.
"""

import re
from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

TRACES_FILE = "vendor_traces.txt"  # in a bundle; each trace stands below its path
SUPPORTCONFIG_FILE = "plugin-ha_sap.txt"
SAP, HANA, ORACLE, DB2 = "sap", "hana", "oracle", "db2"


class TracePlace(NamedTuple):
    """The traces of the resources with certain agents."""

    product: str
    agents: tuple[str, ...]
    folders: tuple[str, ...]  # globs; vendor_traces.sh sets the variables from the resource's parameters
    names: tuple[str, ...]  # globs, the most informative first


TRACE_PLACES = (
    TracePlace(
        product=SAP,
        agents=("SAPInstance", "SAPStartSrv"),
        folders=("/usr/sap/${sid}/${instance}/work",),
        names=("sapstart*.log", "sapstart*.old", "dev_ms*", "dev_enq*", "dev_disp*", "dev_*"),
    ),
    TracePlace(
        product=HANA,
        agents=("SAPHana", "SAPHanaController", "SAPHanaTopology", "SAPDatabase"),
        folders=("/usr/sap/${sid}/HDB??/*/trace", "/usr/sap/${sid}/HDB??/*/trace/DB_*"),
        names=(
            "daemon_*.trc",
            "nameserver_*.3????.???.trc",
            "indexserver_*.3????.???.trc",
            "nameserver_alert_*.trc",
            "nameserver_suschksrv.trc",
            "nameserver_saphanasr_multitarget_hook.trc",
        ),
    ),
    TracePlace(
        product=ORACLE,
        agents=("oracle", "SAPDatabase"),
        folders=("${base}/diag/rdbms/*/${sid}/trace",),
        names=("alert_${sid}.log",),
    ),
    TracePlace(
        product=ORACLE,
        agents=("oralsnr",),
        folders=("${base}/diag/tnslsnr/*/${listener}/trace",),
        names=("${listener}.log",),
    ),
    TracePlace(
        product=DB2,
        agents=("db2", "SAPDatabase"),
        folders=("${base}/db2dump", "${base}/db2dump/DIAG????"),
        names=("db2diag.log", "db2diag.*.log"),
    ),
)


def is_vendor_trace(path: str | None) -> bool:
    """Say whether a file of a bundle, or the path in a heading, holds traces, which may contain business data."""
    return path is not None and (path.endswith(TRACES_FILE) or place_of(path) is not None)


def may_hold_traces(file: str) -> bool:
    """Say whether a file is a trace, or may have some below headings, as that of supportconfig's plugin for SAP does."""
    return file.endswith(("service_logs.txt", SUPPORTCONFIG_FILE)) or is_vendor_trace(file)


@lru_cache(maxsize=1024)
def place_of(path: str) -> TracePlace | None:
    """Return the row of a trace.  Its path may have any beginning, as in an sos report."""
    if not any(folder in path for folder in ("/work/", "/trace/", "/db2dump/")):
        return None
    return next((place for place in TRACE_PLACES if _is_in(place, path, {})), None)


def is_trace_of(agent: str | None, parameters: Mapping[str, str], path: str) -> bool:
    """Say whether a path is a trace of the resource that has this type of agent and these parameters."""
    place = place_of(path)
    if place is None or agent not in place.agents:
        return False
    if place.product == SAP:
        names = (parameters.get(key, "").split("_") for key in ("InstanceName", "ERS_InstanceName"))
        return any(_is_in(place, path, {"sid": parts[0], "instance": parts[1]}) for parts in names if len(parts) > 1)
    sid = parameters.get("SID", parameters.get("sid", ""))
    if place.product == DB2:
        owner = parameters.get("instance", f"db2{sid}").lower()
        return f"/{owner}/" in path.lower() or f"/db2/{owner.removeprefix('db2')}/" in path.lower()
    return _is_in(place, path, {"sid": sid, "listener": parameters.get("listener", "listener")})


def _is_in(place: TracePlace, path: str, values: Mapping[str, str]) -> bool:
    folders = "|".join(_regex_of(folder.removeprefix("${base}"), values) for folder in place.folders)
    names = "|".join(_regex_of(name, values) for name in place.names)
    return re.search(f"(?:{folders})/(?:{names})$", f"/{path}", re.IGNORECASE) is not None


def _regex_of(glob: str, values: Mapping[str, str]) -> str:
    regex = glob.replace(".", r"\.").replace("?", "[^/]").replace("*", "[^/]*")
    return re.sub(r"\$\{(\w+)\}", lambda name: re.escape(values.get(name[1], "")) or "[^/]+", regex)
