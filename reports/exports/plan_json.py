"""The field `plan` of report.json and of the verdict."""

from typing import Any

from ha_report.knowledge.actions import Action, Place
from ha_report.results.step import Outcome, Step, Steps
from reports.findings.remedy_steps import labelled_commands


def plan_entries(plan: Steps) -> list[dict[str, Any]]:
    """Return the steps with the numbers that they have in the other outputs."""
    return [
        {
            "number": number,
            "purpose": step.purpose.value,
            "kind": step.kind.value,
            "subject": step.subject,
            **_choice_entry(step),
            "alternatives": [_choice_entry(other) for other in step.alternatives],
            "outcome": _outcome_entry(step.outcome) if step.outcome else None,
        }
        for number, step in enumerate(plan, 1)
    ]


def _choice_entry(step: Step) -> dict[str, Any]:
    commands = [
        {
            "command": shown.spelt_out.paste_safe_text,
            "script": shown.script.file if shown.script else None,
            "placeholders": list(shown.blanks),
            "tool": command.tool,
            "shell": shown.shell,
            "nodes": list(command.nodes),
            "place": None if command.nodes else (command.place or Place.UNKNOWN).value,
            "effect": command.effect,
            "effect_is_certain": command.is_effect_certain,
            "action": _action_entry(command.action),
        }
        for command, shown in zip(step.commands, labelled_commands(step), strict=True)
    ]
    return {"text": step.full_sentence, "commands": commands}


def _action_entry(action: Action) -> dict[str, str | None]:
    return {
        "verb": action.verb.value,
        "resource": action.resource,
        "node": action.node,
        "name": action.name,
        "value": action.value,
    }


def _outcome_entry(outcome: Outcome) -> dict[str, Any]:
    transitions = [
        {"kind": each.kind, "resource": each.resource, "nodes": list(each.nodes)} for each in outcome.transitions
    ]
    return {"text": outcome.sentence, "transitions": transitions}
