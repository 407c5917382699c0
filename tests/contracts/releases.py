"""What each release has stored, with what it read from it.  `python -m tests.contracts.releases VERSION` adds this checkout's."""

import json
import os
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

from tests.support.paths import ROOT

STORED = ROOT / "tests/data/releases"
RELEASES = sorted(path.name.removesuffix(".tar.xz") for path in STORED.glob("*.tar.xz"))
# Bundles that all releases read.  The second is from `collect`.
SAMPLES = {"demo": ROOT / "ha_report/demo/nic", "collected": ROOT / "tests/data/field/live/node-reset/in/bundle.tar.xz"}
COPIES = {"masked": (), "anonymous": ("--anonymize",)}  # of the demo, by the options of `redact`
QUESTIONS = ("top-causes", "by-agent", "by-cluster", "by-version", "after-update", "trend")
INDEX_OPTIONS = ("--processes", "1", "-q")


class Program:
    """ha-report, with a folder to work in."""

    def __init__(self, folder, sources=ROOT):
        self.folder, self.sources = folder, sources

    def run(self, *arguments):
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("HA_REPORT", "PYTHON"))}
        own = {"PYTHONPATH": str(self.sources), "HA_REPORT_NO_SITE_KNOWLEDGE": "1", "LC_ALL": "C.UTF-8"}
        done = subprocess.run(
            [sys.executable, "-m", "ha_report", *map(str, arguments)],
            cwd=self.folder,
            env=inherited | own,
            input="",
            capture_output=True,
            errors="replace",
            check=False,
        )
        assert "Traceback (most recent" not in done.stderr, done.stderr
        return done

    def json(self, *arguments):
        """Return what a command prints with `--format json`; None if it lacks the command or the format."""
        text = self.run(*arguments, "--format", "json").stdout
        return json.loads(text) if text.startswith(("{", "[")) else None

    def reading_of(self, source, report="report"):
        """Return the exit status of `analyze`, and the files, nodes, resources and failures that it read."""
        done = self.run("analyze", source, "-q", "-Z", "-o", report)
        assert (self.folder / report / "report.json").exists(), done.stderr
        contents = _contents_of(json.loads((self.folder / report / "report.json").read_text()))
        return {"status": done.returncode, "contents": contents}

    def rows_in(self, index):
        """Return the rows of a fleet's index, each after the name of its table."""
        tables = sorted(path.name for path in (self.folder / index).iterdir() if path.is_dir())
        selections = (f"SELECT '{name}' AS name, to_json(x)::VARCHAR AS row FROM {name} x" for name in tables)  # noqa: S608
        sql = " UNION ALL ".join(selections)
        return [(each["name"], json.loads(each["row"])) for each in self.json("fleet", "query", index, "--sql", sql)]


def _contents_of(report):
    # Some releases took files of settings for logs.
    logs = (each for each in report["inputs"] if not (each["path"].endswith(".env") and each["format"] == "headless"))
    return [
        *(f"file {each['path']}" for each in logs if each["format"] and not each["skipped"]),
        *(f"node {each['name']}" for each in report["nodes"]),
        *(f"resource {each['id']}" for each in report["resources"]),
        *("{resource} {operation} {node} {rc}".format_map(each) for each in report["failed_operations"]),
    ]


def store(release, sources=ROOT):
    """Store a report, redacted copies and a fleet's index of the demo, and in `read.json` what the release reads."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        program = Program(folder, sources)
        shutil.copytree(SAMPLES["demo"], folder / "nic")
        read = {"demo": program.reading_of("nic"), "collected": program.reading_of(SAMPLES["collected"], "other")}
        for copy, options in COPIES.items():
            program.run("redact", "-q", *options, "nic", f"{copy}.tar.xz")
            read[copy] = program.reading_of(f"{copy}.tar.xz", "other")
        made = program.run("fleet", "index", "nic", "--into", "index", *INDEX_OPTIONS)
        answers = {question: program.json("fleet", "query", "index", question) for question in QUESTIONS}
        read["index"] = {
            "status": made.returncode,
            "rows": program.rows_in("index"),
            "answer_rows": {question: len(rows) for question, rows in answers.items() if rows is not None},
        }
        (folder / "read.json").write_text(json.dumps(read, indent=1))
        with tarfile.open(STORED / f"{release}.tar.xz", "w:xz") as archive:
            for member in ("read.json", "report", "index", *(f"{copy}.tar.xz" for copy in COPIES)):
                archive.add(folder / member, member)


if __name__ == "__main__":
    store(sys.argv[1])
