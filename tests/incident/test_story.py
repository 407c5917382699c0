"""The operator's log tells each step in a plain sentence."""

from ha_report.incident.model import Source
from ha_report.incident.story.steps import steps
from reports.language import language_of
from tests.reports.incidents import BEGIN, FAILED_START, agent, event, incident, result
from tests.rules.incidents import DATA, copied, incident_of


def sentences(case, language="en"):
    with copied(DATA / case) as folder, incident_of(folder) as incident:
        return [language_of(language).text(step.sentence) for step in steps(incident)]


def in_order(wanted, story):
    places = [story.index(sentence) for sentence in wanted]
    return places == sorted(places)


def test_a_failed_monitor_and_the_move_after_it_are_told_in_order():
    story = sentences("address-removed-outside/positive")
    assert in_order(
        [
            "node01: monitor of r_ip failed (not running)",
            "r_ip moved from node01 to node02, down for 0.22 s",
        ],
        story,
    )


def test_what_never_ran_on_a_node_did_not_move_from_there():
    story = sentences("ipaddr2-no-route/positive")
    assert "node02: start of r_ip failed (Unable to find nic or netmask)" in story
    assert "r_ip started on node01" in story
    assert not [sentence for sentence in story if "moved" in sentence or "stopped" in sentence]


def test_a_node_that_could_not_be_fenced_is_told_once_with_its_tries():
    story = sentences("fencing-failed/positive")
    assert in_order(["node02 was lost without a shutdown", "node02 could not be fenced (3 attempts)"], story)


def test_a_split_is_told_with_what_ran_twice():
    story = sentences("split-brain/positive")
    assert "The cluster split in two: node01 / node02" in story
    assert "r_ip was running on node02 and node01 at once" in story


def test_the_same_is_told_in_japanese():
    story = sentences("address-removed-outside/positive", "ja")
    assert "node01: r_ipのmonitorが失敗しました (not running)" in story


def test_steps_are_in_order_of_time():
    with copied(DATA / "split-brain" / "positive") as folder, incident_of(folder) as incident:
        times = [step.time_us for step in steps(incident) if step.time_us is not None]
    assert times == sorted(times)


def story_of(events, **changes):
    ordered = sorted(events, key=lambda event: event.time_us)
    return [str(step.sentence) for step in steps(incident(ordered, **changes))]


def test_the_usage_of_a_command_is_no_reason():
    said = ("-v, --verbose            be verbose", "No interface found.")
    lines = [agent(35.5, text, "error", 350 + place, kind="agent-error") for place, text in enumerate(said)]
    failed = FAILED_START._replace(exit_reason=None)
    assert story_of(lines, failed_operations=[failed]) == ["node02: start of r_ip failed (No interface found)"]


def test_what_leads_to_what_goes_before_it_where_a_log_has_no_fractions():
    barred = event(35, "x", kind="banned-by-failures", resource="r_ip", node="node02", line=1)
    plan = event(
        35, "x", kind="action-planned", resource="r_ip", operation="Recover", value="Started node02 -> node01", line=2
    )
    failed = FAILED_START._replace(time=BEGIN.replace(second=35))
    assert story_of([plan, barred], failed_operations=[failed]) == [
        "node02: start of r_ip failed ([findif] failed)",
        "node02: r_ip is banned from this node until a clean-up",
        "node01 decided to recover r_ip (node02 → node01)",
    ]


def test_a_fencing_that_worked_is_told_apart_from_later_ones_that_failed():
    tries = [(0, "OK", "node01"), (30, "No such device", None), (40, "No such device", None)]
    events = [
        event(second, "x", kind="fencing-result", node="node02", status=status, value=by, line=1 + second)
        for second, status, by in tries
    ]
    assert story_of(events) == ["node02 was fenced by node01", "node02 could not be fenced (2 attempts)"]


def test_what_one_file_tells_within_a_second_stays_in_its_order():
    """The scheduler's plan, in another node's log, follows the failure and not the start before it."""
    events = [
        result(35, "node02", "start", 0, 10, resource="r_fs"),
        result(35, "node02", "stop", 0, 30, resource="r_fs"),
        event(35, "x", kind="action-planned", resource="r_fs", operation="Move", value="node02 -> node01", line=5),
    ]
    failed = FAILED_START._replace(time=BEGIN.replace(second=35), sources=(Source("node02/pacemaker.log", 20),))
    assert story_of(events, failed_operations=[failed])[:4] == [
        "r_fs started on node02",
        "node02: start of r_ip failed ([findif] failed)",
        "node01 decided to move r_fs (node02 → node01)",
        "r_fs stopped on node02",
    ]


def test_a_dc_that_is_elected_again_is_told_once():
    dcs = [event(number, "x", kind="dc-takeover", writer=node) for number, node in enumerate(("a", "a", "b", "a"))]
    assert story_of(dcs) == ["a became the DC", "b became the DC", "a became the DC"]


def test_only_the_smaller_part_was_cut_off():
    """Each node says of those on the other side that they are lost."""
    story = sentences("network-link-lost/positive")
    assert [sentence for sentence in story if "cut off" in sentence or "back" in sentence] == [
        "node03 was cut off from the others",
        "node03 is back",
    ]


def plan(second, value, operation="Move", **changes):
    return event(second, "x", kind="action-planned", resource="r_ip", operation=operation, value=value, **changes)


def test_a_move_is_one_line_from_the_decision_to_the_start():
    events = [
        result(1, "node01", "start", 0, 1),
        event(5, "x", kind="online-status", node="node01", value="standby", line=2),
        plan(5, "node01 -> node02", line=3),
        result(6, "node01", "stop", 0, 4),
        result(8.5, "node02", "start", 0, 5),
    ]
    assert story_of(events) == [
        "r_ip started on node01",
        "node01 is in standby",
        "r_ip moved from node01 to node02, down for 2.5 s",
    ]


def test_a_stop_long_before_a_start_keeps_its_line():
    events = [
        result(1, "node01", "start", 0, 1),
        result(6, "node01", "stop", 0, 4),
        result(86, "node01", "start", 0, 5),
    ]
    assert story_of(events) == [
        "r_ip started on node01",
        "r_ip stopped on node01",
        "r_ip started on node01 after 80 s of downtime",
    ]


def test_a_decision_that_comes_to_nothing_keeps_its_line():
    events = [
        result(1, "node01", "start", 0, 1),
        plan(5, "node01 -> node02", line=3),
        result(6, "node01", "stop", 0, 4),
    ]
    assert story_of(events)[1] == "node01 decided to move r_ip (node01 → node02)"


def test_what_ran_on_a_lost_node_moved_from_there():
    events = [
        result(1, "node02", "start", 0, 1),
        event(9, "x", kind="fencing-result", node="node02", status="OK", value="node01", line=2),
        result(11, "node01", "start", 0, 5),
    ]
    assert story_of(events)[1:] == ["node02 was fenced by node01", "r_ip moved from node02 to node01, down for 2.0 s"]


def test_the_start_up_is_one_line():
    events = [
        event(1, "x", kind="dc-takeover"),
        result(2, "node01", "start", 0, 2),
        result(3, "node01", "start", 0, 3, resource="r_fs"),
        result(3, "node02", "start", 0, 3, resource="r_db"),
        event(9, "x", kind="online-status", node="node01", value="standby", line=9),
    ]
    assert story_of(events) == [
        "Start-up: r_ip and r_fs started on node01; r_db started on node02",
        "node01 is in standby",
    ]
    assert story_of(events[1:])[:3] == ["r_ip started on node01", "r_fs started on node01", "r_db started on node02"]
