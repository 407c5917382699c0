"""The manual builds as a site with search, and its guides stay short."""

import json
import subprocess
import sys

import pytest

from tests.support.paths import ROOT

FOR_DEVELOPERS = {"architecture.md", "development.md"}


def build(configuration, into):
    command = [sys.executable, "-m", "mkdocs", "build", "--config-file", configuration, "--site-dir", into]
    return subprocess.run(command, check=False, capture_output=True, text=True)


@pytest.mark.long
def test_the_site_has_the_readme_and_searches_guides_and_reference(tmp_path):
    done = build(ROOT / "mkdocs.yml", tmp_path)
    assert done.returncode == 0, done.stderr
    assert 'src="page.png"' in (tmp_path / "index.html").read_text()
    assert 'href="security.html#what-earlier-versions-left"' in (tmp_path / "install.html").read_text()
    assert 'href="reference/masking.html"' in (tmp_path / "security.html").read_text()
    sections = json.loads((tmp_path / "search/search_index.json").read_text())["docs"]
    found = {section["location"].partition("#")[0] for section in sections if "--try-fencing" in section["text"]}
    assert {"prepare.html", "reference/commands.html"} <= found


@pytest.mark.long
def test_a_link_to_a_missing_heading_fails_the_build(tmp_path):
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Start\n\n[More](#nowhere)\n")
    (tmp_path / "mkdocs.yml").write_text(f"INHERIT: {ROOT / 'mkdocs.yml'}\nhooks: []\nnav: [index.md]\n")
    done = build(tmp_path / "mkdocs.yml", tmp_path / "site")
    assert done.returncode == 1
    assert "#nowhere" in done.stderr


def test_the_guides_have_about_twelve_thousand_words():
    guides = [page for page in (ROOT / "docs").glob("*.md") if page.name not in FOR_DEVELOPERS]
    assert sum(len(page.read_text().split()) for page in guides) < 13_000, "move details to docs/reference/"
