"""Finds the paths that some nodes have examined and others have not.

A path may be known to just one node, from its log or a directory listing.  Its status is most useful when compared with
the other nodes.
"""

import re
from collections.abc import Iterable, Mapping

from ha_report.common.safe_regex import lazy_compile

_LINE = lazy_compile(rb"\t(/[^\x00-\x1f\x7f]{1,300})$", re.MULTILINE)
_LOG_HEADING = lazy_compile(rb"^==> (/var/log/[A-Za-z0-9._@+~/-]{1,300})$", re.MULTILINE)
_MAX_BYTES = 2 << 20  # read from one file
_MAX_PATHS = 400  # per follow-up request


def paths_in(blocks: Iterable[bytes]) -> list[str]:
    """Return the paths of a node's paths.txt."""
    return [path.decode(errors="surrogateescape") for path in _LINE.findall(_head(blocks)) if b"******" not in path]


def logs_in(blocks: Iterable[bytes]) -> list[str]:
    """Return the paths of the logs below /var/log in a node's service_logs.txt or more_service_logs.txt."""
    return [path.decode() for path in _LOG_HEADING.findall(_head(blocks))]


def _head(blocks: Iterable[bytes]) -> bytes:
    text = b""
    for block in blocks:
        text += block
        if len(text) > _MAX_BYTES:
            break
    return text


def unexamined_paths(paths_by_node: Mapping[str, list[str]]) -> dict[str, list[str]]:
    """Return the paths that each node has yet to look at, for the nodes that have any."""
    all_paths = dict.fromkeys(path for paths in paths_by_node.values() for path in paths)
    examined = {node: set(paths) for node, paths in paths_by_node.items()}
    unexamined = {
        node: [path for path in all_paths if path not in examined[node]][:_MAX_PATHS] for node in paths_by_node
    }
    return {node: paths for node, paths in unexamined.items() if paths}
