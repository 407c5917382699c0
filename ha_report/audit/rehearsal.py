"""Simulates the loss of each node and the failure of each resource; the audit calls this the rehearsal."""

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple

from ha_report.audit.failover_obstacle import FailoverObstacle, cib_sources
from ha_report.audit.fencing import FencingSetup
from ha_report.audit.last_success import with_last_run
from ha_report.audit.present_outages import present_outages
from ha_report.audit.problems import ProblemKind, ScenarioOutcome, ServiceProblem, scenarios_and_problems
from ha_report.audit.quorum import quorum_after
from ha_report.audit.resource_components import ResourceComponents
from ha_report.audit.resource_failures import Reaction, failing_instances, monitor_interval_ms, reaction_to
from ha_report.audit.simulate_failure import (
    SimulationResult,
    impact_on_service,
    possible_obstacles,
    simulate,
    stopped_members,
)
from ha_report.audit.simulated_cluster import Baseline, Instance
from ha_report.audit.why_service_is_down import ScenarioExplainer, absent_node_obstacles
from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import primitives_in
from ha_report.cluster.model.core import OcfRc
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.placement import what_if
from ha_report.placement.cib.operations import OnFail
from ha_report.placement.cib_at_time import EvaluatedCib, StateFile, latest_configuration, latest_evaluation, time_of
from ha_report.placement.model import Node
from ha_report.results.audit import (
    AuditedService,
    FenceTrial,
    OutageState,
    PreconditionState,
    Rehearsal,
    Scenario,
    ServiceImpact,
    ServiceOutcome,
)

_DOWN_OUTCOMES = (ServiceOutcome.DOWN, ServiceOutcome.PARTLY_DOWN, ServiceOutcome.UNPROMOTED)
_MAX_WORK = 300_000  # resources times nodes, over all failures of resources: some seconds
NO_CIB = Phrase("No failover was rehearsed: that needs the CIB as XML (cib.xml, or the output of `cibadmin --query`).")


def rehearsal_of(data: ClusterData, trials: Sequence[FenceTrial] = (), *, with_resources: bool = True) -> Rehearsal:
    """Simulate the loss of each node and, if `with_resources` is true, the failure of each resource."""
    state: EvaluatedCib | StateFile | None
    if state := latest_evaluation(data):
        baseline = Baseline.from_placement(state.placement)
    elif state := latest_configuration(data):
        baseline = Baseline.from_cib(state.root, time_of(data, state))
    else:
        return Rehearsal(notes=(NO_CIB,))
    baseline = baseline.with_later_holds(data)
    simulator = _Simulator(data, baseline, state.file, trials)
    outcomes = []
    if any(baseline.running.values()):
        outcomes = [simulator.node_loss_outcome(node) for node in baseline.cluster.nodes if _can_be_lost(node)]
        if with_resources:
            outcomes += simulator.resource_failure_outcomes()
    outages = {name: outage.state for outage in reversed(present_outages(data)) for name in outage.resources}
    services = tuple(_audited_service(data, name, instances, outages) for name, instances in baseline.running.items())
    in_doubt = {
        *baseline.unsettled_services,
        *simulator.skipped,
        *(service.name for service in services if service.outage or baseline.is_status_assumed),
    }
    outcomes = [_with_doubts(outcome, in_doubt) for outcome in outcomes]
    notes = tuple(_notes(baseline, state, sum(simulator.skipped.values())))
    return Rehearsal(services, *scenarios_and_problems(data, outcomes), notes)


def _can_be_lost(node: Node) -> bool:
    """Return whether a node is a machine that is up; a guest node is lost with the resource in which it runs."""
    return node.online and not node.unclean and not node.is_guest


def _with_doubts(outcome: ScenarioOutcome, services: set[str]) -> ScenarioOutcome:
    """Mark the results for `services` as not certain; all of them, if quorum or fencing may be lacking."""
    scenario = outcome.scenario
    states = {precondition.holds for precondition in (scenario.quorum, scenario.fencing) if precondition}
    is_sound = states <= {PreconditionState.YES, PreconditionState.NOT_USED}
    impacts = tuple(row._replace(is_certain=is_sound and row.service not in services) for row in scenario.impacts)
    return outcome._replace(scenario=scenario._replace(impacts=impacts))


