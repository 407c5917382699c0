"""The command `why`: says why a resource runs on a node, may run there, or may not."""

import os
import re
from contextlib import ExitStack
from datetime import tzinfo
from itertools import pairwise
from typing import Any, NamedTuple

import click

from collectors.archives.limits import UnpackLimits
from ha_report.cluster.cluster_data import ALL_TIMES, ClusterData, Window
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.model.core import base_name
from ha_report.cluster.time_tolerances import SCHEDULER_RUN
from ha_report.commands import options, screen
from ha_report.commands.help_groups import GroupedCommand
from ha_report.commands.incomplete_input import exit_with_problems, print_problems
from ha_report.commands.knowledge_option import with_knowledge
from ha_report.commands.login_options import Login, with_login
from ha_report.commands.progress import progress_bar
from ha_report.commands.why_json import answers_as_data, as_json, moves_as_data
from ha_report.commands.why_text import WhyText
from ha_report.common.phrases import listed
from ha_report.common.time_bounds import last_of
from ha_report.common.times import SECOND, guess_mark, instant
from ha_report.common.translation import Phrase
from ha_report.diagnosis.why.placement_answers import up_to_date_answers
from ha_report.errors import UserError
from ha_report.incidents.choice import chosen_incident, period_of
from ha_report.incidents.claim_subjects import affected_resources
from ha_report.incidents.model import Incident
from ha_report.incidents.present_state import present_state
from ha_report.masking.mask import Mask
from ha_report.placement.cib_at_time import (
    EvaluatedCib,
    answer_at,
    evaluate_cib,
    latest_evaluation,
    scheduler_inputs,
    state_at,
    was_down_at,
    was_running_at,
)
from ha_report.placement.held_back import instances_by_name
from ha_report.placement.moves import Move
from ha_report.placement.moves import moves as moves_of
from ha_report.placement.reasons.explain import Explainer
from ha_report.placement.reasons.reason import PlacementAnswer
from ha_report.reading.read_sources import read_cluster_data
from reports.terminal.style import Terminal
from reports.text.formatting import time_with_zone
lazy from ha_report.commands.why_live import running_cluster
lazy from ha_report.diagnosis.engine import findings_per_resource
lazy from ha_report.diagnosis.why.failure_causes import with_failure_causes
lazy from ha_report.plan.planner import plan_of
lazy from ha_report.plan.request import PlanRequest

_MAX_NAMED = 20
_RESOURCE_NAME = r"\w[\w.:-]*"
_FILE_SUFFIXES = (".xml", ".log", ".txt", ".tar", ".tgz", ".gz", ".bz2", ".xz", ".zst", ".zip")  # of a mistyped SOURCE
_NEEDS_CIB = (
    "They contain no CIB with the cluster's status. Give a bundle with cib.xml or scheduler inputs (pe-input-*.bz2),"
    " or the output of `cibadmin --query`."
)


@click.command(cls=GroupedCommand, context_settings={"help_option_names": ["-h", "--help"]})
@click.argument("source", type=options.SOURCE_PATH, required=False)
@click.argument("resource", required=False)
@click.argument("node", required=False)
@click.option(
    "--at",
    callback=options.note_months,
    metavar="TIME",
    help='Explain this moment instead of the last one: 03:12, "2026-11-23 03:12".',
)
@options.incident
@click.option("--moves", is_flag=True, help="Explain each start, stop and move of the resource.")
@click.option("--format", "form", type=click.Choice(["text", "json"]), default="text", show_default=True,
              help="Output format.")  # fmt: skip
@options.timezone(options.FROM_FILES)
@options.encoding
@options.cluster
@options.language
@options.unpack_limit
@options.masking
@options.pager
@with_login
@with_knowledge
def why(
    source: str | None,
    resource: str | None,
    node: str | None,
    at: str | None,
    choice: str | None,
    moves: bool,
    form: str,
    zone: tzinfo | None,
    encoding: str | None,
    cluster: str | None,
    language: str,
    limits: UnpackLimits | None,
    secrets: tuple[str, ...],
    redact: bool,
    pager: bool,
    login: Login,
) -> None:
    """Explain why a resource can or cannot run on a node.

    SOURCE is a bundle, or a CIB that includes the cluster's status. RESOURCE is a primitive, group, clone or bundle;
    the default is every resource that is down. With NODE, each reason is traced to its root cause. With
    --incident, it explains the scheduler decision that kept the service down longest. Add --moves to explain the
    service's moves during that incident instead.

    Without SOURCE, it reads the running cluster; --moves and --incident then cover the last 12 hours. A first
    argument that names an existing file is a SOURCE, unless --from-node is given.

    \b
    ha-report why r_ip
    ha-report why r_ip node02
    ha-report why incident.tar.xz
    ha-report why incident.tar.xz r_ip
    ha-report why incident.tar.xz r_ip node02
    ha-report why incident.tar.xz r_ip --at 03:12
    ha-report why incident.tar.xz r_ip --moves
    ha-report why incident.tar.xz --incident 2
    """  # noqa: D301 - click needs a literal backspace
    if at is not None and choice is not None:
        raise click.UsageError("Give --at or --incident, not both.")
    if at is not None:
        options.parse_time_option("--at", at, zone)
    with ExitStack() as stack:
        if source is None or _is_resource(source, node, login):
            options.refuse_cluster_without_files(cluster)
            resource, node = source, resource
            needs_history = moves or choice is not None
            reading = running_cluster(login, resource, at, zone, needs_history=needs_history)
        else:
            login.refuse_with_files()
            progress = stack.enter_context(progress_bar())
            reading = read_cluster_data(
                [source],
                zone,
                progress.opening,
                limits=limits,
                cluster=cluster,
                on_read=progress.reading,
                skips_idle_inputs=at is None and choice is None and not moves,  # these may need any input
                encoding=encoding,
            )
        data, problems = stack.enter_context(reading)
        mask = Mask(data, secrets=redact, patterns=secrets)
        chosen = None if choice is None else chosen_incident(data, choice, zone)
        text = why_answer(
            data, mask, options.terminal(language), resource, node, at, zone, moves=moves, form=form, chosen=chosen
        )
    screen.print_paged(text, pager=pager and form == "text")
    print_problems([*mask(data.encoding_doubts), *mask.warnings])
    exit_with_problems(problems)


def _is_resource(first: str, third: str | None, login: Login) -> bool:
    """Return whether the first argument names a resource of the running cluster, rather than a SOURCE."""
    if third is not None or not re.fullmatch(_RESOURCE_NAME, first):
        return False
    return bool(login.from_node) or not (os.path.lexists(first) or first.endswith(_FILE_SUFFIXES))


def why_answer(
    data: ClusterData,
    mask: Mask,
    terminal: Terminal,
    resource: str | None,
    node: str | None,
    at: str | None,
    zone: tzinfo | None,
    *,
    moves: bool,
    form: str = "text",
    chosen: Incident | None = None,
) -> str:
    """Return what the command prints."""
    if chosen and not moves:
        at = _moment_of(data, chosen)
    period = period_of(data, chosen, SCHEDULER_RUN) if chosen else ALL_TIMES
    at_us = None if moves or at is None else _asked_time(data, at, zone)
    state = None if moves else _evaluated_cib_at(data, at_us)
    question = _Question(
        data,
        mask,
        formatter=WhyText(data, mask, terminal),
        state=state,
        node=node,
        at_us=at_us,
        moves=moves,
        period=period,
    )
    if resource:
        names = [resource]
    elif chosen and chosen.downtimes:
        names = list(chosen.downtimes)
    else:
        names = _down_resources(data, state, at_us)
    if form == "json" and (moves or state or not resource):
        documents = [question.as_json(name, is_named=bool(resource)) for name in names]
        if resource:
            return as_json(documents[0] | guess_mark(data.zone))
        return as_json({"resources": documents, **guess_mark(data.zone)})
    text = "\n\n".join(question.text(name, is_named=bool(resource)) for name in names)
    return text or question.formatter.sentence(Phrase("In these files, ha-report found no resource that is down."))


class _Question(NamedTuple):
    """What is asked about each resource."""

    data: ClusterData
    mask: Mask
    formatter: WhyText
    state: EvaluatedCib | None  # None: no file has a CIB with a status
    node: str | None
    at_us: int | None
    moves: bool
    period: Window  # of the moves

    def text(self, resource: str, *, is_named: bool) -> str:
        """Return the answer for a terminal; raise UserError if nothing is known about a resource that the user named."""
        if self.moves:
            moves = self.formatter.moves(resource, self._moves(resource))
            if is_named:
                return moves
            return f"{self.formatter.sentence(self.mask(resource))}\n{moves}"
        if self.state is not None and (is_named or self._is_configured(resource)):
            return self.formatter.answers(self.state, self._answers(self.state, resource), self.node)
        return self._text_from_findings(resource, is_named=is_named)

    def _text_from_findings(self, resource: str, *, is_named: bool) -> str:
        """Return the findings on a `resource` that no CIB has.  The other answers do not load the planner."""
        diagnosed = findings_per_resource(self.data)
        findings = [finding for finding in diagnosed if resource in affected_resources(self.data, finding)]
        if findings:
            names = {resource, *primitives_in(self.data, resource)}
            plan = plan_of(PlanRequest(self.data, None, findings, (), diagnosed, only=names))
            return self.formatter.findings(resource, *self.mask((findings, plan)))
        unknown = Phrase("ha-report could not tell from these files why {resource} is where it is.", resource=resource)
        if is_named:
            raise UserError(f"{unknown}\n{_NEEDS_CIB}")
        return self.formatter.sentence(self.mask(unknown))

    def as_json(self, resource: str, *, is_named: bool) -> dict[str, Any]:
        """Return the answer as JSON data; without a CIB its list of nodes is empty."""
        if self.moves:
            return moves_as_data(self.data, self.mask, resource, self._moves(resource))
        if self.state is None or not (is_named or self._is_configured(resource)):
            return {"resource": self.mask(resource), "file": None, "time": None, "nodes": []}
        return answers_as_data(self.data, self.mask, self.state, self._answers(self.state, resource))

    def _moves(self, resource: str) -> list[Move]:
        return self.mask([move for move in moves_of(self.data, resource) if self.period.holds(move.time_us)])

    def _is_configured(self, resource: str) -> bool:
        return self.state is not None and bool(Explainer(self.state.placement).answers(resource))

    def _answers(self, state: EvaluatedCib, resource: str) -> list[PlacementAnswer]:
        answers = _answers(state, resource, self.node)
        if self.at_us is None:
            return self.mask(with_failure_causes(self.data, up_to_date_answers(self.data, answers), None))
        answers = [answer_at(self.data, answer, self.at_us) for answer in answers]
        return self.mask(with_failure_causes(self.data, answers, state.time_us))


