"""Which links say that a service came back, and which findings get a link of their own."""

import pytest

from ha_report.common.time_bounds import Bounds
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import Relocation, Run
from ha_report.incidents.account.responses import _arrival_link, response_links
from ha_report.incidents.account.trouble_links import trouble_links
from ha_report.incidents.all_incidents import incidents_of
from ha_report.results.claim import Claim, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from tests.incidents.pacemaker_lines import result, said
from tests.incidents.small_cluster import cluster, recovery
from tests.support.timed_logs import at, logs

pytestmark = pytest.mark.bulk


def test_a_service_whose_first_start_failed_has_not_moved_when_it_is_restarted(tmp_path):
    log = [result(590, "start", "error", "new"), result(591, "stop", name="new"), result(592, "start", name="new")]
    with cluster(tmp_path, *log, *recovery(600, "new"), settings=["primitive new ocf:heartbeat:Dummy"]) as data:
        _, incident = incidents_of(data)
        [brief] = [link.brief for link in response_links(data, incident) if link.brief]
    assert "restarted" in brief


@pytest.mark.parametrize(
    ("outage_kind", "arrival_kind", "has_link"),
    [
        pytest.param(FactKind.DOWN, FactKind.RAN, True, id="it had been down"),
        pytest.param(FactKind.UNSEEN, FactKind.MOVED, True, id="it is on another node"),
        pytest.param(FactKind.UNSEEN, FactKind.RAN, False, id="it may have run all along"),
    ],
)
def test_a_service_that_only_a_status_shows_running_came_back_if_it_had_stopped_or_moved(
    tmp_path, outage_kind, arrival_kind, has_link
):
    with cluster(tmp_path, *recovery(600)) as data:
        [incident] = incidents_of(data)
        [outage] = incident.outages
        gap = outage.facts[0]._replace(kind=outage_kind)
        [restart] = [fact for fact in incident.facts if fact.kind is FactKind.RESTARTED]
        specifics = Relocation(is_fully_logged=False) if arrival_kind is FactKind.MOVED else Run(was_started=False)
        arrival = restart._replace(kind=arrival_kind, begin=Bounds(None, at(900)), specifics=specifics)
        link = _arrival_link(data, outage._replace(facts=(gap,)), {gap.id: arrival}, outage)
    assert bool(link) is has_link


@pytest.mark.parametrize(("topic", "has_own_link"), [(Topic.FAULT, False), (Topic.HELD_BACK, True)])
def test_a_second_opinion_on_the_fault_gets_no_link_but_a_refused_start_that_mentions_it_does(
    tmp_path, topic, has_own_link
):
    with cluster(tmp_path, *recovery(600)[:2]) as data:
        [incident] = incidents_of(data)
        claim = Claim(facts=(incident.troubles[0].id,), outages=("mail",))
        first = Finding(
            "monitor-failed", wording=FindingWording(title="The disk is full"), resource="mail", claim=claim
        )
        second = Finding(
            "other",
            wording=FindingWording(title="mail stays stopped"),
            resource="mail",
            claim=claim._replace(topic=topic),
        )
        explanations = [finding for _, finding in trouble_links(data, incident, [first, second])]
    assert explanations == ([first, second] if has_own_link else [first])


@pytest.mark.parametrize("is_dated", [True, False])
def test_the_end_of_a_ban_is_a_response_only_if_its_time_is_known(tmp_path, is_dated):
    def fail_count(second, change):
        return said(second, f"Setting fail-count-mail#start_0[blue]: {change}", "attrd")

    log = [result(600, "start", "error", "mail"), fail_count(600, "(unset) -> INFINITY")]
    log += [result(601, "stop", name="mail"), result(602, "start", name="mail", node="red")]
    expiry = fail_count(900, "INFINITY -> (unset)")
    with logs(
        tmp_path, {"messages": log, "expiry.txt": [expiry if is_dated else expiry.partition(" blue ")[2]]}
    ) as data:
        [incident] = incidents_of(data)
        [ban] = facts_of(data, FactKind.BANNED)
        assert not ban.lasts
        assert any(link.kind is FactKind.BANNED for link in response_links(data, incident)) is is_dated
