"""An incident is told alike whenever, and from however much of the period, it is looked at."""

import math

import pytest

from tests.incidents.hindsight.retelling import differences, vaguer_aspects
from tests.incidents.hindsight.row_judge import SLACK_S, falsehoods, reference_of
from tests.incidents.hindsight.rows import Fault, Listing, Outage, Row, Start, listing_in
from tests.incidents.hindsight.views import LAWS, SERIES, later_views, longest_bundle, partial_views
from tests.lab.truth.spans import Moment, Span
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.paths import SHARED


def series(name):
    marks = [pytest.mark.cases]
    if SERIES[name].is_relative_to(SHARED):
        marks.append(pytest.mark.field)
    return pytest.param(name, marks=marks)


@pytest.mark.sweeps
@pytest.mark.parametrize("name", [*map(series, SERIES)])
def test_no_view_of_a_series_contradicts_another(name):
    views = [*later_views(SERIES[name]), *partial_views(longest_bundle(SERIES[name]))]
    assert {view.name.split()[0] for view in views} == set(LAWS)
    faults = [f"{view.name}: {fault.aspect}: {row}: {fault.reason}" for view in views for row, fault in view.faults]
    hold_to_list("hindsight", name, faults)


def test_each_exception_names_a_series():
    assert excepted_cases("hindsight") <= SERIES.keys()


@pytest.mark.sweeps
@pytest.mark.field
@pytest.mark.parametrize(("name", "count"), [("night", 4), ("third-night", 10), ("busy", 4)])
def test_a_whole_bundle_has_as_many_exact_downtimes_as_in_version_0_7(name, count):
    """The views pass with any "unknown", so they cannot see that everything has become vaguer."""
    rows = listing_in(longest_bundle(SERIES[name]), with_causes=False).rows
    lengths = (length for row in rows if not row.is_planned for length in row.downtimes.values())
    assert sum(length.latest - length.earliest <= SLACK_S for length in lengths) >= count


def row(begin, end, service="shop", least=None, **changes):
    length = Moment(end - begin if least is None else least, end - begin)
    outage = Outage(service, Span(Moment(begin, begin), Moment(begin + length.earliest, end)), length)
    fault, cause = Fault("failed", service, "red"), ("start-failed", "port-taken")
    return Row(1, outage.span.begin, end, (outage,), {service: length}, (begin,), "blue", fault, cause)._replace(
        **changes
    )


def listing(*rows):
    return Listing(Moment(0, 1000), list(rows), [Start("shop", "blue", Moment(180, 180))])


@pytest.mark.parametrize(
    ("claimed", "aspects"),
    [
        (row(100, 180), set()),
        (row(100, math.inf, least=0, recovery_node=None), set()),
        (row(100, 101), {"downtime"}),
        (row(100, 300), {"downtime"}),
        (row(100, 180, "mail"), {"service"}),
        (row(150, 400, least=30), {"beginning"}),
        (row(100, 180, recovery_node="red"), {"recovery"}),
        (row(100, 180, number=None), {"planned"}),
        (row(100, 180, trouble_times=(100, 600)), {"joined"}),
    ],
)
def test_the_judge_finds_each_kind_of_false_row_and_passes_the_unknown(claimed, aspects):
    reference = reference_of(listing(row(100, 180), row(600, 620)))
    assert {fault.aspect for fault in falsehoods(claimed, reference)} == aspects


@pytest.mark.parametrize(
    ("retold", "aspects", "vaguer"),
    [
        (row(600, 620), ["lost"], []),
        (row(100, 180, number=None), ["planned"], []),
        (row(100, 110), ["downtime"], []),
        (row(100, 180, fault=Fault("absent", None, "red")), ["fault"], []),
        (row(100, 180, cause=("start-failed", "disk-full")), ["cause"], []),
        (row(100, 400, least=1, cause=None), [], ["cause", "downtime"]),
    ],
)
def test_the_judge_tells_another_story_from_a_vaguer_one(retold, aspects, vaguer):
    assert [fault.aspect for fault in differences(row(100, 180), listing(retold))] == aspects
    assert list(vaguer_aspects(row(100, 180), listing(retold))) == vaguer


@pytest.mark.parametrize(
    ("second_row", "aspects"),
    [
        (row(110, 180, "mail"), []),
        (row(110, 120, "mail"), ["downtime"]),
        (row(600, 700, "mail"), ["downtime"]),
        (row(110, 180, "wiki"), ["downtime"]),
        (row(110, 180, "mail", number=None), ["downtime"]),
    ],
)
def test_the_judge_finds_the_downtime_of_a_service_in_an_incident_of_its_own(second_row, aspects):
    shop, mail = row(100, 180), row(110, 180, "mail")
    both = shop._replace(outages=shop.outages + mail.outages, downtimes=shop.downtimes | mail.downtimes)
    assert [fault.aspect for fault in differences(both, listing(shop, second_row))] == aspects
