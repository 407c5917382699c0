"""The inverse of an edit says what it does, and leaves later edits alone."""

import pytest

from ha_report.diagnosis.advice.undo.inverse import inverse_of
from ha_report.history.changes.edits import configuration_edits, edit_around
from ha_report.plan.steps_from_account import _undoing_step
from tests.history.changes.logged_changes import inputs, saved
from tests.plan.undo.small_cibs import CLOSED, FENCING_OFF, ON_RED, cib, group, primitive
from tests.support.cluster_data import data_of

SINGLES = primitive("vip") + primitive("web")
MONITORED = primitive("web").replace(
    "</primitive>", '<operations><op id="m" name="monitor" interval="1s"/></operations></primitive>'
)
CLONED = f'<clone id="all">{primitive("web")}</clone>'


def write(folder, cibs):
    (folder / "pengine").mkdir()
    for name, text in inputs(*cibs).items():
        (folder / name).write_text(text)


@pytest.fixture
def clauses_for(tmp_path):
    """Return what the undo of the first edit in some CIBs does."""

    def clauses(*cibs):
        write(tmp_path, cibs)
        with data_of(tmp_path) as data:
            inverse = inverse_of(data, edit_around(data, configuration_edits(data)[:1]))
        return inverse and "; ".join(inverse.clauses)

    return clauses


@pytest.mark.parametrize(
    ("before", "after", "clauses"),
    [
        (SINGLES, group("vip", "web"), "dissolve the group shop"),
        (group("vip", "web"), SINGLES, "put vip back in shop; put web back in shop after vip"),
        (group("vip", "web", "logs"), group("web", "logs", "vip"), "put vip back at the start of shop"),
        (primitive("web"), MONITORED, "remove the new monitor operation of web"),
        (MONITORED, primitive("web"), "restore the monitor operation of web"),
        (primitive("vip") + CLONED, primitive("vip"), "create all again"),
        (primitive("vip"), primitive("vip") + CLONED, "disable all"),
        (primitive("web"), CLONED, None),
        (primitive("web"), primitive("web").replace("tally", "abacus"), None),
    ],
    ids="grouped ungrouped reordered monitored unmonitored deleted-clone new-clone cloned other-agent".split(),
)
def test_an_edit_of_the_resources_is_reversed_whole_or_not_at_all(clauses_for, before, after, clauses):
    assert clauses_for(cib(1, before), cib(100, after)) == clauses


def test_a_new_property_and_a_new_constraint_of_one_moment_are_separate_edits(clauses_for):
    after = cib(100, SINGLES, properties=FENCING_OFF + CLOSED, constraints=ON_RED)
    assert clauses_for(cib(1, SINGLES), after) == "remove symmetric-cluster from the cluster"


@pytest.mark.parametrize(("policy", "is_restored"), [("freeze", True), ("ignore", False), ("Ignore", False)])
def test_quorum_is_not_ignored_again(clauses_for, policy, is_restored):
    pair = '<nvpair id="q" name="no-quorum-policy" value="{}"/>'
    before, after = (FENCING_OFF + pair.format(value) for value in (policy, "stop"))
    assert bool(clauses_for(cib(1, SINGLES, properties=before), cib(100, SINGLES, properties=after))) is is_restored


def test_a_new_constraint_is_removed(clauses_for):
    assert clauses_for(cib(1, SINGLES), cib(100, SINGLES, constraints=ON_RED)) == "remove the constraint on-red"


@pytest.mark.parametrize(("now", "clauses"), [("tael", "set color of web back to its earlier value"), ("blue", None)])
def test_a_parameter_gets_its_old_value_unless_it_was_changed_again(clauses_for, now, clauses):
    assert clauses_for(saved(1, 5, color="teal"), saved(100, 6, color="tael"), saved(200, 7, color=now)) == clauses


def test_a_resource_that_was_disabled_for_its_deletion_comes_back_enabled(tmp_path):
    role = '<meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes></primitive>'
    disabled = primitive("vip").replace("</primitive>", role) + primitive("web")
    write(tmp_path, [cib(1, SINGLES), cib(98, disabled), cib(100, primitive("web"))])
    with data_of(tmp_path) as data:
        commands = inverse_of(data, configuration_edits(data)).commands
    assert commands
    assert not any("Stopped" in command.text for command in commands)


@pytest.mark.parametrize(("now", "removed"), [(ON_RED, ["on-red"]), ("", [])])
def test_the_search_for_a_way_may_remove_a_new_constraint_that_still_stands(tmp_path, now, removed):
    write(tmp_path, [cib(1, SINGLES), cib(100, SINGLES, constraints=ON_RED), cib(200, SINGLES, constraints=now)])
    with data_of(tmp_path) as data:
        steps = [*_undoing_step(data, configuration_edits(data)[0], is_uncorrected=True)]
    assert [action.name for step in steps for action in step.actions] == removed
