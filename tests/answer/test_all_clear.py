"""What keeps an answer from giving the all-clear, and what earns a further trouble its place in it."""

import pytest

from ha_report.answer.headline import related_troubles_of
from ha_report.answer.healthy_headline import is_healthy, no_failure_headline
from ha_report.answer.remaining_risks import remaining_risk_lines
from ha_report.answer.subject import Question, Subject
from ha_report.answer.subject_choice import choose_subject
from ha_report.answer.trouble_lines import outage_lines
from ha_report.cluster.model.service_state import Degraded, FailingDaemon
from ha_report.common.time_bounds import Bounds
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.model import AccountLink, ExplainedLink, IncidentAccount, LinkRole
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.chain.openings import opening_statement
from ha_report.incidents.service_state import service_state
from ha_report.results.claim import Claim, ClaimScope, StateAtEnd, Topic
from ha_report.results.finding import Finding
from ha_report.results.step import Purpose, Step, StepKind
from ha_report.wording.statements import Statement
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import lost
from tests.support.timed_logs import at, line, logs

END = 20 * 3600
STATUS = [
    "Cluster Summary:",
    "  * Current DC: blue (version 2.1.5) - partition with quorum",
    "  * Last updated: Mon Nov 23 20:00:00 2026",
    "Node List:",
    "  * Online: [ blue red ]",
    "Full List of Resources:",
]


def cluster(folder, *lines, shop="Started blue"):
    status = [*STATUS, f"  * shop\t(ocf:heartbeat:Dummy):\t {shop}"]
    return logs(folder, {"messages": [result(0, "start"), *lines, idle(END)], "crm_mon.txt": status})


@pytest.fixture(scope="module")
def calm(tmp_path_factory):
    with cluster(tmp_path_factory.mktemp("calm")) as data:
        yield data


def test_a_cluster_whose_daemon_keeps_failing_is_not_healthy(calm):
    state = service_state(calm)
    assert is_healthy(state, [])
    assert not is_healthy(state._replace(failing_daemons=(FailingDaemon("sbd", "blue"),)), [])


def test_nothing_is_called_still_running_while_drbd_blocks_writes(calm):
    degraded = service_state(calm)._replace(degraded=(Degraded("ping-clone", 1, 2),))
    assert [line.text for line in remaining_risk_lines(calm, degraded, None)] == ["shop"]
    assert remaining_risk_lines(calm, degraded._replace(drbd_blocked=("r0",)), None) == ()


def test_the_record_of_a_repaired_failure_rules_out_that_nothing_failed(calm):
    state, record = service_state(calm), Finding(severity="notice", claim=Claim(Topic.OLD_RECORD, over_us=at(10)))
    assert "recorded no failure" in no_failure_headline(calm, [], [], state).sentence
    assert "no problem now" in no_failure_headline(calm, [record], [record], state).sentence


@pytest.mark.parametrize(("severity", "leads"), [("warning", True), ("notice", False)])
def test_a_mere_notice_on_replicas_is_no_headline(calm, severity, leads):
    finding = Finding(severity=severity, claim=Claim(scope=ClaimScope(is_about_replicas=True)))
    assert bool(choose_subject(calm, [finding], service_state(calm), Question()).subject.findings) is leads


@pytest.mark.parametrize(("second", "leads"), [(END - 60, True), (-30 * 24 * 3600, False)])
def test_without_a_status_an_old_notice_on_a_running_node_is_no_headline(tmp_path, second, leads):
    notice = Finding(severity="notice", node="blue", time=utc(at(second)))
    log = [idle(second), said(END - 10, "Node blue state is now member"), idle(END)]
    with logs(tmp_path, {"messages": log}) as data:
        assert bool(choose_subject(data, [notice], service_state(data), Question()).subject.findings) is leads


def test_for_the_present_an_outage_counts_although_no_failure_is_on_record(tmp_path):
    with cluster(tmp_path, result(600, "stop"), shop="Stopped") as data:
        assert choose_subject(data, [], service_state(data), Question(asked_us=at(END))).subject.incident.lasts


@pytest.mark.parametrize(("shop", "warning_leads"), [("Started blue", False), ("Started blue (unmanaged)", True)])
def test_a_present_warning_outranks_a_past_loss_only_if_the_status_is_unsettled(tmp_path, shop, warning_leads):
    loss = *lost(600, "red", "blue"), said(5000, "Node red state is now member")
    warning = Finding(severity="warning", time=utc(at(END)))
    with cluster(tmp_path, *loss, shop=shop) as data:
        subject = choose_subject(data, [*findings_of(data), warning], service_state(data), Question()).subject
    assert (warning in subject.findings) is warning_leads


