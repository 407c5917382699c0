"""What reports advise for clusters of all versions and tools, kept in a file that is read in a diff like code.

`make findings` writes tests/data/advice.txt anew.  Read what changed in it before you commit it.
"""

import sys
from collections import defaultdict

import pytest

from ha_report.diagnosis import advice
from ha_report.results.step import Step
from tests.diagnosis.advice.all_commands import as_lines
from tests.diagnosis.advice.clusters import CALLS, VERSIONS, data_with
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

RECORDED = ROOT / "tests/data/advice.txt"
SHELLS = {"crmsh": "crm", "pcs": "pcs", None: "no shell"}


def range_of(versions):
    """Return the versions as text; an answer is for versions that follow each other."""
    assert versions == VERSIONS[VERSIONS.index(versions[0]) :][: len(versions)]
    return versions[0] if len(versions) == 1 else f"{versions[0]} to {versions[-1]}"


def named(clusters):
    """Return the versions and shells of clusters as text."""
    versions = {shell: tuple(version for name, version in clusters if name == shell) for shell in SHELLS.values()}
    if len(set(versions.values())) == 1:
        return range_of(versions["crm"])
    return ", ".join(f"{shell} {range_of(found)}" for shell, found in versions.items() if found)


def written(name):
    """Return what a function advises: each answer below the clusters that get it."""
    clusters = {(SHELLS[shell], version): data_with(version, shell) for shell in SHELLS for version in VERSIONS}
    lines = []
    for given in CALLS[name]:
        answers = defaultdict(list)
        for cluster, data in clusters.items():
            result = getattr(advice, name)(data, *given)
            if isinstance(result, tuple):  # one command in each spelling
                result = Step.run("", *result)
            answers[tuple(as_lines(result))].append(cluster)
        lines.append(f"== {' '.join(map(str, (name, *given)))[:140]}")
        for answer, those in answers.items():
            lines += [f"{named(those)}:", *(f"    {line}" for line in answer or ["nothing"])]
    return lines


@pytest.mark.parametrize("name", CALLS)
def test_the_advice_is_that_which_was_recorded(name):
    texts = RECORDED.read_text(encoding="utf-8").split("\n\n")
    [recorded] = [text for text in texts if text.split()[1] == name]
    assert written(name) == recorded.rstrip("\n").split("\n"), "if the change is right, run: make findings"


if __name__ == "__main__":
    RECORDED.write_text("\n\n".join("\n".join(written(name)) for name in CALLS) + "\n", encoding="utf-8")
    sys.exit(0)
