"""Finds the paths that some nodes have looked at and others have not.

Only the log of the node that failed names the file in question, and only a node that has a file finds it in a folder.
Either is worth most beside the same path on the other nodes.
"""

import re
from collections.abc import Iterable, Mapping

from ha_report.files.safe_regex import when_used

_LINE = when_used(rb"\t(/[^\x00-\x1f\x7f]{1,300})$", re.MULTILINE)
_MOST_BYTES = 1 << 20  # that are read of one node's list
_MOST_PATHS = 400  # that a node is asked for


def paths_in(blocks: Iterable[bytes]) -> list[str]:
    """Return the paths of a node's paths.txt."""
    text = b""
    for block in blocks:
        text += block
        if len(text) > _MOST_BYTES:
            break
    return [path.decode(errors="surrogateescape") for path in _LINE.findall(text) if b"******" not in path]


def lacking(known: Mapping[str, list[str]]) -> dict[str, list[str]]:
    """Return the paths that each node has yet to look at, for the nodes that have any."""
    every = dict.fromkeys(path for paths in known.values() for path in paths)
    own = {node: set(paths) for node, paths in known.items()}
    others = {node: [path for path in every if path not in own[node]][:_MOST_PATHS] for node in known}
    return {node: paths for node, paths in others.items() if paths}
