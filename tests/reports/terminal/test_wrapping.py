"""Lines of a terminal, in Latin letters and in Japanese."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from reports.terminal.style import NEVER_STARTS_LINE, display_width, padded, wrapped

TEXT = (
    "node02 で r_ip を起動できませんでした: node02 に 192.168.200.0/24 のインターフェースがありません (nic も未設定)。"
)


def test_a_japanese_character_takes_two_columns():
    assert display_width("r_ip を") == 7
    assert padded("ログ", 6) == "ログ  "


def test_japanese_is_broken_where_a_line_is_full():
    lines = wrapped(TEXT, 40, "  ", "    ")
    assert all(display_width(line) <= 40 for line in lines)
    assert lines[0].startswith("  node02")
    assert all(line.startswith("    ") for line in lines[1:])
    assert len(lines) == 4


def test_words_and_addresses_stay_whole():
    assert any("192.168.200.0/24" in line for line in wrapped(TEXT, 40, "", ""))


@given(st.text(alphabet="あ。、「」abc ー", max_size=80))
def test_no_line_begins_with_a_prohibited_character(text):
    lines = wrapped(text, 20, "", "")
    assert not [
        line
        for line in lines[1:]
        if line[0] in NEVER_STARTS_LINE and text.lstrip()[:1] not in NEVER_STARTS_LINE and " " not in text
    ]
    assert "".join("".join(lines).split()) == "".join(text.split())


@pytest.mark.parametrize(
    "text", ["停止中（node01）: 不明", "出力「No route」", "shop(サービス)です", "助言 [設定]: なし"]
)
def test_brackets_and_colons_stay_with_their_words(text):
    for length in range(20):
        lines = wrapped(f"{'x' * length} {text}", 20, "", "")
        assert [line for line in lines if line[-1] in "（「([" or line[0] in "）」)]:"] == []


def test_a_long_word_in_brackets_is_cut_to_the_width():
    assert wrapped("（/var/lib/pacemaker）", 12, "", "") == ["（/var/lib/p", "acemaker）"]


def test_english_wraps_at_spaces():
    assert wrapped("one two three", 8, "", "  ") == ["one two", "  three"]
