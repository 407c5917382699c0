"""How clearly a message names the cause of a problem, whichever program wrote it.

ha-report knows many messages, but not all.  Of those that it does not know, the clearest one is quoted.
"""

from collections.abc import Sequence
from enum import IntEnum
from functools import lru_cache
from itertools import chain

from ha_report.files.safe_regex import lazy_compile

_SEARCHED = 600  # characters of a message
_NUMBER = lazy_compile(r"[0-9]+")


class Clarity(IntEnum):
    """What a message names, from nothing to a reason on which a reader can act; modifiers lie between the steps."""

    NOTHING = 0
    TROUBLE = 4  # "failed"
    EVENT = 8  # "timed out", which has a reason of its own
    REASON = 12  # "no such file"


# Matched against lower-case text, as re.IGNORECASE is several times slower.
_STEPS = {
    Clarity.REASON: lazy_compile(
        r"no such (?!process)|\bnot found|(?:can(?:no|')t|could ?n[o']t|unable to) find|(?:does|do|did) ?n[o']t (?:exist|match|contain)"
        r"|\bno (?:valid|suitable|usable|active|interface|device|route|space|room|key)\b|\bmissing\b|refused|denied|forbidden|unauthori[sz]ed"
        r"|not (?:be )?(?:authori[sz]ed|permitted|allowed|supported|available|implemented|configured|installed|accessible|executable|readable|writable|mounted|defined|enough|unique|in sync)"
        r"|not a (?:valid|mount|directory|block)|permission|authkey|already|in use\b|\bbusy\b|duplicate|conflict|mismatch|\bdiffers?\b|inconsisten"
        r"|incompatible|unsupported|too (?:old|new|many|few|long|short|big|large|small|slow)|invalid|illegal|malformed|syntax error|pars(?:e|er|ing) error"
        r"|unknown (?!error)|unrecogni[sz]ed|wrong\b|incorrect|\bmust (?:be|not|have)\b|\bshould (?:be|have)\b|\brequires?\b|needs? to be|\bfull\b(?! list)"
        r"|read-only|out of memory|cannot allocate|exceed|beyond|corrupt|damaged|unreachable|\bexpired|\bstale\b|split.?brain|suspended|\bheld by|orphan"
        r"|(?:older|newer) than|can(?:no|')t locate|is required|is not empty|exists,? but|\bbad (?:file )?format|outdated|verification failed|certificate|no module named"
    ),
    Clarity.EVENT: lazy_compile(
        r"timed?[ -]?out|i/o error|\bh[au]ng\b|stuck|\bblocked\b|unexpected|disconnected|is down\b|link down|offline|degraded|\bdisabled (?:since|due)|crash|segfault|killed"
        r"|\babort|panic|\bbug:|limit (?:\w+ )?reached|interrupt|traceback \(most recent"
    ),
    Clarity.TROUBLE: lazy_compile(
        r"\berr(?:or|no)?\b|fail|unable|can(?:not|'t)\b|could ?n[o']t|fatal|\bcrit|emerg\b|alert\b|reject"
    ),
}
# Says no more than that an operation failed, or what the cluster does about it.
_RESTATING = lazy_compile(
    r"unknown error|generic error|status ?= ?-?\d|return(?:ed|s)? (?:code|-?\d)|exit(?:ed|ing)? with|exit code|\brc ?= ?\d|result(?: of|:)"
    r"|_(?:start|stop|monitor|promote|demote|notify)_\d+|will be fenced|fail-?count|failure-timeout|giving up|action lost|timeout=\d"
)
_NAMED_ERROR = lazy_compile(r"[a-z]Error: ")  # a reason, too: "ValueError: "
_LEVELS = {  # the penalty for a low log level
    9: lazy_compile(r"(?i)\b(?:info|debug|trace)\b\s*[:\]]|\b(?:skipping|ignoring) missing\b"),
    5: lazy_compile(r"\[(?:Warning|Note)\]"),  # of MySQL, which logs them at each start
    3: lazy_compile(r"(?i)\bnotice\b\s*[:\]]|successful"),
}
# Daemons that report what others told them.
_CLUSTER = lazy_compile(
    r"\b(?:crmd|pengine|tengine|pacemaker-schedulerd|pacemaker-controld|stonith-ng|attrd|pacemaker-attrd|pacemaker-based)(?:\[\d+\])?\s*[:(]"
)
# The level of a program whose output another one logs: "info: RA output: (p_x:monitor:stderr) ERROR ...".
_INNER_LEVEL = lazy_compile(r"\b(?:ERROR|CRIT(?:ICAL)?|FATAL)\b")
# A path, a file name, or text in quotes or brackets.
_NAMED = lazy_compile(r"(?<!\w)/[\w.-]+/|\b[\w-]+\.(?:conf|cfg|xml|sh)\b|'[^']+'|\"[^\"]+\"|\[[^\]]*[a-z][^\]]*\]")


