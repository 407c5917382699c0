"""Findings on services that have stopped while the cluster does not watch them."""

import re
from collections.abc import Iterator, Sequence

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, resource_of
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.changes import Change
from ha_report.cluster.time_tolerances import ROUNDING, SETTLED
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import reprobe_command
from ha_report.diagnosis.advice.unmanaged import Hold, holds_on
from ha_report.diagnosis.findings.from_cause import decided_finding
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.last_changes import command_part
from ha_report.diagnosis.findings.trouble_context import trouble_of_refusal
from ha_report.evidence.activities import changes_on_node
from ha_report.facts.unwatched_stops import lasting_unwatched_stops
from ha_report.history.nodes.unmonitored_services import UnwatchedStop
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.logs.reader.status_lines import status_line_of
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import Step

_STOPS = lazy_compile(r"\b(?:stop|p?kill|killall|shutdown)\b")
_CONTROL_PROGRAMS = {"pgsql": "pg_ctl", "pgsqlms": "pg_ctl", "mysql": "mysqladmin", "apache": "apachectl"}


def unwatched_stop_findings(data: ClusterData) -> Iterator[Finding]:
    """Yield a finding for each service that the status shows as started, although its node shows that it is not."""
    for stop in lasting_unwatched_stops(data):
        holds, command = holds_on(data, stop.resource, stop.node), _stopping_command(data, stop)
        words = {"resource": stop.resource, "node": stop.node, "hold": holds[0].clause}
        title = Phrase("{resource} on {node} is not running, though the status shows it as started: {hold}", **words)
        details = Phrase("It stopped while the cluster was told to leave it alone, so nothing restarts it.")
        time_us = stop.stop.time_us if stop.stop.is_exact else None
        trouble = trouble_of_refusal(data, [stop.resource], node=stop.node, time_us=time_us)
        draft = Finding(
            wording=FindingWording(parts=(command_part(data, command),) if command else ()),
            evidence=(
                *quotes(data, [stop.stop.source, holds[0].source]),
                *status_line_of(data, stop.resource, "tarted"),
            ),
            steps=tuple(_steps(data, stop, holds)),
        )
        yield decided_finding(data, trouble, draft, state_cause(title, CERTAIN if time_us else LIKELY, details))


def _steps(data: ClusterData, stop: UnwatchedStop, holds: Sequence[Hold]) -> Iterator[Step]:
    sentence = Phrase(
        "Once the work on {resource} is finished, hand it back to the cluster, which then recovers it,"
        " and interrupts whatever depends on it:",
        resource=stop.resource,
    )
    commands = [*hold.commands for hold in holds]
    configured = resource_of(data, stop.resource)
    if configured and not any(each.name == "monitor" and each.interval_ms for each in configured.operations):
        commands.append(reprobe_command(data, stop.resource, stop.node))
    yield Step.run(sentence, *(command.with_effect("interrupts") for command in commands))


def _stopping_command(data: ClusterData, stop: UnwatchedStop) -> Change | None:
    """Return the command just before the stop that names the service or its control program."""
    time_us, kind = stop.stop.time_us, agent_type(agent_of(data, stop.resource))
    if not (time_us and stop.stop.is_exact and kind):
        return None
    name = re.escape(_CONTROL_PROGRAMS.get(kind, kind.removesuffix(".service")))
    recent = (each for each in changes_on_node(data, stop.node) if -ROUNDING <= time_us - each.time_us <= SETTLED)
    stopping = (each for each in recent if _STOPS.search(each.command_text))
    return next((each for each in stopping if re.search(rf"[ /]{name}(?![\w-])", f" {each.command_text}")), None)
