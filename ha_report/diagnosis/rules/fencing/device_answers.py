"""What a fence device answered when it did not work, and how to repair it."""

from collections.abc import Callable, Iterable, Iterator

from ha_report.diagnosis.advice import fence_devices_now, try_fence_device
from ha_report.diagnosis.explained_finding import Frame, explained, hypothesis_of
from ha_report.diagnosis.investigation.explain import explain
from ha_report.diagnosis.investigation.row_search import row_for
from ha_report.diagnosis.rules.fencing.fencing_by_others import PASSES_ON, steps_in_pacemaker
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import agent_of, agent_type
from ha_report.incident.finding import Finding
from ha_report.incident.incident import Incident
from ha_report.incident.lines.message_clarity import clearest_message
from ha_report.incident.nodes.fence_devices import BOARD_AGENTS, FOR_TESTS, fence_devices, has_worked, words_of_agent
from ha_report.incident.trouble import Trouble
from ha_report.translation import Phrase

_HEAD = when_used(r"^(?:\d{4}/\d\d/\d\d_[\d:]+\s+|Failed: |ERROR:? |\w+: (?=cannot|could)|external_\w+: )+")
_UNREACHABLE = (
    "fence-login",
    "fence-timed-out",
    "fence-board-no-state",
    "fence-ipmi-login",
)  # symptoms of a device that does not answer
_LONGEST = 240  # characters of an agent's words in a title
# Return codes of cluster-glue's plugins (include/stonith/stonith.h); fence_legacy prints nothing else.
_PLUGIN_ANSWERS = {
    1: Phrase("its configuration is wrong"),
    2: Phrase("the device cannot be reached, or refuses the login"),
    3: Phrase("a parameter is not valid"),
    4: Phrase("the device does not know the node"),
    5: Phrase("the reset failed"),
    6: Phrase("the device did not answer in time"),
    7: Phrase("the outlet is switched off"),
}


def answer_of(trouble: Trouble) -> str | None:
    """Return the agent's clearest message, or the meaning of a plugin's return code."""
    found: list[str] = []
    for event in trouble.reports:
        if event.kind == "fencing-plugin-failed" and event.pid is not None:
            return _PLUGIN_ANSWERS.get(event.rc or 0, Phrase("the plugin reports an internal error"))
        text = _HEAD.sub("", words_of_agent(event)).rstrip(".")
        if text and not text.isdigit():
            found.append(text if len(text) <= _LONGEST else f"{text[:_LONGEST]}...")
    return clearest_message(found)


def repair(incident: Incident, device: str | None, target: str | None = None) -> tuple[str, ...]:
    """Return the steps to repair a device whose answer no row knows, first those that change nothing."""
    if device == PASSES_ON:
        return steps_in_pacemaker(incident)
    if device is None:
        first = Phrase(
            "Check the address and credentials of the fence device, and the network to it. List the devices:"
        )
        return first, fence_devices_now(incident)
    first = Phrase(
        "Check the address and credentials of the fence device {device}, and the network to it.", device=device
    )
    return first, *try_fence_device(incident, device, target)


def with_explanation(
    incident: Incident, draft: Finding, trouble: Trouble, title_for: Callable[[str], str], after: Iterable[str]
) -> Finding:
    """Return a finding with the explanation of a device's answer; `after` are the steps that follow the repair."""
    which = Phrase("Find out which device it is, and replace DEVICE below with its name:")
    frame = Frame(title_for, () if trouble.resource else (which, fence_devices_now(incident)), tuple(after))
    return explained(incident, draft, explain(incident, trouble, hypothesis_of(draft)), frame)


def type_for_tests(incident: Incident, device: str | None) -> str | None:
    """Return the type of the device, or of all devices, if it is only for tests and cannot fence a node that is down."""
    types = {agent_type(agent_of(incident, name)) for name in ([device] if device else fence_devices(incident))}
    return next(iter(types), None) if types and types <= FOR_TESTS else None


def lost_power(incident: Incident, trouble: Trouble, target: str) -> Iterator[str]:
    """Yield a sentence if a management board worked earlier, and does not answer since its machine was lost."""
    device, found = trouble.resource, row_for(incident, trouble)
    if device is None or found is None or found.symptom.id not in _UNREACHABLE or not has_worked(incident, device):
        return
    if agent_type(agent_of(incident, device)) in BOARD_AGENTS:
        yield Phrase(
            "{device} worked before, but has not answered since {node} was lost. It is a BMC inside that machine, and"
            " most likely lost power along with it. Add a second way to fence {node}.",
            device=device,
            node=target,
        )
