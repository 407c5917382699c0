"""Measures a command in several checkouts, on generated inputs, and prints the result as a row of a table."""

import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping, Sequence
from math import inf
from operator import truediv
from pathlib import Path
from statistics import median

from costs import Command, Cost, by_clock, taking_turns
from measure import ROOT, environment

MB, GB = 10**6, 10**9
HERE = "this version"
NO_SLOWER = "1.05"  # the goal, as a ratio to the earlier commit
DEMO = ROOT / "ha_report/demo/nic"
PACKAGES = ("ha_report", "parsers", "collectors", "reports")
PROGRAM = "import sys; sys.modules.update(dict.fromkeys({})); from ha_report.__main__ import main; main()"
PACK = """
import bz2, gzip, lzma, shutil, sys
from compression import zstd
packer, options = {
    "gz": (gzip, {"compresslevel": 6}), "zst": (zstd, {}), "xz": (lzma, {"preset": 1}), "bz2": (bz2, {})
}[sys.argv[2].rpartition(".")[2]]
with open(sys.argv[1], "rb") as plain, packer.open(sys.argv[2], "wb", **options) as packed:
    shutil.copyfileobj(plain, packed, 1 << 20)
shutil.copystat(*sys.argv[1:])  # tells the year of its lines
"""
PACKED = {"gz": 250 * MB, "zst": 250 * MB, "xz": 50 * MB, "bz2": 50 * MB}
ALARMS = (1, 2)  # exit statuses of `--format nagios` that are no failure


def has_succeeded(name: str, command: Command, cost: Cost) -> bool:
    """Return whether a command succeeded.  An earlier commit may lack an option, but a failure here ends the run."""
    if not cost.status or ("nagios" in command.arguments and cost.status in ALARMS):
        return True
    message = f"Failed in {command.folder}: {' '.join(map(str, command.arguments))}\n{cost.last_output}"
    if name == HERE or command.folder == ROOT:
        sys.exit(message)
    print(message, file=sys.stderr)
    return False


def warm_cache(command):
    """Read the files that a command names, so that the first checkout does not wait for the disk on behalf of all."""
    for path in command:
        if isinstance(path, Path):
            for file in filter(Path.is_file, [path, *path.rglob("*")]):
                with file.open("rb") as stream:
                    while stream.read(1 << 20):
                        pass


def python(*arguments):
    """Return the output of a script.  Inputs are made this way: a command's peak memory includes that of its parent."""
    command = [sys.executable, *map(str, arguments)]
    return subprocess.run(command, check=True, cwd=ROOT, env=environment(), stdout=subprocess.PIPE).stdout


def _install(root: Path) -> Path:
    site = root.with_name(f"{root.name}-installed")
    python("-m", "build", "-qq", "--wheel", "--no-isolation", "--outdir", site, root)
    python("-m", "zipfile", "--extract", *site.glob("*.whl"), site)
    python("-m", "compileall", "-q", site)
    return site


