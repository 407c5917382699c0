"""Reads the sentences in which the cluster's tools say where one resource runs.

    resource web is running on: node01 Master               crm_resource --locate, crm resource status
    resource web is NOT running
    resource 'web' is running on node 'node01'              pcs resource move, pcs with --wait
    resource 'db' is promoted on node 'node01'; unpromoted on nodes 'node02', 'node03'

Sources: the strings of crm_resource; pcs/common/reports/messages.py and pcs/utils.py of pcs.
"""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.core import ResourceState, Snapshot
from ha_report.common.safe_regex import lazy_compile
from parsers.status.pasted_lines import StatusLine

_SUBJECT = lazy_compile(r"[Rr]esource '?(?P<name>[\w.:-]+)'? is (?P<rest>.{1,500})")
_NOWHERE = ("NOT running", "not running on any node")
_LOCATED = lazy_compile(r"running on: (?P<node>[\w.-]+)(?: (?P<role>Master|Promoted))?")
_BY_PCS = lazy_compile(r"(?P<role>running|promoted|unpromoted|master|slave) on nodes? (?P<nodes>[\w.', -]+?)\.?")


def locations_in(lines: Sequence[StatusLine], file: str, text_format: str) -> list[Snapshot]:
    """Return a snapshot of one resource for each such sentence in `lines`; `text_format` names the format of `file`.

    Consecutive lines about one resource, as printed for the instances of a clone, make one snapshot.
    """
    locations: list[Snapshot] = []
    last_number = -1
    for line in lines:
        states = list(_states_in(line.bare))
        if not states:
            continue
        if line.number == last_number + 1 and locations[-1].resources[0].id == states[0].id:
            locations[-1].resources += states
        else:
            locations.append(
                Snapshot(
                    file, text_format, resources=states, line=line.number, own_lines=range(line.number, line.number + 1)
                )
            )
        last_number = line.number
    return locations


def _states_in(text: str) -> Iterator[ResourceState]:
    sentence = _SUBJECT.fullmatch(text)
    if sentence is None:
        return
    name, rest = sentence["name"], sentence["rest"]
    if rest.removesuffix(".") in _NOWHERE:
        yield ResourceState(name, role="Stopped")
    elif located := _LOCATED.fullmatch(rest):
        yield ResourceState(name, role=located["role"] or "Started", node=located["node"])
    for clause in rest.split("; "):
        if by_pcs := _BY_PCS.fullmatch(clause):
            role = by_pcs["role"].replace("running", "started").capitalize()
            yield from (ResourceState(name, role=role, node=node.strip("' ")) for node in by_pcs["nodes"].split(","))
