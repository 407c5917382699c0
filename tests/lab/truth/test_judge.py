"""The judge, on facts that are written by hand for a stored recording: see tests/data/recorded/both-links-2/recording/truth.txt."""

import pytest

from tests.lab.truth.judge import Grade, judge
from tests.lab.truth.recording import Recording
from tests.lab.truth.store import STORED

pytestmark = pytest.mark.bulk

RECORDING = Recording(STORED / "both-links-2")
ALL_LOGS = {"node01", "node02", "node03"}


def bounds(seconds):
    first, _, last = seconds.partition("..")
    return {"earliest": f"2026-12-27T14:06:{first}00+00:00", "latest": f"2026-12-27T14:06:{last or first}00+00:00"}


def fact(kind, begin, end, **fields):
    return {"id": kind, "kind": kind, "begin": bounds(begin), "end": end and bounds(end), **fields}


# node02 loses its links at :20 and :23, and is fenced at :33.  Later node01 goes to standby, and g_shop is stopped.
FACTS = {
    "absence": fact("absent", "21.1..24.4", "37.1..39.4", node="node02", how="cut off"),
    "fencing": fact("fenced", "36.1", "36.1", node="node02", others=["node01"]),
    "run": fact("ran", "13.3..13.9", "33.4..36.1", resource="batch", node="node02"),
    "outage": fact("down", "33.4..36.1", "36.1..36.6", resource="batch", node="node02", how="lost node"),
    "move": fact("moved", "33.4..36.1", "36.1..36.6", resource="batch", node="node03", others=["node02"]),
    "boot": fact("booted", "36.3", "36.3", node="node02"),
    "link": fact("link-down", "15.1..21.1", "34.1..40.1", node="node02", others=["node01"], detail="1"),
    "dc": fact("dc", "33.3", None, node="node01"),
    "standby": fact("standby", "40.1", None, node="node01", how="request"),
    "shop moves": fact("down", "41.1..43.9", "44.5..46.9", resource="shop", node="node01", how="request"),
    "vip moves": fact("down", "43.9..44.1", "44.2..44.4", resource="vip", node="node01", how="request"),
    "batch returns": fact("down", "46.9..47.3", "47.4..47.9", resource="batch", node="node03"),
    "promotion": fact("not-promoted", "48.1..48.2", "49.5..49.6", resource="db", node="node01"),
    "shop stops": fact("down", "50.1..52.9", None, resource="shop", node="node03", how="disabled"),
    "vip stops": fact("down", "52.9..53.1", None, resource="vip", node="node03", how="disabled"),
    "batch leaves": fact("down", "53.1..53.4", "53.4..54.1", resource="batch", node="node02"),
}
MISTAKES = {
    "the node that was away": ("absence", {"node": "node03"}),
    "the node that fenced": ("fencing", {"others": ["node03"]}),
    "the node of a run": ("run", {"node": "node01"}),
    "the node from which it moved": ("move", {"others": ["node01"]}),
    "the node of the DC": ("dc", {"node": "node03"}),
    "the time of a fencing": ("fencing", {"begin": bounds("33.5"), "end": bounds("33.5")}),
    "the time of the notice for that of the loss": ("absence", {"begin": bounds("33.2")}),
    "the time of a standby": ("standby", {"begin": bounds("45.9")}),
    "the time of a boot": ("boot", {"begin": bounds("30.1"), "end": bounds("30.1")}),
    "the kind of a fencing's result": ("fencing", {"kind": "fencing-confirmed"}),
    "a death of corosync that never was": ("standby", {"kind": "daemon-died", "detail": "corosync"}),
    "the notice to a node that was not fenced": ("standby", {"kind": "fencing-notified", "how": None}),
    "that a node kept running which was reset": (
        "standby",
        {"kind": "fencing-notified", "node": "node02", "how": "kept running"},
    ),
    "the kind of a move": ("move", {"kind": "restarted", "others": []}),
    "the kind of an absence": ("absence", {"how": "request"}),
    "the kind of an outage": ("shop moves", {"how": "lost node"}),
    "a duration that is too short": ("shop moves", {"begin": bounds("43.9")}),
    "a duration that is too long": ("outage", {"end": bounds("47.4")}),
    "an outage that never ends": ("outage", {"end": None}),
    "an end that never came": ("shop stops", {"end": bounds("55.1")}),
}


def graded(facts, grade, logged=ALL_LOGS):
    return [verdict.fact for verdict in judge(list(facts), RECORDING, logged) if verdict.grade is grade]


def test_true_and_complete_facts_pass():
    assert [verdict.grade for verdict in judge(list(FACTS.values()), RECORDING, ALL_LOGS)] == [Grade.TRUE] * len(FACTS)


@pytest.mark.parametrize(("name", "mistake"), MISTAKES.values(), ids=MISTAKES)
def test_a_mistake_is_false(name, mistake):
    (false,) = graded((FACTS | {name: FACTS[name] | mistake | {"id": "mistaken"}}).values(), Grade.FALSE)
    assert false.startswith("mistaken ")


@pytest.mark.parametrize(
    ("name", "wanted"),
    [("absence", "absent node02"), ("fencing", "fenced node02"), ("outage", "down batch"), ("vip stops", "down vip")],
)
def test_a_fact_that_is_left_out_is_missing(name, wanted):
    (missing,) = graded((each for other, each in FACTS.items() if other != name), Grade.MISSING)
    assert missing.startswith(wanted)


def test_bans_by_failures_and_by_constraints_are_missed_too():
    verdicts = (each for run in STORED.iterdir() for each in judge([], Recording(run), {*ALL_LOGS, "remote01"}))
    banned = {verdict.fact.split()[1] for verdict in verdicts if verdict.fact.startswith("banned ")}
    assert {"shop", "g_shop"} <= banned


def test_nothing_is_missing_from_a_part_of_the_files():
    assert graded([], Grade.MISSING, logged=None) == []


def test_bounds_that_say_too_little_are_wide():
    vague = FACTS["shop moves"] | {"begin": bounds("15.1..43.9")}
    assert len(graded([vague], Grade.WIDE)) == 1
