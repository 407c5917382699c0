"""The files of ha_report/knowledge/data agree with their index, and with the code that names their rows."""

import inspect
import re
import subprocess
import sys
from typing import get_args

import pytest

from ha_report.common.safe_regex import always_contains
from ha_report.diagnosis import advice
from ha_report.knowledge.actions import Effect
from ha_report.knowledge.base import built_in_symptoms, commands
from ha_report.knowledge.index import INDEX, index_text
from ha_report.knowledge.row_steps import Advice
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk


def test_the_index_is_current():
    is_current = INDEX.read_text() == index_text()
    assert is_current, "write it anew: make knowledge"


def test_a_report_without_a_symptom_reads_no_toml(tmp_path):
    log = tmp_path / "ha-log"
    log.write_text(
        "Nov 23 02:59:03 node02 crmd: [129]: info: do_state_transition: State transition S_IDLE -> S_ELECTION\n"
    )
    program = [sys.executable, "-X", "importtime", "-m", "ha_report", "show", log]
    loaded = subprocess.run(program, check=True, capture_output=True, text=True).stderr
    assert "ha_report.knowledge.base" in loaded
    assert "tomllib" not in loaded


@pytest.mark.parametrize(
    ("regex", "expected"),
    [
        (r"no disk \d+", True),
        (r"no disk|no (?P<what>disk|disk \d)", True),
        (r"(?:x (disk))+", True),
        (r"no disk|no tape", False),
        (r"no (?:disk|tape)", False),
        (r"no (?:disk)?", False),
        (r"no (?:disk){0,2}", False),
        (r"no disk?", False),
        (r"no (?!disk)", False),
        (r"no (?i:disk)", False),
        (r"(?i)no disk", False),
    ],
)
def test_an_anchor_counts_only_if_no_match_can_lack_it(regex, expected):
    assert always_contains(regex, ["disk"]) is expected


def test_the_advice_that_rows_name_exists():
    entries = (entry for row in built_in_symptoms() for step in row.steps for entry in step.commands)
    calls = [entry for entry in entries if isinstance(entry, Advice)]
    assert calls
    for call in calls:
        inspect.signature(getattr(advice, call.function)).bind("data", *call.arguments)


def test_the_commands_that_rules_name_exist():
    """mypy cannot see that."""
    files = "|".join({name.partition(".")[0] for name in commands()})
    sources = "".join(path.read_text() for path in (ROOT / "ha_report").rglob("*.py") if "crm_shell" not in path.parts)
    named = {name.lower() for name in re.findall(rf"(?<![\w.])(?:advice\.)?((?:{files})\.[A-Z][A-Z_0-9]+)\b", sources)}
    assert len(named) > 30
    assert named - set(commands()) == set()


def test_each_command_states_an_effect():
    assert {command.effect for command in commands().values()} <= set(get_args(Effect))
