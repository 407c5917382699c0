"""The evidence that a repair may change the owner or mode of a path, or copy it from another node."""

import posixpath
from collections.abc import Iterator

from ha_report.cluster.config.lookups import agent_type, configured_resources
from ha_report.cluster.model.node_system import Mount, PathStatus
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.cluster.nodes.node_paths import (
    has_fixed_content,
    is_below,
    is_program_path,
    is_system_directory,
    path_ancestors,
    provider_of,
)
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.service_names import matches_program_name, programs_of
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.parameters import PROGRAM_PARAMETER, defaults_of
from ha_report.files.needed_paths import PATH_KINDS
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state

_MAX_COPIED_BYTES = 10 * 2**20


def is_services_alone(inquiry: Inquiry, status: PathStatus, account: str | None) -> bool:
    """Say whether the files show that a path is for this service, and no other account or resource has a claim to it."""
    if belongs_to_other_account(status, account) or _is_shared(inquiry, status, account):
        return False
    is_for_service = _is_named_after_service(inquiry, status.path, account) or _is_configured(inquiry, status, account)
    return is_for_service and not any(is_below(path, status.path) for path in _paths_of_others(inquiry))


def may_restore_from(inquiry: Inquiry, status: PathStatus, peer: str, account: str | None) -> bool:
    """Say whether a path may be given the owner and mode that it has on a peer."""
    if _is_shared(inquiry, status, account):
        return False
    data, resource = inquiry.data, inquiry.resource
    hosts = {*present_state(data).location(resource).running, *(run.node for run in run_intervals_of(data, resource))}
    return peer in hosts or is_services_alone(inquiry, status, account)


def belongs_to_other_account(status: PathStatus, account: str | None) -> bool:
    """Say whether an account other than root and the service's owns a path.  A mere number is no account."""
    return status.owner is not None and status.owner not in ("root", account) and not status.owner.isdecimal()


def has_only_files_of_owner(inquiry: Inquiry, status: PathStatus) -> bool:
    """Say whether all in a service's data directory belongs to the directory's owner, as after a copy made by root."""
    entries = system_of(inquiry.data, inquiry.node).folder_entries
    return {entry.owner for entry in entries if entry.folder == status.path} == {status.owner}


def mount_only_on(inquiry: Inquiry, peer: str, path: str) -> Mount | None:
    """Return the mount that holds a path on a peer, if this node lacks it and the cluster does not provide it.

    Nodes may be partitioned differently, so one on a directory such as /var does not count.
    """
    mount, own = mount_of(inquiry.data, peer, path), system_of(inquiry.data, inquiry.node).mounts
    if not (mount and own) or is_system_directory(mount.directory) or provider_of(inquiry.data, path, None):
        return None
    return None if any(each.directory == mount.directory for each in own) else mount


def may_copy_from(inquiry: Inquiry, status: PathStatus, peer: str) -> bool:
    """Say whether a peer's path is one small file of software or settings, which the service does not write."""
    path, needs = status.path, needs_of(inquiry.data, peer, inquiry.resource)
    is_loaded = (
        any(need.path == path for need in needs.paths("program", "code", "config"))
        or need_tests_on(inquiry.data, peer).row("library", posixpath.basename(path)) is not None
    )
    is_installed = is_loaded or is_below(path, "/etc", "/usr") or is_program_path(path) or status.content == "pem"
    # The collector gives a tiny file only a checksum, and what it merely tests no size at all.
    is_small = (is_loaded or bool(status.checksum)) if status.size is None else status.size <= _MAX_COPIED_BYTES
    is_written = status.content == "sqlite" or any(need.path == path for need in needs.paths("writes"))
    return status.kind == "file" and is_small and is_installed and has_fixed_content(path) and not is_written


def _is_shared(inquiry: Inquiry, status: PathStatus, account: str | None) -> bool:
    """Say whether a path is, or leads to, a directory of the whole system or another account's home."""
    for path in (status.path, need_tests_on(inquiry.data, inquiry.node).real_path(status.path)):
        parent, name = posixpath.split(path)
        if is_system_directory(path) or ((parent == "/home" or path == "/root") and name != account):
            return True
    return False


def _is_named_after_service(inquiry: Inquiry, path: str, account: str | None) -> bool:
    """Say whether a part of a path has the name of the resource, or of its agent, program or account."""
    programs = tuple(programs_of(inquiry.trouble.agent))
    names = frozenset(name.lower() for name in (inquiry.resource, inquiry.trouble.agent_type, account) if name)
    parts = (posixpath.basename(part).lower() for part in path_ancestors(path) if not is_system_directory(part))
    return any(part.startswith(programs) or matches_program_name(part, names - {"root"}) for part in parts)


def _is_configured(inquiry: Inquiry, status: PathStatus, account: str | None) -> bool:
    """Say whether a path is the resource's own program, or among its data."""
    for name, value in {**defaults_of(inquiry.data, inquiry.trouble), **inquiry.parameters}.items():
        if PROGRAM_PARAMETER.fullmatch(name) and value == status.path and status.kind == "file":
            return need_tests_on(inquiry.data, inquiry.node).package_of(value) is None
        top = inquiry.status(value) if "data" in name.lower() and value.startswith("/") else None
        if top and is_below(status.path, top.path) and not _is_shared(inquiry, top, account):
            return top.owner == account or has_only_files_of_owner(inquiry, top)
    return False


def _paths_of_others(inquiry: Inquiry) -> Iterator[str]:
    """Yield the paths that other resources use.  One that only mounts or links a path has no use for it."""
    for other in configured_resources(inquiry.data):
        if other.id != inquiry.resource and agent_type(other.agent) not in ("Filesystem", "symlink"):
            yield from (value for value in other.parameters.values() if value.startswith("/"))
            yield from (need.path for need in needs_of(inquiry.data, inquiry.node, other.id).paths(*PATH_KINDS))
