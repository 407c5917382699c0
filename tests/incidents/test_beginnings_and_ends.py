"""When an incident begins, when it is over, and what `list` says of that."""

import json

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.model import FactKind
from ha_report.incidents.all_incidents import incidents_of
from tests.incidents.pacemaker_lines import idle, plan, result, said
from tests.support.timed_logs import at, line, logs, write

pytestmark = pytest.mark.bulk

CONFIGURATION = [
    "node 1: blue",
    "node 2: red",
    "primitive disk ocf:heartbeat:Dummy op monitor interval=15s timeout=25s",
    "primitive shop ocf:heartbeat:Dummy op monitor interval=15s timeout=25s",
    "primitive mail ocf:heartbeat:Dummy op monitor interval=15s timeout=25s",
    "group store disk shop",
]


def hang(second):
    return [result(second, "monitor", "Timed Out"), result(second + 2, "stop"), result(second + 3, "start")]


def lost(second, node):
    return [
        line(second, "corosync[5]: [TOTEM ] Failed to receive the leave message. failed: 2", "blue"),
        said(second, f"Node {node} state is now lost"),
        said(second + 5, f"Peer {node} was terminated (reboot) by blue on behalf of pacemaker-controld.9: OK"),
    ]


def files(*lines):
    running = (result(0, "start", name=name) for name in ("disk", "shop", "mail"))
    return {"messages": sorted([*running, *lines]), "crm_configure.txt": CONFIGURATION}


def listed(folder, given, *options):
    return CliRunner().invoke(main, ["list", str(write(folder, given)), *options], catch_exceptions=False).stdout


def diagnosed(folder, given):
    with logs(folder, given) as data:
        return incidents_of(data), findings_of(data)


def test_an_outage_begins_with_the_failed_check_of_a_part_that_was_never_stopped(tmp_path):
    given = files(
        result(600, "monitor", "Timed Out", "disk"),
        plan(600, "Recover    disk ( blue )"),
        plan(600, "Restart    shop ( blue )  due to required disk start"),
        said(600, "Requesting local execution of stop operation for shop on blue"),
        result(660, "monitor", name="disk"),
        result(661, "stop"),
        result(662, "start"),
    )
    [incident], _ = diagnosed(tmp_path, given)
    assert incident.downtimes["store"] == (62 * SECOND, pytest.approx((62 + 15 + 25) * SECOND, abs=SECOND))


@pytest.mark.parametrize(("second_hang", "end"), [(643, 646 + 40), (900, 903)])
def test_a_restart_proves_no_recovery_if_the_last_one_did_not_help(tmp_path, second_hang, end):
    incidents, _ = diagnosed(tmp_path, files(*hang(600), *hang(second_hang), idle(2000)))
    assert incidents[-1].end_us == at(end)


def test_such_an_outage_has_no_upper_bound_if_the_logs_end_with_the_restart(tmp_path):
    [incident], _ = diagnosed(tmp_path, files(*hang(600), *hang(643)))
    assert incident.downtimes["store"].latest_us is None


def cleaned_up(second, operation):
    return said(second, f"Setting fail-count-shop#{operation}[blue]: 1 -> (unset)", "attrd")


def status(shop="Started blue"):
    return [
        "Cluster Summary:",
        "  * Current DC: blue (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 01:00:00 2026",
        "Node List:",
        "  * Online: [ blue red ]",
        "Full List of Resources:",
        f"  * shop\t(ocf:heartbeat:Dummy):\t {shop}",
    ]


def test_a_failure_is_over_with_its_incident_and_not_with_the_next_start_on_its_node(tmp_path):
    log = [result(600, "start", "error"), result(601, "stop"), result(610, "start", node="red")]
    log += [cleaned_up(700, "start_0"), result(2000, "stop", node="red"), result(2001, "start")]
    _, findings = diagnosed(tmp_path, {"messages": log, "crm_mon.txt": status()})
    assert [finding.wording.outcome for finding in findings if finding.resource == "shop"] == ["resolved by 00:10:10"]


def test_a_failure_is_not_over_if_the_service_failed_again_and_stays_down(tmp_path):
    log = [result(0, "start"), *hang(600), cleaned_up(605, "monitor_15000")]
    log += [result(610, "monitor", "not running"), result(611, "stop")]
    _, findings = diagnosed(tmp_path, {"messages": log, "crm_mon.txt": status("Stopped")})
    failures = [finding for finding in findings if finding.claim.failures]
    assert failures
    assert {(finding.wording.outcome, finding.claim.over_us) for finding in failures} == {(None, None)}


