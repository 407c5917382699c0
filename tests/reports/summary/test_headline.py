import dataclasses

import pytest

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource
from ha_report.cluster.model.core import FailCount, InputFile, NodeState, ResourceState, Snapshot, Source
from ha_report.results.claim import Claim, Depth, Topic
from ha_report.results.finding import Links
from ha_report.views.build_report import build_report
from reports.terminal import full_view
from tests.reports.sample_data import (
    NO_ROUTE,
    VERSION,
    cluster_data,
    event,
    log,
    nic_none,
    quiet,
)
from tests.support.cluster_data import data_of
from tests.support.finding_numbers import with_numbers


def verdict(data_, *findings):
    return build_report(data_, with_numbers(findings), version=VERSION).headline


def test_an_error_leads_over_a_warning_whatever_their_order():
    warning = NO_ROUTE._replace(severity="warning").reworded(title="A node is lost")
    for findings in ((NO_ROUTE, warning), (warning, NO_ROUTE)):
        headline = verdict(nic_none(), *findings)
        assert (headline.sentence, headline.confidence) == (NO_ROUTE.title, "certain")


def test_without_a_finding_the_failed_operation_is_the_verdict_and_the_cause_is_said_to_be_unknown():
    headline = verdict(nic_none())
    assert headline.sentence == "r_ip failed to start on node02"
    assert headline.severity == "error"
    assert headline.confidence is None


def test_a_finding_that_claims_no_cause_is_shown_without_a_confidence():
    assert verdict(nic_none(), NO_ROUTE._replace(claim=Claim(depth=Depth.FAILURE))).confidence is None


def test_a_warning_does_not_hide_a_failed_operation():
    headline = verdict(nic_none(), NO_ROUTE._replace(severity="warning"))
    assert headline.sentence.startswith("r_ip failed to start")


def test_errors_in_the_logs_are_reported_without_a_failed_operation():
    headline = verdict(
        cluster_data(
            [event(1, "boom", level="error"), event(2, "Quorum lost", level="warning")], inputs=[log("a", "n")]
        )
    )
    assert headline.severity == "warning"
    assert "The logs contain 1 error and 1 warning." in headline.cause


def test_a_node_that_is_down_in_the_snapshot_is_reported_without_a_failed_operation():
    nodes = [NodeState("node01", "online"), NodeState("node02", "UNCLEAN (offline)")]
    stuck = ResourceState("r_app", node="node02", failed=True, blocked=True)
    headline = verdict(cluster_data([event(1, "x")], inputs=[log("a", "n")], nodes=nodes, resources=[stuck]))
    assert headline.severity == "warning"
    assert headline.cause.startswith("In the snapshot, node02 was UNCLEAN (offline) and r_app was blocked. ")


def test_fail_counts_reveal_failures_that_nothing_else_shows():
    headline = verdict(
        cluster_data([event(1, "x")], inputs=[log("a", "n")], fail_counts=[FailCount("r_ip", "node02", "3")])
    )
    assert headline.severity == "warning"
    assert headline.cause.startswith("Fail counts show failures that are not in these files: r_ip 3 on node02. ")


def test_an_all_clear_covers_only_the_files_that_were_read():
    headline = verdict(quiet())
    assert headline.sentence == "No failed operation found in 1 file"
    assert "The files of node01 cover 2026-11-23 02:01:28 UTC." in headline.cause
    assert "understood" not in headline.cause
    assert "There may be failures that these files do not cover." in headline.cause


def test_files_without_cluster_data_give_no_all_clear():
    headline = verdict(cluster_data(inputs=[log("messages", None)]))
    assert headline.sentence == "No cluster data found in 1 file"
    assert headline.severity == "warning"


def shown(read):
    return "\n".join(full_view.lines(build_report(read, [], version=VERSION), colour=False))


def test_reading_nothing_gives_no_all_clear():
    skipped = dataclasses.replace(log("core", None), skipped="binary")
    headline = verdict(cluster_data(inputs=[skipped]))
    assert headline.sentence == "Nothing could be read, so it is not known whether anything failed"
    assert "core: skipped, binary" in shown(cluster_data(inputs=[skipped]))


def test_a_file_that_was_skipped_is_named_where_nothing_failed():
    skipped = dataclasses.replace(log("b", "node02"), skipped="permission denied")
    read = cluster_data([event(1, "Quorum acquired")], inputs=[log("a", "node01", 1), skipped])
    assert verdict(read).sentence == "No failed operation found in 1 file"
    assert "b: skipped, permission denied" in shown(read)


def with_target_roles(*resources, stopped, **roles):
    """Return the data of a quiet cluster in which `stopped` is, with what is configured for each of `resources`."""
    configured = [
        ConfiguredResource(
            name, None, kind, {}, {"target-role": roles[name]} if name in roles else {}, (), children, PLACE, {}
        )
        for name, kind, children in resources
    ]
    facts = FileFacts(PLACE.file, None, None, Configuration("cib", tuple(configured)))
    states = [ResourceState(name, role="Stopped") for name in stopped]
    shown = Snapshot("crm_mon.txt", "crm_mon-text", resources=states)
    return cluster_data([event(1, "x")], inputs=[log("a", "n")], resources=states, facts=[facts], snapshots=[shown])


PLACE = Source("node01/cib.xml", 9)
IP, WEB = ("r_ip", "primitive", ()), ("r_web", "primitive", ())
GROUP = ("g_svc", "group", ("r_ip", "r_web"))