# What tools print in agents that work: tput without a terminal, crm_attribute and attrd_updater of an attribute that is not set.
# crm_resource of 1.1 takes the return code 1 of an agent that it ran for an errno.
_CHATTER = lazy_compile(
    r"(?:tput: No value for \$TERM and no -T specified|Error performing operation: (?:No such device or address|Operation not permitted)"
    r"|Could not query value of \S{1,200}: attribute does not exist)(?:; )?"
)
_TRACEBACK = "Traceback (most recent call last):"
_EXCEPTION = lazy_compile(r"(?<![\w.])[A-Za-z_][\w.]{0,80}(?:Error|Exception|\.error): ")
_SCRIPT = lazy_compile(r'File "(?:[^"]{0,300}/)?([^"/]{1,80})", line ')
_FRAME = lazy_compile(
    r'^\s*(?:File "[^"]*", line \d+|Traceback \(most recent call last\):\s*$|During handling of the above)'
)


def without_traceback(text: str) -> str:
    """Return the final exception of a Python traceback that was logged as one line; any other text unchanged."""
    found = [*_EXCEPTION.finditer(text)] if _TRACEBACK in text else []
    return text[found[-1].start() :] if found else text


def crashed_script(text: str) -> str | None:
    """Return the name of the Python script whose traceback is in a line; None for any other text."""
    found = _SCRIPT.search(text) if _TRACEBACK in text else None
    return found[1] if found else None


def without_chatter(text: str) -> str:
    """Return an agent's output without the harmless errors of the tools that it calls."""
    return _CHATTER.sub("", text).removesuffix("; ")


def clearest_message(messages: Sequence[str]) -> str | None:
    """Return the message that names a cause: the exception of a traceback, else the first that has a reason.

    Without either it is the beginning of a traceback that was cut off, or the first message.  What a program writes later is
    mostly a consequence.
    """
    words = [message for message in messages if not _FRAME.search(message)]
    exceptions = (message for message in words if _EXCEPTION.match(message))
    reasons = (message for message in words if clarity(message) >= Clarity.EVENT)
    crashes = (message for message in messages if message.startswith(_TRACEBACK))
    return next(chain(exceptions, reasons, crashes, words), None)


def is_restating(text: str) -> bool:
    """Say whether a message reports a result, or what the cluster does about it."""
    return _RESTATING.search(text[:_SEARCHED].lower()) is not None


def names_something(text: str) -> bool:
    """Say whether a message names a path, a file, or something in quotes or brackets."""
    return _NAMED.search(text[:_SEARCHED]) is not None


def clarity(text: str) -> int:
    """Return how clearly a line names a cause, as a number on the scale of `Clarity`."""
    return _clarity(_NUMBER.sub("0", without_chatter(without_traceback(text)[:_SEARCHED])))


@lru_cache(maxsize=4096)  # most lines of a busy machine differ only in their numbers
def _clarity(text: str) -> int:
    lower = text.lower()
    steps = (step for step, pattern in _STEPS.items() if pattern.search(lower))
    step = Clarity.REASON if "Error: " in text and _NAMED_ERROR.search(text) else next(steps, Clarity.NOTHING)
    if step is Clarity.NOTHING:
        return 0
    less = 5 * bool(_RESTATING.search(lower)) + 2 * bool(_CLUSTER.search(text))
    if not _INNER_LEVEL.search(text):
        less += next((points for points, pattern in _LEVELS.items() if pattern.search(text)), 0)
    return max(step - less + bool(_NAMED.search(text)), 0)
