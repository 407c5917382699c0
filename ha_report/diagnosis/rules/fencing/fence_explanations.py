"""Explains why a fence device did not work, by its agent's messages and their symptom."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING, NamedTuple

from ha_report.diagnosis.advice import fence_devices_now, try_fence_device
from ha_report.diagnosis.investigation.candidate_tests import Line, Scene
from ha_report.diagnosis.investigation.candidates import Verdict
from ha_report.diagnosis.investigation.symptom_match import FoundSymptom, symptom_in_messages
from ha_report.diagnosis.rules.fencing.fencing_by_others import PASSES_ON, steps_in_pacemaker
from ha_report.diagnosis.symptom_search import cause_of, examined, names_of, references_of
from ha_report.files.safe_regex import when_used
from ha_report.incident.configuration_lookups import agent_of, agent_type
from ha_report.incident.lines.message_clarity import clearest_message
from ha_report.incident.model import Event
from ha_report.incident.nodes.fence_devices import (
    BOARD_AGENTS,
    FOR_TESTS,
    fence_devices,
    has_worked,
    program_of,
    words_of_agent,
)
from ha_report.translation import Phrase

if TYPE_CHECKING:
    from ha_report.incident.incident import Incident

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


class Explanation(NamedTuple):
    """Why a fence device did not work, as far as it is known."""

    device: str | None  # the resource
    program: str | None  # the agent
    seen: FoundSymptom | None
    names: Mapping[str, str]
    words: str | None  # the agent's message
    lines: tuple[Event, ...]  # that prove it
    verdict: Verdict | None = None  # the texts of `seen`

    @property
    def reason(self) -> str | None:
        """Return the reason in the words of the symptom, or else of the agent."""
        return self.verdict.title if self.verdict else self.words

    @property
    def symptom(self) -> str | None:
        """Return the id of the symptom."""
        return self.seen.symptom.id if self.seen else None

    def causes(self) -> Iterator[str]:
        """Yield the sentences on the cause."""
        if self.seen and self.verdict:
            yield from (*cause_of(self.seen, self.verdict), *(part.sentence for part in self.verdict.parts))

    def remedy(self, incident: Incident, target: str | None = None) -> tuple[str, ...]:
        """Return the steps to repair the device, first those that change nothing."""
        if self.device == PASSES_ON:
            return steps_in_pacemaker(incident)
        if self.device is None:
            devices = fence_devices_now(incident)
            if self.verdict is None:
                return (
                    Phrase("Repair the fence device: its address, credentials or network. List the devices:"),
                    devices,
                )
            which = Phrase("Find out which device it is, and replace DEVICE below with its name:")
            return (which, devices, *self.verdict.remedy)
        if self.verdict:
            return self.verdict.remedy
        first = Phrase("Repair the fence device {device}: its address, credentials or network.", device=self.device)
        return (first, *try_fence_device(incident, self.device, target))

    def references(self) -> tuple[str, ...]:
        """Return the references of the symptom."""
        return references_of(self.seen.symptom) if self.seen else ()


def explain(
    incident: Incident,
    statements: Iterable[Event],
    device: str | None,
    node: str | None,
    target: str | None = None,
    more: Iterable[str | None] = (),
) -> Explanation:
    """Explain why a fence device did not work when `node` used it to fence `target`; `more` are reasons of daemons."""
    # The return code of a cluster-glue plugin says less than its messages.
    lines = tuple(sorted(statements, key=lambda event: event.kind == "fencing-plugin-failed"))
    program = agent_type(agent_of(incident, device)) if device else None
    program = program or next((name for event in lines if (name := program_of(event)) and name != device), None)
    others = [text for text in more if text]
    texts = [*map(words_of_agent, lines), *(event.text for event in lines), *others]
    longest_first = sorted(texts, key=len, reverse=True)  # a longer text has more names
    found_symptom = symptom_in_messages(_agent(program, device), longest_first)
    names: dict[str, str] = {}
    verdict = None
    if found_symptom is not None:
        names = names_of(incident, found_symptom, device, node, "fencing")
        names |= {"agent": program} if program else {}
        names |= {} if device else {"resource": "DEVICE"}
        names |= {"plug": target} if target else {}
        row = found_symptom.symptom
        lines = tuple(sorted(lines, key=lambda event: row.search(words_of_agent(event)) is None))
        scene = Scene(names, tuple(map(Line, (found_symptom.message, *texts))), device, node)
        found_symptom, verdict = examined(incident, found_symptom, scene)
    return Explanation(device, program, found_symptom, names, _best_message(lines), lines, verdict)


def _agent(program: str | None, device: str | None) -> str:
    """Return the agent's name as in symptoms; an unknown agent gets only the symptoms of all fence agents."""
    if program and program.startswith(("fence_", "external/")):
        return f"stonith:{program}"
    return "stonith:fence_ipmilan" if "ipmi" in (device or "").lower() else "stonith:fence_unknown"


def _best_message(lines: Iterable[Event]) -> str | None:
    """Return the agent's clearest message, or the meaning of a plugin's return code."""
    found: list[str] = []
    for event in lines:
        if event.kind == "fencing-plugin-failed" and event.pid is not None:
            return _PLUGIN_ANSWERS.get(event.rc or 0, Phrase("the plugin reports an internal error"))
        text = _HEAD.sub("", words_of_agent(event)).rstrip(".")
        if text and not text.isdigit():
            found.append(text if len(text) <= _LONGEST else f"{text[:_LONGEST]}...")
    return clearest_message(found)


def type_for_tests(incident: Incident, device: str | None) -> str | None:
    """Return the type of the device, or of all devices, if it is only for tests and cannot fence a node that is down."""
    types = {agent_type(agent_of(incident, name)) for name in ([device] if device else fence_devices(incident))}
    return next(iter(types), None) if types and types <= FOR_TESTS else None


def lost_power(incident: Incident, explanation: Explanation, target: str) -> Iterator[str]:
    """Yield a sentence if a management board worked earlier, and does not answer since its machine was lost."""
    device = explanation.device
    if device is None or explanation.symptom not in _UNREACHABLE or not has_worked(incident, device):
        return
    if agent_type(agent_of(incident, device)) in BOARD_AGENTS:
        yield Phrase(
            "{device} worked before, but has not answered since {node} was lost. It is a BMC inside that machine, and"
            " most likely lost power along with it. Add a second way to fence {node}.",
            device=device,
            node=target,
        )
