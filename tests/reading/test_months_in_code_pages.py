"""A log is dated even if its month is its only foreign word, which is too little to tell a code page."""

import pytest

from parsers.text.dates import MONTHS, latest_date, month_number
from tests.reading.test_saved_forms import EXPECTED, LOG, first_finding

CODE_PAGES = ("cp1252", "cp1250", "iso8859_2", "iso8859_9")


@pytest.mark.parametrize(
    ("month", "encoding", "remark", "number"),
    [
        ("août", "cp1252", "", 8),
        ("août", "cp1252", "Fichier non trouvé", 8),
        ("paź", "iso8859_2", "", 10),
        ("paź", "iso8859_2", "Brak dostępu", 10),
        ("paź", "cp1250", "", 10),
        ("Şub", "iso8859_9", "", 2),
        ("Ağu", "iso8859_9", "", 8),
        ("nóv", "cp1252", "", 11),
    ],
)
def test_a_log_in_a_code_page_is_dated(tmp_path, month, encoding, remark, number):
    log = f"{LOG}Nov 23 02:01:37 node02 backup[7]: {remark}\n".replace("Nov", month)
    assert first_finding(tmp_path, log.encode(encoding)) == (*EXPECTED[:3], f"{number:02}-23 02:01:36")


@pytest.mark.parametrize("written", CODE_PAGES)
@pytest.mark.parametrize("read", ["utf-8", "cp1250", "cp1252", "cp1254"])
def test_no_misread_month_is_taken_for_another(written, read):
    names = [name for name in MONTHS if name.encode(written, "replace").decode(written) == name]
    found = [month_number(name.encode(written).decode(read, "replace")) for name in names]
    assert found == [MONTHS[name] for name in names]


@pytest.mark.parametrize("word", ["\ufffd\ufffd\ufffd", "f\ufffdr", "für"])
def test_another_foreign_word_is_no_month(word):
    assert month_number(word) is None


def test_the_output_of_date_is_read_in_an_undetected_code_page():
    assert latest_date("jeu. 20 ao\ufffdt 2020 02:01:35 UTC") == latest_date("2020-08-20 02:01:35")
