"""Lines that are kept of a compressed file are given back, also across the pieces in which they are held."""

from ha_report.files.kept_lines import KeptLines

LINES = [b"%d " % number + b"x" * 1000 for number in range(40)]


def kept_lines():
    kept = KeptLines()
    for number, line in enumerate(LINES):
        kept.add(number, line + b"\n", overlong=False)
    return kept


def test_a_long_range_is_returned_in_full_without_later_lines():
    kept = kept_lines()
    assert (kept.lines(0, 39), kept.lines(0, 40)) == (LINES, None)


def test_a_cut_forgets_what_follows_and_says_how_many_bytes_that_was():
    kept = kept_lines()
    assert kept.cut(5) == sum(len(line) + 1 for line in LINES[5:])
    assert (kept.lines(0, 4), kept.lines(0, 5)) == (LINES[:5], None)
