"""Definitions for the path entries of needs.txt, shared by the collector and the diagnosis."""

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
