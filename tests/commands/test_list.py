"""`list` and --incident: the grouping, the downtime of services, and the course of a recovery."""

import json

import pytest
from click.testing import CliRunner

import ha_report
from ha_report import demo
from ha_report.cluster import dataframes
from ha_report.commands.main import main
from ha_report.common.times import SECOND
from ha_report.incidents.course_model import PhaseKind
from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import data_of
from tests.support.missing_package import hide_package
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

MORNING = demo.path("morning")


def run(*arguments):
    return CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False)


def line(second, node, text, program="pacemaker-controld"):
    return f"2026-11-23T02:{second // 60:02}:{second % 60:02}.000000+00:00 {node} {program}[9]:  notice: {text}\n"


def result(second, operation, outcome="ok", node="red"):
    return line(second, node, f"Result of {operation} operation for web on {node}: {outcome}")


def request(second, target, node):
    return line(second, node, f"Requesting fencing (reboot) of node {target}")


def fenced(second, target, node):
    return line(second, node, f"Peer {target} was terminated (reboot) by {node} on behalf of pacemaker-controld.9: OK")


@pytest.fixture
def incidents(tmp_path):
    def read(*lines):
        (tmp_path / "messages").write_text("".join(sorted([result(0, "start"), *lines])))
        return json.loads(run("list", tmp_path, "--format", "json").stdout)["incidents"]

    return read


def obstacles_of(incident):
    return [link["text"] for link in incident["account"] if link["role"] == "obstacle"]


def test_an_overnight_bundle_lists_incidents_planned_work_and_totals():
    listing = json.loads(run("list", MORNING, "--format", "json").stdout)
    lost, crash = listing["incidents"]
    assert lost["response"] == "fenced node01, moved g_shop to node02"
    assert crash["response"] == "moved g_shop to node02"
    assert crash["longest_phase"] == "nowhere to run"
    assert any("mweber banned g_shop" in text for text in obstacles_of(crash))
    assert crash["ended_by"]["text"].startswith("oncall allowed g_shop")
    assert [work["title"].split()[0] for work in listing["planned"]] == ["oncall", "mweber"]
    [total] = listing["services"]
    assert total["seconds"]["most"] == pytest.approx(sum(it["services"][0]["seconds"]["most"] for it in (lost, crash)))
    assert run("list", MORNING).stdout.splitlines()[-5].split()[:2] == ["g_shop", "2"]
    assert ha_report.load(MORNING).incidents["service"].tolist() == ["g_shop", "g_shop"]


def test_the_totals_need_no_pandas(monkeypatch):
    hide_package(monkeypatch, "pandas", dataframes)
    text = run("list", MORNING).stdout
    assert "SIGSEGV" in text
    assert "54–60%" in text


@pytest.mark.parametrize("choice", ["1", "13:52"])
def test_an_incident_is_chosen_by_number_or_time(choice):
    shown, others = run("show", MORNING, "--incident", choice).stdout.split("Another incident")
    assert "node01 went silent" in shown
    assert ("SIGSEGV" in shown, "SIGSEGV" in others) == (False, True)


@pytest.mark.parametrize(("number", "cause", "time"), [(1, "node01 crashed, froze", "13:51"), (2, "SIGSEGV", "13:55")])
def test_analyze_writes_the_report_on_the_chosen_incident(number, cause, time, tmp_path):
    assert run("analyze", MORNING, "--incident", number, "-o", tmp_path).exit_code == 0
    assert json.loads((tmp_path / "report.json").read_text())["incident"] == number
    headline = (tmp_path / "report.md").read_text().split("\n\n")[1]
    assert cause in headline
    assert time in (tmp_path / "postmortem.md").read_text().splitlines()[2]


@pytest.mark.parametrize("choice", ["3", "04:00", "soon"])
def test_a_wrong_choice_is_refused_in_one_line(choice):
    done = run("show", MORNING, "--incident", choice)
    assert (done.exit_code, len(done.output.splitlines())) == (1, 1)


@pytest.mark.parametrize("name", ["list", "lines"])
def test_a_path_named_like_a_newer_command_is_still_shown(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / name).write_text(result(0, "start", "error"))
    text = run(name).output
    assert "Showing the path" in text
    assert "web could not start" in text
    assert f" {name} [OPTIONS]" in run(name, "--help").output


def test_a_path_named_list_does_not_replace_the_command_that_has_input(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "list").write_text("buy milk\n")
    assert "Downtime" in run("list", MORNING).stdout
    assert "Showing the path" not in run("list", "--format", "csv", MORNING).output


def test_a_quiet_log_has_no_incident(incidents, tmp_path):
    assert incidents() == []
    assert "no incident" in run("list", tmp_path).stdout


def test_a_trouble_after_a_settled_time_is_a_new_incident(incidents, tmp_path):
    steps = (0, "monitor", "not running"), (1, "stop", "ok"), (2, "start", "ok")
    lines = [result(begin + after, *step) for begin in range(400, 3200, 400) for after, *step in steps]
    assert [it["response"] for it in incidents(*lines)] == ["restarted web on red"] * 7
    assert "--incident N for one of 7 incidents" in run("show", tmp_path).stdout


def test_the_full_view_of_many_incidents_points_to_the_list(incidents, tmp_path):
    steps = (0, "monitor", "not running"), (1, "stop", "ok"), (2, "start", "ok")
    lines = [
        result(400 + after, *step).replace("T02:", f"T{hour:02}:") for hour in range(2, 24) for after, *step in steps
    ]
    assert len(incidents(*lines)) == 22
    assert "list shows all 22" in run("show", tmp_path, "--all").stdout


