"""Reads the last lines of files that a person selected, such as a paste or a single log, as opposed to a bundle."""

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.model.core import Evidence, InputFile, Source
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.lines.shell_prompt import parse_any_prompt
from ha_report.logs.reader.positions import last_lines, lines_from

_TAIL_LINES = 1000  # lines before the end of a file; further back, only the lines around a trouble are read again
_MAX_COMPRESSED_LINES = 10_000  # a longer compressed file is not unpacked a second time
_LOADED = lazy_compile(r"Loaded: loaded \(\S*/(?P<unit>[\w-]+)@?\.service")


@per_cluster
def pasted_text(data: ClusterData) -> dict[str, list[Evidence]]:
    """Return the last lines of each file that no collector collected, without routine lines of cron and logins."""
    pasted_files = (entry for entry in data.inputs if entry.skipped is None and entry.path not in data.collected)
    return {entry.path: _last_lines(data, entry) for entry in pasted_files}


def _last_lines(data: ClusterData, entry: InputFile) -> list[Evidence]:
    if entry.lines > _MAX_COMPRESSED_LINES and data.quotes.is_compressed(entry.path):
        return []
    lines = last_lines(data, entry.path, _TAIL_LINES)
    return [line for line in lines if line.text]


@per_cluster
def paragraph_numbers(data: ClusterData) -> dict[Source, int]:
    """Return the paragraph of each pasted line.  A new one begins at a prompt, or below an empty line."""
    numbers = {}
    number = 0
    for file, lines in pasted_text(data).items():
        if not lines:
            continue
        follows_gap = True
        unit = None  # of a `systemctl status`, which prints the unit's journal below an empty line
        for line in lines_from(data, Source(file, lines[0].line), lines[-1].line - lines[0].line):
            text = line.text.strip()
            if not text:
                follows_gap = True
                continue
            is_its_journal = unit is not None and (unit in text or " systemd[" in text)
            if parse_any_prompt(text) or (follows_gap and not is_its_journal):
                number += 1
            if loaded := _LOADED.match(text):
                unit = loaded["unit"]
            elif follows_gap:
                unit = None
            numbers[Source(file, line.line)] = number
            follows_gap = False
    return numbers
