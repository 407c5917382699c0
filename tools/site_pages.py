"""MkDocs hooks that let the site use the same files as GitHub: they add the pages outside docs/, and adapt the links."""
# ruff: noqa: INP001 - MkDocs loads it by its path

import posixpath
import re
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

ROOT = Path(__file__).resolve().parents[1]
SITE_PATHS = {
    "README.md": "index.md",
    "README.ja.md": "ja.md",
    "CHANGELOG.md": "changelog.md",
    "CONTRIBUTING.md": "contributing.md",
    "LICENSE": "license.txt",
    "SECURITY.md": "security.md",
    "benchmarks/aged/README.md": "dev/aged.md",
    "benchmarks/census/README.md": "dev/census.md",
    "tests/README.md": "dev/tests.md",
    "tests/cures/README.md": "dev/cures.md",
    "tests/lab/README.md": "dev/labs.md",
    "tests/lab/scenarios/README.md": "dev/scenarios.md",
}
SOURCE_PATHS = {site_path: source for source, site_path in SITE_PATHS.items()}
LINKED_PATH = re.compile(r"(?<=\]\()[\w./-]+(?=[)#])")
TABLE = re.compile(r"<table>.*?</table>", re.DOTALL)


def on_files(files: Files, config: MkDocsConfig) -> Files:
    """Add the files outside docs/."""
    for source, site_path in SITE_PATHS.items():
        files.append(File.generated(config, site_path, abs_src_path=str(ROOT / source)))
    return files


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    """Point each link at its target's place in the site.  MkDocs reports a target that the site lacks."""
    site_path = page.file.src_uri
    source_folder = posixpath.dirname(SOURCE_PATHS.get(site_path, f"docs/{site_path}"))

    def in_site(link: re.Match[str]) -> str:
        target = posixpath.normpath(posixpath.join(source_folder, link[0]))
        site_target = SITE_PATHS.get(target) or posixpath.relpath(target, "docs")
        return posixpath.relpath(site_target, posixpath.dirname(site_path) or ".")

    return LINKED_PATH.sub(in_site, markdown)


def on_page_content(html: str, **_: object) -> str:
    """Unescape the pipes in a table's code, as GitHub does."""
    return TABLE.sub(lambda table: table[0].replace("\\|", "|"), html)
