"""Which changes a finding names, and where else they are shown."""

import json

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.commands.main import main
from ha_report.diagnosis.engine import findings_of
from ha_report.results.finding_wording import Aspect
from tests.history.changes.logged_changes import (
    PORT,
    WEB,
    inputs,
    package,
    path,
    role,
    saved,
    setting,
    sudo,
    with_system,
)
from tests.support.cluster_data import clues
from tests.support.excerpts import agent, controller, lost, result, start, stop

RAN = (start(2), stop(590))
FAILS = (agent(599, "ERROR: libfoo.so.3: cannot open /opt/shop/key", program="nginx"), result(600, "start", 1))
CIB = inputs(saved(1, 5, port=80))


def changed(data):
    return [part.sentence for part in findings_of(data)[0].wording.parts if part.aspect is Aspect.CHANGED]


def test_a_parameter_that_changed_since_the_last_start_is_named_with_its_line(read):
    data = read(setting(1.5, 6, 79), RAN[0], setting(580, 7, 81), RAN[1], *FAILS, setting(700, 8, 82), files=CIB)
    assert changed(data) == ["Someone set port=81 for web (it was port=79) at 10:09:40."]
    assert any("@value=81" in line.text for line in findings_of(data)[0].evidence)


@pytest.mark.parametrize(
    "log",
    [
        [setting(100, 6, 81, PORT.replace("web", "db"))],
        [setting(100, 6, 81), setting(200, 7, 80)],
        [role(580, 6, "Stopped"), role(585, 7, "Started")],
        [sudo(100, "systemctl stop cups")],
        [sudo(100, "systemctl stop nginx", "blue"), start(3, "db", "blue")],
    ],
    ids=["another resource", "taken back", "a restart", "another service", "another node"],
)
def test_what_does_not_touch_the_failure_is_not_named(read, log):
    assert changed(read(RAN[0], *log, RAN[1], *FAILS, files=CIB)) == []


@pytest.mark.parametrize(
    ("rows", "named"),
    [
        ({"package_changes": (package(100, "libnginx-mod-stream"), package(101, "tzdata"))}, "libnginx-mod-stream"),
        ({"package_changes": (package(100, "libfoo3"), package(101, "resource-agents"))}, "libfoo3"),
        ({"paths": (path("/etc/nginx/nginx.conf", 100), path("/etc/fstab", 101))}, "/etc/nginx/nginx.conf"),
        ({"paths": (path("/opt/shop", 0, 100, "directory"), path("/opt/shopping", 101))}, "/opt/shop "),
    ],
)
def test_packages_and_files_of_the_service_or_of_the_message_are_named(read, rows, named):
    data = with_system(read(*RAN, *FAILS, files=CIB), **rows)
    assert any(named in clues(data, findings_of(data)[0], part) for part in ("done", "differs"))


def test_a_change_between_two_scheduler_inputs_has_both_times(read):
    [sentence] = changed(read(*RAN, *FAILS, files=inputs(saved(100, 5, port=80), saved(500, 9, port=81))))
    assert "between 10:01:40 and 10:08:20" in sentence


def test_a_service_that_was_stopped_by_hand_has_the_command(read):
    data = read(
        RAN[0], sudo(595, "systemctl stop nginx"), result(600, "monitor", 7), result(601, "monitor", 1), files=CIB
    )
    assert changed(data) == ["alice ran sudo systemctl stop nginx on red at 10:09:55."]


def test_a_lost_node_has_the_last_commands_that_concern_the_cluster(read):
    commands = [
        sudo(5, "iptables -F", "blue"),
        sudo(890, "iptables -A INPUT -j DROP", "blue"),
        sudo(895, "vim /etc/motd", "blue"),
    ]
    assert changed(read(start(1, node="blue"), *commands, lost(900, "blue"))) == [
        "alice ran sudo iptables -A INPUT -j DROP on blue at 10:14:50."
    ]


def test_all_outputs_have_the_changes_without_old_and_new_passwords(tmp_path):
    secret = f"{WEB}/instance_attributes[@id='web-params']/nvpair[@id='web-params-passwd']"
    log = [RAN[0], setting(100, 6, "Tr0ub4dor", secret), setting(200, 7, "c0rrectHorse", secret), RAN[1], *FAILS]
    (tmp_path / "messages").write_text("".join(log))
    CliRunner().invoke(
        main, ["analyze", str(tmp_path / "messages"), "-o", str(tmp_path / "out")], catch_exceptions=False
    )
    texts = {file.name: file.read_text() for file in (tmp_path / "out").iterdir() if file.is_file()}
    report, frame = json.loads(texts["report.json"]), ha_report.load(tmp_path / "messages").changes
    sentences = [change["text"] for change in report["changes"]]
    assert sentences == [step["text"] for step in report["story"] if step["kind"] == "changed"] == list(frame["text"])
    assert (report["changes"][1]["name"], report["changes"][1]["before"]) == ("params passwd", "******")
    assert texts["index.html"].partition('id="timeline')[2].count(" for web") >= 2
    everything = "".join(texts.values()) + frame.to_csv()
    assert [password for password in ("Tr0ub4dor", "c0rrectHorse") if password in everything] == []


@pytest.mark.parametrize(("folder", "is_named"), [("/var/lib/ha-report", False), ("/opt/tools", True)])
def test_automatic_collection_is_not_a_change(read, folder, is_named):
    data = read(*RAN, sudo(595, "gather").replace("/usr/bin", folder), *FAILS, files=CIB)
    assert ("ran sudo gather" in clues(data, findings_of(data)[0], "done")) is is_named


TIMES_OUT = (controller(600, "red", "Result of start operation for web on red: Timed Out"),)


@pytest.mark.parametrize(
    ("attributes", "failure", "is_named"),
    [('timeout="5s"', FAILS, False), ('timeout="5s"', TIMES_OUT, True), ('timeout="5s" on-fail="block"', FAILS, True)],
    ids=["nothing timed out", "it timed out", "more than the timing"],
)
def test_a_new_timeout_is_named_only_if_time_ran_out(read, attributes, failure, is_named):
    operation = '<operations><op id="web-start" name="start" interval="0" {}/></operations></primitive>'
    before = saved(1, 5).replace("</primitive>", operation.format('timeout="90s"'))
    after = saved(500, 6).replace("</primitive>", operation.format(attributes))
    data = read(*RAN, *failure, files=inputs(before, after))
    assert any("timeout" in sentence for sentence in changed(data)) is is_named
    assert ("timeout" in clues(data, findings_of(data)[0], "done")) is is_named
