"""What is left to say of a path that was in use, where no list of open files shows by whom."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.cluster.model.core import Source, has_name
from ha_report.cluster.nodes.node_paths import is_below
from ha_report.common.phrases import format_time
from ha_report.common.translation import Phrase
from ha_report.diagnosis.probes.inquiry import Inquiry
from ha_report.evidence.activities import Activity, activities_before
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.nodes.boots import boots_by_node
from ha_report.knowledge.actions import Verb
from ha_report.knowledge.model import Symptom
from ha_report.logs.lines.named_things import Message
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Purpose, Step, Steps

_MAX_SERVICES = 2


def services_naming(data: ClusterData, trouble: Trouble, directory: str) -> Iterator[Part]:
    """Yield the latest services whose command or messages name a path in `directory`, and whose end is not logged."""
    node, failed_us = trouble.node, trouble.time_us
    if node is None or failed_us is None or not directory.startswith("/") or directory == "/":
        return
    booted_us = max((boot.time_us for boot in boots_by_node(data).get(node, ()) if boot.time_us < failed_us), default=0)
    last_runs = {activity.name: activity for activity in activities_before(data, node, failed_us)}
    suspects = []
    for activity in last_runs.values():
        if _is_running_service(activity, booted_us) and (mention := _first_mention(activity, directory)):
            suspects.append((activity, *mention))
    for activity, path, source in suspects[-_MAX_SERVICES:]:
        sentence = Phrase(
            "{unit}, which names {path}, started at {time}, and the log does not show it ending.",
            unit=activity.name,
            path=path,
            time=format_time(activity.begin_us),
        )
        yield Part(Aspect.CAUSE, sentence, quotes(data, [source]))


def _is_running_service(activity: Activity, booted_us: int) -> bool:
    """Say whether `activity` is a service that started after `booted_us`, and whose end is not logged."""
    is_service = activity.name.endswith(".service") and activity.change is None and not activity.is_stop
    return is_service and activity.begin_us >= booted_us and activity.end_us is None


def _first_mention(activity: Activity, directory: str) -> tuple[str, Source] | None:
    """Return the first path in `directory` that `activity` names, and the line that does."""
    for text in activity.texts:
        for path in Message(text.words).paths:
            if is_below(path, directory):
                return path, text.source
    return None


def steps_after_reboot(inquiry: Inquiry, symptom: Symptom, steps: Steps) -> Steps:
    """Return `steps`, unless something was in use on a node that has booted since: nothing is then left to stop.

    A step that sets a parameter which the message names is still needed.
    """
    failed_us = inquiry.trouble.time_us
    if not (symptom.in_use and failed_us and inquiry.trouble.operation == "stop"):
        return steps
    if not any(boot.time_us > failed_us for boot in boots_by_node(inquiry.data).get(inquiry.node, ())):
        return steps
    words = {"node": inquiry.node, "resource": inquiry.resource}
    return (
        Step(
            Phrase(
                "{node} has booted since. Make whatever used {resource} there a resource that is ordered after it.",
                **words,
            ),
            purpose=Purpose.PREVENT,
        ),
        *(step for step in steps if _sets_named_parameter(inquiry, step)),
    )


def _sets_named_parameter(inquiry: Inquiry, step: Step) -> bool:
    names = (action.name for action in step.actions if action.verb is Verb.SET_PARAMETER and action.name)
    return any(has_name(message.words, name) for name in names for message in inquiry.messages)
