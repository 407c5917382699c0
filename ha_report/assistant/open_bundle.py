"""Reads and masks a bundle, and resolves the node, file and time arguments of tools against it."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import tzinfo
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from collectors.archives.limits import UnpackLimits
from collectors.redaction.clean_bundle import BundleCleaner
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.assistant.answers import BadArgument, truncate, unknown_name_error
from ha_report.assistant.masked_copies import LineKeepingRedactor, masked_copies
from ha_report.cluster.cluster_data import ClusterData, Window
from ha_report.cluster.config.lookups import known_nodes
from ha_report.common.times import SECOND, instant, is_time_of_day, microseconds, parse_time
from ha_report.evidence.routine import UsualMessages
from ha_report.files.destination import temporary_folder
from ha_report.logs.reader.input_logs import InputLog, end_of_logs, is_known_log, line_times_of
from ha_report.logs.reader.line_times import LineTimes
from ha_report.logs.reader.merged_logs import LogReader
from ha_report.logs.reader.text_file import TextFile
from ha_report.masking.input_paths import short_names, shortener
from ha_report.masking.mask import Mask
from ha_report.reading.read_sources import read_cluster_data

_GRACE_AFTER_LOGS = 3600 * SECOND  # a time of day up to so long after the end of the logs is still of their last day
_LONGEST_ARGUMENT = 200  # characters of a time or of a pattern for names


class BundleOptions(NamedTuple):
    """How bundles are read and masked."""

    zone: tzinfo | None = None
    cluster: str | None = None
    limits: UnpackLimits | None = None
    secrets: Sequence[str] = ()  # more names of secrets
    pseudonyms: Pseudonyms | None = None
    encoding: str | None = None  # of the files that are not UTF-8; None: it is guessed


@dataclass(eq=False)
class OpenBundle:
    """A cluster's data and its files; everything except `data` is masked.

    A caller's arguments are never masked, since that would confirm a guessed secret.
    """

    data: ClusterData
    mask: Mask
    files: dict[str, TextFile]
    logs: dict[TextFile, LineTimes]
    problems: list[str]  # what could not be read

    @cached_property
    def nodes(self) -> dict[str, str]:
        """The real name of each node, by the name that answers show."""
        return self.shown_names([*known_nodes(self.data), *(entry.node for entry in self.data.inputs)])

    @cached_property
    def reader(self) -> LogReader:
        """The reader of the masked logs."""
        return LogReader([*map(InputLog.of, self.logs.values())], self.data.fields_of, self.nodes)

    @cached_property
    def baseline(self) -> UsualMessages:
        """What the masked logs usually have."""
        return UsualMessages(self.data, self.reader)

    def shown_names(self, names: Sequence[str | None]) -> dict[str, str]:
        """Map the masked form of each of `names` to the real name."""
        real = list(dict.fromkeys(filter(None, names)))
        return dict(zip(self.mask(real), real, strict=True))

    def node(self, argument: str) -> str:
        """Return the node that an argument means, as answers show it."""
        matches = [name for name in self.nodes if argument.lower() in (name.lower(), name.lower().partition(".")[0])]
        if not matches:
            raise unknown_name_error("node", argument, self.nodes)
        return argument if argument in matches else matches[0]

    def file(self, argument: str) -> TextFile:
        """Return the text that an argument names.  It is looked up among the bundle's names, and never used as a path."""
        if argument in self.files:
            matches = [argument]
        else:
            matches = [name for name in self.files if name.endswith(f"/{argument}")]
        if len(matches) > 1:
            raise unknown_name_error("single file", argument, matches)
        if not matches:
            raise unknown_name_error("file", argument, self.files)
        file = self.files[matches[0]]
        if not file.is_text:
            raise BadArgument(f"{file.name} cannot be read: {'; '.join(file.remarks)}.")
        return file

    def select_files(self, node: str, pattern: str) -> list[TextFile]:
        """Return the files of `node` whose names match or contain `pattern`; an empty argument matches all."""
        files = list(self.files.values())
        if node:
            shown = self.node(node)
            files = [file for file in files if file.node == shown or shown in file.name.split("/")]
        if len(pattern) > _LONGEST_ARGUMENT:
            raise BadArgument(f"file has more than {_LONGEST_ARGUMENT} characters: give a part of the name.")
        matching = [file for file in files if pattern in file.name or fnmatchcase(f"/{file.name}", f"*/{pattern}")]
        if not matching:
            wanted = f"file of {node}" if node else "file"
            raise unknown_name_error(f"{wanted} that matches", pattern, (file.name for file in files))
        return matching

    def parse_moment(self, argument: str, text: str) -> int:
        """Return the time that an argument means; one without a date is in the last 24 hours of the logs."""
        now_us = end_of_logs(self.data)
        if is_time_of_day(text[:_LONGEST_ARGUMENT]):
            now_us += _GRACE_AFTER_LOGS
        now = instant(now_us)
        try:
            return microseconds(parse_time(text[:_LONGEST_ARGUMENT], now, self.data.zone))
        except (ValueError, OverflowError, OSError) as problem:
            raise BadArgument(
                f'{argument}: {truncate(text, 100)!r} is not a time. Write it as "{self.format_time(end_of_logs(self.data))}",'
                f" or as a time of day alone. {self.coverage}"
            ) from problem

    def period(self, since: str, until: str) -> Window:
        """Return the period between two arguments, each of which may be empty; it includes the second of `until`."""
        begin_us = self.parse_moment("since", since) if since else None
        end_us = self.parse_moment("until", until) + SECOND - 1 if until else None
        period = Window(begin_us, end_us)
        if period.is_reversed:
            raise BadArgument(f"since is after until: swap them, or give both with their dates. {self.coverage}")
        return period

    def format_time(self, time_us: int) -> str:
        """Format a time in the zone of the logs."""
        return f"{instant(time_us).astimezone(self.data.zone):%Y-%m-%d %H:%M:%S}"

    @property
    def coverage(self) -> str:
        """A sentence on the period of the files."""
        first_us, last_us = self.data.window_us
        if first_us is None or last_us is None:
            return "The files show no times."
        return f"The files cover {self.format_time(first_us)} to {self.format_time(last_us)} ({self.data.zone})."


