"""Writes findings as the files of recorded findings have them."""

import textwrap
from itertools import groupby

WIDTH = 140


def wrapped(text, begin):
    return textwrap.wrap(text, WIDTH, initial_indent=f"    {begin}", subsequent_indent="    ", break_long_words=False)


def lines_of(findings):
    """Yield all that the findings say; of advice that follows the first finding only the title, as most cases have the same."""
    for number, finding in enumerate(findings):
        yield f"{finding.rule} ({finding.severity}, {finding.confidence}): {finding.title}"
        if number == 0 or not finding.claim.is_about_future:
            yield from wrapped(finding.cause, "")
            yield from (line for step in finding.remedy for line in wrapped(step, "- "))
            yield from (line for step in finding.verify for line in wrapped(step, "= "))
            yield from wrapped(subject_of(finding), "@ ")
            yield from wrapped(proof_of(finding), "< ")


def subject_of(finding):
    """Return the resource, node, time and symptom of a finding."""
    time = finding.time and f"{finding.time:%m-%d %H:%M:%S}"
    return ", ".join(filter(None, (finding.resource, finding.node, time, finding.symptom)))


def proof_of(finding):
    """Return the files and lines that a finding quotes."""
    runs = groupby(finding.evidence, key=lambda proof: proof.file)
    return " ".join(f"{file}:{','.join(str(proof.line) for proof in lines)}" for file, lines in runs)
