"""Recognises the commands that are plainly about something other than a failed service."""

import posixpath
from collections.abc import Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import outermost_resource
from ha_report.cluster.config.lookups import agent_of, agent_type, resource_of
from ha_report.cluster.model.changes import COMMAND, CONFIGURATION_KINDS, FILE, Change
from ha_report.cluster.model.core import base_name
from ha_report.cluster.nodes.service_needs import needs_of
from ha_report.cluster.nodes.unit_setup import unit_name
from ha_report.cluster.time_tolerances import ONE_TRANSITION, ROUNDING, SLOW_COMMAND
from ha_report.common.safe_regex import lazy_compile
from ha_report.evidence.troubles.model import Trouble, TroubleKind
from ha_report.evidence.used_things import AGENT_WITHOUT_PROGRAM, UsedThings
from ha_report.files.needed_paths import with_parents
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.nodes.boots import boots_by_node

_FILE_TOOLS = frozenset("mkdir rmdir rm mv ln touch chmod chown chgrp sed vi vim nano".split())  # none fills a disk
_CLUSTER_TOOLS = frozenset({"pcs", "crm", "crm_resource"})
_CLEAN_UPS = frozenset({"cleanup", "--cleanup", "-C", "refresh", "--refresh"})
_CLUSTER_UNITS = frozenset({"corosync", "pacemaker"})
_NAME = lazy_compile(r"[\w-]+")
_SHARED_DIRECTORY = lazy_compile(r"/(?:etc|usr|s?bin|lib\w*|dev|run|var/run|proc|sys|tmp)(?:/|$)")


def is_unrelated_command(data: ClusterData, change: Change, trouble: Trouble, used: UsedThings) -> bool:
    """Say whether `change`, a command or an edit, leaves alone the service of `trouble` and all that is `used` by that."""
    if not trouble.resource:
        return False
    if change.kind == FILE:
        return _is_foreign(data, change.subject, trouble, used)
    if change.kind != COMMAND or not change.command_text:
        return False
    path, *arguments = change.command_text.split()
    program = posixpath.basename(path)
    operands = [word for word in arguments if not word.startswith("-")]
    if program == "systemctl" and len(operands) > 1:
        return _is_unrelated_systemctl(data, change, arguments, trouble, used)
    if program in _CLUSTER_TOOLS:
        families = {_family_of(data, word) for word in operands} - {None} or _families_edited_by(data, change)
        if not families or trouble.resource in operands or _family_of(data, trouble.resource) in families:
            return False
        has_settled = (trouble.time_us or 0) - change.time_us > ONE_TRANSITION  # the cluster acts on an edit at once
        return has_settled or not _CLEAN_UPS.isdisjoint(arguments)
    if program in _FILE_TOOLS:
        paths = [word for word in operands if word.startswith("/")]
        return bool(paths) and all(_is_foreign(data, posixpath.normpath(path), trouble, used) for path in paths)
    return False


def _is_unrelated_systemctl(
    data: ClusterData, change: Change, arguments: Sequence[str], trouble: Trouble, used: UsedThings
) -> bool:
    verb, *units = (word for word in arguments if not word.startswith("-"))
    if verb in ("enable", "disable") and "--now" not in arguments:  # it takes effect with the next boot
        return not used.is_named_in(" ".join(units))
    if verb == "start" and _CLUSTER_UNITS.issuperset(unit.removesuffix(".service") for unit in units):
        return trouble.kind is TroubleKind.OPERATION  # a node's return has a row of its own where it matters
    if verb in ("start", "stop", "restart") and _has_booted_since(data, change, trouble):  # which has undone it
        return not used.is_named_in(" ".join(units))
    return all(_is_unit_of_other_service(data, unit, trouble.resource) for unit in units)


def _family_of(data: ClusterData, name: str) -> str | None:
    """Return the outermost resource that a configuration or a status has for `name`; None if `name` is no resource."""
    if resource_of(data, name):
        return outermost_resource(data, name)
    return next((row.parent or name for row in data.resources if name in (base_name(row.id), row.parent)), None)


def _has_booted_since(data: ClusterData, change: Change, trouble: Trouble) -> bool:
    """Say whether the node of `change` booted between that and `trouble`."""
    boots = boots_by_node(data).get(change.node or "", ())
    return any(change.time_us < boot.time_us < (trouble.time_us or 0) for boot in boots)


def _families_edited_by(data: ClusterData, command: Change) -> set[str | None]:
    """Return the families in the edits that `command` made, as from a file; none if an edit names no resource."""
    edits = [
        edit
        for edit in changes_of(data)
        if edit.kind in CONFIGURATION_KINDS and -ROUNDING <= edit.time_us - command.time_us <= SLOW_COMMAND
    ]
    if not all(edit.resources for edit in edits):
        return set()
    return {_family_of(data, name) for edit in edits for name in edit.resources} - {None}


def _is_unit_of_other_service(data: ClusterData, unit: str, resource: str) -> bool:
    """Say whether the cluster runs `unit` outside the group or clone of `resource`, and so reports its failure apart."""
    names = (unit, f"{unit}.service")
    families = {_family_of(data, base_name(row.id)) for row in data.resources if unit_name(row.agent) in names}
    return bool(families) and _family_of(data, resource) not in families


def _are_files_known(data: ClusterData, trouble: Trouble) -> bool:
    """Say whether the parameters of the resource of `trouble`, or its node's look at them, show which files it uses."""
    if resource_of(data, trouble.resource) is None:
        return False
    if AGENT_WITHOUT_PROGRAM.match(agent_type(agent_of(data, trouble.resource)) or ""):
        return True
    return bool(trouble.node and needs_of(data, trouble.node, trouble.resource).digests)


def _is_foreign(data: ClusterData, path: str, trouble: Trouble, used: UsedThings) -> bool:
    """Say whether `path` is not among the files `used` by the service of `trouble`, nor one that any program may need."""
    is_above_own, is_below_own = path in used.with_folders, not used.paths.isdisjoint(with_parents(path))
    if "*" in path or is_above_own or is_below_own or not _are_files_known(data, trouble):
        return False
    if families := {_family_of(data, name) for name in _NAME.findall(path)} - {None}:
        return _family_of(data, trouble.resource) not in families
    return not (used.is_named_in(path) or _SHARED_DIRECTORY.match(path))
