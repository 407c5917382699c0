"""Each small case concludes what it should, whatever the wording.  conclusions.py describes the expectations."""

import shlex

import pytest

from ha_report.cluster.model.core import Evidence
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import Aspect, FindingWording, Part
from ha_report.results.step import Step
from tests.diagnosis.cases.conclusions import differences, parsed, written
from tests.support.all_cases import each_case
from tests.support.small_cases import FOLDERS, NAMES, expected_of, expected_of_folders

FINDING = Finding(
    "start-failed",
    "error",
    "certain",
    wording=FindingWording("web could not start on red: port 80 is in use", "nginx listens on 192.0.2.1."),
    resource="web",
    node="red",
    evidence=(Evidence("messages", 1, "bind() failed"), Evidence("messages", 2, "start failed")),
    steps=(Step.run("Find the listener:", Command("ss -ltnp", "system")),),
    symptom="agent-port-taken",
)
EXPECTED = """\
start-failed/agent-port-taken (error, certain) web@red
    names: 80 | 192.0.2.1
    not names: apache
    quotes: messages:1
    advises: ss -ltnp
"""


@each_case(NAMES)
def test_a_case_concludes_what_it_should(case):
    assert case.data, "nothing in it can be read"
    wrong = differences(parsed(expected_of(case.name)), case.findings)
    assert not wrong, "\n".join([*wrong, f"see: python -m tests.diagnosis.cases.propose {shlex.quote(case.name)}"])


def test_each_folder_has_its_expectation_and_no_other_is_kept():
    assert expected_of_folders().keys() == FOLDERS.keys()


def test_expectations_are_written_as_they_are_read():
    assert written(parsed(EXPECTED)) == EXPECTED


def test_another_wording_is_the_same_conclusion():
    reworded = FINDING._replace(evidence=FINDING.evidence[::-1]).reworded(
        title="Another program holds 192.0.2.1:80", cause=""
    )
    assert differences(parsed(EXPECTED), [FINDING]) == differences(parsed(EXPECTED), [reworded]) == []


@pytest.mark.parametrize(
    "change",
    [
        {"rule": "unexplained"},
        {"symptom": None},
        {"severity": "warning"},
        {"confidence": "likely"},
        {"resource": "db"},
        {"node": "blue"},
        {"wording": FINDING.wording._replace(title="web could not start on red: port 8080 is in use")},
        {"wording": FINDING.wording._replace(cause="nginx listens on 192.0.2.10.")},
        {"wording": FINDING.wording._replace(cause="apache listens on 192.0.2.1.")},
        {"wording": FINDING.wording._replace(parts=(Part(Aspect.RULED_OUT, FINDING.cause),))},
        {"evidence": FINDING.evidence[1:]},
        {"steps": ()},
    ],
)
def test_another_conclusion_is_noticed(change):
    assert differences(parsed(EXPECTED), [FINDING._replace(**change)])


@pytest.mark.parametrize("count", [0, 2])
def test_a_finding_more_or_less_is_noticed(count):
    assert differences(parsed(EXPECTED), [FINDING] * count)
