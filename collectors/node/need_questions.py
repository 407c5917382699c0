"""Builds the need_tests.sh calls that test the services' recorded needs: paths, libraries, accounts and hosts.

Every node tests all needs, so a need counts as unmet only if the node that runs the service passes the same test.  The
values come from other nodes, so only those with safe characters are put into the program.
"""

import posixpath
import shlex
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from ha_report.common.safe_regex import lazy_compile
from ha_report.files.needed_paths import PATH_KINDS, is_system_library, path_for_node, with_parents

_ROW = lazy_compile(
    r"(?m)^([a-z]+)\t([^\t\n]+)\t(/[A-Za-z0-9._@+~/-]{1,300}|[A-Za-z0-9_][A-Za-z0-9._@-]{0,200})(?![^ :\n])"
)
_VERSIONED_LIBRARY = lazy_compile(r"\d\.\d+\.(?:so|jar)$")
_MAX_BYTES = 4 << 20  # read from one node's needs.txt
_MAX_PATHS, _MAX_NAMES = 5000, 60

RecordedNeeds = dict[str, dict[str, set[str]]]  # the first word of each row, by resource and kind


def recorded_needs(blocks: Iterable[bytes]) -> RecordedNeeds:
    """Return the rows of a node's needs.txt."""
    text = b""
    for block in blocks:
        text += block
        if len(text) > _MAX_BYTES:
            break
    needs: RecordedNeeds = defaultdict(lambda: defaultdict(set))
    for kind, resource, word in _ROW.findall(text.decode(errors="replace")):
        if resource != "-":
            needs[resource][kind].add(word)
    return needs


def calls_for(node: str, needs: Mapping[str, RecordedNeeds]) -> list[str]:
    """Return the commands with which a node tests the needs of all nodes."""
    services = [*recorded.values() for recorded in needs.values()]
    paths, library_paths = _needed_paths(services), _needed_values(services, "code")
    hosts = [host for host in _needed_values(services, "host", "binds") if host[0].isalpha()]
    arguments = {
        "test_paths": sorted({*paths, *_own_paths(node, needs)}),
        "test_libraries": [posixpath.basename(path) for path in library_paths[:_MAX_PATHS]],
        "test_releases": [path for path in paths if _VERSIONED_LIBRARY.search(path)],
        "test_boot": [path for path in paths if path.startswith("/run/")],
        "test_hosts": hosts[:_MAX_NAMES],
    }
    calls = [shlex.join([function, *words]) for function, words in arguments.items() if words]
    return [*calls, *_account_calls(node, needs)]


def _own_paths(node: str, needs: Mapping[str, RecordedNeeds]) -> list[str]:
    """Return this node's form of the paths that other nodes use under their own names."""
    paths = []
    for owner, recorded in needs.items():
        used = _needed_paths(recorded.values())
        paths += sorted({path_for_node(path, owner, node) for path in used}.difference(used))
    return paths[:_MAX_PATHS]


def _account_calls(node: str, needs: Mapping[str, RecordedNeeds]) -> Iterator[str]:
    resources: dict[str, set[str]] = defaultdict(set)
    for recorded in needs.values():
        for resource, service in recorded.items():
            for account in _needed_values([service], "user", "account"):
                resources[account].add(resource)
    resources.pop("root", None)
    for account, names in sorted(resources.items())[:_MAX_NAMES]:
        groups = _needed_values([needs[node].get(name, {}) for name in names], "group")
        paths = _needed_paths([recorded.get(name, {}) for recorded in needs.values() for name in names])
        tested = (path for path in paths if not is_system_library(path))
        yield shlex.join(["test_account", account, " ".join(groups), *tested])


def _needed_values(services: Iterable[Mapping[str, set[str]]], *kinds: str) -> list[str]:
    return sorted({word for service in services for kind in kinds for word in service.get(kind, ())})


def _needed_paths(services: Iterable[Mapping[str, set[str]]]) -> list[str]:
    absolute_paths = (word for word in _needed_values(services, *PATH_KINDS) if word.startswith("/"))
    return sorted({*with_parents(path) for path in absolute_paths})[:_MAX_PATHS]
