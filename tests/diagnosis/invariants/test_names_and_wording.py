"""Other names of nodes and resources, and another wording of our own sentences, change no conclusion.

A seeded sample of the cases is tested; with HA_REPORT_ALL_CASES=1, all are.
"""

import bz2
import codecs
import os
import random
import re

import pytest

from collectors.archives.unpack import unpack
from ha_report import translation
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.incident.history.periods import history_of
from reports.content.build_report import build_report
from tests.support.incidents import DATA, SYMPTOMS, copied, diagnosed, incident_of, set_date
from tests.support.paths import SHARED

SAMPLE = 120
# Words of our own sentences, which a decision by wording would find there.
RESOURCES = (
    "about after before cause cluster could files known likely nothing only other reason shows there which".split()
)
NODES = "again always because both every here most never same since still than".split()
# Other names, such as apache or db, are also those of programs and paths.
MADE_UP = re.compile(r"[a-z]+_\w+|node0\d")
# Where no file names a resource's agent, its name is the only hint at what it is.  A wrapped name cannot be replaced.
NAMES_MATTER = ("azure-events-monitor", "blackbox-beside-log", "clock-change-fall-during", "read-terminal-wrap")


def cases():
    own = [(case, "/".join(case.parts[-3:]), ()) for folder in (DATA, SYMPTOMS) for case in sorted(folder.glob("*/*"))]
    outside = [
        (case, "/".join(case.parts[-4:-1]), pytest.mark.field) for case in sorted(SHARED.glob("field/*/*/in"))
    ] + [(case, f"lab/{case.name}", pytest.mark.lab) for case in sorted(SHARED.glob("lab/captures/*")) if case.is_dir()]
    if not os.environ.get("HA_REPORT_ALL_CASES"):
        chosen = random.Random(0)  # noqa: S311 - no secret
        own, outside = chosen.sample(own, SAMPLE), chosen.sample(outside, min(len(outside), SAMPLE // 4))
    return [pytest.param(case, id=name, marks=marks) for case, name, marks in (*own, *outside)]


def conclusions(folder):
    """Return what is concluded, whether the first finding is the headline, and the names that can be changed."""
    try:
        with incident_of(folder) as incident:
            findings, history = findings_of(incident), history_of(incident)
            leads = build_report(incident, findings, version="0").verdict.finding is not None
    except UserError:
        return None, {}
    found = [(each.rule, each.symptom, each.severity, each.confidence, each.resource, each.node) for each in findings]
    names = {}
    for old, new in ((history.periods, RESOURCES), (history.nodes, NODES)):
        names |= zip(sorted(filter(MADE_UP.fullmatch, old)), new, strict=False)
    return (found, leads), names


def renamed(text, names):
    known = "|".join(sorted(names, key=len, reverse=True))
    operation = r"_(?:start|stop|monitor|promote|demote|notify|migrate|last|reload|confirmed|pre|post)"
    pattern = rf"(?<![A-Za-z0-9_])(?:{known})(?:(?![A-Za-z0-9_])|(?={operation}))"
    return text and re.sub(pattern, lambda found: names[found[0]], text) if names else text


def rename_in(folder, names):
    for path in sorted(folder.rglob("*"), reverse=True):
        if path.is_file() and not path.is_symlink():
            data, is_packed = path.read_bytes(), path.suffix == ".bz2"
            data = renamed((bz2.decompress(data) if is_packed else data).decode("latin-1"), names).encode("latin-1")
            path.write_bytes(bz2.compress(data, 1) if is_packed else data)
        path.rename(path.with_name(renamed(path.name, names)))


def reworded(filled):
    """Return `filled` for a language that has none of our words."""

    def reword(template, *more):
        parts = re.split(r"(\{\w+[|}])", template)
        parts[::2] = [codecs.encode(part, "rot13") for part in parts[::2]]
        return filled("".join(parts), *more)

    return reword


@pytest.mark.long
@pytest.mark.parametrize("case", cases())
def test_names_and_wording_change_no_conclusion(case, monkeypatch):
    with copied(case) as folder:
        for archive in [*folder.glob("*.tar.*")]:
            unpack(archive, folder / archive.name.partition(".")[0])
            archive.unlink()
        set_date(folder)
        before, names = conclusions(folder)
        with monkeypatch.context() as patch:
            patch.setattr(translation, "filled", reworded(translation.filled))
            assert conclusions(folder)[0] == before
        if before and names and case.parent.name not in NAMES_MATTER:
            rename_in(folder, names)
            set_date(folder)
            expected = [(*row[:4], *(renamed(name, names) for name in row[4:])) for row in before[0]]
            assert conclusions(folder)[0] == (expected, before[1])


def test_a_resource_named_cluster_has_the_same_headline(field):
    first, second = (
        [(each.rule, each.node) for each in diagnosed(field / f"samples/names/{name}.log")]
        for name in ("web", "cluster")
    )
    assert first == second != []
