"""What the headline of a report without failures says of the status, the logs and the changes of an administrator."""

import pytest

from ha_report.answer.healthy_headline import is_healthy, no_failure_headline, signs_of_trouble
from ha_report.answer.service_checks import all_clear_basis
from ha_report.incidents.service_state import service_state
from ha_report.results.claim import Claim, Topic
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from tests.incidents.pacemaker_lines import idle, result
from tests.support.timed_logs import line, logs

END = 20 * 3600
LOG = [result(END - 900, "start"), idle(END)]
STANDBY = ("Node red: standby", "Online: [ blue ]")
DRBD = [
    "version: 8.4.11 (api:1/proto:86-101)",
    " 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----",
    "    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0",
]


def status(shop="Started blue", nodes=("Online: [ blue red ]",), more=()):
    return [
        "Cluster Summary:",
        "  * Current DC: blue (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 20:00:00 2026",
        "Node List:",
        *(f"  * {row}" for row in nodes),
        "Full List of Resources:",
        f"  * shop\t(ocf:heartbeat:Dummy):\t {shop}",
        *more,
    ]


def headline(folder, files, *findings):
    with logs(folder, files) as data:
        return no_failure_headline(data, findings, findings, service_state(data))


def held_back(*parts, **fields):
    return Finding(
        wording=FindingWording(title="It is held back", parts=parts),
        severity="notice",
        claim=Claim(Topic.HELD_BACK),
        **fields,
    )


def test_a_change_is_told_with_its_cause_and_its_last_effect_alone(tmp_path):
    change = held_back(
        Part(Aspect.CAUSE, "Somebody asked for it."),
        Part(Aspect.RULED_OUT, "A full disk."),
        Part(Aspect.IMPACT, "It moved."),
        Part(Aspect.IMPACT, "No spare is left."),
    )
    cause = headline(tmp_path, {"crm_mon.txt": status(), "messages": LOG}, change).cause
    assert cause.startswith("It is held back. Somebody asked for it. No spare is left. The files")


@pytest.mark.parametrize(
    ("finding", "is_reminded"),
    [
        (held_back(node="red"), True),
        (held_back(node="blue"), False),
        (held_back(resource="shop"), True),
        (held_back(resource="old"), False),
        (Finding(severity="notice", node="red"), False),
    ],
)
def test_an_all_clear_reminds_of_a_standby_and_of_a_service_that_is_meant_to_run(tmp_path, finding, is_reminded):
    shown = status(nodes=STANDBY, more=["  * old\t(ocf:heartbeat:Dummy):\t Stopped (disabled)"])
    found = headline(tmp_path, {"crm_mon.txt": shown, "messages": LOG}, finding)
    assert found.is_healthy
    assert (found.reminder is finding) is is_reminded


@pytest.mark.parametrize(
    ("shown", "sign"),
    [
        (status("FAILED blue (blocked)"), "shop was blocked"),
        (status("FAILED blue"), "shop was marked as failed"),
        (status("Stopped"), "shop was not running"),
        (status(nodes=["Online: [ blue ]", "OFFLINE: [ red ]"]), "red was"),
    ],
)
def test_trouble_in_a_status_makes_a_warning_of_the_lack_of_failures(tmp_path, shown, sign):
    found = headline(tmp_path, {"crm_mon.txt": shown})
    assert (found.severity, found.is_healthy) == ("warning", False)
    assert found.sentence.startswith("No failed operation")
    assert sign in found.cause


def test_a_disabled_resource_is_not_counted_among_those_that_should_run(tmp_path):
    shown = status("Stopped", more=["  * old\t(ocf:heartbeat:Dummy):\t Stopped (disabled)"])
    cause = headline(tmp_path, {"crm_mon.txt": shown}).cause
    assert "In the snapshot, shop was not running." in cause
    assert "which is not a failure: old." in cause


@pytest.mark.parametrize(
    ("count", "node_of_finding", "is_told"), [(2, "red", True), (2, "blue", False), (0, "red", False)]
)
def test_a_fail_count_is_a_sign_of_trouble_unless_a_finding_explains_it(tmp_path, count, node_of_finding, is_told):
    counts = ["Migration Summary:", "  * Node: blue:", f"    * shop: migration-threshold=5 fail-count={count}"]
    with logs(tmp_path, {"crm_mon.txt": status(more=counts)}) as data:
        signs = signs_of_trouble(data, [Finding(resource="shop", node=node_of_finding)])
    assert [f"shop {count} on blue" in sign for sign in signs] == [True] * is_told


