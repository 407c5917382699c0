"""Services whose monitors pass, although their nodes or their own answers show that they do not work."""

import math
from collections.abc import Iterator
from typing import NamedTuple

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import outermost_resource
from ha_report.cluster.model.core import Evidence
from ha_report.common.phrases import listed, shortened
from ha_report.common.reasons import with_reason
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons
from ha_report.diagnosis.advice.command_template import CommandTemplate
from ha_report.diagnosis.advice.database_clients import client_values
from ha_report.diagnosis.advice.fixed_commands import databases
from ha_report.diagnosis.advice.resources import restart
from ha_report.diagnosis.cause import Cause
from ha_report.diagnosis.causes.complaint_causes import confirmed_cause, failed_save
from ha_report.diagnosis.causes.triggers.model import Complaint
from ha_report.diagnosis.causes.triggers.search import triggers_of
from ha_report.diagnosis.causes.triggers.wording import complaint_part
from ha_report.diagnosis.findings.from_cause import decided_finding, quotation_part
from ha_report.diagnosis.findings.from_records import state_cause
from ha_report.diagnosis.findings.no_space import no_space_cause
from ha_report.diagnosis.messages.program_messages import statements_of
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.troubles.from_states import trouble_of_state
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.evidence.unnoticed.all_faults import stops_clients, unnoticed_faults
from ha_report.evidence.unnoticed.clients import Client, main_client
from ha_report.evidence.unnoticed.model import Ailment, UnnoticedFault
from ha_report.history.nodes.full_file_systems import full_file_systems
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.claim import Basis, Claim, StateAtEnd
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, Part
from ha_report.results.step import Step, StepKind

_MEGABYTE = 1 << 20
_HEADROOM = 1.25  # of a new maxmemory, over what is in use
_END_IDLE_SESSIONS = (
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE client_addr = $${}$$"
    " AND state LIKE $$idle in transaction%$$ AND state_change < now() - interval $$10 s$$"
)


@rule("service-not-serving")
def service_not_serving(data: ClusterData) -> Iterator[Finding]:
    """Say that a running service is suspended, refuses writes or connections, lets commits wait, or does not replay."""
    faults = unnoticed_faults(data)
    for (resource, node), fault in faults.items():
        if fault.ailment is Ailment.FLOW_CONTROL and fault.culprit != node and (resource, fault.culprit) in faults:
            continue  # the finding on that member covers all
        if fault.ailment is Ailment.REFUSES_CLIENTS:
            continue  # clients-refused tells it
        is_note = fault.ailment is Ailment.REPLAY_PAUSED  # backups do that on purpose
        lesser = "notice" if is_note else "warning"
        is_urgent = stops_clients(data, resource, node) or fault.ailment in (Ailment.NO_SPACE, Ailment.AT_LIMIT)
        draft = Finding(
            severity="error" if is_urgent else lesser,
            node=node,  # and no resource, as it explains none of its failures or outages
            time=utc(fault.time_us),
            evidence=fault.proof,
            claim=Claim(at_end=StateAtEnd(is_live_warning=not is_note)),
        )
        trouble = trouble_of_state(resource=resource, node=node, time_us=fault.time_us)
        cause = _CAUSES[fault.ailment](_Instance(data, resource, node, fault))
        yield decided_finding(data, trouble, draft, cause)


class _Instance(NamedTuple):
    """An instance with its fault."""

    data: ClusterData
    resource: str
    node: str
    fault: UnnoticedFault

    @property
    def words(self) -> dict[str, str]:
        return {"resource": self.resource, "node": self.node}

    def command(self, template: CommandTemplate, **values: str) -> Command:
        return template.fill(**client_values(self.data, self.resource) | values).on(self.node)


def _cause(title: str, *steps: Step, details: str = "", is_known: bool = True) -> Cause:
    question = None if is_known else WHAT_LED_TO_IT
    return state_cause(title, CERTAIN, details, open_question=question)._replace(fix=steps)


def _commits_wait(instance: _Instance) -> Cause:
    title = Phrase("Commits of {resource} on {node} wait for a synchronous standby", **instance.words)
    if instance.fault.pids:
        why = Phrase("its WAL sender (pid {pids}) is suspended", pids=listed(instance.fault.pids))
        return _cause(with_reason(title, why), _continuing(instance))
    sentence = Phrase("Find the standby that is missing or does not confirm. The commits end once it follows again:")
    return _cause(title, Step.search(sentence, instance.command(databases.POSTGRESQL_STANDBYS)), is_known=False)


def _suspended(instance: _Instance) -> Cause:
    title = Phrase(
        "A signal has suspended a process of {resource} on {node} (pid {pids})",
        pids=listed(instance.fault.pids),
        **instance.words,
    )
    return _cause(title, _continuing(instance))


