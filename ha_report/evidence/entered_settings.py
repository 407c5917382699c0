"""The changes that people made to the parameters and timeouts of a resource, from any file that shows them.

Syslog has no line on a change of the configuration.  It has the sudo command, the restart that the scheduler plans,
and often the earlier value, in what the agent logged at its last good start.
"""

import re
import shlex
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.event_lookups import between, timed_events_of
from ha_report.cluster.grouping import grouped
from ha_report.cluster.model.changes import CHANGED, COMMAND, DELETED, SETTING, Change
from ha_report.cluster.model.core import Source
from ha_report.cluster.time_order import TimeRange
from ha_report.cluster.time_tolerances import CLOCK_SKEW, SLOW_COMMAND, USUAL_TIMEOUT
from ha_report.common.safe_regex import lazy_compile
from ha_report.history.changes.all_changes import changes_of
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.knowledge.actions import Action, Verb
from ha_report.knowledge.typed_commands import meaning_of
from ha_report.logs.reader.node_messages import node_messages

_PARAMETER = "params "
# What IPaddr2 and Filesystem of resource-agents log at a start.  The groups are named after their parameters.
_START_MESSAGES = (
    lazy_compile(r"Adding inet6? address (?P<ip>[\da-f.:]+)/(?P<cidr_netmask>\d+) .*?to device (?P<nic>\S+)"),
    lazy_compile(r"Running start for (?P<device>/\S+) on (?P<directory>/\S+)"),
)
_TIMEOUT = lazy_compile(r" op (?P<operation>start|stop|monitor|promote|demote)(?: \S+=\S+)*? (?P<timeout>timeout=\w+)")


def parameter_of(change: Change) -> str | None:
    """Return the parameter that `change` sets or deletes.  Without a CIB, a logged change has only the parameter's id."""
    if not change.name_text.startswith(_PARAMETER):
        return None
    name = change.name_text.removeprefix(_PARAMETER).removeprefix(f"{change.subject}-")
    return name.removeprefix("instance_attributes-")


def entered_settings(data: ClusterData, resource: str) -> list[Change]:
    """Return the changes to the parameters and operations of `resource`, in order."""
    return _settings_by_resource(data).get(resource, [])


@per_cluster
def _settings_by_resource(data: ClusterData) -> dict[str, list[Change]]:
    changes = changes_of(data)
    recorded = [each for each in changes if each.kind == SETTING and each.name_text.startswith((_PARAMETER, "op "))]
    settings = grouped(recorded, lambda change: (change.subject, parameter_of(change) or change.name))
    for command in changes:
        for typed in _typed_settings(command) if command.kind == COMMAND or command.is_unspecified else ():
            _add_typed(settings.setdefault((typed.subject, parameter_of(typed) or typed.name), []), typed)
    in_order = sorted((each for same in settings.values() for each in same), key=lambda change: change.time_us)
    return grouped(in_order, lambda change: change.subject)


def _add_typed(same_setting: list[Change], typed: Change) -> None:
    """Add `typed` to the changes in `same_setting`, or name the author of the one that records it."""
    for index, change in enumerate(same_setting):
        is_then = (change.since_us or change.time_us) - SLOW_COMMAND <= typed.time_us <= change.time_us + CLOCK_SKEW
        if is_then and (typed.after or "") in (change.after or ""):
            same_setting[index] = change._replace(user=typed.user)
            return
    same_setting.append(typed)


def _typed_settings(command: Change) -> Iterator[Change]:
    """Yield the settings that the sudo `command` asks for.  Their earlier values are not known."""
    if not command.command_text.startswith(("pcs ", "crm")):
        return
    try:
        words = shlex.split(command.command_text)
    except ValueError:  # an older sudo logs the arguments unquoted
        words = command.command_text.split()
    meaning = meaning_of(*words)
    if meaning is None or meaning.resource is None:
        return
    setting = command._replace(kind=SETTING, effect=CHANGED, subject=meaning.resource, resources=(meaning.resource,))
    yield from (_with_value(setting, action) for action in meaning.actions if action.verb is Verb.SET_PARAMETER)
    if words[:3] == ["pcs", "resource", "update"]:
        for match in _TIMEOUT.finditer(command.command_text):
            yield setting._replace(name=f"op {match['operation']}", after=match["timeout"])


def _with_value(setting: Change, action: Action) -> Change:
    effect = DELETED if action.value is None else CHANGED
    return setting._replace(effect=effect, name=f"{_PARAMETER}{action.name}", after=action.value)


def redefinition_in(data: ClusterData, resource: str, period: TimeRange) -> Change | None:
    """Return the first change to `resource` in `period` for which the scheduler restarted it, without its content."""
    for plan in between(timed_events_of(data, "action-planned"), period.begin_us, period.end_us):
        if plan.base_resource == resource and plan.reason == "resource definition change":
            return Change(plan.time_us, SETTING, CHANGED, resource, sources=(Source(plan.file, plan.line),))
    return None


@per_cluster
def values_at_last_start(data: ClusterData, resource: str, before_us: int) -> dict[str, str]:
    """Return the parameters that the agent of `resource` logged at its last good start before `before_us`."""
    run = last_good_run(data, resource, None, before_us)
    if run is None:
        return {}
    tag = re.compile(rf"\({re.escape(resource)}\)")
    period = TimeRange(run.begin_us - USUAL_TIMEOUT, run.begin_us)
    for message in reversed(node_messages(data, run.node, period, lambda line: tag.search(line) is not None)):
        for pattern in _START_MESSAGES:
            if match := pattern.search(message.text):
                return match.groupdict()
    return {}
