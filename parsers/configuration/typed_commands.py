"""Reads the resources that a pasted session creates with `pcs resource create` or `crm configure primitive`.

    [root@node01 ~]# pcs resource create r_ip ocf:heartbeat:IPaddr2 ip=192.0.2.10 op monitor interval=10s
    node01:~ # crm resource param r_ip set ip 192.0.2.20

Only agents and parameters are kept.  A command that is answered with an error has changed nothing.  Sources: pcs(8), crm(8).
"""

import shlex
from collections.abc import Iterator, Sequence
from itertools import dropwhile, takewhile

from ha_report.cluster.model.configuration import TYPED_COMMANDS, Configuration
from ha_report.cluster.model.core import Source
from ha_report.common.safe_regex import lazy_compile
from parsers.configuration.builder import ConfigurationBuilder, ResourceDraft
from parsers.text.steps import steps_in

_EXPANDED = lazy_compile(r"\$[\w({]|`")  # the shell put in a value that we do not see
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
        case ["pcs", "resource", "update", name, *rest] if name in builder.drafts:
            _set_parameters(builder.drafts[name], rest, source)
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
