"""Counts the lines of code that a report runs, which unlike seconds are the same on every machine."""

from dataclasses import replace

import pytest

from benchmarks import generate, growing
from ha_report.cluster.model.core import OperationRecord, Source
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.findings import equal_failures
from ha_report.history.operations.folded_failures import failures
from ha_report.history.operations.merge_records import failed_operations
from tests.history.operations.records import BASE, SYSLOG
from tests.scaling.line_counts import faster_than_linear, lines_run, work_on
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk

BAN_AND_SHUTDOWN = (
    "00:00+00:00 red pacemaker-controld[950]:  notice: Result of start operation for web on red: error",
    "00:01+00:00 red pacemaker-schedulerd[949]:  warning: Forcing web away from red after 1000000 failures (max=1000000)",
    "20:00+00:00 blue pacemakerd[900]:  notice: Shutting down Pacemaker",
    "20:02+00:00 red pacemaker-controld[950]:  notice: Node blue state is now lost",
    "40:00+00:00 red pacemaker-controld[950]:  notice: Node blue state is now member",
)


def work_of(kind, number, folder):
    growing.make(kind, number, folder)
    return work_on(folder)


def work_of_log(layout, megabytes, folder, **options):
    folder.mkdir()
    generate.generate(layout, megabytes << 20, folder / "log", piece=1 << 20, **options)
    return work_on(folder)


@pytest.mark.in_turns
@pytest.mark.parametrize("kind", ["failures", "incidents"])
@pytest.mark.long
def test_each_further_failure_takes_the_same_work(kind, tmp_path, monkeypatch):
    monkeypatch.setattr(
        equal_failures, "MAX_SHORT_SERIES", 2
    )  # so that both bundles have failures that are only compared
    work_of(kind, 8, tmp_path / "first")  # fills the caches of the process
    few, many = work_of(kind, 30, tmp_path / "few"), work_of(kind, 120, tmp_path / "many")
    assert faster_than_linear(few, many) == {}
    assert many.total() > few.total()


@pytest.mark.sweeps
def test_a_failure_in_a_busy_syslog_is_not_compared_with_all_lines_of_other_programs(tmp_path):
    def work(name, megabytes):
        return work_of_log("syslog", megabytes, tmp_path / name, cluster_lines=150 * megabytes, a_second=2)

    work("first", 1)
    assert faster_than_linear(work("few", 2), work("many", 8), least=20_000) == {}


@pytest.mark.sweeps
def test_lost_nodes_partitions_and_outages_are_not_compared_each_with_all(tmp_path, monkeypatch):
    monkeypatch.setattr(
        equal_failures, "MAX_SHORT_SERIES", 1000
    )  # else only the larger log has so many that they are compared

    def work(name, megabytes):
        return work_of_log("detail", megabytes, tmp_path / name, share=0.95, a_second=1)

    work("first", 1)
    assert faster_than_linear(work("few", 2), work("many", 8), least=20_000) == {}


def test_equal_failures_in_one_second_are_merged_without_comparing_each_with_all():
    def work(count):
        changes = [{"call": call, "source": Source("pacemaker.log", call)} for call in range(count)]
        records = [OperationRecord(**BASE | change) for change in (*changes, *[SYSLOG] * count)]
        with lines_run() as counts:
            assert len(failed_operations(records, {})) == count
        return counts

    assert faster_than_linear(work(50), work(200)) == {}


def test_a_failure_with_many_runs_is_hashed_by_only_one(tmp_path):
    growing.make("failures", 3, tmp_path)
    with data_of(tmp_path) as data:
        [failure] = failures(data)
    unhashable = [[]] * 2
    assert hash(failure) == hash(replace(failure, operations=(failure.first, *unhashable)))


@pytest.mark.long
def test_each_ban_and_each_shutdown_is_not_compared_with_all_others(tmp_path):
    def work(count):
        lines = []
        for number in range(count):
            hour = f"2026-05-{1 + number // 12:02}T{2 * (number % 12):02}"
            lines += (f"{hour}:{line}\n" for line in BAN_AND_SHUTDOWN)
        (folder := tmp_path / str(count)).mkdir()
        (folder / "messages").write_text("".join(lines))
        with data_of(folder) as data, lines_run() as counts:
            findings = findings_of(data)
        assert {finding.rule for finding in findings} >= {"unexplained", "node-shutdown"}
        assert any("banned from red" in finding.cause for finding in findings)
        return counts

    work(2)
    quadratic = faster_than_linear(work(20), work(80))
    assert [code for code in quadratic if "/diagnosis/" in code.co_filename] == []