def test_a_disabled_resource_raises_no_warning():
    headline = verdict(with_target_roles(IP, stopped=["r_ip"], r_ip="Stopped"))
    assert (headline.sentence, headline.severity) == ("No failed operation found in 1 file", "notice")
    assert headline.cause.startswith("Disabled by target-role, which is not a failure: r_ip. ")
    assert "was not running" not in headline.cause


def test_what_is_disabled_with_its_group_is_disabled_too():
    headline = verdict(with_target_roles(IP, WEB, GROUP, stopped=["r_ip", "r_web"], g_svc="stopped"))
    assert headline.severity == "notice"
    assert headline.cause.startswith("Disabled by target-role, which is not a failure: r_ip and r_web. ")


def test_an_enabled_member_of_a_disabled_group_raises_a_warning():
    headline = verdict(with_target_roles(IP, WEB, GROUP, stopped=["r_ip", "r_web"], g_svc="Stopped", r_ip="Started"))
    assert headline.severity == "warning"
    assert headline.cause.startswith("In the snapshot, r_ip was not running. ")


@pytest.mark.parametrize("role", ["Started", "Slave", "Unpromoted", "Stop"])
def test_a_resource_stopped_without_a_request_raises_a_warning(role):
    headline = verdict(with_target_roles(IP, stopped=["r_ip"], r_ip=role))
    assert (headline.severity, headline.sentence) == (
        "error",
        "r_ip was not running; ha-report found no reason in these files",
    )


def test_of_two_stopped_resources_only_the_enabled_one_is_flagged():
    headline = verdict(with_target_roles(IP, WEB, stopped=["r_ip", "r_web"], r_ip="Stopped"))
    assert (headline.severity, headline.sentence) == (
        "error",
        "r_web was not running; ha-report found no reason in these files",
    )


def test_a_disabled_resource_that_failed_is_flagged():
    made = with_target_roles(IP, stopped=["r_ip"], r_ip="Stopped")
    made.resources = [ResourceState("r_ip", role="Stopped", failed=True)]
    assert verdict(made).severity == "warning"


def test_why_something_does_not_run_is_the_verdict_and_advice_on_it_is_not():
    barred = NO_ROUTE._replace(rule="start-refused", severity="warning").reworded(title="r_ip is barred")
    advice = barred._replace(rule="risky-configuration", claim=Claim(Topic.RISK, Depth.ADVICE)).reworded(
        title="r_ip has no monitor"
    )
    stopped = with_target_roles(IP, stopped=["r_ip"])
    assert verdict(stopped, barred, advice).sentence == "r_ip is barred"
    assert verdict(stopped, advice).sentence == "r_ip was not running; ha-report found no reason in these files"


def test_why_a_node_is_down_is_the_verdict():
    nodes = [NodeState("node01", "online"), NodeState("node02", "OFFLINE")]
    shown = Snapshot("crm_mon.txt", "crm_mon-text", nodes=nodes)
    away = cluster_data([event(1, "x")], inputs=[log("a", "n")], nodes=nodes, snapshots=[shown])
    shutdown = NO_ROUTE._replace(rule="node-shutdown", severity="notice", resource=None).reworded(
        title="node02 was shut down"
    )
    assert verdict(away, shutdown).sentence == "node02 was shut down"
    assert verdict(away, shutdown._replace(node="node01")).sentence == "node02 was out of the cluster"


def test_an_event_outranks_the_statement_that_no_operation_failed():
    flapping = NO_ROUTE._replace(rule="network-link-lost", severity="notice").reworded(title="A link went down 6 times")
    gap = NO_ROUTE._replace(rule="log-gap", severity="warning", claim=Claim(Topic.MISSING_DATA, Depth.ADVICE)).reworded(
        title="Lines are missing"
    )
    assert verdict(quiet(), flapping, gap).sentence == "A link went down 6 times"
    assert verdict(quiet(), gap).sentence == "No failed operation found in 1 file"


def test_files_without_a_message_are_said_to_have_none():
    made = with_target_roles(IP, stopped=[])
    made.event_rows = made.event_rows[:0]
    made.inputs = [InputFile("hosts", format="hosts")]
    assert verdict(made).cause.startswith("The files contain no cluster messages. ")


STILL_LISTED = NO_ROUTE._replace(
    rule="failure-still-listed",
    severity="notice",
    claim=Claim(Topic.OLD_RECORD, facts=("failed-1",)),
    links=Links(incidents=(1,)),
).reworded(title="r_ip runs well, and its failure is still listed")


def test_a_past_failure_is_reported_as_over():
    headline = verdict(nic_none(), STILL_LISTED)
    assert (headline.sentence, headline.severity, headline.finding._replace(observed=None)) == (
        STILL_LISTED.title,
        "notice",
        *with_numbers([STILL_LISTED]),
    )


def test_a_warning_about_a_node_or_a_daemon_is_news_though_no_operation_failed():
    lost = NO_ROUTE._replace(rule="lone-report", severity="warning", resource=None).reworded(
        title="corosync lost contact"
    )
    assert verdict(quiet(), lost).sentence == "corosync lost contact"


def test_a_status_of_drbd_alone_says_whether_it_replicates(tmp_path):
    for disk in ("UpToDate", "Outdated"):
        (tmp_path / "drbd.txt").write_text(
            f"r0 role:Primary\n  disk:UpToDate\n  elm role:Secondary\n    peer-disk:{disk}\n"
        )
        with data_of(tmp_path) as read:
            assert ("DRBD is connected and up to date (r0)" in verdict(read).sentence) == (disk == "UpToDate")
