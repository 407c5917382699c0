"""The formats for machines: they go by what is down now, and their readers accept them."""

import json
import subprocess

import jsonschema
import pytest
from click.testing import CliRunner

from ha_report import demo
from ha_report.commands.main import main
from reports.exports.nagios_and_prometheus import Gauge, PluginStatus, format_gauges, plugin_line
from tests.audit.clusters import ban, bundle, cib
from tests.reports.exports.schema import closed
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

SCHEMA = closed((ROOT / "docs/verdict.schema.json").read_text())
STATUS = """Stack: corosync
Current DC: red - partition with quorum
Last updated: Mon Nov 23 02:30:00 2026

{nodes}

Full list of resources:

 web (ocf::heartbeat:nginx): {web}

{failed}"""
FAILED = (
    "Failed Actions:\n* web_start_0 on red 'unknown error' (1): call=7, status=complete, exitreason='a | b is \"bad\"',\n"
    "    last-rc-change='Mon Nov 23 02:20:00 2026', queued=0ms, exec=5ms\n"
)
BOTH = "Online: [ red blue ]"
HEALTHY = STATUS.format(nodes=BOTH, web="Started red", failed="")
RECOVERED = STATUS.format(nodes=BOTH, web="Started blue", failed=FAILED)
NODE_DOWN = STATUS.format(nodes="Online: [ red ]\nOFFLINE: [ blue ]", web="Started red", failed="")
DOWN = STATUS.format(nodes="Node blue: standby\nOnline: [ red ]", web="Stopped", failed=FAILED)
ONLY_A_LOG = "Nov 23 02:59:03 red crmd: [129]: info: do_state_transition: State transition S_IDLE -> S_ELECTION\n"
STATES = {"healthy": (HEALTHY, 0), "recovered": (RECOVERED, 0), "node down": (NODE_DOWN, 1), "down": (DOWN, 2), "no status": (ONLY_A_LOG, 3)}  # fmt: skip


def run(*arguments, **more):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False, **more)


@pytest.fixture
def show(tmp_path):
    def shown(text, *options, **more):
        (tmp_path / "status.txt").write_text(text)
        return run("show", tmp_path / "status.txt", *options, **more)

    return shown


@pytest.mark.parametrize(("text", "status"), STATES.values(), ids=STATES)
def test_all_formats_have_the_status_of_the_present(show, text, status):
    plugin = show(text, "--format", "nagios")
    assert plugin.exit_code == status
    assert len(plugin.stdout.splitlines()[0].partition(" | ")[0]) <= 100
    assert plugin.stdout.startswith(f"CLUSTER {PluginStatus(status).name} - ")
    assert f"\nha_report_status {status}\n" in show(text, "--format", "prometheus").stdout
    document = json.loads(show(text, "--format", "json").stdout)
    jsonschema.Draft202012Validator(SCHEMA).validate(document)
    assert document["status"] == PluginStatus(status).name.lower()


def test_check_still_fails_for_a_failure_that_the_plugin_lets_pass(show):
    assert show(RECOVERED, "--check").exit_code == 4


def test_the_plugin_names_what_is_down_before_its_numbers_and_then_why(show):
    first, _, long_output = show(
        DOWN.replace("a | b", "the value of the option named a | b"), "--format", "nagios"
    ).stdout.partition("\n")
    text, numbers = first.split("|")
    assert "Down now: web" in text
    assert 'a / b is "bad"' in long_output
    assert "resources_running=0" in numbers.split()


@pytest.mark.parametrize(("state", "value"), [("Started red", 1), ("Stopped", 0), ("Stopped (disabled)", 0)])
def test_a_resource_has_its_metric_whatever_stopped_it(show, state, value):
    metrics = show(STATUS.format(nodes=BOTH, web=state, failed=""), "--format", "prometheus").stdout
    assert f'ha_report_resource_running{{resource="web"}} {value}' in metrics.splitlines()


def test_a_long_line_keeps_its_numbers():
    line = plugin_line(PluginStatus.OK, ["a\nb " * 900], {"nodes": 2})
    assert line.splitlines()[0][97:] == "... | nodes=2"
    assert len(line) < 1024


