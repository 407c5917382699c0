"""Literals are found alike with and without ahocorasick_rs."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ha_report.common import literal_search

WORDS = st.lists(st.text("ab.", min_size=1, max_size=5), min_size=1, max_size=9, unique=True)
PHRASES = st.text("ab1 \n", min_size=1, max_size=4).map(str.encode)


def both(make, words, text):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(literal_search, "ahocorasick_rs", None)
        plain = make(words)
    return sorted(plain(text)), sorted(make(words)(text))


@given(WORDS, st.text("ab.", max_size=40))
def test_the_earliest_and_then_longest_overlapping_literal_wins(words, text):
    plain, fast = both(literal_search.literal_finder, [word.encode() for word in words], text.encode())
    assert plain == fast


@given(WORDS, st.text("ab.", max_size=40))
def test_overlapping_literals_are_found_in_a_text(words, text):
    plain, fast = both(literal_search.text_finder, words, text)
    assert plain == fast


@given(st.lists(st.lists(PHRASES, max_size=4, unique=True), max_size=3), st.lists(PHRASES, max_size=9))
def test_the_vocabulary_of_a_text_rules_out_no_literal_that_it_has(groups, phrases):
    text = b"".join(phrases) + b"\n" * 200
    expected = [list(literal_search.literal_finder(group)(text)) for group in groups]
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(literal_search, "ahocorasick_rs", None)
        patch.setattr(literal_search, "_LONG_TEXT_BYTES", 0)
        assert [*map(list, literal_search.group_finder(groups)(text))] == expected


def test_a_literal_of_any_length_is_found():
    key = bytes(range(256)) * 20
    assert both(literal_search.literal_finder, [key, key[:-1] + b"x"], b"xx" + key)[0] == [(0, 2, 2 + len(key))]


def test_without_literals_nothing_is_found():
    assert both(literal_search.literal_finder, [], b"ab") == ([], [])
