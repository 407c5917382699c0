"""Reads the resources that a pasted session creates with `pcs resource create` or `crm configure primitive`.

    [root@node01 ~]# pcs resource create r_ip ocf:heartbeat:IPaddr2 ip=192.0.2.10 op monitor interval=10s
    node01:~ # crm resource param r_ip set ip 192.0.2.20

Agents, parameters and the operations that are typed are kept; both shells add further operations that the agent advises.
A command that is answered with an error has changed nothing.  Sources: pcs(8), crm(8).
"""

import shlex
from collections.abc import Iterator, Sequence
from itertools import dropwhile, pairwise, takewhile

from ha_report.cluster.model.configuration import TYPED_COMMANDS, Configuration, ConfiguredOperation
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.configuration.builder import ConfigurationBuilder, ResourceDraft, build_operation
from parsers.text.steps import steps_in

_EXPANDED = lazy_compile(r"\$[\w({]|`")  # the shell put in a value that we do not see
_OPTIONS_WITH_VALUE = ("--group", "--before", "--after")
_END_OF_PARAMETERS = (
    "op",
    "meta",
    "clone",
    "promotable",
    "master",
    "bundle",
    "utilization",
    "operations",
    "|",
)


def read(lines: Sequence[str], file: str) -> Configuration:
    """Return the resources as the last command leaves them."""
    builder = ConfigurationBuilder(TYPED_COMMANDS, file)
    for number, words in _accepted_commands(lines):
        _apply(builder, words, builder.source(number))
    for name, draft in [*builder.drafts.items()]:
        if any(_EXPANDED.search(value) for value in draft.parameters.values.values()):
            del builder.drafts[name]
    return builder.build()


def _accepted_commands(lines: Sequence[str]) -> Iterator[tuple[int, list[str]]]:
    """Yield the line and the words of each call of a cluster shell."""
    for step in steps_in(lines):
        if not (step.has_prompt and step.took_effect and step.command.startswith(("pcs ", "crm "))):
            continue
        words = shlex.split(step.command)
        if not any(word.startswith(("'", '"')) for word in words):  # else a quote is still open
            yield step.line, words


def _apply(builder: ConfigurationBuilder, words: list[str], source: Source) -> None:
    match words:
        case ["pcs", "resource", "create", name, agent, *rest] | ["crm", "configure", "primitive", name, agent, *rest]:
            draft = builder.add(ResourceDraft(name, "primitive", source))
            draft.agent = agent.replace("::", ":") if ":" in agent else None  # the shell looks a bare name up
            _set_parameters(draft, rest, source)
            draft.operations = _operations_in(rest, source)
        case ["pcs", "resource", "update", name, *rest] if name in builder.drafts:
            _set_parameters(builder.drafts[name], rest, source)
            _replace_operations(builder.drafts[name], _operations_in(rest, source))
        case ["pcs", "resource", "op", "add", name, *rest] if name in builder.drafts:
            builder.drafts[name].operations += _operations_in(["op", *rest], source)
        case ["pcs", "resource", "op", "remove" | "delete", *_] | ["crm", "configure", "set", *_]:
            for draft in builder.drafts.values():  # these may name an operation by an id that the paste does not show
                draft.operations = []
        case ["crm", "resource", "param", name, "set", key, value] if name in builder.drafts:
            _set_parameters(builder.drafts[name], [f"{key}={value}"], source)
        case ["crm", "resource", "param", name, "delete", key] if name in builder.drafts:
            _set_parameters(builder.drafts[name], [f"{key}="], source)
        case [_, "resource" | "configure", "delete" | "remove" | "edit", *names]:
            for name in names or [*builder.drafts]:
                builder.drafts.pop(name, None)


def _set_parameters(draft: ResourceDraft, words: list[str], source: Source) -> None:
    """Set the parameters among the words after a resource's agent.  An empty value deletes one."""
    section = dropwhile(lambda word: word != "params", words) if "params" in words else words
    for word in takewhile(lambda word: word not in _END_OF_PARAMETERS, section):
        name, is_pair, value = word.partition("=")
        if is_pair and not name.startswith("-"):
            draft.parameters.values.pop(name, None)
            if value:
                draft.parameters.add(name, value, source)


def _operations_in(words: list[str], source: Source) -> list[ConfiguredOperation]:
    """Return the operations among the words after a resource's agent.  With pcs, several may follow one "op"."""
    found: list[tuple[str, dict[str, str]]] = []
    is_in_section = False
    for before, word in pairwise(["", *words]):
        name, is_pair, value = word.partition("=")
        if word in _END_OF_PARAMETERS or word == "params":
            is_in_section = word == "op"
        elif not is_in_section or word.startswith("-") or before in _OPTIONS_WITH_VALUE:
            continue
        elif not is_pair:
            found.append((word, {}))
        elif found:
            found[-1][1][name] = value
    return [build_operation(name, settings, source) for name, settings in found]


def _replace_operations(draft: ResourceDraft, operations: list[ConfiguredOperation]) -> None:
    """Put each of `operations` in the place of those with its name and role."""
    replaced = {(each.name, each.role) for each in operations}
    draft.operations = [*(each for each in draft.operations if (each.name, each.role) not in replaced), *operations]
