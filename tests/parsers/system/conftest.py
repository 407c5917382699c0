"""Reads a node's files into a `ClusterData`."""

import pytest

from ha_report.cluster.nodes.node_system import system_of
from ha_report.reading.read_sources import read_cluster_data
from tests.parsers.system.node_files import CLUSTER


@pytest.fixture
def read(tmp_path):
    def read(files):
        for name, text in {"node01/journal.log": CLUSTER, **files}.items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        with read_cluster_data([str(tmp_path)], None, lambda _: None) as (data, problems):
            assert problems == []
            return data, system_of(data, "node01")

    return read