@pytest.mark.parametrize(("findings", "severity"), [([], "notice"), (["notice"], "notice"), (["warning"], "warning")])
def test_calm_logs_without_a_status_are_no_all_clear_and_no_alarm(tmp_path, findings, severity):
    found = headline(tmp_path, {"messages": LOG}, *(Finding(severity=each) for each in findings))
    assert (found.severity, found.is_healthy) == (severity, False)
    assert "The files of blue cover" in found.cause


@pytest.mark.parametrize(
    ("files", "findings", "words"),
    [
        ({"drbd.txt": DRBD}, [], "DRBD is connected and up to date"),
        ({"drbd.txt": DRBD}, [Finding(severity="notice")], "No cluster data"),
        ({"crm_configure.txt": ["primitive shop ocf:heartbeat:Dummy"]}, [], "but not what runs"),
    ],
)
def test_files_that_do_not_show_the_cluster_give_no_all_clear(tmp_path, files, findings, words):
    found = headline(tmp_path, files, *findings)
    assert (found.severity, found.is_healthy) == ("warning", False)
    assert words in found.sentence


@pytest.mark.parametrize(
    ("files", "words"), [({"messages": LOG}, "recorded no failure in this period"), ({}, "no cluster log was read")]
)
def test_only_a_log_shows_that_nothing_failed_in_a_period(tmp_path, files, words):
    found = headline(tmp_path, {"crm_mon.txt": status(), **files})
    assert words in found.sentence
    assert "no cluster messages" not in found.cause


@pytest.mark.parametrize(("severity", "is_well"), [("notice", True), ("warning", False), ("error", False)])
def test_a_cluster_is_healthy_only_if_all_findings_are_notices(tmp_path, severity, is_well):
    with logs(tmp_path, {"crm_mon.txt": status()}) as data:
        assert is_healthy(service_state(data), [Finding(severity=severity)]) is is_well


@pytest.mark.parametrize(
    ("row", "is_named"),
    [
        ("(ocf:heartbeat:Dummy):\t Started blue (unmanaged)", True),
        ("(ocf:heartbeat:Dummy):\t Started blue", False),
        ("(ocf:heartbeat:Dummy):\t Stopped (unmanaged)", False),
        ("(ocf:heartbeat:Dummy):\t FAILED blue (unmanaged)", False),
        ("(stonith:fence_apc):\t Started blue (unmanaged)", False),
    ],
)
def test_an_all_clear_names_the_running_services_that_no_monitor_may_cover(tmp_path, row, is_named):
    with logs(tmp_path, {"crm_mon.txt": status(more=[f"  * thing\t{row}"])}) as data:
        assert ("may not cover thing" in all_clear_basis(data)) is is_named


def test_the_nodes_whose_files_were_read_are_named_in_order(tmp_path):
    nodes = ["amber", "blue", "red"]
    files = {f"{node}/messages": [result(END - 900, "probe", "not running", node=node)] for node in nodes[::-1]}
    assert "The files of amber, blue and red cover" in headline(tmp_path, files).cause


def test_a_status_that_lists_only_nodes_is_cluster_data(tmp_path):
    found = headline(tmp_path, {"crm_mon.txt": status(nodes=["Online: [ blue ]", "OFFLINE: [ red ]"])[:-2]})
    assert found.sentence.startswith("No failed operation")


def test_a_log_without_cluster_messages_is_not_called_unread(tmp_path):
    found = headline(tmp_path, {"crm_mon.txt": status(), "messages": [line(END - 60, "cron[3]: tick", "blue")]})
    assert "no cluster log was read" not in found.sentence


@pytest.mark.parametrize(
    ("operation", "state", "is_named"),
    [
        ("op monitor interval=0", "Started blue", True),
        ("op monitor interval=10s enabled=false", "Started blue", True),
        ("op start timeout=60s", "Started blue", True),
        ("op monitor interval=10s", "Started blue", False),
        ("op monitor interval=0", "Stopped", False),
    ],
)
def test_an_all_clear_does_not_rest_on_a_monitor_that_never_runs(tmp_path, operation, state, is_named):
    files = {
        "crm_mon.txt": status(more=[f"  * thing\t(ocf:heartbeat:Dummy):\t {state}"]),
        "crm.txt": ["node 1: blue", f"primitive thing ocf:heartbeat:Dummy {operation}"],
    }
    with logs(tmp_path, files) as data:
        assert ("may not cover thing" in all_clear_basis(data)) is is_named
