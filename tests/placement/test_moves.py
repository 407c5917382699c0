"""Which CIB counts for a moment, and which moves the scheduler's inputs and its log give."""

import bz2

import pytest

from ha_report.common.times import SECOND
from ha_report.placement.cib_at_time import latest_evaluation, scheduler_inputs
from ha_report.placement.moves import moves
from ha_report.reading.read_sources import read_cluster_data
from tests.placement.cibs import APP, cib, primitive
from tests.placement.elements import (
    DB,
    DISABLED_DB,
    NOON,
    group,
    later,
    order,
    runs,
)

RUNNING = [runs("node01", "app")]
LEAVING = cib(states=RUNNING, standby="node01")
WITHOUT_STATE = cib().partition("<status>")[0] + "<status/></cib>"


@pytest.fixture
def read(tmp_path):
    """Return the function that reads files with these names and texts, and asks a question about them."""

    def ask(files, question):
        for name, text in files.items():
            path = tmp_path / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(bz2.compress(text.encode()) if name.endswith(".bz2") else text.encode())
        with read_cluster_data([str(tmp_path)], None, lambda _: None) as (data, _):
            return question(data)

    return ask


def inputs(*texts):
    """Return the scheduler's inputs, one for each minute from noon on."""
    return {f"node01/pengine/pe-input-{n}.bz2": later(text, n * 60) for n, text in enumerate(texts)}


def log(*actions, day="2026-11-23"):
    """Return a log with what the scheduler planned at these times."""
    lines = (f"{day}T{time}+00:00 node01 pacemaker-schedulerd[7]: notice: Actions: {text}\n" for time, text in actions)
    return {"node01/messages": "".join(lines)}


def moves_of(name):
    """Return the question for the seconds after noon, the nodes and the kinds of reasons of each move."""
    return lambda data: [
        (move.time_us // SECOND - NOON, move.before, move.after, *(reason.kind for reason in move.reasons))
        for move in moves(data, name)
    ]


def test_inputs_are_in_the_order_of_time_and_each_second_has_its_last_decision(read):
    seconds = {"node01/pe-input-1": 60, "node01/pe-input-2": 60, "node02/pe-input-2": 60, "node02/pe-input-7": 0}
    files = {f"{name}.bz2": later(cib(cluster_name=name), time) for name, time in seconds.items()}
    found = [(time // SECOND - NOON, file.split("/")[-2:]) for time, file in read(files, scheduler_inputs)]
    assert found == [(0, ["node02", "pe-input-7.bz2"]), (60, ["node01", "pe-input-2.bz2"])]


@pytest.mark.parametrize("newer", ["node01", "node02"])
def test_of_the_collected_cibs_the_highest_version_counts(read, newer):
    files = {f"{node}/cib.xml": cib() for node in ("node01", "node02")}
    files[f"{newer}/cib.xml"] = cib().replace('epoch="5"', 'epoch="10"')
    assert read(files, latest_evaluation).file.endswith(f"{newer}/cib.xml")


def test_an_input_without_the_state_of_nodes_does_not_count(read):
    assert read(inputs(cib(), WITHOUT_STATE), latest_evaluation).file.endswith("pe-input-0.bz2")


def test_a_collected_cib_is_evaluated_for_the_end_of_the_logs(read):
    files = {"node01/cib.xml": cib()} | log(("12:00:00", "Start app ( node01 )"), day="2019-03-04")
    assert read(files, latest_evaluation).placement.cluster.now.isoformat() == "2019-03-04T12:00:00+00:00"


MOVES = {
    "what stays does not move": (inputs(cib(states=RUNNING)), []),
    "an input without state repeats no move": (inputs(LEAVING, WITHOUT_STATE), [(0, "node01", "node02", "node-standby")]),
    "what has a node and may not start there is stopped": (
        inputs(cib(APP + DISABLED_DB, order("db", "app"), RUNNING)), [(0, "node01", None, "waits-order")],
    ),
    "a start has what no longer keeps the resource away": (
        inputs(cib(primitive("app", target_role="Stopped")), cib()), [(60, None, "node01", "no-longer")],
    ),
    "the log adds the moves whose inputs are missing": (
        inputs(LEAVING) | log(("11:00:00", "Start app ( node01 )"), ("12:00:01", "Move app ( node01 -> node02 )")),
        [(-3600, None, "node01", "log"), (0, "node01", "node02", "node-standby")],
    ),
    "a line that is cut off before the nodes is no move": (log(("12:00:00", "Start app ( )")), []),
    "a recovery on the same node, a promotion and the start of another resource are no moves": (
        log(("12:00:00", "Recover app ( node01 )"), ("12:01:00", "Promote app ( Unpromoted node01 -> Promoted node02 )"), ("12:02:00", "Start db ( node01 )")),
        [],
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", MOVES)
def test_a_resource_has_these_moves(read, name):
    files, expected = MOVES[name]
    assert read(files, moves_of("app")) == expected


def test_a_group_moves_with_its_members_in_the_log(read):
    files = {"node01/cib.xml": cib(group(APP) + group(DB, name="h"))}
    files |= log(("12:00:00", "Start app ( node01 )"), ("12:01:00", "Start db ( node02 )"))
    assert read(files, moves_of("g")) == [(0, None, "node01", "log")]
