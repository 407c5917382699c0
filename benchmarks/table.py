"""Compares the times of the same commands in this checkout and in earlier commits.

python benchmarks/table.py 1159d69f7
python benchmarks/table.py HEAD --quick
python benchmarks/table.py HEAD --only small,debug
python benchmarks/table.py HEAD --only large_inputs --commands show,share --seed 2
python benchmarks/table.py 9e9783c3 --only plans  against the last release without rehearsed plans
python benchmarks/table.py --only packages        what each package of the extra `fast` saves
python benchmarks/table.py HEAD --only aged       `status` on an old cluster; see aged/README.md
python benchmarks/table.py HEAD --scale 0.005 --seconds 0    tiny inputs and one round, to see that it works
python benchmarks/table.py HEAD --inputs /var/tmp/bench --seconds 10     reuses its inputs, and repeats only short rows

The commands of a row take turns on one core, unless the row says "by the clock".
All commits run with the packages of this environment.  The inputs take 6 GB.
"""

import argparse
import os
import platform
import shutil
import sys
import tempfile
from math import inf
from pathlib import Path

from aged_cluster import aged
from checkouts import DEMO, GB, HERE, MB, NO_SLOWER, PACKAGES, PACKED, PROGRAM, Table, print_row, python
from every_command import failed_starts, interfaces, large_inputs, last_hour, small_inputs
from measure import ROOT
lazy from busy_cluster import print_rows

NIGHT = ROOT / "tests/data/field/night/15-whole-period/in"
BUSY = ROOT / "tests/data/field/busy/05-four-at-once-and-whole-period/in"
FAST = ("ahocorasick_rs", "hyperscan", "indexed_bzip2", "isal")
ANCHORS = "from parsers.logs.message_matching import pattern_table; print(b'\\n'.join(pattern_table()[0]).decode())"
WINDOW = ("--from", "2026-09-01T00:30:00Z", "--to", "2026-09-01T00:40:00Z", "--timezone", "UTC")


def syslog(table: Table) -> None:
    """A machine's log with few lines of the cluster."""
    table.row(f"{table.named(GB)} of syslog", "0.77", table.measure(table.report(table.log("syslog", GB)), 3))


def parallel(table: Table) -> None:
    """Syslog on all cores: plain, beside one process and ripgrep's count of the same anchors; and compressed."""
    path, anchors = table.log("syslog", GB), table.folder / "anchors"
    others = {"`-j1`": table.report("--jobs=1", path)}
    if shutil.which("rg"):
        anchors.write_bytes(python("-c", ANCHORS))
        others["`rg -c`"] = ["rg", "--count", "--fixed-strings", "--file", anchors, path]
    else:
        print("ripgrep is not installed, so nothing is compared with it.", file=sys.stderr)
    costs = table.measure(table.report(path), 3, others, clock=True)
    table.row(f"{table.named(GB)} of syslog, by the clock", f"{NO_SLOWER}; 0.7 × `rg -c`", costs)
    for ending in ("xz", "bz2"):
        costs = table.measure(table.report(table.packed(ending)), 3, clock=True)
        table.row(f"{table.named(PACKED[ending])} of syslog as `.{ending}`, by the clock", NO_SLOWER, costs)


def small(table: Table) -> None:
    """The sample incident."""
    table.row("a small bundle", NO_SLOWER, table.measure(table.report(DEMO), 5))
    table.row("the same, `show`", NO_SLOWER, table.measure(table.shown(DEMO), 5))


def night(table: Table) -> None:
    """A lab's bundle with twelve incidents."""
    table.row("a night with twelve incidents, `show`", NO_SLOWER, table.measure(table.shown(NIGHT), 5))


def busy(table: Table) -> None:
    """A busy cluster's bundle with 23 failures."""
    table.row("a busy cluster with 23 failures, `show`", NO_SLOWER, table.measure(table.shown(BUSY), 3))


def cluster(table: Table) -> None:
    """`status` and `collect` in a lab."""
    if os.geteuid() or not all(map(shutil.which, ("pacemakerd", "pcs"))):
        print("The rows `cluster` are skipped: they need root and `make system-packages`.", file=sys.stderr)
        return
    sys.path.append(str(ROOT))  # for the lab, which is not installed
    print_rows(table)


def read_only(table: Table) -> None:
    """The sample incident, from an installed wheel.  With -B nothing is cached in it, even by root."""
    interpreter, *arguments = table.report(DEMO)
    costs = table.measure([interpreter, "-B", *arguments], 5, roots=table.installations())
    table.row("a small bundle, from a read-only installation", NO_SLOWER, costs)


