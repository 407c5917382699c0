"""Puts realistic mistakes into copies of functions, and says which of them the tests catch: `make mutants`.

python -m tests.mutation.mutants --count 40 --seed 1              other functions for each seed
python -m tests.mutation.mutants --only parsers/logs --limit 60   one folder, and at most a minute of tests for a mistake
python -m tests.mutation.mutants --decisions --count 100          the code in which a mistake does the most harm
python -m tests.mutation.mutants --runs runs.json                 keeps which test runs which line, until the sources change

A mistake is a lost sort, a swapped condition, a wrong default, a missing case, or a limit that is off by one.  First, all
quick tests run once, to learn which lines each of them runs; then, for each mistake, those that run its lines.  The
checkout is never changed.  Three slow files that check all cases are left out, as are the tests that need a cluster or
a browser.

Some mistakes change nothing that anybody could notice, such as a lost sort of what is in order already.  No program can
tell them from the others: they are listed as missed, and the reader leaves them out.
"""

import argparse
import ast
import json
import os
import random
import re
import resource
import shutil
import signal
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from itertools import accumulate
from pathlib import Path
from queue import SimpleQueue
from typing import NamedTuple

from tests.mutation import coverage_plugin
from tests.support.paths import SHARED

ROOT = Path(__file__).resolve().parents[2]
QUICK = (
    "not (long or cluster or commands or browser or sweeps or weekly or installers or translations)"
    " and not (bulk and (corpus or field or lab))"
)
TOO_SLOW = (
    "tests/diagnosis/cases/test_field_texts.py",
    "tests/diagnosis/invariants/test_invariants.py",
    "tests/lab/truth/test_stored_runs.py",
)
OPPOSITE = {
    ast.Eq: ast.NotEq, ast.NotEq: ast.Eq, ast.In: ast.NotIn, ast.NotIn: ast.In, ast.Is: ast.IsNot, ast.IsNot: ast.Is,
}  # fmt: skip
OFF_BY_ONE = {ast.Lt: ast.LtE, ast.LtE: ast.Lt, ast.Gt: ast.GtE, ast.GtE: ast.Gt}
DECISIONS = (
    # Whether a service is down.
    "ha_report/answer/address_checks.py",
    "ha_report/answer/headline.py",
    "ha_report/answer/healthy_headline.py",
    "ha_report/answer/service_checks.py",
    "ha_report/diagnosis/rules/addresses/unreachable.py",
    "ha_report/diagnosis/rules/messages/not_serving.py",
    "ha_report/diagnosis/rules/messages/refused_clients.py",
    "ha_report/diagnosis/rules/messages/running_services.py",
    "ha_report/history/client_path/",
    "ha_report/history/final_",
    "ha_report/history/last_state.py",
    # Which command changes something.
    "ha_report/diagnosis/advice/",
    "ha_report/diagnosis/probes/file_repairs.py",
    "ha_report/diagnosis/probes/owned_trees.py",
    # Which copy of the data is current.
    "ha_report/copies/",
    "ha_report/diagnosis/findings/newer_copies.py",
    "ha_report/diagnosis/rules/replication/",
)
TESTS_OF_DECISIONS = tuple(f"tests/{name}" for name in ("answer", "commands", "copies", "diagnosis", "history", "plan"))
FEW = 3  # elements of a list of cases
FIRST_FILES = 4  # of tests


class Mistake(NamedTuple):
    """A mistake in one function."""

    path: Path  # in the checkout
    function: str
    line: int
    lines: range  # a test can notice the mistake only if it runs one of them
    kind: str
    before: str
    after: str
    source: str  # the whole file with the mistake


def nodes_of(node):
    """Yield all nodes below `node`, but none of f-strings or annotations."""
    for name, value in ast.iter_fields(node):
        for child in value if isinstance(value, list) else [value]:
            if isinstance(child, ast.AST) and not isinstance(child, ast.JoinedStr) and "annotation" not in name:
                yield child
                yield from nodes_of(child)


def changes_of(node):
    """Yield the kinds of mistakes that can be made at a node, each with the text that takes its place."""
    match node:
        case ast.Call(func=ast.Name(id="sorted"), args=[values]):
            yield "lost sort", f"list({ast.unparse(values)})"
        case ast.Expr(value=ast.Call(func=ast.Attribute(attr="sort"))):
            yield "lost sort", "pass"
        case ast.Call(func=ast.Attribute(attr="get"), args=[key, default]) if ast.unparse(default) != "None":
            yield "wrong default", f"{ast.unparse(node.func)}({ast.unparse(key)})"
        case ast.Compare(ops=[operator]) if type(operator) in OPPOSITE or (
            type(operator) in OFF_BY_ONE and not has_constant(node)
        ):
            kind = "swapped condition" if type(operator) in OPPOSITE else "off by one"
            other = (OPPOSITE | OFF_BY_ONE)[type(operator)]()
            yield kind, f"({ast.unparse(ast.Compare(node.left, [other], node.comparators))})"
        case ast.BoolOp():
            other = ast.Or() if isinstance(node.op, ast.And) else ast.And()
            yield "swapped condition", f"({ast.unparse(ast.BoolOp(other, node.values))})"
        case ast.BinOp(left=left, op=ast.Add() | ast.Sub(), right=ast.Constant(value=1)):
            yield "off by one", f"({ast.unparse(left)})"
        case ast.If(orelse=[], body=[*_, ast.Return() | ast.Continue()]):
            yield "missing case", "pass"
        case ast.Tuple(elts=[*_, ast.Constant()], ctx=ast.Load()) if len(node.elts) >= FEW:
            yield "missing case", f"({ast.unparse(ast.Tuple(node.elts[:-1], node.ctx)).strip('()')})"


