"""Where resources may run and why, in many situations, kept in a file that is read in a diff like code.

`make findings` writes tests/data/answers.txt anew.  Read what changed in it before you commit it.
"""

import sys

import pytest

from ha_report.diagnosis.reason_chain.remedies import remedies
from ha_report.placement.held_back import instances_by_name
from ha_report.placement.reasons.explain import Explainer
from tests.diagnosis.advice.clusters import data_with
from tests.placement.cibs import situation
from tests.placement.reason_cibs import REASONS
from tests.placement.situations import NODE_STATES, RESULTS, SITUATIONS
from tests.support.paths import ROOT

TABLES = {"what the result of an operation means": RESULTS, "what the state of a node means": NODE_STATES}
REMEDIES = "what changes each kind of reason"
RECORDED = ROOT / "tests/data/answers.txt"


def chain(reason):
    """Return a reason, with the line that proves it and with what causes it."""
    line = f" (line {reason.line})" if reason.line else ""
    return " <- ".join([f"{reason.text}{line}", *map(chain, reason.because[:1])])


def in_short(text):
    """Return the answers for app on one line."""
    words = (
        [
            answer.node,
            answer.verdict.value,
            answer.role,
            "and stays" * answer.stays,
            *(reason.kind for reason in answer.reasons),
        ]
        for answer in Explainer(situation(text)).answers("app")
    )
    return "; ".join(" ".join(filter(None, each)) for each in words)


def table(name):
    """Return the short answers for many variants as text."""
    return f"== {name}\n" + "".join(f"{variant}: {in_short(text)}\n" for variant, text in TABLES[name].items())


def remedies_by_kind():
    """Return what changes each kind of reason in the situations, as text."""
    found = {}
    for text in (*REASONS.values(), *SITUATIONS.values()):
        decided = situation(text)
        explainer = Explainer(decided)
        answers = (answer for resource in instances_by_name(decided.cluster) for answer in explainer.answers(resource))
        for reason in (reason for answer in answers for reason in answer.reasons):
            found.setdefault(reason.kind, remedies(data_with("2.1.10", "crmsh"), reason))
    lines = [f"{kind}:\n" + "".join(f"    {step}\n" for step in found[kind]) for kind in sorted(found) if found[kind]]
    return f"== {REMEDIES}\n{''.join(lines)}"


def written(name):
    """Return the answers for each resource of a situation as text."""
    if name == REMEDIES:
        return remedies_by_kind()
    if name in TABLES:
        return table(name)
    decided = situation(SITUATIONS[name])
    moment, explainer, lines = decided.cluster, Explainer(decided), [f"== {name}"]
    for resource in (resource for resource in instances_by_name(moment) if resource != "st"):  # the fence device
        for answer in explainer.answers(resource):
            stays = ", and stays" if answer.stays else ""
            role = f" {answer.role}" if answer.role else ""
            lines.append(f"{resource} on {answer.node}: {answer.verdict.value}{role}{stays}")
            lines += [f"    {chain(reason)}" for reason in answer.reasons]
    return "".join(f"{line}\n" for line in lines)


@pytest.mark.parametrize("name", [*SITUATIONS, *TABLES, REMEDIES])
def test_the_answers_are_those_that_were_recorded(name):
    texts = RECORDED.read_text(encoding="utf-8").split("\n\n")
    [recorded] = [text for text in texts if text.startswith(f"== {name}\n")]
    assert written(name).rstrip() == recorded.rstrip(), "if the change is right, run: make findings"


if __name__ == "__main__":
    RECORDED.write_text("\n".join(map(written, [*SITUATIONS, *TABLES, REMEDIES])), encoding="utf-8")
    sys.exit(0)
