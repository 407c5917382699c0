"""What is installed is what was built: four packages with their templates and samples, and a command that works."""

import os
import subprocess
import sys
import zipfile

import pytest

from tests.installers.morning_demo import MORNING_DEMO, check_morning
from tests.support.paths import ROOT

pytestmark = [pytest.mark.installers, pytest.mark.long]

PACKAGES = {"ha_report", "collectors", "parsers", "reports"}


@pytest.fixture(scope="module")
def installed(first_builds, tmp_path_factory):
    """A folder with the wheel's contents, far from the checkout."""
    folder = tmp_path_factory.mktemp("installed")
    with zipfile.ZipFile(first_builds["wheel"]) as archive:
        archive.extractall(folder)
    return folder


def files_below(folder):
    found = (
        path.relative_to(folder) for path in folder.rglob("*") if path.is_file() and "__pycache__" not in path.parts
    )
    return {str(path) for path in found}


def test_the_wheel_holds_the_four_packages_and_nothing_else(installed):
    [about] = installed.glob("ha_report-*.dist-info")
    assert {entry.name for entry in installed.iterdir()} == PACKAGES | {about.name}


@pytest.mark.parametrize("package", sorted(PACKAGES))
def test_every_file_of_a_package_is_in_the_wheel(installed, package):
    sources = {name for name in files_below(installed / package) if "templates/compiled/" not in name}
    assert sources - {"_version.py"} == files_below(ROOT / package) - {"_version.py"}


def test_templates_and_samples_are_among_them(installed):
    """The comparison above would hold between two empty folders, too."""
    assert any((installed / "reports/templates").glob("*.html*"))
    assert (installed / "ha_report/knowledge/data/agents/filesystem.toml").stat().st_size > 10_000
    assert (installed / "ha_report/demo/nic/node02/pacemaker.log").stat().st_size > 10_000
    assert (installed / "ha_report/demo/heartbeat/node01/ha-log").stat().st_size > 10_000


@pytest.mark.parametrize("language", ["en", "ja"])
def test_the_compiled_templates_give_the_page_of_their_sources(installed, language, tmp_path):
    changes = {"shipped": "jinja2.Environment._generate = None", "sources": "jinja2.__version__ = '0.0'"}
    for name, change in changes.items():
        program = f"import jinja2; {change}; from ha_report.__main__ import main; main()"
        command = [sys.executable, "-B", "-c", program, "demo", "--quiet", f"--lang={language}", tmp_path / name]
        subprocess.run(command, cwd=installed, check=True)
    assert (tmp_path / "shipped/index.html").read_bytes() == (tmp_path / "sources/index.html").read_bytes()


def test_every_template_is_compiled(installed):
    assert len(list(installed.rglob("templates/compiled/*.py"))) == len(list(installed.rglob("*.j2")))


def test_the_licence_and_the_command_come_along(installed):
    [about] = installed.glob("*.dist-info")
    assert "GNU GENERAL PUBLIC LICENSE" in (about / "licenses/LICENSE").read_text()
    assert "ha-report = ha_report.__main__:main" in (about / "entry_points.txt").read_text()


def test_the_installed_program_runs_the_morning_demo(installed, tmp_path):
    """Far from the checkout, nothing but what the wheel brought can be found."""
    command = [sys.executable, "-P", "-m", "ha_report", *MORNING_DEMO]
    environment = os.environ | {"PYTHONPATH": str(installed)}
    done = subprocess.run(command, cwd=tmp_path, env=environment, check=False, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    where = "import ha_report, parsers; print(ha_report.__file__, parsers.__file__)"
    imported = subprocess.run(
        [sys.executable, "-c", where], cwd=tmp_path, env=environment, check=True, capture_output=True, text=True
    )
    assert all(path.startswith(str(installed)) for path in imported.stdout.split())
    check_morning(tmp_path / "ha-report-demo")
