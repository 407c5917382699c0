"""The Japanese catalogue follows the conventions in docs/development.md, and so does text that the code joins."""

import re

import pytest
from babel.messages.mofile import read_mo

from ha_report.common.translation import Phrase
from reports.text.language import DOMAIN, LOCALE, language_of

JAPANESE = "[\u3001-\u30ff\u4e00-\u9fff（）]"
# Placeholders of the page, code, quoted English, functions and manual pages keep their own punctuation.
VERBATIM = re.compile(r"%\(\w+\)s|`[^`]*`|(?<=「)[ -~]+(?=」)|[A-Za-z]\(\d?\)")
MISTAKES = {  # the pattern, and an example
    "blank beside Japanese": (f"{JAPANESE} |(?<![:…]) {JAPANESE}", "でも inode 不足"),
    "half-width bracket": ("[()]", "停止(確実)"),
    "full-width colon, letter or digit": ("[：Ａ-Ｚａ-ｚ０-９]", "または：停止"),
    "English comma or full stop": (f"{JAPANESE}[,;.](?: |$)", "停止しました."),
    "check without a verb": ("こと:$", "表示されること:"),
    "extra long vowel": ("(?:クラスタ|パラメータ|メモリ|スケジューラ|マネージャ|フォルダ)ー", "クラスター"),
    "missing long vowel": ("(?:サーバ|ユーザ|ハイパーバイザ|ヘッダ|フェイルオーバ)(?!ー)", "サーバの設定"),
    "second term for one thing": (
        "インターフェイス|場所の制約|(?<!コ)ロケーション制約|同居制約|非昇格|採取|秘密情報|投票数",
        "ログの採取",
    ),
}


@pytest.fixture(scope="module")
def texts():
    with (LOCALE / "ja/LC_MESSAGES" / f"{DOMAIN}.mo").open("rb") as file:
        return [VERBATIM.sub("x", "".join(message.string)) for message in read_mo(file) if message.id]


@pytest.mark.parametrize(("pattern", "example"), MISTAKES.values(), ids=MISTAKES)
def test_no_translation_breaks_a_convention(texts, pattern, example):
    assert re.search(pattern, example)
    assert [text for text in texts if re.search(pattern, text)] == []


@pytest.mark.parametrize("pair", ["（）", "「」"])
def test_brackets_come_in_pairs(texts, pair):
    assert [text for text in texts if text.count(pair[0]) != text.count(pair[1])] == []


@pytest.mark.parametrize(
    ("code", "expected"),
    [("en", ["Cause.", "Cause, a, b.", " (a; b)", ""]), ("ja", ["原因。", "原因、a, b.", "（a、b）", ""])],
)
def test_punctuation_is_translated_between_texts_but_not_within_values(code, expected):
    say, cause = language_of(code), Phrase("Cause")
    remark = say.joined(["a", "b"], "; ")
    assert [say.text(cause + "."), say.joined([cause, "", "a, b."]), say.aside(remark), say.aside("")] == expected


def test_an_incident_has_one_word():
    with (LOCALE / "ja/LC_MESSAGES" / f"{DOMAIN}.mo").open("rb") as file:
        messages = [("".join(message.id), "".join(message.string)) for message in read_mo(file)]
    on_incidents = {text for english, text in messages if re.search(r"(?i)(?<![-{(])\bincidents?\b", english)}
    other_words = {text for text in on_incidents if "障害" in text and "インシデント" not in text}
    assert other_words == {"障害報告書", "{subject}の障害報告書"}  # the usual name of that document
