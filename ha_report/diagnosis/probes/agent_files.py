"""Faults in the files of a stock agent: it may not be executed, or it or a library of its package is gone."""

from collections.abc import Iterator

from ha_report.cluster.model.core import OcfRc
from ha_report.cluster.nodes.node_lookups import agent_on, packages_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import install_package, repairs
from ha_report.diagnosis.probes.inquiry import Fault, Inquiry
from ha_report.evidence.troubles.model import Trouble
from ha_report.knowledge.confidence import CERTAIN
from ha_report.results.step import Step

_FOLDER = "/usr/lib/ocf/resource.d/heartbeat"
_FOLDER_OF_FENCE_AGENTS = "/usr/sbin"
_FENCE_AGENT_REFUSED = lazy_compile(r"Unable to execute fence_\w+: Permission denied")
_NO_LIBRARY = lazy_compile(
    r"(/usr/lib/ocf/lib/heartbeat/[\w.-]+): (?:No such file|not found)|find command: (/usr/lib\w*/heartbeat/\w+)"
)
_PACKAGES = ("resource-agents-base", "resource-agents")  # Ubuntu has split it
_IN_EVERY_BUILD = ("IPaddr2", "Filesystem")  # distributions leave out many of the others
_ANY_EXECUTE = 0o111


def agent_file_faults(inquiry: Inquiry) -> Iterator[Fault]:
    """Report the file that keeps the agent from running at all."""
    data, node, trouble = inquiry.data, inquiry.node, inquiry.trouble
    if was_fence_agent_refused(trouble):
        title = Phrase("the fence agent {program} cannot be executed", program=trouble.agent_type)
        yield from _mode_faults(inquiry, f"{_FOLDER_OF_FENCE_AGENTS}/{trouble.agent_type}", title)
    if not trouble.has_agent_of("ocf:heartbeat"):
        return
    path = f"{_FOLDER}/{trouble.agent_type}"
    if trouble.rc == OcfRc.INSUFFICIENT_PRIV:
        yield from _mode_faults(inquiry, path, Phrase("the agent {agent} cannot be executed", agent=trouble.agent))
    agent = agent_on(data, node, trouble.agent) if trouble.rc == OcfRc.NOT_INSTALLED else None
    libraries = (_NO_LIBRARY.search(message.words) for message in inquiry.messages if node == trouble.node)
    if library := next(filter(None, libraries), None):
        yield from _damaged_package(inquiry, library[1] or library[2])
    elif agent and not agent.installed and trouble.agent_type in _IN_EVERY_BUILD:
        yield from _damaged_package(inquiry, path)


def was_fence_agent_refused(trouble: Trouble) -> bool:
    """Say whether the fencer was denied the execution of a device's agent."""
    return any(_FENCE_AGENT_REFUSED.search(line.text) for line in trouble.reports)


def _mode_faults(inquiry: Inquiry, path: str, title: str) -> Iterator[Fault]:
    status = inquiry.status(path)
    if status and status.mode is not None and not status.mode & _ANY_EXECUTE:
        words = {"path": path, "node": inquiry.node, "mode": f"{status.mode:04o}"}
        fact = inquiry.fact(Phrase("{path} has the mode {mode} on {node}.", **words), status.source)
        fix = Step.run(
            Phrase("Make {path} executable on {node}:", **words), repairs.SET_MODE.fill(mode="755", path=path)
        )
        yield Fault(CERTAIN, path, title, (fact,), inquiry.on_node(fix))


def _damaged_package(inquiry: Inquiry, path: str) -> Iterator[Fault]:
    installed = packages_of(inquiry.data, inquiry.node)
    if package := next((name for name in _PACKAGES if name in installed), None):
        words = {"path": path, "package": package, "node": inquiry.node}
        fact = Phrase("The package {package} should provide it, and is installed on {node}.", **words)
        commands = install_package(inquiry.data, package, again=True)
        yield Fault(
            CERTAIN,
            path,
            Phrase("the agent's file {path} is missing", **words),
            (inquiry.fact(fact, installed[package].source),),
            inquiry.on_node(Step.run(Phrase("Install {package} again on {node}:", **words), *commands)),
        )
