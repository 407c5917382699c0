"""The steps that gather more evidence fit what the cluster has already."""

import pytest

from ha_report.diagnosis.advice import for_this_cluster, system
from ha_report.diagnosis.advice.logs_and_checks import recorder_steps
from ha_report.results.step import Step
from tests.diagnosis.advice.small_clusters import cluster_of, texts
from tests.support.excerpts import result, status

RECORD = (
    "# ha-report: recorder\nformat 1\n2026-03-02T10:01:48.000Z operation id=5 resource=vip action=monitor age=8 ;\n"
)


@pytest.mark.parametrize(
    ("version", "record", "is_advised"),
    [("2.0.1", None, True), ("2.0.1", RECORD, False), ("1.1.12", None, False)],
    ids=["off", "on", "too old"],
)
def test_the_recorder_is_advised_only_if_it_is_off_and_can_run(version, record, is_advised):
    with cluster_of({"status": status().replace("2.0.1", version), "red/recorder.txt": record}) as data:
        assert bool(list(recorder_steps(data))) is is_advised


def test_a_search_in_both_files_of_syslog_reads_each_once():
    with cluster_of({"syslog": result(0, "start", 1)}) as data:
        [command] = texts(for_this_cluster(data, [Step.run("Look:", system.DENIED_ACCESS)]))
    assert [command.split().count(path) for path in ("/var/log/syslog", "/var/log/messages")] == [1, 1]