DELAY = "Delaying 'reboot' action targeting blue using st for 15s | timeout=60s requested_delay=0s base=15s max=15s"


@pytest.mark.parametrize(
    ("second", "more", "said"),
    [
        (100, [line(100, "red", DELAY, "pacemaker-fenced")], "red had to wait 15 s before fencing (pcmk_delay_base)"),
        (104, [], "blue asked 4 s earlier"),
        (100, [], "blue and red asked to fence each other, and blue won"),
        (100, [fenced(107, "blue", "red")], "blue and red fenced each other"),
    ],
)
def test_a_fence_race_is_reported_with_what_decided_it(incidents, second, more, said):
    [race] = incidents(request(100, "red", "blue"), request(second, "blue", "red"), fenced(106, "red", "blue"), *more)
    assert race["fence_race"][-1]["text"] == said


def test_a_real_fence_race_is_won_by_the_node_with_the_shorter_delay():
    """In the lab, the only link was cut while pcmk_delay_base was "node01:5s;node02:20s"."""
    bundle = ROOT / "tests/data/cluster_faults/fence-race.tar.xz"
    [race] = json.loads(run("list", bundle, "--format", "json").stdout)["incidents"]
    assert [statement["text"] for statement in race["fence_race"]] == [
        "node02 and node01 asked to fence each other, and node02 won",
        "node01 had to wait 20 s before fencing (pcmk_delay_base)",
    ]
    assert race["longest_phase"] == "fencing"


@pytest.mark.parametrize(("others", "is_frozen"), [([], True), ([line(145, "red", "served a page", "web")], False)])
def test_services_stop_with_a_frozen_node_but_not_with_its_corosync(incidents, others, is_frozen):
    pause = "[MAIN  ] Corosync main process was not scheduled for 60000.0 ms (threshold is 800.0 ms)."
    [lost] = incidents(
        line(120, "blue", "Node red state is now lost"),
        line(160, "red", pause, "corosync").replace(" notice:", ""),
        fenced(163, "red", "blue"),
        result(165, "start", node="blue"),
        *others,
    )
    assert (lost["services"][0]["seconds"]["least"] > 40) == is_frozen


def test_a_wait_for_an_absent_node_ends_with_its_return(incidents):
    ban = "web cannot run on red due to reaching migration threshold (clean up resource to allow again)"
    *_, waited = incidents(
        line(10, "red", "Node blue state is now lost"),
        fenced(12, "blue", "red"),
        result(400, "monitor", "not running"),
        line(400, "red", ban, "pacemaker-schedulerd"),
        result(401, "stop"),
        line(470, "red", "Node blue state is now member"),
        result(472, "start", node="blue"),
    )
    assert "blue was out of the cluster" in obstacles_of(waited)
    assert waited["ended_by"]["text"].startswith("blue rejoined")


def test_an_outage_without_a_known_begin_has_only_a_lower_bound(tmp_path):
    lines = result(10, "start", "error"), result(10, "stop"), result(40, "start")
    (tmp_path / "messages").write_text("".join(lines))
    assert "at least 30 s" in run("list", tmp_path).stdout


def test_failed_starts_on_all_nodes_explain_the_wait(incidents):
    ban = "web cannot run on {} due to reaching migration threshold (clean up resource to allow again)"
    lines = [result(100, "monitor", "not running"), result(101, "stop"), result(200, "start")]
    for second, node in ((102, "red"), (105, "blue")):
        lines += [result(second, "start", "error", node), result(second + 1, "stop", node=node)]
        lines.append(line(second, "red", ban.format(node), "pacemaker-schedulerd"))
    [waited] = incidents(*lines)
    assert "After its failed start, web was banned from blue" in obstacles_of(waited)


def test_a_ban_from_an_earlier_incident_gives_its_own_time(incidents):
    ban = "web cannot run on {} due to reaching migration threshold (clean up resource to allow again)"
    lines = [result(100, "stop"), result(101, "start", "error", "blue"), result(102, "stop", node="blue")]
    lines += [line(102, "red", ban.format("blue"), "pacemaker-schedulerd"), result(103, "start")]
    lines += [result(2000, "monitor", "not running"), result(2001, "stop"), result(2002, "start", "error")]
    lines += [result(2003, "stop"), line(2003, "red", ban.format("red"), "pacemaker-schedulerd"), result(2100, "start")]
    _, waited = incidents(*lines)
    assert "web was still banned from blue for a failure at 02:01:41" in obstacles_of(waited)
    assert "After its failed start, web was banned from red" in obstacles_of(waited)


def test_each_outage_of_an_incident_has_its_own_phases(tmp_path):
    lines = [result(0, "start")]
    for second, start_s in ((100, 40), (150, 12)):
        lines += [
            result(second, "monitor", "not running"),
            result(second + 1, "stop"),
            line(second + 1, "red", "Requesting local execution of start operation for web on red"),
            result(second + 1 + start_s, "start"),
        ]
    (tmp_path / "messages").write_text("".join(lines))
    with data_of(tmp_path) as data:
        entry = Diagnosed(tmp_path, data).report.main_incident
    starts = [dict(course.phases)[PhaseKind.STARTING] for course in (entry.course, *entry.other_courses)]
    assert [length.latest_us for length in starts] == [40 * SECOND, 12 * SECOND]
