"""The values that agents gave their attributes over time, from logs, statuses and CIBs."""

from bisect import bisect_right
from collections.abc import Iterator, Mapping, Sequence
from operator import attrgetter
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import properties_of, property_source
from ha_report.cluster.event_lookups import END_OF_TIME, events_of, time_or_end
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.cib_diffs import DELETE, patches_of

_NAME_IN_ID = lazy_compile(r"hana_\w{3}_(?:site|glob)_.+")  # crm_attribute ends the id of a new pair with its name
_NODE_PAIR_ID = lazy_compile(r"nodes-(\d+)-(.+)")
_OLD_VALUE = lazy_compile(r": (\S+?) ?->")
_UNSET = ("(unset)", "(null)", "")
_Key = tuple[str | None, str]  # the node, or None for a property of the cluster, and the name


class AttributeValue(NamedTuple):
    """A value, from the first time at which the files show it."""

    time_us: int
    text: str
    source: Source | None = None
    is_change: bool = False  # it was set at that time, and not only seen


def value_at(values: Sequence[AttributeValue], time_us: int) -> AttributeValue | None:
    """Return the value of an attribute at a time; None if it had none, or if that is not known."""
    index = bisect_right(values, time_us, key=attrgetter("time_us"))
    return values[index - 1] if index and values[index - 1].text not in _UNSET else None


@per_cluster
def attribute_history(data: ClusterData, prefix: str) -> dict[_Key, list[AttributeValue]]:
    """Return the successive values of each attribute whose name begins with `prefix`."""
    history: dict[_Key, list[AttributeValue]] = {}
    readings = (*_logged_values(data, prefix), *_patched_values(data, prefix), *_saved_values(data, prefix))
    for key, value in sorted(readings, key=lambda reading: reading[1].time_us):
        values = history.setdefault(key, [])
        if not values or values[-1].text != value.text:
            values.append(value)
        elif value.source and values[-1].source is None:  # a status has whole seconds, so it can precede the change
            values[-1] = values[-1]._replace(source=value.source, is_change=value.is_change)
    return history


def _logged_values(data: ClusterData, prefix: str) -> Iterator[tuple[_Key, AttributeValue]]:
    seen = set()
    log_begins = {entry.path: entry.first_time_us for entry in data.inputs}
    for event in events_of(data, "attribute-changed", "data-status-changed"):
        if not (event.reason and event.value and event.reason.startswith(prefix)):
            continue
        key, source, old = (event.node, event.reason), Source(event.file, event.line), _OLD_VALUE.search(event.text)
        if old and key not in seen and (begin_us := log_begins.get(event.file)):
            yield key, AttributeValue(begin_us, old[1], source)
        seen.add(key)
        yield key, AttributeValue(time_or_end(event), event.value, source, is_change=bool(old and old[1] not in _UNSET))


def _patched_values(data: ClusterData, prefix: str) -> Iterator[tuple[_Key, AttributeValue]]:
    """Yield the logged changes of properties and of permanent node attributes."""
    nodes = {node_id: node for snapshot in data.snapshots for node, node_id in snapshot.node_ids.items()}
    for patch in patches_of(data):
        for edit in patch.edits:
            own_id = edit.path[-1][1] if edit.path else None
            for pair in edit.element.iter():  # the element of a changed or deleted pair has no tag
                key = _key_of(str(pair.get("id") or own_id), pair.get("name"), nodes)
                if key and key[1].startswith(prefix):
                    text = "" if edit.action == DELETE else pair.get("value", "")
                    yield key, AttributeValue(patch.time_us, text, edit.source, is_change=True)


def _key_of(pair_id: str, name: str | None, nodes: Mapping[str, str]) -> _Key | None:
    if of_site := _NAME_IN_ID.search(name or pair_id):
        return None, of_site[0]
    of_node = _NODE_PAIR_ID.fullmatch(pair_id)
    return (nodes[of_node[1]], of_node[2]) if of_node and of_node[1] in nodes else None


def _saved_values(data: ClusterData, prefix: str) -> Iterator[tuple[_Key, AttributeValue]]:
    """Yield the values in statuses and CIBs.  Those without a time count only for the end of the files."""
    for name, text in properties_of(data).items():
        if name.startswith(prefix):
            yield (None, name), AttributeValue(END_OF_TIME, text, property_source(data, name))
    for snapshot in data.snapshots:
        if snapshot.time_us is None and snapshot.attributes is not data.attributes:
            continue
        for node, values in (*snapshot.attributes.items(), (None, snapshot.properties)):
            for name, text in values.items():
                if name.startswith(prefix):
                    yield (node, name), AttributeValue(snapshot.time_us or END_OF_TIME, text.strip())
