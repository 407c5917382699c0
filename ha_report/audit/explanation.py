"""Why a service is down after a rehearsed failure: the last causes behind the scheduler's reasons."""

import re
from collections.abc import Iterator

from ha_report.audit.cause import Cause, in_cib
from ha_report.audit.play import Played
from ha_report.diagnosis.advice import networking, watch_attributes
from ha_report.diagnosis.checks.cluster import using
from ha_report.diagnosis.placement_remedies import is_after_failure, remedies
from ha_report.incident.audit_result import Ending, Fate
from ha_report.incident.configuration import ConfiguredResource
from ha_report.incident.configuration_lookups import agent_type, primitives_in
from ha_report.incident.constraints import constraints
from ha_report.incident.incident import Incident
from ha_report.placement.cib.values import line_of
from ha_report.placement.cluster_model import Moment
from ha_report.placement.model import Node
from ha_report.placement.reasons.explain import Explainer
from ha_report.placement.reasons.nodes import node_reasons
from ha_report.placement.reasons.reason import Answer, NodeVerdict, Reason
from ha_report.translation import Phrase

# The agent can set a promotion score at any time, and what is not explained is not proven.
_UNCERTAIN = ("no-promotion-score", "unexplained", "node-pending", "waits-for-node")
# Preferences and counts: they say where a resource would rather be, and only matter if nothing else explains.
_PREFERENCES = ("apart", "avoids", "equal", "near", "prefers", "score", "stickiness")
_MINOR = (*_PREFERENCES, "clone-max", "clone-node-max", "promoted-max", "unexplained")
_PLACED_BY_DESIGN = ("location", "opt-in", "discovery", "remote-node", "anti-colocation")
# Agents that measure a node's network, with the attribute that they set unless the parameter name has another.
_OF_CONNECTIVITY = {"ping": "pingd", "pingd": "pingd", "ethmonitor": "ethmonitor-{interface}"}
_ONLY_NODE = Cause("only-node", Phrase("The cluster has no other node."))
_OF_LOST_NODES = ("node-lost", "node-lost-for-good", "node-offline", "remote-offline", "guest-offline")


