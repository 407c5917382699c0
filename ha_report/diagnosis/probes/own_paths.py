"""The evidence that a repair may change the owner or mode of a path, or copy it from another node."""

import posixpath

from ha_report.cluster.model.node_system import Mount, PathStatus
from ha_report.cluster.nodes.access_results import need_tests_on
from ha_report.cluster.nodes.node_lookups import mount_of
from ha_report.cluster.nodes.node_paths import (
    has_fixed_content,
    is_below,
    is_program_path,
    is_system_directory,
    provider_of,
)
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.nodes.path_claims import (
    belongs_to_other_account,
    is_named_after,
    is_other_account,
    is_shared,
    paths_of_others,
)
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.diagnosis.probes.parameters import PROGRAM_PARAMETER, defaults_of
from ha_report.history.run_intervals import run_intervals_of
from ha_report.incidents.present_state import present_state

_MAX_COPIED_BYTES = 10 * 2**20  # no step copies a larger file from a peer
_KEY_SUFFIXES = ("key", "keytab", ".pem", ".crt", ".cer", ".p12", ".pfx", ".jks")


def is_services_alone(inquiry: Inquiry, status: PathStatus, account: str | None) -> bool:
    """Say whether the files show that a path is for this service, and no other account or resource has a claim to it."""
    if belongs_to_other_account(status, account) or is_shared(inquiry.data, inquiry.node, status.path, account):
        return False
    is_named = is_named_after(
        status.path, inquiry.trouble.agent, (inquiry.resource, inquiry.trouble.agent_type, account)
    )
    return (is_named or _is_configured(inquiry, status, account)) and not _is_used_by_others(inquiry, status.path)


def may_take_entries(inquiry: Inquiry, folder: str, owner: str, account: str) -> bool:
    """Say whether the entries that `owner` has in a service's folder may be given to the service's account."""
    if any(_owners_in(inquiry, peer, folder) == {account} for peer in inquiry.peers):
        return True
    return not (is_other_account(owner, account) or _is_used_by_others(inquiry, folder))


def may_restore_from(inquiry: Inquiry, status: PathStatus, peer: str, account: str | None) -> bool:
    """Say whether a path may be given the owner and mode that it has on a peer."""
    if is_shared(inquiry.data, inquiry.node, status.path, account):
        return False
    data, resource = inquiry.data, inquiry.resource
    hosts = {*present_state(data).location(resource).running, *(run.node for run in run_intervals_of(data, resource))}
    return peer in hosts or is_services_alone(inquiry, status, account)


def has_only_files_of_owner(inquiry: Inquiry, status: PathStatus) -> bool:
    """Say whether all in a service's data directory belongs to the directory's owner, as after a copy made by root."""
    return _owners_in(inquiry, inquiry.node, status.path) == {status.owner}


def mount_only_on(inquiry: Inquiry, peer: str, path: str) -> Mount | None:
    """Return the mount that holds a path on a peer, if this node lacks it and the cluster does not provide it.

    Nodes may be partitioned differently, so one on a directory such as /var does not count.
    """
    mount, own = mount_of(inquiry.data, peer, path), system_of(inquiry.data, inquiry.node).mounts
    if not (mount and own) or is_system_directory(mount.directory) or provider_of(inquiry.data, path, None):
        return None
    return None if any(each.directory == mount.directory for each in own) else mount


def may_copy_from(inquiry: Inquiry, status: PathStatus, peer: str) -> bool:
    """Say whether a peer's path is one small file of software or of the service's settings, which it does not write."""
    path, needs = status.path, needs_of(inquiry.data, peer, inquiry.resource)
    is_loaded = _is_loaded(inquiry, path, peer)
    is_installed = is_loaded or is_below(path, "/etc", "/usr") or is_program_path(path)
    if (
        status.size is None
    ):  # the collector records no size for a tiny file, only a checksum, or for one that it only tests
        is_small = is_loaded or bool(status.checksum)
    else:
        is_small = status.size <= _MAX_COPIED_BYTES
    is_written = status.content == "sqlite" or any(need.path == path for need in needs.paths("writes"))
    is_fixed = has_fixed_content(path) and not (is_written or may_be_nodes_own(inquiry, status, peer))
    return status.kind == "file" and is_small and is_installed and is_fixed


def may_be_nodes_own(inquiry: Inquiry, status: PathStatus, peer: str) -> bool:
    """Say whether a peer's file may identify that node: a key, or a file in /etc that is not the service's configuration."""
    path = status.path
    if status.kind != "file" or is_program_path(path):
        return False
    if status.content == "pem" or path.endswith(_KEY_SUFFIXES):
        return True
    settings = {**defaults_of(inquiry.data, inquiry.trouble), **inquiry.parameters}
    return is_below(path, "/etc") and not (path in settings.values() or _is_loaded(inquiry, path, peer))


def _is_loaded(inquiry: Inquiry, path: str, peer: str) -> bool:
    """Say whether a path is a program, library or configuration file of the service on a peer."""
    needs = needs_of(inquiry.data, peer, inquiry.resource).paths("program", "code", "config")
    library = need_tests_on(inquiry.data, peer).row("library", posixpath.basename(path))
    return library is not None or any(need.path == path for need in needs)


def _owners_in(inquiry: Inquiry, node: str, folder: str) -> set[str]:
    return {entry.owner for entry in system_of(inquiry.data, node).folder_entries if entry.folder == folder}


def _is_used_by_others(inquiry: Inquiry, path: str) -> bool:
    return any(is_below(used, path) for used in paths_of_others(inquiry.data, inquiry.node, inquiry.resource))


def _is_configured(inquiry: Inquiry, status: PathStatus, account: str | None) -> bool:
    """Say whether a path is the resource's own program, or among its data."""
    for name, value in {**defaults_of(inquiry.data, inquiry.trouble), **inquiry.parameters}.items():
        if PROGRAM_PARAMETER.fullmatch(name) and value == status.path and status.kind == "file":
            return need_tests_on(inquiry.data, inquiry.node).package_of(value) is None
        if "data" not in name.lower() or not value.startswith("/"):
            continue
        data_folder = inquiry.status(value)
        if not data_folder or not is_below(status.path, data_folder.path):
            continue
        if not is_shared(inquiry.data, inquiry.node, data_folder.path, account):
            return data_folder.owner == account or has_only_files_of_owner(inquiry, data_folder)
    return False
