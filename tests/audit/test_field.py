"""Healthy clusters of the field get no alarm, unless a spare node is really missing."""

import re
import shlex

import pytest
from click.testing import CliRunner

from ha_report.audit.audit import audit_of
from ha_report.commands.main import main
from ha_report.incident.results.check_result import CheckLevel
from ha_report.reading import read_incident


def will_fail(folder):
    with read_incident([str(folder / "in")], None, lambda _line: None) as (incident, _):
        return [str(problem.sentence) for problem in audit_of(incident).of_level(CheckLevel.WILL_FAIL)]


CONTROLS = {
    "services/control-maintenance": [],
    "whole/cib-dlm-drbd-healthy": [],
    "whole/cib-osp13-healthy": [],
    "whole/sos-ubuntu-vault": [],
    "live/control-healthy-switchover": ["If node02 is lost, g_fs runs nowhere"],  # node01 is still in standby
    "live/control-node-dies": ["If node01 is lost, g_app runs nowhere"],  # node02 is still off
}


@pytest.mark.long
@pytest.mark.parametrize("name", CONTROLS)
def test_a_control_gets_no_untrue_alarm(name, field):
    assert will_fail(field / name) == CONTROLS[name]


@pytest.mark.long
def test_the_audit_of_each_hidden_fault_and_reference_says_what_it_must_and_nothing_that_it_must_not(field):
    """An expect.txt has lines `run WORDS`, `must REGEX` and `never REGEX`; wrapping does not count."""
    cases, wrong = sorted((field / "audit").glob("*/expect.txt")), []
    for case in cases:
        for key, value in (line.split(" ", 1) for line in case.read_text().splitlines() if line):
            if key == "run":
                printed = (
                    CliRunner()
                    .invoke(main, [*shlex.split(value), str(case.with_name("in"))], catch_exceptions=False)
                    .stdout
                )
                text = "\n".join(" ".join(paragraph.split()) for paragraph in printed.split("\n\n"))
            elif not text or bool(re.search(value, text)) != {"must": True, "never": False}[key]:
                wrong.append((case.parent.name, key, value))
    assert cases
    assert wrong == []
