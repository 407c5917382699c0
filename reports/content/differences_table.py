"""Arranges the differences between the nodes as a table, with a column for each node."""

from collections.abc import Sequence
from typing import NamedTuple

from ha_report.cluster.nodes.node_differences import KINDS, NodeDifference, NodeValue


class DifferenceRow(NamedTuple):
    """A package, file or setting that differs between the nodes."""

    label: str  # of its kind
    name: str
    values: tuple[NodeValue | None, ...]  # by column; None: the files of that node do not show it
    is_relevant: bool


class DifferencesTable(NamedTuple):
    """The column heads and rows of the table."""

    nodes: tuple[str, ...]
    rows: tuple[DifferenceRow, ...]


def differences_table(differences: Sequence[NodeDifference]) -> DifferencesTable:
    """Return the table, with its rows in the order of `differences`."""
    nodes = tuple(sorted({value.node for difference in differences for value in difference.values}))
    by_node = ({value.node: value for value in difference.values} for difference in differences)
    rows = (
        DifferenceRow(KINDS[difference.kind], difference.name, tuple(map(values.get, nodes)), difference.is_relevant)
        for difference, values in zip(differences, by_node, strict=True)
    )
    return DifferencesTable(nodes, tuple(rows))