def has_constant(node):
    """Say whether a named constant is compared: nobody notices that 600 seconds are no longer "near", and 599.9 are."""
    return any(isinstance(each, ast.Name) and each.id.isupper() for each in ast.walk(node))


def defaults_of(function):
    """Yield the same for the default values of a function's arguments."""
    for default in (*function.args.defaults, *filter(None, function.args.kw_defaults)):
        match default:
            case ast.Constant(value=bool(value)):
                yield default, "wrong default", repr(not value)
            case ast.Constant(value=int(value)):
                yield default, "wrong default", repr(value + 1)


def mistakes_in(path, function, source):
    """Yield every mistake that can be made in a function."""
    changes = [(node, *change) for each in function.body for node in (each, *nodes_of(each)) for change in changes_of(node)]  # fmt: skip
    for node, kind, after in (*changes, *defaults_of(function)):
        begin, end = (place_of(source, *place) for place in ((node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset)))  # fmt: skip
        before = source[begin:end].decode()
        wrong = (source[:begin] + after.encode() + source[end:]).decode()
        yield Mistake(
            path, function.name, node.lineno, lines_of(node, function), kind, " ".join(before.split()), after, wrong
        )


def lines_of(node, function):
    """Return the lines that run when a node matters; Python makes constants when it compiles, so they have none."""
    if isinstance(node, ast.Constant | ast.Tuple):
        return range(function.body[0].lineno, function.end_lineno + 1)
    return range(node.body[0].lineno if isinstance(node, ast.If) else node.lineno, node.end_lineno + 1)


def place_of(source, line, column):
    """Return where in the bytes of a file a line and a column are."""
    return sum(map(len, source.splitlines(keepends=True)[: line - 1])) + column


def sample(only, count, seed):
    """Return mistakes in so many functions, one in each."""
    functions = []
    for path in sorted(path for package in coverage_plugin.PACKAGES for path in (ROOT / package).rglob("*.py")):
        if str(path.relative_to(ROOT)).startswith(only):
            source = path.read_bytes()
            found = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef))
            functions += [(path, function, source) for function in found]
    chance = random.Random(seed)  # noqa: S311 - the same in every run
    chance.shuffle(functions)
    possible = (list(mistakes_in(*function)) for function in functions)
    return [chosen(mistakes, chance) for mistakes, _ in zip(filter(None, possible), range(count), strict=False)]


def chosen(mistakes, chance):
    """Return one of the mistakes; each kind is as likely, though conditions are many and sorts are few."""
    kind = chance.choice(sorted({mistake.kind for mistake in mistakes}))
    return chance.choice([mistake for mistake in mistakes if mistake.kind == kind])


def run_all_tests(copy, jobs, folders):
    """Run the quick tests of some folders, or of all, without a mistake; return what coverage_plugin.py noted."""
    with tempfile.TemporaryDirectory() as folder:
        options = ["-m", QUICK, "--numprocesses", str(jobs), "--dist", "loadgroup", "--tb=no"]
        options += [f"--ignore={file}" for file in TOO_SLOW]
        recording = environment(copy) | coverage_plugin.recording(Path(folder), copy)
        subprocess.run(pytest(*options, *folders), cwd=copy, env=recording, check=False)
        return coverage_plugin.recorded(Path(folder), copy)


def tests_of(mistake, runs, limit):
    """Return tests for at most `limit` seconds: those that run the lines of a mistake, then the others in their files.

    One test may have made what another one looks at.  The files take turns, so that a large one does not use up the time.
    """
    seconds, lines = runs["seconds"], runs["lines"].get(str(mistake.path.relative_to(ROOT)), {})
    names = list(seconds)
    direct = {names[number] for line in mistake.lines for number in lines.get(str(line), ())}
    spent, turns = dict.fromkeys(map(file_of, direct), 0), []
    for test in sorted(names, key=lambda test: (test not in direct, seconds[test])):
        if file_of(test) in spent:
            turns.append((test not in direct, spent[file_of(test)] / share_of(test), seconds[test], test))
            spent[file_of(test)] += seconds[test]
    candidates = [test for *_, test in sorted(turns)]
    totals = accumulate(seconds[test] for test in candidates)
    return [test for test, total in zip(candidates, totals, strict=True) if total <= limit or test == candidates[0]]


