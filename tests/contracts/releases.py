"""Takes the releases from the history of this repository, and runs them with the packages of this environment."""

import json
import os
import subprocess
import sys
from functools import cache

import pytest

from tests.support.paths import ROOT

RELEASES = {
    "0.11.0": "f7ab537bdfc5f2da2e1bcdf91b493e83f52af0df",
    "0.10.0": "545354531ae431bee68d14ee7f995a35474da7ff",
    "0.9.0": "c9c3f06e7150108e51a6631883ec1d441d560aa1",
    "0.8.0": "5cc31bea7579430e2960fe517854f9eb9195e8b2",
    "0.7.0": "93c11803786b71aa4c80b50709cdce6590e91254",
    "0.6.0": "9e9783c3dd2c4fd7f795cb5a2403ca1d494e4e7a",
    "0.5.0": "481c963c2e7fe03443799acbf5c17bf7d1421b1d",
    "0.4.0": "b8b0195a92f8a870be065bb3cea69ad5c0c6b080",
    "0.3.0": "e390e8b4de01725faf69130496836afb35aa30fd",
    "0.2.0-75c469a1": "75c469a1db774ac00bac9f2fd3d95b670aa3fba6",
    "0.2.0-812ee10e": "812ee10e5023d91e2272543c8a5d4bee58647028",
    "0.2.0-ceafe9dc": "ceafe9dcc0838e10e421835f9bfc34f95e28a379",
    "0.1": "04017596a2aedb9b1d9afce45d35eefb729da7c5",
}
PACKAGES = ("ha_report", "collectors", "parsers", "reports")
# Bundles that all releases read.  The second is from `collect`.
SAMPLES = (ROOT / "ha_report/demo/nic", ROOT / "tests/data/field/live/node-reset/in/bundle.tar.xz")
MAIN = "import sys; from ha_report.__main__ import main; sys.argv[0] = 'ha-report'; sys.exit(main())"


def releases_missing(repository=ROOT):
    """Say which releases the history lacks, and what to do; None if it has all."""

    def is_there(commit):
        ask = ["git", "cat-file", "-e", f"{commit}^{{commit}}"]
        return subprocess.run(ask, cwd=repository, capture_output=True, check=False).returncode == 0

    if not (repository / ".git").exists():
        return "the releases are taken from the history, and this is no clone of the repository"
    if absent := [name for name, commit in RELEASES.items() if not is_there(commit)]:
        return f"this clone lacks the commits of {', '.join(absent)}; if it is shallow, run `git fetch --unshallow`"
    return None


def unpack(release, folder):
    if reason := releases_missing():
        pytest.fail(f"The contracts cannot be checked: {reason}.", pytrace=False)
    archive = subprocess.run(
        ["git", "archive", RELEASES[release], *PACKAGES], cwd=ROOT, capture_output=True, check=True
    )
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    return folder


class Program:
    """One version of ha-report, with a folder to work in.  It runs each call once, so that all releases share the answer."""

    def __init__(self, sources, folder):
        self.sources, self.folder = sources, folder
        self.python = cache(self._python)

    def _python(self, *arguments):
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("HA_REPORT", "PYTHON"))}
        own = {
            "PYTHONPATH": str(self.sources),
            "HA_REPORT_NO_SITE_KNOWLEDGE": "1",
            "COLUMNS": "200",
            "LC_ALL": "C.UTF-8",
        }
        done = subprocess.run(
            [sys.executable, *map(str, arguments)],
            cwd=self.folder,
            env=inherited | own,
            input="",
            capture_output=True,
            errors="replace",
            check=False,
        )
        assert self.sources != ROOT or "Traceback (most recent" not in done.stderr, done.stderr
        return done

    def run(self, *arguments):
        return self.python("-c", MAIN, *arguments)

    def json(self, *arguments):
        """Return what a command prints with `--format json`; None if this version lacks the command or the format."""
        text = self.run(*arguments, "--format", "json").stdout
        return json.loads(text) if text.startswith(("{", "[")) else None

    def analyze(self, source):
        """Return the exit status, the folder of the report, and its report.json."""
        folder = self.folder / "-".join(("report", *source.parts[-3:]))
        done = self.run("analyze", source, "-q", "-o", folder)
        assert (folder / "report.json").exists(), done.stderr
        return done.returncode, folder, json.loads((folder / "report.json").read_text())
