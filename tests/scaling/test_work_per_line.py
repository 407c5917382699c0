"""A busy log costs little for each line: a second is dated once, and a repeated line is parsed once."""

from ha_report.logs.reader.merged_logs import complete_log_reader
from ha_report.logs.reader.twins import twin_key
from tests.scaling.line_counts import lines_run
from tests.support.timed_logs import line, logs, started

SECONDS, LINES_A_SECOND = 20, 100


def lines_by_function(folder):
    """Read a log whose program says five things in turn, and return how many lines each function has run."""
    numbers = range(SECONDS * LINES_A_SECOND)
    rows = [line(10 + number / LINES_A_SECOND, f"shop[7]: order {number % 5}") for number in numbers]
    with logs(folder, {"node01/syslog": [*started(0), *rows]}) as data, lines_run() as counts:
        messages = [message for message in complete_log_reader(data).messages() if message.program == "shop"]
    assert len(messages) == len(rows)
    return {code.co_name: lines for code, lines in counts.items()}


def test_a_busy_log_is_dated_by_the_second_and_parsed_by_the_distinct_line(tmp_path):
    work = lines_by_function(tmp_path)
    assert work["_begin_of_second"] < 10 * SECONDS
    assert work["_read_content"] < 200


def test_the_only_log_of_a_node_is_not_searched_for_twins(tmp_path):
    assert twin_key.__name__ not in lines_by_function(tmp_path)