def test_for_the_present_a_lost_node_counts_until_it_is_back(tmp_path):
    loss = [
        line(600, "corosync[5]: [TOTEM ] Failed to receive the leave message. failed: 2", "blue"),
        said(600, "Node red state is now lost"),
        said(5000, "Node red state is now member"),
    ]
    with cluster(tmp_path, *loss) as data:
        away, back = (
            choose_subject(data, [], service_state(data), Question(asked_us=at(each))) for each in (4000, 6000)
        )
    assert away.subject.incident
    assert not back.subject.incident


@pytest.mark.parametrize("is_live", [True, False])
def test_a_warning_follows_the_headline_only_if_the_service_still_repeats_it(tmp_path, is_live):
    warning = Finding(severity="warning", resource="shop", claim=Claim(at_end=StateAtEnd(is_live_warning=is_live)))
    with cluster(tmp_path, result(600, "monitor", "error"), result(601, "stop"), result(602, "start")) as data:
        related_troubles = related_troubles_of(data, Subject(incidents_of(data)[0], [warning]), None)
        assert [related.finding for related in related_troubles] == ([warning] if is_live else [])


def test_a_fencing_that_failed_before_the_logs_rules_out_that_nothing_failed(tmp_path):
    history = [
        "Failed Fencing Actions:",
        "  * reboot of red failed: delegate=blue, client=crmd.9, origin=blue, last-failed='2026-11-23 11:50:00Z'",
    ]
    status = [*STATUS, "  * shop\t(ocf:heartbeat:Dummy):\t Started blue", *history]
    log = [idle(END - 480), idle(END)]
    with logs(tmp_path, {"blue/messages": log, "blue/crm_mon.txt": status}) as data:
        assert incidents_of(data) == []
        assert "no problem now" in no_failure_headline(data, [], [], service_state(data)).sentence


@pytest.mark.parametrize(("logs_end", "is_dated"), [(END, False), (END + 3 * 3600, True)])
def test_a_status_dates_an_outage_only_if_the_logs_go_on_long_after_it(tmp_path, logs_end, is_dated):
    status = [*STATUS, "  * shop\t(ocf:heartbeat:Dummy):\t Stopped"]
    with logs(tmp_path, {"messages": [idle(END - 600), idle(logs_end)], "crm_mon.txt": status}) as data:
        [down] = outage_lines(data, service_state(data).outages)
    assert ("since" in down.text) is is_dated


def test_an_outage_with_a_trigger_is_not_called_unexplained():
    stop = AccountLink(LinkRole.FAULT, Bounds(), Statement(Phrase.joined(["shop stopped"]), (), ()), FactKind.DOWN)
    edit = stop._replace(role=LinkRole.TRIGGER, kind=FactKind.CHANGED)
    alone, triggered = (IncidentAccount(tuple(map(ExplainedLink, links))) for links in ([stop], [edit, stop]))
    assert "found no reason" in opening_statement(alone).text
    assert opening_statement(triggered).text == "shop stopped"


def test_a_workaround_restores_a_service_but_starting_a_spare_node_does_not():
    start = Step("Start the spare node.", purpose=Purpose.REJOIN)
    assert not Finding(steps=(start,)).restores_service
    assert Finding(steps=(start, Step("Move shop.", kind=StepKind.WORKAROUND))).restores_service


@pytest.mark.parametrize(
    ("spare", "is_down"),
    [
        pytest.param([], True, id="the only device"),
        pytest.param(["primitive pdu stonith:fence_apc"], False, id="a second device"),
        pytest.param(["property have-watchdog=true stonith-watchdog-timeout=10s"], False, id="a watchdog"),
    ],
)
def test_a_failed_fence_device_puts_fencing_in_doubt_only_if_nothing_else_can_fence(tmp_path, spare, is_down):
    files = {
        "messages": [result(600, "start", "error", "ipmi"), result(601, "stop", name="ipmi"), idle(END)],
        "crm_mon.txt": [*STATUS, "  * ipmi\t(stonith:fence_ipmilan):\t Stopped"],
        "crm_configure.txt": ["node 1: blue", "node 2: red", "primitive ipmi stonith:fence_ipmilan", *spare],
    }
    with logs(tmp_path, files) as data:
        assert service_state(data).is_fencing_down is is_down
