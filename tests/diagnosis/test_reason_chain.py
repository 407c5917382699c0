"""From the state to its root: what keeps a service down, what is stopped as configured, and what is still safe."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.why.placement_answers import answers_of
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_summary import build_summary
from reports.exports.nagios_and_prometheus import PluginStatus, status_of
from tests.diagnosis.attribute_rules import agent, below, everywhere, measured, rule
from tests.placement.cibs import (
    APP,
    FENCE_DEVICE,
    LOST,
    OFFLINE,
    ONLINE,
    cib,
    history,
    operation,
    primitive,
    settings,
    started,
    state,
)

NEEDS_TICKET = '<rsc_ticket id="t" rsc="app" ticket="site"/>'
ALWAYS = '<date_expression id="d" operation="date_spec"><date_spec id="s" hours="0-23"/></date_expression>'
EXPIRED = '<date_expression id="d" operation="gt" start="2020-01-01"/>'
MAJORITY_LOST = (
    "2026-11-23T11:59:00+00:00 node01 boothd-site[5]: warning: site (Lead/3/0): lost majority (revoking locally)\n"
)


def with_ticket(attributes):
    return cib(APP, NEEDS_TICKET).replace(
        "</status>", f'<tickets><ticket_state id="site" {attributes}/></tickets></status>'
    )


@pytest.fixture
def report(tmp_path):
    """Return the summary of a CIB and other files, and what `why` says."""

    def read(text, **files):
        for name, content in {"cib.xml": text, **files}.items():
            (tmp_path / name).write_text(content)
        with read_cluster_data([str(tmp_path)], None, lambda _line: None) as (data, _):
            return build_summary(data, findings_of(data), version="0"), repr(answers_of(data))

    return read


RED = {"#health_disk": "red"}
ROOTS = {
    "cannot reach the ping target 10.0.0.1": (measured("ping", below("pingd"), {"pingd": 0}, host_list="10.0.0.1"), "ping -c 3 10.0.0.1"),
    "cannot reach all ping targets": (measured("ping", below("pingd", 2), {"pingd": 1}, host_list="a b"), "ping -c 3 b"),
    "pingd is 1": (measured("ping", below("pingd", 100), {"pingd": 1}, host_list="a"), "multiplier"),
    "probe has not set pingd": (measured("ping", below("pingd"), {}, host_list="a"), "probe runs"),
    "probe, which sets pingd, is not running": (cib(agent("ping", settings({"target_role": "Stopped"})), below("pingd")), "probes"),
    "finds eth1 down": (measured("ethmonitor", below("ethmonitor-eth1"), {"ethmonitor-eth1": 0}, interface="eth1"), "Bring eth1"),
    "/srv or / has less than 1G free": (measured("SysInfo", "", RED, disks="/srv", min_disk_free="1G"), "df -h"),
    "probe last reported": (cib(agent("SysInfo", min_disk_free="1G"), "", everywhere(**RED), node_health_strategy="only-green"), "--delete"),
    "ready is 0": (cib(APP, below("ready"), everywhere(ready=0)), "would accept ready=1"),
    "start=2020-01-01": (cib(APP, rule(EXPIRED)), "delete guard"),
    "in standby": (with_ticket('granted="true" standby="true"'), "--activate"),
    "to no site": (with_ticket('granted="false" owner="-1"'), "booth grant site"),
}  # fmt: skip


@pytest.mark.parametrize("root", ROOTS)
def test_show_and_why_name_the_root_and_the_steps_work_on_it(report, root):
    text, step = ROOTS[root]
    summary, why = report(text)
    assert root in summary.headline.sentence
    assert len(summary.headline.sentence) <= 140
    assert root in why
    assert step in " ".join(summary.headline.finding.remedy)
    assert "app" in summary.headline.finding.claim.outages


def test_a_ticket_leads_to_the_majority_that_booth_lost(report):
    summary, why = report(with_ticket('granted="false" owner="0"'), messages=MAJORITY_LOST)
    assert "majority" in summary.headline.sentence
    assert "majority" in why
    assert "--grant" not in " ".join(summary.headline.finding.remedy)


def test_lost_quorum_leads_to_the_missing_votes(report):
    summary, why = report(cib(states=[state("node02", OFFLINE), state("node03", OFFLINE)], quorum="0"))
    assert "no quorum without node02 and node03" in summary.headline.sentence
    assert "no vote from node02" in why


def test_a_planned_start_waits_for_a_pending_fencing(report):
    _, why = report(cib(APP + FENCE_DEVICE, states=[state("node03", LOST)], stonith_enabled="true"))
    assert "waits until node03 is fenced" in why


@pytest.mark.parametrize(
    "text",
    [
        cib(APP, rule(ALWAYS)),
        cib(APP, rule(ALWAYS), standby="node01"),
        cib(APP, rule(ALWAYS.replace('hours="0-23"', 'months="2" monthdays="30"'), "0"), symmetric_cluster="false"),
        with_ticket('granted="false" owner="4711"'),
    ],
    ids=["schedule", "schedule and standby", "opt-in schedule", "passive site"],
)
def test_what_is_stopped_as_configured_raises_no_alarm(report, text):
    summary, _ = report(text)
    assert summary.state.stopped_as_configured == ("app",)
    assert status_of(summary.state) == PluginStatus.OK
    assert "error" not in {finding.severity for finding in summary.findings}


def test_two_outages_have_two_causes_beside_what_still_runs(report):
    states = [state("node01", ONLINE, started("mail"))]
    summary, _ = report(
        cib(APP + primitive("db") + primitive("mail"), below("ready") + NEEDS_TICKET.replace("app", "db"), states)
    )
    assert {finding.resource for finding in summary.answer.findings} == {"app", "db"}
    assert [part.full_text for part in summary.answer.risk_lines] == ["Still running: mail"]


def test_a_promoted_instance_alone_has_no_replica(report):
    status = (
        "Full List of Resources:\n  * Clone Set: dbs [db] (promotable):\n    * Promoted: [ a ]\n    * Stopped: [ b ]\n"
    )
    summary, _ = report("", status=status)
    assert "No replica to take over: db" in [part.full_text for part in summary.answer.risk_lines]


def test_an_unhealthy_spare_is_reported_although_nothing_is_down(report):
    states = [state("node01", ONLINE, started("app")), state("node02", ONLINE, **RED)]
    summary, _ = report(cib(states=states, node_health_strategy="migrate-on-red"))
    assert summary.headline.sentence.startswith("Bad health keeps resources off node02")


@pytest.mark.parametrize(("task", "words"), [("promote", "No replica of app"), ("start", "No instance of app")])
def test_negative_promotion_scores_are_named(report, task, words):
    first = state(
        "node01", ONLINE, history("app", operation("app", task)), **{"master-app": 9 if task == "promote" else -5}
    )
    states = [first, *everywhere(started("app"), **{"master-app": -5})[1:]]
    summary, _ = report(cib(f'<clone id="apps">{settings({"promotable": "true"})}{APP}</clone>', states=states))
    assert summary.headline.sentence.startswith(words)
    assert "promotion score is -5" in summary.headline.sentence
