"""The command `rules`: lists and explains rules, and symptoms (what agents and daemons say when they fail, and what it means).

docs/rules.md is generated from the same texts.
"""

from __future__ import annotations

import inspect
import re
import sys
import textwrap
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

import click

from ha_report import knowledge_check
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.diagnosis.advice.symptom_steps import command_of, lines_of
from ha_report.diagnosis.engine import rules as every
from ha_report.diagnosis.in_words import in_short, summary
from ha_report.diagnosis.rule import Rule
from ha_report.errors import CHECK_FAILED, UserError
from ha_report.incident.build import build
from ha_report.incident.incident import Readings
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.model import Advice, Step, Symptom
from ha_report.knowledge.schema import SCHEMA
from ha_report.knowledge.symptom_file import SymptomFile

_OPTIONAL = re.compile(r"\{\w+\|\}")  # an argument that a command can do without, such as the time of a failure


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("names", nargs=-1, metavar="[RULE | --check FILE...]")
@click.option("--check", is_flag=True,
              help="Test files with your own symptoms: form, examples, near misses, names in braces, and speed.")  # fmt: skip
@click.option("--schema", is_flag=True, help="Print the JSON schema of such files, for editors.")
@with_knowledge
def rules(names: tuple[str, ...], check: bool, schema: bool) -> None:
    """List what ha-report can find, or explain one rule or symptom.

    \b
    ha-report rules
    ha-report rules ipaddr2-no-route
    ha-report rules filesystem-no-device
    ha-report rules --check orders.toml
    """  # noqa: D301 - click wants the backspace itself
    if schema and (names or check):
        raise click.UsageError("--schema takes no other argument.")
    if check and not names:
        raise click.UsageError("--check needs a FILE.")
    if len(names) > 1 and not check:
        raise click.UsageError("give one RULE at a time.")
    if schema:
        click.echo(SCHEMA.read_text("utf-8"), nl=False)
    elif not check:
        _explain(names[0] if names else None)
    elif sum(map(_mistakes_in, names)):
        sys.exit(CHECK_FAILED)


def _mistakes_in(name: str) -> int:
    """Print what the check of a file finds, and return the number of mistakes."""
    try:
        checked = knowledge_check.check(SymptomFile(name, Path(name).read_bytes()))
    except OSError as problem:
        raise UserError(f"{name} cannot be read: {problem.strerror}.") from problem
    notes = (note._replace(words=f"note: {note.words}") for note in checked.notes)
    for remark in sorted((*checked.mistakes, *notes)):
        click.echo(str(remark))
    if not checked.mistakes:
        click.echo(f"{name}: {checked.rows} symptom{'s' * (checked.rows != 1)}, no mistakes")
    return len(checked.mistakes)


def _explain(rule: str | None) -> None:
    known = {entry.id: entry for entry in every()}
    known_symptoms = {symptom.id: symptom for symptom in (*symptoms(), *daemon_symptoms())}
    if rule is None:
        click.echo("\n".join(listed(known, known_symptoms)))
    elif rule in known:
        click.echo("\n".join(explained(known[rule])))
    elif rule in known_symptoms:
        click.echo("\n".join(meant(known_symptoms[rule])))
    else:
        raise click.BadParameter(
            f"{rule!r} is not a rule or symptom; the rules are: {', '.join(sorted(known))}.", param_hint="RULE"
        )


def listed(known: dict[str, Rule], known_symptoms: Mapping[str, Symptom]) -> Iterator[str]:
    """Yield a line for each rule, then one for each symptom."""
    width = max(map(len, (*known, *known_symptoms)))
    yield from (f"{name:<{width}}  {summary(rule)}" for name, rule in sorted(known.items()))
    yield ""
    yield "Symptoms: what agents and daemons say, and what it means"
    yield from (f"{name:<{width}}  {in_short(symptom.title)}" for name, symptom in sorted(known_symptoms.items()))


def more_on(rule: Rule) -> str:
    """Return what more the rule's docstring says, as one paragraph."""
    return " ".join(inspect.cleandoc(rule.find.__doc__ or "").partition("\n")[2].split())


def explained(rule: Rule) -> Iterator[str]:
    """Yield what a terminal shows of one rule."""
    yield rule.id
    yield ""
    yield textwrap.fill(f"{capital(summary(rule))}.", 100)
    if more_on(rule):
        yield ""
        yield textwrap.fill(more_on(rule), 100)
    yield ""
    yield "Looks at:"
    for subject in rule.looks_at:
        yield textwrap.fill(subject, 100, initial_indent="  - ", subsequent_indent="    ")
    yield ""
    yield "Example:"
    yield f"  {rule.example.expandtabs(1).strip()}"


def agents_of(row: Symptom) -> str:
    """Return the agents or daemons that say it."""
    return ", ".join(row.programs or row.agents)


def meant(row: Symptom) -> Iterator[str]:
    """Yield what a terminal shows of one symptom."""
    yield row.id
    yield ""
    yield textwrap.fill(f"{capital(in_short(row.title))}. {in_short(row.cause)}", 100)
    yield ""
    yield f"{'Daemons' if row.programs else 'Agents'}: {agents_of(row)}"
    yield f"Versions: {row.versions}"
    yield f"Words: {row.regex}"
    if row.table:
        yield f"File: {row.file}"
    if row.source:
        yield f"Source: {row.source}"
    for candidate in row.candidates:
        yield ""
        yield textwrap.fill(f"Possible cause: {in_short(candidate.say)}", 100)
        yield from (
            f"  {name}: {value}" for name, value in (("Words", candidate.words), ("Test", candidate.test)) if value
        )
        yield from (f"  {line}" for line in steps((*candidate.check, *candidate.fix)))
    if row.remedy:
        yield ""
        yield "Remedy:"
        yield from (f"  {line}" for line in steps(row.remedy))
    yield ""
    yield "Verify:"
    yield from (f"  {line}" for line in steps(row.verify))
    yield ""
    yield "Example:"
    yield from (f"  {example.expandtabs(1).strip()}" for example in row.examples)


def steps(wanted: Iterable[Step]) -> Iterator[str]:
    """Yield sentences and commands for a cluster of which nothing is known."""
    incident = build([], Readings())
    for step in wanted:
        if isinstance(step, Advice):
            arguments = tuple(in_short(_OPTIONAL.sub("", argument)) for argument in step.arguments)
            yield from lines_of(incident, [step._replace(arguments=arguments)], {})
        else:
            yield in_short(step if isinstance(step, str) else command_of(step))


def capital(text: str) -> str:
    """Return a sentence's words with a capital letter in front."""
    return text[0].upper() + text[1:]
