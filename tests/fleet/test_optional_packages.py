"""The hint for missing packages is a command that works, and that asks no registry for a program called ha-report."""

import shlex
import subprocess
import sys
import tomllib

import pytest

from ha_report.fleet import optional_packages
from ha_report.fleet.optional_packages import (
    PACKAGES,
    MissingExtra,
    import_optional,
    missing_package_error,
    require_packages,
)
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


ASK = "import sys; sys.prefix = {!r}; from ha_report.fleet.optional_packages import missing_package_error; print(missing_package_error('duckdb').message)"


def hint(prefix):
    done = subprocess.run(
        [sys.executable, "-c", ASK.format(str(prefix))], check=True, capture_output=True, text=True, cwd=ROOT
    )
    return shlex.split(done.stdout.splitlines()[1])


def test_the_packages_are_those_of_the_extra():
    extras = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["optional-dependencies"]
    assert sorted(PACKAGES) == sorted(extras["fleet"])


@pytest.mark.parametrize(
    ("marker", "command"),
    [
        ("pipx_metadata.json", ["pipx", "inject", "ha-report-2"]),
        ("uv-receipt.toml", ["uv", "pip", "install", "--python", sys.executable]),
    ],
)
def test_each_way_to_install_has_its_own_command(marker, command, tmp_path):
    environment = tmp_path / "ha-report-2"
    environment.mkdir()
    (environment / marker).touch()
    assert hint(environment) == [*command, *PACKAGES]


def test_the_command_for_a_plain_environment_uses_what_is_there(tmp_path):
    words = hint(tmp_path)
    assert words[-len(PACKAGES) :] == list(PACKAGES)
    assert "install" in words
    assert sys.executable in words


@pytest.mark.parametrize(
    ("folder", "has_pip", "words"),
    [
        ("environment/lib/site-packages", True, " -m pip install "),
        ("environment/lib/site-packages", False, "\nuv pip install "),
        ("environment/lib/ha-report", True, "cannot take what fleets need"),
        ("elsewhere/dist-packages", True, "cannot take what fleets need"),
    ],
)
def test_the_hint_fits_the_place_where_the_program_is_installed(tmp_path, monkeypatch, folder, has_pip, words):
    monkeypatch.setattr(sys, "prefix", str(tmp_path / "environment"))
    monkeypatch.setattr(optional_packages, "__file__", str(tmp_path / folder / "ha_report/fleet/optional_packages.py"))
    monkeypatch.setitem(sys.modules, "pip", pytest if has_pip else None)
    assert words in missing_package_error("duckdb").message


def test_the_first_package_that_is_not_installed_is_named():
    with pytest.raises(MissingExtra, match=r"^no_such_package is not installed"):
        require_packages("json", "no_such_package", "no_other_package")
    with pytest.raises(MissingExtra, match=r"^no_such_package is not installed"):
        import_optional("no_such_package.core")


def test_a_package_that_is_broken_is_not_called_missing(tmp_path, monkeypatch):
    (tmp_path / "broken_package.py").write_text("import no_such_package\n")
    monkeypatch.syspath_prepend(tmp_path)
    with pytest.raises(ModuleNotFoundError, match="no_such_package"):
        import_optional("broken_package")
