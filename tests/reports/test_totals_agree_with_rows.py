"""The totals of `list` are never surer than its rows, and a row on a failure names its service."""

from collections import Counter

import pytest

from benchmarks.field.cases import INCLUDED, cases_in
from ha_report.common.time_bounds import is_later
from ha_report.common.times import SECOND
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from reports.incident_list.availability_texts import availability_texts
from reports.incident_list.entry_texts import services_text
from tests.reports.html.logged import line, result, write_bundle
from tests.support.all_cases import OWN, STAGED, sampled_cases
from tests.support.outputs import unwrapped, wide_list

pytestmark = pytest.mark.bulk

STORED = [*OWN, *(f"field/{name}" for name in cases_in(INCLUDED)), *STAGED]


def disagreements(report):
    """Yield each total that says more than the rows of its service, or less."""
    first_us, last_us = report.overview.period
    entries = [entry for entry in report.incidents if not is_later(entry.begin.earliest_us, last_us)]
    counts = Counter(name for entry in entries for name in entry.services)
    texts = availability_texts(report.overview.services)
    for total in report.overview.services:
        name, most_us = total.service, total.listed.downtime.latest_us
        if total.incidents != counts[name]:
            yield f"{name} has {counts[name]} rows, but {total.incidents} incidents"
        if most_us is not None and most_us > last_us - first_us:
            yield f"the downtime of {name} exceeds the period"
        for entry in entries:
            is_in_period = first_us <= (entry.begin.latest_us or 0) and (entry.end_us or last_us) <= last_us
            if not (is_in_period and entry.downtimes and entry.downtimes[0].service == name):
                continue
            length = entry.so_far if entry.so_far and any(entry.so_far) else entry.downtimes[0].length  # as shown
            if length.latest_us is None and (most_us is not None or texts[name].available == "100%"):
                yield f"row {entry.number} has no upper bound, but the total of {name} is {texts[name]}"
            elif most_us is not None and most_us + SECOND < length.latest_us:
                yield f"row {entry.number} may be longer than the total of {name}, {texts[name].downtime}"


@sampled_cases(STORED, "totals")
def test_totals_agree_with_rows_and_rows_name_their_service(case):
    if not case.data:
        return
    for entry, incident in zip(case.report.incidents, incidents_of(case.data), strict=True):
        if any(fact.kind is FactKind.FAILED and fact.resource for fact in incident.troubles):
            assert services_text(entry), entry.title
    if case.report.overview.period:
        assert list(disagreements(case.report)) == []


def listed(folder, *log):
    return unwrapped(wide_list(write_bundle(folder, {"node01/syslog": "".join(log)})))


def restart(second, name="web"):
    failure = line(
        second,
        f" notice: Operation {name}_monitor_60000: not running (node=node01, call=3, rc=7)",
        "pacemaker-controld",
    )
    return failure, result(second + 1, name, "stop", "ok"), result(second + 3, name, "start", "ok")


def test_an_outage_that_may_have_begun_before_the_logs_has_the_range_of_its_row(tmp_path):
    text = listed(tmp_path, *restart(0), result(3600, "mail", "start", "ok"))
    assert "web 3 s to 64 s" in text
    assert "web 1 3–64 s" in text


def test_a_total_whose_range_would_exceed_the_period_has_no_upper_bound(tmp_path):
    assert "web 1 at least 3 s" in listed(tmp_path, *restart(0), result(10, "mail", "start", "ok"))


def test_an_outage_that_begins_with_the_last_line_is_not_full_availability(tmp_path):
    text = listed(tmp_path, result(0, "web", "start", "ok"), result(600, "web", "stop", "error"))
    assert "web 1 not known not known" in text


def test_a_range_that_spans_the_whole_period_is_not_rounded_past_it(tmp_path):
    failure = result(5609, "web", "monitor", "not running"), result(5610, "web", "stop", "ok")
    text = listed(tmp_path, result(0, "web", "start", "ok"), *failure, result(5611, "web", "start", "ok"))
    assert "web 1 2 s–93.6 min not known 93.6 min" in text


@pytest.mark.parametrize(("interval", "total"), [("10s", "web 0 100%"), ("0", "web 0 not known not known")])
def test_a_service_that_no_monitor_checks_is_not_fully_available(tmp_path, interval, total):
    files = {
        "node01/syslog": result(0, "web", "start", "ok") + line(600, " notice: Idle", "pacemaker-controld"),
        "node01/crm_mon.txt": "Online: [ node01 ]\n\n web\t(ocf::heartbeat:apache):\tStarted node01\n",
        "node01/crm.txt": f"node 1: node01\nprimitive web ocf:heartbeat:apache op monitor interval={interval}\n",
    }
    assert total in unwrapped(wide_list(write_bundle(tmp_path, files)))
