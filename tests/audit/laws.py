"""What must hold of every audit.  Each function yields the breaches of one law."""

from ha_report.cluster.config.lookups import parents_of, primitives_in
from ha_report.incidents.client_services import service_of
from ha_report.incidents.holds.all_holds import holds_of
from ha_report.incidents.holds.model import HoldKind
from ha_report.incidents.present_state import present_state
from ha_report.incidents.service_records import service_records
from ha_report.placement.cib.values import is_true
from ha_report.results.audit import OutageState, PreconditionState, ServiceOutcome
from ha_report.results.check_result import CheckLevel
from ha_report.results.step import commands_in
from reports.audit import page, sentences

GOES_TO = (ServiceOutcome.MOVES, ServiceOutcome.PROMOTED, ServiceOutcome.CONTINUES, ServiceOutcome.PARTLY_DOWN)
# They are about two living nodes that fence each other, and no cell stands for that.
NOT_ABOUT_A_CELL = ("fence-race", "fence-delay")


def false_greens(data, audit):
    """A cell is green only if its failure was rehearsed, the service is up, and no problem stands against it."""
    losses = [number for number, row in enumerate(audit.scenarios) if not row.resources]
    alarms = [row for row in audit.problems if row.level is not CheckLevel.ADVICE and row.rule not in NOT_ABOUT_A_CELL]
    for row in page.service_rows(audit):
        name = row.service.name
        members = set(primitives_in(data, name))
        failures = [number for number, scenario in enumerate(audit.scenarios) if scenario.service == name]
        for cell, numbers in zip(
            (*row.losses, row.resource_failure), (*([each] for each in losses), failures), strict=True
        ):
            if cell is not None and cell.sign is not page.Sign.CHECKED:
                continue
            if not numbers:
                yield f"the failure of {name} is called harmless, and was not rehearsed"
            if not members.isdisjoint(present_state(data).unintended_outages):
                yield f"{name} is down, and has a cell that says that all is well"
            for problem in alarms if cell else ():
                is_about_it = any(not members.isdisjoint(primitives_in(data, each)) for each in problem.resources)
                if is_about_it and (not problem.scenarios or not set(numbers).isdisjoint(problem.scenarios)):
                    yield f"{name} is green despite: {problem.sentence}"
            for number in numbers if cell else ():
                scenario = audit.scenarios[number]
                states = {each.holds for each in (scenario.quorum, scenario.fencing) if each}
                if states & {PreconditionState.NO, PreconditionState.NOT_KNOWN}:
                    yield f"{name} is green, though quorum or fencing is in doubt without {scenario.node}"


def promises_against_holds(data, audit):
    """The audit never says that a service can go to a node where the report has a hold."""
    stopped_on_purpose = set(present_state(data).stopped) - present_state(data).unintended_outages
    for scenario in audit.scenarios:
        for impact in (each for each in scenario.impacts if each.ending in GOES_TO):
            members = (name for name in primitives_in(data, impact.service) if service_of(data, name))
            going = set(members) - set(impact.stopped) - stopped_on_purpose
            for hold in holds_of(data, going) if going else ():
                if hold.node in (None, *impact.nodes) and not is_for_one_instance(data, hold):
                    outcome = sentences.outcome_sentence(impact)
                    yield f"{sentences.condition_text(scenario)}: {outcome} But {hold.kind.value} holds {hold.node}"


def false_continuations(data, audit):
    """No service is said to continue if it is down now, or if a check says that it will fail where it remains."""
    down = {*row.resources for row in audit.outages if row.state in (OutageState.DOWN, OutageState.NOT_PROMOTED)}
    fatal = [problem for problem in audit.of_level(CheckLevel.WILL_FAIL) if not problem.scenarios]
    impacts = [*scenario.impacts for scenario in audit.scenarios]
    for impact in (each for each in impacts if each.ending is ServiceOutcome.CONTINUES):
        members = set(primitives_in(data, impact.service))
        if members & down:
            yield f"{impact.service} is down, and is said to continue"
        for problem in fatal:
            is_about_it = any(not members.isdisjoint(primitives_in(data, each)) for each in problem.resources)
            if is_about_it and (not problem.nodes or set(problem.nodes) >= set(impact.nodes)):
                yield f"{impact.service} is said to continue despite: {problem.sentence}"


def is_for_one_instance(data, hold):
    """Each instance of a globally unique clone has its own fail count, so the others may still go to that node."""
    clones = (parent for parent in parents_of(data, hold.resource or "") if parent.kind == "clone")
    return hold.kind is HoldKind.FAILURES and any(is_true(clone.meta.get("globally-unique")) for clone in clones)


def untold_outages(data, audit):
    """The audit names each service that the report has as down."""
    told = {name for outage in audit.outages for name in outage.resources}
    for record in service_records(data):
        if record.is_down and told.isdisjoint(record.service.resources):
            yield f"{record.service.name} is down, and the audit does not say so"


def commands_with_two_effects(_data, audit):
    """A command has one effect, wherever it is printed."""
    effects = {}
    for command in commands_in(step for problem in (*audit.problems, *audit.accepted) for step in problem.fix):
        effect = command.effect, command.interruption and command.interruption.label
        if effects.setdefault(command.text, effect) != effect:
            yield f"{command.text}: {effects[command.text]} and {effect}"


LAWS = (false_greens, false_continuations, promises_against_holds, untold_outages, commands_with_two_effects)


def breaches(data, audit):
    return [breach for law in LAWS for breach in law(data, audit)]
