"""A release has all packages of its version, their checksums, and its entry of the changelog."""

import shutil
import subprocess
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from installers import system_package
from installers.programs import require_locked
from tests.support.paths import ROOT

PACKAGES = (
    "ha_report-1.2.0-py3-none-any.whl",
    "ha-report-1.2.0-linux-x86_64.tar.xz",
    "ha-report.html",
    "ha-report_1.2.0_amd64.deb",
    "ha-report-1.2.0-1.x86_64.rpm",
)
CHANGELOG = (
    "# Changes\n## Unreleased\nLater.\n## 1.2.0 (2027-01-05)\nFaster.\n### Fixed\nA crash.\n## 1.1.0\nEarlier.\n"
)


@pytest.fixture
def dist(tmp_path):
    (tmp_path / "CHANGELOG.md").write_text(CHANGELOG)
    (tmp_path / "dist").mkdir()
    for name in PACKAGES:
        (tmp_path / "dist" / name).write_text(name)
    return tmp_path / "dist"


def prepare(dist, version):
    command = [ROOT / "tools/prepare-release", version]
    return subprocess.run(command, cwd=dist.parent, check=False, capture_output=True, text=True)


def test_a_release_gets_its_own_notes_and_a_checksum_for_each_package(dist):
    done = prepare(dist, "1.2.0")
    assert (done.returncode, done.stdout) == (0, "Faster.\n### Fixed\nA crash.\n")
    checked = subprocess.check_output(["sha256sum", "--check", "SHA256SUMS"], cwd=dist, text=True)
    assert tuple(line.partition(":")[0] for line in checked.splitlines()) == PACKAGES


@pytest.mark.parametrize("name", PACKAGES)
def test_a_missing_package_stops_the_release(dist, name):
    (dist / name).unlink()
    assert prepare(dist, "1.2.0").returncode == 1


@pytest.mark.parametrize(("version", "complaint"), [("1.1.0", "ha_report-1.1.0"), ("1.3.0", "no entry for 1.3.0")])
def test_a_tag_of_another_version_stops_the_release(dist, version, complaint):
    done = prepare(dist, version)
    assert done.returncode == 1
    assert complaint in done.stderr


@pytest.mark.installers
@pytest.mark.skipif(not shutil.which("rpmbuild"), reason="rpmbuild builds the package for RPM")
def test_the_rpm_reaches_a_checkout_on_another_file_system_as_in_a_container(tmp_path):
    (tmp_path / "site").mkdir()
    files = system_package.tree(tmp_path / "site", tmp_path / "tree")
    with TemporaryDirectory(dir="/dev/shm") as dist:
        assert system_package.build_rpm(files, "1.2.0", Path(dist)).is_file()


@pytest.mark.skipif(not (shutil.which("dpkg") and shutil.which("rpm")), reason="dpkg and rpm compare the versions")
def test_dpkg_and_rpm_sort_versions_as_python_does():
    ascending = "1.2.0.dev1 1.2.0a1 1.2.0rc1 1.2.0rc1.post3+ga1b2 1.2.0rc2 1.2.0 1.2.0.post1+gb2 1.2.1rc1".split()
    for older, newer in pairwise(map(system_package.sortable, ascending)):
        subprocess.run(["dpkg", "--compare-versions", older, "lt", newer], check=True)
        assert system_package.output("rpm", "--eval", f'%{{lua:print(rpm.vercmp("{older}", "{newer}"))}}') == "-1"


@pytest.mark.installers
@pytest.mark.skipif(not shutil.which("rpmbuild"), reason="rpmbuild builds the package for RPM")
def test_a_candidate_has_a_tilde_in_its_packages_but_not_in_their_names(tmp_path):
    (tmp_path / "site").mkdir()
    files = system_package.tree(tmp_path / "site", tmp_path / "tree")
    deb, rpm = (build(files, "1.2.0rc1", tmp_path) for build in (system_package.build_deb, system_package.build_rpm))
    assert system_package.output("dpkg-deb", "--field", deb, "Version") == "1.2.0~rc1"
    assert system_package.output("rpm", "--query", "--queryformat", "%{VERSION}", "--package", rpm) == "1.2.0~rc1"
    assert deb.name.startswith("ha-report_1.2.0rc1_")
    assert rpm.name.startswith("ha-report-1.2.0rc1-")


def test_a_wheel_that_the_lock_does_not_know_stops_the_build(dist):
    with pytest.raises(SystemExit, match="does not have the SHA-256"):
        require_locked(dist / PACKAGES[0])
