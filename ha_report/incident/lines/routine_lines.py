"""Lines that every machine logs all day, and that bear on no cluster: jobs of cron, logins and their sessions."""

from functools import lru_cache

from ha_report.files.safe_regex import when_used

_MESSAGES = {
    r"(?:CROND?|crond?|/USR/SBIN/CRON)": r"\(\S+\) CMD(?:END)? \(",
    r"(?:CROND?|crond?|sshd(?:-session)?|\(systemd\)|systemd)": r"pam_unix\([\w-]+:session\): session (?:opened|closed) ",
    r"sshd(?:-session)?": r"Accepted \S+ for |Failed password for |Invalid user |Received disconnect from |Disconnected from "
    r"|Connection (?:closed|reset) by ",
    "systemd-logind": r"New session |Removed session |Session \S+ logged out",
    "systemd": r"Start(?:ed|ing) (?:session-\w+\.scope - )?Session |session-\w+\.scope: (?:Succeeded|Deactivated|Consumed)",
}
_ROUTINE = when_used("|".join(rf" {program}(?:\[\d+\])?: (?:{message})" for program, message in _MESSAGES.items()))


@lru_cache(maxsize=2048)  # neighbouring troubles share their lines
def is_routine(line: str) -> bool:
    """Say whether a whole line is one of them; its program is the word before the first colon and blank."""
    return _ROUTINE.match(line, line.rfind(" ", 0, line.find(": "))) is not None
