"""The format of a file is recognised by its contents."""

import inspect
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from parsers import bundle_layouts
from parsers.readers_by_format import FORMATS_WITH_TIMES, READERS, SYSTEM_READERS, reader_of
from parsers.recognise import (
    TEXT_SIGNATURES,
    XML_SIGNATURES,
    describe_unsupported,
    is_binary,
    is_cluster_stopped,
    is_document,
    text_format,
    xml_format,
)


@pytest.mark.parametrize("row", TEXT_SIGNATURES, ids=lambda row: row.format)
def test_a_text_is_known_by_its_example_and_no_earlier_row_claims_it(row):
    assert text_format(f"first line\n{row.example}\nlast line") == row.format


@pytest.mark.in_turns
@pytest.mark.parametrize("row", [*TEXT_SIGNATURES, *XML_SIGNATURES], ids=lambda row: row.format)
@given(st.data())
@settings(max_examples=40, deadline=None)
@pytest.mark.long
def test_every_text_of_a_format_has_one_of_its_words(row, data):
    assert row.is_in(data.draw(st.from_regex(re.compile(row.regex, re.MULTILINE))))


@pytest.mark.parametrize("row", XML_SIGNATURES, ids=lambda row: row.format)
def test_a_document_is_known_by_its_example(row):
    assert xml_format(f"\ufeff\n{row.example}") == row.format


@pytest.mark.parametrize("name", [name for name, reader in (READERS | SYSTEM_READERS).items() if reader])
def test_each_reader_exists_and_accepts_its_arguments(name):
    wanted = ["lines", "file", "time"] if name in FORMATS_WITH_TIMES else ["lines", "file"]
    assert [*inspect.signature(reader_of(name)).parameters] == wanted


def test_every_text_has_a_reader():
    assert all(row.format in READERS and is_document("", row.format) for row in TEXT_SIGNATURES)


@pytest.mark.parametrize("text", ["", "Dear colleague,\nall is well.\n", "a = 1\n"])
def test_prose_is_of_no_format(text):
    assert text_format(text) is None


def test_text_with_the_nuls_that_a_crash_leaves_is_text():
    assert not is_binary(b"Nov 23 02:01:35 node02 x\n" * 50 + b"\0" * 500)


def test_japanese_is_text():
    assert not is_binary("いつのまにか師走\n".encode() * 20)


def test_a_program_is_binary():
    assert is_binary(bytes(range(256)) * 8)


@pytest.mark.parametrize(
    "refusal",
    [
        "crm_mon: Connection to cluster failed: Permission denied\n",
        "<errors>\n<error>crm_mon: Connection to cluster failed: Permission denied</error></errors>",
        "Could not connect to the CIB: Permission denied\n",
    ],
)
def test_a_permission_error_does_not_show_whether_the_cluster_runs(refusal):
    assert is_cluster_stopped(refusal.replace("Permission denied", "Connection refused"))
    assert not is_cluster_stopped(refusal)


def test_content_and_not_length_identifies_a_no_cluster_message():
    answer = "Connection to cluster failed: Connection refused\n"
    assert is_cluster_stopped(answer * 100)
    assert not is_cluster_stopped(f"May  4 10:00:00 red crm_mon[7]: {answer}")
    assert not is_cluster_stopped(f"{answer}crmd[7]: notice: Node blue state is now lost\n")


def test_utf_16_is_text_though_every_second_byte_is_nul():
    assert not is_binary("Nov 23 02:01:35 node02 x\n".encode("utf-16-le"))


@pytest.mark.parametrize(
    ("head", "kind"),
    [
        (b"PK\x03\x04" + bytes(26) + b"[Content_Types].xml", "an office document (such as Word)"),
        (b"RIFF\x24\x10\0\0WEBPVP8 ", "an image"),
        (b"\0\0\0\x18ftypheic", "an image"),
    ],
)
def test_documents_and_photos_are_named_for_what_they_are(head, kind):
    assert describe_unsupported(head).partition(":")[0] == kind


def test_every_format_that_a_layout_names_has_a_reader():
    named = {kind for layout in bundle_layouts.LAYOUTS for _, kind in layout.paths} - {
        *bundle_layouts.NON_FORMAT_KINDS,
        bundle_layouts.SECTIONS,
    }
    assert len(named) > 10
    assert named <= {*READERS, *SYSTEM_READERS}
