"""The tools `files`, `read` and `compare`."""

from collections.abc import Iterable, Iterator, Sequence
from difflib import SequenceMatcher
from pathlib import PurePosixPath

from ha_report.assistant.answers import LONG_LINE, BadArgument, count_fitting, paged_answer, tagged_answer, truncate
from ha_report.assistant.open_bundle import OpenBundle
from ha_report.cluster.grouping import grouped
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.reader.text_file import TextFile
from reports.text.formatting import count_text

MAX_COMPARED_LINES = 5000  # lines: the time for a comparison can grow with their square
_SCHEDULER_INPUT = lazy_compile(r"(?:^|/)pe-(?:input|warn|error)-\d+")
_PADDING = lazy_compile(r"(?<=\S) {2,}")  # of the columns in a table
_CONTEXT = 2  # lines around a difference
# Column descriptions for file formats without a header line.
_LEGENDS = {
    "system-paths": "The columns of paths.txt: mode, owner, group, when the content and when the inode changed (tools take"
    " such a time as @1795399295), size, checksum, path."
}


def legends(files: Iterable[TextFile]) -> list[str]:
    """Return what a reader needs to know to understand lines of these files."""
    formats = {file.format for file in files}
    return [legend for name, legend in _LEGENDS.items() if name in formats]


def is_scheduler_input(file: TextFile) -> bool:
    """Return whether a file is one of the many copies of the CIB that the scheduler keeps."""
    return _SCHEDULER_INPUT.search(file.name) is not None


def list_files(bundle: OpenBundle, node: str, pattern: str, skip: int) -> str:
    """Return a line for each file; unless a pattern is given, one for each folder of scheduler inputs."""
    files = bundle.select_files(node, pattern)
    inputs = [] if pattern else [file for file in files if is_scheduler_input(file)]
    folders = grouped(inputs, lambda file: PurePosixPath(file.name).parent)
    rows = [f"not read: {problem}" for problem in bundle.problems]
    rows += [_describe_file(bundle, file) for file in files if pattern or not is_scheduler_input(file)]
    rows += [
        f'{folder}/: {len(members)} scheduler inputs; file="pe-" lists them' for folder, members in folders.items()
    ]
    return paged_answer(f"{len(files):,} files. {bundle.coverage}", [*map(truncate, rows)], skip, "entries")


def _describe_file(bundle: OpenBundle, file: TextFile) -> str:
    parts = [count_text(file.length, "line")] if file.is_text else []
    if file.node and file.node not in file.name:
        parts.append(f"of {file.node}")
    if times := bundle.logs.get(file):
        first_us, last_us = times.time_of_line(1), times.time_of_line(file.length)
        if first_us and last_us and first_us <= last_us:
            parts.append(f"log, {bundle.format_time(first_us)} to {bundle.format_time(last_us)}")
        else:
            parts.append("log")
    return f"{file.name}: {', '.join((*parts, *file.remarks))}"


def read_file(bundle: OpenBundle, name: str, first: int, lines: int, skip: int) -> str:
    """Return numbered lines of a file; a negative `first` counts from its end."""
    file = bundle.file(name)
    total = 0
    if file.length:
        total = max(file.original_line_number(1), file.original_line_number(file.length))
    if first < 0:
        first += total + 1
    first = max(first, 1)
    if total and first > total:
        raise BadArgument(f"{file.name} has {total:,} lines: give a smaller first_line, or -100 for the last 100.")
    numbers = file.numbers(first, first + lines - 1)[skip:]
    shown = numbers[: count_fitting(_numbered_lines(file, numbers))]
    remarks = [f"This file: {'; '.join(file.remarks)}."] if file.remarks else []
    remarks += legends([file])
    following = shown[-1] + 1 if shown and len(shown) < len(numbers) else first + lines
    if len(shown) < len(numbers) and file.line_map:
        remarks.append(f"Cut. To go on, repeat the call with skip={skip + len(shown)}.")
    elif following <= total:
        remarks.append(f"{total - following + 1:,} more lines. To go on, call read with first_line={following}.")
    return tagged_answer(f"{file.name} has {count_text(total, 'line')}.", [*_numbered_lines(file, shown)], *remarks)


def _numbered_lines(file: TextFile, numbers: Sequence[int]) -> Iterator[str]:
    return (f"{file.original_line_number(number)}: {truncate(file.line(number), LONG_LINE)}" for number in numbers)


def compare_file(bundle: OpenBundle, name: str, node: str, other_node: str, skip: int) -> str:
    """Return the lines in which the copies of a file on two nodes differ; without nodes, on the two that have it."""
    left, right = _copies_to_compare(bundle, name, node, other_node)
    if max(left.length, right.length) > MAX_COMPARED_LINES:
        raise BadArgument(
            f"Only files of up to {MAX_COMPARED_LINES:,} lines are compared. Use search or around on each node."
        )
    rows = list(_diff_lines(left, right))
    remarks = [f"{file.name}: {'; '.join(file.remarks)}." for file in (left, right) if file.remarks]
    remarks.append("The masked texts are compared, so secrets that differ may look the same. Padding is ignored.")
    heading = f"Lines with - are only in {left.name}, those with + only in {right.name}; each has its own line number."
    if not rows:
        heading = f"{left.name} and {right.name} are the same."
    return paged_answer(heading, rows, skip, "lines", *remarks)


def _copies_to_compare(bundle: OpenBundle, name: str, *nodes: str) -> list[TextFile]:
    """Return the copies of a file on two nodes.  Its name may be that of one of the copies."""
    folders = name.split("/")[:-1]
    node_depth = next((number for number, folder in enumerate(folders, 1) if folder in bundle.nodes), 0)
    name = "/".join(name.split("/")[node_depth:])
    copies = [file for file in bundle.files.values() if f"/{file.name}".endswith(f"/{name}") and file.is_text]
    pair = [file for node in nodes if node for file in bundle.select_files(node, "") if file in copies]
    if not all(nodes):
        pair += [file for file in copies if file not in pair]
    if len(set(pair)) != len(nodes) or len(pair) != len(nodes):
        available = ", ".join(file.name for file in copies[:10]) or "none"
        raise BadArgument(
            f"compare needs exactly two copies of {truncate(name, 100)!r}, and the bundle has: {available}."
            " Give the file's name within a node's directory, and two nodes that have it as node and other_node."
        )
    return pair


def _diff_lines(left: TextFile, right: TextFile) -> Iterator[str]:
    old, new = ([file.line(number) for number in range(1, file.length + 1)] for file in (left, right))
    old_form, new_form = ([_PADDING.sub(" ", line.rstrip()) for line in lines] for lines in (old, new))
    for group_number, group in enumerate(SequenceMatcher(None, old_form, new_form).get_grouped_opcodes(_CONTEXT)):
        if group_number > 0:
            yield "--"
        for kind, begin, end, other_begin, other_end in group:
            sign = " " if kind == "equal" else "-"
            yield from (
                f"{sign} {left.original_line_number(index + 1)}: {truncate(old[index])}" for index in range(begin, end)
            )
            if kind != "equal":
                yield from (
                    f"+ {right.original_line_number(index + 1)}: {truncate(new[index])}"
                    for index in range(other_begin, other_end)
                )
