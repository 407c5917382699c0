"""The program of `watch on --then`: only root may control it, and it gets the verdict."""

import json
import os
import shutil
import tempfile
from pathlib import Path

import pytest
from click.testing import CliRunner

from collectors.watch import installation, site_program
from ha_report import demo
from ha_report.commands import watch

pytestmark = [pytest.mark.skipif(os.geteuid() != 0, reason="it needs root"), pytest.mark.bulk]


@pytest.fixture
def program():
    """A program that only root can change, which saves its input beside itself."""
    with tempfile.TemporaryDirectory(dir="/run") as folder:
        path = Path(folder, "bin/page")
        path.parent.mkdir(0o755)
        path.write_text('#!/bin/sh\ncat >"$0.json"\necho "$HA_REPORT_BUNDLE" >"$0.bundle"\n')
        path.chmod(0o755)
        yield path


@pytest.mark.parametrize("level", [0, 1, 2], ids=["file", "folder", "folder above"])
@pytest.mark.parametrize("spoil", [lambda path: os.chown(path, 1, 0), lambda path: path.chmod(0o775)])
def test_a_program_that_others_can_replace_is_not_run(program, level, spoil):
    weak = [program, *program.parents][level]
    spoil(weak)
    assert site_program.run(program, "{}", program).startswith(f"{program} was not run: {weak} ")
    assert not program.with_suffix(".json").exists()


def test_each_link_on_the_way_counts(program):
    shared = program.parent.with_name("shared")
    shared.mkdir(0o755)
    (shared / "second").symlink_to(program)
    program.with_name("first").symlink_to("../shared/second")
    assert site_program.why_unsafe(program.with_name("first")) is None
    shared.chmod(0o777)
    assert site_program.why_unsafe(program.with_name("first")).endswith("shared can be changed by others than root")


@pytest.mark.parametrize(("body", "problem"), [("exit 5", "ended with status 5"), ("exec sleep 60", "was ended after")])
def test_a_program_that_fails_or_hangs_is_reported(program, monkeypatch, body, problem):
    monkeypatch.setattr(site_program, "LIMIT_S", 1 if "sleep" in body else 60)
    program.write_text(f"#!/bin/sh\n{body}\n")
    assert problem in site_program.run(program, "{}", program)


def test_without_a_failure_the_program_is_only_checked(program):
    assert CliRunner().invoke(watch.watch, ["gather", "--then", str(program)], input="").exit_code == 0
    assert not program.with_suffix(".json").exists()
    done = CliRunner().invoke(watch.watch, ["gather", "--then", f"{program}-missing"], input="")
    assert (done.exit_code, done.stderr) == (1, f"Error: {program}-missing is not an executable file\n")


def test_the_program_gets_the_verdict_on_the_new_bundle(program, tmp_path, monkeypatch):
    monkeypatch.setattr(installation, "HOME", tmp_path)
    (tmp_path / "gather").touch()
    monkeypatch.setattr(watch, "SETTLE_S", 0)
    monkeypatch.setattr(watch, "_collect_bundle", lambda dest, **_: shutil.copytree(demo.path("nic"), dest))
    monkeypatch.setattr(os, "nice", int)
    monkeypatch.setattr(watch.syslog, "syslog", lambda _level, _text: None)
    done = CliRunner().invoke(watch.watch, ["gather", "--then", str(program)], input="r_ip start on node02\n")
    assert (done.exit_code, done.output) == (0, "")
    assert json.loads(program.with_suffix(".json").read_text())["cause"]["resource"] == "r_ip"
    assert Path(program.with_suffix(".bundle").read_text().strip()).parent == tmp_path / "bundles"


@pytest.mark.parametrize("options", [[], ["--no-vendor-traces"]])
def test_an_automatic_collection_can_leave_out_the_traces(options, tmp_path, monkeypatch):
    passed = []
    monkeypatch.setattr(installation, "HOME", tmp_path)
    (tmp_path / "gather").touch()
    monkeypatch.setattr(watch, "SETTLE_S", 0)
    monkeypatch.setattr(watch.collect, "main", lambda arguments, _name, **_: passed.extend(arguments))
    monkeypatch.setattr(os, "nice", int)
    monkeypatch.setattr(watch.syslog, "syslog", lambda _level, _text: None)
    (tmp_path / "bundles").mkdir()
    assert CliRunner().invoke(watch.watch, ["gather", *options], input="db start on node02\n").exit_code == 0
    assert [word for word in passed if "vendor-traces" in word] == options
    assert "--no-ask-databases" in passed
