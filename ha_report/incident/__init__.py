"""The import paths of releases up to 0.4, which notebooks may use.  The product itself does not import this package."""

import sys
from importlib import import_module
from types import ModuleType

from ha_report.incident.incident import Incident

__all__ = ["Incident"]

# Each former module with classes that `ha_report.load` returns, and where it is now.
_MOVED = {
    "model.configuration": "ha_report.cluster.model.configuration",
    "model.core": "ha_report.cluster.model.core",
    "model.firewall": "ha_report.cluster.model.firewall",
    "model.node_system": "ha_report.cluster.model.node_system",
    "model.probe_state": "ha_report.cluster.model.probe_state",
    "changes.model": "ha_report.cluster.model.changes",
    "facts.model": "ha_report.facts.model",
    "history.time_bounds": "ha_report.history.time_bounds",
    "lines.line_map": "ha_report.cluster.line_map",
    "lines.quotes": "ha_report.cluster.quotes",
    "results.finding": "ha_report.results.finding",
    "results.trouble_evidence": "ha_report.results.trouble_evidence",
    "wording.statements": "ha_report.wording.statements",
}


def _register_former_paths() -> None:
    for former, present in _MOVED.items():
        package_name, module_name = former.split(".")
        package = sys.modules.setdefault(f"{__name__}.{package_name}", ModuleType(f"{__name__}.{package_name}"))
        globals()[package_name] = package
        sys.modules[f"{__name__}.{former}"] = module = import_module(present)
        setattr(package, module_name, module)


_register_former_paths()
