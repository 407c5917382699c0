"""The commands work on the oldest stated Python, with the lowest versions that pyproject.toml allows."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from ha_report.fleet.run_query import ready_queries
from tests.support.paths import ROOT

pytestmark = [pytest.mark.installers, pytest.mark.long]
OLDEST = re.search(r'requires-python = ">=([\d.]+)"', (ROOT / "pyproject.toml").read_text())[1]
UV = [sys.executable, "-m", "uv", "--quiet"]
ASK_EACH = """
import sys
from ha_report.commands.main import main
for name in sys.argv[1:]:
    assert not main(["fleet", "query", "index", name], standalone_mode=False)
"""


def run(*command, **options):
    return subprocess.run(list(map(str, command)), capture_output=True, text=True, check=False, **options)


def oldest_pythons(folder):
    """Yield what `uv venv` may take for the oldest Python, the cheapest first."""
    if shutil.which("pyenv") and (prefix := run("pyenv", "prefix", OLDEST).stdout.strip()):
        yield Path(prefix, "bin/python")
    yield OLDEST  # uv looks on PATH, and else downloads it
    if shutil.which("micromamba"):
        run("micromamba", "create", "--yes", "--prefix", folder, "--channel", "conda-forge", f"python={OLDEST}")
        yield folder / "bin/python"


@pytest.fixture(scope="module")
def lowest(sources, tmp_path_factory):
    """Return a function that runs a program of that environment, and gives its output."""
    folder = tmp_path_factory.mktemp("lowest")
    venv = folder / "venv"
    if all(run(*UV, "venv", "--python", python, venv).returncode for python in oldest_pythons(folder / "python")):
        pytest.skip(f"Python {OLDEST} is not installed, and uv could not download it")
    registry = run(sys.executable, "-m", "pip", "config", "get", "global.index-url").stdout.strip()  # uv reads none
    done = run(
        *UV, "pip", "install", "--python", venv, "--resolution", "lowest-direct",
        *(["--default-index", registry] if registry else []), ".[fast,fleet]", cwd=sources,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    shutil.copytree(ROOT / "ha_report/demo", folder / "bundles", ignore=shutil.ignore_patterns("_*", "README.md"))

    def program(name, *arguments, statuses=(0,)):
        done = run(venv / "bin" / name, *arguments, cwd=folder)
        assert done.returncode in statuses, done.stderr
        assert "Traceback" not in done.stderr
        return done.stdout

    return program


@pytest.mark.parametrize(
    ("command", "printed"),
    [
        ("demo sample", "1 failed operation"),
        ("show bundles/morning", "shop"),
        ("show bundles/timeout", "archive-books"),
        ("analyze bundles/heartbeat -o report --lang ja", "report"),
        ("show bundles/nic", "r_ip"),
        ("why bundles/nic r_ip", "node02"),
        ("diff bundles/nic bundles/heartbeat -o changes", "changes.html"),
        ("redact bundles/nic clean --anonymize", "clean"),
        ("rules", "start-failed"),
        ("rules filesystem-no-device", "lsblk"),
        ("watch --help", "list"),
    ],
)
def test_the_commands_work(lowest, command, printed):
    assert printed in lowest("ha-report", *command.split())


@pytest.mark.usefixtures("no_pcs")
def test_a_bundle_is_collected_and_its_archive_is_read(lowest):
    log = "bundles/nic/node02/pacemaker.log"
    where = lowest("python", "-c", f"import os; os.utime({log!r}); print(os.path.abspath({log!r}))").strip()
    lowest("ha-report", "collect", "-S", "-Q", "-f", "2000-01-01", "-t", "2100-01-01", "-E", where, "collected", statuses=(0, 3))  # fmt: skip
    assert "r_ip" in lowest("ha-report", "show", "collected.tar.xz", statuses=(0, 3))


def test_load_gives_tables(lowest):
    code = (
        "import sys, ha_report; print(*sys.version_info[:2], *ha_report.load('bundles/nic').failed_operations.resource)"
    )
    assert lowest("python", "-c", code).split()[:3] == [*OLDEST.split("."), "r_ip"]


def test_a_fleet_is_indexed_asked_and_reported_on(lowest):
    lowest("ha-report", "fleet", "index", "bundles", "--into", "index")
    lowest("python", "-c", ASK_EACH, *ready_queries().keys() - {"similar"})
    lowest("ha-report", "fleet", "query", "index", "similar", "nic")
    filters = ["--cluster", "*", "--agent", "IPaddr2", "--from", "2000-01-01"]
    assert json.loads(lowest("ha-report", "fleet", "query", "index", "by-agent", *filters, "--format", "json"))
    assert "fleet" in lowest("ha-report", "fleet", "report", "index", "-o", "fleet")
