"""The command `why`: says why a resource runs on a node, may run there, or may not."""

from __future__ import annotations

import sys
from datetime import tzinfo

import click

from collectors.archives.limits import Limits
from ha_report.commands import options
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.problems import exit_with_problems
from ha_report.commands.why_json import answers_as_json, moves_as_json
from ha_report.commands.why_text import Page
from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.subjects import affected_resources
from ha_report.errors import UserError
from ha_report.incident.incident import Incident
from ha_report.incident.phrases import listed
from ha_report.incident.resource_names import base_name
from ha_report.masking.mask import Mask
from ha_report.placement.moments import Evaluated, evaluated, latest, scheduler_inputs, state_at, up_to_date
from ha_report.placement.moves import moves as moves_of
from ha_report.placement.reasons.explain import Explainer
from ha_report.placement.reasons.reason import Answer
from ha_report.reading import read_incident
from ha_report.times import instant
from reports.language import language_of

_MOST_NAMED = 20


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("source")
@click.argument("resource")
@click.argument("node", required=False)
@click.option("--at", metavar="TIME", help='Explain this moment instead of the last one: 03:12, "2026-11-23 03:12".')
@click.option("--moves", is_flag=True, help="Explain each start, stop and move of the resource.")
@click.option("--format", "form", type=click.Choice(["text", "json"]), default="text", show_default=True,
              help="Format of the output.")  # fmt: skip
@options.timezone("as the files say, else yours")
@options.cluster
@options.language
@options.unpack_limit
@options.redact
@with_knowledge
def why(
    source: str,
    resource: str,
    node: str | None,
    at: str | None,
    moves: bool,
    form: str,
    zone: tzinfo | None,
    cluster: str | None,
    language: str,
    limits: Limits | None,
    redact: bool,
) -> None:
    """Say why a resource runs on a node, may run there, or may not.

    SOURCE is a bundle, or a CIB with the state of the cluster.  RESOURCE is a primitive, group, clone or bundle.  With NODE,
    all reasons are followed to their end.

    \b
    ha-report why incident.tar.xz r_ip
    ha-report why incident.tar.xz r_ip node02
    ha-report why incident.tar.xz r_ip --at 03:12
    ha-report why incident.tar.xz r_ip --moves
    """  # noqa: D301 - click wants the backspace itself
    if at is not None:
        options.moment_of("--at", at, zone)
    with read_incident([source], zone, lambda _line: None, limits=limits, cluster=cluster) as (incident, problems):
        mask = Mask(incident, secrets=redact)
        page = Page(incident, mask, language_of(language), colour=sys.stdout.isatty())
        if moves:
            found = mask(moves_of(incident, resource))
            text = page.moves(resource, found) if form == "text" else moves_as_json(incident, mask, resource, found)
        elif (state := _state(incident, at, zone)) is not None:
            answers = _answers(state, resource, node)
            answers = mask(up_to_date(incident, answers) if at is None else answers)
            text = (
                page.answers(state, answers, node)
                if form == "text"
                else answers_as_json(incident, mask, state, answers)
            )
        else:
            text = _without_state(incident, mask, resource, page)
    click.echo(text)
    exit_with_problems(problems)


def _state(incident: Incident, at: str | None, zone: tzinfo | None) -> Evaluated | None:
    """Return the evaluation of the moment that the user asks for; None if no file has any state."""
    inputs = scheduler_inputs(incident)
    if at is None:
        return latest(incident)
    if not inputs:
        raise UserError(
            "These files contain no input of the scheduler, which --at needs.\n"
            "Give a bundle with its pengine or scheduler folder (pe-input-*.bz2), or leave out --at."
        )
    last_us = max(inputs[-1][0], incident.window_us[1] or 0)
    state = state_at(incident, options.moment_of("--at", at, zone, instant(last_us)))
    if state is None:
        first = f"{instant(inputs[0][0]):%Y-%m-%d %H:%M:%S} UTC"
        raise UserError(
            f"No input of the scheduler is that old.\nThe first one is from {first}; give a later time with --at."
        )
    return evaluated(incident, state)


def _answers(state: Evaluated, resource: str, node: str | None) -> list[Answer]:
    moment = state.situation.moment
    answers = Explainer(state.situation).answers(resource)
    if not answers:
        names = dict.fromkeys(
            base_name(member.id) for top in moment.resources for member in top.walk() if not member.removed
        )
        raise click.BadParameter(f"{resource!r} is not a resource there; {_some(names)}.", param_hint="RESOURCE")
    if node is None:
        return answers
    chosen = [answer for answer in answers if answer.node.lower() == node.lower()]
    if not chosen:
        names = dict.fromkeys(answer.node for answer in answers)
        raise click.BadParameter(f"{node!r} is not a node there; {_some(names)}.", param_hint="NODE")
    return chosen


def _some(names: dict[str, None]) -> str:
    shown = list(names)[:_MOST_NAMED]
    return f"there are {listed(shown)}" + (f" and {len(names) - len(shown)} more" if len(names) > len(shown) else "")


def _without_state(incident: Incident, mask: Mask, resource: str, page: Page) -> str:
    """Return what the rules of the diagnosis found on a resource, where no CIB shows the state of the cluster."""
    findings = [finding for finding in findings_of(incident) if resource in affected_resources(incident, finding)]
    if not findings:
        raise UserError(
            f"These files do not show why {resource} is where it is: they contain no CIB with the state of the cluster.\n"
            "Give a bundle with cib.xml or inputs of the scheduler (pe-input-*.bz2), or the output of `cibadmin --query`."
        )
    return page.findings(resource, mask(findings))
