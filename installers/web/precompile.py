"""Runs in Pyodide during the build: compiles modules and templates, which would take a browser longer than a report.

Reads /build/site, and writes to /build:

    site.bin, site.json   the files of /site in a row, and the path and size of each
    python_stdlib.zip     the standard library, with bytecode for the modules that reports load
"""

import compileall
import json
import py_compile
import shutil
import sys
from pathlib import Path
from zipfile import ZipFile, ZipInfo

# These are in SITE, which does not exist yet.
lazy import web_commands

lazy from ha_report import demo

BUILD, SITE = Path("/build"), Path("/site")
UNCHECKED = py_compile.PycInvalidationMode.UNCHECKED_HASH  # the files get new times in the browser


def run_samples() -> None:
    """Run each command of the page, so that its modules are loaded and its templates are cached."""
    sample = str(demo.path("nic"))
    for command in (
        ["redact", sample, "copy.tar.gz"],
        ["analyze", "copy.tar.gz", "--output=report", "--timezone=Asia/Tokyo"],
        ["audit", sample, "--output=audit.html"],
    ):
        status, messages = web_commands.run(command, lambda _stage, _percent: None)
        assert status == 0, messages


def write_site() -> None:
    """Write site.bin and site.json."""
    files = sorted(path for path in SITE.rglob("*") if path.is_file())
    (BUILD / "site.bin").write_bytes(b"".join(file.read_bytes() for file in files))
    (BUILD / "site.json").write_text(json.dumps([(str(file), file.stat().st_size) for file in files]))


def write_standard_library() -> None:
    """Write python_stdlib.zip without compression, since the browser unpacks the page's parts faster than Python."""
    [library] = Path("/lib").glob("python*.zip")
    loaded = {getattr(module, "__file__", None) for module in list(sys.modules.values())}
    with ZipFile(library) as source, ZipFile(BUILD / "python_stdlib.zip", "w") as archive:
        for name in source.namelist():
            archive.writestr(ZipInfo(name), source.read(name))
            if str(library / name) in loaded:
                py_compile.compile(
                    source.extract(name), "module.pyc", str(library / name), doraise=True, invalidation_mode=UNCHECKED
                )
                archive.writestr(ZipInfo(f"{name}c"), Path("module.pyc").read_bytes())


shutil.copytree(BUILD / "site", SITE)
assert compileall.compile_dir(SITE, quiet=1, invalidation_mode=UNCHECKED)
sys.path.insert(0, str(SITE))
sys.dont_write_bytecode = False  # for the cache of templates
run_samples()
write_site()
write_standard_library()
