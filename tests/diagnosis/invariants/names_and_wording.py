"""Other names of nodes and resources, and another wording of our own sentences, change no conclusion and no plan."""

import bz2
import gzip
import random
import re
import sys
from dataclasses import replace
from functools import cache
from pathlib import Path
from string import ascii_letters, ascii_lowercase
from unittest import mock

from ha_report.audit.audit import audit_of
from ha_report.common import translation
from ha_report.history.periods import history_of
from ha_report.views.build_summary import build_summary
from reports.exports.plan_json import plan_entries
from tests.diagnosis.invariants.differences import differences
from tests.diagnosis.invariants.redaction import LAB_BUNDLES
from tests.support.all_cases import Diagnosed
from tests.support.cluster_data import set_date, unpack_archives
from tests.support.paths import ROOT

# Words of our own sentences, which a decision by wording would find there.
RESOURCES = (
    "about after before cause cluster could files known likely nothing only other reason shows there which".split()
)
NODES = "again always because both every here most never same since still than".split()
# Words by which steps describe a machine.  All lists are sorted, as the order of names breaks ties.
ROLES = "primary source standby target their under until where while whole without".split()
# Other names, such as apache or db, are also those of programs and paths.
MADE_UP = re.compile(r"[a-z]+_\w+|node0\d")
# Frames that only pass a sentence on; in a complete run, the check of emitted sentences adds one.
HELPERS = (str(Path(translation.__file__).parent), str(ROOT / "tests/sentences"))
BUNDLE_FOLDER = re.compile(r"\bbundle(?:\.tar\.xz|/bundle)/")  # a copy is unpacked before its names are replaced


def new_names(data, roles_for="nodes"):
    """Return a new name for each node and resource whose name can be replaced."""
    history, names = history_of(data), {}
    words = {"resources": RESOURCES, "nodes": NODES, roles_for: ROLES}
    for old, new in ((history.periods, words["resources"]), (history.nodes, words["nodes"])):
        names |= zip(sorted(filter(MADE_UP.fullmatch, old)), new, strict=False)
    return names


def conclusions(diagnosed, names=None):
    """Return what is concluded, with `names` replaced, and whether the first finding is the headline."""
    rows = [(*row[:4], *(renamed(name, names or {}) for name in row[4:])) for row in diagnosed.conclusions]
    verdict = build_summary(diagnosed.data, diagnosed.findings, version="0", is_short=True).headline
    return [*rows, f"a finding is the headline: {verdict.finding is not None}"]


def plan_rows(diagnosed, names=None):
    """Return each step of the plan with all its data, and with `names` replaced."""
    plan = build_summary(diagnosed.data, diagnosed.findings, version="0").answer.plan
    return [renamed(BUNDLE_FOLDER.sub("", str(entry)), names or {}) for entry in plan_entries(plan)]


def renamed(text, names):
    known = "|".join(sorted(names, key=len, reverse=True))
    operation = r"_(?:start|stop|monitor|promote|demote|notify|migrate|last|reload|confirmed|pre|post)"
    pattern = rf"(?<![A-Za-z0-9_])(?:{known})(?:(?![A-Za-z0-9_])|(?={operation}))"
    return text and re.sub(pattern, lambda found: names[found[0]], text) if names else text


def rename_in(folder, names):
    for path in sorted(folder.rglob("*"), reverse=True):
        if path.is_file() and not path.is_symlink():
            data, codec = path.read_bytes(), {".bz2": bz2, ".gz": gzip}.get(path.suffix)
            data = renamed((codec.decompress(data) if codec else data).decode("latin-1"), names).encode("latin-1")
            path.write_bytes(codec.compress(data, 1) if codec else data)
        path.rename(path.with_name(renamed(path.name, names)))


@cache
def cipher_of(place):
    letters = "".join(random.Random(place).sample(ascii_lowercase, len(ascii_lowercase)))  # noqa: S311 - no secret
    return str.maketrans(ascii_letters, letters + letters.upper())


def place_of_caller():
    """Return the line of the product that asks for a sentence."""
    frame = sys._getframe(2)  # noqa: SLF001 - inspect.stack() would read the sources
    while frame.f_code.co_filename.startswith(HELPERS):
        frame = frame.f_back
    return f"{frame.f_globals['__name__']}:{frame.f_lineno}"


def reworded(filled):
    """Return `filled` for a product in which each sentence was reworded on its own.

    Equal sentences from two modules are no longer equal.  A sentence that is filled in again keeps its wording.
    """
    wordings = {}

    def reword(template, *more):
        if id(template) not in wordings:
            parts, cipher = re.split(r"(\{\w+[|}])", template), cipher_of(place_of_caller())
            parts[::2] = [part.translate(cipher) for part in parts[::2]]
            wordings[id(template)] = "".join(parts), template  # which keeps its id from being used again
        return filled(wordings[id(template)][0], *more)

    return reword


def without_texts(entry):
    if isinstance(entry, dict):
        return {key: without_texts(value) for key, value in entry.items() if key not in ("text", "subject")}
    return [*map(without_texts, entry)] if isinstance(entry, list) else entry


def decisions(diagnosed):
    """Return the conclusions, the steps of the plan and the problems of the audit, all without their sentences."""
    plan = build_summary(diagnosed.data, diagnosed.findings, version="0").answer.plan
    problems = audit_of(diagnosed.data).problems if diagnosed.data.cibs else ()
    return [
        *conclusions(diagnosed),
        *without_texts(plan_entries(plan)),
        [step.restores for step in plan],
        *((each.rule, each.level, each.resources, each.nodes, len(each.fix)) for each in problems),
    ]


def changed_by_wording(case):
    before = decisions(case)
    with mock.patch.object(translation, "filled", reworded(translation.filled)):
        uncached = replace(case.data)
        return differences(before, decisions(Diagnosed(case.folder, uncached)))


def changed_by_names(case):
    names = new_names(case.data, roles_for="nodes" if len(case.name) % 2 else "resources")
    if case.name in LAB_BUNDLES and names.keys() <= set(history_of(case.data).nodes):
        return []  # the test of its anonymised copy renames the nodes
    return changed_by_renaming(case, names) if names else []


def changed_by_renaming(case, names):
    with case.copy() as folder:
        unpack_archives(folder)
        rename_in(folder, names)
        set_date(folder)
        with case.read(folder) as changed:
            before = [*conclusions(case, names), *plan_rows(case, names)]
            return differences(before, [*conclusions(changed), *plan_rows(changed)])
