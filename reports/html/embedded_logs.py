"""What a page holds of the logs and files.  All of it is masked."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from ha_report.common.times import SECOND, instant
from reports.html.embedded_data import DataBlock


class UnrelatedLines(NamedTuple):
    """The lines around the incidents that a page only counts."""

    by_program: list[tuple[str, int]]  # the programs with the most
    total: int
    begin_us: int
    end_us: int

    @property
    def command(self) -> str:
        """The command that prints them."""
        begin, end = (
            instant(time_us).isoformat(timespec="seconds") for time_us in (self.begin_us, self.end_us + SECOND)
        )
        return f"ha-report lines SOURCE --from {begin} --to {end}"


class PageLogs(NamedTuple):
    """The packed lines and files, and what the page has to say about those that it lacks."""

    blocks: tuple[DataBlock, ...]
    lines: Mapping[str, Collection[int]]  # the numbers of the embedded lines, by file
    periods: tuple[tuple[int, int], ...]  # that the lines of logs cover
    is_masked: bool
    has_all_times: bool
    is_cut: bool  # some lines around the incidents did not fit
    left_out: tuple[str, ...]  # files, or parts of them
    in_periods: Collection[tuple[str, int]] = ()  # file and line of the messages within `periods`
    unrelated: UnrelatedLines | None = None  # None: it has the lines of every program

    def has(self, file: str, line: int) -> bool:
        """Say whether the page can show a line among its neighbours."""
        lines = self.lines.get(file, ())
        return (file, line) in self.in_periods or (line in lines and (line - 1 in lines or line + 1 in lines))
