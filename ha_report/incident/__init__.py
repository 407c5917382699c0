"""The import paths of releases up to 0.4, which notebooks may use.  The product itself does not import this package."""

import sys
from importlib import import_module

from ha_report.incident.incident import Incident

__all__ = ["Incident"]

# Each former subpackage, where it is now, and its modules with classes that `ha_report.load` returns.
_MOVED = (
    ("model", "ha_report.cluster.model", ("configuration", "core", "firewall", "node_system", "probe_state")),
    ("changes", "ha_report.cluster.changes", ("model",)),
    ("facts", "ha_report.facts", ("model",)),
    ("history", "ha_report.history", ("time_bounds",)),
    ("lines", "ha_report.logs.lines", ("line_map", "quotes")),
    ("results", "ha_report.results", ("finding", "trouble_evidence")),
    ("wording", "ha_report.wording", ("statements",)),
)


def _register_former_paths() -> None:
    for former, package, modules in _MOVED:
        globals()[former] = sys.modules[f"{__name__}.{former}"] = import_module(package)
        for module in modules:
            sys.modules[f"{__name__}.{former}.{module}"] = import_module(f"{package}.{module}")


_register_former_paths()
