"""Proposes what small cases should conclude, from what the program concludes today.

    python -m tests.diagnosis.cases.propose                  lists the cases that do not conclude what they should
    python -m tests.diagnosis.cases.propose NAME...          shows their findings, and how their expectations would change
    python -m tests.diagnosis.cases.propose --write NAME...  makes this change

A name is that of the test, such as "rules/node-lost/positive" or "clocks: a clock behind by seconds"; "-" reads names from
standard input.  Clauses that still hold are kept.  A proposal is only what the program says: judge it against the case.
"""

# ruff: noqa: T201 - a script

import argparse
import difflib
import os
import re
import sys
import time

from ha_report.common.translation import Phrase
from ha_report.knowledge.base import built_in_symptoms
from tests.diagnosis.cases.conclusions import (
    SEPARATOR,
    Clause,
    Conclusion,
    differences,
    has_words,
    head_of,
    holds,
    parsed,
    place_of,
    written,
)
from tests.diagnosis.cases.findings_as_text import lines_of
from tests.support.small_cases import NAMES, expected_of, findings_on, folder_of, store_expected

PATH_OR_ADDRESS = re.compile(r"(?<![\w/.])/[\w.@-]+(?:/[\w.@-]+)*\w|\b\d+(?:\.\d+){3}(?:[:/]\d+)?")
SETTING = re.compile(r"\b[\w-]+=[\w./:-]*\w")
NAME = re.compile(r"[a-z][\w.-]*")  # of a node, resource, interface, account or parameter
TIME = re.compile(r"\b\d\d:\d\d:\d\d\b")
# Words that the files have, too, but that another wording may well do without.
VOCABULARY = re.compile(
    r"start|stop|monitor|promote|demote|probe|reboot|off|on|error|failed|not running|it|they|is|are|an?|the|node|resource"
    r"|cluster|pacemaker|corosync|heartbeat|unknown error|fencing|exited|requires|kernel|\d\d?|\W*",
    re.IGNORECASE,
)


def values_in(text):
    """Yield what was filled into the templates of a text."""
    if not isinstance(text, Phrase):
        yield from re.split(r", | and ", text) if re.fullmatch(r"\S+(?:(?:,| and) \S+)+", text) else [text]
        return
    for value in (*text.parts, *text.words.values()):
        if value is not None:
            yield from values_in(value if isinstance(value, str) else str(value))


def things_named(finding, files, is_first):
    """Return the words of the files that a finding's title repeats, and of the first finding also the names in its cause."""
    things = [*(values_in(finding.title) if isinstance(finding.title, Phrase) else ())]
    things += [*PATH_OR_ADDRESS.findall(finding.title), *SETTING.findall(finding.title)]
    if is_first:
        things += [
            *(part.words for part in finding.wording.parts if part.words),
            *PATH_OR_ADDRESS.findall(finding.cause),
        ]
        things += filter(NAME.fullmatch, values_in(finding.cause) if isinstance(finding.cause, Phrase) else ())
    things = [piece.strip(" .…") for thing in things for piece in thing.split(SEPARATOR)]
    things = [thing for thing in things if not VOCABULARY.fullmatch(thing) and "\n" not in thing]
    things = [thing for thing in things if has_words(files, thing) or SETTING.fullmatch(thing) or TIME.fullmatch(thing)]
    things = [thing for thing in dict.fromkeys(things) if thing not in (finding.resource, finding.node)]
    things = [thing for thing in things if holds(Clause("names", thing), finding)]
    return [thing for thing in things if not any(thing != other and has_words(other, thing) for other in things)]


def deciding_line(finding, things):
    """Return the quoted line with the symptom's message, else that with most of what is named, else the first."""
    anchors = [anchor for row in built_in_symptoms() if row.id == finding.symptom for anchor in row.anchors]

    def weight(line):
        named = sum(len(thing) for thing in things if not TIME.fullmatch(thing) and has_words(line.text, thing))
        return any(anchor in line.text for anchor in anchors), named

    return max(finding.evidence, key=weight, default=None)


def conclusion_of(finding, files, is_first):
    things = things_named(finding, files, is_first)
    clauses = [Clause("names", thing) for thing in things]
    if (is_first or not finding.claim.is_about_future) and (line := deciding_line(finding, things)):
        clauses.append(Clause("quotes", place_of(line)))
    return Conclusion(head_of(finding), tuple(clauses))


def revised(old, new, finding):
    """Return an expectation with the clauses that still hold, and new ones of each kind of which one does not."""
    kept = [clause for clause in old.clauses if holds(clause, finding)]
    broken = {clause.kind for clause in old.clauses if clause not in kept}
    added = [clause for clause in new.clauses if clause.kind in broken or old.head != new.head]
    return Conclusion(new.head, tuple(dict.fromkeys((*kept, *added))))


def proposal_for(name):
    with folder_of(name) as folder:
        paths = sorted(path for path in folder.rglob("*") if path.is_file())
        files = "\n".join(f"{path.relative_to(folder)}\n{path.read_text('utf-8', 'replace')}" for path in paths)
    files = files.replace("\\n", "\n")  # as Pacemaker logs the output of an agent
    findings, expected = findings_on(name), parsed(expected_of(name))
    heads, proposal = [head_of(finding) for finding in findings], []
    for number, finding in enumerate(findings):
        new = conclusion_of(finding, files, is_first=number == 0)
        same = [old for old in expected if old.head == new.head] or [old for old in expected if old.head not in heads]
        if same:
            expected.remove(same[0])
        proposal.append(revised(same[0], new, finding) if same else new)
    return written(proposal)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--write", action="store_true")
    parser.add_argument("names", nargs="*", metavar="NAME")
    options = parser.parse_args()
    names = sys.stdin.read().splitlines() if options.names == ["-"] else options.names
    if unknown := [name for name in names if name not in NAMES]:
        parser.error(f"no such case: {unknown[0]}")
    if options.write and not names:
        parser.error("--write needs the names of the cases")
    for name in () if names else NAMES:
        if differences(parsed(expected_of(name)), findings_on(name)):
            print(name)
    for name in names:
        old, new = expected_of(name).strip("\n").splitlines(), proposal_for(name)
        change = [line for line in difflib.ndiff(old, new.splitlines()) if not line.startswith("?")]
        print(f"== {name}", *(() if options.write else (*lines_of(findings_on(name)), ">>")), *change, "", sep="\n")
        if options.write:
            store_expected(name, new)


if __name__ == "__main__":
    os.environ["TZ"] = "UTC"  # as in the tests
    time.tzset()
    main()
