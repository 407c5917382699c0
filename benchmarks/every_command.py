"""The rows of table.py for every offline command, on small inputs and on clusters that grow in one direction."""

import json
import re
import sys
from collections.abc import Iterable, Mapping
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from checkouts import DEMO, MB, NO_SLOWER, PROGRAM, Table, python
from costs import Cost
from failed_starts import LOG
from measure import ROOT

PASTE = ROOT / "tests/data/field/recorded-transcripts/03-pcs-cluster-stop-start/in/session.txt"
TABLES = (
    "events failed_operations findings facts history node_history placement incidents downtime changes metrics inputs"
)
LOAD = f"import sys, ha_report; data = ha_report.load(sys.argv[1]); [getattr(data, name) for name in {TABLES.split()}]"
# IN is the input, CALM the same cluster before anything failed, DOWN a resource that is down, and OUT a new path.
COMMANDS = {
    "show": "show IN",
    "analyze": "analyze --quiet --output OUT IN",
    "list": "list IN",
    "lines": "lines IN",
    "lines --unusual": "lines --unusual IN",
    "why": "why IN DOWN",
    "why --moves": "why IN DOWN --moves",
    "audit": "audit IN",
    "diff": "diff CALM IN",
    "redact": "redact IN OUT",
    "share": "share IN --output OUT",
    "fleet index": "fleet index IN --into OUT --processes 1",
    "load": "",
}
NEED_LOGS = ("lines", "lines --unusual")
WITHOUT_INPUT = ("--version", "--help", "show --help", "rules", "rules certificate")
ONE_LINE = LOG.splitlines()[-1]


class Dimension(NamedTuple):
    """A large input of service_cluster.py."""

    kind: str
    size: int
    words: str  # with a place for the size
    goals: Mapping[str, str] = frozendict()  # by command, where they are stricter than usual
    nodes: int = 2
    commands: Iterable[str] = tuple(COMMANDS)


DIMENSIONS = (
    Dimension("dense", 50 * MB, "{:,} bytes of dense log", frozendict(audit="0.77")),
    Dimension("mail", 2_600_000, "{:,} bytes of mail log", frozendict(share="0.25"), commands=("show", "share")),
    Dimension("failures", 10_000, "{:,} failures of one resource"),
    Dimension("resources", 500, "{:,} resources"),
    Dimension("resources", 500, "{:,} resources on 16 nodes", nodes=16, commands=("show", "analyze")),
    Dimension("nodes", 16, "{:,} nodes"),
    Dimension("inputs", 400, "{:,} scheduler inputs", frozendict(share="0.85")),
    Dimension(
        "inputs",
        4000,
        "{:,} scheduler inputs",
        frozendict(show="0.3", list="0.3"),
        commands=("show", "analyze", "list", "why", "diff", "redact", "fleet index", "load"),
    ),
    Dimension("days", 90, "{:,} days"),
)


def _program(*arguments: object) -> list[object]:
    return [sys.executable, "-c", PROGRAM.format(()), *arguments]


def _command(table: Table, name: str, source: Path, calm: Path, down: str | None = None) -> list[object]:
    if name == "load":
        return [sys.executable, "-c", LOAD, source]
    places = {"IN": source, "CALM": calm, "DOWN": down, "OUT": table.output}
    return _program(*filter(None, (places.get(word, word) for word in COMMANDS[name].split())))


def _bundle(table: Table, dimension: Dimension, size: int, *options: str) -> Path:
    arguments = (f"--seed={table.seed}", f"--nodes={dimension.nodes}", *options, dimension.kind, size)
    return table.generated("services" + "_".join(map(str, arguments)), "-m", "benchmarks.service_cluster", *arguments)


def _command_at_size(table: Table, name: str, dimension: Dimension, size: int) -> list[object]:
    size = max(size, 2)
    source = _bundle(table, dimension, size)
    calm = _bundle(table, dimension, size, "--calm") if name == "diff" else source
    down = re.findall(r"fail-count-(\w+)#start_0", (source / "node01/cib.xml").read_text())[0]
    return _command(table, name, source, calm, down)


