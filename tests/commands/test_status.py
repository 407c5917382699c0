"""`status` with a recorded CIB and without ssh; tests/lab/test_status_live.py has a real cluster."""

import json
import tarfile
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report.commands import live_cluster
from ha_report.commands.main import main
from ha_report.files.bundle_format import COMPLETE, ItemRecord, Manifest, NodeRecord
from tests.commands import fake_node as fake_node_module
from tests.commands.fake_node import CIB, LONG_AGO, fake_node, window_sent
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


@pytest.fixture
def status(tmp_path, monkeypatch):
    """Run the command after a start of web that ended with `rc`."""
    return partial(fake_node(tmp_path, monkeypatch), "status")


def test_a_healthy_cib_needs_no_logs(status):
    result = status()
    assert result.exit_code == 0
    assert "The logs were not read" in result.stdout
    assert not Path("sent").exists()


@pytest.mark.parametrize("kind", ["galera", "pgsql"])
def test_the_logs_are_read_before_a_copy_of_data_is_told_to_rejoin(status, monkeypatch, kind):
    """After these stale promotions, the CIB shows only a standby."""
    with tarfile.open(ROOT / f"tests/data/stale_promotions/{kind}/in/bundle.tar.xz") as bundle:
        cib = bundle.extractfile(next(name for name in bundle.getnames() if name.endswith("/cib.xml"))).read()
    monkeypatch.setattr(fake_node_module, "CIB", cib.decode())
    status("--format", "nagios")
    assert not Path("sent").exists()
    status()
    assert Path("sent").exists()


def test_advice_on_a_database_whose_copies_all_run_needs_no_logs(status, monkeypatch):
    """The usual migration-threshold=1 gets the advice to set a failure-timeout, which could let a copy rejoin."""
    cib = fake_node_module.CIB.replace("Dummy", "galera").replace('"start"', '"promote"')
    settings = '<nvpair id="p" name="promotable" value="true"/><nvpair id="t" name="migration-threshold" value="1"/>'
    cib = cib.replace("<resources>", f'<resources><clone id="db"><meta_attributes id="m">{settings}</meta_attributes>')
    monkeypatch.setattr(fake_node_module, "CIB", cib.replace("</resources>", "</clone></resources>"))
    screen = status("--no-ask-databases", "--all").stdout
    assert "failure-timeout" in screen
    assert "The logs were not read" in screen


def test_no_note_spoils_the_formats_for_programs(status):
    assert json.loads(status("--format", "json").stdout)


def test_from_asks_a_healthy_cluster_for_its_logs(status):
    status("--since", "30min")
    begin, end = window_sent()
    assert end - begin == 1800


def test_the_logs_are_those_of_the_failure_however_old(status):
    status(rc=1)
    begin, end = window_sent()
    assert begin < LONG_AGO < end <= begin + 86400


def test_without_ssh_the_cib_answers_and_the_lack_is_named(status):
    result = status(rc=1)
    assert result.exit_code == 3
    assert "web" in result.stdout
    assert "only the CIB was read" in result.stderr
    assert status("--check", rc=1).exit_code == 4


def test_the_answer_says_where_pacemaker_is_stopped_and_that_later_logs_are_unread(status, monkeypatch):
    def collect(dest, _scope, cib, *_rest):
        (dest / "red").mkdir(parents=True)
        (dest / "red/cib.xml").write_bytes(cib)
        now = datetime.now(UTC)
        node = NodeRecord("blue", state=COMPLETE, items=[ItemRecord("STOPPED", "date", 0, bytes=29)])
        return Manifest(version="1", cluster=None, begin=now, end=now, created=now, asked={}, nodes=[node])

    monkeypatch.setattr(live_cluster, "collect", collect)
    printed = status(rc=1).stdout
    assert "Pacemaker is not running on blue." in printed
    assert "Only the logs around the failure were read" in printed
    assert "no incident" in status("--incident", "7", rc=1).stderr


def test_a_path_named_status_is_still_shown(status):
    Path("status").write_text(CIB.format(rc=1, time=LONG_AGO))
    result = status()
    assert "Showing the path 'status'" in result.stderr
    assert "web" in result.stdout


@pytest.fixture
def stopped_cluster(tmp_path):
    """Logs in which web fails, recovers and is deleted, and then the cluster is stopped."""
    result = "pacemaker-controld[9]:  notice: Result of {} operation for web on red: {}"
    started = {0: "pacemakerd[1]:  notice: Starting Pacemaker 2.1.5"}
    stopped = {48: "pacemakerd[1]:  notice: Shutting down Pacemaker", 49: "pacemakerd[1]:  notice: Shutdown complete"}
    story = {
        10: result.format("start", "ok"),
        20: result.format("monitor", "not running"),
        21: result.format("stop", "ok"),
        22: result.format("start", "ok"),
        42: "pacemaker-based[4]:  info: -- /cib/configuration/resources/primitive[@id='web']",
        43: result.format("stop", "ok"),
    }
    for node, lines in {"red": started | story | stopped, "blue": started | stopped}.items():
        (tmp_path / node).mkdir()
        log = "".join(f"2026-03-02T10:00:{second:02}+00:00 {node} {text}\n" for second, text in lines.items())
        (tmp_path / node / "messages").write_text(log)
    return lambda command: " ".join(CliRunner().invoke(main, [command, str(tmp_path)]).stdout.split())


def test_a_clean_stop_is_no_part_of_a_failure_that_was_over(stopped_cluster):
    assert "stopped on all nodes" in stopped_cluster("show")
    assert "stopped on all nodes" not in stopped_cluster("list").partition("Planned work")[0]


def test_a_deleted_resource_is_not_counted(stopped_cluster, tmp_path):
    (tmp_path / "red/crm_mon.txt").write_text(
        "Last updated: Mon Mar  2 10:00:25 2026\nCurrent DC: red - partition with quorum\n\n"
        "Online: [ blue red ]\n\nFull list of resources:\n\n web\t(ocf::heartbeat:Dummy):\tStarted red\n"
    )
    assert "of 1 resources" not in stopped_cluster("show")
