"""Each rule on files: what it must recognise, and what only looks like it."""

import re

import pytest

from ha_report.diagnosis.engine import findings_of, rules
from ha_report.views.build_summary import build_summary
from tests.support.all_cases import each_case
from tests.support.cluster_data import DATA, copied, data_of, diagnosed, diagnosed_copy, errors, without_one_line
from tests.support.each_row import by_id, for_each
from tests.support.small_cases import case_name, subject_of

POSITIVE = sorted(DATA.glob("*/positive*"))
NEAR_MISSES = sorted(DATA.glob("*/near-miss*"))
# What a finding may become when one of its proofs is gone: it says less, and nothing wrong.
WEAKER = {"unexplained", "start-failed", "monitor-failed"}


def name_of(case):
    return f"{case.parent.name}/{case.name}"


@for_each(rules(), by_id)
def test_every_rule_has_a_positive_case_and_a_near_miss(rule):
    assert list((DATA / rule.id).glob("positive*"))
    assert list((DATA / rule.id).glob("near-miss*"))


@each_case(map(case_name, POSITIVE))
def test_a_rule_matches_its_positive_case(case):
    assert subject_of(case.name) in {finding.rule for finding in case.findings}


@each_case(map(case_name, NEAR_MISSES))
def test_a_near_miss_does_not_match(case):
    assert subject_of(case.name) not in {finding.rule for finding in case.findings}


@pytest.mark.sweeps
@for_each(POSITIVE, name_of)
def test_losing_any_one_line_gives_no_wrong_cause(case):
    """Weaker or none is right: an error of another rule that claims to be sure is not."""
    whole = diagnosed_copy(case)
    known = {finding.rule for finding in whole}
    for line, sure in without_one_line(case, whole):
        wrong = {finding.rule for finding in sure} - known - WEAKER
        assert wrong == set(), f"without {line.file}:{line.line}: {line.text}"


def test_an_address_that_is_not_written_as_the_kernel_does_may_still_be_there():
    """resource-agents before 4.4.0 (issue 1357) do not find it again, so nobody need have removed it."""
    case = DATA / "address-removed-outside" / "positive"
    with copied(case) as folder:
        (folder / "node01/messages").write_text("Nov 23 02:02:17 node01 IPaddr2(r_ip)[9]: INFO: IP status = no\n")
        [before] = [finding for finding in diagnosed(folder) if finding.rule == case.parent.name]
        address = re.search(r"192\.168\.\d+\.\d+", before.title)[0]
        for path in (path for path in folder.rglob("*") if path.is_file()):
            path.write_bytes(path.read_bytes().replace(address.encode(), b"2001:DB8::0050"))
        [after] = [finding for finding in diagnosed(folder) if finding.rule == case.parent.name]
    assert (before.confidence, after.confidence) == ("certain", "likely")
    assert "2001:db8::50" in after.cause


def test_an_interface_that_is_set_down_is_not_said_to_be_missing_and_one_that_is_up_again_not_down():
    with copied(DATA / "ipaddr2-no-route" / "positive-down") as folder:
        [down] = [finding for finding in diagnosed(folder) if finding.rule == "ipaddr2-no-route"]
        shown = folder / "node02" / "ip_addr.txt"
        shown.write_text(shown.read_text().replace("<BROADCAST,MULTICAST>", "<BROADCAST,MULTICAST,UP,LOWER_UP>"))
        [again] = [finding for finding in diagnosed(folder) if finding.rule == "ipaddr2-no-route"]
    assert down.title.endswith("eth1 of node02 in 192.168.200.0/24 is down")
    assert "$ ip link set eth1 up" in down.remedy
    assert "is down" not in again.title
    assert "$ ip link set eth1 up" not in again.remedy


def test_resources_that_share_an_address_are_both_named_whichever_failed_and_before_any_has():
    shared = DATA / "ipaddr2-duplicate-address"
    [failed] = [finding for finding in diagnosed_copy(shared / "positive-shared") if finding.rule == shared.name]
    [waiting] = [finding for finding in diagnosed_copy(shared / "positive-configured") if finding.rule == shared.name]
    assert (failed.severity, failed.confidence, waiting.severity) == ("error", "certain", "warning")
    assert all("r_ip1" in finding.title and "r_ip2" in finding.title for finding in (failed, waiting))


def test_an_address_that_went_when_the_cluster_stopped_another_one_need_not_have_been_removed_by_anybody():
    findings = diagnosed_copy(DATA / "ipaddr2-duplicate-address" / "near-miss-other-address")
    [removed] = [finding for finding in findings if finding.rule == "address-removed-outside"]
    assert removed.confidence == "likely"
    assert "r_ip2" in removed.cause


