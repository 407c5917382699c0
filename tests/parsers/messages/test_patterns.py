"""Pattern rows prove themselves: each has a real example, matches it, and no other row does."""

from ha_report.cluster.model.core import Event
from ha_report.knowledge.base import patterns
from tests.support.each_row import for_each

PATTERNS = patterns()
BESIDE_EVENT = {"rc_text", "timeout", "timeout_ms", "exec", "exec_ms", "expected_rc", "failed_at", "epoch", "pid"}

each_row = for_each(PATTERNS, lambda row: f"{row.kind} {row.era}")


@each_row
def test_a_row_matches_its_own_example_with_exactly_what_it_expects(row):
    assert row.match(row.example) == row.expect


@each_row
def test_no_other_row_claims_the_example(row):
    """Two rows on one line would make two events of one failure, or hide the later row."""
    assert [other for other in PATTERNS if other.match(row.example) is not None] == [row]


def test_the_anchor_stands_in_the_example():
    assert [row.example for row in PATTERNS if row.anchor not in row.example] == []


def test_groups_are_known_fields():
    assert {name for row in PATTERNS for name in row.compiled.groupindex} - set(Event._fields) - BESIDE_EVENT == set()


def test_an_anchor_is_long_enough_to_be_rare_and_one_short_enough_for_the_search_to_be_fast():
    """See parsers.logs.anchor_search."""
    assert min(len(row.anchor) for row in PATTERNS) == 3
