"""The page's table of where each resource may run: which rows are folded, and the link target of each row."""

from ha_report.cluster.model.core import base_name
from ha_report.results.finding import Finding
from ha_report.results.placement_answers import ClusterAnswers, NodeAnswer, ResourceAnswers

MAX_UNFOLDED_RESOURCES = 15  # a table as short as this needs no folding


class PlacementTable:
    """The rows of the table."""

    def __init__(self, answers: ClusterAnswers) -> None:
        """Split the rows into shown and folded; a long table shows only the resources that are kept from running."""
        rows = answers.resources
        fits = len(rows) <= MAX_UNFOLDED_RESOURCES and not answers.left_out
        self.shown = tuple(row for row in rows if fits or row.held_back)
        self.folded = tuple(row for row in rows if not (fits or row.held_back))
        # Rows differ in their nodes: a bundle's guest node appears only for the bundled resource.
        self.nodes = tuple(dict.fromkeys(answer.node for row in rows for answer in row.nodes))
        self._ids = {row.resource: f"why-{number}" for number, row in enumerate(rows, 1)}
        self._row_ids_of_stopped: dict[str, str] = {}  # also by the name of the group, clone or bundle
        for row in (row for row in rows if row.runs_nowhere):
            for name in filter(None, (row.resource, row.parent)):
                self._row_ids_of_stopped.setdefault(base_name(name), self._ids[row.resource])

    def cells(self, row: ResourceAnswers) -> list[NodeAnswer | None]:
        """Return the answer for each of `nodes`; None where a node does not concern the resource."""
        by_node = {answer.node: answer for answer in row.nodes}
        return [by_node.get(node) for node in self.nodes]

    def row_id(self, row: ResourceAnswers) -> str:
        """Return the element id of a row."""
        return self._ids[row.resource]

    def row_of_stopped(self, subject: Finding | str) -> str | None:
        """Return the id of the row of a resource that runs nowhere, given by its name or by a finding on it."""
        name = subject if isinstance(subject, str) else subject.resource
        return self._row_ids_of_stopped.get(base_name(name)) if name else None
