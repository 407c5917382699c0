"""A service that listens on another port since it moved."""

import pytest

from tests.diagnosis.checks.healthy import add, data_with
from tests.diagnosis.checks.served import SERVED
from tests.support.outputs import printed, unwrapped

pytestmark = pytest.mark.bulk


def run(minute, node, message, *, has_ended=True):
    result = "May  4 10:{}:{} {} pacemaker-controld[9]:  notice: Result of {} operation for shop on {}: ok\n"
    lines = [f"May  4 10:{minute}:00 {node} shop[7]: {message}\n", result.format(minute, "01", node, "start", node)]
    return "".join([*lines, result.format(minute + 9, "58", node, "stop", node) if has_ended else ""])


def screen(folder, *runs):
    (folder / "ha-log").write_text("".join(runs))
    return unwrapped(printed("show", folder))


@pytest.mark.parametrize(
    "message",
    [
        "ready on 192.0.2.5:{}",
        "Listening at: http://0.0.0.0:{} (71)",
        "Server listening on port {}.",
        "ready on shop.example:{}",
        "listening on [::]:{}",
        "listening on :{}",
    ],
)
def test_another_port_after_a_move_is_the_headline(tmp_path, message):
    text = screen(
        tmp_path, run(10, "red", message.format(8080)), run(20, "blue", message.format(8081), has_ended=False)
    )
    assert "shop listens on port 8081 on blue, but used 8080 on red" in text
    assert "change 8081 to 8080 in the configuration of shop on blue" in text


def test_an_earlier_run_on_the_same_node_stands_in_for_a_missing_log(tmp_path):
    runs = run(10, "blue", "ready on *:8080"), run(20, "red", "up"), run(30, "blue", "ready on *:8081", has_ended=False)
    assert "shop listens on port 8081 on blue, but used 8080 there before" in screen(tmp_path, *runs)


@pytest.mark.parametrize(
    ("node", "before", "after"),
    [
        ("blue", "ready on 192.0.2.5:8080", "ready on 192.0.2.6:8080"),
        ("red", "ready on 192.0.2.5:8080", "ready on 192.0.2.5:8081"),  # it has not moved
        ("blue", "ready on 127.0.0.1:8080", "ready on 127.0.0.1:8081"),
        ("blue", "ready on 192.0.2.5:41234", "ready on 192.0.2.5:45678"),
        ("blue", "connected to 192.0.2.5:5432", "connected to 192.0.2.5:5433"),
        ("blue", "started at Mon May 4 10:10:00", "started at Mon May 4 10:20:31"),
        ("blue", "started at 2026-05-04T10:10", "started at 2026-05-04T10:20"),
        ("blue", "started at 04/May/2026:10:10:12 +0000", "started at 04/May/2026:10:20:31 +0000"),
        ("blue", "started at [10:10:12]", "started at [10:20:31]"),
        ("blue", "started on red pid:1234", "started on blue pid:2345"),
    ],
)
def test_other_differences_raise_no_alarm(tmp_path, node, before, after):
    assert "listens on port" not in screen(tmp_path, run(10, "red", before), run(20, node, after, has_ended=False))


@pytest.mark.parametrize(("after_move", "is_told"), [(8080, False), (8081, True)])
def test_a_port_that_was_changed_only_later_is_not_blamed_on_the_move(tmp_path, after_move, is_told):
    earlier = run(10, "red", "ready on *:8080"), run(20, "blue", f"ready on *:{after_move}")
    text = screen(tmp_path, *earlier, run(30, "blue", "ready on *:8081", has_ended=False))
    assert ("listens on port" in text) == is_told


@pytest.mark.parametrize(("options", "is_told"), [("--port 8081", False), ("--workers 4", True)])
def test_a_port_that_the_cluster_sets_is_no_difference_between_nodes(tmp_path, options, is_told):
    (tmp_path / "crm.txt").write_text(
        f'primitive shop anything params binfile="/opt/shop" cmdline_options="{options}"\n'
        "primitive vip IPaddr2 params ip=192.0.2.5\ngroup all vip shop\n"
    )
    runs = run(10, "red", "ready on *:8080"), run(20, "blue", "ready on *:8081", has_ended=False)
    assert ("listens on port" in screen(tmp_path, *runs)) == is_told


@pytest.mark.parametrize(("on_last_node", "is_told"), [(8080, True), (80, False)])
def test_without_messages_the_settings_of_the_last_node_count(tmp_path, on_last_node, is_told):
    result = (
        "2026-05-04T09:{}+00:00 node0{} pacemaker-controld[7]: notice: Result of {} operation for web on node0{}: ok\n"
    )
    needs = "# ha-report: needs\nport\tweb\t{} /etc/web.conf\n"
    changes = [
        add("node02/journal.log", result.format("00:00", 2, "start", 2) + result.format("30:00", 2, "stop", 2)),
        add("node01/journal.log", result.format("30:02", 1, "start", 1)),
        add("node01/needs.txt", needs.format(80)),
        add("node02/needs.txt", needs.format(on_last_node)),
    ]
    with data_with(tmp_path, *SERVED, *changes):
        text = unwrapped(printed("show", tmp_path))
    assert ("web listens on port 80 on node01, but is set to 8080 on node02" in text) == is_told
    assert ("change 80 to 8080 in /etc/web.conf on node01" in text) == is_told
