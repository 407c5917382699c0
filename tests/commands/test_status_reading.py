"""`status` reads what the question needs: nothing for an old failure, and first the minutes around a new one."""

import json
import re
import shutil
import time
from datetime import UTC, datetime
from pathlib import Path

import pytest

from collectors import collect
from ha_report import demo
from ha_report.commands import live_cluster, screen, status_collection
from ha_report.commands.status_close_look import confirms_every_cause
from ha_report.commands.status_scope import CloseLook
from ha_report.common.times import SECOND, instant
from ha_report.files import bundle_format
from ha_report.history.coverage.sources import coverage_of
from ha_report.reading.read_sources import read_cluster_data
from tests.commands import fake_node
from tests.commands.fake_node import CIB
from tests.diagnosis.causes.two_nodes import examiner

pytestmark = pytest.mark.bulk

HOUR, DAY = 3600, 86400
AGENT = 'class="ocf" provider="heartbeat" type="Dummy"'
KEY = 'transition-key="3:1:0:0f0f0f0f-0000-0000-0000-000000000000"'


def recovered(name, age_s, *, operation="monitor", result='rc-code="7" op-status="0"', down_s=1):
    """Return the history of a resource that failed and was started again."""
    failed_s, interval = int(time.time()) - age_s, 10000 if operation == "monitor" else 0
    return f"""<lrm_resource id="{name}" {AGENT}>
<lrm_rsc_op id="{name}_last_failure_0" operation="{operation}" interval="{interval}" call-id="7" {result} {KEY} last-rc-change="{failed_s}"/>
<lrm_rsc_op id="{name}_last_0" operation="start" interval="0" call-id="9" rc-code="0" op-status="0" {KEY} last-rc-change="{failed_s + down_s}"/>
</lrm_resource>"""


def fail_count(name, value):
    pair = f'<nvpair id="f" name="fail-count-{name}#monitor_10000" value="{value}"/>'
    return (
        f'<transient_attributes id="1"><instance_attributes id="s">{pair}</instance_attributes></transient_attributes>'
    )


@pytest.fixture
def status(tmp_path, monkeypatch):
    run = fake_node.fake_node(tmp_path, monkeypatch)

    def status(history, *options, rc=0, before=None):
        """`before` has further XML, by the tag that it precedes."""
        names = re.findall(r'<lrm_resource id="(\w+)"', history)
        resources = "".join(f'<primitive id="{name}" {AGENT}/>' for name in names)
        cib = CIB
        for tag, added in {"</resources>": resources, "</lrm_resources>": history, **(before or {})}.items():
            cib = cib.replace(tag, added + tag)
        monkeypatch.setattr(fake_node, "CIB", cib)
        return run("status", *options, rc=rc)

    return status


def hours_of_logs():
    """Return the length of each period that the node was asked for."""
    spans = re.search(r"log_periods='?([\d: ]+)", Path("sent").read_text())[1].split()
    return [round((int(last) - int(first)) / HOUR) for first, last in (span.split(":") for span in spans)]


def test_an_old_failure_gets_a_line_and_no_logs(status):
    result = status(recovered("cache", 120 * DAY))
    assert (result.exit_code, result.stderr) == (0, "")
    assert not Path("sent").exists()
    assert result.stdout.startswith("Nothing is down")
    assert "Old failure: cache failed its monitor on red on " in result.stdout
    assert "$ crm_resource --cleanup --resource cache --node red" in result.stdout
    assert status(recovered("cache", 120 * DAY), "--check").exit_code == 4


def test_only_the_latest_old_failures_are_told(status):
    printed = status("".join(recovered(f"r{days}", days * DAY) for days in (5, 2, 4, 3))).stdout
    assert re.findall(r"Old failure: (\w+)", printed) == ["r2", "r3", "r4"]
    assert "all 4 old failures" in printed


@pytest.mark.parametrize("option", ["--all", "--format=json", "--incident=1", "--save=saved.tar"])
def test_other_questions_read_the_day_of_each_failure_and_nothing_between(status, option):
    status(recovered("cache", 120 * DAY) + recovered("mail", 300), option)
    assert hours_of_logs() == [24, 12]


def test_an_old_failure_neither_widens_nor_leads_an_outage(status):
    printed = status(recovered("cache", 30 * DAY), rc=1).stdout
    assert hours_of_logs() == [0]
    assert "cache failed" not in printed.partition("Old failure: cache")[0]
    assert "Old failure: cache" in printed


@pytest.mark.parametrize(
    "history",
    [recovered("cache", 20 * HOUR), recovered("cache", 9 * DAY, operation="start", down_s=9 * DAY - HOUR)],
    ids=["failed today", "recovered today"],
)
def test_a_recent_recovery_is_news(status, history):
    assert "Old failure" not in status(history).stdout
    assert Path("sent").exists()


