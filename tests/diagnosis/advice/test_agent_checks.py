"""An agent is run or traced only if that works and harms nothing, and no log is asked for that the files have."""

import pytest

from ha_report.diagnosis.advice import logs_and_checks
from ha_report.diagnosis.advice.agent_tracing import trace_steps
from ha_report.history.operations.folded_failures import failures_at
from tests.diagnosis.advice.small_clusters import cluster_of, sentences, texts
from tests.support.excerpts import at, line, result, row, start, status

CRM = {"red/versions.txt": "pacemaker\t2.1.5-1\ncrmsh\t4.4.1-1\n"}
OLD_CRM = {"red/versions.txt": "pacemaker\t2.1.5-1\ncrmsh\t1.2.1-1\n"}
LONG_LOG = start(-9000, "other") + start(200, "other")


@pytest.mark.parametrize(
    ("agent", "is_checked", "is_validated"),
    [
        ("ocf:heartbeat:Filesystem", True, True),
        ("Filesystem", True, True),
        ("lsb:shop", True, True),
        ("ocf:heartbeat:Filesystem params OCF_CHECK_LEVEL=20", False, True),
        ("ocf:shop:Filesystem", False, True),
        ("ocf:heartbeat:Raid1", False, True),
        ("systemd:shop", False, False),
        ("stonith:fence_apc", False, False),
    ],
)
def test_only_a_monitor_without_side_effects_is_run_by_hand(agent, is_checked, is_validated):
    with cluster_of(CRM, f"primitive web {agent}") as data:
        assert bool(logs_and_checks.check(data, "web")) is is_checked
        assert bool(logs_and_checks.validate(data, "web")) is is_validated
        assert logs_and_checks.check(data, "unknown") == ()


@pytest.mark.parametrize(
    ("agent", "operation", "versions", "trace"),
    [
        ("ocf:heartbeat:apache", "monitor", CRM, ("crm resource trace web monitor", "changes")),
        ("ocf:heartbeat:apache", "start", CRM, ("crm resource trace web start", "interrupts")),
        ("ocf:heartbeat:apache", "monitor", OLD_CRM, ("crm_resource --resource web --set-parameter trace_ra --parameter-value 1", "interrupts")),
        ("ocf:heartbeat:apache", "probe", CRM, None),
        ("ocf:heartbeat:apache params trace_ra=on", "start", CRM, None),
        ("ocf:heartbeat:pgsqlms", "start", CRM, None),
        ("systemd:apache", "start", CRM, None),
    ],
)  # fmt: skip
def test_a_trace_is_switched_on_only_for_a_shell_agent_and_says_if_it_restarts(agent, operation, versions, trace):
    with cluster_of({"red/messages": result(100, operation, 1), **versions}, f"primitive web {agent}") as data:
        steps = list(trace_steps(data, failures_at(data, "web", "red")[0]))
    assert [(each.text, each.effect) for step in steps for each in step.commands] == [trace] * bool(trace)
    assert ("/var/lib/heartbeat/trace_ra/apache" in sentences(steps)) is bool(trace or "trace_ra" in agent)


@pytest.mark.parametrize(
    ("agent", "files", "searches"),
    [
        ("ocf:heartbeat:apache", {}, {"--force-check", "Search the log"}),
        ("ocf:heartbeat:apache", {"red/messages": LONG_LOG}, {"--force-check"}),
        ("ocf:heartbeat:apache", {"red/messages": start(101) + start(200)}, {"--force-check", "Search the log"}),
        ("ocf:heartbeat:apache", {"blue/messages": LONG_LOG.replace(" red", " blue")}, {"--force-check", "Search the log"}),
        ("ocf:heartbeat:apache", {"red/crm_mon.txt": status(row("web", "Stopped"))}, {"Search the log"}),
        ("ocf:heartbeat:nginx", {"red/messages": LONG_LOG}, {"its own log"}),
        ("ocf:heartbeat:LVM-activate", {"red/messages": LONG_LOG}, set()),
        ("ocf:heartbeat:anything params binfile=/a", {"red/messages": LONG_LOG}, {"logfile parameter"}),
        ("ocf:heartbeat:anything params errlogfile=/a", {"red/messages": LONG_LOG}, {"its own log"}),
        ("systemd:shop", {"red/pacemaker.log": LONG_LOG}, {"--unit shop"}),
        ("systemd:shop", {"red/messages": LONG_LOG}, {"its own log"}),
        ("systemd:shop", {"red/journal.log": LONG_LOG}, set()),
        ("ocf:heartbeat:nginx", {"red/journal.log": LONG_LOG}, {"its own log"}),
    ],
)  # fmt: skip
def test_the_reader_is_sent_only_to_what_the_files_lack(agent, files, searches):
    with cluster_of(CRM | files, f"primitive web {agent}") as data:
        steps = list(logs_and_checks.diagnostic_steps(data, "web", "red", at(100)))
    said = " ".join([sentences(steps), *texts(steps)])
    known = ("--force-check", "Search the log", "its own log", "logfile parameter", "--unit shop")
    assert {each for each in known if each in said} == searches
    assert all(" red" in step.sentence for step in steps if "logfile" not in step.sentence)
    assert ("10:01:40" in said) is bool(searches & {"Search the log", "its own log"})


@pytest.mark.parametrize(("booted", "reads_file"), [(300, True), (50, False)])
def test_the_file_of_syslog_is_searched_only_if_a_reboot_may_have_emptied_the_journal(booted, reads_file):
    boot = line(booted, "red", "kernel", "Linux version 5.14.0-284.el9.x86_64 (mockbuild@example) #1 SMP")
    with cluster_of({"red/kern.log": boot}, "primitive web systemd:shop") as data:
        commands = texts(logs_and_checks.diagnostic_steps(data, "web", "red", at(100)))
    assert any(each.startswith("grep -i -e shop /var/log/") for each in commands) is reads_file
