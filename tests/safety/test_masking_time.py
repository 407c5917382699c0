"""No text that is made to be slow to search holds up the masking: its time grows with the text, and no faster."""

import time

import pytest

from collectors.redaction.detect import SecretFinder, search_rows

pytestmark = pytest.mark.long
FINDER = SecretFinder()
TRIGGERS = sorted({trigger for trigger, *_ in search_rows()})  # whatever is looked for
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


def seconds(text):
    begin = time.thread_time()
    FINDER.find(text)
    return time.thread_time() - begin


@pytest.fixture(scope="module")
def usual():
    """How long a text of as many bytes takes that is full of secrets."""
    return min(seconds(b"password=abc " * (SIZE // 13)) for _ in range(5))


@pytest.mark.parametrize("filler", FILLERS)
def test_a_crafted_text_is_searched_as_fast_as_any(filler, usual):
    """A megabyte of the worst takes two or three seconds, which is the price of a secret in every sixth byte."""
    slow = {}
    for trigger in TRIGGERS[FILLERS.index(filler) % 3 :: 3]:
        for text in (
            (trigger + filler) * (SIZE // len(trigger + filler)),
            trigger + filler * (SIZE // len(filler)) + trigger,
        ):
            if (took := seconds(text)) > 25 * usual:
                slow[trigger, text[:40]] = took
    assert slow == {}
