"""No text that is made to be slow to search holds up the masking: its time grows with the text, and no faster."""

import time
from collections import defaultdict

import pytest

from collectors.redaction.detect import SecretFinder, search_rows

pytestmark = pytest.mark.long
FINDER = SecretFinder()
FILLERS = [
    b"a",
    b" ",
    b"=",
    b'"',
    b"\\",
    b'\\"',
    b"&quot;",
    b"a=",
    b"<",
    b'value="',
    b'name="',
    b"-p ",
    b"://a:",
    b"\n",
    b"||",
    b"0",
    b"'\"",
]
SIZE = 15_000


def kinds_of_triggers():
    """Return whatever is looked for, in lists of those that start the same patterns or are one name in other letter case."""
    kinds = defaultdict(list)
    for trigger, patterns, is_name_part in search_rows():
        kinds[patterns or trigger.lower(), is_name_part].append(trigger)
    return list(kinds.values())


def triggers_for(filler):
    """Each kind meets every third filler, and its triggers take turns."""
    number = FILLERS.index(filler)
    turns = len(FILLERS) // 3
    for triggers in kinds_of_triggers()[number % 3 :: 3]:
        yield from triggers[number // 3 % min(turns, len(triggers)) :: turns]


def seconds(text):
    begin = time.thread_time()
    FINDER.find(text)
    return time.thread_time() - begin


@pytest.fixture(scope="module")
def usual():
    """How long a text of as many bytes takes that is full of secrets."""
    return min(seconds(b"password=abc " * (SIZE // 13)) for _ in range(5))


def test_each_trigger_has_a_turn():
    assert {trigger for filler in FILLERS for trigger in triggers_for(filler)} == {row[0] for row in search_rows()}


@pytest.mark.sweeps
@pytest.mark.parametrize("filler", FILLERS)
def test_a_crafted_text_is_searched_as_fast_as_any(filler, usual):
    """A megabyte of the worst takes two or three seconds, which is the price of a secret in every sixth byte."""
    slow = {}
    for trigger in triggers_for(filler):
        for text in (
            (trigger + filler) * (SIZE // len(trigger + filler)),
            trigger + filler * (SIZE // len(filler)) + trigger,
        ):
            if (took := seconds(text)) > 25 * usual:
                slow[trigger, text[:40]] = took
    assert slow == {}
