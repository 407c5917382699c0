"""Lines of a service's configuration that still have the old value of a resource's parameter."""

from collections.abc import Iterator, Sequence

from ha_report.cluster.config.lookups import configurations
from ha_report.cluster.event_lookups import END_OF_TIME
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.core import has_name
from ha_report.cluster.model.node_system import ConfigLine
from ha_report.cluster.time_order import TimeRange
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import set_parameter
from ha_report.diagnosis.probes.file_repairs import commands_to_replace_value
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.diagnosis.probes.service_config import (
    MAX_QUOTED_LINES,
    config_line_parts,
    line_number_text,
    service_lines,
)
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.results.step import Step

_OLD_VALUE = lazy_compile(r"[\d.]{4,}|[\da-f]*:[\da-f:]+|/.+/.+|[\w-]+(?:\.[\w-]+)+")  # a port, address, path or host


def stale_value_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the lines that still contain the old value of a resource parameter that changed since the last good start."""
    data, failed_us, lines = inquiry.data, inquiry.trouble.time_us, service_lines(inquiry)
    run = last_good_run(data, inquiry.resource, None, None) if lines else None
    if run is None or failed_us is None:
        return
    configured = next(configurations(data), None)
    current = set()
    if configured:
        current = {*resource.parameters.values() for resource in configured.resources}
    for change in inquiry.evidence.changes_in(TimeRange(run.begin_us, END_OF_TIME)):
        old = change.before
        if not old or not change.after:
            continue
        kind, _, name = change.name_text.partition(" ")
        is_in_period = run.begin_us < change.time_us and (change.since_us or change.time_us) <= failed_us
        if kind != "params" or not is_in_period or old in current or not _OLD_VALUE.fullmatch(old):
            continue
        if stale := [line for line in lines if has_name(line.text, old)]:
            words = {"old": old, "new": change.after, "name": name, "other": change.subject, "node": inquiry.node}
            title = Phrase(
                "{path} still names {old}, but {name} of {other} was changed to {new}", path=stale[0].path, **words
            )
            parts = tuple(part for line in stale[:MAX_QUOTED_LINES] for part in config_line_parts(inquiry, line))
            undo = _step_to_undo(inquiry, change.subject, name, old)
            is_address = any(address == change.after for _, address in address_resources(data))
            fix = step_to_replace_value(inquiry, stale, old, change.after, moves_clients=is_address).or_else(undo)
            is_named = any(has_name(message.words, old) for message in inquiry.messages)
            yield Fault(CERTAIN if is_named else LIKELY, old, title, parts, (fix,))


def step_to_replace_value(
    inquiry: Inquiry, stale: Sequence[ConfigLine], old: str, new: str, *, moves_clients: bool = False
) -> Step:
    """Return one step that edits all lines.  It has commands only if they leave nothing to do by hand."""
    places = listed([Phrase("line {line} of {path}", line=line_number_text(line), path=line.path) for line in stale])
    words = {"old": old, "new": new, "node": inquiry.node, "places": places}
    if moves_clients:
        sentence = Phrase(
            "If the clients are to use {new} from now on, put it in place of {old} in {places} on {node}.", **words
        )
    else:
        sentence = Phrase("Replace {old} with {new} in {places} on {node}.", **words)
    edits = [commands_to_replace_value(line, old, new) for line in stale]
    commands = tuple(command for edit in edits for command in edit) if all(edits) else ()
    return Step(sentence, commands).by_default_on(inquiry.node)


def _step_to_undo(inquiry: Inquiry, resource: str, name: str, old: str) -> Step:
    sentence = Phrase(
        "If the change was a mistake, edit no file, and set {name} of {other} back to {old}:",
        name=name,
        other=resource,
        old=old,
    )
    return Step.run(sentence, *set_parameter(inquiry.data, resource, name, old))
