"""Reads a paste as a sequence of steps: what somebody changed, what the outputs showed, and which of them still hold.

Commands are only read, never run.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import tzinfo
from itertools import pairwise, starmap
from typing import NamedTuple

from ha_report.cluster.canonical_names import short_host_name
from ha_report.cluster.model.configuration import NetworkFacts, UnansweredStatus
from ha_report.cluster.model.core import Event, OperationRecord, Snapshot, Source, base_name
from ha_report.cluster.model.transcript import (
    ShownAddresses,
    ShownStatus,
    SideCommand,
    Transcript,
    TranscriptStep,
    TypedCommand,
)
from ha_report.common.command_effects import NETWORK_OUTPUTS, Effect
from ha_report.files.sudo_arguments import LEFT_OUT, without_private_arguments
from ha_report.knowledge.typed_commands import Meaning
from parsers.combined_facts import combined_networks
from parsers.outdated_outputs import outdated_outputs
from parsers.quoted_commands import doubtful_lines, without_printed_commands
from parsers.readers_by_format import reader_of
from parsers.session_outputs import SessionOutputs, read_output
from parsers.status.excerpts import Excerpt, offline_nodes, online_nodes
from parsers.status.marks import add_marks
from parsers.status.partial_statuses import name_members_of_clones
from parsers.status.sequence import sequence_of
from parsers.status.text import MAX_STATUS_LINE, PastedStatuses, read_statuses
from parsers.text.steps import Step, steps_in
from parsers.typed_actions import typed_actions

_MAX_SHOWN_WORDS = 12  # of a command
_LINES_OF_ERROR = 2  # pcs repeats the error of crm_mon below its own


class Paste(NamedTuple):
    """What a text holds at its end, and how it came to that."""

    snapshots: list[Snapshot]  # the views of nodes that are apart, then the latest
    networks: dict[str, NetworkFacts]  # of the nodes whose prompt is above a whole listing
    transcript: Transcript | None = None  # None if it shows one moment
    outputs: SessionOutputs | None = None  # likewise


def read_paste(lines: Sequence[str], file: str, zone: tzinfo, *, has_status: bool) -> Paste:
    """Return the content of a text that a person may have put together; times without a zone are in `zone`."""
    steps = without_printed_commands(steps_in(lines))
    pasted = read_statuses(lines, file, zone, steps) if has_status else PastedStatuses()
    add_marks([line[:MAX_STATUS_LINE] for line in lines], pasted.excerpts, [step.line for step in steps])
    nodes = _nodes_by_short_name(pasted)
    last_output = _last_output_line(steps, pasted)
    typed = (step for step in steps if step.is_change and _was_run(step, nodes, last_output))
    changes = [_typed(step, lines, file, nodes) for step in typed]
    unanswered = _final_unanswered_status(steps, pasted, file, nodes)
    is_script = not has_status and not any(step.host for step in steps)  # whose comments look like prompts
    if is_script or not (changes or unanswered or _has_repeated_status(steps, pasted)):
        return Paste(pasted.at_one_moment(), _networks_by_node(lines, steps, file, nodes))

    # Put the statuses and the commands in order.
    doubtful = doubtful_lines(steps, _status_lines(pasted))
    commands = [command for command in changes if command.source.line not in doubtful]
    mentioned = [command for command in changes if command.source.line in doubtful]
    statuses = pasted.in_order([command.source.line for command in changes])
    name_members_of_clones(statuses)
    sequence = sequence_of(statuses, pasted.locations, commands, mentioned, unanswered)
    failures, foreign = _own_and_foreign_failures(pasted)
    if sequence.present:
        latest = sequence.present[-1]
        latest.operations = failures
        latest.undecoded = [*pasted.undecoded, *foreign]
        latest.fencings += _fencings_listed_earlier(statuses, sequence.present)
    in_order = _with_failures(sequence.steps, failures)

    # Decide which outputs no longer hold.
    with_mentioned = sorted([*in_order, *mentioned], key=lambda step: step.source.line)
    outdated = outdated_outputs(steps, with_mentioned, last_output, lines, has_failures=bool(failures))
    holding = [step for step in steps if step.line not in outdated.standings]

    # The transcript has all steps, and the lines that report no problem.
    side_commands = _side_commands([step for step in steps if step.line not in doubtful], file, nodes)
    all_steps = [*in_order, *side_commands, *_shown_addresses(lines, steps, file, nodes)]
    all_steps.sort(key=lambda step: step.source.line)
    harmless = outdated.messages | {step.line for step in steps if step.meaning}
    if lost := sequence.lost_cluster:  # it has a finding of its own
        harmless.update(range(lost.source.line, lost.source.line + _LINES_OF_ERROR))
    transcript = Transcript(tuple(all_steps), frozenset(harmless), sequence.lost_cluster)
    outputs = SessionOutputs(lines, file, steps, outdated.standings)
    return Paste(sequence.present, _networks_by_node(lines, holding, file, nodes), transcript, outputs)


def _nodes_by_short_name(pasted: PastedStatuses) -> dict[str, str]:
    """Return the full name of each node that a status lists."""
    nodes = {}
    for excerpt in pasted.excerpts:
        for node in excerpt.snapshot.nodes:
            nodes[short_host_name(node.name)] = node.name
    return nodes


def _has_repeated_status(steps: Sequence[Step], pasted: PastedStatuses) -> bool:
    """Say whether somebody asked one host for its status at different times, or a node left between two statuses."""
    asked = Counter(step.host for step in steps if step.effect is Effect.STATUS and step.host)
    times: dict[str | None, set[int]] = defaultdict(set)
    for excerpt in pasted.excerpts:
        if excerpt.header.time_us and excerpt.host and asked[excerpt.host] > 1:
            times[excerpt.host].add(excerpt.header.time_us)
    return any(len(own) > 1 for own in times.values()) or any(starmap(_shows_departure, pairwise(pasted.excerpts)))


def _shows_departure(earlier: Excerpt, later: Excerpt) -> bool:
    """Say whether two dated statuses show a node leave the nodes that stay, rather than the two sides of a split."""
    if not (earlier.header.time_us and later.header.time_us and earlier.header.time_us < later.header.time_us):
        return False
    members = online_nodes(earlier.snapshot)
    return bool(members & online_nodes(later.snapshot)) and bool(members & offline_nodes(later.snapshot))


def _final_unanswered_status(
    steps: Sequence[Step], pasted: PastedStatuses, file: str, nodes: dict[str, str]
) -> UnansweredStatus | None:
    """Return the last status command if it follows all statuses, found no cluster, and nobody started one after it."""
    for step in reversed(steps):
        if step.effect is Effect.STATUS:
            is_last = 0 < max(_status_lines(pasted), default=0) < step.line
            host = _host_of(step, nodes)
            is_on_node = host is None or short_host_name(host) in nodes
            if step.no_cluster_line and is_last and is_on_node:
                return UnansweredStatus(host, Source(file, step.no_cluster_line))
            break
        if step.is_change and step.effect is Effect.START:
            break
    return None


def _status_lines(pasted: PastedStatuses) -> list[int]:
    return [*(excerpt.line for excerpt in pasted.excerpts), *(location.line for location in pasted.locations)]


def _last_output_line(steps: Sequence[Step], pasted: PastedStatuses) -> int:
    """Return the last line at which the paste shows the state of anything."""
    shown = (step.line for step in steps if step.has_prompt and step.effect and step.effect.is_output)
    return max([*shown, *_status_lines(pasted)], default=0)


def _was_run(step: Step, nodes: dict[str, str], last_output: int) -> bool:
    """Say whether a command is more than a suggestion, or a sentence that begins like one."""
    if step.has_prompt:
        return True
    named = step.meaning.nodes if step.meaning else ()
    return step.line < last_output and all(short_host_name(name) in nodes for name in named)


def _host_of(step: Step, nodes: dict[str, str]) -> str | None:
    """Return the host of a step, by the cluster's name for it.  A caption counts only if it names a node."""
    if step.host:
        return nodes.get(short_host_name(step.host), step.host)
    return nodes.get(short_host_name(step.caption)) if step.caption else None


