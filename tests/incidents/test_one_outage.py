"""The screen, the list and the postmortem give an outage the same name, beginning and length."""

import pytest

from ha_report.common.times import TimeWord
from ha_report.common.translation import words_in
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from ha_report.views.postmortem.review import review_of
from ha_report.wording.times import for_how_long
from reports.incident_list.entry_texts import downtime_text, services_text
from tests.support.all_cases import FOLDERS, OWN, STAGED, Diagnosed, each_case
from tests.support.cluster_data import data_of
from tests.support.excerpts import result, row, start, status, stop
from tests.support.outputs import printed
from tests.support.paths import SHARED

pytestmark = pytest.mark.bulk


def times_in(text):
    return [word.time_us for word in words_in([text]) if isinstance(word, TimeWord)]


def differences_of_list(entry, outage):
    if not services_text(entry).startswith(outage.name):
        yield f"the list has {services_text(entry)!r} for {outage.name!r}"
    length = entry.so_far if outage.end is None else entry.downtimes[0].length
    if length != outage.elapsed:
        yield f"the list has {downtime_text(entry)!r} for {outage.elapsed}"


def differences_of_postmortem(impact, outage):
    if outage.name not in impact:
        yield f"the postmortem lacks {outage.name!r}: {impact!r}"
    is_shared_figure = "were down for about" in impact
    if any(outage.elapsed) and not is_shared_figure and for_how_long(outage.elapsed) not in impact:
        yield f"the postmortem lacks {for_how_long(outage.elapsed)!r}: {impact!r}"


def differences_of_since(since_us, incident, outage):
    """The list dates the incident, and the postmortem the first interruption, which may have been a mere doubt."""
    if since_us < (incident.widest_begin.earliest_us or 0):
        yield f"the screen has {since_us}, the list {incident.widest_begin}"
    is_plain = outage.interruptions == 1 and all(fact.kind is FactKind.DOWN for fact in outage.facts)
    if is_plain and since_us != outage.begin.time_us:
        yield f"the screen has {since_us}, the postmortem {outage.begin}"


def differences_of_screen(lines, incident, outage):
    """A line that rests on an outage has its name.  If it is about that alone, it has its time or length, too."""
    lasting = {fact.id for fact in outage.facts if fact.lasts}
    for line in lines:
        if line.trouble == "down" and lasting and lasting <= set(line.facts):
            if not any(outage.name in name for name in line.names):
                yield f"the screen has {line.names} for {outage.name!r}"
            has_planned_stop = "planned stop" in line.text
            if len(line.names) == 1 and (times := times_in(line.text)) and not has_planned_stop:
                yield from differences_of_since(times[-1], incident, outage)
        is_past = line.label == "Was down" and set(line.facts) == set(outage.fact_ids)
        agrees = is_past and line.text.startswith(outage.name) and for_how_long(outage.length) in line.text
        if is_past and not agrees and "planned stop" not in line.text:
            yield f"the screen has {line.text!r} for {outage.name!r}, {for_how_long(outage.length)}"


def differences(case):
    review = review_of(case.data, case.report) if case.data else None
    if review is None or review.entry is None or not review.incident.outages:
        return []
    incident = incidents_of(case.data)[review.entry.number - 1]
    outage = incident.whole_outages[review.entry.downtimes[0].service]
    return [
        *differences_of_list(review.entry, outage),
        *differences_of_postmortem(case.report.postmortem.form[0].contents, outage),
        *differences_of_screen(case.report.answer.state_lines, incident, outage),
    ]


@each_case(dict.fromkeys([*OWN, *FOLDERS, *STAGED]), in_sweeps=lambda name: name in STAGED)
def test_all_outputs_agree_on_an_outage(case):
    assert differences(case) == []


CONFIGURATION = """\
primitive db ocf:heartbeat:pgsql
primitive vip ocf:heartbeat:IPaddr2
primitive billing ocf:heartbeat:anything
group g_db vip db
colocation together inf: billing g_db
"""


@pytest.mark.parametrize(("failed", "name"), [("billing", "billing (service g_db)"), ("db", "g_db")])
def test_an_application_that_is_down_beside_its_group_is_named_in_all_outputs(read, tmp_path, failed, name):
    rows = [row(each, "Stopped" if each == failed else "Started red") for each in ("vip", "db", "billing")]
    started = [start(0, each) for each in ("vip", "db", "billing")]
    failure = result(100, "monitor", 7, failed), stop(101, failed), result(102, "start", 1, failed), stop(103, failed)
    files = {"crm_configure.txt": CONFIGURATION, "crm_mon.txt": status(*rows, second=200, nodes="Online: [ red ]")}
    case = Diagnosed(tmp_path, read(*started, *failure, files=files))
    assert services_text(case.report.main_incident) == name
    assert name in case.report.answer.state_lines[0].text
    assert case.report.postmortem.title.startswith(f"{name} down")
    assert differences(case) == []


def test_a_member_of_a_group_that_only_a_status_shows_is_named_by_the_group(read, tmp_path):
    group = " Resource Group: shop\n    " + row("vip", "Started red") + "    " + row("web", "Stopped")
    failure = result(100, "monitor", 7), stop(101), result(102, "start", 1), stop(103)
    files = {"crm_mon.txt": status(group, second=200, nodes="Online: [ red ]")}
    case = Diagnosed(tmp_path, read(start(0, "vip"), start(1), *failure, files=files))
    assert services_text(case.report.main_incident) == "shop"
    assert case.report.answer.state_lines[0].names == ("shop (only web)",)
    assert "shop (only web)" in case.report.postmortem.form[-1].contents


@pytest.mark.field
@pytest.mark.parametrize("name", ["tnf-redfish", "qa-paf-best-candidate"])
def test_a_service_that_may_be_down_is_an_open_point_of_the_postmortem(name):
    folder = SHARED / "field/incidents" / name / "in"
    with data_of(folder) as data:
        report = Diagnosed(folder, data).report
    assert report.answer.state_lines[0].full_text in report.postmortem.form[-1].contents


@pytest.mark.field
def test_the_screen_names_the_doubt_with_which_the_list_begins():
    screen = printed("show", SHARED / "field/excused/galera-one-member/in")
    assert "galera may have been down" in " ".join(screen.split())


def test_the_list_leads_with_the_cause_of_an_agent_that_was_run_by_hand(tmp_path):
    (tmp_path / "paste.txt").write_text(
        "ERROR: cannot create /srv/run/web (does not start with /var/run)\n"
        "ocf-exit-reason:environment is invalid, resource considered stopped\n"
    )
    listing = printed("list", tmp_path)
    assert listing.count("/srv/run/web") == 1
    assert "Also found" not in listing
    assert "mkdir -p /srv/run/web" in printed("show", "--incident", "1", tmp_path)
