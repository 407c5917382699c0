"""Wheel and sdist are the same bytes whoever builds them, and the locked versions are proved by hashes."""

import hashlib
import re
import tarfile
import tomllib

import pytest

from tests.installers.distributions import KINDS, built
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


LOCK = ROOT / "requirements-dev.txt"


def digest(path):
    return path.name, hashlib.sha256(path.read_bytes()).hexdigest()


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.installers
@pytest.mark.long
def test_two_builds_give_the_same_bytes(sources, first_builds, tmp_path, kind):
    assert digest(first_builds[kind]) == digest(built(sources, tmp_path, kind, 0o077))


@pytest.mark.installers
@pytest.mark.long
def test_the_source_distribution_has_the_security_policy(first_builds):
    with tarfile.open(first_builds["sdist"]) as tar:
        names = {name.partition("/")[2] for name in tar.getnames()}
    assert {"SECURITY.md", "requirements-dev.txt", "LICENSE", "Makefile", "pyproject.toml"} <= names
    assert "tests/installers/test_reproducible_builds.py" in names


def locked():
    """Return the locked packages: name -> hashes."""
    found = {}
    for entry in LOCK.read_text().replace("\\\n", " ").splitlines():
        if entry and not entry.startswith("#"):
            found.setdefault(re.split(r"[=\[ ;]", entry)[0].lower().replace("_", "-").replace(".", "-"), []).append(
                re.findall(r"--hash=sha256:[0-9a-f]{64}", entry)
            )
    return found


def test_every_locked_package_has_its_version_and_hashes():
    for name, entries in locked().items():
        assert all(entries), name
    assert "://" not in LOCK.read_text()


def test_everything_that_is_needed_is_locked():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    needed = [
        *project["dependencies"],
        *(requirement for extra in project["optional-dependencies"].values() for requirement in extra),
    ]
    names = {
        re.split(r"[<>=\[ ;]", requirement)[0].lower().replace("_", "-").replace(".", "-") for requirement in needed
    }
    assert names - {"ha-report"} <= locked().keys(), "write it anew: make lock"
