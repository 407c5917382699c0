"""Where a secret begins and ends, and which other texts it gives away.

In an example the secret stands between « and ».  All secrets are made up.
"""

import io
import re
from collections import Counter

import pytest

from collectors.redaction.block_reader import reader
from collectors.redaction.detect import Secret, SecretFinder, apply_masks, embedded_secrets
from collectors.redaction.encodings import base64_of, decodings, encoded_forms
from collectors.redaction.mask_file import OVERLAP_BYTES, Redactor
from collectors.redaction.repeated_values import KnownSecrets

LINE = "Nov 23 02:01:35 node01 app[1]: nothing has happened\n"


def found_in(text, patterns=()):
    """Return a text with marks around each secret that is found."""
    data = text.encode()
    for secret in reversed(SecretFinder(patterns).find(data)):
        data = b"%b\xc2\xab%b\xc2\xbb%b" % (data[: secret.begin], data[secret.begin : secret.end], data[secret.end :])
    return data.decode()


def unmarked(example):
    return re.sub("[«»]", "", example)


@pytest.mark.parametrize(
    "example",
    [
        "secret_token=«Kx7.pQ2z»",
        "token=«Zk2Lw9sB» PASSWORD=«Kx7.pQ2z» https://ha:«v4TnEo0R»@bmc/",
        "wpa2_key=«Kx7.pQ2z»",
        "with api key=«Kx7.pQ2z»",
        "passwd=«4711»",
        "token=4711",
        "passwd=«/etc/fence/ipmi»",
        "login failed (passwd=«Kx7.pQ2z»)",
        'passwd=«"Kx7"pQ2z» lanplus=1',
        "<arg>--password</arg><arg>«Kx7.pQ2z»</arg>",
        "<td>password</td><td>«Kx7.pQ2z»</td>",
        '<nvpair value="«Kx7{pQ2z»" name="passwd"/>',
        '<nvpair value="«Kx7.pQ2z»" description="{" name="passwd"/>',
        '<nvpair value="«Kx7.pQ2z»" description="a > b" name="passwd"/>',
        '<nvpair name="passwd" description="a {b} > c" value="«Kx7.pQ2z»"/>',
        '<nvpair name="ip" value="10.0.0.1" description=">"/><nvpair name="passwd"/><nvpair name="port" value="6230"/>',
        '{"value": "«Kx7.pQ2z»", "help": "a } b", "name": "passwd"}',
        '{"value": "«Kx7{pQ2z»", "name": "passwd"}',
        '{"name": "passwd", "help": "a <b>", "value": "«Kx7.pQ2z»"}',
        '<pre>[{"value": "eth1", "name": "nic"}, {"value": "«Kx7.pQ2z»", "name": "passwd"}]',
        "user: ha\npassword: «correct horse 7»\n",
        LINE * 4 + "password: «correct horse 7»\n",
        "Nov 23 02:01:35 node01 app[1]: password: «Kx7.pQ2z» was refused",
        '"passwords": ["«Kx7.pQ2z»", "«Zk2Lw9sB»"]\n"user": "ha"',
    ],
    ids=lambda example: example[-50:],
)
def test_each_secret_is_found_once_and_exactly(example):
    assert found_in(unmarked(example)) == example


@pytest.mark.parametrize("pattern", ["pin", "(pin)?"])
def test_a_pattern_of_the_user_finds_only_its_names_and_nothing_that_is_masked(pattern):
    assert found_in("site=east pin=4711 pin=****", [pattern]) == "site=east pin=«4711» pin=****"


@pytest.mark.parametrize(
    ("name", "value", "parts"),
    [
        ("fence device", b"bmc-node01 192.168.1.10 root Kx7.pQ2z /dev/ttyS0 1000000000", [b"Kx7.pQ2z"]),
        ("password list", b"root:Kx7.pQ2z\nha:Zk2Lw9sB", [b"Kx7.pQ2z", b"Zk2Lw9sB"]),
        ("the whole file", b"1 sha1 Kx7.pQ2z", [b"Kx7.pQ2z"]),
        ("webhook", b"T0123/B0456/Zk2Lw9sBv4TnEo0R", [b"Zk2Lw9sBv4TnEo0R"]),
        ("private key", b"Zk2Lw9sB" * 4 + b"\nq9Jx", [b"Zk2Lw9sB" * 4 + b"q9Jx", b"Zk2Lw9sB" * 4]),
    ],
)
def test_the_parts_of_a_secret_that_are_secrets_themselves_are_found(name, value, parts):
    assert list(embedded_secrets(name, value)) == parts


