"""The extra `fast` asks only for packages that have wheels, so it needs no compiler."""

import fnmatch
import subprocess
import sys
import tomllib
from itertools import product

import pytest
from packaging.requirements import Requirement

from tests.support.paths import ROOT

FAST = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]["fast"]
USUAL = {
    "implementation_name": "cpython",
    "python_version": "3.15",
    "sys_platform": "linux",
    "platform_machine": "x86_64",
    "platform_version": "#1 SMP PREEMPT_DYNAMIC",
}
ALPINE = {"platform_version": "#1-Alpine SMP PREEMPT_DYNAMIC"}
PYTHONS = ["3.15"]
PLATFORMS = {  # how the name of a wheel for each ends
    **{("linux", name): f"manylinux*_{name}" for name in ("x86_64", "aarch64", "ppc64le", "s390x", "i686", "armv7l")},
    ("darwin", "arm64"): "macosx_*_[au][rn][mi]*",  # arm64 or universal2
    ("darwin", "x86_64"): "macosx_*_x86_64",
    ("win32", "AMD64"): "win_amd64",
    ("win32", "ARM64"): "win_arm64",
}


def asked_for(**environment):
    requirements = map(Requirement, FAST)
    return [each.name for each in requirements if each.marker is None or each.marker.evaluate(USUAL | environment)]


def test_a_usual_machine_gets_all_packages():
    assert len(asked_for()) == len(FAST)


@pytest.mark.parametrize(
    "environment",
    [
        {"python_version": "3.16"},
        {"implementation_name": "pypy"},
        {"sys_platform": "freebsd14"},
        {"platform_machine": "loongarch64"},
    ],
    ids=str,
)
def test_a_python_or_platform_without_wheels_gets_none(environment):
    assert asked_for(**environment) == []


def test_alpine_gets_all_but_the_package_without_wheels_for_musl():
    assert set(asked_for()) - set(asked_for(**ALPINE)) == {"ahocorasick_rs"}


@pytest.mark.installers
@pytest.mark.long
def test_the_newest_version_of_each_package_has_all_its_wheels(tmp_path):
    """pip prefers a newer version without a wheel to an older one with it."""
    ask = [sys.executable, "-m", "pip", "config", "get", "global.index-url"]  # uv reads none of pip's settings
    registry = subprocess.run(ask, check=False, capture_output=True, text=True).stdout.strip()
    command = [sys.executable, "-m", "uv", "pip", "compile", "-", "--quiet", "--no-deps", "--universal"]
    command += ["--python-version", PYTHONS[0], "-o", tmp_path / "pylock.toml"]
    command += ["--default-index", registry] if registry else []
    subprocess.run(command, input="\n".join(each.partition(";")[0] for each in FAST), check=True, text=True)
    packages = tomllib.loads((tmp_path / "pylock.toml").read_text())["packages"]
    wheels = [wheel["url"] for package in packages for wheel in package["wheels"]]
    needed = [
        f"*/{name.replace('-', '_')}-*-cp{python.replace('.', '')}-*{ending}*.whl"
        for python, ((system, machine), ending) in product(PYTHONS, PLATFORMS.items())
        for name in asked_for(python_version=python, sys_platform=system, platform_machine=machine)
    ]
    needed += [
        f"*/{name.replace('-', '_')}-*-cp{python.replace('.', '')}-*musllinux*_{machine}*.whl"
        for python, machine in product(PYTHONS, ("x86_64", "aarch64"))
        for name in asked_for(python_version=python, platform_machine=machine, **ALPINE)
    ]
    assert [pattern for pattern in needed if not fnmatch.filter(wheels, pattern)] == []
