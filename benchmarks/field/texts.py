"""Compares what commands print with the `expect.txt` of a case, which tests/README.md describes."""

import re
import shlex
from collections.abc import Callable
from functools import partial
from pathlib import Path

from benchmarks.field.cases import Output, Program, input_of
from benchmarks.field.verdict import RIGHT, Verdict


def score(program: Program, case: Path, reword: Callable[[str], str] = str) -> Verdict:
    """Run the commands of a case, and judge their output.  `reword` is applied to the expectations."""
    with input_of(case) as folder:
        return score_copy(program, case, folder, reword)


def score_copy(program: Program, case: Path, folder: Path, reword: Callable[[str], str]) -> Verdict:
    """Like `score`, for a copy of the case's input that is already in `folder`."""
    return judge(reword((case / "expect.txt").read_text(encoding="utf-8")), partial(_output, program, folder))


def judge(expectations: str, run: Callable[[str], Output]) -> Verdict:
    """Return the verdict on what `run` gives for each command."""
    false, lacking = [], []
    for line in filter(None, expectations.splitlines()):
        match line.split(" ", 1):
            case ["run", words]:
                output = run(words)
                text = "\n".join(" ".join(paragraph.split()) for paragraph in output.text.split("\n\n"))
                if not text.strip():
                    lacking.append(f"`{words}` printed nothing")
            case ["never", pattern]:
                false += [f"says {found[0][:90]!r}" for found in re.finditer(pattern, text)]
            case ["must", pattern]:
                if not re.search(pattern, text):
                    lacking.append(f"lacks {pattern!r}")
            case ["status", statuses]:
                if str(output.status) not in statuses.split():
                    lacking.append(f"exit status {output.status}")
            case _:
                raise ValueError(f"not an expectation: {line}")
    if false or lacking:
        return Verdict("wrong" if false else "missed", "; ".join(false + lacking))
    return RIGHT


def _output(program: Program, folder: Path, words: str) -> Output:
    if words == "postmortem":
        return program.analyze(folder, "postmortem.md")
    return program.run([*shlex.split(words), str(folder)])
