"""A doubt, a reason or a further trouble is added to an answer only if it is true and says something new."""

import pytest

from ha_report.answer.headline import related_troubles_of
from ha_report.answer.healthy_headline import signs_of_trouble
from ha_report.answer.service_checks import unmanaged_service_names
from ha_report.answer.subject import Subject
from ha_report.common.time_bounds import Bounds
from ha_report.common.translation import Phrase
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink, ExplainedLink, IncidentAccount, LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.chain.openings import opening_statement
from ha_report.incidents.course_model import RecoveryCourse
from ha_report.results.claim import Claim
from ha_report.results.finding import Finding, Links
from ha_report.wording.statements import Statement
from tests.incidents.pacemaker_lines import result
from tests.support.timed_logs import at, logs


def status(*rows):
    return [
        "Cluster Summary:",
        "  * Current DC: blue (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 20:00:00 2026",
        "Node List:",
        "  * Online: [ blue red ]",
        "Full List of Resources:",
        *rows,
    ]


def resource(name, state="Started blue"):
    return f"  * {name}\t(ocf:heartbeat:nginx):\t {state}"


@pytest.mark.parametrize(("count", "explained", "is_told"), [(2, "red", True), (2, "blue", False), (0, "red", False)])
def test_a_fail_count_is_mentioned_only_if_it_is_above_zero_and_no_finding_is_about_it(
    tmp_path, count, explained, is_told
):
    counts = ["Migration Summary:", "  * Node: blue:", f"    * shop: migration-threshold=5 fail-count={count}"]
    with logs(tmp_path, {"crm_mon.txt": status(resource("shop"), *counts)}) as data:
        signs = signs_of_trouble(data, [Finding(resource="shop", node=explained)])
    assert any(f"shop {count} on blue" in sign for sign in signs) is is_told


def test_only_a_running_service_that_is_unmanaged_may_lack_its_monitors(tmp_path):
    rows = resource("shop"), resource("wiki", "Started red (unmanaged)"), resource("blog", "Stopped (unmanaged)")
    with logs(tmp_path, {"crm_mon.txt": status(*rows)}) as data:
        assert unmanaged_service_names(data) == ["wiki"]


@pytest.mark.parametrize(
    ("outage", "caused_by", "is_added"),
    [
        pytest.param("wiki", None, True, id="another service, for a reason of its own"),
        pytest.param("shop", None, False, id="the same service"),
        pytest.param("wiki", 1, False, id="a consequence of the headline"),
    ],
)
def test_a_second_finding_on_the_fault_is_added_only_if_it_does_not_repeat_the_headline(
    tmp_path, outage, caused_by, is_added
):
    log = [result(0, "start"), result(600, "monitor", "error"), result(601, "stop")]
    with logs(tmp_path, {"messages": log}) as data:
        [incident] = incidents_of(data)
        claim = Claim(facts=(incident.troubles[0].id,), outages=("shop",))
        fault = Finding(severity="error", resource="shop", claim=claim, links=Links(number=1))
        second = Finding(
            severity="error",
            resource="shop",
            claim=claim._replace(outages=(outage,)),
            links=Links(number=2, caused_by=caused_by),
        )
        related = list(related_troubles_of(data, Subject(incident, [fault, second]), fault))
    assert related == [("Also", second)] * is_added


@pytest.mark.parametrize(
    ("unseen_s", "holds", "is_blamed"),
    [
        pytest.param(10, False, True, id="its beginning was logged"),
        pytest.param(7200, False, False, id="it began in a gap of the logs"),
        pytest.param(7200, True, True, id="the obstacle is still there"),
    ],
)
def test_a_passing_obstacle_is_not_blamed_for_an_outage_that_began_unseen(unseen_s, holds, is_blamed):
    stopped, standby = (Statement(Phrase.joined([text]), (), ()) for text in ("shop stopped", "blue was in standby"))
    links = (
        AccountLink(LinkRole.FAULT, Bounds(at(0), at(unseen_s)), stopped, FactKind.DOWN),
        AccountLink(LinkRole.OBSTACLE, Bounds(), standby, holds=holds),
    )
    account = IncidentAccount(tuple(map(ExplainedLink, links)), RecoveryCourse("shop", obstacles=(standby,)))
    text = opening_statement(account).text
    assert ("standby" in text, "found no reason" in text) == (is_blamed, not is_blamed)
