"""Builds the page for browsers: one HTML file with Pyodide, ha-report, and a frame for its reports."""

import base64
import gzip
import hashlib
import json
import shutil
from pathlib import Path

import jinja2
from markupsafe import Markup

from installers.programs import install_locked, remove, require, run
from reports.html.environment import TEMPLATES, Asset, load_asset
from reports.text.language import LANGUAGES, language_of

HERE = Path(__file__).parent
PYTHON = "3.15"  # Pyodide's
LIMIT_GB = 1  # of the input, and of what an archive unpacks to: all files are held in memory
SCRIPTS = ("words.js", "runner.js", "input.js", "frame.js", "paper.js", "page.js")
SAMPLE = "outage"
# MarkupSafe and PyYAML work without their compiled parts; pandas does not.
NATIVE_CODE = ("numpy*", "pandas*", "**/*.so", "**/*.c")


def build_page(wheel: Path, version: str, scratch: Path, dist: Path) -> Path:
    """Build the page into `dist`."""
    require("npm", "Install Node.js 26 or later, with npm.")
    scratch.mkdir()
    for name in ("package.json", "package-lock.json", "precompile.mjs", "precompile.py"):
        shutil.copy(HERE / name, scratch)
    run("npm", "ci", "--prefix", scratch, "--ignore-scripts", "--no-audit", "--no-fund")
    install_locked(str(wheel), PYTHON, scratch / "site")
    remove(scratch / "site", *NATIVE_CODE)
    shutil.copy(HERE / "web_commands.py", scratch / "site")
    run("node", scratch / "precompile.mjs", scratch)
    product = dist / "ha-report.html"
    product.write_text(render(scratch, version), encoding="utf-8")
    return product


def render(scratch: Path, version: str) -> str:
    """Return the page, from the parts in `scratch`."""
    jinja = jinja2.Environment(
        loader=jinja2.FileSystemLoader(HERE), autoescape=True, undefined=jinja2.StrictUndefined, trim_blocks=True
    )
    words = jinja.get_template("words.j2")
    translations = {code: json.loads(words.render(_=language_of(code).gettext)) for code in LANGUAGES}
    pyodide = scratch / "node_modules/pyodide"
    parts = [pyodide / name for name in ("pyodide.mjs", "pyodide.asm.mjs", "pyodide.asm.wasm", "pyodide-lock.json")]
    parts += [scratch / name for name in ("python_stdlib.zip", "site.bin", "site.json")]
    return jinja.get_template("page.html.j2").render(
        version=version,
        pyodide_version=json.loads((pyodide / "package.json").read_text(encoding="utf-8"))["version"],
        settings={"limitGB": LIMIT_GB, "sample": SAMPLE, "words": translations},
        styles=[load_asset("page.css"), _asset(HERE / "drop.css")],
        scripts=[load_asset("menus.js"), *(_asset(HERE / "scripts" / name) for name in SCRIPTS)],
        # A frame inherits the policy of its page, which therefore has to allow what reports contain.
        report_styles=[load_asset(path.name) for path in sorted(TEMPLATES.glob("styles/*.css"))],
        report_scripts=[load_asset(path.name) for path in sorted(TEMPLATES.glob("scripts/*.js"))],
        worker=base64.b64encode((HERE / "worker.mjs").read_bytes()).decode(),
        parts={path.name: base64.b64encode(gzip.compress(path.read_bytes(), 6, mtime=0)).decode() for path in parts},
        licences=_licences(scratch / "site"),
    )


def _asset(path: Path) -> Asset:
    text = path.read_text(encoding="utf-8")
    digest = base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()
    return Asset(Markup(text), f"'sha256-{digest}'")  # noqa: S704 - a file of this folder


def _licences(site: Path) -> dict[str, str]:
    """Return the licence of each package, by its name and version."""
    licences = {}
    for package in sorted(site.glob("*.dist-info")):
        files = sorted(package.rglob("LICENSE*"))
        licences[package.stem] = "\n".join(file.read_text(encoding="utf-8") for file in files)
    return licences
