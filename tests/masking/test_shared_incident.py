"""`share` finds the chosen incident again in its copy, where the number may differ."""

import tarfile

import pytest

from ha_report.incidents.all_incidents import incidents_of
from ha_report.reporting.sharing.shortest_copy import incident_in_copy, subject_of
from tests.commands.sharing import run
from tests.support.all_cases import each_case
from tests.support.cluster_data import data_of
from tests.support.timed_logs import write
from tests.vendors.vendor_clusters import result

pytestmark = pytest.mark.bulk


@each_case(["field/busy/05-four-at-once-and-whole-period"])
def test_overlapping_incidents_are_told_apart(case):
    ongoing = [incident for incident in incidents_of(case.data) if incident.lasts]
    assert len(ongoing) > 1

    for incident in ongoing:
        subject = subject_of(case.data, incident)
        found = incident_in_copy(case.data, subject)
        expected = subject._replace(is_default=found is None)
        assert found is incident or subject_of(case.data, found) == expected


@pytest.mark.parametrize("number", ["1", "2"])
def test_incidents_of_one_instant_are_told_apart(tmp_path, number):
    log = []
    for resource, node in (("billing", "zurich"), ("wiki", "aarau")):
        steps = (0, "start", "ok"), (900, "monitor", "not running"), (902, "stop", "ok"), (904, "start", "ok")
        log += [result(second, task, resource, node, outcome=outcome) for second, task, outcome in steps]
    configuration = ["primitive billing ocf:acme:billing", "primitive wiki ocf:acme:wiki"]
    source = write(tmp_path / "in", {"messages": sorted(log), "cib.txt": configuration})
    with data_of(source, None) as data:
        incidents = incidents_of(data)
        assert incidents[0].begin == incidents[1].begin
        chosen = incidents[int(number) - 1].troubles[0]
    done = run("share", source, "--incident", number, "--keep", "billing", "--keep", "wiki", "-o", tmp_path)
    with tarfile.open(tmp_path / "bug-report.tar.gz") as archive:
        report = next(archive.extractfile(each).read() for each in archive if each.name.endswith("report.md"))
    headline = next(row for row in report.decode().splitlines() if "failed its monitor" in row)
    assert chosen.resource in headline, done.output