def _audited_service(
    data: ClusterData, name: str, instances: list[Instance], outages: Mapping[str, OutageState]
) -> AuditedService:
    """Return where a service runs, and which of its members are out; `outages` is by primitive."""
    served = [instance for instance in instances if not instance.resource.is_connection]
    promoted = {instance.host.name for instance in served if instance.promoted}
    service = AuditedService(name, tuple(sorted({instance.host.name for instance in served})), tuple(sorted(promoted)))
    members = primitives_in(data, name)
    for state in OutageState:
        if out := [member for member in members if outages.get(member) is state]:
            return service._replace(outage=state, members_out=() if out == members else tuple(out))
    return service


def _notes(baseline: Baseline, state: EvaluatedCib | StateFile, skipped_count: int) -> Iterator[str]:
    if baseline.is_status_assumed:
        yield Phrase(
            "{file} has no status. The rehearsal assumes that all nodes are online and that nothing has failed.", file=state.file
        )  # fmt: skip
    elif state.time_us is not None:
        yield Phrase("The rehearsal starts from the scheduler's last input, {file}.", file=state.file)
    if not baseline.running:
        yield Phrase("{file} has no resources other than fence devices.", file=state.file)
    if stopped := [name for name, instances in baseline.running.items() if not instances]:
        yield Phrase("Not rehearsed, as stopped already: {resources}.", resources=listed(stopped))
    if unsettled := baseline.unsettled_services:
        yield Phrase(
            "The cluster was about to start, move or recover {resources}. It is not known how that ended, and so the results"
            " for these are not certain.",
            resources=listed(unsettled),
        )
    if skipped_count:
        yield Phrase.counted(
            "The failure of {count} resource was not rehearsed, as too many resources depend on each other.",
            "The failures of {count} resources were not rehearsed, as too many resources depend on each other.",
            skipped_count,
        )


class _PlannedFailure(NamedTuple):
    """A resource whose failure is to be rehearsed."""

    service: str
    instance: Instance
    reaction: Reaction


