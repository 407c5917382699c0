"""Without a CIB, a row has only the values in its message.  No sentence may then have a hole, whichever way it matches."""

import re
from re import _parser as regex_parser

import pytest

from ha_report.common.translation import filled
from ha_report.knowledge.base import built_in_symptoms

ALWAYS_KNOWN = ("node", "nodes", "resource", "operation")
UNKNOWN = "<unknown>"
# What an empty default leaves: "mode= is wrong", "in line: text", "the port (), and", "it cannot write to".
HOLE = re.compile(
    r"""=(?: |$|[,.:])|\w [,:;.](?: |$)|\( ?\)|\( | \)|(?<!\w)(?:""|'')(?!\w)|^[ ,:]"""
    r"|\b(?:an?|the|to|of|on|in|at|for|from|with|as|by|and|or|than|line)(?: (?:is|are|was|does|has)\b|[,:]|$)"
)


def captured_groups(pattern):
    """Return the numbers of the groups that are set on each way through a parsed regex, without its optional parts."""
    ways = {frozenset()}
    for operator, argument in pattern:
        if operator is regex_parser.SUBPATTERN:
            inner = {way | {argument[0]} for way in captured_groups(argument[3])}
        elif operator is regex_parser.BRANCH:
            inner = {way for branch in argument[1] for way in captured_groups(branch)}
        else:
            continue
        ways = {way | more for way in ways for more in inner}
    return ways


def values_of_matches(regex):
    """Yield the values that a row has on each way through its regex."""
    pattern = regex_parser.parse(regex)
    for way in captured_groups(pattern):
        names = [re.sub(r"_\d+$", "", name) for name, number in pattern.state.groupdict.items() if number in way]
        yield dict.fromkeys((*ALWAYS_KNOWN, *names), "x")


def unfilled(regex, texts):
    for values in values_of_matches(regex):
        yield from (text for text in texts if UNKNOWN in filled(text, values, UNKNOWN))


def with_holes(regex, texts):
    """Yield the texts, as they are printed, that have a flaw only because a value is missing."""
    for values in values_of_matches(regex):
        for text in texts:
            with_words, printed = filled(text.replace("|}", "|x}"), values), filled(text, values)
            if len(HOLE.findall(printed)) > len(HOLE.findall(with_words)):
                yield printed


def test_a_value_that_the_message_may_lack_has_a_default():
    rows = [row for row in built_in_symptoms() if row.agents]
    assert {
        text
        for row in rows
        for text in unfilled(row.regex, (row.title, row.cause, *(step.sentence for step in (*row.remedy, *row.verify))))
    } == set()


def test_a_missing_default_is_found():
    texts = "the instance {sid} is down", "the instance {sid|} is down"
    assert list(unfilled(r"(?P<sid>\w+) is down|no process", texts)) == [texts[0]]


def test_no_sentence_of_any_row_has_a_hole():
    assert {text for row in built_in_symptoms() for text in with_holes(row.regex, row.sentences)} == set()


@pytest.mark.parametrize(
    "text", ["mode={mode|} is wrong", "see line {line|}: it is wrong", "it cannot write to {path|}"]
)
def test_a_hole_is_found(text):
    assert list(with_holes("it failed", [text]))
    assert not list(with_holes(r"(?P<mode>.) (?P<line>.) (?P<path>.)", [text]))
