"""Decodes text.  What is not UTF-8 is left to chardet."""

import codecs
import string
from collections.abc import Iterable, Iterator
from contextlib import suppress

lazy import chardet

from ha_report.common.safe_regex import lazy_compile
from parsers.recognise import HEAD_BYTES, is_binary
from parsers.text.forms.model import lines_in

_XML_DECLARATION = lazy_compile(rb"\s*<\?xml[^>]{0,200}encoding=[\"']?([\w-]*)")
_MARKED_ENCODINGS = ("utf-16", "utf-32")  # these begin with a byte-order mark
_BYTE_ORDER_MARKS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE, codecs.BOM_UTF32_LE, codecs.BOM_UTF32_BE)
_UNMARKED_ENCODINGS = ("utf-16-le", "utf-16-be")  # these write ASCII with NULs
_MIN_ASCII_RATIO = 1 / 3  # of the characters in a cluster's text, in whatever language
_CODE_PAGES = ("cp932", "euc_jis_2004", "cp949", "gb18030", "cp1250", "cp1251", "cp1252", "cp1254", "koi8_r")
_LATIN_LETTERS = lazy_compile(rb"[A-Za-z]{2}")  # one alone may be the second byte of a kanji
_MIN_CONFIDENCE = 0.005  # chardet gives a single word about 0.02, and stray bytes less than this
# In a few bytes without kana, chardet cannot tell Japanese from Korean or Chinese.  Logs have these words by themselves.
_MOST_UNCLEAR_BYTES = 32
_JAPANESE_CODE_PAGES = ("cp932", "euc_jis_2004")
_JAPANESE_LOG_WORD = lazy_compile(
    r"失敗|成功|異常|正常|故障|障害|警告|起動|停止|開始|終了|完了|接続|切断|拒否|不明|\d月"
)
# ISO-2022-JP (RFC 1468) has only ASCII bytes, and switches to kanji or half-width katakana by an escape sequence.
ISO_2022_JP = "iso2022_jp_ext"  # the plain codec lacks those katakana, which Windows writes
_SWITCH_TO_JAPANESE = lazy_compile(rb"\x1b(?:\$[@B]|\(I)")


def encoding_of(head: bytes) -> str | None:
    """Return the encoding of a text that begins with `head`; None for UTF-8, and for bytes that no encoding explains."""
    if head.startswith(codecs.BOM_UTF8):
        return "utf-8-sig"
    if b"\0" in head:
        wide = _wide_encoding(head)
        if wide or is_binary(head):
            return wide
    if head.isascii() and not is_iso_2022_jp(head):
        return None
    if _XML_DECLARATION.match(head):
        return None  # see text_of_xml
    if head.isascii():
        return ISO_2022_JP
    if len(head) >= HEAD_BYTES:  # it may end within a character
        head = head[: head.rfind(b"\n") + 1] or head
    # chardet expects prose.  Given a whole log, it takes the few foreign words for noise.
    words = [word for word in dict.fromkeys(head.replace(b"\0", b" ").split()) if not word.isascii()]
    not_utf_8 = [word for word in words if "\N{REPLACEMENT CHARACTER}" in word.decode("utf-8", "replace")]
    if len(not_utf_8) <= len(words) / 2:
        return None  # UTF-8, perhaps with some damage
    # It scores pairs of bytes: the blank that ends a Latin word tells "it’s" from "it" with a kanji.
    sample = b" ".join(word + b" " if _LATIN_LETTERS.search(word) else word for word in not_utf_8)
    return _japanese_code_page(sample) or _detect(sample, _CODE_PAGES)


def _japanese_code_page(sample: bytes) -> str | None:
    """Return the code page in which a short `sample` has a usual word of Japanese logs."""
    for encoding in _JAPANESE_CODE_PAGES if len(sample) <= _MOST_UNCLEAR_BYTES else ():
        with suppress(UnicodeDecodeError):
            if _JAPANESE_LOG_WORD.search(sample.decode(encoding)):
                return encoding
    return None


def is_guess(encoding: str | None) -> bool:
    """Return whether an encoding that `encoding_of` returned rests on statistics, rather than on a mark or a signature."""
    return encoding is not None and encoding != ISO_2022_JP and not encoding.startswith("utf-")


def is_utf_8(blocks: Iterable[bytes]) -> bool:
    """Return whether the blocks of a file are valid UTF-8."""
    try:
        for _ in codecs.iterdecode(blocks, "utf-8"):
            pass
    except UnicodeDecodeError:
        return False
    return True


def codec_named(name: str) -> str | None:
    """Return the codec for the encoding that a user names; None unless that is one which writes ASCII as it is."""
    with suppress(LookupError, ValueError):
        if string.printable.encode().decode(name, "replace") == string.printable:
            codec = codecs.lookup(name).name
            return "cp932" if codec == "shift_jis" else codec  # what people call Shift_JIS has Microsoft's additions
    return None


def _wide_encoding(head: bytes) -> str | None:
    """Return the form of UTF-16 or UTF-32 that `head` is written in; None if it is in neither."""
    # Almost any binary data decodes as UTF-16, to Chinese characters in which no name could be found and replaced.
    unmarked = [encoding for encoding in _UNMARKED_ENCODINGS if _has_enough_ascii(head.decode(encoding, "replace"))]
    if not (unmarked or head.startswith(_BYTE_ORDER_MARKS)):
        return None
    encoding = _detect(head, (*_MARKED_ENCODINGS, *_UNMARKED_ENCODINGS))
    return encoding if encoding in (*_MARKED_ENCODINGS, *unmarked) else None


def _has_enough_ascii(text: str) -> bool:
    return sum(" " <= character <= "~" for character in text) >= len(text) * _MIN_ASCII_RATIO


def _detect(data: bytes, encodings: tuple[str, ...]) -> str | None:
    guess = chardet.detect(data, include_encodings=encodings, no_match_encoding=None, compat_names=False)
    return guess["encoding"] if guess["confidence"] >= _MIN_CONFIDENCE else None


def is_iso_2022_jp(data: bytes) -> bool:
    """Return whether a text has Japanese in the encoding of mail."""
    return b"\x1b" in data and data.isascii() and b"\0" not in data and _SWITCH_TO_JAPANESE.search(data) is not None


def text_of_xml(data: bytes) -> str | None:
    """Decode XML with its declared encoding, or else a detected one; None if neither works."""
    if declared := _XML_DECLARATION.match(data):
        name = declared[1].decode().lower()
        with suppress(LookupError, ValueError):
            codec = "cp932" if name in ("shift_jis", "windows-31j") else name
            return data.decode(codec)
    with suppress(ValueError):
        body = data[declared.end() :] if declared else data
        return data.decode(encoding_of(body) or "utf-8")
    return None


def lines_of(blocks: Iterable[bytes], encoding: str | None) -> Iterator[str]:
    """Yield the lines in the blocks of a file without their newlines; bytes that are not text stay as they are (PEP 383)."""
    errors = "replace" if encoding else "surrogateescape"
    texts = codecs.iterdecode(blocks, encoding or "utf-8", errors)
    return (line for _, line in lines_in(enumerate(texts), "\n"))
