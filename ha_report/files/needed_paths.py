"""Definitions for the path entries of needs.txt, shared by the collector and the diagnosis."""

import re
from itertools import accumulate

# The strongest evidence first.
PATH_KINDS = (
    "program",
    "required",
    "code",
    "module",
    "writes",
    "reads",
    "cwd",
    "names",
    "command",
    "usual",
    "config",
    "mentions",
)


def with_parents(path: str) -> list[str]:
    """Return the ancestors of a path, outermost first, followed by the path itself."""
    return list(accumulate(f"/{name}" for name in path.split("/") if name))


def is_system_library(path: str) -> bool:
    """Return whether a path is a shared library of the distribution, which is not tested for each account."""
    return path.startswith(("/usr/lib", "/lib")) and ".so" in path


def path_for_node(path: str, owner: str, node: str) -> str:
    """Return the form on `node` of a path that bears the host name of `owner`; any other path stays as it is."""
    owner, node = owner.partition(".")[0], node.partition(".")[0]
    if owner not in path or owner.isdecimal():
        return path
    return re.sub(rf"(?<![A-Za-z0-9]){re.escape(owner)}(?![A-Za-z0-9])", lambda _: node, path)