@pytest.mark.parametrize("command", ["show", "audit"])
@pytest.mark.parametrize("mistake", [("missing",), ("--no-such-option", "x"), ("--check", "x")])
def test_a_plugin_that_cannot_run_says_unknown_and_not_critical(command, mistake):
    done = run(command, "--format", "nagios", *mistake)
    assert done.exit_code == 3
    assert done.stdout.startswith("CLUSTER UNKNOWN - ")


def test_the_verdict_has_the_first_step_of_each_kind_with_its_effect(show):
    text = show(DOWN, "--format", "json").stdout
    document = json.loads(text)
    restore, fix = document["plan"][:2]
    assert (restore["purpose"], fix["kind"]) == ("restore", "search")
    assert (restore["commands"][0]["command"], restore["commands"][0]["effect"]) == ("crm node online blue", "changes")
    assert [outage["resource"] for outage in document["state"]["outages"]] == [document["cause"]["resource"]] == ["web"]
    assert len(text) < 7_000  # with the three first checks of nginx


def test_the_first_screen_begins_with_the_quickest_recovery(show):
    text = show(DOWN, "--brief").stdout
    assert text.index("To restore web\n  1. Take blue out of standby") < text.index("To find the cause\n  2. ")


def test_a_clean_up_restores_only_a_service_that_is_down(show):
    stuck = STATUS.format(nodes="Online: [ red ]", web="Stopped", failed=FAILED)
    assert "--cleanup" in show(stuck).stdout.partition("To restore web")[2]
    recovered = show(RECOVERED).stdout
    assert "--cleanup" in recovered
    assert "To restore" not in recovered


@pytest.mark.parametrize("form", ["json", "nagios"])
def test_secrets_are_masked(show, form):
    text = show(DOWN.replace("a | b", "password=Xy12secret"), "--format", form).stdout
    assert "password=" in text
    assert "Xy12secret" not in text


@pytest.mark.parametrize(("constraints", "status"), [("", 0), (ban("node02", name="cli-ban-app-on-node02"), 2)])
def test_an_audit_is_critical_if_a_failover_will_fail(tmp_path, constraints, status):
    folder = bundle(tmp_path, cib(constraints=constraints))
    verdict = json.loads(run("audit", folder, "--format", "json").stdout)["verdict"]
    assert (verdict == "will fail") is bool(status)
    expected = status or int(verdict == "at risk")
    assert run("audit", folder, "--format", "nagios").exit_code == expected
    metrics = run("audit", folder, "--format", "prometheus").stdout.splitlines()
    assert [line[-1] for line in metrics if line.startswith("ha_report_audit_status")] == [str(expected)]


def test_an_audit_without_a_rehearsal_is_not_ok(tmp_path):
    (tmp_path / "log").write_text(ONLY_A_LOG)
    assert run("audit", tmp_path / "log", "--format", "nagios").exit_code == 3


@pytest.mark.promtool
def test_promtool_accepts_the_metrics(show):
    odd = format_gauges([Gauge("odd", "Odd names.", [({"node": 'a"\\\nb'}, 1)] * 2)], "東京") + "\n"
    texts = [show(text, "--format", "prometheus").stdout for text in (DOWN, NODE_DOWN)]
    for text in (*texts, run("audit", demo.path("nic"), "--format", "prometheus").stdout, odd):
        done = subprocess.run(["promtool", "check", "metrics"], input=text, text=True, capture_output=True, check=False)
        assert (done.returncode, done.stdout + done.stderr) == (0, "")
        assert "ha_report_" in text


@pytest.mark.parametrize(("columns", "least", "most"), [("50", 40, 50), ("200", 81, 200), ("", 60, 80), ("x", 60, 80)])
def test_the_columns_variable_applies_in_a_pipe(show, columns, least, most):
    lines = show(DOWN, env={"COLUMNS": columns}).stdout.splitlines()
    assert least <= max(len(line) for line in lines if "$ " not in line) <= most


def test_only_all_lists_the_files_that_were_read(show):
    assert "status.txt: crm_mon-text" in show(DOWN, "--all").stdout
    assert "crm_mon-text" not in show(DOWN).stdout
