"""The command `rules`: lists and explains the rules and the symptoms (known error messages of agents and daemons)."""

import inspect
import re
import sys
import textwrap
from collections.abc import Iterable, Iterator, Mapping
from difflib import get_close_matches
from pathlib import Path

import click
lazy from click.shell_completion import CompletionItem

from ha_report.cluster.cluster_data import Readings
from ha_report.commands import screen
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.advice.symptom_steps import command_of, expand_steps
from ha_report.diagnosis.engine import rules as every
from ha_report.diagnosis.rule_definition import Rule
from ha_report.diagnosis.rule_summaries import command_synopsis, generic_text, summary
from ha_report.errors import CHECK_FAILED, UserError
from ha_report.knowledge.base import daemon_symptoms, symptoms
from ha_report.knowledge.model import Symptom
from ha_report.knowledge.row_steps import Advice, RowStep
from ha_report.knowledge.schema import SCHEMA
from ha_report.knowledge.site import symptom_paths
from ha_report.knowledge.symptom_file import SymptomFile
from ha_report.knowledge.toml_files import read_data_file, rule_texts
from ha_report.knowledge.tried_cures import tried_cures
from ha_report.results.command import Command
lazy from ha_report.commands import validate_symptom_file
lazy from ha_report.knowledge.index import event_files, events_in
lazy from ha_report.reading.build import build

_PIPED_WIDTH = 100
_TESTED = "Fix tested: yes, with the real agent"
_PLACEHOLDER = lazy_compile(r"'?<([A-Z_0-9]+)>'?")
_OPTIONAL_ARGUMENT = lazy_compile(
    r"\{\w+\|\}"
)  # an argument that a command can do without, such as the time of a failure