def test_a_planned_stop_does_not_date_the_later_loss_of_a_node_without_a_log(tmp_path):
    log = [
        result(0, "start"),
        line(99, "pacemakerd[7]:  notice: Shutting down Pacemaker", "blue"),
        result(100, "stop"),
        line(101, "pacemakerd[7]:  notice: Shutdown complete", "blue"),
        line(699, "pacemakerd[7]:  notice: Starting Pacemaker 2.1.7", "blue"),
        said(700, "Node blue state is now member"),
        said(700, "Node red state is now member"),
        said(701, "Initiating start operation shop_start_0 on red"),
        *lost(900, "red"),
        plan(901, "Move shop ( red -> blue )"),
        result(906, "start"),
    ]
    incidents, _ = diagnosed(tmp_path, {"blue/messages": sorted(log)})
    assert incidents[-1].begin.latest_us == at(900)
    assert incidents[-1].outages[-1].begin.earliest_us >= at(700)
    assert FactKind.RESTARTED not in {fact.kind for fact in incidents[-1].facts}


@pytest.mark.parametrize(("second", "nodes"), [(600, [{"red", "green"}]), (660, [{"red"}, {"green"}])])
def test_nodes_that_are_lost_together_share_a_finding(tmp_path, second, nodes):
    _, findings = diagnosed(tmp_path, {"messages": sorted([idle(0), *lost(600, "red"), *lost(second, "green")])})
    losses = sorted((finding for finding in findings if finding.rule == "node-lost"), key=lambda finding: finding.time)
    assert [{name for name in ("red", "green") if name in loss.title.split()} for loss in losses] == nodes
    assert ("they crashed" in losses[0].title) == (len(nodes) == 1)


def test_the_totals_have_every_service_and_no_column_without_a_figure(tmp_path):
    given = files(*hang(600), idle(900))
    titles, *rows = listed(tmp_path, given).split("Totals")[1].split("\n\n")[0].splitlines()[1:]
    assert titles.split() == ["Service", "Incidents", "Downtime", "Availability", "Observed"]
    assert [row.split()[0] for row in rows if row.startswith(("store", "mail"))] == ["store", "mail"]
    assert len(json.loads(listed(tmp_path, given, "--format", "json"))["services"]) == 2


def test_a_frozen_node_is_noted_and_widens_the_totals(tmp_path):
    pause = "corosync[5]: [MAIN  ] Corosync main process was not scheduled for 40000.0 ms (threshold is 800.0 ms)."
    given = files(line(600, pause, "blue"), idle(900))
    text = listed(tmp_path, given)
    assert "blue was frozen for about 40 s" in text
    assert "no incident" not in text
    assert json.loads(listed(tmp_path, given, "--format", "json"))["services"][0]["seconds"]["most"] >= 40


def test_planned_work_without_an_outage_shares_one_line(tmp_path):
    log = [result(0, "start"), said(0, "Node red state is now member")]
    for second in range(1000, 8000, 1000):
        log.append(said(second, "Creating shutdown request for red (state=S_IDLE)"))
        if second == 7000:
            log += [plan(second, "Move mail ( red -> blue )"), result(second + 1, "stop", name="mail", node="red")]
            log.append(result(second + 3, "start", name="mail"))
        log += [said(second + 5, "Node red state is now lost"), said(second + 500, "Node red state is now member")]
    text = " ".join(listed(tmp_path, {"messages": log}).split())
    assert text.count("red left the cluster cleanly") == 6
    assert "Also: 2026-11-23" in text
    assert "1 earlier (see --format json)" in text


def test_a_plan_with_escaped_tabs_shows_what_ran_on_a_lost_node(tmp_path):
    move = line(601, "pengine[8]:  notice: Move    shop#011(Started red -> blue)", "blue")
    [incident], _ = diagnosed(tmp_path, {"messages": sorted([idle(0), *lost(600, "red"), move, result(606, "start")])})
    assert list(incident.downtimes) == ["shop"]


def test_the_failed_start_of_a_replica_is_not_over_when_the_service_is_back(tmp_path):
    clone = [*CONFIGURATION[:2], CONFIGURATION[3], "clone shops shop meta promotable=true"]
    log = [result(0, "start"), result(0, "start", node="red"), result(1, "promote"), result(600, "monitor", "error")]
    log += [result(601, "demote"), result(602, "stop"), result(603, "start", "error"), result(604, "stop")]
    log += [result(605, "promote", node="red"), cleaned_up(900, "start_0"), result(901, "start")]
    _, findings = diagnosed(tmp_path, {"messages": log, "crm_configure.txt": clone})
    assert [finding.wording.outcome for finding in findings if "could not start" in finding.title] == [
        "resolved by 00:15:01"
    ]
