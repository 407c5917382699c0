"""Reads the collected service files: their configuration, and the ownership of their data."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.model.core import Source
from ha_report.cluster.model.node_system import ConfigFile, ConfigLine, FolderEntries, SystemFacts
from ha_report.common.safe_regex import lazy_compile

_HEADING = "==> "
_PROTECTED_SUFFIX = " (not gathered: not every account may read it)"
_SOS_PATH = lazy_compile(r"(?:^|/)((?:etc|var/lib/pgsql)/.+)")
_COMMENT = lazy_compile(r"^\s*//.*|\s#.*")
_INVISIBLE = lazy_compile(r"[\x00-\x08\x0b-\x1f\x7f-\xa0\xad\u2000-\u200f\u202f\u2060\u3000\ufeff]")
_MAX_SETTINGS = 2000  # of one file; about the 64 kB that our own collector takes
_ENTRY_COUNT_ROW = lazy_compile(
    r"(?P<count>\d{1,9})\t(?P<mode>[-d][-rwxsStT]{9})\S*\tuid=(?P<uid>\d{1,10})\((?P<owner>[^)]*)\)\t"
)


def sections(lines: Sequence[str]) -> Iterator[tuple[str, int, Sequence[str]]]:
    """Yield each path with the number of its heading's line, and the lines below that."""
    starts = [index for index, line in enumerate(lines) if line.startswith(_HEADING)]
    for start, end in zip(starts, [*starts[1:], len(lines)], strict=False):
        path = lines[start].removeprefix(_HEADING).rstrip()
        if path.startswith("/") and " (not gathered: " not in path:
            yield path, start + 1, lines[start + 1 : end]


def configurations(lines: Sequence[str], file: str) -> SystemFacts:
    """Read service_config.txt, in which the line N of a file appears N lines below its name."""
    files = [
        ConfigFile(
            line.removeprefix(_HEADING).removesuffix(_PROTECTED_SUFFIX),
            (),
            is_whole=False,
            source=Source(file, number),
            is_protected=True,
        )
        for number, line in enumerate(map(str.rstrip, lines), 1)
        if line.startswith(_HEADING) and line.endswith(_PROTECTED_SUFFIX)
    ]
    for path, heading, texts in sections(lines):
        settings = (
            ConfigLine(path, number, _escape_invisible(text), Source(file, heading + number))
            for number, text in enumerate(texts, 1)
            if text.strip() and not text.startswith("# ha-report: ")
        )
        is_whole = (
            not any(text.startswith("# ha-report: ") for text in texts) and texts[-1:] != [] and not texts[-1].strip()
        )
        files.append(ConfigFile(path, tuple(settings), is_whole, Source(file, heading)))
    return SystemFacts(config_files=tuple(files))


def copied_configuration(lines: Sequence[str], file: str) -> SystemFacts:
    """Read a file that sos copied, or a section of supportconfig, which drops comments and empty lines."""
    title = next((number for number, line in enumerate(lines, 1) if line), 1)
    sos_path = _SOS_PATH.search(file)
    path, first = (f"/{sos_path[1]}", 1) if sos_path else (lines[title - 1].removeprefix("# ").strip(), title + 1)
    settings = [
        (number, _escape_invisible(_COMMENT.sub("", text)))
        for number, text in enumerate(lines[first - 1 :], first)
        if text.strip() and not text.lstrip().startswith(("#", ";"))
    ]
    config_lines = (
        ConfigLine(path, number if sos_path else 0, text, Source(file, number), rank)
        for rank, (number, text) in enumerate(settings[:_MAX_SETTINGS], 1)
        if text
    )
    return SystemFacts(
        config_files=(ConfigFile(path, tuple(config_lines), len(settings) <= _MAX_SETTINGS, Source(file, title)),)
    )


def data_folders(lines: Sequence[str], file: str) -> SystemFacts:
    """Read data_folders.txt, which counts the entries of each directory by mode, owner and group."""
    rows = []
    for path, heading, texts in sections(lines):
        for number, text in enumerate(texts, heading + 1):
            if match := _ENTRY_COUNT_ROW.match(text):
                owner = match["uid"] if match["owner"] == "UNKNOWN" else match["owner"]
                rows.append(
                    FolderEntries(path.rstrip("/"), int(match["count"]), match["mode"], owner, Source(file, number))
                )
    return SystemFacts(folder_entries=tuple(rows))


def _escape_invisible(text: str) -> str:
    """Return a line with single spaces, and with the code of each character that an editor would not show."""
    return " ".join(_INVISIBLE.sub(lambda match: f"<U+{ord(match[0]):04X}>", text).split())