def _complete_names(context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    """Return the rules and symptoms that the shell may offer; after --validate, let it offer paths."""
    if context.params.get("check"):
        return [CompletionItem(incomplete, type="file")]
    names = sorted(row.id for row in (*symptoms(), *daemon_symptoms())) + sorted(rule.id for rule in every())
    return [CompletionItem(name) for name in names if name.startswith(incomplete)]


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("names", nargs=-1, shell_complete=_complete_names, metavar="[RULE | WORD... | --validate PATH...]")
@click.option("--validate", "--check", "check", is_flag=True,
              help="Test your own symptom files, or directories of them: syntax, examples, near misses, placeholders and speed. Exit with status 4 if there is a mistake.")  # fmt: skip
@click.option("--events", is_flag=True,
              help="List or search the cluster messages that ha-report parses, each with its kind of event and the versions that log it.")  # fmt: skip
@click.option("--schema", is_flag=True, help="Print the JSON schema of symptom files, for editors.")
@click.option("--pager/--no-pager", default=True, help=screen.PAGER_HELP)
@with_knowledge
def rules(names: tuple[str, ...], check: bool, events: bool, schema: bool, pager: bool) -> None:
    """List, search or explain the known rules and symptoms.

    \b
    ha-report rules
    ha-report rules certificate
    ha-report rules ipaddr2-no-route
    ha-report rules filesystem-no-device
    ha-report rules --events quorum
    ha-report rules --validate orders.toml
    """  # noqa: D301 - click needs a literal backspace
    if schema and (names or check or events):
        raise click.UsageError("--schema takes no other argument.")
    if check and events:
        raise click.UsageError("--events and --validate cannot be combined.")
    if check and not names:
        raise click.UsageError("--validate (or --check) needs a file or a directory.")
    if schema:
        click.echo(SCHEMA.read_text("utf-8"), nl=False)
    elif events:
        screen.print_paged(_event_listing(names), pager=pager)
    elif not check:
        screen.print_paged("\n".join(_lookup_lines(names)), pager=pager)
    elif _check_paths(names):
        sys.exit(CHECK_FAILED)


def _check_paths(names: Iterable[str]) -> int:
    """Check symptom files and folders of them. Return the number of mistakes, including unusable files."""
    problems: list[str] = []
    paths = list(symptom_paths(map(Path, names), problems))
    if not (paths or problems):
        raise UserError(f"There is no *.toml file in {', '.join(names)}.")
    print_problems(problems)
    return len(problems) + sum(_check_file(str(path)) for path in paths)


def _check_file(name: str) -> int:
    """Print what the check of a file finds, and return the number of mistakes."""
    try:
        checked = validate_symptom_file.check(SymptomFile(name, Path(name).read_bytes()))
    except OSError as problem:
        raise UserError(f"{name} cannot be read: {problem.strerror}.") from problem
    notes = (note._replace(words=f"note: {note.words}") for note in checked.notes)
    for remark in sorted((*checked.mistakes, *notes)):
        click.echo(str(remark))
    if not checked.mistakes:
        noun = "symptom" if checked.rows == 1 else "symptoms"
        click.echo(f"{name}: {checked.rows} {noun}, no mistakes")
    return len(checked.mistakes)


def _lookup_lines(words: tuple[str, ...]) -> Iterable[str]:
    """Return the explanation of the rule or symptom that is named, or else the list of those with all the words."""
    known_rules = {entry.id: entry for entry in every()}
    known_symptoms = {symptom.id: symptom for symptom in (*symptoms(), *daemon_symptoms())}
    name = " ".join(words)
    if name in known_rules:
        return rule_lines(known_rules[name])
    if name in known_symptoms:
        return symptom_lines(known_symptoms[name])
    found_rules = {
        key: rule for key, rule in known_rules.items() if _has_all_words(words, key, rule.find.__doc__ or "")
    }
    found_symptoms = {
        key: row
        for key, row in known_symptoms.items()
        if _has_all_words(words, key, generic_text(row.title), agents_of(row), *row.anchors)
    }
    if not (found_rules or found_symptoms):
        hint = "".join(
            f" Did you mean {close!r}?" for close in get_close_matches(name, [*known_rules, *known_symptoms], 1)
        )
        raise click.UsageError(f"No rule or symptom matches {name!r}.{hint}")
    return listing_lines(found_rules, found_symptoms)


def _event_listing(words: tuple[str, ...]) -> str:
    """Return the known messages that have all the words, grouped by topic."""
    sections = []
    for file in event_files():
        lines = [f"  {row['kind']} ({row['era']}): {' '.join(row['example'].split())}" for row in events_in(file)]
        if found := [line for line in lines if _has_all_words(words, line)]:
            sections.append("\n".join([read_data_file(file)["topic"], *found]))
    if not sections:
        raise click.UsageError(f"No known message matches {' '.join(words)!r}.")
    return "\n\n".join(sections)


def _has_all_words(words: Iterable[str], *texts: str) -> bool:
    text = " ".join(texts).lower()
    return all(word in text for word in " ".join(words).lower().split())


def listing_lines(known_rules: dict[str, Rule], known_symptoms: Mapping[str, Symptom]) -> Iterator[str]:
    """Yield a line for each rule, then one for each symptom."""
    column = max(map(len, (*known_rules, *known_symptoms))) + 2
    for name, rule in sorted(known_rules.items()):
        yield _listing_entry(name, summary(rule), column)
    if known_rules and known_symptoms:
        yield ""
    if known_symptoms:
        yield "Symptoms: what agents and daemons say, and what it means"
    for name, symptom in sorted(known_symptoms.items()):
        yield _listing_entry(name, generic_text(symptom.title), column)


def _listing_entry(name: str, text: str, column: int) -> str:
    """Return a name and its text: on one line in a pipe, wrapped on a terminal."""
    width = screen.terminal_width()
    if name in tried_cures():
        text += " (fix tested)"
    if width is None:
        return f"{name:<{column}}{text}"
    column = min(column, width // 2)
    return textwrap.fill(text, width, initial_indent=f"{name}  ".ljust(column), subsequent_indent=" " * column)


def _wrap(text: str, first: str = "", later: str = "") -> str:
    return textwrap.fill(text, screen.terminal_width() or _PIPED_WIDTH, initial_indent=first, subsequent_indent=later)


def rule_details(rule: Rule) -> str:
    """Return the rule's docstring after its first line, as one paragraph."""
    return " ".join(inspect.cleandoc(rule.find.__doc__ or "").partition("\n")[2].split())


def rule_lines(rule: Rule) -> Iterator[str]:
    """Yield what a terminal shows of one rule."""
    yield rule.id
    yield ""
    yield _wrap(f"{capitalized(summary(rule))}.")
    if rule_details(rule):
        yield ""
        yield _wrap(rule_details(rule))
    if rule.id in tried_cures():
        yield ""
        yield _TESTED
    yield ""
    yield "Looks at:"
    for subject in rule_texts()[rule.id]["looks_at"]:
        yield _wrap(subject, "  - ", "    ")
    yield ""
    yield "Example:"
    yield "  " + rule_texts()[rule.id]["example"]


def agents_of(row: Symptom) -> str:
    """Return the agents or daemons that log a symptom's message."""
    return ", ".join(row.programs or row.agents)


def symptom_lines(row: Symptom) -> Iterator[str]:
    """Yield what a terminal shows of one symptom."""
    yield row.id
    yield ""
    yield _wrap(f"{capitalized(generic_text(row.title))}. {generic_text(row.cause, is_sentence=True)}")
    yield ""
    label = "Daemons" if row.programs else "Agents"
    yield f"{label}: {agents_of(row)}"
    yield f"Versions: {row.versions}"
    yield f"Pattern: {row.regex}"
    if row.table:
        yield f"File: {row.file}"
    if row.source:
        yield f"Source: {row.source}"
    if row.agents and not row.table:
        yield _TESTED if row.id in tried_cures() else "Fix tested: no"
    for candidate in row.candidates:
        yield ""
        if candidate.say:
            yield _wrap(f"Possible cause: {generic_text(candidate.say)}")
        else:
            yield _wrap(f'With "{candidate.example}": {generic_text(candidate.cause)}')
        yield from (
            f"  {name}: {value}" for name, value in (("Pattern", candidate.words), ("Test", candidate.test)) if value
        )
        yield from generic_steps((*candidate.check, *candidate.fix))
    if row.remedy:
        yield ""
        yield "Remedy:"
        yield from generic_steps(row.remedy)
    yield ""
    yield "Verify:"
    yield from generic_steps(row.verify)
    yield ""
    yield "Example:"
    yield from (f"  {example.expandtabs(1).strip()}" for example in row.examples)


def generic_steps(steps: Iterable[RowStep]) -> Iterator[str]:
    """Yield the lines of a row's steps, with a <NAME> placeholder for each value in a command."""
    for step in steps:
        if step.sentence:
            yield _sentence_line(step.sentence, is_alternative=step.role == "or")
        for entry in step.commands:
            if isinstance(entry, Advice):
                yield from _advice_lines(entry)
            else:
                yield f"    $ {command_synopsis(command_of(entry).template)}"


def _advice_lines(entry: Advice) -> Iterator[str]:
    arguments = tuple(command_synopsis(_OPTIONAL_ARGUMENT.sub("", argument)) for argument in entry.arguments)
    for step in expand_steps(build([], Readings()), [RowStep("", (entry._replace(arguments=arguments),))], {}):
        for choice in (step, *step.alternatives):
            if choice.sentence:
                template = _PLACEHOLDER.sub(lambda match: f"{{{match[1].lower()}}}", choice.sentence)
                yield _sentence_line(template, is_alternative=choice is not step)
            yield from (f"    {_with_marked_values(command)}" for command in choice.commands)


def _with_marked_values(command: Command) -> str:
    """Return a command with its placeholders and blanks in angle brackets."""
    line = _PLACEHOLDER.sub(r"<\1>", command.line)
    for blank in dict.fromkeys(command.blanks):
        line = re.sub(rf"(?<![<\w$]){re.escape(blank)}(?![\w>=])", r"<\g<0>>", line)
    return line


def _sentence_line(template: str, *, is_alternative: bool) -> str:
    return _wrap(generic_text(template, is_sentence=True), "  Or: " if is_alternative else "  ", "  ")


def capitalized(text: str) -> str:
    """Return `text` with its first letter in upper case."""
    return text[0].upper() + text[1:]
