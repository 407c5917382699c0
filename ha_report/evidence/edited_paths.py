"""The files that a person edited, by a change to a file or a command in sudo's log."""

import posixpath
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import COMMAND, EDITORS, FILE, Change
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later
from ha_report.files.sudo_arguments import LEFT_OUT

_EDITS_IN_PLACE = lazy_compile(r"sed (?:.* )?(?:-[a-zA-Z]*i|--in-place)|tee ")
_COPY_TOOLS = ("cp", "mv", "install")


def edited_paths(data: ClusterData, change: Change) -> Iterator[str]:
    """Yield the paths of the files that a known person edited in `change`."""
    paths = change.written_paths
    if (change.kind, change.effect) == (FILE, "modified") and change.user:
        yield change.subject
    elif change.kind == COMMAND and change.subject in _COPY_TOOLS:
        yield from (path for path in paths[-1:] if "." in posixpath.basename(path))
    elif change.kind == COMMAND and (change.subject in EDITORS or _EDITS_IN_PLACE.match(change.command_text)):
        yield from paths
    elif change.kind == COMMAND and change.command_text.startswith(f"sed {LEFT_OUT} "):  # the bundle lacks its options
        for path in paths:
            status = status_of(data, str(change.node), path)
            if status and is_later(status.modified_us, change.time_us):
                yield path
