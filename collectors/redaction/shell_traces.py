"""Finds the value of an assignment in a trace of dash, which quotes nothing, or in the environment that an agent prints.

+ DB_PASS=two words        OCF_RESKEY_password=two words
"""

from ha_report.common.safe_regex import lazy_compile
from ha_report.files.sudo_arguments import Span

_BEFORE_NAME = lazy_compile(
    rb"(?:(?:\A|\n|[:\[] )\+{1,9} (?:[\d:]{8,9} )?(?:(?:export|local|readonly) )?(?:\w+=[^\n]* )?|(?:\A|\n)(?=OCF_RESKEY_))"
    rb"(?P<name>\w+)\Z"
)
# What follows may also be a further assignment, or the command that gets the variable.
_NEXT = (
    rb"\w+=|/\w|\](?!\S)|(?:psql|pg_\w+|mysql\w*|mariadb[\w-]*|redis-cli|sqlcmd|sqlplus|hdbsql|ipmitool|fence_\w+|sshpass|ssh"
    rb"|curl|su|sudo|runuser|env|timeout)(?!\S)"
)
_WORDS = lazy_compile(rb"""=(?!["'$])(\S{1,400}(?:[ \t]{1,8}(?!""" + _NEXT + rb""")\S{1,400}){1,40})""")
_CONTEXT_BYTES = 400


def traced_value(text: bytes, end: int) -> Span | None:
    """Return a value of several words that is assigned to the name which ends at `end`."""
    words = _WORDS.match(text, end)
    if words and _BEFORE_NAME.search(text, max(0, end - _CONTEXT_BYTES), end):
        return words.span(1)
    return None
