"""The beginning of a file shows its encoding, or why it cannot be read."""

import gzip

import pytest

from parsers.text import encodings
from parsers.text.encodings import encoding_of
from parsers.text.file_head import read_beginning, read_head
from tests.parsers.text.saved_texts import LOG
from tests.support.missing_package import hide_package


@pytest.mark.parametrize(
    ("head", "encoding"),
    [
        (LOG.encode("utf-16"), "utf-16"),
        (LOG.encode("utf-8-sig"), "utf-8-sig"),
        (b"\xff\xfe" + LOG.encode(), None),  # damage, and no mark
        ("リソースがありません".encode("euc_jp"), "euc_jis_2004"),
        ("リソースがありません\nリ".encode("euc_jp")[:-1], "euc_jis_2004"),
        ("リソースがありません".encode("iso2022_jp"), "iso2022_jp_ext"),
        (b"\x1b[31mFAILED\x1b(B\x1b[m\n", None),
        ("Größe für r_ip\n".encode("cp1252"), "cp1252"),
        ('<?xml version="1.0" encoding="ISO-8859-1"?><cib description="für"/>'.encode("cp1252"), None),  # the parser's
    ],
    ids=["UTF-16", "UTF-8", "false mark", "no newline", "half a character", "mail", "colours", "Windows", "declared"],
)
def test_the_encoding_is_the_one_that_a_mark_or_the_letters_prove(head, encoding):
    assert encoding_of(head) == encoding


def test_a_few_nuls_in_the_output_of_a_command_do_not_load_chardet(monkeypatch):
    hide_package(monkeypatch, "chardet", encodings)
    assert encoding_of(b"Local node ID 1, transport knet\nLINK ID 0 udp\n\taddr\t= 192.0.2.1\0\0\n") is None
    with pytest.raises(ImportError):
        encoding_of(LOG.encode("utf-16-le"))


@pytest.mark.parametrize(
    ("words", "encoding"),
    [
        ("許可がありません", "cp932"),
        ("故障", "cp932"),
        ("11月 23", "cp932"),
        ("許可がありません", "euc_jp"),
        ("11月 23", "euc_jp"),
        ("失敗", "euc_jp"),
        ("異常終了", "euc_jp"),
        ("火 3月 10", "cp932"),
        ("실패", "cp949"),
        ("失败", "gb18030"),
        ("returned ‘error’", "cp1252"),
        ("it’s", "cp1252"),
        ("I’ve", "cp1252"),
        ("I’m sure that we’re down", "cp1252"),
        ("vipが停止", "cp932"),
        ("Fichier non trouvé", "cp1252"),
        ("Přístup odmítnut", "cp1250"),
        ("Отказано в доступе", "cp1251"),
        ("Кластер не запускается", "koi8_r"),
        ("没有那个文件或目录", "gb18030"),
        ("허가 거부", "cp949"),
        ("故障", "utf-16-le"),
    ],
)
def test_a_few_foreign_words_in_a_long_log_are_decoded(words, encoding):
    text = f"{LOG * 50}{words}\n{LOG}"
    head = text.encode(encoding)
    assert head.decode(encoding_of(head)) == text


@pytest.mark.parametrize("ending", ["", "\0\n"], ids=["no newline", "NUL"])
def test_foreign_words_in_the_last_line_count(ending):
    assert encoding_of(f"{LOG}許可がありません{ending}".encode("cp932")) == "cp932"


def test_a_character_that_the_head_cuts_in_two_is_no_sign_of_another_encoding():
    assert encoding_of(f"{LOG * 200}許可がありません".encode()[:-1]) is None


@pytest.mark.parametrize("damage", [b"\xe3\x81 ", b"\xff", b"\0" * 4096], ids=["half a character", "stray", "crash"])
def test_damaged_utf_8_is_not_taken_for_another_encoding(damage):
    assert encoding_of(f"{LOG}許可がありません\n".encode() + damage + LOG.encode()) is None


def cut_off(folder, text):
    """Return a compressed file that lacks its last bytes, behind all of the text."""
    path = folder / "messages.gz"
    path.write_bytes(gzip.compress(text.encode())[:-8])
    return path


def test_a_file_that_is_damaged_after_its_first_line_can_be_read(tmp_path):
    assert read_head(cut_off(tmp_path, LOG)) == (LOG.encode(), None)


def test_a_file_that_is_damaged_in_its_first_line_cannot(tmp_path):
    assert read_head(cut_off(tmp_path, LOG[:40]))[1].startswith("damaged: ")


def test_damage_behind_the_bytes_that_were_asked_for_is_not_reported(tmp_path):
    assert read_beginning(cut_off(tmp_path, LOG), len(LOG)) == (LOG.encode(), None)


def test_a_pdf_document_is_named_with_what_to_do(tmp_path):
    path = tmp_path / "incident"
    path.write_bytes(b"%PDF-1.7\n1 0 obj\n")
    assert read_head(path)[1] == "a PDF document: save its text as a file, and pass that (pdftotext -layout)"