def share_of(test):
    """Return how much time the file of a test gets; tests of whole outputs notice most."""
    return 10 if "test_recorded_" in test else 1


def file_of(test):
    """Return the file of a test."""
    return test.partition("::")[0]


def rounds_of(tests):
    """Return the tests of a few files, then the others: most mistakes are caught before pytest has to load all files."""
    files = list(dict.fromkeys(map(file_of, tests)))
    first_files = sorted(files, key=share_of, reverse=True)[:FIRST_FILES]
    rounds = ([test for test in tests if (file_of(test) in first_files) == first] for first in (True, False))
    return [part for part in rounds if part]


def pytest(*arguments):
    """Return the command that runs tests."""
    return [
        sys.executable,
        "-m",
        "pytest",
        "-q",
        "--no-header",
        "-p",
        "no:cacheprovider",
        "-p",
        "tests.mutation.coverage_plugin",
        *arguments,
    ]


def environment(copy):
    """Return the environment in which tests import the modules of a copy."""
    return os.environ | {"PYTHONPATH": str(copy), "HA_REPORT_TEST_DATA": str(SHARED)}


def first_failure(copy, tests, limit):
    """Return the first test that fails in a copy of the checkout, None if all pass."""
    listed = copy.with_name("tests.txt")
    listed.write_text("\n".join(tests), encoding="utf-8")
    options = {"cwd": copy, "env": environment(copy) | {"ONLY_TESTS": str(listed)}, "text": True}
    command = pytest("-x", "--tb=no", *sorted(set(map(file_of, tests))))
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, **options) as run:
        # Without the mistake they take less than `limit`; a busy machine lets them wait.
        resource.prlimit(run.pid, resource.RLIMIT_CPU, (3 * limit, 3 * limit))
        try:
            output, _ = run.communicate(timeout=20 * limit)
        except subprocess.TimeoutExpired:
            run.kill()
            return "tests that never end"
    failed = re.search(r"^(?:FAILED|ERROR) (.+?)(?: - .*)?$", output, re.MULTILINE)
    if failed:
        return failed[1]
    if run.returncode in (-signal.SIGXCPU, -signal.SIGKILL):
        return "tests that never end"
    if run.returncode:
        sys.exit(f"pytest could not run the tests:\n{output}")
    return None


def caught_by(mistake, copies, runs, limit):
    """Return the test that fails because of a mistake, with a copy of the checkout that nobody else uses."""
    tests, copy = tests_of(mistake, runs, limit), copies.get()
    place = copy / mistake.path.relative_to(ROOT)
    place.write_text(mistake.source, encoding="utf-8")
    try:
        return next(filter(None, (first_failure(copy, part, limit) for part in rounds_of(tests))), None)
    finally:
        shutil.copy2(mistake.path, place)
        copies.put(copy)


def copied(scratch):
    """Return a copy of the checkout."""
    copy = scratch / "checkout"
    shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns(".*", "__pycache__"))
    return copy


def main():
    """Make the mistakes, and print what became of each."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--count", type=int, default=40, help="functions, with a mistake each")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--only", default="", help="begin of the files' names, such as parsers/logs")
    parser.add_argument(
        "--decisions", action="store_true", help="only what decides 'down', a repair or the current copy"
    )
    parser.add_argument("--limit", type=int, default=60, help="seconds of processor time for each mistake")
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="tests that run at the same time")
    parser.add_argument("--runs", type=Path, help="file that keeps which test runs which line; made if there is none")
    given = parser.parse_args()
    results, copies = Counter(), SimpleQueue()
    mistakes = sample(DECISIONS if given.decisions else given.only, given.count, given.seed)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(given.jobs) as pool:
        Path(scratch).chmod(0o755)  # some tests run as another user
        for number in range(given.jobs):
            copies.put(copied(Path(scratch) / str(number)))
        folders = TESTS_OF_DECISIONS if given.decisions else ()
        runs = runs_of(given.runs, Path(scratch) / "0" / "checkout", given.jobs, folders)
        caught = pool.map(lambda mistake: caught_by(mistake, copies, runs, given.limit), mistakes)
        for mistake, test in zip(mistakes, caught, strict=True):
            results[bool(test)] += 1
            where = f"{mistake.path.relative_to(ROOT)}:{mistake.line} {mistake.function}"
            print(f"{'caught' if test else 'MISSED'}  {where}: {mistake.kind}")
            print(f"        {mistake.before[:100]}  ->  {mistake.after[:100]}", flush=True)
            if test:
                print(f"        by {test}")
    print(f"{results[True]} of {len(mistakes)} caught, {results[False]} missed")


def runs_of(kept, copy, jobs, folders):
    """Return which lines each test runs that passes without a mistake; the file `kept` has it, or gets it."""
    if kept and kept.exists():
        return json.loads(kept.read_text(encoding="utf-8"))
    runs = run_all_tests(copy, jobs, folders)
    if kept:
        kept.write_text(json.dumps(runs), encoding="utf-8")
    return runs


if __name__ == "__main__":
    main()
