"""The look-ups for a connection that a firewall blocks, a held lock, a missing variable and a suspended process."""

import posixpath
from collections.abc import Iterator

from ha_report.diagnosis.advice import system
from ha_report.diagnosis.investigation.faults.inquiry import Fault, Inquiry
from ha_report.files.safe_regex import lazy_compile
from ha_report.incident.cluster_config.lookups import machine_facts
from ha_report.incident.cluster_config.service_names import matches_program_name
from ha_report.incident.lines.gathered_sections import gathered_sections
from ha_report.incident.lines.named_things import Error
from ha_report.incident.model.core import Source, has_name
from ha_report.incident.nodes.unit_setup import paths_in, unit_name, unit_on
from ha_report.knowledge.confidence import CERTAIN, LIKELY
from ha_report.translation import Phrase

_LOCK = lazy_compile(r"(\d+) +(\S+) +(/.*)")
_PORTS = lazy_compile(r"\bdports? ")


def firewall_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the rules of the node's firewall that block the port or the address to which a connection failed."""
    machines = [facts for node, facts in machine_facts(inquiry.incident) if node == inquiry.node]
    rules = [rule for facts in machines for rule in facts.firewall_rules if rule.value == "block"]
    for message in (message for message in inquiry.messages if Error.NO_ANSWER in message.errors):
        for rule in rules:
            things = message.ports if _PORTS.search(rule.name) else message.addresses
            if thing := next((str(each) for each in things if has_name(rule.name, str(each))), None):
                words = {"node": inquiry.node, "rule": rule.name, "thing": thing}
                fact = inquiry.fact(Phrase('The firewall of {node} has the rule "{rule}".', **words), rule.source)
                step = Phrase("Allow this connection in the firewall of {node}, and in its saved rules.", **words)
                yield Fault(
                    LIKELY,
                    thing,
                    Phrase("a firewall rule blocks its connection to {thing}", **words),
                    (fact,),
                    (step,),
                )


def lock_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the processes that hold a lock on a file which a message on a lock names."""
    paths = [path for message in inquiry.messages if "lock" in message.words.lower() for path in message.paths]
    for line in gathered_sections(inquiry.incident, inquiry.node, "culprits.txt").get("locks", ()) if paths else ():
        held = _LOCK.fullmatch(line.text.strip())
        if held and (held[3] in paths or posixpath.dirname(held[3]) in paths):
            words = {"pid": held[1], "process": held[2], "path": held[3], "node": inquiry.node}
            fact = Phrase("{process} (pid {pid}) still held it on {node} when the files were gathered.", **words)
            step = Phrase("On {node}, let {process} finish, or stop it. Do not delete the lock while it runs:", **words)
            yield Fault(
                CERTAIN if inquiry.reports(Error.LOCKED) else LIKELY,
                held[3],
                Phrase("{process} holds the lock on {path}", **words),
                (inquiry.fact(fact, Source(line.file, line.line)),),
                inquiry.here(step, system.PROCESS.given(pid=held[1])),
            )


def variable_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield the file from which a unit that misses a variable takes its environment."""
    unit = unit_name(inquiry.trouble.agent) if inquiry.reports(Error.UNSET) else None
    for setting in unit_on(inquiry.incident, inquiry.node, unit).all("EnvironmentFile")[-1:] if unit else ():
        for path in paths_in(setting, also_optional=True):
            fact = inquiry.fact(Phrase("Its unit takes its variables from {path}.", path=path), setting.source)
            yield Fault(LIKELY, path, "", (fact,), (), only_locates=True)


def stopped_processes(inquiry: Inquiry) -> Iterator[Fault]:
    """Yield a process of the service that a signal has suspended, if an operation waited for it in vain."""
    machines = (facts for node, facts in machine_facts(inquiry.incident) if node == inquiry.node)
    for process in (each for facts in machines for each in facts.processes) if inquiry.trouble.timed_out else ():
        if process.is_stopped and matches_program_name(process.name.lower(), inquiry.service_names):
            words = {"process": process.name, "node": inquiry.node}
            fact = inquiry.fact(Phrase("ps shows {process} in the state T on {node}.", **words), process.source)
            step = Phrase("Find out what suspended {process} on {node}, and then resume it with SIGCONT.", **words)
            yield Fault(CERTAIN, process.name, Phrase("its process {process} is suspended", **words), (fact,), (step,))