def short_outputs(table: Table) -> None:
    """The sample incident, as a ticket or a monitoring system gets it."""
    for options in ("--brief", "--format nagios"):
        table.row(f"a small bundle, `show {options}`", NO_SLOWER, table.measure(table.shown(*options.split(), DEMO), 5))


def dense(table: Table) -> None:
    """Pacemaker's own log, of which 8 % are events."""
    path = table.log("detail", 250 * MB)
    table.row(f"{table.named(250 * MB)} of dense `pacemaker.log`", "0.77", table.measure(table.report(path), 3))
    table.row("the same, `show`", NO_SLOWER, table.measure(table.shown(path), 3))


def debug(table):
    """A debug log in which nothing fails."""
    costs = table.measure(table.report(table.bundle("debug", table.scaled(200 * MB))), 3)
    table.row(f"{table.named(200 * MB)} of debug log", NO_SLOWER, costs)
    table.row("the same, peak memory", "250 MB", costs, "megabytes")


def incidents(table: Table) -> None:
    """Many failures in separate incidents, beside a tenth as many."""
    many = max(table.scaled(3000), 10)
    few = {"a tenth": table.report(table.bundle("incidents", many // 10))}
    costs = table.measure(table.report(table.bundle("incidents", many)), 3, few)
    table.row(f"{many:,} incidents", f"{NO_SLOWER}; 11 × a tenth", costs)


def plans(table: Table) -> None:
    """A large cluster in which ten services cannot start anywhere, so that each needs a rehearsed way."""
    resources = max(table.scaled(400), 10)
    costs = table.measure(table.shown(table.bundle("resources", resources)), 3)
    table.row(f"ten failed services among {resources} resources on 32 nodes, `show`", "2 × 9e9783c3", costs)


def machine_logs(table):
    """A journal with many boots, and a service's log with stack traces, each beside a tenth of it."""
    journals = (table.log("journal", GB // part, "--boots", 50 // part) for part in (1, 10))
    services = (table.bundle("service", table.scaled(200 * MB // part)) for part in (1, 10))
    for work, (whole, tenth) in (
        (f"{table.named(GB)} of journal with 50 boots", journals),
        (f"{table.named(200 * MB)} of a service's log with stack traces", services),
    ):
        costs = table.measure(table.report(whole), 3, {"a tenth": table.report(tenth)})
        table.row(work, f"{NO_SLOWER}; 11 × a tenth", costs)
        table.row("the same, peak memory", "300 MB", {HERE: costs[HERE]}, "megabytes")


def month(table):
    """A month of syslog with 50 incidents, beside the same logs with one."""
    many, one = (table.bundle(kind, table.scaled(GB)) for kind in ("month", "calm-month"))
    costs = table.measure(table.report(many), 3, {"one incident": table.report(one)})
    table.row(f"a month with 50 incidents in {table.named(GB)}", f"{NO_SLOWER}; 1.5 × one incident", costs)
    table.row("the same, peak memory", "300 MB", {HERE: costs[HERE]}, "megabytes")


def hana(table):
    """A failure of HANA after a week of its agents' routine lines."""
    days = f"{7 * table.scale:g}"
    path = table.generated(f"hana-{days}", "benchmarks/hana.py", days)
    table.row(f"{days} days of HANA's logs", NO_SLOWER, table.measure(table.report(path), 3))


def sosreport(table):
    """An archive of sos, beside one that has only the files about the cluster."""
    whole, relevant = (next(table.bundle("sos", files).iterdir()) for files in (table.scaled(10_000), 0))
    costs = table.measure(table.report(whole), 3, {"its relevant files": table.report(relevant)})
    table.row("a whole sosreport", f"{NO_SLOWER}; 1.5 × its relevant files", costs)


def window(table):
    """Ten minutes of a large log."""
    costs = table.measure(table.report(table.log("syslog", GB), *WINDOW), 3, {"a small bundle": table.report(DEMO)})
    table.row(f"ten minutes of {table.named(GB)} (`--from`, `--to`)", f"{NO_SLOWER}; 1.3 × a small bundle", costs)


def lines(table):
    """Ten minutes of a large log by `lines`, beside `show` on all of it and lnav on the same minutes."""
    path = table.log("syslog", GB)
    others = {"`show`": table.shown(path)}
    if shutil.which("lnav"):
        minutes = ("-c", ":hide-lines-before 2026-09-01 00:30:00", "-c", ":hide-lines-after 2026-09-01 00:40:00")
        others["lnav"] = ["env", f"HOME={table.folder}", "TZ=UTC", "lnav", "-n", *minutes, path]
    else:
        print("lnav is not installed, so nothing is compared with it.", file=sys.stderr)
    costs = table.measure(
        [sys.executable, "-c", PROGRAM.format(()), "lines", path, *WINDOW], 3, others, only_here=True, clock=True
    )
    table.row(f"`lines` for ten minutes of {table.named(GB)}, by the clock", "1.0 × `show`", costs)
    table.row("the same, peak memory", "150 MB", costs, "megabytes")


def compressed(table):
    """Syslog in each compression."""
    for ending, size in PACKED.items():
        costs = table.measure(table.report(table.packed(ending)), 3)
        table.row(f"{table.named(size)} of syslog as `.{ending}`", NO_SLOWER, costs)


def plain(table):
    """With the standard library alone."""
    for name, size, path in (
        ("syslog", 100 * MB, table.log("syslog", 100 * MB)),
        ("debug log", 20 * MB, table.bundle("debug", table.scaled(20 * MB))),
    ):
        costs = table.measure(table.report(path, without=FAST), 3)
        table.row(f"{table.named(size)} of {name} without `fast`", NO_SLOWER, costs)


def packages(table):
    """What each package of the extra `fast` saves."""

    def redact(path, without=()):
        return [sys.executable, "-c", PROGRAM.format(without), "redact", path, table.output]

    for package, work, command, path in (
        ("hyperscan", "syslog", table.report, table.log("syslog", GB)),
        ("isal", "`.gz`", table.report, table.packed("gz")),
        ("indexed_bzip2", "`.bz2`", table.report, table.packed("bz2")),
        ("ahocorasick_rs", "`redact` of a debug log", redact, table.bundle("debug", table.scaled(100 * MB))),
    ):
        without = {f"without {package}": command(path, without=(package,))}
        table.row(
            f"{work}, by the clock", "0.9 at most", table.measure(command(path), 3, without, only_here=True, clock=True)
        )


QUICK = (small, night, syslog, dense, incidents)
USUAL = (
    *QUICK,
    read_only,
    short_outputs,
    debug,
    small_inputs,
    large_inputs,
    last_hour,
    failed_starts,
    interfaces,
    plans,
    machine_logs,
    month,
    hana,
    sosreport,
    window,
    compressed,
    plain,
    parallel,
    lines,
    busy,
    cluster,  # last: it makes this process large, which would count towards the peaks of later commands
)
PARTS = {part.__name__: part for part in (*USUAL, packages, aged)}


def main():
    """Measure all rows, or the parts named."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commits", nargs="*", help="with which this checkout is compared")
    parser.add_argument(
        "--only", type=lambda text: text.split(","), default=[part.__name__ for part in USUAL], help=", ".join(PARTS)
    )
    parser.add_argument("--scale", type=float, default=1, help="of the inputs")
    parser.add_argument("--inputs", type=Path, help="a folder that keeps the generated inputs for later runs")
    parser.add_argument("--seconds", type=float, default=inf, help="after which a row starts no further round")
    parser.add_argument("--seed", type=int, default=1, help="of the clusters in large_inputs and interfaces")
    parser.add_argument("--commands", type=lambda text: text.split(","), help="of small_inputs and large_inputs")
    parser.add_argument("--quick", action="store_true", help="the main rows, with a tenth of the input")
    if parser.parse_args().quick:
        parser.set_defaults(only=[part.__name__ for part in QUICK], scale=0.1, seconds=15)
    given = parser.parse_args()
    if unknown := set(given.only) - set(PARTS):
        parser.error(f"no such part: {', '.join(sorted(unknown))}")
    with tempfile.TemporaryDirectory() as folder:
        inputs = Path(given.inputs or folder).resolve()
        inputs.mkdir(parents=True, exist_ok=True)
        table = Table(Path(folder), given.commits, inputs=inputs, scale=given.scale, seconds=given.seconds)
        table.seed, table.commands = given.seed, given.commands
        python("-m", "compileall", "-q", *PACKAGES)
        table.measure(table.report(DEMO), 1)  # compiles the templates
        print(
            f"Python {platform.python_version()}, {os.cpu_count()} cores; processor time on one core, unless noted.\n"
        )
        heads = ("work", HERE, *(f"× {commit}" for commit in given.commits), "compared with", "goal")
        print_row(*heads)
        print(f"|{'---|' * len(heads)}")
        for name in given.only:
            PARTS[name](table)


if __name__ == "__main__":
    main()
