"""A title and a Cause say what the files show, no more surely than the screen, and name the service."""

import re
import shutil
from datetime import UTC
from typing import NamedTuple

import pytest

from ha_report import demo
from ha_report.cluster.model.client_path import Question
from ha_report.common.translation import Phrase
from ha_report.history.client_path.unreachable import onset_of, start_of
from ha_report.incidents.chain.model import ChainRole
from ha_report.incidents.chain.of_findings import finding_link
from ha_report.incidents.lapses import lapses_of
from ha_report.results.finding_wording import WHAT_LED_TO_IT, WHETHER_FAULT_CAUSED_IT, Gist
from tests.evidence.unnoticed import database_bundles
from tests.reports.postmortem.shop_cluster import (
    agent,
    bundle,
    cause,
    chain_in,
    edit,
    failed_restart,
    logged,
    operation,
    postmortem,
    power_loss,
    sudo,
    title,
)
from tests.reports.sample_data import NO_ROUTE
from tests.support.all_cases import FIELD, each_case
from tests.support.cluster_data import data_of
from tests.support.timed_logs import write

STATUS = """Cluster Summary:
  * Stack: corosync
  * Current DC: ash (version 2.1.5) - partition with quorum
  * Last updated: Tue Mar 10 10:00:00 2026

Node List:
  * Node ash: standby (on-fail)
  * Node elm: {elm}

Full List of Resources:
  * Resource Group: shop:
    * vip\t(ocf:heartbeat:IPaddr2):\t Stopped
    * web\t(ocf:heartbeat:apache):\t Stopped

Failed Resource Actions:
  * web 10s-interval monitor on ash returned 'not running' at Tue Mar 10 09:58:00 2026"""
FAILED_SAVE = (
    "# Failed opening the temp RDB file temp-9.rdb (in server root dir /srv/redis) for saving: Permission denied"
)


@pytest.mark.parametrize(
    ("elm", "words"),
    [
        ("standby", "elm is in standby, and a failure has put ash in standby (on-fail=standby)"),
        ("standby (on-fail)", "started: a failure has put ash and elm in standby (on-fail=standby)"),
    ],
)
def test_a_standby_that_a_failure_caused_is_told_as_such(tmp_path, elm, words):
    assert words in cause(write(tmp_path, {"status.txt": [STATUS.format(elm=elm)]}))


def test_a_fault_without_a_known_writer_stands_alone(tmp_path):
    text = title(write(tmp_path, {"paste.txt": ["ERROR: cannot create /srv/run/shop (does not start with /var/run)"]}))
    assert "/srv/run/shop is missing" in text
    assert "reports a problem" not in text
    assert text.endswith("(likely)")


def test_the_words_of_an_agent_do_not_pass_for_our_reason(tmp_path):
    folder = bundle(tmp_path, agent(1002.5, "node01 must force a new ledger"), *failed_restart(1000))
    assert "on node01; Dummy said “node01 must force a new ledger”" in cause(folder)


def test_a_failure_on_two_nodes_has_both_in_the_title(tmp_path):
    text = title(bundle(tmp_path, *failed_restart(1000), *operation(1006, "start", "node02", "error")))
    assert "node01" in text
    assert "node02" in text


def test_a_lost_node_comes_with_the_service_that_may_be_down(tmp_path):
    assert title(bundle(tmp_path, *power_loss(1000)[:2])).startswith("# shop possibly down: node01 ")


@pytest.mark.parametrize(
    ("command", "is_named"), [("nft -f /etc/baseline.nft", True), ("ip link set eth1 down", False)]
)
def test_a_firewall_change_before_a_loss_is_in_the_title(tmp_path, command, is_named):
    folder = bundle(tmp_path, sudo(999, command, "node01"), *power_loss(1000), *operation(1007, "start", "node02"))
    assert title(folder).endswith("after a firewall change on node01") is is_named


def test_a_title_names_the_resource_although_nothing_else_fits(tmp_path):
    name = "switch-" + "of-the-second-rack-" * 3 + "in-hall-7"
    folder = bundle(tmp_path, operation(990, "monitor", "node02", "error", resource=name)[1])
    assert title(folder) == f"# Incident report on {name}"


@pytest.mark.parametrize(("user", "is_link"), [("mara", True), ("ines", False)])
def test_the_edit_before_a_restart_is_a_link_if_one_person_made_both(tmp_path, user, is_link):
    shutil.unpack_archive(FIELD["field/services/gunicorn-new-variable"] / "bundle.tar.xz", tmp_path)
    for log in tmp_path.rglob("*.log"):
        log.write_bytes(re.sub(rb"mara(?= : .*releases/42)", user.encode(), log.read_bytes()))
    triggers = chain_in(tmp_path).of_role(ChainRole.TRIGGER)
    assert any("to restart enrol" in link.text for link in triggers)
    assert any("releases/42" in link.text for link in triggers) is is_link


class Address(NamedTuple):
    resource: str
    node: str
    time_us: int