@pytest.mark.parametrize(
    ("case", "said"),
    [
        ("positive-rule", "r_app is not started: no node is eligible to run it"),
        ("positive-utilization", "r_big is not started: no node is eligible to run it"),
        ("positive-ban", "r_ip and r_app are not started: banned from node01, and node02 is in standby"),
    ],
)
def test_a_stopped_resource_is_the_verdict_although_nothing_failed(case, said):
    with copied(DATA / "start-refused" / case) as folder, data_of(folder) as data:
        assert build_summary(data, findings_of(data), version="0").headline.sentence == said


def test_an_address_that_went_with_its_interface_is_one_story():
    findings = diagnosed_copy(DATA / "ipaddr2-nic-missing" / "positive-went")
    assert [finding.rule for finding in findings if finding.severity == "error"] == ["ipaddr2-nic-missing"]
    assert "_monitor_" in "".join(line.text for line in findings[0].evidence)


def test_a_down_interface_is_reported_before_an_address_without_nic_must_start_there():
    """findif asks for a connected route, and an interface that is down has none."""
    with copied(DATA / "ipaddr2-no-route" / "positive-down") as folder:
        for log in folder.rglob("pacemaker.log"):
            log.unlink()
        [warned] = [finding for finding in diagnosed(folder) if finding.rule == "ipaddr2-no-route"]
    assert (warned.severity, warned.node) == ("warning", "node02")
    assert "eth1 in 192.168.200.0/24 is down, and nic is not set" in warned.title
    assert "would fail to start" in warned.title
    assert "Nothing has failed" not in warned.cause  # without the logs, that is not known
    assert "$ ip link set eth1 up" in warned.remedy


@pytest.mark.parametrize("case", ["positive-both", "positive-two-causes", "positive-expired"])
def test_a_service_that_died_has_its_failure_cleared_on_each_node_that_it_died_on(case):
    findings = errors(diagnosed_copy(DATA / "service-died" / case))
    died = next(finding for finding in findings if finding.rule == "service-died")
    nodes = {"positive-both": ["node01", "node02"], "positive-two-causes": ["node02"], "positive-expired": []}[case]
    cleared = [line for line in died.remedy if "--cleanup" in line]
    assert cleared == [f"$ crm_resource --cleanup --resource r_app --node {node}" for node in nodes]
    assert [finding.rule for finding in findings] == (
        ["service-died", "address-removed-outside"] if case == "positive-two-causes" else ["service-died"]
    )


def test_a_ban_ended_by_failure_timeout_is_not_reported_as_current():
    [died] = errors(diagnosed_copy(DATA / "service-died" / "positive-expired"))
    assert "The failures of r_app on node01 were cleared or expired at 13:59:27." in died.cause
    assert "until a clean-up" not in died.cause


def test_a_past_failure_known_only_from_the_status_is_not_called_unexplained():
    """The last crm_mon lists it though the resource runs: what it was nobody can tell any more."""
    with copied(DATA / "failure-still-listed" / "positive-shown") as folder:
        shown = folder / "node01" / "crm_mon.txt"
        text = shown.read_text().replace("'not running'", "'error'")
        shown.write_text(text)
        over = diagnosed(folder)
        shown.write_text(
            text.replace("r_app\t(ocf:pacemaker:Dummy):\t Started", "r_app\t(ocf:pacemaker:Dummy):\t FAILED")
        )
        failed = diagnosed(folder)
        shown.write_text(text.replace("last updated 2026-11-23 14:20", "last updated 2026-11-23 14:11").replace(
            "Last updated: Mon Nov 23 14:20", "Last updated: Mon Nov 23 14:11"))  # fmt: skip
        fresh = diagnosed(folder)
    assert [finding.rule for finding in over if finding.rule in ("unexplained", "failure-still-listed")] == [
        "failure-still-listed"
    ]
    for findings in (failed, fresh):
        assert [finding.rule for finding in findings if finding.rule in ("unexplained", "failure-still-listed")] == [
            "unexplained"
        ]


@pytest.mark.parametrize(
    ("case", "rule", "said"),
    [
        ("daemon-died/positive-hung", "daemon-died", "r_app failed to stop on node02"),
        ("daemon-died/positive-node-lost", "daemon-died", "node01 lost contact with node02 at or before 14:08:49"),
        ("agent-missing/positive-no-permission", "agent-missing", "cannot be executed"),
        ("status-disagrees/positive-down", "status-disagrees", "the agent's monitor checks only that"),
        (
            "split-brain/positive-keys",
            "split-brain",
            "corosync cannot decrypt the packets from the other node",
        ),
        ("fencing-failed/positive-hung", "fencing-failed", "cannot be recovered until node02 is fenced"),
        ("fencing-failed/positive-glue", "fencing-failed", "The fencing of node01 failed at 06:26:47."),
    ],
)
def test_one_cause_is_one_error_and_says_what_it_is(case, rule, said):
    [only] = errors(diagnosed_copy(DATA / case))
    assert only.rule == rule
    assert said in only.cause


