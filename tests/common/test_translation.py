"""Texts that can be said in another language, too."""

import json
import pickle

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ha_report.common.translation import Phrase, filled, pieces, translated

JAPANESE = {
    "{resource} could not start{where}": "{where}{resource} を起動できませんでした",
    " on {node}": "{node} で ",
    "{count} file": "{count} ファイル",
    "It is gone.": "失われました。",
    "the device {device|} is not there": "デバイス {device|} がありません",
    "its {name}": "その {name}",
    "see {path}": "{path} を参照",
}


def translate(singular, _many, _number):
    return JAPANESE.get(singular)


def said(text):
    return translated(text, translate)


def test_a_phrase_behaves_as_its_english_string():
    phrase = Phrase("{resource} could not start{where}", resource="r_ip", where=Phrase(" on {node}", node="node02"))
    assert phrase == "r_ip could not start on node02"
    assert json.loads(json.dumps([phrase])) == ["r_ip could not start on node02"]
    assert f"{phrase}!" == "r_ip could not start on node02!"


def test_a_translation_may_reorder_the_words():
    phrase = Phrase("{resource} could not start{where}", resource="r_ip", where=Phrase(" on {node}", node="node02"))
    assert said(phrase) == "node02 で r_ip を起動できませんでした"


def test_singular_and_plural():
    assert Phrase.counted("{count} file", "{count} files", 1) == "1 file"
    assert Phrase.counted("{count} file", "{count} files", 2_000) == "2,000 files"
    assert said(Phrase.counted("{count} file", "{count} files", 2_000)) == "2,000 ファイル"


def test_an_untranslated_phrase_stays_english_and_is_flagged():
    cause = Phrase.joined([Phrase("It is gone."), "Nobody knows why.", Phrase("It is gone.")])
    assert cause == "It is gone. Nobody knows why. It is gone."
    assert [(piece.text, piece.known) for piece in pieces(cause, translate)] == [
        ("失われました。", True),
        ("Nobody knows why.", False),
        ("失われました。", True),
    ]
    assert said(cause) == "失われました。Nobody knows why. 失われました。"


def test_concatenated_phrases_have_no_separator():
    for phrase in (Phrase("It is gone.") + " (rc 1)", "rc 1: " + Phrase("It is gone.")):
        assert isinstance(phrase, Phrase)
    assert Phrase("It is gone.") + " (rc 1)" == "It is gone. (rc 1)"
    assert said("rc 1: " + Phrase("It is gone.")) == "rc 1: 失われました。"


@pytest.mark.parametrize(
    ("words", "english", "japanese"),
    [
        ({"device": "/dev/sda"}, "the device /dev/sda is not there", "デバイス /dev/sda がありません"),
        ({}, "the device is not there", "デバイス がありません"),
    ],
)
def test_a_placeholder_may_have_fallback_text(words, english, japanese):
    phrase = Phrase("the device {device|} is not there", **words)
    assert (phrase, said(phrase)) == (english, japanese)


def test_a_placeholder_without_a_value_gets_a_generic_phrase():
    assert Phrase("see {path}") == "see its path"
    assert said(Phrase("see {path}")) == "その path を参照"


def test_fallback_text_may_contain_placeholders():
    assert filled("no {what|{other|thing}}", {}) == "no thing"
    assert filled("no {what|{other|thing}}", {"other": "nic"}) == "no nic"


@given(st.text(), st.text())
def test_values_are_never_expanded_as_placeholders(first, other):
    assert filled("a{one}b{other}c", {"one": first, "other": other}) == f"a{first}b{other}c"


def test_a_word_with_braces_is_left_as_it_is():
    assert Phrase("see {path}", path="{path} \0000\0 {x|y}") == "see {path} \0000\0 {x|y}"


def test_a_phrase_can_be_pickled():
    phrase = Phrase.joined([Phrase("It is gone."), Phrase.counted("{count} file", "{count} files", 3)])
    again = pickle.loads(pickle.dumps(phrase))  # noqa: S301 -- our own
    assert again == phrase
    assert said(again) == said(phrase) == "失われました。3 ファイル"
