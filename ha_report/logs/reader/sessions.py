"""Recognises the lines of logins and cron: the part of the baseline that needs neither times nor a healthy period."""

from ha_report.cluster.quotes import MAX_QUOTE_LENGTH
from ha_report.common.safe_regex import lazy_compile
from ha_report.logs.reader.jobs import CRON_PROGRAMS, CRON_RECORD
from ha_report.logs.reader.message import LogMessage

_MESSAGES_BY_PROGRAM = {
    CRON_PROGRAMS: CRON_RECORD,
    r"sshd(?:-session)?": r"Accepted \S+ for |Failed password for |Invalid user |Received disconnect from |Disconnected from "
    r"|Connection (?:closed|reset) by ",
    "systemd-logind": r"New session |Removed session |Session \S+ logged out",
    "systemd": r"Start(?:ed|ing) (?:session-\w+\.scope - )?Session |session-\w+\.scope: (?:Succeeded|Deactivated|Consumed)",
    r"[^\s:]+": r"pam_\w+\([\w-]+:session\): (?:session (?:opened|closed)|Could not set limit|deprecated reading) "
    r"|\(to \S+\) root on none",
}
_SESSION_LINE = lazy_compile(
    "|".join(rf" (?:{program})(?:\[\d+\])?: (?:{message})" for program, message in _MESSAGES_BY_PROGRAM.items())
)


def is_session_line(line: str) -> bool:
    """Say whether a line is about a session of ssh, su, sudo or cron; its program is the word before the first ": "."""
    return _SESSION_LINE.match(line, line.rfind(" ", 0, line.find(": ")), MAX_QUOTE_LENGTH) is not None


def is_login(message: LogMessage) -> bool:
    """Like `is_session_line`, for a whole message."""
    return is_session_line(message.lines[0].text)
