"""The screen and the list stay short and consistent on a cluster with many services and a long history."""

import json
import re

import pytest

from reports.terminal import brief_view
from reports.terminal.style import Terminal
from tests.incidents.pacemaker_lines import idle, result, said
from tests.incidents.small_cluster import cluster, edit, fenced, lost, recovery
from tests.support.all_cases import Diagnosed
from tests.support.outputs import full_screen, only_line, printed, screen, screen_lines, unwrapped, wide_list
from tests.support.timed_logs import line, write

pytestmark = pytest.mark.bulk

DAY_S = 86_400
RED_IS_SEEN = [said(second, "State transition S_PENDING -> S_NOT_DC", node="red") for second in (0, 9000)]
NO_PROGRAM = "not installed (Setup problem: couldn't find command: {})"


def diagnosed(folder, *lines, settings=()):
    with cluster(folder, *RED_IS_SEEN, idle(9000), *lines, settings=settings) as data:
        case = Diagnosed(folder, data)
        assert case.report  # it needs the open files
    return case


def failed_starts(second, name, outcome="error (the licence has expired)"):
    return [
        result(second + delay + turn, *step, name, node)
        for delay, node in ((0, "blue"), (2, "red"))
        for turn, step in enumerate([("start", outcome), ("stop", "ok")])
    ]


def outage(second, name, *outcome):
    return [result(second, "stop", name=name), *failed_starts(second + 1, name, *outcome)]


def target_role(second, name, role):
    path = f"/cib/configuration/resources/primitive[@id='{name}']/meta_attributes[@id='{name}-meta_attributes']"
    return edit(second, f"+  {path}/nvpair[@id='{name}-meta_attributes-target-role']:  @value={role}")


def status_with_failure(folder, time):
    rows = [
        "Cluster Summary:",
        "  * Current DC: blue (version 2.1.5) - partition with quorum",
        "  * Last updated: Mon Nov 23 02:30:00 2026",
        "Node List:",
        "  * Online: [ blue red ]",
        "Full List of Resources:",
        *(f"  * {name}\t(ocf:heartbeat:Dummy):\t Started blue" for name in ("disk", "shop", "mail")),
        "Failed Resource Actions:",
        f"  * mail 15s-interval monitor on blue returned 'not running' at {time} 2026",
    ]
    write(folder, {"crm_mon.txt": rows})


def listed(folder):
    return json.loads(printed("list", folder, "--format", "json"))


def row_numbers(text):
    return re.findall(r"^(\d+) +2026", text, re.MULTILINE)


MAIL_STOPPED = [*target_role(500, "mail", "Stopped"), result(501, "stop", name="mail"), idle(502)]
MAIL_CHANGED = [*MAIL_STOPPED, *target_role(560, "mail", "Started")]


@pytest.mark.parametrize(
    ("lines", "settings", "name"),
    [
        (outage(600, "shop"), [], "store (only shop)"),
        ([*outage(595, "shop"), *outage(600, "disk")], [], "store"),
        (
            [*outage(595, "mail"), *outage(600, "shop")],
            ["colocation together inf: mail store"],
            "store (only mail and shop)",
        ),
    ],
    ids=["one member", "all members", "a member and a colocated resource"],
)
def test_the_state_and_the_list_call_a_service_by_the_same_name(tmp_path, lines, settings, name):
    assert screen(diagnosed(tmp_path, *lines, settings=settings)).startswith(f"Down now: {name}, since ")
    assert re.search(r"^1 +\S+ \S+ +store ", printed("list", tmp_path), re.MULTILINE)


def test_a_service_that_is_down_is_not_also_in_doubt(tmp_path):
    down, doubt, *_ = screen_lines(diagnosed(tmp_path, result(599, "stop"), *outage(600, "disk"))).splitlines()
    assert down.startswith("Down now: store (at least disk)")
    assert doubt == "May be down: shop"


@pytest.mark.parametrize(("program", "is_alike"), [("fuser", True), ("rsync", False)])
def test_troubles_with_one_cause_are_told_once(tmp_path, program, is_alike):
    lines = [*outage(600, "mail", NO_PROGRAM.format(program)), *outage(700, "shop", NO_PROGRAM.format("fuser"))]
    case = diagnosed(tmp_path, *lines)
    for text in (screen(case), unwrapped(" ".join(brief_view.lines(case.report, Terminal(width=200))))):
        assert ("mail failed in the same way as shop" in text) is is_alike
        assert ("mail could not start" in text) is not is_alike
    assert "mail could not start" in full_screen(case)


