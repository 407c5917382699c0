"""`ha-report lines --unusual` prints each piece of news once."""

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.timed_logs import failed, line, started, write


def printed(folder, word, *options):
    result = CliRunner().invoke(main, ["lines", str(folder), *options], catch_exceptions=False)
    return [row for row in result.stdout.splitlines() if word in row]


def test_repeats_are_folded_unless_they_name_another_thing_or_follow_a_pause(tmp_path):
    errors = [line(second, f"mirror[5]: cannot read block {second} of vdb1") for second in (101, 102, 103, 9000)]
    other = line(104, "mirror[5]: cannot read block 7 of vdb2")
    write(tmp_path, {"node01/syslog": sorted([*started(0), failed(100), *errors, other])})
    rows = printed(tmp_path, "cannot read", "-u")
    assert ["[3 like this, the last at 00:01:43]" in row for row in rows] == [True, False, False]
    assert len(printed(tmp_path, "cannot read", "-u", "--format", "json")) == len(printed(tmp_path, "cannot read")) == 5
    assert printed(tmp_path, "block 102", "-u", "--around", "syslog:5")[0].startswith(">")


def test_a_standing_error_is_printed_once_and_standing_chatter_never(tmp_path):
    texts = ("mirror[5]: cannot reach the peer", "mirror[5]: tick")
    rows = [line(second, text) for second in range(10, 40_000, 4000) for text in texts]
    write(tmp_path, {"node01/syslog": [*started(0), *rows, *started(41_000)]})
    [row] = printed(tmp_path, "mirror", "-u")
    assert row.startswith("!")
    assert "[10 like this" in row


def test_of_the_results_only_the_failed_one_is_marked_as_trouble(tmp_path):
    write(tmp_path, {"node01/syslog": [*started(0), failed(100), *started(105)]})
    assert [row[0] for row in printed(tmp_path, "Result of", "-u")] == ["*", "!", "*"]


@pytest.mark.parametrize("delay_s", [0, 7])
def test_each_line_of_the_kernel_is_printed_once(tmp_path, delay_s):
    journal = [line(second, "kernel: vdb: reset") for second in (10, 12)]
    syslog = [line(second + delay_s, f"kernel: [  {second}.500000] vdb: reset") for second in (10, 12)]
    write(tmp_path, {"node01/journal.log": [*started(0), *journal], "node01/syslog": [*started(0), *syslog]})
    assert len(printed(tmp_path, "reset")) == 2
