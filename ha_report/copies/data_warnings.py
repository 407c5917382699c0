"""The warnings on data: writes may have been lost, or only one node has them."""

from collections.abc import Iterator
from enum import Enum
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.copies.directories import Erasure
from ha_report.copies.model import CopyState
from ha_report.copies.replicated import replicated_resources
from ha_report.copies.setbacks import Setback, SetbackKind, endangered_copies, remaining_holders, setbacks_of
from ha_report.copies.states import copies_at, copy_at, erased_primary, only_current_copy
from ha_report.history.final_resources import final_resources
from ha_report.wording.times import time_formatter


class DataRisk(Enum):
    """What a warning says."""

    LOST_WRITES = "lost writes"  # a primary went on from older data
    DIVERGED = "diverged"  # a copy has writes that the primary lacks; the files do not show since when
    ERASED = "erased"  # the copy of the last primary is gone, and no other is current
    ONLY_COPY = "only copy"  # nothing is promoted, and one node has the current data


class DataWarning(NamedTuple):
    """A warning on the data of a replicated resource."""

    kind: DataRisk
    resource: str
    nodes: tuple[str, ...]  # that have the data in question at the end of the files
    time_us: int | None  # of the promotion or the erasure; None for a state
    text: Phrase  # whole sentences
    sources: tuple[Source, ...]

    @property
    def lasts(self) -> bool:
        """Whether it bears on what people do next.  Otherwise it belongs only to the incident of its time."""
        return self.kind is not DataRisk.LOST_WRITES or bool(self.nodes)


@per_cluster
def data_warnings(data: ClusterData) -> list[DataWarning]:
    """Return the warnings on each resource: its setbacks in order of time, and then its state."""
    return [*_warnings_on(data, resource) for resource in replicated_resources(data)]


def _warnings_on(data: ClusterData, resource: str) -> Iterator[DataWarning]:
    warnings = [setback_warning(data, setback) for setback in setbacks_of(data, resource)]
    yield from warnings
    named = {*warning.nodes for warning in warnings}
    for name, node in endangered_copies(data):
        if name == resource and node not in named:
            text = Phrase("{resource} on {node} may have changes that the primary lacks.", resource=name, node=node)
            yield DataWarning(DataRisk.DIVERGED, name, (node,), None, text, copy_at(data, name, node).sources)
    if erased := erased_primary(data, resource):
        yield _erasure_warning(data, resource, *erased)
    elif not final_resources(data).promoted_nodes(resource) and (only := only_current_copy(data, resource)):
        text = Phrase("Only {node} has the current data of {resource}.", node=only, resource=resource)
        behind = (copy for copy in copies_at(data, resource) if copy.state is not CopyState.PRIMARY)
        sources = tuple(source for copy in behind for source in copy.sources[:1])
        yield DataWarning(DataRisk.ONLY_COPY, resource, (only,), None, text, sources)


def setback_warning(data: ClusterData, setback: Setback) -> DataWarning:
    """Return the warning that a setback may have cost writes."""
    holders = tuple(remaining_holders(data, setback))
    sentences = [Phrase("{event}, so changes may be lost.", event=setback_clause(data, setback))]
    if setback.since_us:
        sentences.append(Phrase("Its data was from {time}.", time=time_formatter(data)(setback.since_us)))
    if holders:
        sentences.append(Phrase("Only {nodes} may still have the later changes.", nodes=listed(holders)))
    text = Phrase.joined(sentences)
    return DataWarning(DataRisk.LOST_WRITES, setback.resource, holders, setback.time_us, text, setback.sources)


def setback_clause(data: ClusterData, setback: Setback) -> Phrase:
    """Return what happened, without a full stop."""
    words = {"resource": setback.resource, "node": setback.node, "time": time_formatter(data)(setback.time_us)}
    if setback.kind is SetbackKind.SNAPSHOT:
        return Phrase("{resource} on {node} was promoted at {time} after a restart without a final snapshot", **words)
    if setback.kind is SetbackKind.BOOTSTRAP:
        return Phrase("{resource} was bootstrapped at {time} from {node}, which was behind another node", **words)
    return Phrase("{resource} on {node} was promoted at {time} although it was out of sync", **words)


def _erasure_warning(data: ClusterData, resource: str, node: str, erasure: Erasure) -> DataWarning:
    words, command = {"resource": resource, "node": node, "path": erasure.path}, erasure.command
    if erasure.is_missing:
        state = Phrase("The current data of {resource} was only on {node}, where {path} is now missing.", **words)
    else:
        state = Phrase("The current data of {resource} was only on {node}, and may have been overwritten.", **words)
    if command is None:
        return DataWarning(DataRisk.ERASED, resource, (), None, state, erasure.sources)
    done = Phrase("{change} there at {time}.", change=command.what, time=time_formatter(data)(command.time_us))
    sources = tuple(dict.fromkeys((*erasure.sources, *command.sources)))
    return DataWarning(DataRisk.ERASED, resource, (), command.time_us, Phrase.joined([state, done]), sources)