class Table:
    """The checkouts and the inputs; prints each row once it is measured."""

    def __init__(self, folder, commits, *, inputs, scale=1, seconds=inf):
        self.seed = 1  # of the generated clusters
        self.commands = None  # the only ones to measure, in the parts that have a row for each
        self.folder, self.inputs, self.scale, self.seconds = folder, inputs, scale, seconds
        self.output = folder / "report"
        self.roots = {HERE: ROOT} | {name: self._checkout(name, number) for number, name in enumerate(commits)}

    def _checkout(self, commit, number):
        root = self.folder / f"commit-{number}"
        root.mkdir()
        archive = root.with_suffix(".tar")  # in memory, it would count towards the peak of each command
        packed = subprocess.run(["git", "archive", "-o", archive, commit], check=False, cwd=ROOT, capture_output=True)
        if packed.returncode:
            sys.exit(f"{commit} is no commit of this repository.")
        subprocess.run(["tar", "-xf", archive, "-C", root], check=True)
        python("-m", "compileall", "-q", *(root / package for package in PACKAGES))
        return root

    def installations(self) -> dict[str, Path]:
        """Build each checkout's wheel, and unpack and compile it as pip does."""
        sources = self.folder / "sources"  # a build rewrites the file with the version
        for name in (*PACKAGES, "installers"):
            shutil.copytree(ROOT / name, sources / name, ignore=shutil.ignore_patterns("__pycache__"))
        for name in ("pyproject.toml", "README.md", "LICENSE"):
            shutil.copy(ROOT / name, sources)
        return {name: _install(root) for name, root in (self.roots | {HERE: sources}).items()}

    def scaled(self, number):
        """Return how large an input is at this scale."""
        return max(round(number * self.scale), 1)

    def chosen(self, commands):
        """Return those of `commands` that are to be measured."""
        return [name for name in commands if self.commands is None or name in self.commands]

    def named(self, size):
        """Return the size of an input at this scale, in words."""
        size = self.scaled(size)
        return f"{size / GB:g} GB" if size >= GB else f"{size / MB:g} MB"

    def generated(self, name, *script):
        """Return an input; unless it is left from an earlier run, `script` makes it at the path in its last argument."""
        path = self.inputs / name
        if not path.exists():
            with tempfile.TemporaryDirectory(dir=self.inputs) as unfinished:
                python(*script, Path(unfinished, name))
                Path(unfinished, name).rename(path)
        return path

    def log(self, layout, size, *options):
        """Return a log of generate.py."""
        size = self.scaled(size)
        name = "-".join(map(str, (layout, size, *options)))
        return self.generated(name, "benchmarks/generate.py", *options, layout, size)

    def packed(self, ending):
        """Return a compressed syslog."""
        log = self.log("syslog", PACKED[ending])
        return self.generated(f"{log.name}.{ending}", "-c", PACK, log)

    def bundle(self, kind, number):
        """Return a bundle of growing.py; `number` is already scaled."""
        return self.generated(f"{kind}-{number}", "benchmarks/growing.py", kind, number)

    def report(self, *arguments, without=()):
        """Return the command for a whole report, as if the packages `without` were not installed."""
        options = ("--quiet", "--force", "--output", self.output)
        return [sys.executable, "-c", PROGRAM.format(without), "analyze", *options, *arguments]

    def shown(self, *arguments):
        """Return the command for a report in the terminal."""
        return [sys.executable, "-c", PROGRAM.format(()), "show", *arguments]

    def measure(
        self,
        command: Sequence[object],
        rounds: int,
        others: Mapping[str, Sequence[object]] | None = None,
        *,
        only_here: bool = False,
        clock: bool = False,
        roots: Mapping[str, Path] | None = None,
    ) -> dict[str, list[Cost]]:
        """Return each round's cost of a command in each checkout or in `roots`, and of `others` in this one."""
        runs = {name: (command, root) for name, root in (roots or self.roots).items() if name == HERE or not only_here}
        runs |= {name: (other, ROOT) for name, other in (others or {}).items()}
        costs: dict[str, list[Cost]] = {name: [] for name in runs}
        deadline = time.monotonic() + self.seconds
        for _ in range(rounds):
            with tempfile.TemporaryDirectory(dir=self.folder) as outputs:
                commands = [self._prepare(*runs[name], Path(outputs, str(number))) for number, name in enumerate(costs)]
                expected_s = [earlier[-1].seconds for earlier in costs.values() if earlier]
                measured = list(map(by_clock, commands)) if clock else taking_turns(commands, expected_s)
            costs = {
                name: [*costs[name], cost]
                for name, ran, cost in zip(costs, commands, measured, strict=True)
                if has_succeeded(name, ran, cost)
            }
            if time.monotonic() > deadline:
                break
        return costs

    def _prepare(self, arguments: Sequence[object], root: Path, output: Path) -> Command:
        """Return a command for a checkout, with its inputs cached and an output folder of its own."""
        warm_cache(arguments)
        own_arguments = [output if argument == self.output else argument for argument in arguments]
        return Command(own_arguments, root, environment() | {"PYTHONPATH": str(root)})

    def row(self, work: str, wanted: str, costs: Mapping[str, Sequence[Cost]], field: str = "seconds") -> None:
        """Print the median cost in this checkout, and the medians of its ratios to the others within a round."""
        figures = {name: [getattr(cost, field) for cost in rounds] for name, rounds in costs.items()}
        here = figures.pop(HERE)
        own = median(here)
        ratios = {name: f"{median(map(truediv, here, other, strict=False)):.2f}" for name, other in figures.items()}
        of_commits = [ratios.pop(name, "") for name in self.roots if name != HERE]
        others = ", ".join(f"{ratio} × {name}" for name, ratio in ratios.items())
        figure = f"{own:.0f} MB" if field == "megabytes" else f"{own:.{1 if own >= 1 else 3}f} s"
        if field == "seconds" and (peak := max(cost.megabytes for cost in costs[HERE])):
            figure += f", {peak:.0f} MB"
        print_row(work, figure, *of_commits, others, wanted)


def print_row(*cells):
    """Print a row of a table in Markdown."""
    print(f"| {' | '.join(cells)} |", flush=True)