def _typed(step: Step, lines: Sequence[str], file: str, nodes: dict[str, str]) -> TypedCommand:
    assert step.meaning is not None  # noqa: S101 - it is a change
    meaning, host = step.meaning, _host_of(step, nodes)
    targets = [nodes.get(short_host_name(name), name) for name in meaning.nodes]
    if meaning.is_for_all_nodes:
        targets = list(nodes.values())
    elif meaning.is_local and host and (not nodes or short_host_name(host) in nodes):
        targets = [host]
    text = _shown_text(step.command, meaning)
    return TypedCommand(
        Source(file, step.line),
        text,
        meaning.effect,
        host,
        step.user,
        tuple(targets),
        meaning.resource,
        other_resources=meaning.other_resources,
        interrupts=meaning.interrupts,
        actions=typed_actions(step, targets, nodes, lines),
        has_prompt=step.has_prompt,
        has_fenced=meaning.effect is Effect.FENCE and step.reports_fencing,
    )


def _side_commands(steps: Sequence[Step], file: str, nodes: dict[str, str]) -> Iterator[SideCommand]:
    """Yield the work on the nodes, and the changes that were refused for another reason than a typo."""
    for step in steps:
        if step.meaning is None or not step.has_prompt or step.is_mistyped:
            continue
        is_refused_change = step.was_refused and step.meaning.effect.is_change
        if is_refused_change or (step.effect is Effect.NODE_WORK and not step.was_refused):
            text = _shown_text(step.command, step.meaning)
            yield SideCommand(Source(file, step.line), text, _host_of(step, nodes), step.user, step.was_refused)