def small_inputs(table: Table) -> None:
    """Every command without an input, on a paste, and on a small bundle."""
    for line in WITHOUT_INPUT:
        table.row(f"`{line}`", NO_SLOWER, table.measure(_program(*line.split()), 5))
    one_line = table.folder / "one-line"
    one_line.write_text(f"{ONE_LINE}\n")
    table.row("a paste of one line, `show`", "0.85", table.measure(table.shown(one_line), 11))
    for words, source in (("a paste", PASTE), ("a small bundle", DEMO)):
        for name in table.chosen(COMMANDS):
            if source is DEMO or name not in NEED_LOGS:
                table.row(f"{words}, `{name}`", NO_SLOWER, table.measure(_command(table, name, source, source), 5))
    if table.chosen(["fleet index"]):
        _index_rows(table, "a small bundle", DEMO)


def _index_rows(table: Table, words: str, source: Path) -> None:
    """Measure the commands that read the fleet index of `source`."""
    indexing = ("-m", "ha_report", "fleet", "index", "--processes=1", source, "--into")
    index = table.generated(f"index-{source.name}", *indexing)
    for arguments in (("query", index, "top-causes"), ("report", index, "--output", table.output)):
        table.row(f"{words}, `fleet {arguments[0]}`", NO_SLOWER, table.measure(_program("fleet", *arguments), 3))


def large_inputs(table: Table) -> None:
    """Every command on each large cluster, beside one a tenth of its size."""
    for dimension in DIMENSIONS:
        size = max(table.scaled(dimension.size), 2)
        for name in table.chosen(dimension.commands):
            tenth = {"a tenth": _command_at_size(table, name, dimension, size // 10)}
            costs = table.measure(_command_at_size(table, name, dimension, size), 1, tenth)
            goal = dimension.goals.get(name, NO_SLOWER)
            table.row(f"{dimension.words.format(size)}, `{name}`", f"{goal}; 13 × a tenth", costs)
            if name == "fleet index":
                _index_rows(table, dimension.words.format(size), _bundle(table, dimension, size))


def last_hour(table: Table) -> None:
    """The last hour of a dense log, by `--from`."""
    dense = DIMENSIONS[0]
    source = _bundle(table, dense, table.scaled(dense.size))
    last_line = (source / "node01/messages").read_text().splitlines()[-1]
    begin = datetime.fromisoformat(last_line.split()[0]) - timedelta(hours=1)
    costs = table.measure(table.shown(source, "--from", begin.isoformat(timespec="seconds")), 3)
    table.row(f"the last hour of {table.named(dense.size)} of dense log, `show --from`", "0.65", costs)


def failed_starts(table: Table) -> None:
    """A status in which every resource has failed to start, and a log with one very long line."""
    count = max(table.scaled(1000), 10)
    for kind, words, goal in (
        ("status", "a status in XML with {:,} failed starts", "0.55"),
        ("one-line", "the same on one line", "0.55"),
        ("cib", "a CIB with {:,} failed starts", NO_SLOWER),
        ("long-line", "a line of {:,} × 8 kB beside a failure", NO_SLOWER),
    ):
        whole, tenth = (
            table.generated(f"{kind}-{each}.xml", "benchmarks/failed_starts.py", kind, each)
            for each in (count, count // 10)
        )
        for name, command in (("show", table.shown), ("analyze", table.report)):
            costs = table.measure(command(whole), 1, {"a tenth": command(tenth)})
            table.row(f"{words.format(count)}, `{name}`", f"{goal}; 13 × a tenth", costs)


def interfaces(table: Table) -> None:
    """The page in Chromium, and the tools of `mcp`, as their users wait for them."""
    dense = DIMENSIONS[0]
    source = _bundle(table, dense, table.scaled(dense.size))
    for interface in ("page", "mcp"):
        waits = {
            name: json.loads(python("benchmarks/interfaces.py", interface, root, source))
            for name, root in table.roots.items()
        }
        for work in next(iter(waits.values())):
            costs = {name: [Cost(seconds[work], 0, 0, "")] for name, seconds in waits.items()}
            table.row(f"{table.named(dense.size)} of dense log, {work}, by the clock", NO_SLOWER, costs)
