"""The portable tarball, unpacked on the nodes of a running cluster."""

import json

import pytest

pytestmark = [pytest.mark.installers, pytest.mark.cluster]
NODES = ("node01", "node02")
FOLDER = "/opt/portable"
PROGRAM = f"{FOLDER}/ha-report/ha-report"


@pytest.fixture
def unpacked(downloads, pair):
    [tarball] = downloads.glob("*.tar.xz")
    for node in NODES:
        pair("exec", node, "sh", "-c", f"mkdir -p {FOLDER} && tar -xJf - -C {FOLDER}", data=tarball.read_bytes())
    yield pair
    for node in NODES:
        pair("exec", node, "rm", "-r", FOLDER)


def test_it_collects_from_all_nodes_and_sets_up_automatic_collection(unpacked):
    unpacked("exec", "node01", PROGRAM, "collect", "-f", "5M", "--ssh-timeout", 120, f"{FOLDER}/bundle")
    report = json.loads(unpacked("exec", "node01", "cat", f"{FOLDER}/bundle/report.json"))
    assert {node["name"] for node in report["nodes"]} == set(NODES)
    for node in NODES:
        assert "<cib" in unpacked("exec", "node01", "cat", f"{FOLDER}/bundle/{node}/cib.xml")

    try:
        unpacked("exec", "node01", PROGRAM, "watch", "on")  # which calls the program as the alert agent will
        assert PROGRAM in unpacked("exec", "node02", "cat", "/var/lib/ha-report/gather")
        unpacked("exec", "node01", "timeout", "--preserve-status", 20, PROGRAM, "watch", "record")
        assert "Z sample " in unpacked("exec", "node01", "cat", "/var/lib/ha-report/records/0000000001.txt")
    finally:
        unpacked("exec", "node01", PROGRAM, "watch", "off", "--delete-saved")
