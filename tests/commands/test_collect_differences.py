"""What differs between the nodes of a bundle is in one file, which no report takes for a document."""

from datetime import UTC, datetime

from ha_report.commands.collect_differences_and_description import write_differences
from ha_report.files.bundle_format import Manifest, NodeRecord
from ha_report.reading.read_sources import read_cluster_data

NOW = datetime(2026, 11, 23, tzinfo=UTC)
COROSYNC = "totem {{\n\tversion: 2\n\ttoken: {token}\n}}\nnodelist {{\n\tnode {{\n\t\tname: node01\n\t}}\n}}\n"
CIB = '<cib epoch="{epoch}"><configuration><crm_config/></configuration><status/></cib>'


def bundle_of(folder, **nodes):
    for node, files in nodes.items():
        (folder / node).mkdir()
        for name, text in files.items():
            (folder / node / name).write_text(text)
    return Manifest("1", None, NOW, NOW, NOW, {}, [NodeRecord(node) for node in nodes])


def test_a_setting_that_differs_is_shown_and_what_changes_all_the_time_is_not(tmp_path):
    manifest = bundle_of(
        tmp_path,
        node01={"corosync.conf": COROSYNC.format(token=1000), "cib.xml": CIB.format(epoch=1)},
        node02={"corosync.conf": COROSYNC.format(token=3000), "cib.xml": CIB.format(epoch=2)},
        node03={"corosync.conf": COROSYNC.format(token=1000)},
    )
    write_differences(tmp_path, manifest)
    write_differences(tmp_path, manifest)  # as --retry does
    text = (tmp_path / "differences.txt").read_text()
    assert "corosync.conf: node02 differs from node01" in text
    assert "node03 differs" not in text
    assert "    -\ttoken: 1000\n    +\ttoken: 3000\n" in text
    assert "cib.xml: the same on node01, node02" in text
    with read_cluster_data([str(tmp_path)], None, lambda _: None) as (data, _):
        [entry] = [entry for entry in data.inputs if entry.path == "differences.txt"]
    assert entry.format is None


def test_a_single_node_has_no_differences(tmp_path):
    write_differences(tmp_path, bundle_of(tmp_path, node01={"corosync.conf": COROSYNC.format(token=1000)}))
    assert not (tmp_path / "differences.txt").exists()