@pytest.mark.parametrize(
    ("written", "others"),
    [
        (rb"Kx7\$pQ", {b"Kx7$pQ"}),
        (rb"Kx7\tpQ", {b"Kx7\tpQ"}),
        (rb"Kx7\u00e4pQ", {"Kx7äpQ".encode()}),
        (rb"Kx7\xe4pQ", {b"Kx7\xe4pQ"}),
        (b"'Kx7'p\"Q2\"", {b"Kx7pQ2"}),
        (b"K'x7'p'Q2", set()),  # no shell takes it
    ],
)
def test_a_value_may_mean_what_its_escapes_and_quotes_stand_for(written, others):
    assert decodings(written) == {written, *others}


def test_an_apostrophe_is_known_in_each_spelling_of_xml():
    assert encoded_forms(b"Kx7'pQ") >= {b"Kx7&apos;pQ", b"Kx7&#39;pQ", b"Kx7&#x27;pQ"}


def test_a_short_secret_is_known_in_base64_only_where_it_begins_the_encoded_text():
    assert set(base64_of(b"Kx7.p")) == {b"S3g3Ln"}


def test_a_value_keeps_the_name_under_which_it_was_found_first_and_a_short_one_is_not_kept():
    known = KnownSecrets()
    for value, name in ((b"Kx7.pQ2z", "passwd"), (b"Kx7.pQ2z", "token"), (b"q7x", "passwd")):
        known.learn(value, name)
    assert known.values == {b"Kx7.pQ2z": "passwd"}


def test_a_secret_is_masked_in_all_texts_after_the_one_that_names_it():
    redactor = Redactor()
    texts = ["tried Kx7.pQ2z", "passwd=Kx7.pQ2z", "tried Kx7.pQ2z"]
    assert [redactor.mask_text(text) for text in texts] == ["tried Kx7.pQ2z", "passwd=******", "tried ******"]


def test_a_binary_key_is_known_as_a_whole_also_if_its_bytes_are_all_ascii():
    key, redactor = b"K\0x 7\x01p Q\x022 z", Redactor()
    assert list(redactor.first_pass("authkey", io.BytesIO(key).read, Counter())) == [b"******\n"]
    assert redactor.mask_text(f"read {key.hex()}") == "read ******"


def test_secrets_are_masked_in_whatever_order_they_were_found():
    text, secrets = b"a Kx7 b pQ2z c", [Secret(8, 12, "token", True, 8), Secret(2, 5, "passwd", True, 2)]
    assert apply_masks(text, secrets, Counter()) == b"a ****** b ****** c"
    assert apply_masks(text, secrets, Counter(), binary=True) == b"a *** b **** c"


def test_a_key_is_masked_where_a_file_would_be_cut_into_blocks_inside_it():
    begin, end = "-----BEGIN RSA PRIVATE KEY-----", "-----END RSA PRIVATE KEY-----\n"
    behind = LINE * (OVERLAP_BYTES // len(LINE) - 4)
    text = LINE + begin + "\nZk2Lw9sBv4TnEo0RZk2Lw9sBv4TnEo0R" * 20 + "\n" + end + behind
    blocks = Redactor().first_pass("messages", io.BytesIO(text.encode()).read, Counter())
    assert b"".join(blocks).decode().removesuffix(behind) == f"{LINE}{begin}******{end}"


def test_blocks_are_whole_lines_if_that_is_asked_for():
    data = LINE.encode() * (2 * OVERLAP_BYTES // len(LINE) + 10)
    blocks = list(Redactor().second_pass("log", reader(iter([data[:-20], data[-20:]])), Counter(), by_line=True))
    assert b"".join(blocks) == data
    assert {block[-1:] for block in blocks if block} == {b"\n"}