def test_a_failure_that_no_start_followed_is_not_called_recovered(status):
    monitor = '<op_defaults><meta_attributes id="o"><nvpair id="p" name="on-fail" value="ignore"/></meta_attributes></op_defaults>'
    history = recovered("cache", 9 * DAY, down_s=-DAY).replace('call-id="9"', 'call-id="6"')
    assert "Old failure" not in status(history, before={"</configuration>": monitor}).stdout


@pytest.mark.parametrize(("count", "is_old"), [("1", True), ("INFINITY", False)])
def test_a_failure_that_still_bans_a_node_is_news(status, count, is_old):
    history = recovered("cache", 120 * DAY)
    peer = f"""<node_state id="2" uname="blue" in_ccm="true" crmd="online" join="member" expected="member">
{fail_count("cache", count)}<lrm id="2"><lrm_resources>{history.replace('"start"', '"stop"')}</lrm_resources></lrm></node_state>"""
    started = re.sub(r".*_last_failure_0.*", "", history)
    printed = status(started, before={"</nodes>": '<node id="2" uname="blue"/>', "</status>": peer}).stdout
    assert ("Old failure" in printed, Path("sent").exists()) == (is_old, not is_old)


def test_the_minutes_of_a_failure_and_of_the_present_come_first(status):
    status(recovered("cache", 3 * HOUR))
    assert hours_of_logs() == [0, 0]


@pytest.mark.parametrize(
    ("failure", "before"),
    [
        ({"result": 'rc-code="1" op-status="2"'}, {}),
        ({}, {"</nodes>": '<node id="2" uname="blue"/>'}),
        ({}, {"<lrm id": fail_count("cache", 4)}),
    ],
    ids=["timeout", "absent node", "repeated failure"],
)
def test_some_troubles_get_the_whole_scope_at_once(status, failure, before):
    status(recovered("cache", 3 * HOUR, **failure), before=before)
    assert hours_of_logs() == [15]


def test_so_do_failures_of_several_resources(status):
    status(recovered("cache", 3 * HOUR) + recovered("mail", 3 * HOUR))
    assert hours_of_logs() == [15]


@pytest.mark.parametrize("is_terminal", [True, False])
def test_progress_is_shown_on_a_terminal(status, monkeypatch, is_terminal):
    monkeypatch.setattr(screen, "supports_escapes", lambda **_: is_terminal)
    assert ("red: connecting" in status("", rc=1).stderr) == is_terminal


@pytest.fixture
def bundles(status, tmp_path, monkeypatch):  # noqa: ARG001 - it writes the ssh that this one replaces
    """Let this machine be the node, with a line for each hour; return the logs and manifests that are read."""
    Path("ssh").write_text('#!/bin/sh\nfor command; do :; done\nexec sh -c "$command"\n')
    times = {age: datetime.fromtimestamp(time.time() - age * HOUR, UTC) for age in range(100, -1, -1)}
    Path("log").mkdir()
    Path("log/messages").write_text("".join(f"{at:%FT%T}+00:00 red app[9]: age {age}\n" for age, at in times.items()))
    program, bundles = collect.program, []

    def read(sources, *rest):
        ages = re.findall(r"age (\d+)", Path(sources[0], "red/messages").read_text())
        bundles.append((list(map(int, ages)), bundle_format.load(Path(sources[0]))))
        return read_cluster_data(sources, *rest)

    monkeypatch.setattr(status_collection, "_ITEMS", frozenset({"cib.xml", "logs", "sysstats.txt"}))
    monkeypatch.setattr(collect, "program", lambda *given: program(*given).replace("/var/log", f"{tmp_path}/log"))
    monkeypatch.setattr(live_cluster, "read_cluster_data", read)
    return bundles


@pytest.mark.long
def test_an_unexplained_failure_gets_the_rest_with_no_line_twice(status, bundles):
    status(recovered("cache", 3 * HOUR + 60), "--from-node", "red")
    (close, first), (whole, second) = bundles
    assert (close, whole) == ([3, 0], list(range(15, -1, -1)))
    assert (len(first.not_examined.periods), second.not_examined.periods) == (2, [])
    assert ["sysstats.txt" in each.not_examined.items for each in (first, second)] == [True, False]
    assert second.missing() == []


@pytest.mark.long
def test_a_confirmed_cause_needs_one_look(status, bundles, monkeypatch):
    monkeypatch.setattr(live_cluster, "confirms_every_cause", lambda *_: True)
    status(recovered("cache", 3 * HOUR), "--from-node", "red")
    assert [ages for ages, _ in bundles] == [[3, 0]]


