"""A row of the table of the configuration, which `diff` needs without the rest of a report."""

from typing import NamedTuple

from ha_report.cluster.model.core import Source

PARENT_KINDS = ("group", "clone", "master", "bundle")  # of the rows of the configuration that list members


class ConfigurationRow(NamedTuple):
    """One value in the configuration."""

    kind: str  # "property", "default", "parameter", "meta", "operation", "location", "colocation", "order", "ticket"
    subject: str | None  # the resource it is for; None: the cluster as a whole
    name: str
    value: str
    source: Source
