"""Finds the typed command that killed a service, unmounted a file system or removed an address outside the cluster."""

from collections.abc import Mapping
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import agent_of, agent_type, parameters_of
from ha_report.cluster.model.core import FailedOperation
from ha_report.cluster.model.transcript import TypedCommand
from ha_report.cluster.service_names import matches_program_name, names_in_command, service_names
from ha_report.cluster.time_tolerances import CAUSE_TO_EFFECT
from ha_report.common.command_effects import Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.time_bounds import is_later
from ha_report.common.times import microseconds
from ha_report.history.changes.earlier_settings import parameters_at
from ha_report.history.transcripts import commands_before_failures

_KILL_BY_NUMBER = lazy_compile(r"(?:\S*/)?kill (?:-\w+ (?:[A-Z]+ )?)?\d[\d ]*")
_REMOVED_ADDRESS = lazy_compile(r" del(?:ete)? (?:dev \S+ )?(?:local )?(?P<address>[\da-fA-F]*[.:][\da-fA-F.:]+)")
_UNMOUNT = lazy_compile(r"(?:\S*/)?umount (?:-\S+ )*(?P<path>\S+).*")
_FIREWALL = lazy_compile(r"(?:\S*/)?ip6?tables ")  # it takes no address away


class Interference(NamedTuple):
    """A command that may have caused a failure."""

    command: TypedCommand
    names_resource: bool  # False: the paste does not show whose process, address or device it names


def typed_interference(data: ClusterData, failure: FailedOperation, effect: Effect) -> Interference | None:
    """Return the command with `effect` that was typed on the node of `failure` and may be the cause.

    The latest command that names the resource's service or address is preferred to one that only may concern it.
    """
    possible = None
    time_us = microseconds(failure.time) if failure.time else None
    is_last_change = True  # this command and all later ones bypass the cluster
    for command in commands_before_failures(data).get(min(failure.sources), ()):
        is_last_change = is_last_change and command.effect in (Effect.KILL, Effect.NETWORK)
        is_on_node = failure.node in command.nodes or not (command.nodes or command.host)
        if command.effect is not effect or not (command.interrupts and is_on_node):
            continue
        if not _may_follow(time_us, command, is_last_change=is_last_change):
            continue
        if command.effect is Effect.KILL:
            names_resource = _names_service(data, failure, command)
        else:
            names_resource = _names_address(parameters_at(data, failure.resource, time_us) or {}, command)
        if names_resource:
            return Interference(command, names_resource=True)
        if names_resource is None and possible is None:
            possible = Interference(command, names_resource=False)
    return possible


def _may_follow(failed_us: int | None, command: TypedCommand, *, is_last_change: bool) -> bool:
    """Say whether a failure at `failed_us` fits the statuses around `command`, and so is not older or much later.

    The failure may be later than the next status only if `is_last_change`: no command to the cluster has followed.
    """
    if failed_us is None:
        return command.earliest_us is not None and is_last_change  # the status before the command did not list it
    if command.earliest_us is None:
        is_after = command.latest_us is not None and failed_us >= command.latest_us - CAUSE_TO_EFFECT
    else:
        is_after = failed_us >= command.earliest_us
    return is_after and (is_last_change or not is_later(failed_us, command.latest_us or failed_us))


def _names_service(data: ClusterData, failure: FailedOperation, command: TypedCommand) -> bool | None:
    """Say whether `command` ends the service of `failure`; None if that is not known."""
    if command.resource:
        return command.resource == failure.resource
    if _KILL_BY_NUMBER.fullmatch(command.text):
        return None
    if unmount := _UNMOUNT.fullmatch(command.text):
        if agent_type(agent_of(data, failure.resource, failure.agent)) != "Filesystem":
            return False
        parameters = parameters_of(data, failure.resource)
        return parameters is None or unmount["path"].rstrip("/") in (value.rstrip("/") for value in parameters.values())
    program_names = service_names(data, failure.resource, failure.agent)
    return any(matches_program_name(name, program_names) for name in names_in_command(command.text))


def _names_address(parameters: Mapping[str, str], command: TypedCommand) -> bool | None:
    """Say whether `command` removes the address or the interface in `parameters`; None if that is not known."""
    if _FIREWALL.match(command.text):
        return False
    if removal := _REMOVED_ADDRESS.search(command.text):
        address = parameters.get("ip") or parameters.get("ipv6addr")
        return removal["address"].lower() == address.lower() if address else True
    if device := parameters.get("nic"):
        return device in (word.partition(":")[0] for word in command.text.split())
    return None