@pytest.mark.long
def test_the_printed_command_explains_an_old_failure(status, bundles):
    history = recovered("cache", 50 * HOUR + 60)
    choice = re.search(
        r'ha-report status --from-node red --incident "(.*)"', status(history, "--from-node=red").stdout
    )[1]
    assert "cache failed its monitor" in status(history, "--from-node=red", "--incident", choice).stdout
    assert bundles[0][0] == list(range(62, 38, -1))


@pytest.fixture
def outage(tmp_path):
    """Somebody gave the directory of shop to root."""
    return shutil.copytree(demo.path("outage"), tmp_path / "outage")


def confirms(bundle, resource="shop", distant=()):
    with read_cluster_data([str(bundle)], None, lambda _: None) as (data, _):
        return confirms_every_cause(data, CloseLook(distant, resource))


def test_a_confirmed_cause_with_its_trigger_is_enough(outage):
    assert confirms(outage)


def test_it_is_not_enough_for_another_failure_or_an_earlier_outage(outage):
    assert not confirms(outage, "mail")
    assert not confirms(outage, distant=((0, 2**33),))


def test_a_message_that_no_fact_confirms_is_not_enough(outage):
    for path in (*outage.glob("*/paths.txt*"), *outage.glob("*/needs.txt*"), *outage.glob("*/data_folders.txt*")):
        path.unlink()
    assert not confirms(outage)


@pytest.mark.parametrize(
    ("edited_s", "other_edited_s", "is_enough"),
    [(60, 5 * HOUR, True), (5 * HOUR, 60, False), (9 * DAY, 9 * DAY, True), (9 * DAY, 5 * HOUR, False)],
)
def test_a_wrong_line_is_enough_unless_an_edit_in_the_unread_hours_may_have_led_to_it(
    tmp_path, edited_s, other_edited_s, is_enough
):
    failed_s = int(datetime(2026, 11, 23, 2, 5, 30, tzinfo=UTC).timestamp())
    times = {"/etc/tally/tally.conf": failed_s - edited_s, "/usr/bin/tally": failed_s - other_edited_s}
    rows = (f"-rwxr-xr-x\tuid=0(root)\tgid=0(root)\t{at}\t{at}\t5\t-\t{path}\n" for path, at in times.items())
    settings = "# ha-report: service-config\n==> /etc/tally/tally.conf\nADDRESS=192.0.20.76\n\n"
    said = "bind 192.0.20.76:8076: Cannot assign requested address"
    examiner(tmp_path)(said, service_config=(settings, settings), paths=("", "# ha-report: paths\n" + "".join(rows)))
    assert confirms(tmp_path, "books", distant=((0, failed_s - 720),)) is is_enough


def test_an_edit_on_another_node_does_not_explain_a_wrong_line(tmp_path):
    failed_s = int(datetime(2026, 11, 23, 2, 5, 30, tzinfo=UTC).timestamp())

    def changed(path, ago_s):
        at = failed_s - ago_s
        return f"# ha-report: paths\n-rwxr-xr-x\tuid=0(root)\tgid=0(root)\t{at}\t{at}\t5\t-\t{path}\n"

    paths = (changed("/etc/tally/tally.conf", 60), changed("/usr/bin/tally", 5 * HOUR))
    settings = "# ha-report: service-config\n==> /etc/tally/tally.conf\nADDRESS=192.0.20.76\n\n"
    said = "bind 192.0.20.76:8076: Cannot assign requested address"
    examiner(tmp_path)(said, service_config=(settings, settings), paths=paths)
    assert not confirms(tmp_path, "books", distant=((0, failed_s - 720),))


def test_the_time_that_was_not_read_is_not_taken_for_silence(tmp_path):
    day_us, start_us = DAY * SECOND, 1_790_000_000 * SECOND
    first, left, taken_up, last = (instant(start_us + days * day_us) for days in (0, 1, 8, 9))
    result = "red pacemaker-controld[9]:  notice: Result of start operation for web on red: ok"
    (tmp_path / "red").mkdir()
    (tmp_path / "red/messages").write_text("".join(f"{at.isoformat()} {result}\n" for at in (first, last)))

    def covers(*periods):
        unread = bundle_format.NotExamined(periods=list(periods))
        manifest = bundle_format.Manifest("1", None, first, last, last, not_examined=unread)
        (tmp_path / "manifest.json").write_text(json.dumps(manifest.as_json()))
        with read_cluster_data([str(tmp_path)], None, lambda _: None) as (data, _):
            return coverage_of(data).covers("red", start_us + 2 * day_us, start_us + 3 * day_us)

    assert covers()
    assert not covers(bundle_format.period_text(left, taken_up))
