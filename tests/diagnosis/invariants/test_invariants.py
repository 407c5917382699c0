"""What must hold for every case, whatever its cause.

`heal` needs a time and a node to continue from.  Of `earlier`, `file` and `routine`, one adds blocks of 480 lines to a
case, and the others shorter ones.  These three are applied together, and one by one only if that changes a conclusion.
"""

from collections.abc import Callable
from functools import partial
from types import SimpleNamespace
from typing import NamedTuple

import pytest

from ha_report.cluster.model.core import Source
from ha_report.common import translation
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.history.periods import history_of
from reports.exports.plan_json import plan_entries
from tests.diagnosis.invariants import names_and_wording
from tests.diagnosis.invariants.cut_files import reversed_by_cuts
from tests.diagnosis.invariants.healing import recovery_of
from tests.diagnosis.invariants.names_and_wording import (
    ROLES,
    changed_by_names,
    changed_by_renaming,
    changed_by_wording,
    new_names,
    plan_rows,
    reworded,
)
from tests.diagnosis.invariants.own_quotations import foreign_in_cuts, foreign_quotations
from tests.diagnosis.invariants.padding import PADDINGS
from tests.diagnosis.invariants.present_tense import disagreeing_outputs, lasting_after_recovery
from tests.diagnosis.invariants.quotations import misquotations
from tests.diagnosis.invariants.redaction import LAB_BUNDLES, changed_by_redaction
from tests.diagnosis.invariants.unrelated_lines import changed_by_padding
from tests.support.all_cases import FIELD, LAB, OWN, each_case, sampled_cases, staged
from tests.support.cluster_data import diagnosed
from tests.support.exceptions import excepted_cases, hold_all_to_list, hold_to_list
from tests.support.outside import LISTED

pytestmark = pytest.mark.bulk

NAMES = [*OWN, *FIELD, *(name for name in LAB if name.startswith("lab/captures/"))]
REPLICA_REBUILDS = ["field/incidents/mariadb-replica-1236", "field/incidents/pgsql-timeline-forked"]
OWN_PLANS = [f"rules/{rule}/positive" for rule in ("drbd-disconnected", "hana-replication", "replica-out-of-sync")]
LARGEST = 300_000  # bytes of a small case


def is_small(case):
    return (
        case.name not in LAB
        and sum(path.stat().st_size for path in case.folder.rglob("*") if path.is_file()) <= LARGEST
    )


def is_small_and_unpacked(case):
    """tests/history/test_history_of_bundles.py checks the states of whole bundles."""
    return is_small(case) and not any(case.folder.glob("*.tar*"))


class Invariant(NamedTuple):
    violations: Callable  # takes a case, and gives a line for each
    applies_to: Callable = lambda _case: True


INVARIANTS = {
    "agree": Invariant(disagreeing_outputs),
    "quotes": Invariant(lambda case: [*misquotations(case), *foreign_quotations(case)]),
    "wording": Invariant(changed_by_wording),
    "names": Invariant(changed_by_names),
    "redact": Invariant(changed_by_redaction, lambda case: case.name not in LAB and case.name not in LAB_BUNDLES),
    "heal": Invariant(lasting_after_recovery, is_small_and_unpacked),
    "cut": Invariant(lambda case: [*reversed_by_cuts(case), *foreign_in_cuts(case)], is_small),
    **{padding: Invariant(partial(changed_by_padding, padding), is_small) for padding in PADDINGS},
}
AS_STORED = {"agree", "quotes"}  # the others diagnose the case again, which is costly
EXCEPTED = excepted_cases("read", *INVARIANTS)


def violations(invariant, case):
    return list(invariant.violations(case)) if invariant.applies_to(case) else []


def check(case, invariants, config):
    hold_to_list("read", case.name, [] if case.data else ["nothing in it can be read"])
    asked = config.getoption("invariant") or INVARIANTS
    assert set(asked) <= set(INVARIANTS), "no such invariant"
    if case.data:
        hold_all_to_list(case.name, {name: violations(INVARIANTS[name], case) for name in asked if name in invariants})


@pytest.mark.long
@each_case(NAMES)
def test_the_invariants_hold_for_a_case_as_it_is_stored(case, pytestconfig):
    check(case, AS_STORED, pytestconfig)


@pytest.mark.long
@sampled_cases(NAMES, "read", *INVARIANTS, always=EXCEPTED)
def test_the_invariants_hold_when_a_case_is_changed(case, pytestconfig):
    check(case, INVARIANTS.keys() - AS_STORED, pytestconfig)


@each_case(["rules/ipaddr2-no-route/positive"])
def test_an_ordinary_case_is_subject_to_all_invariants(case):
    assert all(invariant.applies_to(case) for invariant in INVARIANTS.values())
    assert recovery_of(case.data)
    assert new_names(case.data)


@each_case([*(name for name in REPLICA_REBUILDS if name in FIELD), *OWN_PLANS])
def test_nodes_named_after_roles_change_only_those_names_in_the_plan(case):
    names = dict(zip(sorted(history_of(case.data).nodes), ROLES, strict=False))
    assert plan_rows(case, names) != plan_rows(case)
    assert changed_by_renaming(case, names) == []


def test_each_exception_names_a_case():
    assert {*NAMES, *LISTED} >= EXCEPTED


def test_a_resource_named_cluster_has_the_same_headline(field):
    first, second = (
        [(each.rule, each.node) for each in diagnosed(field / f"samples/names/{name}.log")]
        for name in ("web", "cluster")
    )
    assert first == second != []


@each_case(["rules/ipaddr2-no-route/positive"])
def test_an_invented_quotation_in_a_title_is_noticed(case):
    title = Phrase("{program} logged: {words}", program="ip", words="the moon has set")
    forged = SimpleNamespace(data=case.data, findings=[case.findings[0].reworded(title=title)])
    [violation] = misquotations(forged)
    assert "the moon has set" in violation


@pytest.mark.long
@staged("typo-on-both-nodes")
def test_the_logs_alone_blame_no_program_that_the_cluster_lacks(case):
    assert list(foreign_in_cuts(case)) == []


@pytest.mark.parametrize(
    ("case", "violation"),
    [
        ("own_quotations: a timeout on another node does not quote the agent on the DC", "quotes blue"),
        ("own_quotations: a timeout does not quote the stop before it", "quotes the stop"),
    ],
    indirect=["case"],
)
def test_a_line_of_another_node_or_operation_is_noticed(case, violation):
    forged = case.findings[0]._replace(evidence=(case.data.quotes.evidence(Source("messages", 1)),))
    [noticed] = foreign_quotations(SimpleNamespace(data=case.data, findings=[forged]))
    assert violation in noticed


def test_rewording_parts_equal_sentences_of_two_modules_but_not_those_of_one_place(monkeypatch):
    def sentence():
        return Phrase("{first} and {second}", first="red", second="blue")

    assert sentence() == listed(["red", "blue"])
    monkeypatch.setattr(translation, "filled", reworded(translation.filled))
    assert sentence() != listed(["red", "blue"])
    assert sentence() == sentence() != "red and blue"


@each_case(["rules/ipaddr2-no-route/positive"])
def test_a_plan_that_picks_a_step_by_its_words_is_noticed(case, monkeypatch):
    def without_clean_up(plan):
        return plan_entries([step for step in plan if "Clear the failures" not in step.sentence])

    monkeypatch.setattr(names_and_wording, "plan_entries", without_clean_up)
    assert any("--cleanup" in line for line in changed_by_wording(case))
