"""Finds where a node keeps the files and directories for which a symptom names a default path: distributions differ."""

from pathlib import PurePosixPath

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.nodes.node_paths import statuses_of
from ha_report.cluster.nodes.node_system import system_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.advice.symptom_steps import command_of
from ha_report.knowledge.model import Symptom
from ha_report.knowledge.row_steps import Advice

_PATH = lazy_compile(r"/[\w./-]+")
_DEFAULT_PATH = lazy_compile(r"\{(\w+)\|(/[\w./-]+)(?: or /[\w./-]+)?\}")  # the second is for readers


def real_paths(data: ClusterData, node: str | None, agent: str | None, symptom: Symptom) -> dict[str, str]:
    """Return values for placeholders such as "{config|/etc/dhcpd.conf}".

    The default of the installed agent comes first, then the node's only file of that name.  The name of a directory
    proves nothing: /var/log/mysql is no substitute for /var/lib/mysql.
    """
    if node is None:
        return {}
    entries = (entry for step in symptom.steps for entry in step.commands)
    commands = (command_of(entry).template for entry in entries if not isinstance(entry, Advice))
    installed, paths = _installed_defaults(data, node, agent), {}
    for name, default in _DEFAULT_PATH.findall(" ".join([*symptom.sentences, *commands])):
        files = [installed[name]] if name in installed else _namesakes(data, node, PurePosixPath(default))
        if len(files) == 1 and name not in symptom.title_names:  # a title may be about the missing default
            paths[name] = files[0]
    return paths


def _installed_defaults(data: ClusterData, node: str, agent: str | None) -> dict[str, str]:
    """Return the default paths in the meta-data of a node's agent, by parameter."""
    return {
        parameter.name: parameter.default
        for installed in system_of(data, node).agents
        if installed.name == agent
        for parameter in installed.parameters or ()
        if parameter.default and _PATH.fullmatch(parameter.default)
    }


def _namesakes(data: ClusterData, node: str, default: PurePosixPath) -> list[str]:
    """Return the node's files with the same name, below the same top-level directory."""
    return [
        path
        for path, status in statuses_of(data, node).items()
        if status.kind == "file"
        and path.endswith(f"/{default.name}")
        and PurePosixPath(path).parts[:2] == default.parts[:2]
    ]
