"""What only a list shows, from before the logs of a bundle, is no incident unless its effect lasts."""

import json

import pytest
from click.testing import CliRunner

from ha_report.cluster.model.state_causes import Onset
from ha_report.commands.main import main
from ha_report.common.times import SECOND
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.model import FactKind
from ha_report.history.nodes.absences import absences_of
from ha_report.incidents.all_incidents import incidents_of
from ha_report.incidents.before_the_logs import split_at_crash
from ha_report.incidents.trouble_pieces import trouble_pieces
from tests.incidents.small_cluster import fenced, lost
from tests.support.all_cases import each_case
from tests.support.cluster_data import data_of
from tests.support.paths import ROOT
from tests.support.timed_logs import line, logs, write

NOON = 12 * 3600
FENCING = [
    "Fencing History:",
    "  * reboot of red successful: delegate=blue, client=crmd.9, origin=blue, completed='2026-11-23 11:50:00Z'",
]
FAILURE = [
    "Failed Resource Actions:",
    "  * shop_monitor_10000 on blue 'not running' (7): call=9, status='complete', last-rc-change='2026-11-23 11:50:00Z'",
]


def status(history, nodes=("Online: [ blue red ]",), shop="Started blue"):
    return [
        "Cluster Summary:",
        "  * Current DC: blue (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 12:00:00 2026",
        "",
        "Node List:",
        *(f"  * {row}" for row in nodes),
        "",
        "Full List of Resources:",
        f"  * shop\t(ocf:heartbeat:Dummy):\t {shop}",
        "",
        *history,
    ]


def idle(second, node="blue"):
    return line(second, "pacemaker-controld[9]:  notice: State transition S_TRANSITION_ENGINE -> S_IDLE", node)


def incidents_in(folder, files):
    with logs(folder, files) as data:
        return incidents_of(data)


def bundle(shown):
    return {"blue/messages": [idle(NOON - 480), idle(NOON)], "blue/crm_mon.txt": shown}


@pytest.mark.parametrize("history", [FENCING, FAILURE])
def test_what_was_over_before_the_logs_is_not_listed(tmp_path, history):
    folder = write(tmp_path, bundle(status(history)))
    listing = json.loads(CliRunner().invoke(main, ["list", str(folder), "--format", "json"]).stdout)
    assert listing["incidents"] == []
    assert not [note for note in listing["notes"] if "shop failed its monitor" in note or "fenced" in note]


def test_the_older_tail_of_a_services_log_does_not_make_a_fencing_a_finding(tmp_path):
    tail = ["==> /var/log/shop.log <==", line(NOON - 3000, "shop[3]: ready", "blue")]
    with logs(tmp_path, bundle(status(FENCING)) | {"blue/service_logs.txt": tail}) as data:
        assert "fenced-without-log" not in {finding.rule for finding in findings_of(data)}


@pytest.mark.parametrize(
    "shown", [status(FENCING, nodes=("Online: [ blue ]", "OFFLINE: [ red ]")), status(FAILURE, shop="Stopped")]
)
def test_it_is_an_incident_while_its_effect_lasts(tmp_path, shown):
    [incident] = incidents_in(tmp_path, bundle(shown))
    assert incident.troubles


def test_a_fencing_is_an_incident_if_the_logs_begin_with_the_boot_after_it(tmp_path):
    journal = [line(NOON - 560, "kernel: Linux version 6.1.0-50-amd64 (gcc 12.2.0)", "red"), idle(NOON, "red")]
    assert len(incidents_in(tmp_path, {"red/messages": journal, "red/crm_mon.txt": status(FENCING)})) == 1


def test_a_fenced_node_did_not_return_just_when_a_restarted_peer_first_sees_it(tmp_path):
    seen = line(NOON - 100, "pacemaker-controld[9]:  notice: Node red state is now member", "blue")
    files = {"blue/messages": [idle(NOON - 480), seen, idle(NOON)], "blue/crm_mon.txt": status(FENCING)}
    with logs(tmp_path, files) as data:
        [absence] = absences_of(data, "red")
        assert absence.end.latest_us - absence.end.earliest_us == 500 * SECOND
        assert incidents_of(data) == []


def test_an_excerpt_does_not_hide_what_a_status_lists(tmp_path):
    assert len(incidents_in(tmp_path, {"messages": [idle(NOON)], "status.txt": status(FENCING)})) == 1


def test_a_recorded_failure_does_not_begin_the_incident_of_a_later_crash():
    with data_of(ROOT / "tests/data/machines/kernel-panic") as data:
        failure, crash = incidents_of(data)
    assert [fact.kind for fact in failure.facts] == [FactKind.FAILED]
    assert (crash.troubles[0].kind, crash.lasts) == (FactKind.ABSENT, True)
    assert crash.begin == crash.troubles[0].begin


@pytest.mark.long
@each_case(["field/machines/sbd-disk-lost--collect"])
@pytest.mark.parametrize(
    "message", ["puppet-agent[7]: Applied catalog", "systemd[1]: fwupd.service: Failed with result 'exit-code'."]
)
def test_an_unrelated_log_beside_a_bundle_does_not_move_the_start_of_its_logs(case, message):
    with case.copy() as folder:
        (folder / "other.log").write_text(f"2026-12-26T14:00:00+00:00 node2 {message}\n" * 3)
        with data_of(folder) as data:
            assert [each.begin for each in incidents_of(data)] == [each.begin for each in incidents_of(case.data)]


@pytest.mark.parametrize(("onset", "groups"), [(Onset.PANIC, 2), (Onset.FENCED, 1)])
def test_a_recorded_failure_is_set_apart_from_a_crash_but_not_from_a_fencing(onset, groups):
    with data_of(ROOT / "tests/data/machines/kernel-panic") as data:
        pieces = [
            piece._replace(trouble=piece.trouble.with_onset(onset)) if piece.trouble.onset else piece
            for piece in trouble_pieces(data)
        ]
        assert len(split_at_crash(data, pieces)) == groups


@pytest.mark.parametrize(("operation", "groups"), [("monitor_10000", 2), ("stop_0", 1)])
def test_a_node_that_is_reset_for_a_recorded_failed_stop_did_not_crash_by_itself(tmp_path, operation, groups):
    failure = (
        f"  * shop_{operation} on red 'error' (1): call=9, status='complete', last-rc-change='2026-11-23 11:51:50Z'"
    )
    log = [
        idle(NOON - 480),
        *lost(NOON - 470, "red", "blue"),
        fenced(NOON - 465, "red", "blue"),
        idle(NOON),
    ]
    shown = status(["Failed Resource Actions:", failure], nodes=("Online: [ blue ]", "OFFLINE: [ red ]"))
    with logs(tmp_path, {"blue/messages": log, "blue/crm_mon.txt": shown}) as data:
        assert len(split_at_crash(data, trouble_pieces(data))) == groups
