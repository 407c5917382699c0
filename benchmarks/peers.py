"""Prints the time and peak memory of this checkout beside ripgrep and lnav, for docs/reference/performance.md.

python benchmarks/peers.py --inputs /var/tmp/bench      shares its inputs with table.py
python benchmarks/peers.py --scale 0.1

Times are by the clock, on all cores.  Memory is that of a command's largest process.  ripgrep counts the lines with the
anchors of known messages; lnav indexes the logs and prints their errors.
"""

import argparse
import resource
import shutil
import tempfile
from collections.abc import Sequence
from pathlib import Path
from statistics import median

from checkouts import GB, HERE, MB, Table, print_row, python
from costs import Cost
from table import ANCHORS, DEMO

COLUMNS = {HERE: "`analyze`", "show": "`show`", "rg": "`rg -c`", "lnav": "lnav"}


def compare(table: Table, work: str, source: Path) -> None:
    """Print the row for a log, or for a bundle, of which the other programs get Pacemaker's logs."""
    logs = sorted(source.rglob("pacemaker.log")) if source.is_dir() else [source]
    peers = {
        "rg": ["rg", "--count", "--fixed-strings", "--file", table.folder / "anchors", *logs],
        "lnav": ["env", f"HOME={table.folder}", "TZ=UTC", "lnav", "-n", "-c", ":set-min-log-level error", *logs],
    }
    others = {"show": table.shown(source)} | {name: command for name, command in peers.items() if shutil.which(name)}
    costs = table.measure(table.report(source), 3, others, clock=True)
    print_row(work, *(_medians(costs[name]) if name in costs else "not installed" for name in COLUMNS))


def _medians(costs: Sequence[Cost]) -> str:
    megabytes = median(cost.megabytes for cost in costs)
    inherited = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * 1024 / MB  # a child starts with this peak
    bound = "at most " if megabytes <= inherited else ""
    return f"{median(cost.seconds for cost in costs):.2f} s, {bound}{megabytes:.0f} MB"


def main() -> None:
    """Measure the main inputs."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--scale", type=float, default=1, help="of the inputs")
    parser.add_argument("--inputs", type=Path, help="a folder that keeps the generated inputs for later runs")
    parser.add_argument("--seconds", type=float, default=15, help="after which a row starts no further round")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        inputs = Path(given.inputs or folder).resolve()
        inputs.mkdir(parents=True, exist_ok=True)
        table = Table(Path(folder), [], inputs=inputs, scale=given.scale, seconds=given.seconds)
        (table.folder / "anchors").write_bytes(python("-c", ANCHORS))
        table.measure(table.report(DEMO), 1, {"show": table.shown(DEMO)})  # compiles modules and templates
        print_row("input", *COLUMNS.values())
        print(f"|{'---|' * (len(COLUMNS) + 1)}")
        compare(table, "a small bundle", DEMO)
        compare(table, f"{table.named(GB)} of syslog", table.log("syslog", GB))
        compare(table, f"{table.named(250 * MB)} of dense `pacemaker.log`", table.log("detail", 250 * MB))


if __name__ == "__main__":
    main()
