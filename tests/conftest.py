"""The environment, fixtures and options that all tests share."""

import fcntl
import gc
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import hypothesis
import pytest

from ha_report.__main__ import GC_THRESHOLD
from tests.support.paths import ROOT, SHARED, programs_missing
lazy from tests.support.all_cases import LatestCase
lazy from tests.support.shared_archives import archives_of

pytest_plugins = [
    "tests.plugins.parts",
    "tests.plugins.journal",
    "tests.plugins.reading",
    "tests.plugins.scheduling",
    "tests.plugins.suites",
    "tests.sentences.plugin",
]
collect_ignore = ["data"]  # thousands of folders without a test

os.environ["COLUMNS"] = ""  # readline sets it for the workers, and the program obeys it in a pipe, too
del os.environ["COLUMNS"]

# The tests start the program hundreds of times: it is compiled once, as an installed one is.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False

gc.set_threshold(GC_THRESHOLD)  # as the program does: it makes many rows and few cycles

# Logs without a zone are read in that of the machine, and developers live everywhere.
os.environ["TZ"] = "UTC"
time.tzset()

# The developer's own symptoms and settings would change the results.
os.environ["HA_REPORT_NO_SITE_KNOWLEDGE"] = "1"
for setting in ("HA_REPORT_ACCEPT", "HA_REPORT_JOBS", "HA_REPORT_LANG"):
    os.environ.pop(setting, None)

# The same examples in every run: a failure in CI is a failure here, too.
hypothesis.settings.register_profile("ha-report", derandomize=True, deadline=None)
hypothesis.settings.load_profile("ha-report")


@pytest.fixture(scope="session")
def corpus():
    """The cases of strangers' clusters, a folder each."""
    return SHARED / "corpus" / "dev"


@pytest.fixture(scope="session")
def field():
    """The outside folder of the field, for its samples; `all_cases.FIELD` has the cases."""
    return SHARED / "field"


@pytest.fixture(scope="session")
def lab_captures():
    """Captures of the lab's own incidents, a folder each."""
    return SHARED / "lab" / "captures"


@pytest.fixture(scope="session")
def lab_eras():
    """Captures of other eras of Pacemaker, a folder each with a folder for each incident."""
    return SHARED / "lab" / "captures-eras"


@pytest.fixture(scope="session")
def sources(tmp_path_factory):
    """A copy of the sources to build from: a build writes ha_report/_version.py, which other tests would read."""
    copy = tmp_path_factory.mktemp("sources") / "ha-report"
    if not (ROOT / ".git").exists():  # unpacked from an sdist
        return shutil.copytree(ROOT, copy, ignore=shutil.ignore_patterns(".*", "__pycache__", "build", "dist"))
    subprocess.run(["git", "clone", "--quiet", ROOT, copy], check=True)
    listed = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "-z"]
    names = subprocess.run(listed, cwd=ROOT, check=True, capture_output=True, text=True).stdout.split("\0")[:-1]
    for name in names:
        if (ROOT / name).exists():
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, copy / name)
        else:
            (copy / name).unlink(missing_ok=True)
    return copy


@pytest.fixture(scope="session")
def downloads(sources, tmp_path_factory, request):
    """A folder with what `make dist` builds; all processes of a run share one build."""
    if given := request.config.getoption("downloads"):
        return given.resolve()
    if reason := programs_missing("micromamba", "npm", "strip"):
        pytest.skip(f"the tarball and the page for browsers; see docs/reference/downloads.md ({reason})")
    shared = tmp_path_factory.getbasetemp()
    if hasattr(request.config, "workerinput"):
        shared = shared.parent
    folder = shared / "downloads"
    with (shared / "downloads.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / "SHA256SUMS").exists():
            build = [sys.executable, "-m", "installers.build", "wheel", "portable", "web", "--checksums"]
            subprocess.run([*build, "--into", folder], cwd=sources, check=True)
    return folder


@pytest.fixture(scope="session")
def scheduler_cases():
    """The test data of Pacemaker's scheduler: CIBs, and the scores and actions that it computes for them."""
    return SHARED / "scheduler" / "cases.tar.xz"


@pytest.fixture(scope="session", autouse=True)
def signals_are_heard():
    """Let signals reach what the tests start, also where nohup or a shell's `&` started them and had some ignored."""
    for number, usual in ((signal.SIGINT, signal.default_int_handler), (signal.SIGHUP, signal.SIG_DFL)):
        if signal.getsignal(number) == signal.SIG_IGN:
            signal.signal(number, usual)


@pytest.fixture
def unasked_server():
    """The address of a server on this machine that nothing may connect to."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield f"http://127.0.0.1:{server.getsockname()[1]}"
        server.setblocking(False)
        with pytest.raises(BlockingIOError):
            server.accept()


@pytest.fixture
def no_pcs(tmp_path_factory, monkeypatch):
    """For a collection on this machine: the real pcs takes a second for each call to say that no cluster runs."""
    program = tmp_path_factory.mktemp("bin") / "pcs"
    program.write_text("#!/bin/sh\nexit 127\n")
    program.chmod(0o755)
    monkeypatch.setenv("PATH", str(program.parent), prepend=os.pathsep)


@pytest.fixture
def ordinary_user(monkeypatch):
    """A folder to work in as a user who is not root; root may read and write everything."""
    nobody = 65_534
    with tempfile.TemporaryDirectory() as folder:
        monkeypatch.chdir(folder)
        if os.geteuid() != 0:
            yield Path(folder)
            return
        os.chown(folder, nobody, nobody)
        os.seteuid(nobody)
        yield Path(folder)
        os.seteuid(0)


@pytest.fixture(scope="session")
def latest_case():
    with LatestCase() as latest:
        yield latest


@pytest.fixture
def case(request, latest_case):
    """A diagnosed case, for a test that is parametrized with `each_case`."""
    return latest_case.named(request.param)


@pytest.fixture
def archives(case):
    """What `share` makes of a case, for a test that is parametrized with `shared_bundles`."""
    return archives_of(case)


def pytest_addoption(parser):
    parser.addoption(
        "--downloads", type=Path, help="test what `make dist` wrote to this directory, instead of building it"
    )
    parser.addoption("--invariant", action="append", help="let test_invariants.py check only this one; may be repeated")