def _continuing(instance: _Instance) -> Step:
    commands = (cluster_daemons.CONTINUE_PROCESS.fill(pid=pid).on(instance.node) for pid in instance.fault.pids)
    return Step.run(Phrase("Let the suspended process of {resource} on {node} continue:", **instance.words), *commands)


def _read_only(instance: _Instance) -> Cause:
    words = {"mount": instance.fault.culprit, **instance.words}
    sentence = Phrase(
        "Make {mount} writable again on {node}. If a disk error made it read-only, check the file system first.",
        **words,
    )
    return _cause(
        Phrase("{mount}, the file system of {resource}, is read-only on {node}", **words),
        Step(sentence),
        is_known=False,
    )


def _no_space(instance: _Instance) -> Cause:
    data, resource, node, fault = instance
    return no_space_cause(data, node, full_file_systems(data)[node][fault.culprit], resource)


def _out_of_memory(instance: _Instance) -> Cause:
    fault = instance.fault
    size = f"{math.ceil(max(fault.value, fault.limit) * _HEADROOM / _MEGABYTE) + 1}mb"
    sentence = Phrase(
        "If {node} has the memory, raise maxmemory; otherwise delete keys. Put the new limit in the configuration"
        " file on every node, too:",
        node=instance.node,
    )
    return _cause(
        Phrase("{resource} on {node} refuses writes: it has reached maxmemory", **instance.words),
        Step.run(sentence, instance.command(databases.SET_REDIS_MAXMEMORY, size=size)),
        details=Phrase(
            "It uses {used} MB, the limit is {limit} MB, and its maxmemory-policy lets it evict nothing.",
            used=f"{fault.value / _MEGABYTE:,.1f}",
            limit=f"{fault.limit / _MEGABYTE:,.1f}",
        ),
    )


def _cannot_save(instance: _Instance) -> Cause:
    title = Phrase("{resource} on {node} refuses writes: it cannot save its data", **instance.words)
    sentence = Phrase("Make the data directory of {resource} on {node} writable, with room to spare:", **instance.words)
    step = Step.by_hand(sentence, instance.command(databases.REDIS_FILES))
    data, resource, node, _ = instance
    if (error := failed_save(data, resource, node)) is None:
        return _cause(title, step, is_known=False)
    trouble = trouble_of_state(TroubleKind.MESSAGE, resource=resource, node=node, time_us=error.time_us)
    said = quotation_part(data, trouble, statements_of(error)[0])
    changes = [complaint_part(data, trigger, trouble) for trigger in triggers_of(data, Complaint(trouble, error))]
    if (fault := confirmed_cause(data, resource, node, error)) is None:
        return _cause(title, step, is_known=False)._replace(parts=(said, *changes))
    title = Phrase("{title}, because {why}", title=title, why=fault.clause)
    return _cause(title, *fault.fix)._replace(basis=Basis.CONFIRMED, parts=(said, *fault.parts, *changes))


def _no_replica(instance: _Instance) -> Cause:
    title = Phrase(
        "{resource} on {node} refuses writes: min-replicas-to-write is set, and no replica follows", **instance.words
    )
    return _cause(title, Step(Phrase("Bring a replica of {resource} back.", **instance.words)), is_known=False)


def _flow_control(instance: _Instance) -> Cause:
    title = Phrase("Flow control holds up all writes to {resource}", **instance.words)
    if instance.fault.culprit != instance.node:
        search = Phrase("Find the member with the longest wsrep_local_recv_queue:")
        return _cause(title, Step.search(search, instance.command(databases.GALERA_STATUS)), is_known=False)
    title = with_reason(title, Phrase("{node} does not apply them", node=instance.fault.culprit))
    sentence = Phrase(
        "Look for a session that holds a lock on {node}, such as a backup's, and end it:", **instance.words
    )
    return _cause(title, Step.by_hand(sentence, instance.command(databases.MYSQL_SESSIONS)), is_known=False)


def _not_ready(instance: _Instance) -> Cause:
    title = Phrase("{resource} on {node} refuses queries (wsrep_ready is OFF)", **instance.words)
    sentence = Phrase("Check whether {node} is in the primary component:", **instance.words)
    return _cause(title, Step.search(sentence, instance.command(databases.GALERA_STATUS)), is_known=False)


def _no_slots(instance: _Instance) -> Cause:
    return _with_clients(
        instance, Phrase("{resource} on {node} has no connection slot left for clients", **instance.words)
    )


def _at_limit(instance: _Instance) -> Cause:
    title = Phrase(
        "{resource} on {node} has all {limit} clients that its configuration allows",
        limit=instance.fault.limit,
        **instance.words,
    )
    details = Phrase(
        "It turns further clients away, unless its limit was raised at run time. ha-report did not connect to it."
    )
    return _with_clients(instance, title)._replace(details=details)