class Explanation:
    """Explains the end of one failure, which happened on `node`."""

    def __init__(self, incident: Incident, file: str, played: Played, node: str) -> None:
        self._incident, self._file, self._played, self._node = incident, file, played, node
        self._explainer = Explainer(played.after)

    def causes(self, fate: Fate, first_stopped: str | None) -> list[Cause]:
        """Return one or more causes for each node that could have taken the service, without the failure itself."""
        moment = self._played.after.moment
        containers = {node.name for node in moment.nodes if node.is_in_bundle}
        answers = [row for row in self._explainer.answers(first_stopped or fate.service) if row.node not in containers]
        if fate.ending is Ending.UNPROMOTED:
            answers = [answer for answer in answers if answer.verdict is NodeVerdict.RUNS]
        found = [cause for answer in answers for cause in self._of_answer(answer)]
        found = [*self._played.failed.get(fate.service, ()), *found]
        distinct = list({str(cause.sentence): cause for cause in found}.values())
        causes = [cause for cause in distinct if cause.kind not in _MINOR]
        if not causes:
            is_alone = all(answer.node == self._node for answer in answers) and fate.ending is not Ending.UNPROMOTED
            return [_ONLY_NODE] if is_alone else [cause._replace(is_certain=False) for cause in distinct]
        if not all(cause.kind in _PLACED_BY_DESIGN for cause in causes):
            return causes
        # A constraint on one member, or on another resource, may not have been meant for the whole service.
        own = (None, fate.service, *(fate.stopped or ()), *self._only_member(fate.service))
        return [cause._replace(is_certain=False, is_intended=cause.resource in own) for cause in causes]

    def _only_member(self, service: str) -> list[str]:
        members = primitives_in(self._incident, service)
        return members if len(members) == 1 else []

    def _of_answer(self, answer: Answer) -> Iterator[Cause]:
        """Yield all that has to change on a node; on that of the failure, only what holds for all nodes."""
        last = [leaf for reason in answer.reasons for leaf in _last_reasons(reason)]
        if answer.node == self._node:
            last = [reason for reason in last if reason.node is None]
        direct = [reason for reason in last if reason.kind not in ("colocation", "with-group") and "waits-" not in reason.kind]  # fmt: skip
        for reason in direct or (last if answer.node != self._node else ()):
            yield from self._of_reason(reason)

    def _of_reason(self, reason: Reason) -> Iterator[Cause]:
        if reason.kind in _OF_LOST_NODES and (reason.node == self._node or reason.kind == "guest-offline"):
            return
        if is_after_failure(reason) and not reason.line:  # one that the rehearsal added
            starts = self._played.barred
            yield from (cause for cause in starts if cause.resource == reason.resource and reason.node in (None, cause.node))  # fmt: skip
            return
        cause = _cause(self._incident, self._file, reason)
        yield self._by_attribute(cause, reason) if reason.kind == "location" else cause

    def _by_attribute(self, cause: Cause, reason: Reason) -> Cause:
        """Return a ban as what it is if its rule follows an attribute of the node: that may be a state, and no decision."""
        incident, node = self._incident, self._played.after.moment.node(reason.node or "")
        rows = (row for row in constraints(incident, "location") if row.id == reason.element)
        named = {word for row in rows for word in re.findall(r"[\w.-]+", row.text) if word not in row.resources}
        for resource in using(incident, *_OF_CONNECTIVITY, "attribute"):
            default = _OF_CONNECTIVITY.get(agent_type(resource.agent) or "", f"opa-{resource.id}")
            default = default.replace("{interface}", resource.parameters.get("interface", ""))
            name = resource.parameters.get("name") or default
            if name in named and node is not None:
                is_measured = agent_type(resource.agent) in _OF_CONNECTIVITY
                return (
                    self._cut_off(cause, reason, node, resource, name)
                    if is_measured
                    else cause._replace(kind="node-attribute")
                )
        attributes = (name for other in self._played.after.moment.nodes for name in other.attributes)
        return cause if named.isdisjoint(attributes) else cause._replace(kind="node-attribute", is_certain=False)

    def _cut_off(self, ban: Cause, reason: Reason, node: Node, resource: ConfiguredResource, name: str) -> Cause:
        """Return a ban by the attribute `name`, in which a resource has what it measured of a node's network."""
        value = node.attributes.get(name)
        words = {
            "node": node.name,
            "name": name,
            "resource": resource.id,
            "id": reason.element,
            "other": reason.resource,
        }
        sentence = (
            Phrase(
                "{resource} has not measured the connectivity of {node} ({name} is not set), so {id} keeps {other} away.",
                **words,
            )
            if value is None
            else Phrase(
                "{node} lacks connectivity: {resource} has set {name} to {value}, so {id} keeps {other} away.",
                value=str(value),
                **words,
            )
        )
        step = Phrase(
            "Repair the network of {node}, and make sure that {resource} runs there. Then check {name}:", **words
        )
        hosts = resource.parameters.get("host_list", "").split()[:1]
        pings = (networking.REACHABLE.given(ip=host).on(node.name) for host in hosts)
        sources, fix = (
            (*in_cib(self._file, line_of(value)), *ban.sources),
            (step, *pings, watch_attributes(self._incident)),
        )
        return ban._replace(kind="no-connectivity", sentence=sentence, sources=sources, fix=fix)


def absent_nodes(incident: Incident, file: str, moment: Moment) -> list[Cause]:
    """Return why a cluster has only one node online."""
    absent = (node for node in moment.nodes if not node.is_remote and (node.unclean or not node.online))
    causes = [_cause(incident, file, next(node_reasons(moment, node))) for node in absent]
    return causes or [_ONLY_NODE]


def _cause(incident: Incident, file: str, reason: Reason) -> Cause:
    sentence, is_certain = Phrase("{sentence}.", sentence=reason.text), reason.kind not in _UNCERTAIN
    lines, fix = in_cib(file, reason.line), remedies(incident, reason)
    return Cause(reason.kind, sentence, lines, fix, is_certain, reason.resource, reason.node)


def _last_reasons(reason: Reason) -> Iterator[Reason]:
    if not reason.because:
        yield reason
    for cause in reason.because:
        yield from _last_reasons(cause)
