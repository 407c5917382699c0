"""Phrases that describe a failure: what failed, the agent's reason, and the return code."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.core import OcfRc
from ha_report.common.elision import elide_middle
from ha_report.common.message_clarity import clearest_message, crashed_script, without_traceback
from ha_report.common.phrases import alternatives, listed, shortened
from ha_report.common.reasons import with_reason
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.history.operations.failed_and_healthy_periods import new_lines_of_agent
from ha_report.history.operations.model import Failure
from ha_report.logs.lines.agent_lines import agent_message
from ha_report.logs.lines.message_form import severe_lines

NO_RESULT = Phrase("ha-report found no result of the operation in these files.")
_FAILED_CLAUSES = {
    "start": Phrase("could not start"),
    "stop": Phrase("could not stop"),
    "promote": Phrase("could not be promoted"),
    "demote": Phrase("could not be demoted"),
    "migrate_to": Phrase("could not migrate away"),
    "migrate_from": Phrase("could not be migrated to its target"),
}
_AGENT_ERROR_CLAUSES = {
    "start": Phrase("reported an error while starting"),
    "stop": Phrase("reported an error while stopping"),
    "monitor": Phrase("reported an error during a monitor"),
}
# Words that name a cause.  What an agent logs after that is mostly a consequence.
_CAUSE_WORDS = lazy_compile(
    r"timed? ?out|[Nn]o such|[Nn]ot found|refused|denied|[Pp]ermission|[Uu]nable to connect|[Cc]annot connect|unreachable|already|[Ii]nvalid"
    r"|[Nn]o space|[Rr]ead-only|[Kk]ey verification|not installed|does ?n[o']t exist|missing|expired|corrupt|too (?:old|many)"
)
# Exit reasons that only say that the service failed.
_ONLY_SAYS_FAILED = lazy_compile(
    r"^(?:\S+ ){0,4}?(?:[Ff]ailed to (?:start|stop|launch)|(?:start|stop) (?:of \S+ )?failed|could not be (?:started|stopped)|did not (?:start|stop))\W*$"
)
_WORD = lazy_compile(r"[^\W\d_]{2}")  # numbers and punctuation alone are not a reason
_UNINFORMATIVE = ("[findif] failed", "environment is invalid, resource considered stopped")
_TIMEOUT_REASON = lazy_compile("did not complete within|Investigate reason for timeout")
_LONGEST_REASON = 300  # characters


def failure_predicate(failure: Failure) -> str:
    """Return the predicate of a sentence about `failure`, such as "could not start" or "could not be probed"."""
    if not failure.has_result:
        return _AGENT_ERROR_CLAUSES.get(failure.first.operation) or Phrase("reported an error")
    if not failure.knows_operation:
        return Phrase("failed")
    if failure.is_probe:
        return Phrase("could not be probed")
    return _FAILED_CLAUSES.get(failure.operation) or Phrase("failed its {operation}", operation=failure.operation)


def reported_reason(data: ClusterData, failure: Failure) -> str | None:
    """Return the exit reason of `failure`, else the agent's logged message, else what the agent's programs printed.

    An exit reason that only says that the service failed gives way to an error that was logged before.
    """
    lines = new_lines_of_agent(data, failure)
    # The state of a unit, which the executor gives as the reason.
    is_unit_state = failure.reason in (
        "failed",
        "inactive",
    )
    if failure.reason and not (is_unit_state or _is_uninformative(failure.reason)):
        errors = [agent_message(event) for event in lines if event.kind == "agent-error"]
        informative = [message for message in errors if not _ONLY_SAYS_FAILED.search(message)]
        better_reason = _clearest_reason(informative) if _ONLY_SAYS_FAILED.search(failure.reason) else None
        if better_reason:
            return shortened(better_reason).rstrip(".")
        return elide_middle(failure.reason, _LONGEST_REASON).rstrip(".")
    errors_first = sorted(lines, key=lambda event: event.kind == "agent-warning")
    logged = [agent_message(event) for event in errors_first if event.kind != "agent-output"]
    printed = [agent_message(event) for event in lines if event.kind == "agent-output"]
    fallback = "" if failure.timed_out or is_unit_state else failure.reason
    reason = _clearest_reason(logged) or _clearest_reason(printed) or fallback
    return shortened(reason) or None


def _clearest_reason(messages: list[str]) -> str | None:
    """Return the first line in `messages` that names a cause, else the clearest of the informative lines."""
    useful = [
        without_traceback(line) for text in messages for line in severe_lines(text) if not _is_uninformative(line)
    ]
    return next((message for message in useful if names_cause(message)), clearest_message(useful))


def crashed_program(data: ClusterData, failure: Failure) -> str | None:
    """Return the Python program whose traceback the agent logged."""
    return next(filter(None, (crashed_script(event.text) for event in new_lines_of_agent(data, failure))), None)


def names_cause(text: str) -> bool:
    """Say whether a message names the cause of a failure."""
    return _CAUSE_WORDS.search(text) is not None


def only_says_failed(reason: str) -> bool:
    """Say whether `reason` says no more than that the operation failed."""
    return _is_uninformative(reason) or _ONLY_SAYS_FAILED.search(reason) is not None


def _is_uninformative(text: str) -> bool:
    """Say whether a reason only repeats that the operation failed, as the executor's reason for a timeout does."""
    return text in _UNINFORMATIVE or _TIMEOUT_REASON.search(text) is not None or _WORD.search(text) is None


def return_code_text(failure: Failure) -> str:
    """Return the return code of `failure` with the code's meaning: "1 (unknown error)"."""
    if failure.rc is None:
        return failure.first.rc_text or failure.first.status or Phrase("an unknown result")
    try:
        words = OcfRc(failure.rc).name.lower().replace("_", " ")
    except ValueError:
        words = ""
    text = failure.first.rc_text or words
    return f"{failure.rc} ({text})" if text else str(failure.rc)


def failure_title(failures: list[Failure], why: str, trigger: str | None = None) -> Phrase:
    """Return a title such as "r_ip could not start on node02: no nic"."""
    first = failures[0]
    where = failure_nodes_phrase([failure for failure in failures if failure.operation == first.operation])
    if trigger:
        where = Phrase("{where} after {occasion}", where=where, occasion=trigger)
    failed = Phrase(
        "{resource} {attempted}{where}", resource=first.resource, attempted=failure_predicate(first), where=where
    )
    return with_reason(failed, why)


def failure_nodes_phrase(failures: list[Failure]) -> str:
    """Return " on NODES" for `failures`, to follow `failure_predicate`; after "could not", nodes are joined by "or"."""
    if not _is_failed_attempt(failures[0]):
        return on_nodes_phrase(failures)
    nodes = alternatives(failure.node for failure in failures if failure.node)
    return Phrase(" on {nodes}", nodes=nodes) if nodes else ""


def _is_failed_attempt(failure: Failure) -> bool:
    """Say whether a probe or an action is known to have failed, which `failure_predicate` words as a negation."""
    return failure.has_result and failure.knows_operation and (failure.is_probe or failure.operation in _FAILED_CLAUSES)


def on_nodes_phrase(failures: list[Failure]) -> str:
    """Return " on node02", or "" if no line names a node."""
    nodes = listed(failure.node for failure in failures if failure.node)
    return Phrase(" on {nodes}", nodes=nodes) if nodes else ""


def exit_status_clause(status: object) -> Phrase:
    """Return the clause for a service of which only the exit `status` is known."""
    return Phrase("it exited with status {status}", status=status)
