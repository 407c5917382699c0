"""What people see with a Python that is too old, lacks POSIX or threads, or finds their own modules first."""

import ast
import json
import os
import shutil
import subprocess
import sys
import threading

import pytest

from ha_report import demo
from ha_report.common.processes import has_threads
from parsers.logs.decompression import blocks_ahead
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

WITHOUT_POSIX = """
import importlib, json, os, shutil, signal, sys
import numpy  # it calls os.uname, but only on Linux
for name in "SIGHUP SIGALRM SIGVTALRM SIGKILL SIGPIPE setitimer".split():
    delattr(signal, name)
for name in "O_NOFOLLOW O_NONBLOCK pread fork uname geteuid getuid sched_getaffinity statvfs chown".split():
    vars(os).pop(name, None)
os.supports_dir_fd.clear()
importlib.reload(shutil)  # it chooses by that set how to remove folders
sys.modules.update(dict.fromkeys("fcntl grp pwd resource syslog termios".split()))
from ha_report.__main__ import main
for sys.argv[1:] in json.loads(sys.argv[1]):
    try:
        main()
    except SystemExit as end:
        assert end.code == 0, sys.argv
print("all done")
"""


def run(*command, **options):
    return subprocess.run(command, check=False, capture_output=True, text=True, **options)


@pytest.fixture
def old_python(tmp_path):
    """An environment whose only Python, python3, says that it is 3.6."""
    (tmp_path / "sitecustomize.py").write_text("import runpy, sys; sys.version_info = (3, 6, 8)")
    (tmp_path / "python3").write_text(f'#!/bin/sh\nPYTHONPATH={tmp_path} exec {sys.executable} "$@"\n')
    (tmp_path / "python3").chmod(0o755)
    (tmp_path / "make").symlink_to(shutil.which("make"))
    return {"PATH": str(tmp_path)}


def test_an_old_python_gets_one_line_with_the_way_out(old_python):
    ast.parse((ROOT / "ha_report/__init__.py").read_text(), feature_version=(3, 6))
    done = run("python3", "-m", "ha_report", cwd=ROOT, env=old_python)
    [line] = done.stderr.splitlines()
    assert done.returncode == 1
    assert "needs Python 3.15 or later, and this is 3.6" in line
    assert "portable tarball" in line


def test_make_reports_an_old_python_before_any_setup(old_python, tmp_path):
    done = run("make", "demo", f"VENV={tmp_path}/venv", cwd=ROOT, env=old_python)
    assert done.stderr.startswith("ha-report needs Python 3.15 or later")
    assert not (tmp_path / "venv").exists()


def test_make_picks_a_newer_python(old_python, tmp_path):
    (tmp_path / "python3.15").symlink_to(sys.executable)
    done = run("make", "--dry-run", "demo", f"VENV={tmp_path}/venv", cwd=ROOT, env=old_python)
    assert "python3.15 -m venv" in done.stdout


@pytest.mark.long
def test_the_commands_that_read_files_need_no_posix(tmp_path):
    sample = str(demo.path("nic"))
    commands = [
        ["--version"],
        ["redact", sample, "clean.tar.gz"],
        ["analyze", "clean.tar.gz"],
        ["show", sample],
        ["why", sample, "r_ip"],
        ["audit", sample],
        ["diff", sample, "clean.tar.gz"],
        ["rules", "certificate"],
    ]
    done = run(sys.executable, "-c", WITHOUT_POSIX, json.dumps(commands), cwd=tmp_path)
    assert done.stdout.endswith("all done\n"), done.stderr


def test_large_logs_are_read_without_threads(monkeypatch, request, tmp_path):
    def refuse(_thread):
        raise RuntimeError("can't start new thread")

    monkeypatch.setattr(threading.Thread, "start", refuse)
    has_threads.cache_clear()
    request.addfinalizer(has_threads.cache_clear)
    log, buffer = tmp_path / "log", bytearray(6)
    log.write_bytes(b"a\nb\nc\n")
    with log.open("rb") as file, blocks_ahead(file.readinto) as readinto:
        readinto(memoryview(buffer))
    assert buffer == b"a\nb\nc\n"


@pytest.mark.parametrize("name", ["reports.py", "parsers.py", "collectors/__init__.py"])
def test_load_names_the_file_that_hides_a_package(tmp_path, name):
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).touch()
    environment = os.environ | {"PYTHONPATH": str(ROOT)}
    done = run(sys.executable, "-c", "from ha_report import load", cwd=tmp_path, env=environment)
    assert f"ImportError: {tmp_path / name} hides" in done.stderr
