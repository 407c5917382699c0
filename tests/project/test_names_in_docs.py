"""Every function, class, constant, file and folder that the documentation names exists."""

import re
from functools import cache

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

FOLDERS = ("ha_report", "collectors", "parsers", "reports", "tests", "tools", "benchmarks", "installers")
SOURCE_SUFFIXES = {"", ".py", ".sh", ".js", ".j2", ".sql", ".toml"}
GENERATED = {"checks.md", "commands.md"}
ON_THE_CODE = ("docs/architecture.md", "docs/dev/code.md", "docs/dev/files.md")
PAGES = [
    *(
        ROOT / name
        for name in ("README.md", "CONTRIBUTING.md", "SECURITY.md", "tests/README.md", "tests/lab/README.md")
    ),
    *(page for page in sorted((ROOT / "docs").rglob("*.md")) if page.name not in GENERATED),
]
# snake_case, CONSTANT_NAME or CamelCase; a single lower-case word is as likely to be a value or a command.
IDENTIFIER = re.compile(r"`@?(\w*[A-Za-z]_\w+|[A-Z][a-z]+(?:[A-Z][a-z]+)+)(?:\(\))?`")
NAME_IN_MODULE = re.compile(r"`(\w+)`\s+(?:of|in)\s+`([\w/]+\.py)`")
# A setting of shiv, and metrics whose names are assembled from parts.
NOT_IN_SOURCES = {"SHIV_ROOT", "outage_since_timestamp_seconds", "node_down_since_timestamp_seconds"}


@cache
def project_paths():
    return [path for folder in FOLDERS for path in [ROOT / folder, *(ROOT / folder).rglob("*")]]


@cache
def words_in_sources():
    words = set()
    for path in project_paths():
        if path.suffix in SOURCE_SUFFIXES and path.is_file() and ROOT / "tests/data" not in path.parents:
            words.update(re.findall(r"\w+", f"{path.stem} {path.read_text(errors='replace')}"))
    return words


def paths_named(name):
    ending = "/" + name.rstrip("/")
    return [path for path in project_paths() if str(path).endswith(ending)]


def defines(module, name):
    definition = rf"^ *(?:(?:def|class) {name}\b|{name}(?::| =))"
    return any(re.search(definition, path.read_text(), re.MULTILINE) for path in paths_named(module))


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))
def test_identifiers_and_modules_exist(page):
    text = page.read_text()
    assert set(IDENTIFIER.findall(text)) - words_in_sources() - NOT_IN_SOURCES == set()
    assert [(name, module) for name, module in NAME_IN_MODULE.findall(text) if not defines(module, name)] == []


@pytest.mark.parametrize("page", ON_THE_CODE)
def test_modules_and_folders_exist(page):
    names = set(re.findall(r"`([\w/]+(?:/|\.py|\.js|\.toml))`", (ROOT / page).read_text())) - {"docs/"}
    assert names
    assert [name for name in names if not paths_named(name)] == []


def test_the_architecture_names_every_package():
    text = (ROOT / "docs/architecture.md").read_text()
    parents = ("ha_report", "ha_report/diagnosis", "ha_report/cluster", "collectors", "parsers", "reports")
    packages = [marker.parent for parent in parents for marker in (ROOT / parent).glob("*/__init__.py")]
    assert [package for package in packages if f"{package.name}/" not in text] == []
