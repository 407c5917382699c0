"""Decides whether a message that any program may write is enough to state a cause that no fact confirms."""

from ha_report.cluster.cluster_data import ClusterData
from ha_report.common.safe_regex import lazy_compile
from ha_report.diagnosis.cause import Cause, MessageOrigin, ProgramMessage
from ha_report.diagnosis.symptom_match import FoundSymptom
from ha_report.evidence.troubles.model import Trouble
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, POSSIBLE
from ha_report.logs.lines.message_form import LogLevel
from ha_report.logs.lines.named_things import Error

# A message of these classes has one meaning.  Those of the others have several causes, or are often only an effect: a
# missing file, a denied access, a refused connection, a syntax error.
_SELF_EVIDENT_CLASSES = frozenset(
    error.value
    for error in (
        Error.LOGIN, Error.KEY, Error.UNRESOLVED, Error.LIBRARY, Error.UNSET, Error.LOCKED,
        Error.IN_USE, Error.NOT_LOCAL, Error.NO_SPACE, Error.READ_ONLY, Error.EXHAUSTED,
    )
)  # fmt: skip
_FILE_ACCESS = lazy_compile(r"(?i)writ|/\w|disk|quota")
# The wordings in which such a message means something else.
_OTHER_MEANINGS = {
    # A limit of the kernel, on watches, cgroups or shared memory.
    Error.NO_SPACE.value: lazy_compile(r"(?i)inotify|\bwatch\b|cgroup|shared memory|(?<![\w./-])/(?:proc|sys)/"),
    # A client has run out of local ports.
    Error.NOT_LOCAL.value: lazy_compile(r"(?i)\b(?:connect(?:ing)?|connection to|dial)\b"),
    # Programs also resolve placeholders, symbols and dependencies.
    Error.UNRESOLVED.value: lazy_compile(r"(?i)could not resolve (?!host)[a-z]+(?![\w-]|\.\w)"),
    # The login has worked, but the account lacks a privilege.
    Error.LOGIN.value: lazy_compile(r"denied for user \S+ to database"),
}
# sudo goes on without the name of its host, and a server without its IPv6 address.
_SURVIVED = lazy_compile(r"(?i)falling back|sudo: unable to resolve host |not bind IPv6 ")
# In lower case, it is the level at which Pacemaker passes on all that a program has written to its standard error.
_WARNING = lazy_compile(r"\bWARN(?:ING)?\b|\bWarning:|\[warn\]")
_LONGEST_LABEL = 12  # characters


def states_cause(data: ClusterData, trouble: Trouble, match: FoundSymptom, row: Cause) -> bool:
    """Return whether the message of a row has one meaning, and is why the operation failed."""
    message = row.message
    if row.confidence in (CAUSE_UNKNOWN, POSSIBLE) or message is None or trouble.failure is None:
        return False
    error_class = match.symptom.error_class
    if error_class == Error.UNRESOLVED.value and not match.groups.get("name"):
        return False  # the message says more than a sentence that cannot name the host
    return _has_one_meaning(error_class, message.words) and _has_ended_operation(data, trouble, message)


def _has_one_meaning(error_class: str | None, words: str) -> bool:
    if error_class is None or error_class not in _SELF_EVIDENT_CLASSES:
        return False
    if error_class == Error.NO_SPACE.value and not _FILE_ACCESS.search(words):
        return False  # it may be a limit of the kernel, as on semaphores
    other_meaning = _OTHER_MEANINGS.get(error_class)
    return other_meaning is None or not other_meaning.search(words)


def _has_ended_operation(data: ClusterData, trouble: Trouble, message: ProgramMessage) -> bool:
    if message.origin > MessageOrigin.AGENT:
        return False
    if message.level is LogLevel.FATAL:
        return True
    if _SURVIVED.search(f"{message.speaker}: {message.words}") or _is_warning(data, message):
        return False
    # A running service logs many errors that it survives.
    return message.origin is MessageOrigin.AGENT or message.is_exit_message or trouble.operation == "start"


def _is_warning(data: ClusterData, message: ProgramMessage) -> bool:
    """Return whether the words begin with, or follow, the label of a warning.  A line may join several messages."""
    line = data.quotes.evidence(message.source).text if message.source else message.text
    before, words, _ = line.partition(message.words)
    return bool(words) and _WARNING.search(before[-_LONGEST_LABEL:] + words[:_LONGEST_LABEL]) is not None
