"""The names that `ha_report.cluster.cluster_data` had up to release 0.4."""

from ha_report.cluster.cluster_data import (
    ALL_TIMES,
    FileFacts,
    LineCounter,
    Readings,
    SecretSource,
    Window,
    per_window,
    with_original_lines,
)
from ha_report.cluster.cluster_data import ClusterData as Incident
from ha_report.cluster.cluster_data import per_cluster as per_incident

__all__ = [
    "ALL_TIMES",
    "FileFacts",
    "Incident",
    "LineCounter",
    "Readings",
    "SecretSource",
    "Window",
    "per_incident",
    "per_window",
    "with_original_lines",
]
