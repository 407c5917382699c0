"""Finds what blocks a service at run time: a firewall rule, a held lock, a missing variable or a suspended process."""

import posixpath
from collections.abc import Iterator

from ha_report.diagnosis.advice import system
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.incident.cluster_config.lookups import machine_facts
from ha_report.incident.cluster_config.service_names import matches_program_name
from ha_report.incident.lines.named_things import Error
from ha_report.incident.nodes.firewall import rule_against_connection
from ha_report.incident.nodes.lock_holders import held_locks
from ha_report.incident.nodes.service_needs import needs_of
from ha_report.incident.nodes.unit_setup import paths_in, unit_name, unit_on
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase


def firewall_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the rule of the node's firewall that blocks the port or the address to which a connection failed."""
    for message in inquiry.messages:
        if Error.NO_ANSWER not in message.errors or not (message.ports or message.addresses):
            continue
        port, address = next(iter(message.ports), None), next(map(str, message.addresses), None)
        if rule := rule_against_connection(inquiry.incident, inquiry.node, address, port):
            target = str(address or port) if rule.condition("receiver") else str(port or address)
            words = {"node": inquiry.node, "rule": rule.text, "thing": target}
            fact = inquiry.fact(Phrase('The firewall of {node} has the rule "{rule}".', **words), rule.source)
            step = Phrase("Allow this connection in the firewall of {node}, and in its saved rules.", **words)
            title = Phrase("a firewall rule blocks its connection to {thing}", **words)
            yield Fault(LIKELY, target, title, (fact,), (step,))


def lock_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the processes that hold a lock on a file that a locking error names, or else that the service uses."""
    paths = [path for message in inquiry.messages if "lock" in message.words.lower() for path in message.paths]
    is_proved = bool(paths) and inquiry.reports(Error.LOCKED)
    if not paths and inquiry.reports(Error.LOCKED):
        needs = needs_of(inquiry.incident, inquiry.node, inquiry.resource, "names", "writes")
        paths = [*(need.word(0) for need in needs), *inquiry.parameters.values()]
        paths = [path for path in paths if posixpath.dirname(path) not in ("/", "/var")]
    for lock in held_locks(inquiry.incident, inquiry.node) if paths else ():
        if lock.path in paths or posixpath.dirname(lock.path) in paths:
            words = {"process": lock.program, "path": lock.path, "node": inquiry.node}
            fact = Phrase("{process} still held it on {node} when the files were gathered.", **words)
            step = Phrase("On {node}, let {process} finish, or stop it. Do not delete the lock while it runs:", **words)
            yield Fault(
                CERTAIN if is_proved else LIKELY,
                lock.path,
                Phrase("{process} holds the lock on {path}", **words),
                (inquiry.fact(fact, lock.source),),
                inquiry.on_node(step, system.PROCESS.fill(pid=str(lock.pid))),
            )


def variable_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the environment file of a unit that reports a missing variable."""
    unit = unit_name(inquiry.trouble.agent) if inquiry.reports(Error.UNSET) else None
    for setting in unit_on(inquiry.incident, inquiry.node, unit).all("EnvironmentFile")[-1:] if unit else ():
        for path in paths_in(setting, also_optional=True):
            fact = inquiry.fact(Phrase("Its unit takes its variables from {path}.", path=path), setting.source)
            yield Fault(LIKELY, path, "", (fact,), (), only_locates=True)


def suspended_process_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the service's processes that are suspended by a signal, if an operation timed out."""
    machines = (facts for node, facts in machine_facts(inquiry.incident) if node == inquiry.node)
    for process in (process for facts in machines for process in facts.processes) if inquiry.trouble.timed_out else ():
        if process.is_stopped and matches_program_name(process.name.lower(), inquiry.service_names):
            words = {"process": process.name, "node": inquiry.node}
            fact = inquiry.fact(Phrase("ps shows {process} in the state T on {node}.", **words), process.source)
            step = Phrase("Find out what suspended {process} on {node}, and then resume it with SIGCONT.", **words)
            yield Fault(CERTAIN, process.name, Phrase("its process {process} is suspended", **words), (fact,), (step,))
