"""All questions count the same failures and the same causes."""

import re
from datetime import UTC, datetime

import pytest
from pyarrow import parquet

from ha_report.fleet.cause_names import WRITTEN_NAMES, cause_in_words, whole_phrase
from ha_report.fleet.index_layout import ROWS_FILE
from ha_report.fleet.report import write_fleet_report
from ha_report.fleet.run_query import NO_FILTERS, Filters
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.toml_files import parse_toml
from tests.fleet.indexing import ask, index
from tests.fleet.small_bundles import result, small_bundle

pytestmark = pytest.mark.bulk


def with_findings(folder, *changes):
    """Return an index whose findings are copies of a failed start, each with the columns of one of `changes`."""
    index(folder / "index", small_bundle(folder / "shop", result()))
    [path] = (folder / "index/findings").rglob(ROWS_FILE)
    table = parquet.ParquetFile(path).read()
    first, *_ = table.to_pylist()
    rows = [first | {"conclusion": str(number)} | change for number, change in enumerate(changes)]
    parquet.write_table(table.from_pylist(rows, table.schema), path)
    return folder / "index"


def test_one_symptom_under_two_rules_is_one_cause_in_every_question(tmp_path):
    port = {"symptom": "httpd-port-taken"}
    lost = {"rule": "node-lost", "symptom": None}
    made = with_findings(tmp_path, port | {"rule": "start-failed"}, port | {"rule": "operation-timeout"}, lost)
    assert [row["times"] for row in ask(made, "top-causes")] == [2, 1]
    firsts = {ask(made, question)[0]["cause"] for question in ("top-causes", "trend", "by-cluster")}
    assert firsts == {"a resource's port is already in use"}


def test_an_error_without_a_time_counts_at_the_end_of_its_bundle(tmp_path):
    made = with_findings(tmp_path, {}, {"time": None})
    assert [(row["month"], row["errors"]) for row in ask(made, "trend")] == [("2026-10", 2)]
    october = Filters(since=datetime(2026, 10, 1, tzinfo=UTC))
    assert [row["errors"] for row in ask(made, "by-cluster", filters=october)] == [2]


def test_a_failure_that_a_later_bundle_repeats_counts_once_for_a_version(tmp_path, write_bundle):
    again = write_bundle("again")
    (again / "shop1/uptime.txt").write_text("collected again")
    index(tmp_path / "index", write_bundle("first"), again)
    assert {(row["failed_operations"], row["failures_a_bundle"]) for row in ask(tmp_path / "index", "by-version")} == {
        (1, 0.5)
    }


def test_only_its_owner_can_read_any_part_of_a_report(tmp_path):
    made, dest = with_findings(tmp_path, {}), tmp_path / "page"
    write_fleet_report(made, dest, NO_FILTERS, reports=1, force=False, version="1", say=print, warn=print)
    assert [path for path in (dest, *dest.rglob("*")) if path.stat().st_mode & 0o077] == []


@pytest.mark.parametrize(
    ("title", "name"),
    [
        ("{path} does not exist", "a path does not exist"),
        ("its port {port|} is already in use", "a resource's port is already in use"),
        ("the volume group {vg} has missing disks", "the volume group has missing disks"),
        (
            "corosync does not start on {node}: it cannot read {file|{other}}",
            "corosync does not start: it cannot read a file",
        ),
        ("the request failed: {words|no response}", "the request failed"),
        ("Quorum options on {node} conflict: {reason}", "Quorum options conflict"),
    ],
)
def test_a_cause_is_named_without_the_values_of_one_case(title, name):
    assert whole_phrase(title) == name


def test_no_name_of_a_cause_has_a_gap_or_a_placeholder_or_lacks_its_subject():
    for symptom in (*symptoms(), *daemon_symptoms()):
        name = cause_in_words("start-failed", symptom.id)
        placeholders = {word.upper() for word in re.findall(r"\{(\w+)", symptom.title)}
        assert not re.search(r"[{}…]|^its\b|\(\)|[:,]$| ,|\bN\b|see its log", name)
        assert placeholders & set(re.findall(r"\w+", name)) <= set(re.findall(r"\w+", symptom.title)), name


def test_each_written_name_is_that_of_a_symptom():
    known = {symptom.id for symptom in (*symptoms(), *daemon_symptoms())}
    assert parse_toml(WRITTEN_NAMES.read_text("utf-8")).keys() - known == set()
