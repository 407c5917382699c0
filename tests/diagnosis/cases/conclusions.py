"""What a case must conclude, in a form that does not depend on the wording.

Each finding has a head, in the order of the findings, and below it any number of clauses:

    start-failed/agent-no-config (error, certain) proxy@red
        names: /etc/nginx/nginx.conf | blue
        quotes: red/messages:12

The head is the rule and its symptom, the severity and confidence, and the resource and node.  A clause has values,
parted by " | ", and holds if each of them does.  `not` before a clause demands that none does.

    names     the title or the explanation has these words, and not only as a cause that is ruled out
    at        the finding has this time of day, in UTC
    quotes    the evidence has this line
    advises   a step of the remedy or of its verification has these words
"""

import re
from typing import NamedTuple

from ha_report.results.finding_wording import Aspect

INDENT, SEPARATOR = "    ", " | "


class Clause(NamedTuple):
    kind: str  # as it is written: "names", "not quotes"
    value: str


class Conclusion(NamedTuple):
    head: str
    clauses: tuple[Clause, ...] = ()


def head_of(finding):
    rule = "/".join(filter(None, (finding.rule, finding.symptom)))
    subject = (finding.resource or "") + (f"@{finding.node}" if finding.node else "")
    return f"{rule} ({finding.severity}, {finding.confidence}) {subject}".rstrip()


def has_words(text, words):
    """Say whether a text has words, and not only as a part of a longer name, number or address."""
    before = r"(?<!\w)(?<!\d\.)" if words[0].isalnum() else ""
    after = r"(?!\w|\.\d)" if words[-1].isalnum() else ""
    return re.search(before + re.escape(words) + after, text, re.IGNORECASE) is not None


def stated_by(finding):
    """Return the title, the outcome and the explanation, less the causes that are ruled out."""
    cause = str(finding.cause)
    for part in finding.wording.parts:
        if part.aspect is Aspect.RULED_OUT:
            cause = cause.replace(part.sentence, "")
    return "\n".join(filter(None, (finding.title, finding.wording.outcome, cause)))


def place_of(line):
    return f"{line.file}:{line.line}"


TESTS = {
    "names": lambda finding, words: has_words(stated_by(finding), words),
    "at": lambda finding, time: finding.time is not None and f"{finding.time:%H:%M:%S}" == time,
    "quotes": lambda finding, place: place in map(place_of, finding.evidence),
    "advises": lambda finding, words: has_words("\n".join((*finding.remedy, *finding.verify)), words),
}


def holds(clause, finding):
    return TESTS[clause.kind.removeprefix("not ")](finding, clause.value) != clause.kind.startswith("not ")


def parsed(text):
    """Return the conclusions that a text states."""
    found = []
    for line in filter(str.strip, text.splitlines()):
        if line.startswith(INDENT):
            kind, _, values = line.strip().partition(": ")
            assert kind.removeprefix("not ") in TESTS, f"no clause: {line}"
            clauses = (Clause(kind, value) for value in values.split(SEPARATOR))
            found[-1] = Conclusion(found[-1].head, (*found[-1].clauses, *clauses))
        else:
            found.append(Conclusion(line.rstrip()))
    return found


def written(conclusions):
    lines = []
    for head, clauses in conclusions:
        lines.append(head)
        for kind in dict.fromkeys(clause.kind for clause in clauses):
            values = (clause.value for clause in clauses if clause.kind == kind)
            lines.append(f"{INDENT}{kind}: {SEPARATOR.join(values)}")
    return "".join(f"{line}\n" for line in lines)


def differences(expected, findings):
    """Return how findings differ from the expected conclusions, a line for each difference."""
    heads, found = [conclusion.head for conclusion in expected], [head_of(finding) for finding in findings]
    if heads != found:
        return [*(f"expected {head}" for head in heads), *(f"found    {head}" for head in found)]
    return [
        f"{conclusion.head}: {clause.kind}: {clause.value}"
        for conclusion, finding in zip(expected, findings, strict=True)
        for clause in conclusion.clauses
        if not holds(clause, finding)
    ]
