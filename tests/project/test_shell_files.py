"""Shell files are clean under shellcheck."""

import re
import subprocess
from collections import defaultdict

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

SHEBANGS = (b"#!/bin/sh", b"#!/bin/bash", b"#!/usr/bin/env bash")
LISTED = subprocess.run(
    ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"], cwd=ROOT, check=False, capture_output=True
)


def files_of_the_project():
    """Yield what git knows of, or where there is no git, all that is not hidden."""
    names = LISTED.stdout.decode().split("\0")[:-1]
    paths = [ROOT / name for name in names] if names else ROOT.rglob("[!.]*")
    return sorted(path for path in paths if path.is_file())


def is_shell(path):
    with path.open("rb") as file:
        return file.readline().startswith(SHEBANGS)


SHELL_FILES = [path for path in files_of_the_project() if is_shell(path)]


def test_the_shell_files_are_found():
    assert {ROOT / "tests/lab/halab", ROOT / "tests/lab/agents/Stateful"} <= set(SHELL_FILES)


def test_no_two_scripts_of_a_node_define_the_same_function():
    """They are joined into one program, in which the later definition would silently win."""
    scripts = defaultdict(list)
    for path in (ROOT / "collectors/node").glob("*.sh"):
        for name in re.findall(r"(?m)^ *(\w+) ?\(\) *[{(]", path.read_text()):
            scripts[name].append(path.name)
    assert scripts["main"] == ["node.sh"]
    assert {name: files for name, files in scripts.items() if len(files) > 1} == {}


def as_case(path):
    """The many scripts of the labs are left to the release check."""
    name = path.relative_to(ROOT).as_posix()
    return pytest.param(path, id=name, marks=[pytest.mark.sweeps] if name.startswith("tests/lab/") else [])


@pytest.mark.shellcheck
@pytest.mark.parametrize("path", [*map(as_case, SHELL_FILES)])
def test_shellcheck_finds_nothing(path):
    done = subprocess.run(["shellcheck", "--external-sources", path], check=False, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout
