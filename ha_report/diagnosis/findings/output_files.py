"""The step that reads the file to which, by an agent's own message, the output of its program goes."""

from collections.abc import Iterable
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.logs_and_checks import has_service_log
from ha_report.diagnosis.cause import Decision, MessageOrigin
from ha_report.diagnosis.messages.program_messages import messages_of
from ha_report.evidence.troubles.model import Trouble
from ha_report.results.command import Command
from ha_report.results.step import Step

# Agents also redirect into devices, the kernel's settings, configuration files and PID files, which hold no output.
_REDIRECTION = lazy_compile(
    r"(?<= )(?P<stream>[12&]?)>>? ?(?P<path>/(?!(?:dev|proc|sys|etc)/)[\w./+@-]*\w)(?<!\.pid)(?![^\s\"';&)])"
)


def output_file_step(data: ClusterData, decisions: Iterable[Decision]) -> Step | None:
    """Return the step for the first of `decisions`, on one failure of several nodes, whose agent names such a file."""
    return next(filter(None, (_step_for(data, decision.trouble) for decision in decisions)), None)


def _step_for(data: ClusterData, trouble: Trouble) -> Step | None:
    """Return the step that shows what the program of `trouble` printed; None if no file is named, or we have that file."""
    if trouble.failure is None or trouble.is_state:  # no messages are searched for a state
        return None
    if has_service_log(data, trouble.resource, trouble.node, trouble.time_us):
        return None
    of_agent = (line.words for line in messages_of(data, trouble) if line.origin is MessageOrigin.AGENT)
    redirections = [*_REDIRECTION.finditer(words) for words in of_agent]
    if not redirections:
        return None
    of_errors = [match for match in redirections if match["stream"] == "2"]
    path = (of_errors or redirections)[-1]["path"]
    sentence = Phrase(
        "Read what {resource} printed on {node|the node}. Its agent sends that to {path}:",
        resource=trouble.resource,
        node=trouble.node,
        path=path,
    )
    return Step.search(sentence, Command(f"tail -n 30 {quote(path)}", "system").on(trouble.node))
