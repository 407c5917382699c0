"""A finding on many resources finds its steps in one pass, and the log around a failure is searched once."""

from pathlib import Path

from benchmarks.failed_starts import INPUTS, LOG
from ha_report.diagnosis.engine import findings_per_resource
from ha_report.evidence.said import error_shapes, partly_searched_logs
from ha_report.evidence.troubles.from_failures import trouble_of_failure
from ha_report.history.operations.folded_failures import failures_of_resource
from ha_report.logs.reader.node_messages import distinct_node_messages
from ha_report.views.build_report import build_report
from reports.findings.plan_references import PlanReferences
from tests.scaling.line_counts import faster_than_linear, lines_run
from tests.support.cluster_data import data_of


def test_the_steps_of_a_finding_on_many_resources_are_found_in_one_pass(tmp_path: Path) -> None:
    def work(count: int) -> dict[object, int]:
        path = tmp_path / f"{count}.xml"
        path.write_text(INPUTS["status"](count))
        with data_of(path) as data:
            report = build_report(data, findings_per_resource(data), version="0")
        steps = tuple(step for finding in report.findings for step in finding.steps)
        on_all, references = report.findings[-1]._replace(steps=steps), PlanReferences(report.answer)
        with lines_run() as counts:
            assert len(references.steps_for(on_all).numbers) >= count
        return counts

    assert faster_than_linear(work(8), work(32)) == {}


def test_the_search_for_errors_also_tells_which_logs_were_too_long(tmp_path: Path) -> None:
    (tmp_path / "syslog").write_text(LOG)
    with data_of(tmp_path / "syslog") as data:
        [failure] = failures_of_resource(data, "r_ip")
        trouble = trouble_of_failure(data, failure)
        with lines_run() as first:
            assert error_shapes(data, trouble)
        with lines_run() as second:
            assert partly_searched_logs(data, trouble) == frozenset()
    assert distinct_node_messages.__code__ in first
    assert distinct_node_messages.__code__ not in second
