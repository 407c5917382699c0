"""What is known of a failure without a reason: the only meaning of its return code, and what failed with it.

Sources: `apache_monitor_basic()` of heartbeat/apache, `monitor_tomcat()` of heartbeat/tomcat and `clvmd_start()` of heartbeat/clvm in
resource-agents 4.x.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.diagnosis.advice import Command, services, storage, system
from ha_report.incident.configuration_lookups import parameters_of
from ha_report.incident.event_lookups import TimeIndex
from ha_report.incident.finding import Aspect, Part
from ha_report.incident.incident import Incident, per_incident
from ha_report.incident.model import OcfRc
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failures import failures
from ha_report.incident.phrases import listed
from ha_report.times import SECOND
from ha_report.translation import Phrase

_TOGETHER = 60 * SECOND


class Answer(NamedTuple):
    """The meaning of an agent's silent answer."""

    title: Phrase
    cause: Phrase
    look: Phrase
    command: Command


_PAGE = Phrase("Request the page as the agent does, on the node where the resource runs:")
_ANSWERS = {
    ("apache", "monitor", OcfRc.UNKNOWN_ERROR): Answer(
        Phrase("its status page did not answer as expected"),
        Phrase(
            "The server is running. The agent requests server-status locally, so mod_status must be enabled and the"
            " page allowed for localhost. A server that only speaks HTTPS needs an https address in statusurl."
        ),
        _PAGE,
        services.HTTP_STATUS,
    ),
    ("tomcat", "monitor", OcfRc.UNKNOWN_ERROR): Answer(
        Phrase("Tomcat is running, but did not answer at its statusurl"),
        Phrase("It is still starting, is hung, or listens on a different port from the one in statusurl."),
        Phrase("Read its log on the node:"),
        services.TOMCAT_LOG,
    ),
    ("clvm", "start", OcfRc.NOT_RUNNING): Answer(
        Phrase("clvmd exited right after starting"),
        Phrase(
            "It exits immediately if dlm is not running on the node, or if lvm.conf does not have locking_type = 3."
            " LVM 2.03 and later have no clvmd: the agents lvmlockd and LVM-activate replace it."
        ),
        Phrase("Check what it wrote to the system log:"),
        storage.CLVMD_LOG,
    ),
}
_AGENT_FILES = Phrase("Compare the agent's file with the one on a node where it works:")
# Of any agent: OCF resource agent API, "Exit Status Codes".
_OF_ANY_AGENT = {
    OcfRc.INSUFFICIENT_PRIV: Answer(
        Phrase("insufficient privileges: its agent cannot be executed, or is denied access to something"),
        Phrase(
            "The cluster returns this if the agent's file is not executable. The agent returns it if it cannot use a"
            " file or an account. SELinux can cause both."
        ),
        _AGENT_FILES,
        system.ALL_AGENT_FILES,
    ),
    OcfRc.UNIMPLEMENTED: Answer(
        Phrase("its agent does not implement this operation"),
        Phrase(
            "The configuration asks for more than the agent can do, such as a promotion, a notification or a live"
            " migration. An init script also returns this for an action that it lacks."
        ),
        _AGENT_FILES,
        system.ALL_AGENT_FILES,
    ),
}


def meaning_of(failure: Failure) -> Answer | None:
    """Return the meaning of a failure without a reason; None if the agent can have several reasons for it.

    If no file names the agent, a resource that is called like it, as clones of "clvmd" are, is taken for one of its kind.
    """
    for (agent, operation, rc), answer in _ANSWERS.items():
        is_agent = failure.agent_type == agent or (failure.agent_type is None and agent in failure.resource.lower())
        if is_agent and (operation, rc) == (failure.operation, failure.rc) and not failure.timed_out:
            return answer
    return (
        None if failure.timed_out else next((answer for rc, answer in _OF_ANY_AGENT.items() if rc == failure.rc), None)
    )


def steps_of(incident: Incident, failure: Failure, answer: Answer) -> tuple[str, ...]:
    """Return how to look closer, with the parameters of the resource in the command."""
    parameters = parameters_of(incident, failure.resource) or {}
    return answer.look, answer.command.filled(parameters) or answer.command


def what_may_be_missing(incident: Incident, failure: Failure) -> Iterator[Part]:
    """Yield the causes of a bare 5 (not installed); the agent itself is there if it runs another resource on that node."""
    node = failure.node or Phrase("the node")
    alike = (state for state in incident.resources if state.agent and state.agent == failure.agent)
    if other := next(
        (state for state in alike if state.node == failure.node and state.runs and not state.failed), None
    ):
        yield Part(
            Aspect.RULED_OUT,
            Phrase("The agent itself is installed: it runs {resource} on {node}.", resource=other.id, node=node),
        )
    yield Part(
        Aspect.OPEN,
        Phrase(
            "Possible causes: {node} lacks a program that the agent calls; a configuration file or a directory of {resource} is"
            " missing or wrong there.",
            node=node,
            resource=failure.resource,
        ),
    )


def failed_alike(incident: Incident, failure: Failure) -> Iterator[Part]:
    """Yield which other resources failed in the same way at the same time, as one cause is likelier than several."""
    at = failure.time_us
    alike = _by_result(incident).get((failure.node, failure.operation, failure.rc, failure.timed_out))
    near = alike.touching(at - _TOGETHER, at + _TOGETHER) if alike and at is not None else []
    names = [other.resource for other in near if other.resource != failure.resource]
    if names and failure.node and failure.timed_out:
        yield Part(
            Aspect.OPEN,
            Phrase(
                "{resources} timed out on {node} at the same time, so the cause is more likely the node (its load or its"
                " disks) than any one resource.",
                resources=listed(names),
                node=failure.node,
            ),
        )
    elif names and failure.node:
        yield Part(
            Aspect.OPEN,
            Phrase(
                "{resources} failed on {node} in the same way at that time, perhaps for the same reason.",
                resources=listed(names),
                node=failure.node,
            ),
        )


@per_incident
def _by_result(incident: Incident) -> dict[tuple[object, ...], TimeIndex[Failure]]:
    """Return the failures that have a time, by node, operation and result."""
    found: dict[tuple[object, ...], list[Failure]] = defaultdict(list)
    for failure in failures(incident):
        if failure.time_us is not None:
            found[failure.node, failure.operation, failure.rc, failure.timed_out].append(failure)
    return {key: TimeIndex(alike, lambda each: (each.time_us or 0, each.time_us or 0)) for key, alike in found.items()}
