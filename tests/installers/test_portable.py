"""The tarball works for an ordinary user in a root that has glibc 2.28, a shell, and nothing else."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from installers.portable.tarball import build_folder
from tests.installers.morning_demo import MORNING_DEMO, check_morning

pytestmark = [pytest.mark.installers, pytest.mark.long]

FOLDER = "/any folder/ha-report"
SAMPLE = f"{FOLDER}/lib/ha-report/ha_report/demo/nic"
FAST = "ahocorasick_rs, hyperscan, indexed_bzip2, isal.igzip"


def run(*command, status=0, **options):
    done = subprocess.run(list(map(str, command)), check=False, capture_output=True, text=True, **options)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def root(downloads, tmp_path_factory):
    if os.geteuid():
        pytest.skip("chroot needs root")
    conda, root = tmp_path_factory.mktemp("glibc") / "conda", tmp_path_factory.mktemp("root")
    packages = ("sysroot_linux-64=2.28", "bash", "readline", "ncurses", "coreutils")
    run("micromamba", "create", "--yes", "--prefix", conda, "--no-deps", "--override-channels", "-c", "conda-forge", *packages)  # fmt: skip
    (conda / "x86_64-conda-linux-gnu/sysroot/lib64").rename(root / "lib64")
    for name in ("bin", "proc", "dev", "tmp", "any folder"):
        (root / name).mkdir()
    root.chmod(0o755)
    (root / "tmp").chmod(0o1777)
    for program, name in (("bash", "sh"), ("dirname", "dirname"), ("readlink", "readlink")):
        shutil.copy(conda / "bin" / program, root / "bin" / name)
    for library in ("libreadline.so.8", "libtinfo.so.6", "libtinfow.so.6"):
        shutil.copy(conda / "lib" / library, root / "lib64")
    run("tar", "-xf", *downloads.glob("*.tar.xz"), "-C", root / "any folder")
    (root / "bin/ha-report").symlink_to(f"{FOLDER}/ha-report")
    return root


def run_in(root, *command, status=0):
    enter = ["unshare", "--mount-proc", f"--root={root}", "--wd=/tmp", "--setuid=65534", "--setgid=65534"]
    return run(*enter, *command, status=status, env={"PATH": "/usr/bin:/bin", "HOME": "/nowhere"})


def test_the_checksums_cover_the_wheel_and_both_downloads(downloads):
    checked = run("sha256sum", "--check", "SHA256SUMS", cwd=downloads).splitlines()
    assert sorted(line.rpartition(".")[2] for line in checked) == ["html: OK", "whl: OK", "xz: OK"]


def test_it_has_at_most_45_mb(downloads):
    [tarball] = downloads.glob("*.tar.xz")
    assert tarball.stat().st_size <= 45_000_000


def test_the_report_is_that_of_the_checkout(root, archive_and_report):
    archive, expected = archive_and_report
    Path(shutil.copy2(archive, root / "tmp")).chmod(0o644)
    run_in(root, "ha-report", "analyze", archive.name, "--force", "--output=report")
    assert json.loads((root / "tmp/report/report.json").read_text()) == expected


def test_it_runs_the_morning_demo(root):
    run_in(root, "ha-report", *MORNING_DEMO, "morning")
    check_morning(root / "tmp/morning")


def test_pandas_and_the_fast_packages_load_with_glibc_2_28(root):
    code = f"import os, pandas, {FAST}; print(os.confstr('CS_GNU_LIBC_VERSION'), pandas.Series([1, 2]).sum())"
    assert run_in(root, f"{FOLDER}/bin/python", "-c", code) == "glibc 2.28 3\n"


def test_each_compiled_module_of_python_finds_its_libraries(root):
    modules = [path.name.partition(".")[0] for path in root.glob("any folder/*/lib/python*/lib-dynload/*.so")]
    assert {"_decimal", "_zstd"} <= set(modules)
    run_in(root, f"{FOLDER}/bin/python", "-c", f"import {', '.join(modules)}")


@pytest.mark.parametrize(
    ("command", "printed"),
    [
        (["audit", "--all", SAMPLE], "node02"),
        (["why", SAMPLE, "r_ip"], "node02"),
        (["show", "--lang=ja", "--timezone=Asia/Tokyo", SAMPLE], "ノード"),
        (["redact", "--anonymize", SAMPLE, "clean.tar.zst"], "Wrote clean.tar.zst"),
    ],
)
def test_other_commands_work(root, command, printed):
    assert printed in run_in(root, "ha-report", *command)


def test_fleet_says_what_to_install_instead(root):
    assert "install ha-report with pipx" in run_in(root, "ha-report", "fleet", "index", SAMPLE, "--into=i", status=1)


def test_each_part_has_its_licence(root):
    folder = root / FOLDER.lstrip("/")
    licensed = {part.name.split("-")[0] for part in (folder / "licenses").iterdir() if any(part.iterdir())}
    packages = {package.name.split("-")[0] for package in folder.glob("lib/ha-report/*.dist-info")}
    assert licensed >= {*packages, "ha_report", "pandas", "python", "libstdcxx", "libgcc", "liblzma", "libffi"}
    assert licensed >= {"libmpdec", "zstd"}


def test_ssh_gets_the_same_environment_as_from_an_installation(root, tmp_path):
    ssh, seen = tmp_path / "ssh", tmp_path / "seen"
    ssh.write_text(f"#!/bin/sh\nenv | sort >{seen}\nexit 255\n")
    ssh.chmod(0o755)

    def environment_of_ssh(*program):
        seen.unlink(missing_ok=True)
        environment = {"PATH": f"{tmp_path}:/usr/bin:/bin", "LANG": "C.UTF-8"}
        run(*program, "collect", "--from-node=a.invalid", "-f", "1H", status=1, cwd=tmp_path, env=environment)
        return seen.read_text()

    assert environment_of_ssh(f"{root}{FOLDER}/ha-report") == environment_of_ssh(sys.executable, "-m", "ha_report")


def test_the_settings_of_another_python_are_ignored(root, tmp_path):
    (tmp_path / "click.py").write_text("raise ImportError")
    environment = os.environ | {"PYTHONHOME": str(tmp_path), "PYTHONPATH": str(tmp_path)}
    assert "ha-report, version" in run(f"{root}{FOLDER}/ha-report", "--version", cwd=tmp_path, env=environment)


def test_without_micromamba_the_build_says_how_to_get_it(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(SystemExit, match=r"needs micromamba.*Installation"):
        build_folder(tmp_path / "a.whl", tmp_path)