def _shown_text(command: str, meaning: Meaning) -> str:
    """Return a command without what may be private, such as all parameters of the resource that it configures."""
    words = command.split()
    configured = meaning.resource if meaning.effect is Effect.CONFIGURE else None
    public_count = words.index(configured) + 1 if configured in words else len(words)
    count = min(public_count, _MAX_SHOWN_WORDS)
    text = " ".join(words[:count])
    has_fixed_arguments = meaning.effect is Effect.CRASH or "init.d/" in words[0]  # the table allows no others
    if not has_fixed_arguments:
        text = without_private_arguments(text)
    return text if count == len(words) or text.endswith(LEFT_OUT) else f"{text} {LEFT_OUT}"


def _own_and_foreign_failures(pasted: PastedStatuses) -> tuple[list[OperationRecord], list[Source]]:
    """Set aside the failures in the prose whose node and resource no status has: they are of another cluster."""
    nodes: set[str] = set()
    resources: set[str] = set()
    for excerpt in pasted.excerpts:
        nodes.update(node.name for node in excerpt.snapshot.nodes)
        resources.update(base_name(row.id) for row in excerpt.snapshot.resources)
    own, foreign = [], []
    for record in pasted.operations:
        is_unknown = record.node not in nodes and base_name(record.resource) not in resources
        if nodes and resources and is_unknown and record.source in pasted.failures_in_prose:
            foreign.append(record.source)
        else:
            own.append(record)
    return own, foreign


def _fencings_listed_earlier(statuses: Sequence[Snapshot], present: Sequence[Snapshot]) -> list[Event]:
    """Return the successful fencings during a session that its last statuses do not list.  They remain facts."""
    begin_us = min((status.time_us for status in statuses if status.time_us), default=None)
    if begin_us is None:
        return []
    listed = set()
    for status in present:
        for event in status.fencings:
            listed.add((event.node, event.time_us))
    earlier = []
    for status in statuses:
        for event in status.fencings:
            is_during_session = event.time_us is not None and event.time_us >= begin_us
            if event.status == "OK" and is_during_session and (event.node, event.time_us) not in listed:
                listed.add((event.node, event.time_us))
                earlier.append(event)
    return earlier


def _with_failures(
    steps: Sequence[TypedCommand | ShownStatus], failures: Sequence[OperationRecord]
) -> list[TypedCommand | ShownStatus]:
    """Give each status the failed actions between it and the next step."""
    lines = [step.source.line for step in steps]
    by_position = defaultdict(list)
    for record in failures:
        by_position[bisect_right(lines, record.source.line) - 1].append(record.source)
    completed = list(steps)
    for position, step in enumerate(steps):
        if isinstance(step, ShownStatus):
            completed[position] = step._replace(failures=tuple(by_position[position]))
    return completed


def _shown_addresses(
    lines: Sequence[str], steps: Sequence[Step], file: str, nodes: dict[str, str]
) -> Iterator[TranscriptStep]:
    for step in steps:
        host = _host_of(step, nodes) if step.effect in NETWORK_OUTPUTS else None
        if host is None or not step.output:
            continue
        network = read_output(reader_of("ip-addr"), lines, step.output, file)
        addresses = tuple(row.address for row in network.addresses if row.scope not in ("host", "link"))
        if addresses:
            yield ShownAddresses(Source(file, step.line), host, addresses)


def _networks_by_node(
    lines: Sequence[str], steps: Sequence[Step], file: str, nodes: dict[str, str]
) -> dict[str, NetworkFacts]:
    """Return what the whole listings show of the network of each node."""
    listings: dict[str, list[NetworkFacts]] = defaultdict(list)
    for step in steps:
        node = nodes.get(short_host_name(step.host or ""))
        if node and step.effect is Effect.NETWORK_LISTING and any(lines[number - 1] for number in step.output):
            listings[node].append(read_output(reader_of("ip-addr"), lines, step.output, file))
    return {node: combined_networks(own)._replace(undecoded=()) for node, own in listings.items()}