class _Simulator:
    """Simulates the failures of one cluster."""

    def __init__(self, data: ClusterData, baseline: Baseline, file: str, trials: Sequence[FenceTrial]) -> None:
        self._data, self._baseline, self._file = data, baseline, file
        self._fencing = FencingSetup(data, baseline, file, trials)
        self._components = ResourceComponents(baseline)
        self.skipped: dict[str, int] = {}  # by service, the number of failures that were not rehearsed

    def node_loss_outcome(self, node: Node) -> ScenarioOutcome:
        """Return what happens when a node vanishes."""
        baseline = self._baseline
        quorum, quorum_obstacles = (None, []) if node.is_remote else quorum_after(self._data, baseline, node)
        fencing, fencing_obstacles = self._fencing.assess_node_loss(node)
        scenario = Scenario(node.name, (), quorum=quorum, fencing=fencing)
        if [node] == baseline.members:
            impacts = [
                ServiceImpact(name, ServiceOutcome.DOWN) for name, instances in baseline.running.items() if instances
            ]
            causes = tuple(absent_node_obstacles(self._data, self._file, baseline))
            return _outcome(
                scenario, impacts, [ServiceProblem(ProblemKind.NO_NODE, impact, causes) for impact in impacts]
            )
        if quorum_obstacles:
            return self._outcome_without_quorum(scenario, node, quorum_obstacles)
        outcome = self._evaluate(scenario, self._simulate_loss(node))
        if fencing_obstacles:
            return self._outcome_without_fencing(outcome, node, fencing_obstacles)
        return outcome

    def _simulate_loss(self, node: Node, *, keeps_quorum: bool = True) -> SimulationResult:
        """Simulate the loss of a node; for a remote node, its connection fails and cannot start anywhere."""
        names = self._components.relevant_to_node(node) if keeps_quorum else self._components.all_resources()
        root, connection = self._components.cib_of(names), node.connection
        if connection is None or not node.is_remote:
            root = what_if.without_node(root, node, keeps_quorum=keeps_quorum)
        else:
            for host in self._baseline.members:
                task, interval_ms = ("monitor", 60_000) if host in connection.active_on else ("start", 0)
                failure = what_if.SimulatedFailure(connection, host, task, OcfRc.UNKNOWN_ERROR, interval_ms)
                root = what_if.with_failure(root, failure)
        return simulate(self._baseline, self._data, root, partial(self._components.schedule, names))

    def _outcome_without_quorum(
        self, scenario: Scenario, node: Node, causes: list[FailoverObstacle]
    ) -> ScenarioOutcome:
        baseline = self._baseline
        if baseline.cluster.no_quorum_policy == "fence":  # the other nodes reset themselves
            impacts = [
                ServiceImpact(name, ServiceOutcome.DOWN) for name, instances in baseline.running.items() if instances
            ]
        else:
            result = self._simulate_loss(node, keeps_quorum=False)
            impacts = [
                *filter(None, (impact_on_service(baseline, self._data, result, service) for service in result.running))
            ]
        outages = [impact for impact in impacts if impact.ending in _DOWN_OUTCOMES]
        return _outcome(
            scenario, impacts, [ServiceProblem(ProblemKind.QUORUM, impact, tuple(causes)) for impact in outages]
        )

    def _outcome_without_fencing(
        self, outcome: ScenarioOutcome, node: Node, causes: list[FailoverObstacle]
    ) -> ScenarioOutcome:
        """Return the outcome if the lost node is not fenced, or may not be: what ran there is not recovered."""
        is_certain = outcome.scenario.fencing is not None and outcome.scenario.fencing.holds is PreconditionState.NO
        impacts, troubles = [], list(outcome.troubles)
        for impact in outcome.scenario.impacts:
            on_lost_node = [instance for instance in self._baseline.running[impact.service] if instance.host is node]
            waits = impact.ending is not ServiceOutcome.CONTINUES and any(
                instance.resource.needs_fencing for instance in on_lost_node
            )
            if waits and is_certain:
                impacts.append(ServiceImpact(impact.service, ServiceOutcome.WAITS))
            else:
                impacts.append(impact)
            if waits:
                troubles.append(ServiceProblem(ProblemKind.FENCING, impacts[-1], tuple(causes)))
        if len(troubles) == len(outcome.troubles):
            troubles.append(ServiceProblem(ProblemKind.FENCING, None, tuple(causes)))
        return _outcome(outcome.scenario, impacts, troubles)

    def _evaluate(self, scenario: Scenario, result: SimulationResult) -> ScenarioOutcome:
        baseline, data = self._baseline, self._data
        explanation = ScenarioExplainer(self._data, self._file, baseline, result, scenario.node)
        impacts = [*filter(None, (impact_on_service(baseline, data, result, service) for service in result.running))]
        impacts, troubles = [with_last_run(data, impact) for impact in impacts], []
        for impact in impacts:
            if impact.ending in _DOWN_OUTCOMES:
                stopped = stopped_members(baseline.running[impact.service], result.running[impact.service])
                first_stopped = next(iter(stopped or impact.stopped), None)
                causes = explanation.causes(impact, first_stopped)
                if baseline.is_status_assumed and all(cause.kind == "promoted-max" for cause in causes):
                    impacts[impacts.index(impact)] = ServiceImpact(
                        impact.service, ServiceOutcome.NOT_KNOWN
                    )  # the scores are only assumed
                    continue
                kind = ProblemKind.START if any(cause.rc is not None for cause in causes) else ProblemKind.NO_NODE
                troubles.append(ServiceProblem(kind, impact, tuple(causes)))
                others = [cause for cause in result.other_obstacles.get(impact.service, ()) if cause not in causes]
            else:
                if causes := result.failed_starts.get(impact.service, []):
                    troubles.append(ServiceProblem(ProblemKind.START, impact, tuple(causes)))
                others = [*possible_obstacles(baseline, data, result, impact.service)]
            troubles += [
                ServiceProblem(ProblemKind.START, impact, (cause,)) for cause in others
            ]  # each is a problem of its own
        return _outcome(scenario, impacts, troubles)

    def resource_failure_outcomes(self) -> list[ScenarioOutcome]:
        """Return what happens when each resource fails, and does not start on its node again."""
        waiting: dict[str, list[_PlannedFailure]] = {}
        for service, instance in failing_instances(self._baseline):
            reaction = reaction_to(self._data, self._baseline.cluster, instance)
            waiting.setdefault(service, []).append(_PlannedFailure(service, instance, reaction))
        outcomes: dict[str, list[ScenarioOutcome]] = {service: [] for service in waiting}
        work = 0
        while waiting and work < _MAX_WORK:
            batch = self._next_batch([queue[0] for queue in waiting.values()])
            names = {*part for failing, part in batch if failing.reaction.outcome is None}
            work += self._components.estimated_work(names)
            for (failing, _), outcome in zip(batch, self._simulate_batch(batch, names), strict=True):
                outcomes[failing.service].append(_with_equivalent_failures(outcome, waiting[failing.service]))
            waiting = {service: queue for service, queue in waiting.items() if queue}
        self.skipped = {service: len(queue) for service, queue in waiting.items()}
        return [*service_outcomes for service_outcomes in outcomes.values()]

    def _next_batch(self, candidates: list[_PlannedFailure]) -> list[tuple[_PlannedFailure, set[str]]]:
        """Return the failures to simulate together, each with its resources: one, or all independent ones in a large cluster."""
        components, taken = self._components, set[str]()
        batch: list[tuple[_PlannedFailure, set[str]]] = []
        to_rehearse = candidates[:1] if components.is_small_cluster else candidates
        for failing in to_rehearse:
            top = failing.instance.resource.outermost
            if top.id in taken:
                continue
            affects_whole_node = failing.reaction.on_fail in (OnFail.FENCE_NODE, OnFail.STANDBY_NODE)
            names = components.all_resources() if affects_whole_node else components.relevant_to_resource(top)
            if taken.isdisjoint(names):
                batch.append((failing, names))
                taken |= components.affected(top, names)
        return batch

    def _simulate_batch(
        self, batch: list[tuple[_PlannedFailure, set[str]]], names: set[str]
    ) -> Iterator[ScenarioOutcome]:
        root, result = self._components.cib_of(names), None
        for instance in (failing.instance for failing, _ in batch if failing.reaction.outcome is None):
            interval_ms = monitor_interval_ms(instance)
            failure = what_if.SimulatedFailure(
                instance.resource, instance.node, "monitor", OcfRc.NOT_RUNNING, interval_ms
            )
            root = what_if.with_failure(root, failure)
        for (service, instance, reaction), part in batch:
            scenario = Scenario(instance.host.name, (), service, (instance.name,))
            if reaction.outcome is None:
                result = result or simulate(self._baseline, self._data, root, partial(self._components.schedule, names))
                affected = self._components.affected(instance.resource.outermost, part)
                running = {name: instances for name, instances in result.running.items() if name in affected}
                yield self._evaluate(scenario, result._replace(running=running))
            else:
                impact = ServiceImpact(service, reaction.outcome)
                cause = FailoverObstacle(reaction.kind, reaction.sentence, cib_sources(self._file, reaction.line), reaction.fix, resource=instance.name)  # fmt: skip
                problems = []
                if reaction.sentence:
                    problems.append(ServiceProblem(ProblemKind.NO_RECOVERY, impact, (cause,)))
                yield _outcome(scenario, [impact], problems)


def _with_equivalent_failures(outcome: ScenarioOutcome, queue: list[_PlannedFailure]) -> ScenarioOutcome:
    """Pop the first failure of `queue`; if it is harmless, also the next ones with the same node and reaction."""
    first, names = queue.pop(0), list(outcome.scenario.resources)
    while queue and not outcome.troubles and (queue[0].instance.node, queue[0].reaction) == (first.instance.node, first.reaction):  # fmt: skip
        names.append(queue.pop(0).instance.name)
    return outcome._replace(scenario=outcome.scenario._replace(resources=tuple(names)))


def _outcome(scenario: Scenario, impacts: list[ServiceImpact], troubles: list[ServiceProblem]) -> ScenarioOutcome:
    return ScenarioOutcome(scenario._replace(impacts=tuple(impacts)), tuple(troubles))
