"""The steps that gather more evidence fit what the cluster has already."""

from ha_report.diagnosis.advice import for_this_cluster, system
from ha_report.results.step import Step
from tests.diagnosis.advice.small_clusters import cluster_of, texts
from tests.support.excerpts import result


def test_a_search_in_both_files_of_syslog_reads_each_once():
    with cluster_of({"syslog": result(0, "start", 1)}) as data:
        [command] = texts(for_this_cluster(data, [Step.run("Look:", system.DENIED_ACCESS)]))
    assert [command.split().count(path) for path in ("/var/log/syslog", "/var/log/messages")] == [1, 1]
