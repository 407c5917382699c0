"""Entries of `journalctl --all` become plain text in which secrets are still recognised."""

import io
from collections import Counter

import pytest

from collectors.node.journal_text import plain_entries
from collectors.redaction.mask_file import Redactor

pytestmark = pytest.mark.bulk

HEADER = b"2026-05-04T10:00:00+0000 red shop[8]: "


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        (b'no device "eth0\r"', 'no device "eth0␍"'),
        (b"first\r\n  second\r", "first\n  second"),
        (b"\x1b[1;31mfailed\x1b[0m\tagain", "failed        again"),
        ("größer".encode(), "größer"),
        (b"\x01\x02key", "[5B blob data]"),
        (b"unknown option '\xff a \x01' at line 3", "unknown option [7B blob data] at line 3"),
        (b"\xff\xfe", "[2B blob data]"),
        (b"\x1b]0;title\x07", "[10B blob data]"),
    ],
)
def test_no_control_character_remains(message, expected):
    plain = HEADER + b"ready\n"
    assert plain_entries([HEADER + message + b"\n", plain]) == HEADER + f"{expected}\n".encode() + plain


@pytest.mark.parametrize(
    "message",
    [
        b"user=shop\rpassword=Kx7pQ2zz\rport=1",
        b"\x1b[1mpassword\x1b[0m=Kx7pQ2zz",
        b"GET /\r\n  Authorization: Bearer Kx7pQ2zz\r",
        b"cannot reach postgres://shop:Kx7pQ2zz\r@db/shop",
        b"got \x01password: Kx7pQ2zz",
        b"password: \x01 Kx7pQ2zz",
        b"got \x00shop\x00Kx7pQ2zz",
        b"password=Kx7pQ2zz is \xff",
        b"mysql --password Kx7pQ2zz\r failed",
    ],
)
def test_a_secret_beside_a_control_character_is_masked(message):
    text = io.BytesIO(plain_entries([HEADER + message + b"\n"]))
    assert b"Kx7pQ2zz" not in b"".join(Redactor().first_pass("red/journal.log", text.read, Counter()))
