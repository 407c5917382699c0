"""What a report says of the present agrees with the history, and nothing lasts once the incident is healed.

tests/data/untrue_of_the_present.txt lists the cases that fail today.  A seeded sample of the cases is run; with
HA_REPORT_ALL_CASES=1, all of them.  Archives are left to tests/incident/history/test_history_of_bundles.py.
"""

import os
import random
import re

import pytest

from ha_report.diagnosis.advice import Command
from ha_report.diagnosis.engine import findings_of
from ha_report.errors import UserError
from ha_report.incident.facts.all_facts import fact_with_id
from ha_report.incident.facts.model import FactKind
from ha_report.incident.history.last_state import is_down_now, is_node_up, whereabouts
from ha_report.incident.history.service_state import down_resources
from tests.diagnosis.invariants.healing import recovery_of
from tests.incident.facts.fact_references import without_facts
from tests.incident.outputs_agree import disagreements, full_report
from tests.support import small_cases
from tests.support.all_cases import FIELD, folder_of
from tests.support.incidents import incident_of, set_date
from tests.support.known_failures import listed_in, marks_for
from tests.support.paths import ROOT

pytestmark = pytest.mark.long

SHARE = 1 if os.environ.get("HA_REPORT_ALL_CASES") else 0.06  # of the cases
KNOWN = listed_in("untrue_of_the_present.txt")
UNHEALABLE = set((ROOT / "tests/data/cannot_be_healed.txt").read_text().splitlines()[1:])
NAMES = [*small_cases.NAMES, *(name for name, case in FIELD.items() if not any(case.glob("*.tar*")))]
DRASTIC = ("destroys", "powers off")
STOPS_OR_CLEANS_UP = re.compile(
    r"--cleanup|crm_resource -C|(?:resource|cluster) (?:stop|disable|restart|cleanup)|--parameter-value Stopped"
    r"|systemctl (?:stop|restart|disable --now)"
)
HEALTHY = (FactKind.RAN, FactKind.PROMOTED, FactKind.MEMBER, FactKind.DC)


def cases(test):
    """Yield the cases of a test.  Each name is drawn by itself, so a new case leaves the sample as it is."""
    for name in NAMES:
        if random.Random(f"{test} {name}").random() < SHARE:  # noqa: S311 - no secret
            yield pytest.param(name, id=name, marks=marks_for(f"{test} {name}", KNOWN))


def told_as_lasting(incident, finding):
    """Yield the troubles that a finding tells and that have not ended, and the commands that stop, fence or clean up."""
    facts = (fact_with_id(incident, fact_id) for part in finding.parts for fact_id in part.facts)
    # A recovery does not change the configuration.
    troubles = (
        fact for fact in facts if fact.kind not in HEALTHY and fact.how not in ("constraint", "disabled", "removed")
    )
    yield from (fact.id for fact in troubles if fact.lasts)
    commands = (step for step in finding.remedy if isinstance(step, Command))
    yield from (str(command) for command in commands if command.effect in DRASTIC or STOPS_OR_CLEANS_UP.search(command))


@pytest.mark.parametrize("name", [case for case in cases("heal") if case.id not in UNHEALABLE])
def test_nothing_lasts_once_the_incident_is_healed(name):
    with folder_of(name) as folder:
        try:
            with incident_of(folder) as incident:
                files = recovery_of(incident)
        except UserError:
            files = {}
        if not files:
            pytest.skip("the case has no time or no node that a recovery could follow; list it in cannot_be_healed.txt")
        for file, text in files.items():
            (folder / file).write_text(text, encoding="utf-8")
        set_date(folder)
        with incident_of(folder) as incident:
            findings = [finding for finding in findings_of(incident) if not finding.claim.is_about_future]
            lasting = [f"{each.rule}: {text}" for each in findings for text in told_as_lasting(incident, each)]
            lasting += [f"{name} is down" for name in down_resources(incident)]
    assert not lasting, "; ".join(lasting)


def contradictions(incident, report):
    """Yield the lasting facts of which the history has the opposite."""
    is_false = {
        FactKind.DOWN: lambda fact: is_down_now(incident, fact.resource) is False,
        FactKind.RAN: lambda fact: fact.node in whereabouts(incident, fact.resource).stopped,
        FactKind.ABSENT: lambda fact: fact.how != "cut off" and is_node_up(incident, fact.node),
        FactKind.MEMBER: lambda fact: is_node_up(incident, fact.node) is False,
    }
    yield from (
        text for fact, text in report.facts if fact.lasts and fact.kind in is_false and is_false[fact.kind](fact)
    )


@pytest.mark.parametrize("name", list(cases("agree")))
def test_every_output_agrees_with_the_history(name):
    try:
        with folder_of(name) as folder, incident_of(folder) as incident:
            report = full_report(incident, findings_of(incident))
            found = [*disagreements(incident, report), *contradictions(incident, report), *without_facts(report)]
    except UserError:
        pytest.skip("nothing in the case can be read")
    assert not found, "; ".join(found)


def test_the_known_failures_are_cases():
    own = {f"{test} {name}" for name in small_cases.NAMES for test in ("heal", "agree")}
    assert {key for key in KNOWN if not key.partition(" ")[2].startswith("field/")} <= own