def _with_clients(instance: _Instance, title: str) -> Cause:
    if client := main_client(instance.data, instance.resource, instance.node, instance.fault.value):
        return _held_slots(instance, title, client)
    sentence = Phrase(
        "Find the client that holds most connections to {node}, and make it close some:", **instance.words
    )
    return _cause(title, Step.by_hand(sentence, instance.command(databases.CONNECTIONS)), is_known=False)


def _held_slots(instance: _Instance, title: str, client: Client) -> Cause:
    words = {"client": client.node or client.address, "count": client.connections, "total": client.total}
    title = with_reason(
        title, Phrase("{address} holds {count} of its {total} TCP connections", address=client.address, **words)
    )
    parts = []
    steps = [Step(Phrase("On {client}, make the application close the connections that it does not need.", **words))]
    if process := client.process:
        sentence = Phrase(
            "On {client}, they belong to {command} (pid {pid}) or its child processes.",
            command=shortened(process.command),
            pid=str(process.pid),
            **words,
        )
        parts.append(Part(Aspect.CAUSE, sentence, (process.line,)))
    if idle := client.idle_transactions:
        sentence = Phrase("Sessions of that client that are idle in a transaction: {count}.", count=len(idle))
        parts.append(Part(Aspect.CAUSE, sentence, (idle[0].line,)))
        ending = instance.command(databases.CHANGE_POSTGRESQL, statement=_END_IDLE_SESSIONS.format(client.address))
        sentence = Phrase("If that cannot wait, end its idle transactions. Their uncommitted changes are rolled back:")
        steps.append(Step.run(sentence, ending))
    return _cause(title, *steps)._replace(parts=tuple(parts), evidence=(client.line,))


def _silent(instance: _Instance) -> Cause:
    title = Phrase("{resource} on {node} did not answer two status queries in time", **instance.words)
    sentence = Phrase("Check whether clients can use {resource}; its monitor may not notice.", **instance.words)
    return _cause(title, Step(sentence, kind=StepKind.SEARCH), is_known=False)


def _setting_too_low(instance: _Instance) -> Cause:
    fault = instance.fault
    words = {"setting": fault.culprit, "value": str(fault.value), "limit": str(fault.limit), **instance.words}
    change = instance.command(
        databases.CHANGE_POSTGRESQL, statement=f"ALTER SYSTEM SET {fault.culprit} = {fault.limit}"
    )
    return _cause(
        with_reason(_pause_clause(instance), Phrase("{setting} is {value} there, but {limit} on the primary", **words)),
        Step.run(Phrase("Set {setting} to {limit} on {node}:", **words), change),
        Step.run(
            Phrase("Restart {resource} on {node} alone. That interrupts its readers, and may delay commits:", **words),
            *restart(instance.data, outermost_resource(instance.data, instance.resource), instance.node),
        ),
        details=Phrase(
            "The standby on {node} applies no more changes, and would shut down if it were promoted.", **words
        ),
    )._replace(parts=(_quotation_of(fault.proof[0]),))


def _quotation_of(line: Evidence) -> Part:
    """Return the part that quotes the details of a message of PostgreSQL."""
    words = line.text.rpartition("DETAIL:")[2].strip().removesuffix(".")
    return Part(Aspect.SAID, Phrase("The message: {words}.", words=words), (line,), "postgres", words)


def _replay_paused(instance: _Instance) -> Cause:
    resume = instance.command(databases.CHANGE_POSTGRESQL, statement="SELECT pg_wal_replay_resume()")
    sentence = Phrase("If somebody paused the replay on {node} and no longer needs that, resume it:", **instance.words)
    return _cause(_pause_clause(instance), Step.run(sentence, resume), is_known=False)


def _pause_clause(instance: _Instance) -> str:
    return Phrase("{resource} on {node} has paused its replay", **instance.words)


_CAUSES = {
    Ailment.COMMITS_WAIT: _commits_wait,
    Ailment.SUSPENDED: _suspended,
    Ailment.READ_ONLY: _read_only,
    Ailment.OUT_OF_MEMORY: _out_of_memory,
    Ailment.CANNOT_SAVE: _cannot_save,
    Ailment.NO_SPACE: _no_space,
    Ailment.NO_REPLICA: _no_replica,
    Ailment.FLOW_CONTROL: _flow_control,
    Ailment.NOT_READY: _not_ready,
    Ailment.NO_SLOTS: _no_slots,
    Ailment.AT_LIMIT: _at_limit,
    Ailment.SILENT: _silent,
    Ailment.SETTING_TOO_LOW: _setting_too_low,
    Ailment.REPLAY_PAUSED: _replay_paused,
}
