"""Labels the commands that may move or stop a resource, where no rehearsal can tell whether they will."""

from collections import defaultdict

from ha_report.cluster.cluster_data import ClusterData, per_cluster
from ha_report.cluster.config.lookups import configurations, primitives_in, properties_of
from ha_report.common.phrases import listed
from ha_report.common.translation import Phrase
from ha_report.incidents.client_services import family_of, service_of, services_of
from ha_report.incidents.failure_records import failure_records
from ha_report.incidents.holds.all_holds import failure_bans_of
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.command import MAY_INTERRUPT, Command, Interruption
from ha_report.results.step import Step

_PLACING_VERBS = (
    Verb.ACTIVATE_TICKET,
    Verb.ADD_COLOCATION,
    Verb.ADD_ORDER,
    Verb.BAN,
    Verb.DELETE_TRANSIENT_ATTRIBUTE,
    Verb.GRANT_TICKET,
    Verb.JOIN_GROUP,
    Verb.LEAVE_GROUP,
    Verb.MOVE_IN_GROUP,
    Verb.REMOVE_CONSTRAINT,
    Verb.RESTORE_CONSTRAINT,
    Verb.SET_CONSTRAINT_NODE,
    Verb.SET_NODE_ATTRIBUTE,
    Verb.SET_RESOURCE_DEFAULT,
    Verb.SET_UTILIZATION,
)


class Restored:
    """The primitives that earlier steps of a plan have started, except those that the present step is to restore."""

    def __init__(self, data: ClusterData) -> None:
        self._data = data
        self._pending: tuple[str, ...] = ()  # what the present step is to restore
        self.names: set[str] = set()
        self.by_family: dict[str, set[str]] = defaultdict(set)

    def advance_to(self, step: Step) -> None:
        """Make `step` the present step."""
        if step.restores == self._pending:
            return
        for name in self._pending:
            self.names.add(name)
            self.by_family[family_of(self._data, name)].add(name)
        for name in step.restores:
            self.names.discard(name)
            self.by_family[family_of(self._data, name)].discard(name)
        self._pending = step.restores


def with_unpredicted_risks(data: ClusterData, step: Step, restored: Restored) -> Step:
    """Return `step` with a warning on each command that may interrupt a running or `restored` resource."""

    def labelled(command: Command) -> Command:
        if command.effect != "changes" or not any(_can_interrupt(data, each, restored) for each in command.actions):
            return command
        return command.with_interruption(_interruption(data, command.action, restored))

    return step.with_commands(labelled)


def _interruption(data: ClusterData, action: Action, restored: Restored) -> Interruption:
    """Return the warning that `action` may interrupt a service, naming the service if a clean-up opens a node."""
    name = action.resource or ""
    service = service_of(data, name) if action.verb is Verb.CLEAR_FAILURES else None
    runs = service is not None and (name in restored.names or present_state(data).location(name).running)
    nodes = [str(ban.node) for ban in failure_bans_of(data, name) if action.node in (None, ban.node)] if runs else []
    if not (service and nodes):
        return Interruption(Phrase("This may interrupt a service."), MAY_INTERRUPT, is_certain=False)
    words = {"service": service.name, "nodes": listed(nodes)}
    warning = Phrase("This may move {service} to {nodes}, which interrupts it.", **words)
    return Interruption(warning, Phrase("may interrupt {resources}", resources=service.name), is_certain=False)


def _can_interrupt(data: ClusterData, action: Action, restored: Restored) -> bool:
    """Say whether `action` can make the cluster move or stop a resource that runs, or that is `restored`.

    Only an action that resumes something or changes placement can. If the whole configuration is known and nodes have
    no capacity limits, an action on a resource endangers only that resource's family (see `family_of`). Otherwise it
    endangers whatever runs.
    """
    if not (action.resumes or action.verb in _PLACING_VERBS) or _only_forgets_failures(data, action):
        return False
    if not (data.resources or _is_configuration_whole(data)):
        return True  # the logs name only the resources that something happened to
    running = _possibly_running_families(data)
    if action.resource and _is_configuration_whole(data) and not is_capacity_limited(data):
        families = {family_of(data, name) for name in primitives_in(data, action.resource)}
        return any(family in running or restored.by_family[family] for family in families)
    return bool(running or restored.names)


def _only_forgets_failures(data: ClusterData, action: Action) -> bool:
    """Say whether `action` cleans up a resource only on nodes where the resource runs, and so lifts no ban."""
    if action.verb is not Verb.CLEAR_FAILURES or action.resource is None:
        return False
    name, present = action.resource, present_state(data)
    failed = (record.fact.node for record in failure_records(data, name) if record.is_on_record)
    nodes = {action.node} if action.node else set(filter(None, failed))
    return bool(nodes) and nodes.issubset(present.location(name).running)


@per_cluster
def _possibly_running_families(data: ClusterData) -> set[str]:
    """Return the families in which some resource of a service is not known to be down."""
    names = (name for service in services_of(data) for name in service.resources)
    present = present_state(data)
    running = (name for name in names if present.location(name).runs or present.is_down(name) is not True)
    return {family_of(data, name) for name in running}


def _is_configuration_whole(data: ClusterData) -> bool:
    configuration = next(configurations(data), None)
    return configuration is not None and configuration.is_whole


def is_capacity_limited(data: ClusterData) -> bool:
    """Say whether the scheduler heeds the utilization of resources."""
    return properties_of(data).get("placement-strategy", "default") != "default"