@pytest.mark.parametrize(("end_s", "date"), [(9000, ""), (2 * DAY_S, "2026-11-23 ")])
def test_times_have_their_date_unless_the_files_end_on_that_day(tmp_path, end_s, date):
    command = line(595, "sudo[50]:      ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/pkill shop", "blue")
    text = screen(diagnosed(tmp_path, command, *recovery(600, "shop"), idle(end_s)))
    assert "pkill" in text
    assert set(re.findall(r"([\d-]{10} )?00:(?:09|10):\d\d", text)) == {date}


@pytest.mark.parametrize("time", ["Wed Oct  7 11:36:37", "Sun Nov 22 23:56:00"])
def test_the_missing_log_of_another_failure_is_left_to_the_full_report(tmp_path, time):
    status_with_failure(tmp_path, time)
    case = diagnosed(tmp_path, *recovery(100, "shop"))
    assert case.report.headline.finding.resource == "shop"
    assert "do not cover" not in screen(case)
    assert "do not cover" in full_screen(case)


def test_the_missing_log_of_the_failure_in_the_headline_is_told(tmp_path):
    status_with_failure(tmp_path, "Sun Nov 22 23:56:00")
    diagnosed(tmp_path)
    assert "2026-11-22 23:56:00" in only_line(printed("show", tmp_path, "--incident", 1), "do not cover")


@pytest.mark.parametrize(("second", "is_told"), [(3900, True), (100, False)])
def test_dropped_lines_are_told_if_they_could_hold_the_cause(tmp_path, second, is_told):
    dropped = line(second, "systemd-journald[3]: Suppressed 731 messages from pacemaker.service", "blue")
    case = diagnosed(tmp_path, dropped, *recovery(4000))
    assert ("731" in screen(case)) is is_told
    assert ("731" in printed("list", tmp_path).replace(str(tmp_path), "")) is is_told
    assert "731" in full_screen(case)


def test_only_repeats_that_interrupt_nothing_share_a_row(tmp_path):
    names = {1000: "bmc", 2500: "mail", 4000: "bmc", 5500: "mail", 7000: "bmc"}
    lines = [each for second, name in names.items() for each in (*recovery(second, name), idle(second + 3))]
    diagnosed(tmp_path, result(0, "start", name="bmc"), *lines, settings=["primitive bmc stonith:fence_ipmilan"])
    text = wide_list(tmp_path)
    assert row_numbers(text) == ["2", "4", "5"]
    assert "(3 incidents since 2026-11-23 00:16:40; also #1 and #3)  " in only_line(text, "bmc")
    assert [each["number"] for each in listed(tmp_path)["incidents"]] == [1, 2, 3, 4, 5]


def test_each_fencing_of_an_idle_node_has_its_own_row(tmp_path):
    lines = []
    for second in (1000, 4000):
        lines += [fenced(second, "red", "blue"), idle(second + 6)]
        lines += [said(second + 200, "Node red state is now member"), idle(second + 205)]
    diagnosed(tmp_path, *lines)
    assert row_numbers(wide_list(tmp_path)) == ["1", "2"]


@pytest.mark.parametrize(("restart", "is_apart"), [("ok", True), ("error", False)])
def test_a_fence_device_that_works_again_has_no_part_in_the_loss_of_a_node(tmp_path, restart, is_apart):
    device = [result(0, "start", name="bmc"), *recovery(8980, "bmc")[:2], result(8982, "start", restart, "bmc")]
    loss = [*lost(9003, "red", "blue"), fenced(9005, "red", "blue")]
    report = diagnosed(tmp_path, *device, *loss, settings=["primitive bmc stonith:fence_ipmilan"]).report
    assert len(report.incidents) == (2 if is_apart else 1)
    if is_apart:
        assert report.headline.finding.node == "red"


def test_a_stop_is_listed_with_the_failed_start_that_follows(tmp_path):
    diagnosed(tmp_path, *MAIL_CHANGED, *failed_starts(561, "mail"))
    _, stop, incident, *rest = wide_list(tmp_path).splitlines()
    assert "Planned, before incident 1" in stop
    assert "mail could not start" in incident
    assert "Planned work" not in rest
    assert len(listed(tmp_path)["planned"]) == 1


def test_a_stop_from_which_the_service_came_back_stays_planned_work(tmp_path):
    diagnosed(tmp_path, *MAIL_CHANGED, result(561, "start", name="mail"), idle(562), *recovery(3000))
    text = printed("list", tmp_path)
    assert "Planned work" in text
    assert "before incident" not in text


def test_a_planned_stop_is_noted_at_the_service_that_had_it(tmp_path):
    case = diagnosed(tmp_path, *MAIL_CHANGED, *failed_starts(561, "mail"), *outage(3000, "shop"))
    mail, store = case.report.state_lines[0].text.split(", ")
    assert re.fullmatch(r"mail since .* \(including a planned stop\)", mail)
    assert "planned" not in store
