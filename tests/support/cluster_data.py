"""Reads captures and small cases the way a user does, without the labels that lie beside them."""

import shutil
import tempfile
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from benchmarks.field.cases import set_date
from collectors.archives.unpack import unpack
from ha_report.answer.chosen_evidence import with_evidence
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import NothingToRead
from ha_report.reading.read_sources import read_cluster_data
from ha_report.views.build_summary import build_summary
from tests.support.paths import ROOT

DATA = ROOT / "tests/data/rules"
SYMPTOMS = DATA.with_name("symptoms")
LABELS = shutil.ignore_patterns("truth.json", "meta.json", "source.txt", "README.md")


@contextmanager
def copied(case):
    """Give a copy of a case that may be changed."""
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch) / "case"
        if case.is_dir():
            shutil.copytree(case, folder, ignore=LABELS)
        else:
            folder.mkdir()
            shutil.copy(case, folder)
        for path in folder.rglob("*"):
            path.chmod(0o755 if path.is_dir() else 0o644)
        set_date(folder)
        yield folder


def unpack_archives(folder):
    """Replace each tar archive in a folder with its files."""
    for archive in [*folder.glob("*.tar.*")]:
        unpack(archive, folder / archive.name.partition(".")[0])
        archive.unlink()


@contextmanager
def data_of(folder, zone=None):
    with read_cluster_data([str(folder)], zone, lambda _line: None) as (data, _problems):
        yield data


def diagnosed(folder):
    """Return the findings on a folder, while it can be read."""
    with data_of(folder) as data:
        return findings_of(data)


def planned(folder):
    """Return the plan of the answer on a folder."""
    with data_of(folder) as data:
        return build_summary(data, findings_of(data), version="").answer.plan


def diagnosed_copy(case):
    """Return the findings on a case; those on the cases of tests/data, which many tests ask for, are made once."""
    return list((diagnosis_once if DATA.parent in case.parents else _diagnosis_of_copy)(case)[1])


def _diagnosis_of_copy(case):
    """Return the nodes of a case, and the findings on it."""
    with copied(case) as folder, data_of(folder) as data:
        return data.nodes, findings_of(data)


diagnosis_once = cache(_diagnosis_of_copy)


def errors(findings):
    return [finding for finding in findings if finding.severity == "error"]


def without_one_line(case, whole):
    """Yield each line that the first finding of `whole` quotes, and the errors that are sure without it."""
    for line in [line for finding in whole[:1] for line in finding.evidence]:
        with copied(case) as folder:
            path = folder / line.file
            lines = path.read_bytes().split(b"\n")
            assert line.text.encode()[:60] in lines[line.line - 1]
            del lines[line.line - 1]
            path.write_bytes(b"\n".join(lines))
            try:
                findings = diagnosed(folder)
            except NothingToRead:  # it was the only readable line
                findings = []
            yield line, [finding for finding in errors(findings) if finding.confidence == "certain"]


def clues(data, finding, part):
    """Return the text of one part of a finding's evidence: said, unusual, done or differs."""
    return " ".join(clue.text for clue in with_evidence(data, [finding])[0].observed.parts[part])
