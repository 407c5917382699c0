"""Of many failures with the same message, the first and the latest are explained and the rest is compared."""

from datetime import timedelta

import pytest

from benchmarks.generate import generate
from benchmarks.growing import Cluster
from ha_report.diagnosis.engine import diagnosis_of
from ha_report.diagnosis.findings import equal_failures
from tests.support.cluster_data import data_of

pytestmark = pytest.mark.bulk

DAY = timedelta(days=1)
COMPARED = " The first and the latest were investigated; the others have the same result and messages."
KILLED = "Out of memory: Killed process 4711 (r_0) total-vm:912044kB, anon-rss:801220kB"


def diagnosis_after(folder, times, lines=None):
    """Let a resource fail once a day; `lines` has for some days what a program logs just before."""
    cluster = Cluster(folder)
    for day in range(times):
        if lines and day in lines:
            cluster.log("node01", *lines[day], after_ms=DAY // timedelta(milliseconds=1) - 2000)
        cluster.fail(1, DAY)
    cluster.write()
    with data_of(folder) as data:
        return diagnosis_of(data)


def compared_days(diagnosis):
    claims = (
        each for each in diagnosis.claims if any(tested.kind == "compared" for tested in each.claim.reasoning.tested)
    )
    return sorted(each.time.day - 2 for each in claims)


def test_the_failures_in_between_are_only_compared_and_the_finding_says_so(tmp_path):
    diagnosis = diagnosis_after(tmp_path, 9)
    assert compared_days(diagnosis) == [1, 2, 3, 4, 5, 6, 7]
    [finding] = diagnosis.findings
    assert "9 times" in finding.cause
    assert COMPARED in finding.cause


def test_the_finding_is_the_same_as_if_each_had_been_explained(tmp_path, monkeypatch):
    [quick] = diagnosis_after(tmp_path / "quick", 9).findings
    monkeypatch.setattr(equal_failures, "MAX_SHORT_SERIES", 9)
    [thorough] = diagnosis_after(tmp_path / "thorough", 9).findings
    assert [each.time for each in quick.links.repeats] == [each.time for each in thorough.links.repeats]
    quick = quick.with_links(quick.links._replace(repeats=thorough.links.repeats))
    assert quick.reworded(cause=quick.cause.replace(COMPARED, ""), parts=()) == thorough.reworded(parts=())


def test_a_few_are_each_explained(tmp_path):
    diagnosis = diagnosis_after(tmp_path, equal_failures.MAX_SHORT_SERIES)
    assert compared_days(diagnosis) == []
    assert COMPARED not in diagnosis.findings[0].cause


def test_one_with_a_message_of_the_kernel_is_explained_by_itself(tmp_path):
    diagnosis = diagnosis_after(tmp_path, 9, {4: ("kernel", KILLED)})
    assert compared_days(diagnosis) == [1, 2, 3, 5, 6, 7]
    assert {(finding.time.day, "memory" in finding.title) for finding in diagnosis.findings} == {(6, True), (10, False)}


@pytest.mark.parametrize("day", [0, 8])
def test_all_are_explained_if_the_first_and_the_latest_have_different_causes(tmp_path, day):
    diagnosis = diagnosis_after(
        tmp_path, 9, {day: ("r_0[77]", "FATAL: cannot write /srv/r_0/state: Read-only file system")}
    )
    assert compared_days(diagnosis) == []


def test_failures_that_come_in_pairs_with_two_causes_are_compared_too(tmp_path):
    """In each round of the generated log, r_quiet is killed in one start and fails silently in another."""
    generate("syslog", 16 << 20, tmp_path / "log", piece=1 << 20, cluster_lines=1500, a_second=1)
    with data_of(tmp_path) as data:
        claims = [
            each for each in diagnosis_of(data).claims if (each.rule, each.resource) == ("start-failed", "r_quiet")
        ]
    assert any(tested.kind == "compared" for each in claims for tested in each.claim.reasoning.tested)