@contextmanager
def open_bundle(sources: Sequence[str], options: BundleOptions) -> Iterator[OpenBundle]:
    """Yield the bundle read from `sources`; its masked copies are removed on exit.  Raises UserError."""
    roots: list[tuple[Path, str]] = []
    with (
        read_cluster_data(
            sources, options.zone, lambda _line: None, limits=options.limits, jobs=1,  # a process with threads must not fork
            cluster=options.cluster, on_open=roots.extend, converts_journals=False, encoding=options.encoding,
        ) as (data, problems),
        temporary_folder() as folder,
    ):  # fmt: skip
        redactor = LineKeepingRedactor(options.secrets, uses_run_id=False)
        mask = Mask(data, patterns=options.secrets, pseudonyms=options.pseudonyms, redactor=redactor)
        cleaner = BundleCleaner(redactor, options.pseudonyms, folder, options.limits or UnpackLimits())
        files = masked_copies(roots, {entry.path: entry for entry in data.inputs}, cleaner, options.encoding)
        logs = _line_times_of_logs(data, files)
        short = shortener(short_names(sources))
        yield OpenBundle(data, mask, _by_masked_name(files, mask), logs, mask([*map(short, problems)]))


def _line_times_of_logs(data: ClusterData, files: Sequence[TextFile]) -> dict[TextFile, LineTimes]:
    """Return the times of the lines in those files that are logs."""
    known_logs = {entry.path for entry in data.inputs if is_known_log(entry)}
    logs = {}
    for file in files:
        name = file.name if file.name in known_logs else (file.link_target or file).name
        times = line_times_of(data, file, name)
        if file.pages and (name in known_logs or times.has_dated_lines):
            logs[file] = times
    return logs


def _by_masked_name(files: Sequence[TextFile], mask: Mask) -> dict[str, TextFile]:
    """Mask the files' names, nodes and remarks, and index them by name; colliding names get a number."""
    named: dict[str, TextFile] = {}
    described = mask([(file.name, file.node, file.remarks) for file in files])
    for file, (name, node, remarks) in zip(files, described, strict=True):
        file.name = f"{name}~{len(named)}" if name in named else name
        file.node, file.remarks = node, remarks
        named[file.name] = file
    return dict(sorted(named.items()))
