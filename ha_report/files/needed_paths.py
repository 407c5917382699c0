"""The rows of needs.txt that name a path: what the collector and the diagnosis must agree on."""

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
    """Return the directories on the way to a path, from the top, and the path itself."""
    return list(accumulate(f"/{name}" for name in path.split("/") if name))


def is_system_library(path: str) -> bool:
    """Say whether a path is a shared library of the distribution, which is not tested for each account."""
    return path.startswith(("/usr/lib", "/lib")) and ".so" in path
