"""Commands that install a missing program, or move a file out of the way.

Source: Debian Policy, "Managing the links" and "Running init scripts": a package starts its daemon.
"""

import posixpath
from functools import cache

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import packages_of
from ha_report.cluster.nodes.node_paths import is_below
from ha_report.cluster.nodes.path_claims import may_clear_place
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.fixed_commands import repairs, system, units
from ha_report.diagnosis.advice.tools_and_versions import package_manager
from ha_report.knowledge.toml_files import Table, read_data_file
from ha_report.results.command import Command

_PROGRAM_FOLDERS = ("/usr/sbin", "/usr/bin", "/sbin", "/bin")


def install_package(data: ClusterData, package: str, *, again: bool = False) -> tuple[Command, ...]:
    """Return the command that installs a package; one for each package manager if the distribution is not known."""
    commands = {"apt": repairs.INSTALL_DEB, "yum": repairs.INSTALL_YUM, "zypper": repairs.INSTALL_ZYPPER}
    if again:
        commands = {"apt": repairs.REINSTALL_DEB, "yum": repairs.REINSTALL_YUM, "zypper": repairs.REINSTALL_ZYPPER}
    manager = package_manager(data)
    return tuple(command.fill(package=package) for name, command in commands.items() if manager in (name, None))


def install_program(data: ClusterData, program: str, node: str) -> tuple[Command, ...]:
    """Return the commands that install a program; none if its package is unknown, or the node has that already."""
    manager = package_manager(data)
    folder, name = posixpath.split(program)
    usual = _usual_packages().get(name, {}) if folder in ("", *_PROGRAM_FOLDERS) else {}
    if manager is None:
        is_same_everywhere = usual.keys() == {"apt", "yum", "zypper"} and len(set(usual.values())) == 1
        return install_package(data, usual["apt"]) if is_same_everywhere else ()
    package = _package_on_any_node(data, program) or usual.get(manager)
    if package is None or package in packages_of(data, node):
        return ()
    commands = install_package(data, package)
    if manager != "apt" or "unit" not in usual:
        return commands
    unit = usual["unit"]
    why = Phrase("Only the cluster may run {unit}, so stop and disable it after the installation.", unit=unit)
    return *commands, units.STOP_JOB.fill(unit=unit).with_warning(why), system.NOT_AT_BOOT.fill(unit=unit)


def usual_package(data: ClusterData, program: str) -> str | None:
    """Return the package that has a program in the nodes' distribution."""
    package: str | None = _usual_packages().get(program, {}).get(package_manager(data))
    return package


def _package_on_any_node(data: ClusterData, program: str) -> str | None:
    paths = [posixpath.join(folder, program) for folder in _PROGRAM_FOLDERS]  # an absolute one stays as it is
    owners = (need_tests_on(data, node).package_of(path) for node in known_nodes(data) for path in paths)
    return next(filter(None, owners), None)


@cache
def _usual_packages() -> Table:
    return read_data_file("packages.toml")


def move_aside(data: ClusterData, path: str) -> tuple[Command, ...]:
    """Return the command that frees the place of a resource's mount or link, if what is there is the service's alone."""
    path = posixpath.normpath(path)
    return (command_to_move_aside(path),) if path.startswith("/") and may_clear_place(data, path) else ()


def move_aside_for_link(data: ClusterData, path: str, wanted: str = "") -> tuple[Command, ...]:
    """Return the command that frees the place of a resource's link, if what is there is the service's alone."""
    path = posixpath.normpath(path)
    if path.startswith("/") and may_clear_place(data, path):
        return (command_to_move_aside_for_link(path, wanted),)
    return ()


def command_to_move_aside_for_link(path: str, wanted: str) -> Command:
    """Return the command that frees a path, unless it is a link to `wanted` by then, or any link if that is empty."""
    if not wanted:
        return repairs.MOVE_ASIDE_UNLESS_LINK.fill(path=path, target=_place_aside(path))
    wanted = posixpath.join(posixpath.dirname(path), wanted)  # a link's target may be relative
    return repairs.MOVE_ASIDE_UNLESS_LINK_TO.fill(path=path, wanted=wanted, target=_place_aside(path))


def command_to_move_aside(path: str) -> Command:
    """Return the command that frees a path and keeps what is there."""
    return repairs.MOVE_ASIDE.fill(path=path, target=_place_aside(path))


def _place_aside(path: str) -> str:
    """Return where to keep what is at a path.

    Configuration leaves /etc, where a wildcard could still include it, for a private place: its folder may have been
    all that protected it.  Data stays on its file system.
    """
    return f"/root/{posixpath.basename(path)}.aside" if is_below(path, "/etc") else f"{path}.aside"
