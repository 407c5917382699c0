"""Where nothing failed, nothing is called an error; and what the seed's cases say is found in them."""

import json
import shutil

import pytest

from ha_report.history.run_intervals import all_run_intervals
from ha_report.incidents.story.build_story import fact_steps
from tests.support.cluster_data import DATA, copied, data_of, diagnosed_copy, errors
from tests.support.outside import outside_files
from tests.support.paths import SHARED

pytestmark = pytest.mark.bulk

CORPUS = SHARED / "corpus" / "dev"
SEED = SHARED / "seed"
# No result of a failed operation, and yet an incident: Heartbeat of 2001 takes over from a node that it calls dead, and an agent
# reports that its container cannot be made; a resource ran on two nodes; an agent calls a function that is not installed.
INCIDENTS = {
    "corosynclog-1.1-plugin-ra-output",
    "syslog-heartbeat-2001",
    "syslog-2.0-wrapped-at-column-155",
    "halog-hb3-pm1.0-multiple-active",
}


def quiet_cases():
    for truth in outside_files("corpus/dev", "truth.json"):
        labels = json.loads(truth.read_text())
        if not labels["failed_operations"] and truth.parent.name not in INCIDENTS:
            yield truth.parent


@pytest.mark.corpus
@pytest.mark.parametrize("case", list(quiet_cases()), ids=lambda case: case.name)
def test_a_quiet_bundle_of_a_stranger_gives_no_error(case):
    assert errors(diagnosed_copy(case)) == []


def test_standby_a_move_a_restart_and_a_clean_stop_are_no_errors():
    """A healthy cluster of the lab, through all of it."""
    findings = diagnosed_copy(DATA / "quiet" / "healthy")
    assert errors(findings) == []
    assert findings[0].rule == "node-shutdown"


@pytest.mark.corpus
def test_the_one_line_of_a_failed_address_offers_the_unset_nic_and_says_what_to_collect():
    [finding] = errors(diagnosed_copy(SEED / "unknown-error"))
    assert (finding.rule, finding.confidence, finding.node) == ("ipaddr2-no-route", "possible", "minky0")
    assert "nic is not set" in finding.title
    assert {"$ ip address show", "$ ip link set INTERFACE up"} <= set(finding.remedy)


@pytest.mark.corpus
def test_differing_interface_names_are_reported_if_nic_is_unset():
    findings = diagnosed_copy(SEED / "nic-unset")
    assert errors(findings) == []
    [named] = [finding for finding in findings if "different names" in finding.title]
    assert "eth1 on node01" in named.title
    assert "eth2 on node02" in named.title


@pytest.mark.corpus
def test_the_only_address_of_an_interface_is_reported():
    findings = diagnosed_copy(SEED / "real-address")
    assert errors(findings) == []
    assert findings[0].rule == "ipaddr2-no-static-address"
    assert "promote_secondaries" in " ".join(findings[0].remedy)


@pytest.mark.corpus
@pytest.mark.parametrize(
    ("case", "begin", "end"), [("nic-unset", "16:55:21", "16:56:16"), ("real-address", "17:16:45", "17:18:42")]
)
def test_a_move_seen_only_in_snapshots_has_bounds_for_its_time(case, begin, end):
    with copied(SEED / case) as folder, data_of(folder) as data:
        assert [(stay.resource, stay.node) for stay in all_run_intervals(data)] == [
            ("p_ip", "node01"),
            ("p_ip", "node02"),
        ]
        [step] = [step for step in fact_steps(data) if step.facts[0].resource]
    assert step.sentence == f"p_ip moved from node01 to node02 between {begin} and {end}"


@pytest.mark.corpus
def test_an_outage_seen_by_ping_has_its_lost_and_late_packets():
    [outage] = [finding for finding in diagnosed_copy(SEED / "real-address") if finding.rule == "ping-outage"]
    assert "node03" in outage.title
    assert "about 1 s" in outage.title
    assert "icmp_seq 16" in outage.title
    assert "3.22 ms" in outage.cause


@pytest.mark.corpus
def test_what_could_not_be_stopped_is_not_said_to_run_nowhere():
    """One instance of the clone is failed on its node, the others are stopped."""
    [finding] = [
        finding
        for finding in errors(diagnosed_copy(CORPUS / "cib-stop-failure-with-fencing"))
        if finding.resource == "clvm"
    ]
    assert finding.title.startswith("clvm could not stop on pcmk-2")
    assert [
        part.sentence
        for part in finding.wording.parts
        if part.facts and "clvm " in part.sentence and "running" in part.sentence
    ] == ["clvm may still be running on pcmk-2."]


def test_a_snapshot_alone_shows_that_a_node_could_not_be_fenced(tmp_path):
    shutil.copy(DATA / "fencing-failed" / "positive" / "node01" / "crm_mon.txt", tmp_path)
    [first] = errors(diagnosed_copy(tmp_path))
    assert (first.rule, first.node) == ("fencing-failed", "node02")
    assert "The fencing of node02 failed 3 times" in first.cause


def test_fencing_that_failed_before_the_node_came_back_is_no_error(tmp_path):
    """Pacemaker lists it until somebody clears the history."""
    shown = (DATA / "fencing-failed" / "positive" / "node01" / "crm_mon.txt").read_text()
    shown = shown.replace("  * Node node02: UNCLEAN (offline)\n", "").replace("[ node01 ]", "[ node01 node02 ]")
    (tmp_path / "crm_mon.txt").write_text(shown)
    findings = diagnosed_copy(tmp_path)
    assert errors(findings) == []
    [failed] = [finding for finding in findings if finding.rule == "fencing-failed"]
    assert failed.claim.over_us is not None


@pytest.mark.parametrize("time", ["2024/09/07_15:44:19", "Sep 07 15:44:19"])
def test_agent_lines_with_the_name_before_the_time_are_read(tmp_path, time):
    """As those of resource-agents before 4.1 do."""
    said = [
        f"IPaddr2(VIP)[16985]:\t{time} ERROR: {words}"
        for words in ("Unable to find nic or netmask.", "[findif] failed")
    ]
    result = (
        "process_lrm_event:\tOperation VIP_start_0: unknown error (node=a, call=6, rc=1, cib-update=14, confirmed=true)"
    )
    with_result = [*said, f"Sep 07 15:44:19 [2135] a       crmd:   notice: {result}"]
    (tmp_path / "pacemaker.log").write_text("\n".join(with_result) + "\n")
    [first] = errors(diagnosed_copy(tmp_path))
    assert (first.rule, first.confidence) == ("ipaddr2-no-route", "likely")
    assert first.evidence[0].text.endswith("ERROR: Unable to find nic or netmask.")
