"""A scheduler input that is read after others gives the snapshot that it gives alone."""

from dataclasses import asdict

import pytest

from ha_report.cluster.config.lookups import configurations, resource_of
from ha_report.reading.read_sources import read_cluster_data
from parsers.configuration import cib_snapshot
from parsers.configuration.cib_series import CibSeries
from parsers.text import xml_tree
from tests.support.cluster_data import data_of
from tests.support.scheduler_inputs import FENCE_DEVICE, history, meta, node, primitive, scheduler_input, write_inputs

LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"'
LEFT = 'in_ccm="false" crmd="offline" join="down" expected="down"'
FROM_MAY = '<rule id="may" score="0">\n<date_expression id="d" operation="gt" start="2026-05-01"/>\n</rule>\n'
ON_FAIL = '<operations>\n<op id="disk-start" name="start" interval="0" on-fail="standby"/>\n</operations>\n'
RESOURCES = (
    FENCE_DEVICE
    + primitive("web", meta("web", "failure-timeout", "1h"))
    + f'<group id="store">\n{primitive("disk", ON_FAIL)}'
    + f"{primitive('db', meta('db', 'migration-threshold', '3'))}</group>\n"
    + f'<clone id="pings">\n{meta("pings", "priority", "5")}{primitive("ping")}</clone>\n'
)
WEB, STORE, PING = history("web"), history("disk") + history("db", call=7), history("ping")
RED, BLUE = node("red", WEB, PING), node("blue", STORE, PING)
CHANGES = {
    "nothing": (RED, BLUE),
    "a move": (node("red", history("web", "stop", 8), PING), node("blue", history("web", call=9), STORE, PING)),
    "a clean-up": (node("red", PING), BLUE),
    "a failed start": (node("red", history("web", rc=1), PING), BLUE),
    "a failure that never expires": (RED, node("blue", history("disk"), history("db", rc=1), PING)),
    "a failure that puts its node in standby": (RED, node("blue", history("disk", rc=1), PING)),
    "a failure that has its node fenced": (RED, node("blue", history("db", "stop", rc=1), PING)),
    "a failed stop": (node("red", history("web", "stop", rc=5), PING), BLUE),
    "a pending stop": (node("red", history("web", "stop", -1, rc=193, status=-1), PING), BLUE),
    "a fail count": (RED, node("blue", STORE, PING, attributes=[("fail-count-db#start_0", "2")])),
    "maintenance": (node("red", WEB, PING, attributes=[("maintenance", "on")]), BLUE),
    "a lost node": (RED, node("blue", STORE, PING, state=LOST)),
    "a node that left with resources": (RED, node("blue", STORE, PING, state=LEFT)),
    "swapped nodes": (node("blue", WEB, PING), node("red", STORE, PING)),
    "an orphan": (node("red", history("old"), WEB, PING), BLUE),
    "an orphan with a number": (node("red", WEB, history("web:1"), PING), BLUE),
    "an empty history": (node("red", '<lrm_resource id="db"/>\n', WEB, PING), BLUE),
    "no status": (),
}


def assert_read_as_alone(*texts):
    series = CibSeries()
    for number, text in enumerate(texts):
        file = f"pe-input-{number}"
        snapshot, alone = series.read(text, file).snapshot, cib_snapshot.read(xml_tree.parse(text).root, file)
        assert asdict(snapshot) == asdict(alone)
        assert list(snapshot.last_actions) == list(alone.last_actions)


@pytest.mark.parametrize("change", CHANGES)
def test_a_change_its_ageing_and_its_end_show_as_in_a_single_input(change):
    usual, changed = scheduler_input(RESOURCES, RED, BLUE), scheduler_input(RESOURCES, *CHANGES[change])
    assert_read_as_alone(usual, changed, scheduler_input(RESOURCES, *CHANGES[change], after_s=9000), usual)


def test_a_rule_changes_a_resource_whose_history_stays():
    resources = primitive("web", meta("web", "target-role", "Stopped", FROM_MAY))
    nodes = node("red", WEB), node("blue")
    assert_read_as_alone(*(scheduler_input(resources, *nodes, after_s=days * 86_400) for days in (1, 30)))


def test_a_damaged_input_among_sound_ones_is_reported(tmp_path):
    sound = scheduler_input(RESOURCES, RED, BLUE)
    with data_of(write_inputs(tmp_path, [sound, sound.replace(b"</lrm>", b"</lr>"), sound])) as data:
        assert [entry.path for entry in data.inputs if entry.skipped] == ["pe-input-2.bz2"]


def test_a_resource_is_cited_from_the_latest_input_that_has_it(tmp_path):
    texts = [scheduler_input(RESOURCES, RED, BLUE, after_s=after_s) for after_s in (1000, 3000, 2000)]
    texts.append(scheduler_input(primitive("db"), node("red"), node("blue"), after_s=4000))
    with data_of(write_inputs(tmp_path, texts)) as data:
        assert [resource_of(data, name).source.file for name in ("web", "db")] == ["pe-input-2.bz2", "pe-input-4.bz2"]


def test_consecutive_inputs_share_what_has_not_changed(tmp_path):
    texts = [scheduler_input(RESOURCES, RED, BLUE, after_s=after_s) for after_s in (1000, 2000)]
    with data_of(write_inputs(tmp_path, texts)) as data:
        first, second = data.snapshots
        assert first.resources is second.resources
        assert len(list(configurations(data))) == 1


def logged_transitions(count, *other_nodes):
    messages = [
        f"Calculated transition {number}, saving inputs in /p/pe-input-{number}.bz2" for number in range(count + 1)
    ]
    lines = [f"red pacemaker-schedulerd[9]: notice: {message}" for message in messages]
    lines += [f"{name} pacemaker-controld[8]: notice: Node red state is now member" for name in other_nodes]
    return "".join(f"2026-04-24T03:20:00+00:00 {line}\n" for line in lines)


@pytest.mark.parametrize(
    ("log", "has_state"),
    [
        (logged_transitions(4, "blue"), [True, False, False, True]),
        (logged_transitions(2, "blue"), [True, False, True, True]),
        (logged_transitions(4), [True, True, True, True]),
    ],
    ids=["all logged", "the log ends early", "a node has no log"],
)
def test_trusted_logs_replace_the_state_of_inputs_but_not_their_attributes(tmp_path, log, has_state):
    blue = node("blue", STORE, attributes=[("token", "quince")])
    write_inputs(tmp_path / "red", [scheduler_input(RESOURCES, RED, blue, after_s=900 + number) for number in range(4)])
    (tmp_path / "red" / "messages").write_text(log)
    with read_cluster_data([str(tmp_path)], None, print, trusts_logs=True) as (data, _):
        assert [snapshot.shows_state for snapshot in data.snapshots] == has_state
        assert [snapshot.attributes["blue"]["token"] for snapshot in data.snapshots] == ["quince"] * 4