def test_a_wrong_listener_may_be_older_than_the_last_move_of_its_address(tmp_path):
    moved = *operation(1000, "stop", "node01"), *operation(1002, "start", "node02"), logged(1100, "Ended")
    with data_of(bundle(tmp_path, *moved), UTC) as data:
        path = Address(resource="shop", node="node02", time_us=data.window_us[1])
        assert onset_of(data, path, Question.LISTENER)[0].earliest_us < start_of(data, path)
        assert onset_of(data, path, Question.FIREWALL)[0].earliest_us == start_of(data, path)


@pytest.mark.parametrize(
    ("first", "last", "begins"),
    [(900, 1000, [(900, 900)]), (50, 1000, [(102, 102)]), (900, 930, [])],
    ids=["since a time", "since before the start", "over"],
)
def test_a_redis_that_keeps_failing_to_save_may_be_down(tmp_path, first, last, begins):
    log = [(110, "* Ready to accept connections"), *((second, FAILED_SAVE) for second in range(first, last, 5))]
    with database_bundles.reading(
        database_bundles.bundle(tmp_path, 1000 if begins else 3000, log, agent="redis")
    ) as data:
        lapses = lapses_of(data)
        assert [database_bundles.seconds_of(lapse.begin) for lapse in lapses] == begins
        assert not any(lapse.is_certain for lapse in lapses)


@each_case(["field/machines/rebooted-not-enabled"])
def test_a_standby_after_the_spare_had_stayed_away_does_not_stand_before_that_fault(case):
    fault, standby, *_ = case.report.main_incident.chain.links
    assert (fault.role, standby.role) == (ChainRole.FAULT, ChainRole.SEQUEL)
    assert "put node1 in standby" in standby.text


def test_a_timeout_that_was_cut_and_then_ran_out_leaves_no_question(tmp_path):
    path = "/cib/configuration/resources/primitive[@id='shop']/operations"
    added = f'++ {path}:  <op id="shop-stop" name="stop" interval="0" timeout="2s"/>'
    log = *edit(990, 7, added), *operation(1000, "stop", "node01", "Timed Out after 2s")
    row = cause(bundle(tmp_path, *log))
    assert "timeout" in row
    assert "To be completed" not in row


@each_case(["field/desk/hana-sfail-no-takeover"])
def test_the_reason_why_no_node_may_take_over_is_told_once(case):
    loss, refusal = case.report.main_incident.chain.links
    assert "node02 was lost" in loss.text
    assert "out of sync" in refusal.text


def test_a_failed_check_before_a_failed_start_is_no_change_to_ask_about(tmp_path):
    failure = operation(999, "monitor", "node01", "not running")[1]
    reason = agent(1002.5, "Setup problem: couldn't find command: wget")
    folder = bundle(tmp_path, failure, reason, *failed_restart(1000))
    [trigger] = chain_in(folder).of_role(ChainRole.TRIGGER)
    assert "health check" in trigger.text
    assert "meant to do" not in postmortem(folder)


def test_the_team_is_asked_about_a_change_that_set_the_incident_off():
    assert "What was the change meant to do?" in postmortem(demo.path("outage"))


@pytest.mark.parametrize(("confidence", "doubt"), [("certain", ""), ("likely", " (likely)")])
def test_the_cause_below_a_headline_on_a_change_is_no_surer_than_its_finding(confidence, doubt):
    gist = Gist("shop failed after its state was changed", failure=Phrase("the path is missing"), has_effects=True)
    finding = NO_ROUTE._replace(confidence=confidence, wording=NO_ROUTE.wording._replace(gist=gist))
    assert finding_link(ChainRole.FAULT, finding).detail == f"The path is missing{doubt}"


@each_case(["field/live/fence-map-swapped"])
def test_the_fencing_that_hit_the_wrong_node_is_the_title_and_precedes_its_effect(case):
    assert "wrong plug" in case.report.postmortem.title
    _, wrong_plug, silence, *_ = case.report.main_incident.chain.links
    assert "wrong plug" in wrong_plug.text
    assert "node02 went silent" in silence.text


@each_case(["field/week/20-whole-period"])
def test_the_check_that_ended_an_outage_in_maintenance_is_not_its_title(case):
    assert "told not to manage pgsql" in case.report.postmortem.title


@each_case(["field/first-day/carrier-lost"])
def test_an_unnoticed_outage_that_may_be_older_than_the_period_leaves_its_total_open(case):
    [total] = case.report.overview.services
    assert total.listed.downtime.latest_us is None


@each_case(["field/standbys/02-pg-sync-walsender-hung"])
def test_a_title_without_room_for_the_cause_of_an_unnoticed_outage_has_the_words_of_the_list(case):
    assert "commits waited for a synchronous standby" in case.report.postmortem.title


@pytest.mark.parametrize(("question", "is_told"), [(WHETHER_FAULT_CAUSED_IT, True), (WHAT_LED_TO_IT, False)])
def test_a_fault_that_was_only_found_beside_a_failure_does_not_read_as_its_reason(question, is_told):
    finding = NO_ROUTE._replace(wording=NO_ROUTE.wording._replace(open_question=question))
    assert finding_link(ChainRole.FAULT, finding).text.endswith(f"({question})") is is_told
