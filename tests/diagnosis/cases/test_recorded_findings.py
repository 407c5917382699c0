"""The whole text of the findings on a few small cases, kept in a file that is read in a diff like code.

`make findings` writes tests/data/findings.txt anew, for the cases that it names.  Read what changed before you commit it.
What these and all other cases must conclude is the subject of test_conclusions.py.
"""

import pytest

from tests.diagnosis.cases.findings_as_text import lines_of
from tests.support.cluster_data import DATA
from tests.support.small_cases import NAME, findings_on, sections

RECORDED = DATA.with_name("findings.txt")
KNOWN = sections(RECORDED)


def written(name):
    return "\n".join(lines_of(findings_on(name)))


@pytest.mark.parametrize("name", KNOWN)
def test_the_findings_say_what_was_recorded(name):
    assert written(name) == KNOWN[name].rstrip("\n"), "if the change is right, run: make findings"


if __name__ == "__main__":
    RECORDED.write_text("\n".join(f"{NAME}{name}\n{written(name)}\n" for name in KNOWN), encoding="utf-8")