def _moment_of(data: ClusterData, incident: Incident) -> str | None:
    """Return the time of the scheduler's input that held longest during an outage; None if the incident is not over.

    The last input only shows the service about to start.
    """
    if incident.end_us is None:
        return None
    period, outage = period_of(data, incident, SECOND), incident.main_outage
    times_us = [time_us for time_us, _ in scheduler_inputs(data) if period.holds(time_us)]
    if not times_us:
        raise UserError(
            f"These files contain no scheduler input from incident {incident.number}.\n"
            f"Add --moves, or see what the logs tell with `ha-report show --incident {incident.number}`."
        )
    end_us = (outage and outage.end and outage.end.latest_us) or incident.end_us
    begin_us = (outage and outage.begin.earliest_us) or times_us[0]
    limits_us = [min(max(time_us, begin_us), end_us) for time_us in (*times_us, end_us)]
    held_us = {time_us: until - since for time_us, (since, until) in zip(times_us, pairwise(limits_us), strict=True)}
    return instant(max(held_us, key=held_us.__getitem__)).isoformat()


def _down_resources(data: ClusterData, earlier: EvaluatedCib | None, at_us: int | None) -> list[str]:
    """Return the resources that are down when the files end, or that run nowhere at an earlier moment."""
    if earlier is None or at_us is None:
        state = present_state(data)
        return list(dict.fromkeys((*(outage.name for outage in state.outages), *state.fence_devices_down)))
    return [
        name
        for name, instances in instances_by_name(earlier.placement.cluster).items()
        if was_down_at(data, name, at_us)
        or not (any(instance.active_on for instance in instances) or was_running_at(data, name, at_us))
    ]


def _asked_time(data: ClusterData, at: str, zone: tzinfo | None) -> int:
    inputs = scheduler_inputs(data)
    if not inputs:
        raise UserError(
            "--at needs scheduler inputs, and these files contain none.\n"
            "Give a bundle with its pengine or scheduler directory (pe-input-*.bz2), or leave out --at."
        )
    last_us = last_of(inputs[-1][0], data.window_us[1])
    return options.parse_time_option("--at", at, zone or data.zone, instant(last_us))


def _evaluated_cib_at(data: ClusterData, at_us: int | None) -> EvaluatedCib | None:
    """Return the evaluation of the moment that the user asks for; None if no file has any state."""
    if at_us is None:
        return latest_evaluation(data)
    state = state_at(data, at_us)
    if state is None:
        first = time_with_zone(scheduler_inputs(data)[0][0], data.zone)
        raise UserError(f"No scheduler input is that old.\nThe first one is from {first}; give a later time with --at.")
    return evaluate_cib(data, state)


def _answers(state: EvaluatedCib, resource: str, node: str | None) -> list[PlacementAnswer]:
    cluster = state.placement.cluster
    answers = Explainer(state.placement).answers(resource)
    if not answers:
        names = dict.fromkeys(
            base_name(member.id) for top in cluster.resources for member in top.walk() if not member.removed
        )
        raise click.BadParameter(
            f"{resource!r} is not a resource of this cluster; {_available_names(names)}.", param_hint="RESOURCE"
        )
    if node is None:
        return answers
    chosen = [answer for answer in answers if answer.node.lower() == node.lower()]
    if not chosen:
        names = dict.fromkeys(answer.node for answer in answers)
        raise click.BadParameter(
            f"{node!r} is not a node of this cluster; {_available_names(names)}.", param_hint="NODE"
        )
    return chosen


def _available_names(names: dict[str, None]) -> str:
    shown = list(names)[:_MAX_NAMED]
    if len(names) > len(shown):
        return f"it has {listed(shown)} and {len(names) - len(shown)} more"
    return f"it has {listed(shown)}"
