import gzip
from array import array

import pytest

from ha_report.cluster import quotes
from ha_report.cluster.model.core import Evidence, Source
from ha_report.cluster.quotes import LineOffsets, Quotes


@pytest.fixture(params=["plain", "compressed"])
def quoting(request, tmp_path):
    text = b"".join(b"line %d\n" % number for number in range(1, 1001))
    path = tmp_path / "log"
    path.write_bytes(gzip.compress(text) if request.param == "compressed" else text)
    return Quotes({"node01/log": path})


@pytest.mark.parametrize("block", [1, 7, 64, 1 << 20])
@pytest.mark.parametrize("line", [1, 2, 499, 1000])
def test_a_line_is_found_whatever_the_size_of_the_blocks(quoting, monkeypatch, block, line):
    monkeypatch.setattr(quotes, "_BLOCK_SIZE", block)
    assert quoting.evidence(Source("node01/log", line)).text == f"line {line}"


def test_the_lines_of_a_range_come_with_their_numbers(quoting):
    assert quoting.line_range("node01/log", 1, 3) == [
        Evidence("node01/log", number, f"line {number}") for number in (1, 2, 3)
    ]


@pytest.mark.parametrize("few", [7, 1 << 12])
@pytest.mark.parametrize("known", [(), (1,), (40,), (3, 17, 18, 60), (60,)], ids=str)
def test_a_range_of_lines_reads_the_same_from_any_known_offset(tmp_path, monkeypatch, few, known):
    """It is read forwards from a known line before it, or backwards from one behind it, where that is nearer."""
    monkeypatch.setattr(quotes, "_SMALL_BLOCK_SIZE", few)
    lines = [b"line %d" % number + b"." * (number % 3) + b"\n" for number in range(1, 61)]
    begins = array("q", (sum(map(len, lines[: number - 1])) for number in known))
    (tmp_path / "log").write_bytes(b"".join(lines))
    places = LineOffsets(checkpoints=[(0, 0)], lines=array("q", known), begins=begins, total=60)
    quoting, plain = Quotes({"log": tmp_path / "log"}, {"log": places}), Quotes({"log": tmp_path / "log"})
    for line in (1, 2, 3, 4, 17, 39, 41, 58, 60):
        for before, after in ((0, 0), (3, 3), (30, 2)):
            stretch = "log", max(line - before, 1), line + after
            assert quoting.line_range(*stretch) == plain.line_range(*stretch)


def test_a_line_that_is_not_there_is_an_empty_quote(quoting):
    assert quoting.evidence(Source("node01/log", 5000)).text == ""
    assert quoting.evidence(Source("nowhere", 1)).text == ""


def ahead_of(quoting, wanted, file="node01/log"):
    """Return what is at hand of each stretch once all were read ahead."""
    quoting.read_ahead(file, wanted)
    assert all(quoting.is_cached(file, *stretch) for stretch in wanted)
    return {(first, last): quoting.line_range(file, first, last) for first, last in wanted}


@pytest.mark.parametrize("block", [1, 64, 1 << 20])
def test_overlapping_ranges_are_read_in_one_pass_in_any_order(quoting, monkeypatch, block):
    monkeypatch.setattr(quotes, "_BLOCK_SIZE", block)
    wanted = [(990, 1003), (5, 9), (7, 8), (5, 5), (1, 2), (2000, 2001)]
    found = ahead_of(quoting, wanted)
    assert {stretch: [quoted.line for quoted in lines] for stretch, lines in found.items()} == {
        (1, 2): [1, 2], (5, 5): [5], (5, 9): [5, 6, 7, 8, 9], (7, 8): [7, 8], (990, 1003): list(range(990, 1002)), (2000, 2001): [],
    }  # fmt: skip
    assert all(
        quoted.text == (f"line {quoted.line}" if quoted.line <= 1000 else "")
        for lines in found.values()
        for quoted in lines
    )


def test_a_range_of_lines_reads_the_same_alone_and_among_others(quoting, tmp_path):
    wanted = [(1, 3), (400, 404), (998, 1004)]
    alone = {(first, last): quoting.line_range("node01/log", first, last) for first, last in wanted}
    assert ahead_of(Quotes({"node01/log": tmp_path / "log"}), wanted) == alone


def test_ranges_before_the_damage_are_read_from_a_truncated_file(tmp_path):
    packed = gzip.compress(b"".join(b"line %d\n" % number for number in range(1, 200_001)))
    (tmp_path / "log.gz").write_bytes(packed[: len(packed) // 2])
    found = ahead_of(Quotes({"log": tmp_path / "log.gz"}), [(1, 2), (199_999, 200_000)], "log")
    assert [len(lines) for lines in found.values()] == [2, 0]


def test_a_failure_that_crm_mon_prints_on_two_lines_is_one_quote(tmp_path):
    first = "* r_ip_start_0 on node02 'unknown error' (1): call=6, status=complete, exitreason='',"
    rest = "    last-rc-change='Fri Jul 21 20:00:06 2023', queued=1ms, exec=14ms"
    (tmp_path / "mon").write_text(f"{first}\n{rest}\n{first}\n* r_fs_start_0 on node02\n")
    quoting = Quotes({"mon": tmp_path / "mon"})
    assert quoting.evidence(Source("mon", 1)).text == f"{first} {rest.strip()}"
    assert quoting.evidence(Source("mon", 3)).text == first
