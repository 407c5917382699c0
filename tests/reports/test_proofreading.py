"""The proofreader finds each kind of flaw, and no new one in the reports on the labs' bundles."""

from dataclasses import replace

import pytest

from benchmarks.field.cases import INCLUDED, cases_in
from benchmarks.proofread.flaws import flaws_of
from benchmarks.proofread.times import time_flaws
from benchmarks.proofread.wording import wording_flaws
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import MINUTE
from tests.support.all_cases import LOOSE, STAGED, each_case, sampled_cases, staged
from tests.support.exceptions import excepted_cases, hold_to_list

BUNDLES = [f"field/{name}" for name, case in cases_in(INCLUDED).items() if any(case.glob("in/*.tar.*"))]
NIGHTS = ["busy_night/14-node-lost-fence-broken", "database_night/10-power-and-hba"]  # their last bundles
SCREEN = """\
Down now: web, since 10:00:00
2 of 3 resources running, as of 2026-05-04 10:05:00 UTC

The port of web is in use on both nodes
  “httpd[7]: error: cannot bind”  messages:3
  1. Free the port.
     $ ss -ltnp
"""


def proofread(case):
    flaws = flaws_of(case.data, case.report)
    hold_to_list("proofreading", case.name, [f"{kind}: {text}" for kind, text in flaws.items()])


@each_case(BUNDLES)
def test_a_report_has_no_flaw_but_those_that_are_known(case):
    proofread(case)


@pytest.mark.long
@sampled_cases(STAGED, "proofreading", always=NIGHTS)
def test_a_report_on_a_bundle_without_a_label_has_no_new_flaw(case):
    proofread(case)


@pytest.mark.long
@sampled_cases(LOOSE, "proofreading")
def test_a_report_on_any_other_stored_archive_has_no_new_flaw(case):
    proofread(case)


def test_each_exception_names_a_stored_bundle():
    assert excepted_cases("proofreading") <= {*BUNDLES, *STAGED, *LOOSE}


@pytest.mark.parametrize(
    ("old", "new", "kinds"),
    [
        ("", "", []),
        ("  “httpd", "  It said “httpd", ["raw"]),
        ("in use", "…", ["cut"]),
        ("in use", "x" * 150, ["long"]),
        ("Free the port", "As the port of web is in use on red, free it", ["twice"]),
        ("2 of 3", "3 of 3", ["clash"]),
        ("10:00:00", "10:06:00", ["clash"]),
        ("ss -ltnp", "tail error.log", ["chore"]),
        ("Free", "Only if it is yours: If you can, free", ["tangle"]),
    ],
)
def test_each_flaw_of_wording_is_found(old, new, kinds):
    screen = SCREEN.replace(old, new)
    assert list(wording_flaws(screen, screen.splitlines()[3:4], has_service_logs=True)) == kinds


def with_spans(report, change):
    services = (row._replace(spans=tuple(map(change, row.spans))) for row in report.overview.services)
    return replace(report, overview=report.overview._replace(services=tuple(services)))


@staged("nginx-typo")
def test_an_outage_that_begins_earlier_in_the_list_is_found(case):
    assert time_flaws(case.data, case.report) == {}
    earlier = with_spans(case.report, lambda span: span._replace(begin_us=span.begin_us - MINUTE))
    assert time_flaws(case.data, earlier).keys() == {"since", "chart", "total"}


@staged("port-taken-then-freed")
def test_another_downtime_in_the_list_is_found(case):
    assert time_flaws(case.data, case.report) == {}
    [entry] = case.report.incidents
    longer = entry._replace(downtimes=tuple(each._replace(length=Bounds(MINUTE, MINUTE)) for each in entry.downtimes))
    assert time_flaws(case.data, replace(case.report, incidents=(longer,))).keys() == {"length"}
    without = with_spans(case.report, lambda span: span._replace(end_us=span.begin_us))
    assert "in the timeline, but not in the list" in time_flaws(case.data, without)["chart"]
