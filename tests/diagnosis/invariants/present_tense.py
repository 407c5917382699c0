"""What a report says of the present agrees with the history, and nothing lasts once the cluster has recovered."""

import re

from ha_report.cluster.model.state_causes import BanCause, Onset
from ha_report.facts.all_facts import fact_with_id
from ha_report.facts.model import FactKind
from ha_report.history.last_state import is_node_up
from ha_report.incidents.present_state import present_state
from ha_report.results.step import commands_in
from tests.diagnosis.invariants.healing import recovery_of
from tests.facts.fact_references import without_facts
from tests.support.cluster_data import set_date
from tests.support.outputs_agree import disagreements

DRASTIC = ("destroys", "powers off")
STOPS_OR_CLEANS_UP = re.compile(
    r"--cleanup|crm_resource -C|(?:resource|cluster) (?:stop|disable|restart|cleanup)|--parameter-value Stopped"
    r"|systemctl (?:stop|restart|disable --now)"
)
HEALTHY = (FactKind.RAN, FactKind.PROMOTED, FactKind.MEMBER, FactKind.DC)


def lasting_troubles(data, finding):
    """Yield the troubles that a finding tells and that have not ended, and the commands that stop, fence or clean up."""
    facts = (fact_with_id(data, fact_id) for part in finding.wording.parts for fact_id in part.facts)
    # A recovery does not change the configuration.
    troubles = (
        fact
        for fact in facts
        if fact.kind not in HEALTHY and not fact.is_intended and fact.ban_cause is not BanCause.CONSTRAINT
    )
    yield from (fact.id for fact in troubles if fact.lasts)
    commands = commands_in(finding.steps)
    yield from (
        command.line for command in commands if command.effect in DRASTIC or STOPS_OR_CLEANS_UP.search(command.text)
    )


def lasting_after_recovery(case):
    """Yield what is still reported as a current trouble after a recovery is appended to the case."""
    files = recovery_of(case.data)
    if not files:
        return
    with case.copy() as folder:
        for file, text in files.items():
            (folder / file).write_text(text, encoding="utf-8")
        set_date(folder)
        with case.read(folder) as healed:
            for finding in healed.findings:
                if not finding.claim.is_about_future:
                    yield from (f"{finding.rule}: {text}" for text in lasting_troubles(healed.data, finding))
            yield from (f"{name} is down" for name in present_state(healed.data).down)


def contradictions(data, report):
    """Yield the lasting facts of which the history has the opposite."""
    is_false = {
        FactKind.DOWN: lambda fact: present_state(data).is_down(fact.resource) is False,
        FactKind.RAN: lambda fact: fact.node in present_state(data).location(fact.resource).stopped,
        FactKind.ABSENT: lambda fact: fact.onset is not Onset.CUT_OFF and is_node_up(data, fact.node),
        FactKind.MEMBER: lambda fact: is_node_up(data, fact.node) is False,
    }
    yield from (
        text for fact, text in report.facts if fact.lasts and fact.kind in is_false and is_false[fact.kind](fact)
    )


def disagreeing_outputs(case):
    """Yield where the outputs contradict each other or the history, or have a sentence that names no fact."""
    yield from disagreements(case.data, case.report)
    yield from contradictions(case.data, case.report)
    yield from without_facts(case.report)
