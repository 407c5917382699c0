"""The parts of the text for a bug report that answer a maintainer's next questions."""

import shlex
from collections.abc import Iterator, Sequence
from pathlib import PurePosixPath

from ha_report.cluster.model.core import TIMED_OUT, base_name
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from reports.content.bug_details import AgentFailure, Replay
from reports.markdown.escaping import shortened
from reports.terminal.style import Terminal
from reports.text.control_characters import one_line

LONGEST_LOG_LINE = 400
_MAX_LINES = 12  # of the agent's log, and of addresses and routes


def agent_subject(failure: AgentFailure | None) -> str | None:
    """Return a subject by which the agent's authors find the report; None if no agent has failed."""
    if failure is None or failure.agent is None:
        return None
    run = failure.operation
    words = {
        "agent": failure.agent,
        "operation": "probe" if run.operation == "monitor" and run.interval_ms == 0 else run.operation,
    }
    if run.status == TIMED_OUT:
        subject = Phrase("{agent}: {operation} times out", **words)
    elif run.rc and run.rc > 0:
        subject = Phrase("{agent}: {operation} fails with rc {rc}", rc=run.rc, **words)
    else:
        return None
    return Phrase.joined([subject, f"({failure.package})" if failure.package else ""])


def failure_lines(failure: AgentFailure, terminal: Terminal) -> Iterator[str]:
    """Yield the agent's log, its trace or how to make one, and the network of its node."""
    if failure.lines:
        lines = failure.lines[-_MAX_LINES:]
        yield from terminal.heading(terminal.say("The agent's log"))
        yield f"  {one_line(lines[0].file)}:{lines[0].line}"
        yield from (f"  {one_line(shortened(line.text.strip(), LONGEST_LOG_LINE))}" for line in lines)
    if failure.trace or failure.trace_command:
        yield from terminal.heading(terminal.say("Trace"))
        yield from _trace_lines(failure, terminal)
    if failure.addresses or failure.routes:
        title = terminal.say("Network of {node} when the files were collected", node=failure.operation.node)
        yield from terminal.heading(one_line(title))
        yield from _listing("ip -o addr", failure.addresses)
        yield from _listing("ip route", failure.routes)


def _trace_lines(failure: AgentFailure, terminal: Terminal) -> Iterator[str]:
    if failure.trace:
        yield f"  {one_line(failure.trace)}"
        return
    if failure.trace_restarts:
        resource = base_name(failure.operation.resource)
        text = Phrase("The files have none. This switches it on, and can restart {resource}:", resource=resource)
    else:
        text = Phrase("The files have none. This switches it on:")
    yield from terminal.wrapped(text, "  ", cuts_words=False)
    yield f"    {one_line(failure.trace_command or '')}"


def _listing(command: str, lines: Sequence[str]) -> Iterator[str]:
    if lines:
        yield f"  # {command}"
    yield from (f"  {one_line(line)}" for line in lines[:_MAX_LINES])
    if len(lines) > _MAX_LINES:
        yield "  ..."


def replay_lines(replay: Replay, terminal: Terminal, archive: str) -> Iterator[str]:
    """Yield the DC, and the commands that run the scheduler on the deciding input."""
    if not (replay.file or replay.missing_input):
        return
    yield from terminal.heading(terminal.say("Scheduler"))
    yield from terminal.wrapped(Phrase.joined(_introduction(replay)), "  ", cuts_words=False)
    if replay.file:
        path = PurePosixPath(archive.removesuffix(".tar.gz"), replay.file)
        yield f"    {one_line(shlex.join(['tar', 'xzf', archive]))}"
        yield f"    {one_line(shlex.join(['crm_simulate', '-S', '-x', str(path)]))}"
        for caveat in replay_caveats(replay):
            yield from terminal.wrapped(caveat, "  ", cuts_words=False)


def _introduction(replay: Replay) -> Iterator[str]:
    if replay.dc:
        yield Phrase("The DC was {node}.", node=replay.dc)
    if replay.missing_input:
        yield Phrase(
            "The archive lacks the scheduler's first input after the fault, {name}.", name=replay.missing_input
        )
    if replay.time:
        yield Phrase("To replay the decision of {time}:", time=f"{replay.time:%H:%M:%S}")
    elif replay.file:
        yield Phrase("To run the scheduler on the CIB that was collected:")


def replay_caveats(replay: Replay) -> Iterator[str]:
    """Yield why crm_simulate may not decide as the cluster did."""
    if replay.unknown_digests:
        yield Phrase(
            "The files were already masked, so it is unknown whether the parameters of {resources} had changed. "
            "crm_simulate takes them as changed, and may plan a restart or clear a failure for that reason alone.",
            resources=listed(replay.unknown_digests),
        )
    if replay.reordered:
        yield Phrase(
            "The pseudonyms have changed the order of {names}, so crm_simulate may break a tie differently.",
            names=listed(replay.reordered),
        )
