"""`lines` finds a line wherever it stands."""

from click.testing import CliRunner

from ha_report.commands.main import main
from tests.support.timed_logs import line, started, write


def test_lines_prints_a_stray_line_of_a_compressed_log_whose_ends_are_days_away(tmp_path):
    rows = [line(second, f"app[3]: request {second}") for second in range(4000)]
    rows.insert(2500, line(500_001, "app[3]: held back"))
    folder = write(tmp_path, {"node01/syslog.1.gz": [*started(0), *rows]})
    begin, end = (line(second, "")[:19] for second in (500_000, 500_010))
    assert "held back" in CliRunner().invoke(main, ["lines", str(folder), "-f", begin, "-t", end]).stdout
