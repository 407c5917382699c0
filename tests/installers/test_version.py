"""Every build has a version that is newer than the release before it, wherever its sources come from."""

import re
import runpy
import shutil
import subprocess
import sys
import tomllib

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


SETTINGS = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["hatch"]
RELEASE = SETTINGS["version"]["fallback-version"]
IN_BETWEEN = re.escape(RELEASE) + r"\.post{}\+g[0-9a-f]{{7,}}"


def run(*command, cwd=None):
    return subprocess.run(list(map(str, command)), check=True, capture_output=True, text=True, cwd=cwd).stdout.strip()


def version_of(folder):
    return run(sys.executable, "-m", "hatchling", "version", cwd=folder)


@pytest.fixture
def repository(tmp_path):
    """A repository without tags: two commits, the release, and one more."""
    folder = tmp_path / "repository"
    (folder / "tools").mkdir(parents=True)
    git(folder, "init")
    commit(folder)
    commit(folder)
    shutil.copy(ROOT / "pyproject.toml", folder)
    shutil.copy(ROOT / "tools/describe-version", folder / "tools")
    git(folder, "add", ".")
    commit(folder)
    commit(folder)
    return folder


def git(folder, *arguments):
    run("git", "-c", "user.name=A", "-c", "user.email=a@example.org", *arguments, cwd=folder)


def commit(folder):
    git(folder, "commit", "--allow-empty", "--message", "Change")


def test_a_clone_without_tags_counts_from_the_release(repository):
    assert re.fullmatch(IN_BETWEEN.format(1), version_of(repository))
    git(repository, "checkout", "HEAD~")
    assert version_of(repository) == RELEASE


def test_the_tag_of_an_older_release_is_ignored(repository):
    git(repository, "tag", "v0.0.1", "HEAD~2")
    assert re.fullmatch(IN_BETWEEN.format(1), version_of(repository))


def test_an_edited_release_does_not_pass_for_the_release(repository):
    git(repository, "checkout", "HEAD~")
    with (repository / "pyproject.toml").open("a") as settings:
        settings.write("# edited\n")
    assert version_of(repository).startswith(f"{RELEASE}.post0+")


def test_a_shallow_clone_names_its_commit(repository, tmp_path):
    run("git", "clone", "--depth", "1", repository.as_uri(), tmp_path / "shallow")
    assert re.fullmatch(IN_BETWEEN.format(1), version_of(tmp_path / "shallow"))


def test_a_tag_is_a_release_and_commits_after_it_are_newer(repository):
    git(repository, "tag", "v7.1.0")
    assert version_of(repository) == "7.1.0"
    commit(repository)
    assert re.fullmatch(r"7\.1\.0\.post1\+g[0-9a-f]{7,}", version_of(repository))


def test_sources_without_git_have_the_version_of_the_release(tmp_path):
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    assert version_of(tmp_path) == RELEASE


def test_an_sdist_keeps_the_version_that_it_was_built_with(tmp_path):
    shutil.copy(ROOT / "pyproject.toml", tmp_path)
    (tmp_path / "PKG-INFO").write_text("Metadata-Version: 2.4\nName: ha-report\nVersion: 7.1.0.post3+gabcdef0\n")
    assert version_of(tmp_path) == "7.1.0.post3+gabcdef0"


def test_a_checkout_that_was_never_installed_says_the_release(tmp_path):
    shutil.copy(ROOT / "ha_report/__init__.py", tmp_path / "bare.py")
    source = (tmp_path / "bare.py").read_text().replace("ha_report._version", "ha_report._no_version")
    (tmp_path / "bare.py").write_text(source)
    assert runpy.run_path(str(tmp_path / "bare.py"))["__version__"] == RELEASE


def test_the_changelog_names_the_release():
    assert re.search(
        rf"^## {re.escape(RELEASE)} \(\d{{4}}-\d\d-\d\d\)$", (ROOT / "CHANGELOG.md").read_text(), re.MULTILINE
    )