@pytest.mark.parametrize(
    ("case", "severity", "title"),
    [
        ("positive-ticket", "warning", "r_ip and r_app are not started: they need the ticket siteA"),
        ("positive-health", "error", "r_ip and r_app are not started: the health of node01 and node02 is red"),
        (
            "positive-unpromoted",
            "error",
            "No instance of c_st (p_st) is promoted, although it is running on node01 and node02; r_app is waiting for one",
        ),
    ],
)
def test_what_a_resource_without_failures_waits_for_is_stated_once(case, severity, title):
    """A site that stands by has no ticket, and that is no error."""
    findings = diagnosed_copy(DATA / "start-refused" / case)
    assert [(finding.severity, finding.title) for finding in findings if finding.rule == "start-refused"] == [
        (severity, title)
    ]


def test_a_signal_that_cluster_glue_does_not_name_is_known_by_the_answer_that_never_came():
    silent, named = (
        errors(diagnosed_copy(DATA / "agent-killed" / case))[0]
        for case in ("positive-heartbeat", "positive-heartbeat-debug")
    )
    assert (silent.rule, named.rule) == ("agent-killed", "agent-killed")
    assert "signal 9" in named.title
    assert "signal 9" not in silent.title


def test_bugs_without_symptoms_get_one_notice_per_package():
    findings = [
        finding for finding in diagnosed_copy(DATA / "known-issue" / "positive") if finding.rule == "known-issue"
    ]
    shown, listed = (
        [finding for finding in findings if finding.severity == severity] for severity in ("warning", "notice")
    )
    assert shown
    assert len({finding.title.split()[0] for finding in listed}) == len(listed) > 0
    assert all(finding.remedy[0].startswith("Update ") and finding.confidence == "possible" for finding in listed)
    assert findings.index(shown[0]) < findings.index(listed[0])


def test_of_two_nodes_that_were_lost_one_after_the_other_each_has_its_own_proof():
    """corosync names them by their ids."""
    first, second = (
        finding for finding in diagnosed_copy(DATA / "node-lost" / "positive-two") if finding.rule == "node-lost"
    )
    assert (first.node, second.node) == ("node02", "node03")
    for finding, own, other in ((first, "failed: 2", "failed: 3"), (second, "failed: 3", "failed: 2")):
        assert any(line.text.endswith(own) for line in finding.evidence)
        assert not any(line.text.endswith(other) for line in finding.evidence)


def test_monitors_with_the_same_interval_count_as_one():
    case = DATA / "risky-configuration" / "positive-intervals"
    with copied(case) as folder:
        before = [finding.title for finding in diagnosed(folder)]
        shown = folder / "node01" / "crm_configure.txt"
        text = shown.read_text()
        assert text.count("interval=10s") > 1
        shown.write_text(text.replace("interval=10s", "interval=11s", 1))
        after = [finding.title for finding in diagnosed(folder)]
    [twice] = [title for title in before if "two monitors" in title]
    assert twice == "p_st has two monitors with the interval 10 s, and only one of them runs"
    assert twice not in after


def test_a_program_that_only_a_probe_missed_is_said_to_matter_only_where_the_resource_may_run():
    """Nodes of an asymmetric cluster need not have what they never run."""
    with copied(DATA / "agent-missing" / "positive-probe") as folder:
        [elsewhere] = errors(diagnosed(folder))
        shown = folder / "node01" / "crm_mon.txt"
        shown.write_text(shown.read_text().replace("Started node01", "Stopped"))
        [nowhere] = errors(diagnosed(folder))
    assert "Only a probe failed, and r_my is running on another node." in elsewhere.cause
    assert "resource-discovery=never" not in nowhere.cause


def test_resets_are_not_put_down_to_fencing_that_is_off():
    with copied(DATA / "repeated-resets" / "positive") as folder:
        [before] = [finding for finding in diagnosed(folder) if finding.rule == "repeated-resets"]
        (folder / "crm.txt").write_text("primitive web Dummy\nproperty cib-bootstrap-options: stonith-enabled=false\n")
        [after] = [finding for finding in diagnosed(folder) if finding.rule == "repeated-resets"]
    assert "It was fenced" in before.cause
    assert "It was reset by a watchdog or by hand" in after.cause
